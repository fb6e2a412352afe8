"""The ways in which the vault says that one object is damaged."""

import errno

import pytest

from shared.crypto.framing import object_corrupt
from shared.domain.errors import LockgateError, Unavailable
from tests.builders.redaction.room import Room

DAMAGE = [
    pytest.param(object_corrupt(), id="not-authentic"),
    pytest.param(Unavailable("blob-unavailable", "Faulty disk.", errno=errno.EIO), id="bad-sector"),
]


def damage(room: Room, endings: tuple[str, ...], error: LockgateError) -> None:
    """Have the vault raise ``error`` for each stored object with one of these in its name."""
    real = room.vault.open
    names = {name for name in room.vault.objects if any(one in name for one in endings)}
    assert len(names) >= len(endings)

    def open_object(name, *more):
        if name in names:
            raise error
        return real(name, *more)

    room.vault.open = open_object

"""A case that two people may destroy."""

from collections.abc import Callable

import pytest

from services.storage.domain.retention import Rules
from services.storage.web.retention.desk import RetentionDesk
from shared.ports.case_holds import CaseStanding
from tests.builders.storage.room import ACTOR, FINISHED, Room, context

REFERENCE = "CSPR-2026-001"
PAGE = "/cases/case-1/retention"
A, B = "per-manager", "per-partner"


def desk_of(
    room: Room, step: Callable[[str], None] = lambda _: None, standing: CaseStanding = FINISHED
) -> RetentionDesk:
    """A desk over the same stores, as after a restart."""
    return RetentionDesk(room.fresh_vault(step), Rules(), lambda _case: standing, step)


@pytest.fixture
def full(room: Room) -> Room:
    """A case with an object, a release, a manager, a second manager and a safeguarding partner."""
    room.hear("case.opened", reference=REFERENCE)
    room.vault.seal("obj-1", context(), [b"text"], ACTOR)
    for membership, person, role in (
        ("mem-3", A, "partnership-manager"),
        ("mem-4", B, "delegated-safeguarding-partner"),
        ("mem-5", "per-officer", "redaction-officer"),
    ):
        room.hear(
            "membership.granted", membership=membership, person=person, role=role,
            agency="", audience="",
        )  # fmt: skip
    room.grant("mem-1", "per-1")
    room.hear("edition.proved", **room.edition("ed-1", data=b"%PDF one"))
    return room

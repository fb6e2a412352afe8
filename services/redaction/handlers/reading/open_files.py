"""Readings kept in memory while somebody works on them, since a long one is slow to parse.

The vault is still asked for each person and page, once a minute at most, so that every look is on
the log and nothing is shown of a case whose key was destroyed.
"""

from dataclasses import dataclass

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.records import Item
from services.redaction.handlers.documents.reviews import open_reading, reading_context
from shared.ports.clock import Clock
from shared.ports.vault import Actor, Vault

_BYTES = 64 << 20
_BYTES_A_CHARACTER = 16  # of a reading's text, with its blocks and the boxes of its words


@dataclass(frozen=True, slots=True)
class OpenFile:
    """A readable file with its reading and its pages."""

    item: Item
    reading: Reading
    pagination: Pagination


class OpenFiles:
    """Opens files for people."""

    def __init__(self, vault: Vault, clock: Clock) -> None:
        self._vault = vault
        self._logged: Cache[object] = Cache(clock, MINUTE, 2000)
        self._files: Cache[OpenFile] = Cache(
            clock, 15 * MINUTE, _BYTES, lambda one: len(one.reading.text) * _BYTES_A_CHARACTER
        )

    def open(self, item: Item, actor: Actor) -> OpenFile:
        """The file; the opening is logged. Raises what the vault port names."""
        look = (item.reading, actor)

        def read() -> OpenFile:
            reading = open_reading(item, self._vault, actor)
            self._logged.get(look, object)
            return OpenFile(item, reading, Pagination(reading))

        def log() -> None:
            self._vault.open(item.reading, reading_context(item), actor)

        found = self._files.get(item.reading, read)
        self._logged.get(look, log)
        return found

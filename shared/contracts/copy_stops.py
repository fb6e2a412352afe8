"""What keeps a copy from its reader, as redaction's events say it.

Storage hears each stop twice: directly, before the officer is answered, and by the event. A stop's
number only ever rises, so neither the order nor a repeat matters.
"""

from enum import StrEnum
from typing import NamedTuple

from shared.contracts.envelope import Event


class StopKind(StrEnum):
    """Why a copy is stopped."""

    CLOSED = "closed"
    PAUSED = "paused"
    UNSEARCHED = "unsearched"


class CopyStop(NamedTuple):
    """One stop. ``number`` is the register's version for a search, and else the event's number."""

    case: str
    edition: str
    kind: StopKind
    number: int


def list_stops(event: Event) -> list[CopyStop]:
    """Return the stops that an event announces, if any."""
    case, body = event.case, event.body
    if event.type == "edition.withdrawn":
        return [CopyStop(case, body["edition"], StopKind.CLOSED, event.sequence)]
    if event.type == "edition.paused" and body["paused"]:
        return [CopyStop(case, body["edition"], StopKind.PAUSED, event.sequence)]
    if event.type == "copies.unsearched":
        version = body["version"]
        return [
            CopyStop(case, edition, StopKind.UNSEARCHED, version) for edition in body["editions"]
        ]
    return []

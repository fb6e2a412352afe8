"""What stays closed after a restore until a manager decides on it.

A backup does not know what was taken down, stopped or recalled after it. ``lockgate restore``
writes the same holds into intake, storage and notification before any of them can start. Intake
takes each decision and announces it as ``restore-hold.decided``.
"""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from shared.ports.records import Record
from shared.ports.unit_of_work import UnitOfWork

PAUSED = "This is paused while we make some checks. You have done nothing wrong."
ENDED_AFTER_RESTORE = "ended-after-a-restore"
"""The reason recorded for a takedown, recall or unsent delivery that a decision causes."""


class HoldKind(StrEnum):
    """What is closed. PERSON covers somebody's link, sessions, releases and emails on one case."""

    PUBLICATION = "publication"
    PERSON = "person"
    PACK_LINK = "pack-link"
    MAIL = "mail"
    POOL_ENTRY = "pool-entry"


@dataclass(frozen=True, slots=True)
class RestoreHold:
    """One closed thing. ``about`` is the id of the person, pack or pool entry, else the case's.

    Each restore makes new ids, so a decision that is replayed from a backup lifts no later hold.
    A pool entry has no ``case``.
    """

    id: str
    what: HoldKind
    case: str
    about: str
    backup_at: datetime


RECORDS = (Record(RestoreHold, "restore_hold"),)


def find_held(what: HoldKind, uow: UnitOfWork, **equals: str) -> set[str]:
    """The ``about`` of every hold of this kind that has these fields."""
    return {about for (about,) in uow.tally(RestoreHold, ("about",), what=what, **equals)}


def is_person_held(case: str, person: str, uow: UnitOfWork) -> bool:
    """Whether this person's link and releases on the case wait for a decision."""
    return person in find_held(HoldKind.PERSON, uow, case=case)

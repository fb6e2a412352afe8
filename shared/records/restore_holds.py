"""What stays closed after a restore until a manager decides on it.

A backup does not know who has left, or what was taken down, stopped, recalled or put on hold after
it. ``lockgate restore`` writes the holds into each service before any of them can start. Intake
takes each decision and announces it as ``restore-hold.decided``, and to redaction as
``role-hold.lifted``.
"""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from shared.domain.access.policy import Membership, Role
from shared.ports.records import Record
from shared.ports.unit_of_work import UnitOfWork

PAUSED = "This is paused while we make some checks. You have done nothing wrong."
ENDED_AFTER_RESTORE = "ended-after-a-restore"
"""The reason recorded for a takedown, recall or unsent delivery that a decision causes."""


class HoldKind(StrEnum):
    """What is closed. PERSON covers somebody's roles, link, releases and emails on one case."""

    PUBLICATION = "publication"
    PERSON = "person"
    PACK_LINK = "pack-link"
    MAIL = "mail"
    POOL_ENTRY = "pool-entry"
    ACCOUNT = "account"
    """Its owner cannot sign in, and emails about cases wait."""
    DESTRUCTION = "destruction"
    """The case may have been given a legal hold since the backup."""
    LINK = "link"
    """A guest's link whose maker was deactivated. It needs no restore, and only intake has it."""


@dataclass(frozen=True, slots=True)
class RestoreHold:
    """One closed thing. ``about`` is the id of the person, pack or pool entry, else the case's.

    Each restore makes new ids, so a decision that is replayed from a backup lifts no later hold.
    A pool entry and an account have no ``case``.
    """

    id: str
    what: HoldKind
    case: str
    about: str
    backup_at: datetime


HELD_STAFF = frozenset(
    {Role.REDACTION_OFFICER, Role.REDACTION_APPROVER, Role.SIGNATORY, Role.PANEL}
)
"""The roles that a PERSON hold suspends. A manager's waits with her account, and a reviewer's or
a relative's with their release.
"""

RECORDS = (Record(RestoreHold, "restore_hold"),)


def find_held(what: HoldKind, uow: UnitOfWork, **equals: str) -> set[str]:
    """The ``about`` of every hold of this kind that has these fields."""
    return {about for (about,) in uow.tally(RestoreHold, ("about",), what=what, **equals)}


def is_person_held(case: str, person: str, uow: UnitOfWork) -> bool:
    """Whether this person's link and releases on the case wait for a decision."""
    return person in find_held(HoldKind.PERSON, uow, case=case)


def is_account_held(person: str, uow: UnitOfWork) -> bool:
    """Whether nobody has confirmed this account since a restore."""
    return uow.count(RestoreHold, what=HoldKind.ACCOUNT, about=person) > 0


def is_destruction_held(case: str, uow: UnitOfWork) -> bool:
    """Whether anything that a restore closed on this case is still undecided."""
    return any(hold.what is not HoldKind.LINK for hold in uow.find(RestoreHold, case=case))


def find_waiting_roles(
    person: str, roles: frozenset[Membership], uow: UnitOfWork
) -> frozenset[Membership]:
    """Those of a person's staff roles that their case's manager has yet to confirm."""
    staff = [role for role in roles if role.role in HELD_STAFF]
    holds = uow.find(RestoreHold, what=HoldKind.PERSON, about=person) if staff else []
    cases = {hold.case for hold in holds}
    return frozenset(role for role in staff if role.case in cases)

"""What a restore closed and the signed-in person may decide on, in words."""

from dataclasses import dataclass

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.publication import Publication
from services.intake.front import actor
from services.intake.handlers.desk import Desk
from services.intake.people.guest import Guest
from services.intake.people.handlers import directory
from services.intake.people.relatives import Advocate
from services.intake.review.handlers.national_review.pool import list_entries
from shared.domain.access.policy import Action, Role, Target
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import HoldKind, RestoreHold
from shared.web.access.guard import may

_READERS = {
    Role.FAMILY: "relative",
    Role.REVIEWER: "reviewer",
    Role.SIGNATORY: "partner",
    Role.PANEL: "Panel secretariat",
}


@dataclass(frozen=True, slots=True)
class ShownHold:
    """``name`` is a review's title or somebody's name; ``role`` what they are to the case."""

    hold: RestoreHold
    name: str = ""
    role: str = ""
    is_guest: bool = False


def find_own_holds(uow: UnitOfWork) -> list[RestoreHold]:
    """The holds of the cases that the person manages; for the secretariat, the pool's too."""
    holds = [
        one
        for one in uow.find(RestoreHold)
        if may(Action.CASE_MANAGE if one.case else Action.NATIONAL_OPEN, Target(case=one.case))
    ]
    gone = uow.tally(Case, ("id",), state=CaseState.DESTROYED) if holds else {}
    return [one for one in holds if (one.case,) not in gone]


def describe_own_holds(uow: UnitOfWork, desk: Desk) -> dict[str, list[ShownHold]]:
    """The same by the reference of their case, which is empty for the pool."""
    found: dict[str, list[ShownHold]] = {}
    shown = [_describe(one, uow, desk) for one in find_own_holds(uow)]
    for one in sorted(shown, key=lambda one: (list(HoldKind).index(one.hold.what), one.name)):
        reference = uow.get(Case, one.hold.case).reference if one.hold.case else ""
        found.setdefault(reference, []).append(one)
    return found


def _describe(hold: RestoreHold, uow: UnitOfWork, desk: Desk) -> ShownHold:
    if hold.what is HoldKind.PUBLICATION:
        return ShownHold(hold, uow.get(Publication, hold.case).title)
    if hold.what is HoldKind.POOL_ENTRY:
        names = {one.id: one.name for one in list_entries(actor(), uow, desk)}
        return ShownHold(hold, names[hold.about])
    if hold.what is not HoldKind.PERSON:
        return ShownHold(hold)
    name = directory.names_of([hold.about], uow=uow, vault=desk.vault)[hold.about]
    is_guest = uow.count(Guest, id=hold.about, revoked_at=None) > 0
    roles = {
        one.role for one in directory.members_of(hold.case, uow=uow) if one.person == hold.about
    }
    other = "agency officer" if is_guest else "no longer on the case"
    role = next((words for role, words in _READERS.items() if role in roles), other)
    is_advocate = is_guest and uow.count(Advocate, id=hold.about)
    return ShownHold(hold, name, "advocate" if is_advocate else role, is_guest)

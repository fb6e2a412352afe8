"""What a restore closed and the signed-in person may decide on, in words."""

from collections import defaultdict
from dataclasses import dataclass, replace

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import is_over
from services.intake.domain.deadlines.facts import ClockFact, Timeline
from services.intake.domain.publication import Publication
from services.intake.front import actor
from services.intake.handlers.desk import Desk
from services.intake.people.guest import Guest
from services.intake.people.handlers import directory
from services.intake.people.handlers.account_changes import held_accounts
from services.intake.people.records import CaseMembership
from services.intake.people.relatives import Advocate
from services.intake.review.handlers.national_review.pool import list_entries
from services.intake.review.handlers.overview.progress import by
from services.intake.views.case_list import CaseList
from shared.domain.access.policy import Action, Role, Target
from shared.domain.calendar import add_working_days, local_date
from shared.domain.ids import read_time
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import HELD_STAFF, HoldKind, RestoreHold, is_account_held
from shared.web.access.guard import may

_ROLES = {
    Role.FAMILY: "relative",
    Role.REVIEWER: "reviewer",
    Role.REDACTION_OFFICER: "redaction officer",
    Role.REDACTION_APPROVER: "second reader",
    Role.SIGNATORY: "partner",
    Role.PANEL: "Panel secretariat",
    Role.AGENCY_OFFICER: "agency officer",
    Role.AUDITOR: "auditor",
    Role.MANAGER: "manager",
    Role.ADMINISTRATOR: "administrator",
}
_OF_PEOPLE = frozenset({HoldKind.PERSON, HoldKind.LINK})
_THINGS = {
    HoldKind.PUBLICATION: "the published review",
    HoldKind.PACK_LINK: "the Panel\u2019s link",
    HoldKind.MAIL: "emails, packs and notices",
    HoldKind.DESTRUCTION: "destruction",
}
_DECIDED_WITH = {HoldKind.POOL_ENTRY: Action.NATIONAL_OPEN, HoldKind.ACCOUNT: Action.PEOPLE_MANAGE}


@dataclass(frozen=True, slots=True)
class ShownHold:
    """``name`` is a review's title or somebody's name; ``role`` what they are to the case."""

    hold: RestoreHold
    name: str = ""
    role: str = ""
    is_guest: bool = False
    is_ticked: bool = False
    """Whether it is offered as a ticked box. Anything else needs an answer of its own."""
    needs_administrator: bool = False


@dataclass(frozen=True, slots=True)
class HoldsForm:
    """The holds that are saved with one press. ``page`` is empty if the person may not open it."""

    title: str
    page: str
    action: str
    rows: list[ShownHold]


def find_own_holds(uow: UnitOfWork, desk: Desk) -> list[RestoreHold]:
    """The holds on which the person may decide now."""
    holds = uow.find(RestoreHold)
    if not holds:
        return []
    gone = uow.tally(Case, ("id",), state=CaseState.DESTROYED)
    holds = [hold for hold in holds if (hold.case,) not in gone]
    overdue = _find_overdue_staff(holds, uow, desk) if may(Action.CASE_OPEN) else set()
    return [
        hold
        for hold in holds
        if hold in overdue
        or may(_DECIDED_WITH.get(hold.what, Action.CASE_MANAGE), Target(case=hold.case))
    ]


def load_own_holds(cases: CaseList) -> list[RestoreHold]:
    """The same for Today. Only the lack of holds is cached: one becomes overdue with time alone."""
    has_holds = cases.snapshot.load(RestoreHold, lambda: cases.uow.count(RestoreHold))
    return find_own_holds(cases.uow, cases.desk) if has_holds else []


def _find_overdue_staff(holds: list[RestoreHold], uow: UnitOfWork, desk: Desk) -> set[RestoreHold]:
    """Staff who have waited for a working day, whom any manager may confirm, except herself."""
    roles = [role.value for role in HELD_STAFF]
    staff = uow.tally(CaseMembership, ("case", "person"), role=roles, revoked_at=None)
    calendar, now = desk.calendar(uow), desk.clock.now()

    def is_overdue(hold: RestoreHold) -> bool:
        restored_at = read_time(hold.id)
        day = local_date(restored_at)
        due_on = add_working_days(day, 1 if calendar.is_working(day) else 2, calendar)
        return now >= restored_at + (due_on - day)

    return {
        hold
        for hold in holds
        if (hold.case, hold.about) in staff and hold.about != actor() and is_overdue(hold)
    }


def list_own_forms(uow: UnitOfWork, desk: Desk) -> list[HoldsForm]:
    """The same as forms: the accounts, the pool, and then the cases.

    Open cases come first, then those with people who are shut out, and then the newest.
    """
    groups = defaultdict[str, list[ShownHold]](list)
    shown = [_describe(hold, uow, desk) for hold in find_own_holds(uow, desk)]
    for row in sorted(shown, key=lambda row: (list(HoldKind).index(row.hold.what), row.name)):
        groups[row.hold.case or row.hold.what].append(row)
    forms = []
    if rows := groups.pop(HoldKind.ACCOUNT, None):
        forms.append(HoldsForm("Accounts", "/people", "/accounts/after-restore", rows))
    if rows := groups.pop(HoldKind.POOL_ENTRY, None):
        pool = "/reviewer-pool"
        forms.append(HoldsForm("Pool of reviewers", pool, f"{pool}/after-restore", rows))
    cases = uow.find(Case, id=list(groups), order_by="reference", descending=True)
    facts = by("case", uow.find(ClockFact, case=list(groups)))

    def can_wait(case: Case) -> tuple[bool, bool]:
        has_people = any(row.hold.what in _OF_PEOPLE for row in groups[case.id])
        return is_over(Timeline.of(facts.get(case.id, []))), not has_people

    for case in sorted(cases, key=can_wait):
        page = f"/cases/{case.id}"
        form = HoldsForm(case.reference, page, f"{page}/after-restore", groups[case.id])
        if not may(Action.CASE_MANAGE, Target(case=case.id)):
            form = replace(form, page="", action=f"{page}/staff/after-restore")
        forms.append(form)
    return forms


def list_still_closed(case: str, uow: UnitOfWork, desk: Desk) -> list[str]:
    """Return what the person has yet to answer for on a case. It names nobody."""
    rows = [_describe(hold, uow, desk) for hold in find_own_holds(uow, desk) if hold.case == case]
    return sorted({_THINGS.get(row.hold.what) or row.role for row in rows})


def _describe(hold: RestoreHold, uow: UnitOfWork, desk: Desk) -> ShownHold:
    match hold.what:
        case HoldKind.PUBLICATION:
            return ShownHold(hold, uow.get(Publication, hold.case).title)
        case HoldKind.POOL_ENTRY:
            names = {entry.id: entry.name for entry in list_entries(actor(), uow, desk)}
            return ShownHold(hold, names[hold.about])
        case HoldKind.ACCOUNT:
            return _describe_account(hold, uow, desk)
        case HoldKind.PERSON | HoldKind.LINK:
            return _describe_person(hold, uow, desk)
    return ShownHold(hold)


def _describe_account(hold: RestoreHold, uow: UnitOfWork, desk: Desk) -> ShownHold:
    """Whoever restored has left any administrator or manager here on purpose, so none is ticked."""
    person = directory.see_person(hold.about, uow=uow, vault=desk.vault)
    is_leader = bool(held_accounts.find_leaders([person.id], uow))
    roles = ", ".join(words for role, words in _ROLES.items() if role in person.roles)
    return ShownHold(hold, person.called, roles or "no site-wide role", is_ticked=not is_leader)


def _describe_person(hold: RestoreHold, uow: UnitOfWork, desk: Desk) -> ShownHold:
    person, case = hold.about, hold.case
    known = directory.see_some([person], uow=uow, vault=desk.vault)
    name = next((seen.called if seen.email else seen.name for seen in known), person)
    is_guest = uow.count(Guest, id=person, revoked_at=None) > 0
    held = uow.find(CaseMembership, case=case, person=person, revoked_at=None)
    roles = {Role(member.role) for member in held} - {Role.MANAGER}
    words = " and ".join(words for role, words in _ROLES.items() if role in roles)
    if is_guest and uow.count(Advocate, id=person):
        words = "advocate"
    relatives = [member for member in held if member.role == Role.FAMILY]
    if labels := sorted({member.audience.partition(":")[2] for member in relatives} - {""}):
        words += f" ({', '.join(labels)})"
    return ShownHold(
        hold,
        name,
        words or ("agency officer" if is_guest else "no longer on the case"),
        is_guest,
        is_ticked=bool(roles) and roles <= HELD_STAFF,
        needs_administrator=bool(roles)
        and is_account_held(person, uow)
        and not held_accounts.is_confirmed_by_case(person, case, uow),
    )

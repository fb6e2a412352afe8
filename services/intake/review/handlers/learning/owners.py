"""Those who own a recommendation or a meeting's action: who may, and their reminders."""

from dataclasses import replace
from datetime import timedelta

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    Options,
    Values,
    WrongFields,
)
from services.intake.domain.cases import Case, CaseState
from services.intake.handlers.case_records import Recording, holding
from services.intake.handlers.desk import Desk
from services.intake.notices import send_notice
from services.intake.people.guest import Guest
from services.intake.people.handlers.directory import members_of, names_of
from services.intake.people.records import Person
from services.intake.review.handlers.learning.recommendations_and_themes import (
    RECOMMENDATION,
    State,
    recommendations,
)
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork

ACTION = "meeting-action"
ACTION_DONE = "action-done"
_BEFORE = {RECOMMENDATION: timedelta(days=7), ACTION: timedelta()}


def on_case(at: Recording, *roles: Role) -> set[str]:
    """Who holds one of these roles on the case."""
    return {one.person for one in members_of(at.case, uow=at.uow) if one.role in roles}


def accounts_with(role: Role, uow: UnitOfWork) -> set[str]:
    """Who holds a role everywhere, and has an account of their own."""
    found = {one.id for one in uow.find(Person, active=True) if role in one.roles}
    return found - {one.id for one in uow.find(Guest, id=tuple(found))}


def as_options(people: set[str], at: Recording) -> Options:
    """People by name, each with their agency."""
    names = names_of(people, uow=at.uow, vault=at.desk.vault)
    works = {one.id: one.agency for one in at.uow.find(Person, id=tuple(people)) if one.agency}
    agencies = at.desk.staff.agency_names(set(works.values()), at.uow)
    called = {
        one: f"{name}, {agencies[works[one]]}" if one in works else name
        for one, name in names.items()
    }
    return sorted(called.items(), key=lambda one: (one[1].casefold(), one[0]))


def owner_field(field: Field, kind: str, may_own: set[str], at: Recording) -> Field:
    """The question with those who may own one, and those who did, so that they keep a name."""
    earlier = {one.outcome for one in at.uow.find(CaseRecord, case=at.case, record_kind=kind)}
    return replace(field, options=as_options(may_own | earlier, at))


def check_owner(values: Values, may_own: set[str]) -> None:
    """Raises WrongFields for an owner who has left."""
    if values["owner"] not in may_own:
        raise WrongFields({"owner": "This person has left. Choose somebody else"})


def remind_owners(uow: UnitOfWork, desk: Desk) -> None:
    """Remind each owner and the manager once of what is not done, also on a closed case."""
    for one in uow.find(CaseRecord, record_kind=tuple(_BEFORE), holds=True, reminded=False):
        if one.due_on and one.due_on <= desk.today() + _BEFORE[one.record_kind]:
            uow.save(replace(one, reminded=True))
            if uow.get(Case, one.case).state is CaseState.OPEN and _is_open(one, uow):
                notice, to = f"{one.record_kind}-due", [one.outcome]
                send_notice(
                    notice,
                    one.case,
                    one.id,
                    uow,
                    roles=[Role.MANAGER],
                    people=to,
                    due_on=one.due_on,
                )


def _is_open(record: CaseRecord, uow: UnitOfWork) -> bool:
    if record.record_kind == ACTION:
        return not holding(ACTION_DONE, record.case, uow, about=record.id)
    found = recommendations(uow, case=record.case)
    return any(one.record.id == record.id and one.state is State.OPEN for one in found)

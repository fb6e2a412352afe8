"""Intake's part in a destruction: what storage must know first, and who must hear of it."""

from dataclasses import replace

from services.intake.domain.case_records import CaseRecord, Field
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.facts import FACTS, ClockFact, FactKind
from services.intake.domain.deadlines.history import CaseStep
from services.intake.domain.dispatch import UNSENT, Dispatch
from services.intake.domain.publication import Publication
from services.intake.handlers.case_records import Kind, Recording, add_record, holding, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.notices import send_notice
from services.intake.people.handlers.directory import members_of
from services.intake.review.handlers.holds import Act, list_holds
from services.intake.review.handlers.publication.publishing import (
    CASE_DESTROYED,
    TAKEDOWN_NOTICE,
    take_down,
)
from shared.contracts.envelope import Event
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import local_date
from shared.ports.case_holds import CaseStanding, DatedStep
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import is_destruction_held
from shared.sealed.sealed_text import ignore_destroyed_key

PROPOSED = "proposed"
DESTRUCTION = Kind(  # It has no form: only storage's events make one.
    "destruction-step",
    "A step towards destruction",
    "",
    tuple(Field(name, name) for name in ("part", "state", "sequence")),
    writes=Action.SERVICE_CALL,
    # With any reader beyond the case's staff, its codes would be checked as if they were typed.
    reads=Action.DESTRUCTION_CONFIRM,
    outcome="state",
    stands="Withdraw the proposal on the page of retention.",
    about=lambda values, _: str(values["part"]),
)
# Requests for information, breaches and takedowns are no steps: they can come years after the end.
_STEPS = {kind for step in CaseStep if step is not CaseStep.CLOSED for kind in step.value} | {
    FactKind.THRESHOLD_MET,
    FactKind.THRESHOLD_NOT_MET,
    FactKind.SIN_WITHDRAWN,
    FactKind.NATIONAL_REVIEW,
    FactKind.REVIEWER_APPOINTED,
    FactKind.REVIEW_CHECKED,
    FactKind.DELAY_NOTICE,
    FactKind.COPIES_SENT,
}


def find_standing(case: str, uow: UnitOfWork, desk: Desk) -> CaseStanding:
    """Return what storage asks before it records the end of a case, or destroys any of it."""
    opened = DatedStep("Case opened", local_date(uow.get(Case, case).opened_at))
    times = timeline(case, uow)
    # The day of opening counts only for want of a step: a case may be typed in years late.
    steps = [_date_step(fact) for fact in times.holding if fact.kind in _STEPS] or [opened]
    closing = times.fact(FactKind.CASE_CLOSED)
    unsent = uow.count(Dispatch, case=case, notice=TAKEDOWN_NOTICE, state=UNSENT)
    return CaseStanding(
        holds=tuple(list_holds(case, Act.DESTROY, uow, desk=desk)),
        began_on=min(steps[0].day, opened.day),
        last_step=steps[-1],
        closing=_date_step(closing) if closing else None,
        has_unsent_takedown=unsent > 0,
    )


def _date_step(fact: ClockFact) -> DatedStep:
    return DatedStep(FACTS[fact.kind], local_date(fact.happened_at))


def on_destruction_changed(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """Keep the newest step, ask for a second person, and take down a review that is to go."""
    if not uow.count(Case, id=event.case, state=CaseState.OPEN):
        return
    body = event.body
    if body["state"] == PROPOSED and is_destruction_held(event.case, uow):
        return  # The event was in the backup, and the restore has ended its proposal.
    at = Recording(event.case, body["actor"], uow, desk)
    # A case with nothing public loses its keys at once, often before this event is heard.
    with ignore_destroyed_key():
        known = values_of(holding(DESTRUCTION.name, at.case, uow, about=body["part"]), desk)
        if any(int(step["sequence"]) >= event.sequence for step in known):
            return
        record = add_record(DESTRUCTION, {**body, "sequence": str(event.sequence)}, at)
        if record.outcome == PROPOSED:
            _ask_second_person(record, at)
        is_agreed = (record.about, record.outcome) == ("case", "confirmed")
        if is_agreed and uow.count(Publication, id=at.case, down_at=None):
            # Storage keeps the keys until these notices have gone, since they are sealed.
            take_down(CASE_DESTROYED, f"{body['proposal']}.agreed", replace(at, by=SERVICE))


def _ask_second_person(proposal: CaseRecord, at: Recording) -> None:
    """Email those who can confirm, unless an earlier proposal of today has done so."""
    proposals = at.uow.find(
        CaseRecord, case=at.case, record_kind=DESTRUCTION.name, outcome=PROPOSED
    )
    proposers_today = {
        earlier.recorded_by
        for earlier in proposals
        if earlier.id != proposal.id and local_date(earlier.recorded_at) == at.desk.today()
    }
    people = {
        member.person
        for role in (Role.MANAGER, Role.SIGNATORY)
        for member in members_of(at.case, uow=at.uow, role=role.value)
    }
    # Each proposal emails everybody but its proposer.
    unasked = {person for person in people if proposers_today <= {person}} - {at.by}
    if unasked:
        send_notice("destruction-proposed", at.case, proposal.id, at.uow, people=unasked)

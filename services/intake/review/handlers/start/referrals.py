"""An agency refers a case, and learns what became of it and nothing else."""

from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    check_values,
)
from services.intake.domain.cases import Case, CaseState, Guidance, Threshold
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.start.notification_form import PARENTS_HINT, SIBLINGS_HINT
from services.intake.handlers.case_records import (
    Kind,
    Recording,
    add_record,
    holding,
    values_of,
)
from services.intake.handlers.deadlines import open_case_record, refresh, timeline
from services.intake.handlers.desk import Desk
from services.intake.handlers.thresholds import list_thresholds
from services.intake.notices import send_notice
from services.intake.people.records import Person
from services.intake.review.handlers.start.opening import found_or_opened
from services.intake.review.handlers.start.reading import allow_names
from shared.domain.access.policy import Action, Role
from shared.domain.errors import Conflict, Unavailable
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

DUPLICATE, PASSED_ON = "duplicate", "passed-on"
_CHILDREN = Field(
    "children",
    "More about the child or children",
    FieldType.TEXT,
    hint="If you gave no name, say what you know: a child can be unborn or unnamed. "
    "Add any other child whom this is about",
)
QUESTIONS = (
    Field("child_name", "The child's full name", hint="Leave empty if you do not know it"),
    Field("child_born_on", "The child's date of birth", FieldType.DAY),
    Field("child_address", "The child's home address"),
    _CHILDREN,
    Field("parents", "Parents and carers", FieldType.TEXT, hint=PARENTS_HINT),
    Field("siblings", "Brothers and sisters", FieldType.TEXT, hint=SIBLINGS_HINT),
    Field("happened_on", "Date of the incident", FieldType.DAY),
    Field("what", "What happened?", FieldType.TEXT, "Enter what happened"),
    Field(
        "why",
        "Why should the partnership consider it?",
        FieldType.TEXT,
        "Enter why the partnership should consider it",
        "Say what abuse or neglect is known or suspected, and how serious the harm is",
    ),
    Field("safety", "What has been done to keep children safe?", FieldType.TEXT),
    Field("agencies", "Which other agencies know the child or family?", FieldType.TEXT),
    Field(
        "aware_at",
        "When was the local authority first told?",
        FieldType.INSTANT,
        time_optional=True,
    ),
    Field(
        "agreed_by",
        "Which senior safeguarding lead agreed to this referral?",
        missing="Enter who agreed to this referral, or that you could reach nobody",
        hint="Name and job title. If you could reach nobody, say so and do not wait",
    ),
    Field(
        "contact",
        "Who can the partnership ring about it?",
        missing="Enter a name and telephone number",
        hint="Name and telephone number",
    ),
)


def select_questions(sent: Values) -> tuple[Field, ...]:
    """The questions to check these answers against: a child with no name must be described."""
    named = (sent.get("child_name") or "").strip()
    needed = replace(_CHILDREN, missing="" if named else "Enter what you know of the child")
    return tuple(needed if one is _CHILDREN else one for one in QUESTIONS)


def _ask_manager(questions: tuple[Field, ...]) -> tuple[Field, ...]:
    """Return the questions for a manager who took a call, and may not know who agreed to it."""
    return tuple(
        replace(question, missing="", hint="Name and job title, if you were told")
        if question.name == "agreed_by"
        else question
        for question in questions
    )


def _check_referral(values: Values, at: Recording) -> None:
    check_values(_ask_manager(select_questions(values)), values, at.desk.clock.now())


def _sent_by_agency(at: Recording) -> str:
    sent = any(one.about for one in holding(REFERRAL.name, at.case, at.uow))
    return "The agency sent this itself, so it cannot be changed." if sent else ""


REFERRAL = Kind(
    "referral",
    "The referral",
    "This is what the agency told the partnership. The manager can enter a referral that came "
    "by telephone or email. The notification starts from these answers.",
    (
        Field("agency", "Which agency referred it?", missing="Enter the agency"),
        *_ask_manager(QUESTIONS),
    ),
    stands="It is how the case began. Close the case instead.",
    writes=Action.CASE_MANAGE,
    reads=Action.DECISION_SEE,
    barred=_sent_by_agency,
    check=_check_referral,
)


class ReferralState(StrEnum):
    """What became of a referral."""

    RECEIVED = "received"
    CONSIDERED = "being-considered"
    MET = "threshold-met"
    NOT_MET = "threshold-not-met"
    NOTIFIED = "notified"
    CLOSED = "closed"


@dataclass(frozen=True, slots=True)
class Referral:
    """All that an agency sees of a case that it referred."""

    id: str
    reference: str
    sent_at: datetime
    sent_by: str
    state: ReferralState
    closed_as: str = ""


def refer(
    untrusted: Values,
    *,
    idempotency_key: str,
    agency: str,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
) -> Referral:
    """Open a case that nobody manages yet, and tell every manager. No clock starts.

    The same key again answers the same referral. Raises WrongFields, Invalid ``idempotency-key``,
    Conflict ``idempotency-key-reused`` for the same key with other answers, and Unavailable while
    no case can be opened.
    """
    values = check_values(select_questions(untrusted), untrusted, desk.clock.now())
    try:
        case, fresh = found_or_opened(Guidance.WT2026, idempotency_key, by=by, uow=uow, desk=desk)
    except Unavailable as error:
        # That error speaks to a manager, of her deadlines and her administrator.
        raise Unavailable(
            error.code,
            "Your referral was not received, because Lockgate cannot store it at the moment. "
            "Ring the partnership now, or try again in a few minutes.",
            **error.facts,
        ) from error
    if not fresh:
        return _same(case, values, uow, desk)
    at = Recording(case.id, by, uow, desk)
    named = {**values, "agency": desk.staff.agency_name(agency, uow)}
    record = add_record(replace(REFERRAL, about=lambda *_: agency), named, at)
    allow_names(at)
    refresh(case.id, "referred", uow=uow, desk=desk)
    managers = [one.id for one in uow.find(Person, active=True) if Role.MANAGER in one.roles]
    send_notice("case-referred", case.id, record.id, uow, people=managers)
    send_notice("referral-received", case.id, record.id, uow, people=[by])
    return _shown(record, uow, desk)


def _same(case: Case, values: Values, uow: UnitOfWork, desk: Desk) -> Referral:
    known = holding(REFERRAL.name, case.id, uow)
    kept = values_of(known, desk)[0] if known else {}
    if any(kept.get(name, "") != value for name, value in values.items()):
        raise Conflict(
            "idempotency-key-reused",
            f"This was sent before with other answers, as {case.reference}.",
        )
    return _shown(known[0], uow, desk)


def referrals_of(agency: str, uow: UnitOfWork, desk: Desk) -> list[Referral]:
    """What an agency referred, the latest first."""
    found = uow.find(
        CaseRecord, record_kind=REFERRAL.name, about=agency, order_by="recorded_at", descending=True
    )
    return [_shown(one, uow, desk) for one in found]


def _shown(record: CaseRecord, uow: UnitOfWork, desk: Desk) -> Referral:
    case = uow.get(Case, record.case)
    state = _state(case, uow, desk)
    return Referral(
        record.id,
        case.reference,
        record.recorded_at,
        record.recorded_by,
        state,
        find_closed_as(case.id, uow),
    )


def find_closed_as(case: str, uow: UnitOfWork) -> str:
    """``DUPLICATE`` or ``PASSED_ON`` while the case is closed as that; else empty."""
    closed = timeline(case, uow).fact(FactKind.CASE_CLOSED)
    found = closed and uow.find(CaseRecord, id=closed.evidence, record_kind=(DUPLICATE, PASSED_ON))
    return found[0].record_kind if found else ""


def _state(case: Case, uow: UnitOfWork, desk: Desk) -> ReferralState:
    times = timeline(case.id, uow)
    no_review = times.fact(FactKind.DEATH_WITHOUT_REVIEW)
    for holds, state in (
        (times.fact(FactKind.THRESHOLD_NOT_MET) and not no_review, ReferralState.NOT_MET),
        (times.fact(FactKind.CASE_CLOSED), ReferralState.CLOSED),
        (case.state is CaseState.DESTROYED, ReferralState.CLOSED),
        (times.fact(FactKind.SIN_SENT) and not times.withdrawal(), ReferralState.NOTIFIED),
        (times.fact(FactKind.THRESHOLD_MET), ReferralState.MET),
        (desk.staff.managers(case.id, uow), ReferralState.CONSIDERED),
    ):
        if holds:
            return state
    return ReferralState.RECEIVED


def read_unmanaged_referral(at: Recording) -> Values:
    """The referral, if any, of a case that waits for a manager. The reading is logged.

    Raises Conflict ``case-managed`` or ``case-destroyed``.
    """
    open_case_record(at.case, at.uow)
    if at.desk.staff.managers(at.case, at.uow):
        raise Conflict(
            "case-managed", "This case is already assigned to a manager. Ask them to add you to it."
        )
    found = holding(REFERRAL.name, at.case, at.uow)
    if not found:
        return {}
    at.desk.vault.log(LogEntry(new_id("read"), "referral-read", at.case, {"actor": at.by}))
    return values_of(found, at.desk)[0]


def tell_referrer_of_threshold(decided: Threshold, uow: UnitOfWork) -> None:
    """Tell whoever referred the case of the first decision, and of one that reverses the last."""
    every = list_thresholds(decided.case, uow)
    earlier = [one.met for one in every if one.id != decided.id]
    if not earlier:
        tell_referrer(decided.case, uow)
    elif earlier[-1] != decided.met:
        tell_referrer(decided.case, uow, "referral-reconsidered")


def tell_referrer(case: str, uow: UnitOfWork, notice: str = "referral-answered") -> None:
    """Let whoever referred the case know that there is news, if an agency did."""
    for one in holding(REFERRAL.name, case, uow):
        if one.about:
            send_notice(notice, case, one.id, uow, people=[one.recorded_by])

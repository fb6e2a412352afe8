"""Opening a case and recording what its clocks run on."""

from dataclasses import dataclass
from datetime import date, datetime

from services.intake.domain.case_records import WrongFields
from services.intake.domain.cases import (
    EXACT_DATES_BY_DEFAULT,
    Case,
    Guidance,
    Threshold,
    check_sin_reference,
    check_text,
)
from services.intake.domain.deadlines.doubts import without_doubted
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.deadlines.history import CaseStep, Done, was_done
from services.intake.domain.step_order import check_order, list_earlier_steps, place_after
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Recording, holding
from services.intake.handlers.deadlines import (
    NewFact,
    open_case_record,
    open_reference,
    record_fact,
    refresh,
    timeline,
)
from services.intake.handlers.desk import Desk
from services.intake.handlers.handed_questions import list_doubts
from services.intake.handlers.record_dates import place_on_day
from services.intake.handlers.thresholds import list_thresholds
from services.intake.notices import send_notice
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.start.opening import found_or_opened
from services.intake.review.handlers.start.partners import tell_partners
from services.intake.review.handlers.start.reading import allow_names
from services.intake.review.handlers.start.referrals import (
    tell_referrer,
    tell_referrer_of_threshold,
)
from shared.contracts.envelope import canonical
from shared.domain.access.policy import Role
from shared.domain.calendar import local_date
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.typed_text import SIN_REFERENCE
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry

THRESHOLD = "threshold"
PARTNER_VIEW = "partner-view"


def open_case(
    guidance: Guidance,
    *,
    idempotency_key: str,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    aware_at: datetime | None = None,
    reason: str = "",
    exact_dates: bool = EXACT_DATES_BY_DEFAULT,
) -> Case:
    """Open a case under an opaque reference; the opener manages it.

    The same idempotency key again answers the same case. With ``aware_at`` the notification clock
    starts at once. Without ``exact_dates`` the Panel and the partners read days from the incident.
    The case's key exists before the case does. Raises Invalid ``idempotency-key``, Conflict
    ``idempotency-key-reused`` for the same one with other details, and what ``record_fact`` raises.
    """
    case, fresh = found_or_opened(
        guidance, idempotency_key, by=by, uow=uow, desk=desk, exact_dates=exact_dates
    )
    if not fresh:
        return _same(case, guidance, aware_at, uow)
    _start_managing(case.id, by, uow, desk)
    allow_names(Recording(case.id, by, uow, desk))
    if aware_at:
        given = NewFact(FactKind.AWARE, aware_at, reason)
        record_fact(case.id, given, by=by, uow=uow, desk=desk)
    return case


def _start_managing(case: str, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Make somebody a manager; the first person on a case brings the standing team."""
    first = not uow.count(CaseMembership, case=case)
    desk.staff.grant(case, by, Role.MANAGER, "", by=by, uow=uow)
    if first and desk.staff_case:
        desk.staff_case(case, by, uow, desk)


def _same(known: Case, guidance: Guidance, aware_at: datetime | None, uow: UnitOfWork) -> Case:
    facts = {(one.kind, one.happened_at) for one in uow.find(ClockFact, case=known.id)}
    if known.guidance_version is not guidance or (
        aware_at and (FactKind.AWARE, aware_at) not in facts
    ):
        raise Conflict(
            "idempotency-key-reused",
            "This was sent before with other details, and a case was opened. Correct them there.",
            case=known.id,
        )
    return known


def take_on(case: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Manage a case that nobody manages: a referral, or one whose managers have left.

    Raises Conflict ``case-managed`` while somebody else does.
    """
    managers = desk.staff.managers(case, uow)
    if managers and by not in managers:
        raise Conflict(
            "case-managed", "This case is already assigned to a manager. Ask them to add you to it."
        )
    _start_managing(case, by, uow, desk)
    refresh(case, "taken-on", uow=uow, desk=desk)


def record_notification(
    case: str,
    reference: str,
    sent_at: datetime,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    reason: str = "",
) -> ClockFact:
    """Record that a person sent the notification to the Panel: its reference and when.

    Nothing goes to the Panel by this; the case's partners are told. A correction is a second
    record, and tells nobody; a case whose pack the Panel already received takes none. Raises
    Invalid ``sin-reference``, Conflict ``pack-received``.
    """
    checked = check_sin_reference(reference)
    before = without_doubted(uow.find(ClockFact, case=case), list_doubts([case], uow))
    if timeline(case, uow).fact(FactKind.PANEL_RECEIVED):
        raise Conflict("pack-received", "The Panel already holds the pack of this case.")
    given = NewFact(FactKind.SIN_SENT, sent_at, reason, evidence=checked)
    fact = record_fact(case, given, by=by, uow=uow, desk=desk)
    text_checks.submit_text(SIN_REFERENCE, case, case, checked, by=by, uow=uow, desk=desk)
    if before.fact(FactKind.SIN_SENT) is None or before.withdrawal():
        if before.withdrawal() or was_done(CaseStep.PARTNERS_TOLD, before) is not Done.ELSEWHERE:
            tell_partners(case, fact.id, by=by, uow=uow, desk=desk)
        tell_referrer(case, uow, "referral-notified")
    return fact


def check_reference_anew(at: Recording) -> None:
    """Check the reference of a notification that counts again. The last check was of another."""
    if sent := timeline(at.case, at.uow).fact(FactKind.SIN_SENT):
        reference = open_reference(sent, at.desk).evidence
        text_checks.submit_text(
            SIN_REFERENCE, at.case, at.case, reference, by=at.by, uow=at.uow, desk=at.desk
        )


def sin_reference(case: str, uow: UnitOfWork, desk: Desk | None = None) -> str:
    """The reference of the notification that a rapid review answers; ``desk`` unseals it.

    Raises Conflict ``no-rapid-review`` for a kind that starts none, ``notification-unrecorded``.
    """
    times = timeline(case, uow)
    if times.fact(FactKind.DEATH_WITHOUT_REVIEW):
        raise Conflict(
            "no-rapid-review",
            "This death is notified to the Secretary of State and Ofsted, and has no rapid review. "
            "If abuse or neglect is suspected, change the kind of notification.",
        )
    sent = times.fact(FactKind.SIN_SENT)
    if sent is None or times.withdrawal():
        raise Conflict(
            "notification-unrecorded",
            "Record the notification's reference first: the Panel cannot match a pack without it.",
        )
    return (open_reference(sent, desk) if desk else sent).evidence


def read_cleared_reference(case: str, uow: UnitOfWork, desk: Desk) -> str:
    """The notification's reference for a pack or a notice; empty unless it passed its check."""
    sent = timeline(case, uow).fact(FactKind.SIN_SENT)
    clear = text_checks.is_clear(SIN_REFERENCE, case, case, uow)
    return open_reference(sent, desk).evidence if sent and clear else ""


@dataclass(frozen=True, slots=True)
class ThresholdText:
    """The threshold decision in words: both limbs, the partners' views, the reasons."""

    abuse_or_neglect: str
    death_or_harm: str
    partners_views: str
    reasons: str


def record_threshold(
    case: str,
    text: ThresholdText,
    *,
    met: bool,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    decided_on: date | None = None,
) -> Threshold:
    """Add a reasoned threshold decision; earlier ones stay. "Not met" ends the clocks.

    The partners and whoever referred the case are told. The partners' views may be left out once a
    partner's own is on record. Raises Invalid ``threshold-text``, and WrongFields if
    ``decided_on``, which is today unless given, lies ahead or before the awareness.
    """
    open_case_record(case, uow)
    fields = {
        "abuse_or_neglect": text.abuse_or_neglect,
        "death_or_harm": text.death_or_harm,
        "partners_views": text.partners_views,
        "reasons": text.reasons,
    }
    spare = {"partners_views"} if holding(PARTNER_VIEW, case, uow) else set()
    what = "each part of the threshold record"
    checked = {
        name: check_text(value, "threshold-text", what, required=name not in spare)
        for name, value in fields.items()
    }
    kind = FactKind.THRESHOLD_MET if met else FactKind.THRESHOLD_NOT_MET
    now = desk.clock.now()
    if decided_on and decided_on > local_date(now):
        raise WrongFields({"decided_on": "The date must be today or in the past"})
    day, earlier_steps = (
        decided_on or local_date(now),
        list_earlier_steps(kind, "", timeline(case, uow)),
    )
    check_order("decided_on", day, earlier_steps)
    when = place_after(place_on_day(day, now), earlier_steps)
    for last in list_thresholds(case, uow)[-1:]:
        fact = timeline(case, uow).fact(kind)
        is_same_day = fact and fact.evidence == last.id and fact.day == day
        if is_same_day and desk.vault.open_value(case, THRESHOLD, last.sealed) == canonical(
            checked
        ):
            return last  # It is a second press.
    threshold = Threshold(
        id=new_id("thr"),
        case=case,
        recorded_at=now,
        recorded_by=by,
        met=met,
        sealed=desk.vault.seal_value(case, THRESHOLD, canonical(checked)),
    )
    desk.vault.log(
        LogEntry(threshold.id, "threshold-recorded", case, {"actor": by, "met": int(met)})
    )
    uow.add(threshold)
    decided = NewFact(kind, when, evidence=threshold.id)
    record_fact(case, decided, by=by, uow=uow, desk=desk)
    staff = {*desk.staff.managers(case, uow), *dict(desk.staff.signatories(case, uow))}
    send_notice("threshold-decided", case, threshold.id, uow, people=staff - {by})
    tell_referrer_of_threshold(threshold, uow)
    return threshold

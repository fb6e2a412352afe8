"""Recording what the clocks run on: awareness, the notification, reasons, delays, holidays."""

from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.deadlines.facts import ClockFact, FactKind, Timeline
from services.intake.domain.start.notification_form import AWARENESS as WHO_AND_HOW
from services.intake.domain.step_order import check_not_after, is_time_needed, list_later_steps
from services.intake.front import Front, actor, is_case_staff
from services.intake.handlers import deadlines
from services.intake.handlers.case_records import Recording, add_record
from services.intake.pages.times import TypedWrongError, as_typed, typed_day, typed_day_or_instant
from services.intake.review.handlers.start import cases
from services.intake.review.handlers.start.notification_pack import answers
from services.intake.review.handlers.start.referrals import REFERRAL
from services.intake.review.kinds.notification import AWARENESS
from services.intake.views.deadlines_at_stake import find_deadlines_at_stake
from shared.domain.access.policy import Action
from shared.domain.calendar import is_day_only, local_date, start_of_day
from shared.domain.errors import Conflict, Invalid, Refused
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form


@dataclass(frozen=True, slots=True)
class FactForm:
    """What one fact's page asks for.

    ``corrected``: a later record is a correction, so the page begins with what is on record, and
    says ``again``.
    """

    title: str
    lead: str
    when: str
    reason: str
    reason_needed: bool = False
    reference: bool = False
    forecast: bool = False
    corrected: bool = False
    again: str = "Change only what is wrong. What you recorded before stays on record."


FORMS = {
    FactKind.AWARE: FactForm(
        "Record when the local authority became aware",
        "This is when an officer of the local authority first knew, not the date of the incident. "
        "The notification is due by the fifth working day after it.",
        "When did the local authority become aware?",
        "If that was before today, why is it only recorded now?",
        corrected=True,
        again="A date is on record. Change it if it is wrong, or if something new came to light "
        "after you notified: then enter when that was known, and the deadlines are counted again "
        "from that date. The earlier date and the earlier notification stay on record.",
    ),
    FactKind.SIN_SENT: FactForm(
        "Record that the notification was sent",
        "Send the notification yourself in the government's online service. Then record its "
        "reference and when it was sent. Lockgate does not send it, but emails the partners on "
        "this case to say that you have.",
        "When was it sent?",
        "If it was sent after the fifth working day, why?",
        reference=True,
        corrected=True,
        again="This notification is on record. Change only what is wrong. What you recorded "
        "before stays on record.",
    ),
    FactKind.SIN_WITHDRAWN: FactForm(
        "Record that the notification was withdrawn",
        "No rapid review is due after this. The notification and its reference stay on record.",
        "When was it withdrawn?",
        "Why, and what is the view of the three partners?",
        reason_needed=True,
    ),
    FactKind.REVIEW_LATE_REASON: FactForm(
        "Give the reason for a late rapid review",
        "The rapid review still counts as late, with your reason beside it. Send it as soon as "
        "you can.",
        "When was the Panel told?",
        "What is the reason?",
        reason_needed=True,
    ),
    FactKind.DELAY_NOTICE: FactForm(
        "Record a delay notice for the local review",
        "A criminal trial or an inquest may delay publication. The Panel and the Secretary of "
        "State must be told why.",
        "When were the Panel and the Secretary of State told?",
        "What is the reason?",
        reason_needed=True,
        forecast=True,
    ),
    FactKind.LCSPR_PUBLISHED: FactForm(
        "Record that the local review was published",
        "This ends the six-month deadline. The review must stay online for a year.",
        "When was it published?",
        "Anything to keep with the record?",
    ),
}


def add(pages: Blueprint, front: Front) -> None:
    """The routes of the facts' forms."""
    pages.add_app_template_global(
        partial(find_deadlines_at_stake, front), "find_deadlines_at_stake"
    )

    @pages.get("/cases/<case>/facts/<kind>")
    @guarded(Action.CLOCK_RECORD, target=front.of_case)
    def fact_form(case: str, kind: str) -> str:
        found = _kind(kind)
        recorded = _recorded(front, case, found)
        typed = recorded or (_offer_awareness(front, case) if found is FactKind.AWARE else {})
        return _form(case, found, Form(typed=typed), again=bool(recorded))

    @pages.post("/cases/<case>/facts/<kind>")
    @guarded(Action.CLOCK_RECORD, target=front.of_case)
    def record(case: str, kind: str) -> Any:
        found, typed = _kind(kind), request.form.to_dict()
        try:
            _record(front, case, found, typed)
        except TypedWrongError as error:
            return _form(case, found, Form({}, typed, {error.field: str(error)})), 422
        except WrongFields as error:
            return _form(case, found, Form({}, typed, error.errors)), 422
        except (Invalid, Conflict) as error:
            return _form(case, found, Form({}, typed, {_field(error.code): error.message})), 422
        flash("Saved. The deadlines have been updated.", "success")
        return redirect(f"/cases/{case}", 303)


def _kind(untrusted: str) -> FactKind:
    found = next((kind for kind in FORMS if kind.value == untrusted), None)
    if found is None:
        raise Refused("not-found", "There is no such record.", hidden=True)
    return found


def _recorded(front: Front, case: str, kind: FactKind) -> dict[str, str]:
    """What is on record, where the form corrects it or was opened by a Change link.

    Else nothing: a time that is filled in and that nobody looks at would move the clocks.
    """
    with front.units() as uow:
        times = deadlines.timeline(case, uow)
        knew = answers(AWARENESS.name, case, uow, front.desk) if kind is FactKind.AWARE else {}
    changing = "change" in request.args and is_case_staff(case)
    fact = times.fact(kind) if FORMS[kind].corrected or changing else None
    if fact is None or (kind is FactKind.SIN_SENT and times.withdrawal()):
        return {}
    reference = deadlines.open_reference(fact, front.desk).evidence
    typed = {**as_typed(fact.happened_at, "happened"), "reference": reference, **knew}
    if fact.day:
        typed["happened-time"] = ""
    if changing:
        typed["reason"] = front.desk.open_text(case, deadlines.REASON, fact.sealed_reason)
    if fact.forecast_on:
        typed |= as_typed(start_of_day(fact.forecast_on), "forecast")
    return typed


def _offer_awareness(front: Front, case: str) -> dict[str, str]:
    """Return when the referral says that the local authority was told, if it does."""
    with front.units() as uow:
        told = answers(REFERRAL.name, case, uow, front.desk).get("aware_at")
    if not told:
        return {}
    told_at = datetime.fromisoformat(told)
    return as_typed(told_at, "happened") | ({"happened-time": ""} if is_day_only(told_at) else {})


def _record(front: Front, case: str, kind: FactKind, typed: dict[str, str]) -> None:
    reason = typed.get("reason", "")
    with front.units() as uow:
        times = deadlines.timeline(case, uow)
        at = _read_when(kind, typed, times)
        if "change" in request.args and (changed := times.fact(kind)):
            _check_change(changed, at, times)
        ports: dict[str, Any] = {"by": actor(), "uow": uow, "desk": front.desk}
        if kind is FactKind.SIN_SENT:
            reference = typed.get("reference", "")
            cases.record_notification(case, reference, at, reason=reason, **ports)
        elif kind is FactKind.AWARE:
            _record_awareness(at, typed, Recording(case, actor(), uow, front.desk))
        else:
            forecast = typed_day(typed, "forecast")
            given = deadlines.NewFact(kind, at, reason, forecast_on=forecast)
            deadlines.record_fact(case, given, **ports)
        uow.commit()


def _check_change(fact: ClockFact, when: datetime, times: Timeline) -> None:
    """Refuse a correction that would put the case's later steps out of force."""
    try:
        check_not_after("happened", when, list_later_steps(fact, times))
    except WrongFields as error:
        if fact.kind is not FactKind.AWARE:
            raise
        news = "If something new came to light, record that instead. The deadlines start again"
        raise WrongFields(error.errors | {f"/cases/{fact.case}/facts/{fact.kind}": news}) from error


def _read_when(kind: FactKind, typed: dict[str, str], times: Timeline) -> datetime:
    """Return when a fact happened. Raises TypedWrongError, also for a time that is needed."""
    when = typed_day_or_instant(typed, "happened")
    if typed.get("happened-time", "").strip():
        return when
    day = local_date(when)
    known = times.fact(kind)
    if known and local_date(known.happened_at) == day:
        return known.happened_at  # The day is unchanged, so the steps stay in their order.
    if is_time_needed(kind, day, times):
        raise TypedWrongError(
            "happened-time", "Enter the time, because another step is recorded on the same day"
        )
    return when


def _record_awareness(when: datetime, typed: dict[str, str], at: Recording) -> None:
    """Who knew and how can be added to a time on record, without a reason for recording late."""
    knew = {one.name: typed.get(one.name, "").strip() for one in WHO_AND_HOW}
    before = answers(AWARENESS.name, at.case, at.uow, at.desk) or dict.fromkeys(knew, "")
    if knew != before:
        add_record(AWARENESS, knew, at)
    known, reason = (
        deadlines.timeline(at.case, at.uow).fact(FactKind.AWARE),
        typed.get("reason", ""),
    )
    is_known = known and when in {
        known.happened_at,
        known.happened_at.replace(second=0, microsecond=0),
    }
    if reason.strip() or not is_known:
        given = deadlines.NewFact(FactKind.AWARE, when, reason)
        deadlines.record_fact(at.case, given, by=at.by, uow=at.uow, desk=at.desk)


def _field(code: str) -> str:
    if code == "sin-reference":
        return "reference"
    return "reason" if code == "reason-required" else "happened"


def _form(case: str, kind: FactKind, form: Form, *, again: bool = False) -> str:
    return render_template(
        "review/fact.html",
        asks=FORMS[kind],
        again=again,
        more=WHO_AND_HOW if kind is FactKind.AWARE else (),
        form=form,
        errors=form.errors,
        back=f"/cases/{case}",
    )

"""The start of a case and its end: the referral, the partners' views on the threshold, closing."""

from dataclasses import replace

from services.intake.domain.case_records import (
    CaseRecord,
    Field,
    FieldType,
    Values,
    WrongFields,
)
from services.intake.domain.deadlines.clocks import is_over
from services.intake.domain.deadlines.facts import FactKind
from services.intake.handlers.case_records import Kind, Notice, Recording, holding
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.record_dates import Dated
from services.intake.notices import send_notice
from services.intake.review.handlers.duplicates.reopening import (
    find_readers_page,
    take_back_referral,
)
from services.intake.review.handlers.seats import seats_of
from services.intake.review.handlers.start.cases import PARTNER_VIEW
from services.intake.review.handlers.start.partners import speakers
from services.intake.review.handlers.start.referrals import DUPLICATE, REFERRAL, tell_referrer
from shared.domain.access.policy import Action, Role

VIEW = Field(
    "view",
    "Is the threshold for a notification met?",
    FieldType.CHOICE,
    "Choose whether the threshold is met",
    options=(("met", "Met"), ("not-met", "Not met"), ("unsure", "Cannot say yet")),
)
_REASONS = Field("reasons", "What are the reasons?", FieldType.TEXT, "Enter the reasons")
_SEAT = Field("seat", "Which partner's view are you noting?", FieldType.CHOICE)
_GIVEN_BY = Field(
    "given_by",
    "Who gave this view, and how?",
    hint="For example, DI Shah by telephone on 3 March. It is shown as noted by you",
)


def _asks_view(at: Recording) -> tuple[Field, ...]:
    """A partner speaks for its own seat only. The manager says whose view she notes."""
    if at.by in speakers(at.case, at.uow, at.desk):
        return VIEW, _REASONS
    seats = tuple((one.value, one.called) for one in seats_of(at.case, at.uow, at.desk))
    return (
        replace(_SEAT, options=seats, missing="Choose the partner"),
        replace(_GIVEN_BY, missing="Enter who gave this view, and how"),
        VIEW,
        _REASONS,
    )


def _seat_of_view(view: Values, at: Recording) -> str:
    return str(view.get("seat") or speakers(at.case, at.uow, at.desk)[at.by].value)


def _speaks_for_nobody(at: Recording) -> str:
    ports = (at.case, at.uow)
    if at.by in speakers(*ports, at.desk) or at.by in at.desk.staff.managers(*ports):
        return ""
    return "You do not sign for a partner on this case today. Ask the case's manager to add you."


def _tell_of_view(record: CaseRecord, view: Values, at: Recording) -> None:
    if "given_by" not in view:
        send_notice("view-given", at.case, record.id, at.uow, roles=[Role.MANAGER])


def _nobody_to_ask(at: Recording) -> str:
    named = speakers(at.case, at.uow, at.desk)
    return "" if named else "No partner is on this case yet. First name who signs for each."


_CLOSED_ON = Field("decided_on", "When was this decided?", FieldType.DAY, today=True)


def _is_new_step(record: CaseRecord, at: Recording) -> bool:
    return not at.uow.count(CaseRecord, id=at.changes, outcome=record.outcome)


def _close_or_reopen(record: CaseRecord, _closing: Values, at: Recording) -> None:
    if not timeline(at.case, at.uow).fact(FactKind.CASE_CLOSED):
        take_back_referral(record, at)
    if _is_new_step(record, at):
        tell_referrer(at.case, at.uow, f"referral-{record.outcome}")


def _explain_why_reopening_stands(record: CaseRecord, at: Recording) -> str:
    if record.outcome == "reopened" and holding(DUPLICATE, at.case, at.uow):
        return "It took this case's referral out of the other case. Close the case again instead."
    return ""


def _check_closing(closing: Values, at: Recording) -> None:
    times = timeline(at.case, at.uow)
    closed = times.fact(FactKind.CASE_CLOSED) is not None
    corrects = holding("closing", at.case, at.uow, id=at.changes, outcome=closing["state"])
    if corrects or closed != (closing["state"] == "closed"):
        return
    wrong = f"This case is {'closed' if closed else 'open'} already"
    if not closed and is_over(times):
        wrong += ". To restart its deadlines, record that the threshold is met"
    raise WrongFields({"state": wrong})


KINDS = (
    REFERRAL,
    Kind(
        "views-wanted",
        "Ask the partners for their views",
        "Each partner on the case gets an email with no case details. They read what you write "
        "here on the threshold page.",
        (
            Field(
                "known",
                "What is known so far, and by when do you need their views?",
                FieldType.TEXT,
                "Enter what is known so far",
            ),
        ),
        stands="Lockgate emailed the partners.",
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Ask the partners",
        done="The partners are asked for their views.",
        tells=Notice("view-wanted", (Role.SIGNATORY,)),
        barred=_nobody_to_ask,
        shown_on="/threshold",
    ),
    Kind(
        PARTNER_VIEW,
        "A partner's view on the threshold",
        "The threshold is met if abuse or neglect of a child is known or suspected, and the child "
        "has died or been seriously harmed. Every partner can read this view. The local authority "
        "decides.",
        (_SEAT, _GIVEN_BY, VIEW, _REASONS),
        writes=Action.REVIEW_WRITE,
        reads=Action.DECISION_SEE,
        button="Record this view",
        done="The view has been recorded.",
        outcome="view",
        asks=_asks_view,
        about=_seat_of_view,
        barred=_speaks_for_nobody,
        then=_tell_of_view,
        shown_on="/threshold",
    ),
    Kind(
        "closing",
        "Close the case, or open it again",
        "Closing the case ends the review's deadlines. Nothing is deleted. If a notification was "
        "sent, "
        "the Panel expects a rapid review until the notification is withdrawn. When a case is "
        "opened again, its deadlines are counted from the original dates.",
        (
            Field(
                "state",
                "What do you want to do?",
                FieldType.CHOICE,
                "Choose whether to close the case or open it again",
                options=(("closed", "Close the case"), ("reopened", "Open it again")),
            ),
            Field("reason", "What is the reason?", FieldType.TEXT, "Enter the reason"),
            _CLOSED_ON,
        ),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Record",
        done="Saved. The deadlines have been updated.",
        outcome="state",
        changeable=True,
        about=lambda *_: "",  # so that the form does not begin with the last reason
        dates=(
            Dated(FactKind.CASE_CLOSED, _CLOSED_ON.name, outcomes=("closed",)),
            Dated(FactKind.CASE_REOPENED, _CLOSED_ON.name, outcomes=("reopened",)),
        ),
        is_new_step=_is_new_step,
        stands=_explain_why_reopening_stands,
        check=_check_closing,
        then=_close_or_reopen,
        leads_to=find_readers_page,
        again="Record a change",
    ),
)

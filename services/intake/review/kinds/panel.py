"""What a person knows of the pack: that it went another way, that the Panel acknowledged it."""

from dataclasses import replace
from datetime import datetime, timedelta

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import Decision, DecisionState, unsigned
from services.intake.handlers.case_records import Kind, Recording, values_of
from services.intake.handlers.deadlines import timeline
from services.intake.handlers.record_dates import Dated
from services.intake.review.handlers.decision.completing import settle_cover
from services.intake.review.handlers.panel.pack_sent import note_pack, take_back_note
from services.intake.review.handlers.seats import seats_of, signatures_on
from services.intake.review.kinds.correspondence import HOW_SENT
from shared.domain.access.policy import Action
from shared.domain.calendar import LONDON, in_words, local_date


def _not_notified(at: Recording) -> str:
    if timeline(at.case, at.uow).fact(FactKind.SIN_SENT):
        return ""
    return "Record the serious incident notification first."


def _not_sent(at: Recording) -> str:
    if timeline(at.case, at.uow).first((FactKind.PANEL_SENT, FactKind.PANEL_RECEIVED)):
        return ""
    return "The pack has not been sent yet. If it went another way, record that first."


_BEFORE_SIGNING = Field(
    "before_signing",
    "Did it go before the partners signed in Lockgate?",
    FieldType.CHOICES,
    options=(("yes", "Yes, it went without their signatures in Lockgate"),),
)
_NOTE = Field("note", "Note", FieldType.TEXT, hint="For example, who sent it and to whom.")


def _find_signing(at: Recording) -> datetime | None:
    """Return when the partners first finished signing a decision here, on hold or not."""
    completed = at.uow.find(Decision, case=at.case, state=DecisionState.COMPLETE)
    times = [decision.completed_at for decision in completed if decision.completed_at]
    for decision in at.uow.find(Decision, case=at.case, state=DecisionState.OPEN):
        signatures = signatures_on(decision, at.uow)
        if not unsigned(seats_of(at.case, at.uow), signatures):
            times.append(max(signature.signed_at for signature in signatures))
    return min(times, default=None)


def _is_about_another_pack(record: CaseRecord, at: Recording) -> bool:
    """Return whether it is dated after a decision that was made since the record before it."""
    replaced = at.uow.get(CaseRecord, record.replaces)
    (values,) = values_of([record], at.desk)
    happened_at = datetime.fromisoformat(values.get("sent_at") or values["acknowledged_at"])
    end_of_minute = happened_at + timedelta(minutes=1)  # People type a time to the minute.
    return any(
        replaced.recorded_at < decision.made_at < end_of_minute
        for decision in at.uow.find(Decision, case=at.case)
    )


def _note_sending(_record: CaseRecord, values: Values, at: Recording) -> None:
    settle_cover(at.case, "", at.uow, at.desk)  # A hold no longer keeps a signed decision open.
    note_pack(at.case, values["sent_at"], at.uow)


def _ask_how_sent(at: Recording) -> tuple[Field, ...]:
    signed_at = _find_signing(at)
    if signed_at is None:
        return (*HOW_SENT, _NOTE)
    hint = f"They finished signing on {_describe_time(signed_at)}."
    return (*HOW_SENT, replace(_BEFORE_SIGNING, hint=hint), _NOTE)


def _describe_time(instant: datetime) -> str:
    return f"{in_words(local_date(instant))} at {instant.astimezone(LONDON):%H:%M}"


def _warn_if_before_signing(values: Values, at: Recording) -> None:
    """The partners may have signed on paper first, so such a date can be true."""
    signed_at, sent_at = _find_signing(at), datetime.fromisoformat(values["sent_at"])
    if signed_at is None or values[_BEFORE_SIGNING.name]:
        return
    if sent_at < signed_at.replace(second=0, microsecond=0):
        wrong = (
            f"{_describe_time(sent_at)} is before the partners finished signing, on "
            f"{_describe_time(signed_at)}. Correct the date, or confirm that it went before then"
        )
        raise WrongFields({_BEFORE_SIGNING.name: wrong})


KINDS = (
    Kind(
        "pack-sent",
        "Record that the pack went another way",
        "This records the rapid review as sent, which ends its deadline. If the partners have "
        "signed and Lockgate has "
        "not sent the pack yet, it will not send it.",
        (*HOW_SENT, _BEFORE_SIGNING, _NOTE),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Record as sent",
        done="Lockgate has recorded that the pack went another way.",
        outcome="way",
        dates=(Dated(FactKind.PANEL_SENT, "sent_at"),),
        asks=_ask_how_sent,
        check=_warn_if_before_signing,
        is_new_step=_is_about_another_pack,
        taken_back=take_back_note,
        barred=_not_notified,
        then=_note_sending,
    ),
    Kind(
        "pack-acknowledged",
        "Record the Panel\N{RIGHT SINGLE QUOTATION MARK}s acknowledgement",
        "Record it when the Panel has answered, by email or by telephone. The deadline ended "
        "when the pack was sent.",
        (
            Field(
                "acknowledged_at",
                "When did the Panel acknowledge the pack?",
                FieldType.INSTANT,
                "Enter when the Panel acknowledged the pack",
            ),
            Field("reference", "Reference that the Panel gave"),
        ),
        writes=Action.CASE_MANAGE,
        reads=Action.DECISION_SEE,
        button="Record the acknowledgement",
        done="The acknowledgement has been recorded.",
        dates=(Dated(FactKind.PANEL_RECEIVED, "acknowledged_at"),),
        needs="pack-sent",
        is_new_step=_is_about_another_pack,
        taken_back=take_back_note,
        barred=_not_sent,
        then=lambda record, values, at: note_pack(
            at.case, values["acknowledged_at"], at.uow, acknowledgement=record.id
        ),
    ),
)

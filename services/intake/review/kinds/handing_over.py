"""Closing a case whose duties go on elsewhere: in another case, or in another area."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from functools import partial

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.clocks import is_over
from services.intake.domain.facts import WITH_THE_PANEL, FactKind
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Kind, Recording
from services.intake.handlers.deadlines import NewFact, open_reference, record_fact, timeline
from services.intake.review.handlers.notification_pack import answers
from services.intake.review.handlers.referrals import (
    DUPLICATE,
    PASSED_ON,
    REFERRAL,
    find_closed_as,
    tell_referrer,
)
from shared.domain.policy import Action, Role
from shared.domain.typed_text import SIN_REFERENCE

_F = FactKind
_OF = Field(
    "of",
    "Which case goes on?",
    FieldType.CHOICE,
    "Choose the case that goes on",
    "You must manage both",
)


def _ask_case(at: Recording) -> tuple[Field, ...]:
    own = {one.case for one in at.subject.memberships if one.role is Role.MANAGER} - {at.case}
    cases = at.uow.find(Case, id=tuple(own), state=CaseState.OPEN, order_by="reference")
    hint = _OF.hint if cases else "You manage no other open case. Ask its manager to add you."
    return (replace(_OF, hint=hint, options=[(one.id, one.reference) for one in cases]),)


def _refuse_closed(at: Recording) -> str:
    return "This case is closed." if timeline(at.case, at.uow).fact(_F.CASE_CLOSED) else ""


def _check_duties(values: Values, at: Recording) -> None:
    """No deadline may vanish into a case that would not keep it."""
    own, other = timeline(at.case, at.uow), timeline(values["of"], at.uow)
    is_notified = own.fact(_F.SIN_SENT) and not own.withdrawal()
    is_idle = is_over(other) or other.withdrawal() or other.fact(_F.DEATH_WITHOUT_REVIEW)
    if own.first((*WITH_THE_PANEL, _F.LCSPR_DECIDED)):
        wrong = "This case is past its rapid review. Close the other one as the duplicate"
    elif find_closed_as(values["of"], at.uow) or other.fact(_F.NATIONAL_REVIEW):
        wrong = "That case was handed over itself, or is a national review. Choose another"
    elif is_notified and is_idle and not other.first(WITH_THE_PANEL):
        wrong = "This case was notified, and that one has no rapid review under way. Keep this one"
    else:
        return
    raise WrongFields({"of": wrong})


def _hand_over_dates(record: CaseRecord, values: Values, at: Recording) -> None:
    """Awareness and the notification, where they are earlier and the pack has not gone."""
    case, uow, desk = values["of"], at.uow, at.desk
    own, other = timeline(at.case, uow), timeline(case, uow)
    reason, dates = f"Handed over from {at.reference}, a duplicate", []
    if aware := own.fact(_F.AWARE):
        dates.append(NewFact(_F.AWARE, aware.happened_at, reason))
    elif told := answers(REFERRAL.name, at.case, uow, desk).get("aware_at"):
        dates.append(NewFact(_F.AWARE, datetime.fromisoformat(told), reason))
    if (sent := own.fact(_F.SIN_SENT)) and not (own.withdrawal() or other.first(WITH_THE_PANEL)):
        dates.append(
            NewFact(sent.kind, sent.happened_at, reason, open_reference(sent, desk).evidence)
        )
    for fact in dates:
        known = other.fact(fact.kind)
        if known is None or fact.happened_at < known.happened_at:
            record_fact(case, fact, by=at.by, uow=uow, desk=desk)
            if fact.evidence:
                text_checks.submit_text(
                    SIN_REFERENCE, case, case, fact.evidence, by=at.by, uow=uow, desk=desk
                )
    _tell_referrer(record, values, at)


def _tell_referrer(record: CaseRecord, _values: Values, at: Recording) -> None:
    tell_referrer(at.case, at.uow, f"referral-{record.record_kind}")


_closing = partial(
    Kind,
    writes=Action.CASE_MANAGE,
    reads=Action.CASE_MANAGE,
    button="Close this case",
    done="The case is closed.",
    facts={"": _F.CASE_CLOSED},
    barred=_refuse_closed,
)
KINDS = (
    _closing(
        DUPLICATE,
        "Close the case as a duplicate",
        "The other case takes this one's dates of awareness and notification if they are earlier, "
        "so its deadlines may come sooner. The referral and any documents stay here. A new "
        "incident needs a case of its own.",
        (_OF,),
        asks=_ask_case,
        check=_check_duties,
        then=_hand_over_dates,
    ),
    _closing(
        PASSED_ON,
        "Pass the case to another area",
        "The deadlines are yours until the other partnership has accepted the case. Lockgate sends "
        "them nothing. If you have notified the Panel, tell it who has the case now.",
        (
            Field("area", "Which partnership has accepted it?", missing="Enter the partnership"),
            Field("accepted_by", "Who accepted it, and how?", missing="Enter who accepted it"),
            Field("accepted_on", "When did they accept it?", FieldType.DAY, "Enter the date"),
        ),
        then=_tell_referrer,
    ),
)

"""Closing a case whose duties go on elsewhere: in another case, or in another area."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from functools import partial

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.clocks import ClockCode, ClockState, ClockView, is_over
from services.intake.domain.facts import WITH_THE_PANEL, FactKind
from services.intake.domain.requests import AgencyRequest, RequestState
from services.intake.handlers import text_checks
from services.intake.handlers.case_records import Kind, Recording
from services.intake.handlers.deadlines import (
    NewFact,
    all_clocks_of,
    open_reference,
    record_fact,
    timeline,
)
from services.intake.review.handlers._duplicate_referrals import (
    DUPLICATE_REFERRAL,
    describe_hand_over,
    hand_over_referral,
)
from services.intake.review.handlers.handed_over import (
    HANDED_OVER,
    HANDED_OVER_ANSWER,
    drop_open_questions,
)
from services.intake.review.handlers.notification_pack import answers
from services.intake.review.handlers.referrals import (
    DUPLICATE,
    PASSED_ON,
    REFERRAL,
    find_closed_as,
    tell_referrer,
)
from services.intake.review.handlers.reopened_duplicates import REFERRAL_TAKEN_BACK
from shared.domain.calendar import in_words, local_date
from shared.domain.policy import Action, Role
from shared.domain.typed_text import SIN_REFERENCE

_F = FactKind
_DUTIES = (ClockCode.C1, ClockCode.C3, ClockCode.C5)
"""The deadlines of the law that closing ends. The smaller ones start and end with these."""
_OF = Field(
    "of",
    "Which case continues?",
    FieldType.CHOICE,
    "Choose the case that continues",
    "You must manage both",
)


def _ask_case(at: Recording) -> tuple[Field, ...]:
    own = {one.case for one in at.subject.memberships if one.role is Role.MANAGER} - {at.case}
    cases = at.uow.find(Case, id=tuple(own), state=CaseState.OPEN, order_by="reference")
    hint = _OF.hint if cases else "You manage no other open case. Ask its manager to add you."
    options = [(case.id, case.reference, _describe_case(case.id, at)) for case in cases]
    return (replace(_OF, hint=hint, options=options),)


def _describe_case(case: str, at: Recording) -> str:
    """Return what helps her to choose. References alone are easily mixed up."""
    times, sentences = timeline(case, at.uow), []
    if aware := times.fact(_F.AWARE):
        day = in_words(local_date(aware.happened_at))
        sentences.append(f"The local authority became aware on {day}.")
    if times.fact(_F.CASE_CLOSED):
        sentences.append("It is closed.")
    return " ".join(sentences)


def _refuse_closed(at: Recording) -> str:
    return "This case is closed." if timeline(at.case, at.uow).fact(_F.CASE_CLOSED) else ""


def _check_duties(values: Values, at: Recording) -> None:
    """Refuse while closing would end a deadline that the other case does not keep."""
    other_case = values["of"]
    own, other = timeline(at.case, at.uow), timeline(other_case, at.uow)
    if own.first((*WITH_THE_PANEL, _F.LCSPR_DECIDED)):
        wrong = "This case is past its rapid review. Close the other one as the duplicate"
    elif find_closed_as(other_case, at.uow) or other.fact(_F.NATIONAL_REVIEW):
        wrong = "That case is a duplicate, was passed on or is a national review. Choose another"
    elif lost := _list_duties(at.case, at) - _list_kept_duties(other_case, at):
        wrong = (
            f"Closing this case would end its deadline \u2018{min(lost).called}\u2019, and the "
            "other case has no such deadline. Keep this case, and close the other one instead. "
            "If this referral does not meet the threshold, record that first"
        )
    elif early := _list_duties(at.case, at) & _list_duties_done_too_early(other_case, at):
        wrong = (
            f"The other case met the deadline \u2018{min(early).called}\u2019 before this incident "
            "was known, so this is a new incident and needs its own case. If it is the same "
            "incident, correct the date on which the local authority became aware of it"
        )
    elif _list_awaited_agencies(at.case, at) - _list_asked_agencies(other_case, at):
        wrong = (
            "This case is waiting for an agency that the other case has not asked. Ask that "
            "agency in the other case, or cancel the request here"
        )
    else:
        return
    raise WrongFields({"of": wrong})


def _list_duty_clocks(case: str, at: Recording) -> list[ClockView]:
    clocks = all_clocks_of(at.uow.get(Case, case), at.uow, at.desk)
    return [clock for clock in clocks if clock.code in _DUTIES]


def _list_duties(case: str, at: Recording) -> set[ClockCode]:
    """Return what a case still has to do.

    A deadline that has not started counts: the days may be running before anybody records it.
    """
    if is_over(timeline(case, at.uow)):
        return set()
    clocks = _list_duty_clocks(case, at)
    return {clock.code for clock in clocks if clock.state is not ClockState.STOPPED}


def _list_kept_duties(case: str, at: Recording) -> set[ClockCode]:
    """Return what a case has done, or still has to do."""
    clocks = _list_duty_clocks(case, at)
    done = {clock.code for clock in clocks if clock.stopped_on and not clock.needless}
    return done | _list_duties(case, at)


def _list_duties_done_too_early(other_case: str, at: Recording) -> set[ClockCode]:
    """Return what the other case had done before this harm was known: it was about something else.

    The day of the harm does not count. A child can tell today of abuse from before an old review.
    """
    learnt_on = _find_day_learnt(at)
    clocks = _list_duty_clocks(other_case, at)
    return {clock.code for clock in clocks if clock.stopped_on and clock.stopped_on < learnt_on}


def _find_day_learnt(at: Recording) -> date:
    """Return the first day on which the partnership is on record as knowing of this case's harm."""
    days = [local_date(at.uow.get(Case, at.case).opened_at)]
    if aware_on := timeline(at.case, at.uow).on(_F.AWARE):
        days.append(aware_on)
    return min(days)


def _list_awaited_agencies(case: str, at: Recording) -> set[str]:
    if is_over(timeline(case, at.uow)):
        return set()
    requests = at.uow.find(AgencyRequest, case=case, state=RequestState.OPEN)
    return {request.agency for request in requests if not request.is_brought_in}


def _list_asked_agencies(case: str, at: Recording) -> set[str]:
    requests = at.uow.find(AgencyRequest, case=case)
    answered = {request.agency for request in requests if request.state.is_answer}
    return answered | _list_awaited_agencies(case, at)


def _hand_over(record: CaseRecord, values: Values, at: Recording) -> None:
    _hand_over_dates(values["of"], at)
    continuing = replace(at, case=values["of"], changes="")
    hand_over_referral(at, continuing)
    drop_open_questions(at, continuing)
    _tell_referrer(record, values, at)


def _hand_over_dates(case: str, at: Recording) -> None:
    """Awareness and the notification, where they are earlier and the pack has not gone."""
    uow, desk = at.uow, at.desk
    own, other = timeline(at.case, uow), timeline(case, uow)
    reason, dates = describe_hand_over(at.reference), []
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
    DUPLICATE_REFERRAL,
    REFERRAL_TAKEN_BACK,
    HANDED_OVER,
    HANDED_OVER_ANSWER,
    _closing(
        DUPLICATE,
        "Close the case as a duplicate",
        "The other case takes this one's dates of awareness and notification if they are earlier, "
        "so its deadlines may come sooner. It also gets this case's referral and children. "
        "Documents, and other people on this case's register, stay here. A new incident needs a "
        "case of its own.",
        (_OF,),
        button="Compare the children",
        asks=_ask_case,
        check=_check_duties,
        then=_hand_over,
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

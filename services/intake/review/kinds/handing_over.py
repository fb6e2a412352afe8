"""Closing a case whose duties go on elsewhere: in another case, or in another area."""

from dataclasses import replace
from datetime import date
from functools import partial

from services.intake.domain.case_records import CaseRecord, Field, FieldType, Values, WrongFields
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockCode, ClockState, ClockView, is_over
from services.intake.domain.deadlines.facts import WITH_THE_PANEL, FactKind
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.domain.step_order import Step
from services.intake.handlers.case_records import Kind, Recording, holding, values_of
from services.intake.handlers.deadlines import (
    all_clocks_of,
    timeline,
)
from services.intake.handlers.doubted_children import list_handed_children
from services.intake.handlers.record_dates import Dated
from services.intake.review.handlers.duplicates.handed_dates import hand_over_dates
from services.intake.review.handlers.duplicates.handed_over import (
    HANDED_OVER,
    HANDED_OVER_ANSWER,
    drop_open_questions,
)
from services.intake.review.handlers.duplicates.protections import COPY, copy_missing, find_missing
from services.intake.review.handlers.duplicates.referrals import (
    DUPLICATE_REFERRAL,
    hand_over_referral,
)
from services.intake.review.handlers.duplicates.register_children import identify_register
from services.intake.review.handlers.duplicates.reopening import REFERRAL_TAKEN_BACK
from services.intake.review.handlers.start.referrals import (
    DUPLICATE,
    PASSED_ON,
    find_closed_as,
    tell_referrer,
)
from services.intake.review.kinds import correspondence, family
from shared.domain.access.policy import Action, Role
from shared.domain.calendar import in_words, local_date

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
    other = replace(at, case=values["of"])
    if early := _list_duties_done_too_early(at, other) | _list_duties_done_too_early(other, at):
        wrong = (
            f"One case met the deadline \u2018{min(early).called}\u2019 before the other's "
            "harm was known, so that is a new incident. Keep both cases. If it is the same one, "
            "correct the date on which the local authority became aware of it"
        )
    elif _is_past_rapid_review(at):
        wrong = f"This case is past its rapid review. {_advise_keeping(at, other)}"
    elif not _can_continue(other):
        wrong = "That case is a duplicate, was passed on or is a national review. Choose another"
    elif lost := _list_lost_duties(at, other):
        wrong = (
            f"Closing this case would end its deadline \u2018{min(lost).called}\u2019, and the "
            f"other case has no such deadline. {_advise_keeping(at, other)}. "
            "If this referral does not meet the threshold, record that first"
        )
    elif _list_awaited_agencies(at.case, at) - _list_asked_agencies(other.case, at):
        wrong = (
            "This case is waiting for an agency that the other case has not asked. Ask that "
            "agency in the other case, or cancel the request here"
        )
    elif any(not child.belongs for child in list_handed_children(at.case, at.uow, at.desk)):
        wrong = (
            "This case has a child from a reopened duplicate. First say whether the child belongs"
        )
    else:
        return
    raise WrongFields({"of": wrong})


def _check_closing(values: Values, at: Recording) -> None:
    _check_duties(values, at)
    if find_missing(at, replace(at, case=values["of"])):
        wrong = (
            "The other case does not have all of this one's holds, people and places yet. Compare "
            "the cases, and copy them. If you have just done that, try again in a moment"
        )
        raise WrongFields({"of": wrong})


def _copy(_record: CaseRecord, values: Values, at: Recording) -> None:
    kinds = {kind.name: kind for kind in (*correspondence.KINDS, *family.KINDS)}
    copy_missing(at, replace(at, case=values["of"], changes=""), kinds)


def _offer_last_copy(at: Recording) -> Values:
    copies = values_of(holding(COPY, at.case, at.uow), at.desk)
    return copies[-1] if copies else {}


def _advise_keeping(kept: Recording, other: Recording) -> str:
    """Recommend the opposite direction only if the other case's duties allow it."""
    is_barred = (
        _refuse_closed(other)
        or _is_past_rapid_review(other)
        or not _can_continue(kept)
        or _list_lost_duties(other, kept)
    )
    return "Keep both cases" if is_barred else "Keep this case, and close the other one instead"


def _is_past_rapid_review(at: Recording) -> bool:
    return timeline(at.case, at.uow).first((*WITH_THE_PANEL, _F.LCSPR_DECIDED)) is not None


def _can_continue(at: Recording) -> bool:
    is_national = timeline(at.case, at.uow).fact(_F.NATIONAL_REVIEW)
    return not (find_closed_as(at.case, at.uow) or is_national)


def _list_lost_duties(closing: Recording, continuing: Recording) -> set[ClockCode]:
    return _list_duties(closing.case, closing) - _list_kept_duties(continuing.case, continuing)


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


def _list_duties_done_too_early(earlier: Recording, later: Recording) -> set[ClockCode]:
    """Return what one case had done before the other's harm was known. It was about something else.

    The day of the harm does not count. A child can tell today of abuse from before an old review.
    """
    learnt_on = _find_day_learnt(later)
    return {
        clock.code
        for clock in _list_duty_clocks(earlier.case, earlier)
        if clock.stopped_on and clock.stopped_on < learnt_on and not clock.needless
    }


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
    continuing = replace(at, case=values["of"], changes="")
    hand_over_dates(at, continuing)
    hand_over_referral(at, continuing)
    drop_open_questions(at, continuing)
    # Only storage knows whether the duplicate is under a legal hold.
    body = {"duplicate": at.case, "by": at.by}
    at.uow.emit("duplicate.closed", case=continuing.case, aggregate=record.id, body=body)
    _tell_referrer(record, values, at)


def _tell_referrer(record: CaseRecord, _values: Values, at: Recording) -> None:
    tell_referrer(at.case, at.uow, f"referral-{record.record_kind}")


def _list_awareness(_values: Values, at: Recording) -> list[Step]:
    aware = timeline(at.case, at.uow).fact(_F.AWARE)
    return [Step.of(aware)] if aware else []


_closing = partial(
    Kind,
    writes=Action.CASE_MANAGE,
    reads=Action.CASE_MANAGE,
    button="Close this case",
    done="The case is closed.",
    barred=_refuse_closed,
)
DUPLICATE_COPY = Kind(
    COPY,
    "Copy holds, people and places to the case that continues",
    "A duplicate closes only when the other case has its holds, and the people and places on its "
    "register. Entries are copied without their readers. A hold on one relative becomes a hold on "
    "the whole family. They stay in the other case until its manager removes them.",
    (_OF,),
    writes=Action.CASE_MANAGE,
    reads=Action.CASE_MANAGE,
    button="Compare the cases",
    done="The holds, people and places have been copied. You can now close this case.",
    barred=_refuse_closed,
    asks=_ask_case,
    about=identify_register,
    check=_check_duties,
    then=_copy,
    stands="What it copied belongs to the other case now. Take that back there.",
    leads_to=lambda *_: f"/{DUPLICATE}",
)
KINDS = (
    DUPLICATE_COPY,
    DUPLICATE_REFERRAL,
    REFERRAL_TAKEN_BACK,
    HANDED_OVER,
    HANDED_OVER_ANSWER,
    _closing(
        DUPLICATE,
        "Close the case as a duplicate",
        "The other case takes this one's dates of awareness and notification if they are earlier, "
        "so its deadlines may come sooner. It also gets this case's referral and children, and "
        "must have its holds and its register. Documents stay here. A new incident needs a case of "
        "its own.",
        (_OF,),
        button="Compare the children",
        asks=_ask_case,
        dates=(Dated(_F.CASE_CLOSED),),
        stands="It gave the other case its referral. Open this case again instead.",
        check=_check_closing,
        then=_hand_over,
        offers=_offer_last_copy,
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
        dates=(Dated(_F.CASE_CLOSED), Dated(None, "accepted_on", follows=_list_awareness)),
        then=_tell_referrer,
    ),
)

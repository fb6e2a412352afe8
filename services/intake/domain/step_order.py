"""What each step of a case must follow, and the check that refuses a date which cannot be true.

Every date that a person gives passes ``check_order``. What is stored is never checked again.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime

from services.intake.domain.case_records import WrongFields
from services.intake.domain.deadlines.facts import (
    BREACH_ENDS,
    FACTS,
    INFORMATION_REQUEST_FACTS,
    OF_A_BREACH_OR_REQUEST,
    WITH_THE_PANEL,
    ClockFact,
    FactKind,
    Timeline,
)
from shared.domain.calendar import LONDON, in_words, local_date, start_of_day
from shared.domain.errors import Conflict, Invalid

_F = FactKind
_REQUESTS = (_F.SAR_RECEIVED, _F.FOI_RECEIVED)
NEEDS: dict[FactKind, tuple[FactKind, ...]] = {
    _F.SIN_SENT: (_F.AWARE,),
    _F.SIN_WITHDRAWN: (_F.SIN_SENT,),
    _F.PANEL_SENT: (_F.SIN_SENT,),
    _F.PANEL_RECEIVED: (_F.SIN_SENT,),
    _F.PANEL_ANSWERED: WITH_THE_PANEL,
    _F.REVIEWER_APPOINTED: (_F.LCSPR_DECIDED,),
    _F.REVIEW_CHECKED: (_F.LCSPR_DECIDED,),
    _F.DELAY_NOTICE: (_F.LCSPR_DECIDED,),
    _F.LCSPR_PUBLISHED: (_F.LCSPR_DECIDED,),
    **dict.fromkeys(BREACH_ENDS, (_F.BREACH_FOUND,)),
    **{kind: _REQUESTS for kind in INFORMATION_REQUEST_FACTS if kind not in _REQUESTS},
}
"""A step follows the first of these, and cannot be on record without one of them."""
_FOLLOWS: dict[FactKind, tuple[FactKind, ...]] = {
    _F.THRESHOLD_MET: (_F.AWARE,),
    _F.THRESHOLD_NOT_MET: (_F.AWARE,),
    _F.PARTNERS_TOLD: (_F.AWARE,),
    _F.REVIEW_LATE_REASON: (_F.AWARE,),
    _F.LCSPR_DECIDED: (_F.AWARE,),
    _F.PANEL_RECEIVED: (_F.PANEL_SENT,),
    _F.CASE_REOPENED: (_F.CASE_CLOSED,),
}
"""A step also follows the first of these, if there is one."""
_NO_STEP_OF_THE_REVIEW = OF_A_BREACH_OR_REQUEST | {
    _F.TAKEN_BACK,
    _F.CASE_CLOSED,
    # These have the time at which they were typed or noticed, which says nothing of the case.
    _F.SERIOUS_INCIDENT,
    _F.DEATH_WITHOUT_REVIEW,
    _F.PACK_REHEARSED,
    _F.COPIES_OUTDATED,
}
_NEED_REASON = frozenset({_F.SIN_WITHDRAWN, _F.REVIEW_LATE_REASON, _F.DELAY_NOTICE})


@dataclass(frozen=True, slots=True)
class Step:
    """Something that happened earlier. ``address`` is its page, or its field in the same form."""

    called: str
    at: datetime
    address: str
    is_day_only: bool = False

    @classmethod
    def of(cls, fact: ClockFact) -> Step:
        """Return the step that a fact tells of."""
        address = f"/cases/{fact.case}/record#{fact.id}"
        return cls(FACTS[fact.kind], fact.happened_at, address, is_day_only=fact.day is not None)


def find_needed(kind: FactKind, about: str, times: Timeline) -> ClockFact | None:
    """Return the fact without which this one cannot be. ``about`` names its breach or request."""
    if kind in OF_A_BREACH_OR_REQUEST:
        times = Timeline(tuple(fact for fact in times.holding if fact.evidence == about))
    return times.first(NEEDS.get(kind, ()))


def list_earlier_steps(kind: FactKind, about: str, times: Timeline) -> list[Step]:
    """Return the steps on record that a fact of this kind must follow."""
    if kind is _F.CASE_CLOSED:
        earlier = [fact for fact in times.holding if fact.kind not in _NO_STEP_OF_THE_REVIEW]
        return [Step.of(fact) for fact in earlier]
    found = (find_needed(kind, about, times), times.first(_FOLLOWS.get(kind, ())))
    return [Step.of(fact) for fact in found if fact]


def check_order(field: str, when: date | datetime, steps: Iterable[Step]) -> None:
    """Raise WrongFields, naming the latest of these steps that ``when`` precedes."""
    day = local_date(when) if isinstance(when, datetime) else when
    for step in sorted(steps, key=lambda step: step.at, reverse=True):
        step_day = local_date(step.at)
        minute = step.at.replace(second=0, microsecond=0)  # People type a time to the minute.
        if day < step_day:
            wrong = f"{in_words(day)} cannot be before {in_words(step_day)}"
        elif isinstance(when, datetime) and not step.is_day_only and when < minute:
            wrong = f"Enter a time on {in_words(day)} that is not before {_in_clock_time(minute)}"
        else:
            continue
        raise _refuse(field, wrong, step)


def list_later_steps(fact: ClockFact, times: Timeline) -> list[Step]:
    """Return the steps on record that follow this fact, and must go on following it."""
    with_fact = Timeline(tuple(sorted({fact, *times.holding}, key=lambda one: one.happened_at)))
    return [
        Step.of(other)
        for other in times.holding
        if other.happened_at >= fact.happened_at
        and Step.of(fact) in list_earlier_steps(other.kind, other.evidence, with_fact)
    ]


def check_not_after(field: str, when: datetime, steps: Iterable[Step]) -> None:
    """Raise WrongFields, naming the earliest of these steps that a corrected date would follow."""
    for step in sorted(steps, key=lambda step: step.at):
        day, step_day = local_date(when), local_date(step.at)
        if day > step_day:
            wrong = f"{in_words(day)} cannot be after {in_words(step_day)}"
        elif not step.is_day_only and when.replace(second=0, microsecond=0) > step.at:
            wrong = f"{_in_clock_time(when)} cannot be after {_in_clock_time(step.at)} that day"
        else:
            continue
        raise _refuse(field, wrong, step)


def _in_clock_time(instant: datetime) -> str:
    return f"{instant.astimezone(LONDON):%H:%M}"


def _refuse(field: str, wrong: str, step: Step) -> WrongFields:
    called = step.called[0].lower() + step.called[1:]
    link = f"If the other date is wrong, correct it: {step.called}"
    return WrongFields({field: f"{wrong} ({called})", step.address: link})


def check_fact(
    kind: FactKind, happened_at: datetime, now: datetime, reason: str, times: Timeline
) -> bool:
    """Return whether the fact is back-dated: recorded on a later London day than it happened.

    Raises Invalid ``fact-in-future``, ``fact-before-start`` if a step that it must follow is later
    or is missing, or ``reason-required``: back-dated awareness, a withdrawn notification, a late
    reason and a delay notice all need one. Raises Conflict ``pack-received`` for awareness after a
    notification whose pack the Panel holds: the case takes no other.
    """
    if happened_at > now:
        raise Invalid("fact-in-future", "The time must not be in the future.")
    sent, received = times.fact(_F.SIN_SENT), times.fact(_F.PANEL_RECEIVED)
    if kind is _F.AWARE and sent and received and happened_at > sent.happened_at:
        raise Conflict(
            "pack-received",
            "The Panel already holds the pack of this case. Open a new case for a new incident.",
        )
    if kind not in OF_A_BREACH_OR_REQUEST:
        _check_earlier_steps(kind, happened_at, times)
    back_dated = local_date(happened_at) < local_date(now)
    if not reason.strip() and (kind in _NEED_REASON or (kind is _F.AWARE and back_dated)):
        raise Invalid("reason-required", "Give the reason; it is kept with the record.")
    return back_dated


def _check_earlier_steps(kind: FactKind, happened_at: datetime, times: Timeline) -> None:
    if kind in NEEDS and not find_needed(kind, "", times):
        missing = FACTS[NEEDS[kind][0]]
        raise Invalid("fact-before-start", f"Record the earlier step first: {missing}.")
    if kind is _F.CASE_CLOSED:
        return  # Its record has checked it. A corrected day need not follow what came afterwards.
    # A second notification corrects the first, which was sent before the case closed.
    replaced, closed = times.fact(kind), times.fact(_F.CASE_CLOSED)
    try:
        check_order("happened", happened_at, list_earlier_steps(kind, "", times))
        if kind is _F.SIN_SENT and replaced and closed and not times.withdrawal():
            check_not_after("happened", happened_at, [Step.of(closed)])
    except WrongFields as error:
        error.code = "fact-before-start"
        raise


def place_after(when: datetime, steps: Iterable[Step]) -> datetime:
    """Return a checked time, moved within its minute or day so that it sorts after these steps."""
    return max([when, *(step.at for step in steps)])


def is_time_needed(kind: FactKind, day: date, times: Timeline) -> bool:
    """Return whether a fact cannot be put in order without its time of day.

    A fact with no time counts from the start of its day, so it never makes a deadline later.
    """
    if kind is _F.AWARE:
        # News that came after a step of that day starts the deadlines again, and earlier news
        # does not. Guessing could hide a new duty to notify.
        known = times.fact(_F.AWARE)
        if known is None or local_date(known.happened_at) == day:
            return False
        return any(local_date(fact.happened_at) == day for fact in times.list_answers())
    return any(
        local_date(step.at) == day and step.at > start_of_day(day)
        for step in list_earlier_steps(kind, "", times)
    )

"""C13 and C14: one clock for each subject access or freedom of information request.

Closing the case does not stop them. While clarification is awaited they have no due date; then C13
gains every day from that of asking to that of the reply, both included, and C14 starts again.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from services.intake.domain.deadlines import due_dates
from services.intake.domain.deadlines.clocks import ClockCode, ClockState, ClockView, view
from services.intake.domain.deadlines.facts import (
    INFORMATION_REQUEST_FACTS,
    ClockFact,
    FactKind,
    Timeline,
)
from shared.domain.calendar import Calendar, Holiday, local_date

_F = FactKind
_CODES = {_F.SAR_RECEIVED: ClockCode.C13, _F.FOI_RECEIVED: ClockCode.C14}


def reckon_requests(
    facts: Sequence[ClockFact], today: date, calendar: Calendar, uk_wide: Calendar | None
) -> tuple[ClockView, ...]:
    """The clock of each request in a case's facts. C14 skips the holidays of both calendars."""
    own = [one for one in facts if one.kind in INFORMATION_REQUEST_FACTS]
    if not own:
        return ()
    both = (uk_wide or calendar).with_holidays(Holiday(*one) for one in calendar.holidays.items())
    holding = [fact for fact in Timeline.of(facts).holding if fact in own]
    return tuple(
        _reckon(
            start,
            Timeline(tuple(one for one in holding if one.evidence == start.evidence)),
            today,
            both if start.kind is _F.FOI_RECEIVED else calendar,
        )
        for start in holding
        if start.kind in _CODES
    )


def _reckon(start: ClockFact, times: Timeline, today: date, calendar: Calendar) -> ClockView:
    code, day0 = _CODES[start.kind], local_date(start.happened_at)
    stop = times.first((_F.REQUESTER_ANSWERED, _F.REQUESTER_WITHDREW))
    paused_on = resumed_on = day0
    if asked := times.fact(_F.CLARIFICATION_ASKED):
        reply = times.fact(_F.CLARIFICATION_RECEIVED)
        end = reply if reply and reply.recorded_at >= asked.recorded_at else stop
        if end is None:
            return ClockView(code, ClockState.NOT_STARTED, "clarification", about=start.evidence)
        paused_on = max(day0, local_date(asked.happened_at))
        resumed_on = max(paused_on, local_date(end.happened_at))
    extended = times.fact(_F.ANSWER_EXTENDED) is not None
    if code is ClockCode.C13:
        waited = (resumed_on - paused_on).days + 1 if asked else 0
        due = due_dates.subject_access(day0, calendar, complex_=extended, paused_days=waited)
    else:
        due = due_dates.information_request(resumed_on, calendar, extended=extended)
    clock = view(code, due, today, calendar, stop=stop)
    return replace(clock, about=start.evidence, needless=clock.ended == _F.REQUESTER_WITHDREW)

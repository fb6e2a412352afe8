"""How long each stage took, in a form that can be counted without reading any case."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from statistics import median

from services.intake.domain.deadlines.clocks import RULES, ClockCode, ClockState, ClockView, Nature
from shared.domain.calendar import Calendar, working_days_between

NEVER_LATE = frozenset(code for code, rule in RULES.items() if rule.nature is not Nature.DEADLINE)


class Result(StrEnum):
    """How a stage ended, or where it stands."""

    IN_TIME = "in-time"
    LATE = "late"
    RUNNING = "running"
    OVERDUE = "overdue"

    @property
    def ended(self) -> bool:
        """Whether its work is done."""
        return self in {Result.IN_TIME, Result.LATE}


@dataclass(frozen=True, slots=True)
class Timing:
    """One started clock of a case, or of a request to ``agency``; it follows from the facts.

    Days are working days, but calendar days for a breach's hours. ``taken`` is 0 until it ends, so
    that time alone seldom changes a row.
    """

    id: str
    case: str
    code: str
    agency: str
    result: Result
    taken: int
    allowed: int


@dataclass(frozen=True, slots=True)
class CaseClock:
    """A clock that has started, with its key and, where it is a return's, the agency."""

    id: str
    case: str
    view: ClockView
    started_on: date
    due_on: date
    agency: str = ""

    def timing(self, on: date, calendar: Calendar) -> Timing | None:
        """As it stood on a day; None if it had not started, or had stopped as needless."""
        view = self.view
        ended = view.stopped_on if view.stopped_on and view.stopped_on <= on else None
        if ended:
            result = Result.LATE if view.on_time is False else Result.IN_TIME
        else:
            late = on > self.due_on or bool(
                view.ends_at and view.state is ClockState.LATE and on == self.due_on
            )
            result = Result.OVERDUE if late and view.nature is Nature.DEADLINE else Result.RUNNING
        if self.started_on > on or (view.needless and (ended or not view.stopped_on)):
            return None
        taken, allowed = (
            self._days(ended, calendar) if ended else 0,
            self._days(self.due_on, calendar),
        )
        if result is Result.LATE:  # also when no whole counted day passed after the deadline
            taken = max(taken, allowed + 1)
        return Timing(self.id, self.case, view.code.value, self.agency, result, taken, allowed)

    def _days(self, until: date, calendar: Calendar) -> int:
        if self.view.ends_at:
            return (until - self.started_on).days
        return max(0, working_days_between(self.started_on, until, calendar))


COUNTED_BY = ("code", "agency", "result", "taken", "allowed")
Counts = Mapping[tuple[str, str, Result, int, int], int]
"""How many timings there are with each combination of ``COUNTED_BY``."""


@dataclass(frozen=True, slots=True)
class Timeliness:
    """A stage, or an agency's returns. Days are of those that ended; None where none has.

    ``in_time``, ``late`` and ``overdue`` are None for a stage that cannot be late.
    """

    code: str
    name: str
    ended: int
    in_time: int | None
    late: int | None
    running: int
    overdue: int | None
    median_taken: float | None
    longest_taken: int | None
    median_allowed: float | None

    @property
    def missed(self) -> int:
        """How many ended late or are overdue."""
        return (self.late or 0) + (self.overdue or 0)

    @property
    def percent_in_time(self) -> float | None:
        """Of those that ended."""
        if self.in_time is None or not self.ended:
            return None
        return round(100 * self.in_time / self.ended, 1)


def stages(counts: Counts) -> list[Timeliness]:
    """Every clock, by its number."""
    grouped = _grouped(counts, "code")
    codes = sorted(ClockCode, key=lambda code: int(code[1:]))
    return [_timeliness(code, code.called, grouped.get(code, {})) for code in codes]


def agencies(counts: Counts, names: Mapping[str, str]) -> list[Timeliness]:
    """The returns of every agency that was asked, those most often late first."""
    grouped = _grouped(counts, "agency")
    found = [_timeliness(ClockCode.C6, names[key], own) for key, own in grouped.items() if key]
    return sorted(found, key=lambda one: (-one.missed, one.name))


def _grouped(counts: Counts, field: str) -> Mapping[str, Counts]:
    found: dict[str, dict[tuple[str, str, Result, int, int], int]] = {}
    place = COUNTED_BY.index(field)
    for key, count in counts.items():
        found.setdefault(str(key[place]), {})[key] = count
    return found


def _timeliness(code: str, name: str, counts: Counts) -> Timeliness:
    results, took, had = Counter[Result](), Counter[int](), Counter[int]()
    for (_, _, result, taken, allowed), count in counts.items():
        results[result] += count
        if result.ended:
            took[taken] += count
            had[allowed] += count
    judged = code not in NEVER_LATE
    return Timeliness(
        code=code,
        name=name,
        ended=took.total(),
        in_time=results[Result.IN_TIME] if judged else None,
        late=results[Result.LATE] if judged else None,
        running=results[Result.RUNNING] + results[Result.OVERDUE],
        overdue=results[Result.OVERDUE] if judged else None,
        median_taken=median(took.elements()) if took else None,
        longest_taken=max(took, default=None),
        median_allowed=median(had.elements()) if had else None,
    )

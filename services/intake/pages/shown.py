"""How values look on intake's pages."""

from functools import lru_cache

from jinja2.runtime import Macro
from markupsafe import Markup

from services.intake.domain.deadlines.clocks import ClockState, ClockView, Nature
from services.intake.domain.deadlines.facts import FactKind
from services.intake.review.handlers.overview import board

_TAG = Markup('<strong class="govuk-tag govuk-tag--{}">{}</strong>')
_TAGS = {
    ClockState.NOT_STARTED: _TAG.format("grey", "Not yet started"),
    ClockState.RUNNING: _TAG.format("blue", "In progress"),
    ClockState.DUE_TODAY: _TAG.format("yellow", "Due today"),
    ClockState.LATE: _TAG.format("red", "Overdue"),
    ClockState.LATE_EXPLAINED: _TAG.format("orange", "Overdue, reason given"),
    ClockState.STOPPED: _TAG.format("green", "Completed"),
}

_WITHDRAWN = _TAG.format("grey", "Withdrawn")
_NEEDLESS = _TAG.format("grey", "Not needed")
_DONE_LATE = _TAG.format("orange", "Completed late")
_NO_DEADLINE = {
    Nature.EXPECTATION: _TAG.format("blue", "Expected"),
    Nature.PERIOD: _TAG.format("blue", "Minimum period"),
}

_STEP = 1024
_ROWS = 4 * board.ROWS
"""Of one page: a row looks different to those who may see its case, or open one."""


def clock_tag(clock: ClockView) -> Markup:
    """Where a clock stands, as the design system's tag; its macro takes many times as long."""
    if clock.state is ClockState.STOPPED and clock.ended == FactKind.SIN_WITHDRAWN:
        return _WITHDRAWN
    if clock.needless:
        return _NEEDLESS
    if clock.is_open and clock.nature in _NO_DEADLINE:
        return _NO_DEADLINE[clock.nature]
    if clock.on_time is False:
        return _DONE_LATE
    return _TAGS[clock.state]


@lru_cache(maxsize=_ROWS)
def drawn(macro: Macro, row: board.BoardRow, *, sees: bool, opens: bool) -> str:
    """A row of the board, drawn once for as long as it is the same one.

    The first page is read once for all who look at it, and most of it looks the same to them.
    """
    return macro(row, sees, opens)


def file_size(size: int) -> str:
    """``180 MB``, in units people know."""
    amount = float(size)
    for unit in ("bytes", "KB", "MB"):
        if amount < _STEP:
            return f"{amount:.0f} {unit}"
        amount /= _STEP
    return f"{amount:.1f} GB"

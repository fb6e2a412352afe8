"""Days and times as people type them: three boxes for the day, one for the London time."""

import re
from collections.abc import Mapping
from datetime import UTC, date, datetime, time

from shared.domain.calendar import LONDON, MONTHS, start_of_day

PARTS = ("day", "month", "year")
_YEAR = re.compile(r"[1-9]\d{3}")
_TIME = re.compile(r"(\d{1,2})(?:[:.h ]?(\d\d)(?::[0-5]\d)?)? ?(?:([ap])\.? ?m\.?|h|hrs?|hours)?")
_MIDDAY = re.compile(r"(12(?:[:.]00)? ?)?(noon|midday)")
_NOON = 12


class TypedWrongError(ValueError):
    """What was typed in ``field`` is not a day or a time; the text is for the person."""

    def __init__(self, field: str, text: str) -> None:
        super().__init__(text)
        self.field = field


def typed_day(sent: Mapping[str, str], name: str) -> date | None:
    """The day in the three boxes of ``name``; None when all are empty; raises TypedWrongError."""
    parts = [sent.get(f"{name}-{part}", "").strip() for part in PARTS]
    if not any(parts):
        return None
    day, month, year = parts
    if year.isdecimal() and not _YEAR.fullmatch(year):
        raise TypedWrongError(name, "Year must have 4 numbers, for example 2026")
    try:
        return date(int(year), _month(month), int(day))
    except ValueError as error:
        raise TypedWrongError(name, "Enter a real date, for example 27 3 2026") from error


def needed_day(sent: Mapping[str, str], name: str) -> date:
    """As :func:`typed_day`, and empty boxes raise TypedWrongError too."""
    day = typed_day(sent, name)
    if day is None:
        raise TypedWrongError(name, "Enter the date")
    return day


def _month(text: str) -> int:
    names = [name[:3].lower() for name in MONTHS]
    if text[:3].lower() in names:
        return names.index(text[:3].lower()) + 1
    return int(text)


def typed_instant(sent: Mapping[str, str], name: str) -> datetime:
    """Day and London time of ``name`` as a UTC instant; raises TypedWrongError.

    A time that London skips in spring counts as the hour after it; one that comes twice in autumn
    is the first of the two.
    """
    day = needed_day(sent, name)
    try:
        at = _parse_time(sent.get(f"{name}-time", ""))
    except ValueError as error:
        raise TypedWrongError(f"{name}-time", "Enter the time like 14:30 or 2:30pm") from error
    return datetime.combine(day, at, LONDON).astimezone(UTC)


def typed_day_or_instant(sent: Mapping[str, str], name: str) -> datetime:
    """Return the instant as :func:`typed_instant` does, or the day's start if no time is typed."""
    if sent.get(f"{name}-time", "").strip():
        return typed_instant(sent, name)
    return start_of_day(needed_day(sent, name))


def _parse_time(typed: str) -> time:
    """Raises ValueError for what is no time or could be two: a bare hour, "14am", "midnight"."""
    text = " ".join(typed.lower().split())
    if _MIDDAY.fullmatch(text):
        return time(_NOON)
    found = _TIME.fullmatch(text)
    if found is None or not (found[2] or found[3]):
        raise ValueError("not a time")
    at, half = time(int(found[1]), int(found[2] or 0)), found[3]
    if (half == "a" and at.hour > _NOON) or (half == "p" and not at.hour):
        raise ValueError("the hour contradicts am or pm")
    return at.replace(hour=at.hour % _NOON + (_NOON if half == "p" else 0)) if half else at


def as_typed(at: datetime, name: str) -> dict[str, str]:
    """An instant as the boxes of ``name`` show it, to begin with."""
    local = at.astimezone(LONDON)
    return {
        f"{name}-day": str(local.day),
        f"{name}-month": str(local.month),
        f"{name}-year": str(local.year),
        f"{name}-time": f"{local:%H:%M}",
    }

"""When and where an Outlook meeting or appointment is, as rows for its table of headers.

The fields are those of MS-OXOCAL. Dates, weekdays and the place are written as ordinary text, so
that the detectors judge them. Only fixed words are notes, and those tell no day.
"""

import struct
from collections.abc import Iterator, Mapping
from datetime import date, datetime, timedelta
from typing import Any, NamedTuple
from uuid import UUID

from oxmsg.domain import constants

from services.redaction.domain.reading.reader_headings import MeetingHeading
from services.redaction.readers.base.uk_time import convert_to_uk
from shared.office.notes import write_note
from shared.text.date_names import WEEKDAYS

FieldName = tuple[bytes, int]
"""The GUID of a set of properties, and a number within that set."""
FieldIds = Mapping[FieldName, int]
"""The id under which one file stores each named property."""
_Row = tuple[str, str]

_APPOINTMENT = UUID("00062002-0000-0000-c000-000000000046").bytes_le
_MEETING = UUID("6ed8da90-450b-101b-98da-00aa003f1305").bytes_le
_START, _END = (_APPOINTMENT, 0x820D), (_APPOINTMENT, 0x820E)
_LOCATION, _WHERE = (_APPOINTMENT, 0x8208), (_MEETING, 0x0002)
_IS_ALL_DAY = (_APPOINTMENT, 0x8215)
_RECURRENCE = (_APPOINTMENT, 0x8216)
_STATE, _CANCELLED = (_APPOINTMENT, 0x8217), 4
_IS_PROPOSAL = (_APPOINTMENT, 0x8257)
_PROPOSED_START, _PROPOSED_END = (_APPOINTMENT, 0x8250), (_APPOINTMENT, 0x8251)
_PLAIN_START, _PLAIN_END = 0x0060, 0x0061  # the same times, under ids that need no name
_ABSENT = -1  # an id that no property has
_NEVER = 4500  # from this year on, a date stands for none

_CLASSES = ("ipm.appointment", "ipm.schedule.meeting", "ipm.microsoft schedule.")
_KINDS = (
    ((".canceled", ".mtgcncl"), "[cancellation]"),
    ((".resp.pos", ".mtgrespp"), "[answer: accepted]"),
    ((".resp.neg", ".mtgrespn"), "[answer: declined]"),
    ((".resp.tent", ".mtgrespa"), "[answer: tentative]"),
)
"""How a message's class ends, in MSG files and in winmail.dat, and what that says."""

_PATTERN_HEAD = struct.Struct("<6xH6xI4x")
_DAILY, _WEEKLY, _MONTHLY, _NTH_WEEKDAY, _MONTHS_END = range(5)
_DETAIL_BYTES = {_DAILY: 0, _WEEKLY: 4, _MONTHLY: 4, _NTH_WEEKDAY: 8, _MONTHS_END: 4}
_WITH_AN_END = frozenset((0x2021, 0x2022))
_MINUTES_A_DAY = 24 * 60


class _Series(NamedTuple):
    """How a meeting repeats. ``changed`` are the days whose meeting was changed or cancelled."""

    interval: int
    unit: str
    weekdays: list[str]
    last: date | None
    changed: list[date]


def list_meeting_rows(properties: Any, field_ids: FieldIds) -> Iterator[_Row]:
    """Yield the headings and values of a meeting, and nothing for an ordinary mail."""

    def id_of(name: FieldName) -> int:
        return field_ids.get(name, _ABSENT)

    def read_moment(identifier: int) -> datetime | None:
        moment: datetime | None = properties.date_prop_value(identifier)
        return moment if moment and moment.year < _NEVER else None

    def read_text(identifier: int) -> str:
        return (properties.str_prop_value(identifier) or "").rstrip("\0")

    message_class = read_text(constants.PID_MESSAGE_CLASS).casefold()
    start = read_moment(id_of(_START))
    # A changed meeting of a series is attached to it, under a class of its own.
    if not start and not message_class.startswith(_CLASSES):
        return
    start = start or read_moment(_PLAIN_START)
    end = read_moment(id_of(_END)) or read_moment(_PLAIN_END)

    kind = next((words for endings, words in _KINDS if message_class.endswith(endings)), "")
    if not kind and (properties.int_prop_value(id_of(_STATE)) or 0) & _CANCELLED:
        kind = "[cancelled]"
    if kind:
        yield MeetingHeading.KIND, write_note(kind)

    if properties.int_prop_value(id_of(_IS_ALL_DAY)) and start and end:
        yield MeetingHeading.START, _write_whole_day(start)
        yield MeetingHeading.END, _write_whole_day(max(start, end - timedelta(days=1)))
    else:
        yield MeetingHeading.START, _write_moment(start) or write_note("[not in the file]")
        yield MeetingHeading.END, _write_moment(end)
    yield MeetingHeading.PLACE, read_text(id_of(_LOCATION)) or read_text(id_of(_WHERE))

    if properties.int_prop_value(id_of(_IS_PROPOSAL)):
        yield MeetingHeading.PROPOSED_START, _write_moment(read_moment(id_of(_PROPOSED_START)))
        yield MeetingHeading.PROPOSED_END, _write_moment(read_moment(id_of(_PROPOSED_END)))
    if pattern := properties.binary_prop_value(id_of(_RECURRENCE)):
        yield from _list_series_rows(pattern)


def _write_moment(moment: datetime | None) -> str:
    return f"{convert_to_uk(moment):%d/%m/%Y %H:%M}" if moment else ""


def _write_whole_day(midnight: datetime) -> str:
    """Write the day that begins then by the organiser's clocks, which is the nearest in UTC."""
    return f"{midnight + timedelta(hours=12):%d/%m/%Y} {write_note('[all day]')}"


def _list_series_rows(pattern: bytes) -> Iterator[_Row]:
    try:
        series = _read_series(pattern)
    except struct.error, KeyError, OverflowError:
        yield MeetingHeading.REPEATS, write_note("[how often could not be read]")
        return
    every = series.unit if series.interval == 1 else f"{series.interval} {series.unit}s"
    yield MeetingHeading.REPEATS, f"{write_note(f'[every {every}]')} {', '.join(series.weekdays)}"
    if series.last:
        yield MeetingHeading.UNTIL, f"{series.last:%d/%m/%Y}"
    yield MeetingHeading.CHANGED, ", ".join(f"{day:%d/%m/%Y}" for day in series.changed)


def _read_series(pattern: bytes) -> _Series:
    """Read a RecurrencePattern. Raises struct.error, KeyError or OverflowError."""
    pattern_type, period = _PATTERN_HEAD.unpack_from(pattern)
    offset = _PATTERN_HEAD.size + _DETAIL_BYTES[pattern_type]
    end_type, changed_count = struct.unpack_from("<I8xI", pattern, offset)
    offset += 16
    changed = struct.unpack_from(f"<{changed_count}I", pattern, offset)
    offset += 4 * changed_count
    (moved_count,) = struct.unpack_from("<I", pattern, offset)
    offset += 4 + 4 * moved_count
    (last,) = struct.unpack_from("<4xI", pattern, offset)

    weekdays = []
    if pattern_type == _DAILY:
        interval, unit = period // _MINUTES_A_DAY, "day"
    elif pattern_type == _WEEKLY:
        interval, unit = period, "week"
        from_sunday = pattern[_PATTERN_HEAD.size]
        weekdays = [name for day, name in enumerate(WEEKDAYS, 1) if from_sunday >> day % 7 & 1]
    else:
        interval, unit = period, "month"
    last_day = _read_day(last) if end_type in _WITH_AN_END else None
    return _Series(interval, unit, weekdays, last_day, list(map(_read_day, changed)))


def _read_day(minutes: int) -> date:
    return date(1601, 1, 1) + timedelta(minutes=minutes)

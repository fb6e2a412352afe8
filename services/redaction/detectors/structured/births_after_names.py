"""Dates of birth that no word announces: "DEAN HARGREAVES 04/02/1991" in a police log.

A date straight after a name is as often the day on which that person signed or visited. The
record's other dates tell them apart: a birth is years before them.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date, timedelta
from itertools import pairwise

from services.redaction.domain.birth_dates import BIRTH, UNCLEAR, get_today, read_as_birth
from services.redaction.domain.overlap import PEOPLE, SURE
from services.redaction.domain.register import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.dates import read_date

_YEAR = timedelta(days=365)
_YEARS_BEFORE = 2 * _YEAR
_FAR = 5 * _YEAR
_STRAIGHT_AFTER = re.compile(r"\)?[ \t]*(?:[,(\[:/|\u2013\u2014-][ \t]*)?")
_CERTAIN = 0.85


def mark_births_after_names(text: str, spans: Sequence[Span], register: Register) -> list[Span]:
    """Return the spans, which are in order, with such dates as births or as unclear."""
    named = {
        span: name
        for name, span in pairwise(spans)
        if span.category is Category.DATE
        and name.category in PEOPLE
        and _STRAIGHT_AFTER.fullmatch(text, name.end, span.start)
    }
    if not named:
        return list(spans)

    today = get_today()
    days = {
        span: day
        for span in spans
        if span.category is Category.DATE
        if (day := _read_day(text[span.start : span.end], today))
    }
    period = sorted({day for span, day in days.items() if span not in named})
    if not period:  # "Dr Patel 02/10/2024" may be the only date of a note
        period = sorted({days[span] for span in days if named[span].category is Category.STAFF})

    changed = {}
    for span in named.keys() & days.keys():
        label = _judge(days[span], period, register.incident, today)
        if label == BIRTH and not _may_have_birth(text, named[span], span, register):
            label = UNCLEAR
        if label:
            changed[span] = span._replace(
                category=Category.DATE_OF_BIRTH,
                label=label,
                reason=Reason.DIRECT_ID,
                confidence=_CERTAIN if label == BIRTH else SURE,
            )
    return [changed.get(span, span) for span in spans]


def _read_day(value: str, today: date) -> date | None:
    """Return the day of a whole date. "14/09/38" is too far ahead to be anything but a birth."""
    written = read_date(value)
    day = written.read.exact() if written else None
    if written and day and day > today + _FAR:
        return read_as_birth(written, today).exact()
    return day


def _judge(day: date, period: Sequence[date], incident: date | None, today: date) -> str:
    """Return the label of a day after a name, or none if it is an ordinary date."""
    if not period:
        # The record shows nothing itself, so nobody but the officer may call it a birth.
        latest = incident - _YEARS_BEFORE if incident else today - _FAR
        return UNCLEAR if day <= latest else ""
    if day <= period[0] - _YEARS_BEFORE:
        return BIRTH
    if day <= period[0] - _YEAR:
        return UNCLEAR
    # One mention of 1985 must not put every adult's birth within the period.
    is_isolated = day < period[-1] and all(abs(day - other) > _FAR for other in period)
    return UNCLEAR if is_isolated else ""


def _may_have_birth(text: str, name: Span, span: Span, register: Register) -> bool:
    """Return whether nothing speaks against a date being the birth of the name before it."""
    if name.category is Category.STAFF:
        return False  # a record cites a professional's old report, and hardly gives her birth
    entry = register.entry(name.entry) if name.entry else None
    if entry and entry.dob:
        return False  # the register has another day
    written = read_date(text[span.start : span.end])
    has_weekday = written is not None and written.weekday is not None
    is_next_cell = "\t" in text[name.end : span.start]  # its column may be of anything
    return not has_weekday and not is_next_cell

"""Dates of birth that no word announces: "DEAN HARGREAVES 04/02/1991" in a police log.

A date straight after a name is as often the day on which that person signed or visited. The
record's other dates tell them apart: a birth is years before them. So is a conviction, which is why
such a date is hidden as a birth is, but is not called one.
"""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from itertools import pairwise

from services.redaction.domain.dates.birth_dates import (
    AFTER_A_NAME,
    UNCLEAR,
    get_today,
    read_as_birth,
)
from services.redaction.domain.detection.overlap import PEOPLE, SURE
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.dates import read_date
from shared.text.folding import fold_case

_YEAR = timedelta(days=365)
_YEARS_BEFORE = 2 * _YEAR
_FAR = 5 * _YEAR
_STRAIGHT_AFTER = re.compile(r"\)?[ \t]*(?:[,(\[:/|\u2013\u2014-][ \t]*)?")
_CERTAIN = 0.85


def mark_births_after_names(text: str, spans: Sequence[Span], register: Register) -> list[Span]:
    """Return the spans, which are in order, with such dates as likely births or as unclear."""
    names = _find_names_before_dates(text, spans)
    if not names:
        return list(spans)
    today = get_today()
    days = _read_days(text, spans, today)
    period = _find_period(days, names)

    labels = {}
    for span in names.keys() & days.keys():
        if label := _judge(days[span], period, register.incident, today):
            labels[span] = label
    days_by_name = defaultdict(set)
    for span in labels:
        days_by_name[_fold_name(text, names[span])].add(days[span])

    changed = {}
    for span, label in labels.items():
        # Nobody is born twice: one of two such days is a conviction or a move.
        is_only_day = len(days_by_name[_fold_name(text, names[span])]) == 1
        is_birth = (
            label == AFTER_A_NAME
            and is_only_day
            and _may_have_birth(text, names[span], span, register)
        )
        changed[span] = span._replace(
            category=Category.DATE_OF_BIRTH,
            label=AFTER_A_NAME if is_birth else UNCLEAR,
            reason=Reason.DIRECT_ID,
            confidence=_CERTAIN if is_birth else SURE,
        )
    return [changed.get(span, span) for span in spans]


def _find_names_before_dates(text: str, spans: Sequence[Span]) -> dict[Span, Span]:
    """Return, for each ordinary date that stands straight after a name, that name."""
    names = {}
    for name, span in pairwise(spans):
        is_pair = name.category in PEOPLE and span.category is Category.DATE
        if is_pair and _STRAIGHT_AFTER.fullmatch(text, name.end, span.start):
            names[span] = name
    return names


def _fold_name(text: str, name: Span) -> str:
    return fold_case(text[name.start : name.end])


def _read_days(text: str, spans: Sequence[Span], today: date) -> dict[Span, date]:
    """Return the day of each ordinary date that is whole."""
    days = {}
    for span in spans:
        written = read_date(text[span.start : span.end]) if span.category is Category.DATE else None
        day = written.read.exact() if written else None
        if written and day and day > today + _FAR:
            # "14/09/38" is too far ahead to be anything but a birth.
            day = read_as_birth(written, today).exact()
        if day:
            days[span] = day
    return days


def _find_period(days: Mapping[Span, date], names: Mapping[Span, Span]) -> list[date]:
    """Return the record's other days, in order."""
    others = {day for span, day in days.items() if span not in names}
    if not others:  # "Dr Patel 02/10/2024" may be the only date of a note
        others = {day for span, day in days.items() if names[span].category is Category.STAFF}
    return sorted(others)


def _judge(day: date, period: Sequence[date], incident: date | None, today: date) -> str:
    """Return the label of a day after a name, or none if it is an ordinary date."""
    if not period:
        # The record shows nothing itself, so nobody but the officer may call it a birth.
        latest = incident - _YEARS_BEFORE if incident else today - _FAR
        return UNCLEAR if day <= latest else ""
    if day <= period[0] - _YEARS_BEFORE:
        return AFTER_A_NAME
    if day <= period[0] - _YEAR:
        return UNCLEAR
    # A record's few old dates, as in a medical history, must not put every birth in its period.
    before_most = period[len(period) // 2] - day
    if day < period[0]:
        return UNCLEAR if before_most >= _YEARS_BEFORE else ""
    is_isolated = all(abs(day - other) > _YEAR for other in period)
    return UNCLEAR if is_isolated and before_most >= _FAR else ""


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

"""Dates of birth that no word announces: "DEAN HARGREAVES 04/02/1991" in a police log.

A date after a name is as often the day on which that person signed or visited. The record's other
dates tell them apart: a birth is years before them. So is a conviction, which is why such a date is
hidden as a birth is, but is not called one. A short description may stand between the two.
"""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date, timedelta

from services.redaction.detectors.structured.dates.birth_cues import FUNCTION_WORDS, is_verb
from services.redaction.detectors.word_lists import cues
from services.redaction.domain.dates.birth_dates import (
    AFTER_A_NAME,
    UNCLEAR,
    get_today,
    may_describe,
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
_SIGN = r"[,()\[\]|\t\u2013\u2014]| [/-] "
_BETWEEN_FIELDS = re.compile(f"({_SIGN})")
_SET_OFF = re.compile(r"\w(?:,|\)| \() ?\Z")
_SEX = re.compile(r"(?i)(?<![\w'\u2019])(?:[mf]|(?:fe)?male)\b")
_CODE_OR_AGE = re.compile(r"(?i)\bic\d\b|(?<![\w:.])\d\d?(?![\w:.])")
_DATE_HEADING = re.compile(r"(?i)\bdate\b[^\t\n\d]{0,40}(?:\t[^\d]|\n.*\t)")
_WORD = re.compile(r"[a-z]{2,}")
_CERTAIN = 0.85


def mark_births_after_names(text: str, spans: Sequence[Span], register: Register) -> list[Span]:
    """Return the spans, which are in order, with such dates as likely births or as unclear."""
    names = _find_names_before_dates(text, spans)
    if not names:
        return list(spans)
    today = get_today()
    days = _read_days(text, spans, today)
    straight = {
        span: name
        for span, name in names.items()
        if _STRAIGHT_AFTER.fullmatch(text, name.end, span.start)
    }
    period = _find_period(days, straight)

    labels = {}
    for span in straight.keys() & days.keys():
        if label := _judge(days[span], period, register.incident, today):
            labels[span] = label
    days_by_name = defaultdict(set)
    for span in labels:
        days_by_name[_fold_name(text, names[span])].add(days[span])

    # Births in the period make others look ordinary. What is old without them is asked about.
    events = _find_period(_drop_fields(text, days, names), names)
    for span in (names.keys() & days.keys()) - labels.keys():
        # A family's history may reach back to a birth, but no event is dated by somebody's sex.
        has_sex = _SEX.search(text[names[span].end : span.start])
        if _judge(days[span], events[-1:] if has_sex else events, register.incident, today):
            labels[span] = UNCLEAR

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
    """Return, for each ordinary date that follows a name or its description, that name."""
    names, name = {}, None
    has_headings = "\t" in text and _DATE_HEADING.search(text) is not None
    for span in spans:
        if span.category in PEOPLE:
            name = span
        elif name and span.category in {Category.DATE, Category.DATE_OF_BIRTH}:
            gap = text[name.end : span.start]
            # A professional is described by her post, beside the date of her report.
            is_professional = name.category is Category.STAFF
            is_in_column = has_headings and "\t" in gap  # its heading says what it is
            is_described = not (is_professional or is_in_column) and is_description(gap)
            if span.category is Category.DATE and (is_described or _STRAIGHT_AFTER.fullmatch(gap)):
                names[span] = name
            name = None
    return names


def is_description(gap: str) -> bool:
    """Return whether the words from a name to a date tell of no event: " (F) ", ", male, "."""
    if not may_describe(gap):
        return False
    pieces = _BETWEEN_FIELDS.split(gap)
    fields, signs_before = pieces[::2], [")", *pieces[1::2]]
    if "\t" in gap:  # other cells of the row may be of anything
        return all(map(_gives_particulars, fields)) and any(map(_gives_sex_or_kin, fields))
    # What runs on from the name, or into the date, may be the rest of a sentence.
    running = [field for field, sign in zip(fields, signs_before, strict=True) if sign == ")"]
    return all(map(_gives_particulars, (*running, fields[-1]))) and not any(map(_is_clause, fields))


def _gives_particulars(field: str) -> bool:
    """Return whether words are none, or like "IC1 male", "brother" or "White British"."""
    words = _list_words(field)
    if any(is_verb(word) or word in FUNCTION_WORDS for word in words):
        return False
    has_code_or_age = _CODE_OR_AGE.search(field) is not None
    return not words or field.istitle() or has_code_or_age or _gives_sex_or_kin(field)


def _gives_sex_or_kin(field: str) -> bool:
    return bool(_SEX.search(field)) or not cues.KIN.isdisjoint(_list_words(field)[-1:])


def _is_clause(field: str) -> bool:
    """Return whether words are like "convicted of theft", and not "unemployed" or "mixed race"."""
    words = _list_words(field)
    return any(map(is_verb, words)) and not FUNCTION_WORDS.isdisjoint(words)


def _list_words(field: str) -> list[str]:
    """Return the words, without those that show no clause: "aged 34", "White and Asian"."""
    return [word for word in _WORD.findall(field.lower()) if word not in {"aged", "and"}]


def _drop_fields(
    text: str, days: Mapping[Span, date], names: Mapping[Span, Span]
) -> Mapping[Span, date]:
    """Return the days without those that a comma or a bracket sets off, if others remain."""
    fields = {span for span in days if _SET_OFF.search(text, max(0, span.start - 4), span.start)}
    if days.keys() <= fields | names.keys():
        return days
    return {span: day for span, day in days.items() if span not in fields}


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

"""Finds dates and ages; says which of them are, or give away, a date of birth.

A date that is a registered person's birthday is tied to that person; ``birth_cues`` says what the
words around any other make of it. An age or a birthday beside a date is marked as what reveals
a birth.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from functools import lru_cache
from itertools import chain

from rapidfuzz import process
from rapidfuzz.distance import OSA

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.structured.dates.age_phrases import ages
from services.redaction.detectors.structured.dates.birth_cues import Cue, is_listed_with, read_cue
from services.redaction.detectors.structured.dates.births import (
    Mention,
    births_of,
    said_births,
    written_births,
)
from services.redaction.detectors.structured.dates.date_parser import (
    Births,
    Found,
    numbered,
    worded,
)
from services.redaction.detectors.structured.dates.derived_birth_dates import revealed
from services.redaction.detectors.structured.dates.plain_facts import is_nobodys_age
from services.redaction.detectors.structured.ocr_repair import mended
from services.redaction.detectors.structured.ocr_repair_dates import unread_births
from services.redaction.detectors.text import windows
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.spoken_numbers import spoken_days
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.domain.dates.birth_dates import (
    BIRTH,
    BIRTHDAY,
    DUE_DATE,
    UNCLEAR,
    list_days,
)
from services.redaction.domain.detection.overlap import SURE
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.date_lists import find_dates, parse_date
from shared.text.date_names import LOWER_MONTHS, SHORT_MONTH
from shared.text.dates import PartialDate
from shared.text.numbers import ORDINAL

NAME = "dates"
_LONG = 7  # letters; two slips in a month as long leave it to be known
_NEWBORN = timedelta(days=31)  # Records may differ by some days on when a child was born.

_BORN = ("born", "birth", "dob", "d.o.b", "d o b", "b.", "edd", "deliver", "d of b")
_BORN_SHORT = re.compile(
    r"(?i)\b(?:born|d\.?o\.?b\.?|date of birth|birth ?date)(?:[ :=-]|\bin\b|\bon\b){1,5}((?:0?[1-9]|1[0-2])/(?:\d{2}|(?:19|20)\d{2}))(?![\d/.])"
)
_BIRTHDAY_ON = re.compile(
    rf"(?i)birthday(?:'s| is| was| falls| fell| being)?,? (?:(?=on |the )(?:on )?(?P<day>(?:the )?(?:{ORDINAL}|[0-9]{{1,2}}(?:st|nd|rd|th)))(?![a-z0-9]| [a-z]+day)"
    r"|(?:on )?(?P<feast>Christmas (?:Eve|Day)|Boxing Day|New Year'?s? (?:Eve|Day)|Halloween|Bonfire Night|Valentine'?s Day|May Day|St [a-z]+'?s Day)(?![a-z]))"
)
_NIGHT_OF = re.compile(
    r"(?i)\b(?:night|evening|morning|afternoon|weekend|hours) of (?:the )?(\d{1,2}(?:st|nd|rd|th)?(?:[ ]?[/-][ ]?\d{1,2})?(?:st|nd|rd|th))(?![a-z0-9])"
)
_MONTH_AND_YEAR = re.compile(r"[0-9]{1,2}/[0-9]{2}")
# a day, a month or a year that cannot be, beside two parts that can
_ILL_READ = re.compile(
    rf"[0-9](?<![\w/.-].)[0-9](?:/(?:[0-9]{{2}})/|-[0-9]{{2}}-|\.[0-9]{{2}}\.| (?:[0-9]{{2}}|(?:{SHORT_MONTH})[a-z]{{0,6}}) )(?:19|20|2[1-9])[0-9]{{2}}(?![\w/-]|[.][0-9])"
    r"|[0-9](?<![\w/.-].)[0-9]? ?- ?[0-9]{1,2} ?- ?2[1-9][0-9]{2}(?![\w/-]|[.][0-9])"
    rf"|[3-9](?<![\w/.-].)[0-9](?:st|nd|rd|th)(?: of)? (?:{SHORT_MONTH})[a-z]{{0,6}}(?: (?:19|2[0-9])[0-9]{{2}}| '[0-9]{{2}})?(?![\w/-])"
)
_AGED = re.compile(r"(?i)(?<![a-z])aged? [0-9]{1,2}[ ,(]{1,3}$")
_HOURS = ("night", "evening", "morning", "afternoon", "weekend", "hours")
_LABELS = {Cue.BIRTH: BIRTH, Cue.BIRTHDAY: BIRTHDAY, Cue.DUE_DATE: DUE_DATE}


class DateDetector:
    """Finds dates and ages; a registered date of birth is tied to its entry."""

    name = NAME

    def __init__(self) -> None:
        self.ready: tuple[Register | None, Births] = (None, Births({}, {}, None))

    def find(self, text: str, register: Register) -> Iterable[Span]:
        """Spans for dates, ages, and dates of birth in folded text."""
        births = self._births(register)
        written, text = text, mended(text)
        low = lowered(text)
        dates = [*numbered(text, births), *worded(text, low)]
        found = _follow_lists(text, low, [_span(text, low, one, births, register) for one in dates])
        days = [span for span, one in zip(found, dates, strict=True) if one.read.day]
        names = {word for one in register.entries for name in one.names for word in name.split()}
        spoken = list(ages(text, low, names))
        held = [*written_births(text, births), *said_births(low, births)]
        if written is not text:  # "6l5/03": mending takes the stroke for a figure
            held += written_births(written, births)
        found += [_held(mention, births) for mention in held]
        found += [_span(text, low, Found(*one, 0.85), births, register) for one in spoken_days(low)]
        months = chain(_roman_months(text), _slipped_months(text), _in_boxes(text))
        found += [_span(text, low, one, births, register) for one in months]
        own = (one for one in spoken if not is_nobodys_age(text, one.start, one.end))
        return [*found, *spoken, *revealed(text, days, own), *_beside_words(text, low, found)]

    def _births(self, register: Register) -> Births:
        """The birthdays of a register; the last ones are kept, since one case is read on end."""
        held, births = self.ready
        if held is not register:
            births = births_of(register)
            self.ready = register, births
        return births


# "7.VII.2019", as dates are written in much of Europe
_ROMAN = re.compile(
    r"[0-9](?<![\w.].)[0-9]?[. /-]{1,2}(?:X?I{1,3}|IV|VI{0,3}|IX|X)[. /-]{1,2}(?:19|20)[0-9]{2}(?![\w/])"
)


def _roman_months(text: str) -> Iterator[Found]:
    for found in windows.from_first(_ROMAN, text):
        read = parse_date(found[0])
        if read.exact():
            yield Found(*found.span(), read, 0.9)


# "0 4 / 0 5 / 1 9": a form with a box for each figure
_BOXED = re.compile(
    r"[0-3](?<![\w/].) [0-9] ?([/.|-]) ?[01] [0-9] ?\1 ?(?:(?:1 9|2 0) )?[0-9] [0-9](?![0-9])"
)


def _in_boxes(text: str) -> Iterator[Found]:
    for found in windows.from_first(_BOXED, text):
        read = parse_date(found[0].replace(" ", "").replace("|", "/"))
        if read.exact():
            yield Found(*found.span(), read, 0.9)


# "8 Febrary 19": a month with a slip of the pen, between a day and a year
_SLIPPED = re.compile(
    r"(?P<day>[0-9](?<![\w/.-].)[0-9]?)(?:st|nd|rd|th)?(?: of)? (?P<month>[A-Za-z]{5,10}),? '?(?P<year>(?:19|20)[0-9]{2}|[0-9]{2})(?![\w/])"
)


def _slipped_months(text: str) -> Iterator[Found]:
    for found in windows.from_first(_SLIPPED, text):
        if month := _meant_month(found["month"].lower()):
            read = parse_date(f"{found['day']}/{month}/{found['year']}")
            if read.exact():
                yield Found(*found.span(), read, 0.8)


@lru_cache(maxsize=10_000)
def _meant_month(word: str) -> int:
    """The number of the month that a word is nearly, or 0."""
    if word in LOWER_MONTHS or ordinary(word) or word in GIVEN_NAMES:
        return 0
    slips = 1 if len(word) < _LONG else 2
    near = process.extractOne(word, LOWER_MONTHS, scorer=OSA.distance, score_cutoff=slips)
    return near[2] + 1 if near else 0


def _held(mention: Mention, births: Births) -> Span:
    start, end, born = mention
    return _birth_span(start, end, BIRTH, 0.9, births.days[born])


def _birth_span(start: int, end: int, label: str, sure: float, owners: Sequence[str] = ()) -> Span:
    entry = owners[0] if len(owners) == 1 else ""  # twins share a day
    return Span(start, end, Category.DATE_OF_BIRTH, label, Reason.DIRECT_ID, NAME, sure, entry)


def _beside_words(text: str, low: str, known: Iterable[Span]) -> Iterator[Span]:
    """Short dates that only the words before them show: "born 5/19", "the night of the 3rd/4th"."""
    if any(cue in low for cue in _BORN):
        for start, stop in windows.near(text, _MONTH_AND_YEAR, 40, 10):
            for found in _BORN_SHORT.finditer(text, start, stop):
                yield _birth_span(*found.span(1), BIRTH, 0.7)
        for where in _birthdays(text, low):
            yield _birth_span(*where, BIRTH, 0.6)
        yield from _find_illegible_births(text, low, known)
    for found in windows.from_first(_ILL_READ, text):
        yield Span(*found.span(), Category.DATE, "date", Reason.QUASI_ID, NAME, 0.45)
    for at in windows.places(low, " of "):
        if low.endswith(_HOURS, 0, at):
            hour = next(word for word in _HOURS if low.endswith(word, 0, at))
            if night := _NIGHT_OF.match(text, at - len(hour)):
                yield Span(*night.span(1), Category.DATE, "date", Reason.QUASI_ID, NAME, 0.6)


def _find_illegible_births(text: str, low: str, known: Iterable[Span]) -> Iterator[Span]:
    """What has the shape of a date after a word of birth, and is not a date that was judged."""
    known_starts = {span.end: span.start for span in known}
    for start, end in unread_births(text, low):
        if known_starts.get(end, end) <= start:
            continue
        if read_cue(text, low, start, end) is Cue.BIRTH:
            yield _birth_span(start, end, BIRTH, 0.6)
        else:
            yield _birth_span(start, end, UNCLEAR, SURE)


def _birthdays(text: str, low: str) -> Iterator[tuple[int, int]]:
    """Days that only the word before them shows: "it's his birthday on the ninth"."""
    for at in windows.places(low, "birthday"):
        if day := _BIRTHDAY_ON.match(text, at):
            yield day.span("day" if day["day"] else "feast")


def _span(text: str, low: str, found: Found, births: Births, register: Register) -> Span:
    """Return a date as a registered birth, as what the words around it say, or as ordinary."""
    start, end, read, sure = found
    cue = read_cue(text, low, start, end)
    aged = not read.day and _AGED.search(text, max(0, start - 12), start)  # "Age 11 (June 2013)"
    near = cue is not Cue.NONE or bool(aged)
    if births.days and (owners := _find_owners(text[start:end], read, births.days, near=near)):
        sure = 0.97 if read.exact() else max(0.6, min(sure, 0.75))
        return _birth_span(start, end, BIRTH, sure, owners)
    if cue is Cue.UNCLEAR and (day := read.exact()):
        cue = read_cue(text, low, start, end, _list_born_earlier(register, day))
    if cue is Cue.NONE:
        return Span(start, end, Category.DATE, "date", Reason.QUASI_ID, NAME, sure)
    if cue is Cue.UNCLEAR:
        return _birth_span(start, end, UNCLEAR, SURE)
    # Without a year, a birthday is the day and month of the birth.
    label = BIRTH if cue is Cue.BIRTHDAY and not read.year else _LABELS[cue]
    return _birth_span(start, end, label, 0.93 if read.month else 0.7)


def _list_born_earlier(register: Register, day: date) -> set[str]:
    """Return the names and first names that only children born well before a day have."""
    earlier, others = set[str](), set[str]()
    for entry in register.entries:
        is_earlier = entry.is_child and entry.dob and day - entry.dob > _NEWBORN
        names = earlier if is_earlier else others
        names.update(entry.names, (name.partition(" ")[0] for name in entry.names))
    return earlier - others


def _follow_lists(text: str, low: str, spans: Sequence[Span]) -> list[Span]:
    """Return the spans, with each ordinary date that is listed after a birth as unclear."""
    judged = list(spans[:1])
    for span in spans[1:]:
        if span.category is Category.DATE and _goes_on_with_births(text, low, judged[-1], span):
            judged.append(_birth_span(span.start, span.end, UNCLEAR, SURE))
        else:
            judged.append(span)
    return judged


def _goes_on_with_births(text: str, low: str, before: Span, span: Span) -> bool:
    if before.category is not Category.DATE_OF_BIRTH or before.end > span.start:
        return False
    # A registered birthday may stand in any list, as in "seen on 17 May and 24 May".
    is_announced = read_cue(text, low, before.start, before.end) is not Cue.NONE
    is_of_births = is_announced or before.label == UNCLEAR
    return is_of_births and is_listed_with(text, before.end, span.start)


def _find_owners(
    written: str, read: PartialDate, births: dict[date, list[str]], *, near: bool
) -> list[str]:
    """Return the labels of those whose registered birth is this date, or one of this list."""
    if owners := _owners(read, births, near=near):
        return owners
    readings = [found.read for found in find_dates(written)]
    readings += [PartialDate(day.year, day.month, day.day) for day in list_days(written)]
    labels = (label for other in readings for label in _owners(other, births, near=near))
    return list(dict.fromkeys(labels))


def _owners(read: PartialDate, births: dict[date, list[str]], *, near: bool) -> list[str]:
    if exact := read.exact():
        swapped = PartialDate(read.year, read.day, read.month).exact()
        return births.get(exact) or (births.get(swapped, []) if swapped and near else [])
    if not read.month:
        return []
    return [
        label
        for born, labels in births.items()
        for label in labels
        if born.month == read.month
        and (
            (read.day and born.day == read.day and not read.year)
            or (near and not read.day and read.year in {0, born.year})
        )
    ]

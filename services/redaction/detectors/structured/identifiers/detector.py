"""Numbers and codes of United Kingdom records: health, school, police, courts, money, devices.

The text is read once for groups of digits. What a group looks like (``shapes``) and the word that
stands before it (``labelled``) say what it is; telephone numbers are read from the digits
themselves (``telephones``). A checksum that holds raises the confidence; one that fails never drops
the span.
A shape alone seldom says whose number it is, so its label is then "number" or "reference".
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from services.redaction.detectors.scoring.case_citations import cited
from services.redaction.detectors.structured.identifiers import labelled_values
from services.redaction.detectors.structured.identifiers.access_codes import find_access_codes
from services.redaction.detectors.structured.identifiers.contact_details import contacts
from services.redaction.detectors.structured.identifiers.decimals import is_computed
from services.redaction.detectors.structured.identifiers.local_numbers import find_local_numbers
from services.redaction.detectors.structured.identifiers.shapes import ShapeRow, rows_in, shape
from services.redaction.detectors.structured.identifiers.telephones import (
    count_figures,
    find_telephones,
    find_telephones_abroad,
)
from services.redaction.detectors.structured.ocr_repair import mended
from services.redaction.detectors.text.folding import lowered
from services.redaction.detectors.text.rescan import again
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.helplines import HELPLINES
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.date_names import MONTHS, SHORT_MONTHS
from shared.text.identifiers import in_postcode_area, passes_nhs_check

NAME = "identifiers"

# A group of digits and what hangs together with it: "12 34 56 C", "HD1 2TA", "22/9876/24".
_GROUP = re.compile(
    r"[0-9][0-9A-Za-z]{0,40}(?:[ \t\n.\-/()]{1,3}(?:[A-Za-z]{0,5}[0-9][0-9A-Za-z]{0,24})"
    r"|[ ]/[ ][A-Z]{1,4}(?=[ ]/[ ][0-9])"
    rf"|[ \-](?!(?:{labelled_values.CAPITALS})(?![A-Za-z0-9]))[A-Z]{{1,4}}(?![A-Za-z0-9])|[/][A-Z]{{1,8}}(?![A-Za-z0-9])|(?<=[A-Z]{{2}}[0-9][0-9lOS])\n[A-Z]{{3}}(?![A-Za-z0-9])|\n[A-Z]{{4}}(?=[ ][0-9OolISB]{{4}})"
    r"|(?<=[a-z]{2}[0-9]{2})[ ][a-z]{3}(?![A-Za-z0-9])){0,30}"
)
# What stands before its first digit, read backwards.
_STEM = re.compile(r"[A-Za-z0-9]{0,12}(?:[\-/][A-Za-z0-9]{1,10}){0,3}(?![A-Za-z0-9])")
_WORD = re.compile(r"[ \t\n]{1,2}(?=[A-Za-z0-9]{0,4}[A-Z9])[A-Za-z0-9]{1,5}(?![A-Za-z0-9])")
_ANY_WORD = re.compile(_WORD.pattern + r"|[ ][a-z]{1,2}(?![A-Za-z0-9])")
_BACK = 60
# From the first comma on, which is found quickly; no sum of money and no longer number.
_THOUSANDS = re.compile(r",(?<=\d,)(?<![\d£$€]\d,)(?<!\d,\d,)\d{3},\d{3},\d{3}(?!,?\d)")
_SETS_APART = frozenset(":,;.([+#=|'\"") | {""}
_FULL = 10  # digits of a telephone number
_DIALLED = 11  # with fewer, an account's number may begin with a nought too
_PLAIN_LABELS = ("number", "reference")
_SAID_BY_ANY_CUE = frozenset((Category.PHONE, Category.STAFF_NUMBER))  # "ring", "Sergeant"
_HAVE_DAYS = frozenset(
    (Category.POLICE_NUMBER, Category.CASE_NUMBER, Category.COURT_NUMBER, Category.PHONE)
)
_DAY_OF_A_LOG = re.compile(r"(?<=\d)(?: of (?=\d)| (?=\d{1,2}[A-Za-z]{3}\d{2,4}\Z))(?P<day>.+)")
_DATE_BESIDE = re.compile(
    r"(?<=\w)\s{1,2}(?:0?[1-9]|[12]\d|3[01])(?:/(?:0?[1-9]|1[0-2])/(?:19|20)?|([.-])(?:0?[1-9]|1[0-2])\1(?:19|20))\d\d(?![\w/-])"
)
_KEPT_BEFORE = re.compile(
    r"(?:\b(?:v|ver|version|release|build|SI|S\.I\.|S\.I|Directive|Regulation|Regulations|Regulation \((?:EU|EC)\)|Decision|Order|Act|No|Law|Statutory Instrument|batch|lot|Batch|Lot)\.? ?(?:No\.? ?)?|[£$€])$"
)
_COUNTS = re.compile(
    r"[0-9.\t]+"
)  # figures in cells of their own are one number only by a check digit
_NUMBERED_PARAGRAPH = re.compile(r"(?<![^\n])[A-Z]\d\d? (?P<word>[A-Z]{3})(?=[ .,:;])")
_YEAR = 4
_BEFORE_COUNTS = (
    *(f"{m} " for m in MONTHS), " in ", " of ", " the ", " and ", " to ", " since ", " until ", " from ", " on ",
    " a ", " for ", " by ", " was ", " at ", " between ", " about ", " Article ", " Articles ", " Section ", " section ", " or ", "§ ",
)  # fmt: skip
_AREA_AFTER = re.compile(r" (?:area|district|postcode|post code|postal)")
_AREA_BEFORE = re.compile(
    r"(?<![A-Za-z])(?:[Oo]utside|[Ss]tay in|[Ll]ive in|[Ll]ives in|[Ll]iving in|[Ll]ived in|house in|flat in|homes? in|properties in|anywhere in) $"
)
_AREA_ENDS = re.compile(r"[.,;)\n]|$| (?:and|or|with|but|since)(?![a-z])")


@dataclass(frozen=True, slots=True)
class Kind:
    """What a value is called when no table says so."""

    label: str
    category: Category
    reason: Reason = Reason.DIRECT_ID
    unmistakable: bool = True


class Reading(NamedTuple):
    """One way to read a place in the text, and how sure it is."""

    start: int
    end: int
    kind: ShapeRow | labelled_values.Rule | Kind
    sure: float = 0.6

    def span(self) -> Span:
        """The proposal this reading makes."""
        kind = self.kind
        return Span(self.start, self.end, kind.category, kind.label, kind.reason, NAME, self.sure)


class IdentifierDetector:
    """Finds identifiers by shape and label. ``find`` wants folded text."""

    name = NAME

    def find(self, text: str, register: Register) -> Iterable[Span]:  # noqa: ARG002 - by shape alone
        """Spans for every identifier-shaped value, as it stands and as a poor scan meant it."""
        return [*self._read(text), *again(text, mended(text), self._read)]

    def _read(self, text: str) -> list[Span]:
        telephones = list(_find_telephones(text))
        starts = sorted(reading.start for reading in telephones)
        readings: list[Reading] = []
        for match in _GROUP.finditer(text):
            start, end = match.span()
            if end - start > _YEAR or _worth(text, start, end):
                readings += _of_group(text, start, end)
        readings = [_end_before_next(text, reading, starts) for reading in readings] + telephones
        found = [_name(text, reading) for reading in readings if not _anybodys(text, reading)]
        found.extend(_as_thousands(text))
        low = lowered(text)
        found.extend(contacts(text, low))
        found.extend(find_access_codes(text, low))
        found.extend(Reading(*place, _TELEPHONE, 0.7).span() for place in find_local_numbers(text))
        return found


def name_by_heading(span: Span, value: str, heading: str) -> Span:
    """Return a number of no known kind under the label that its heading gives it, if any."""
    if span.detector != NAME or span.label not in _PLAIN_LABELS:
        return span
    line = f"{heading}: {value}"
    place = len(line) - len(value), len(line)
    named = [found for found in IdentifierDetector().find(line, Register()) if found[:2] == place]
    surest = max(named, key=lambda found: found.confidence, default=span)
    return span._replace(label=surest.label)


def _name(text: str, reading: Reading) -> Span:
    """Return a reading's proposal, under a label that says only what is known.

    Its category stays that of the surest reading, since stored decisions are known by it.
    """
    start, end, kind, _ = reading
    if isinstance(kind, labelled_values.Rule):
        return reading.span()
    value = text[start:end]
    check = kind.check if isinstance(kind, ShapeRow) else None
    has_check_digit = check is not None and check(value)
    if kind.unmistakable and (check is None or has_check_digit):
        return reading.span()
    label = _choose_plain_label(value)
    if cue := labelled_values.before(text, start):
        if any(rule.label == kind.label for rule in cue.rules) and kind.label not in _PLAIN_LABELS:
            return reading.span()
        # An everyday word, such as "patient", does not overrule another kind's check digit.
        fitting = [
            rule
            for rule, stop in labelled_values.values_at(text, start, cue)
            if stop == end and (rule.is_clear or not has_check_digit) and _says_kind(rule, cue)
        ]
        if fitting:
            label = max(fitting, key=lambda rule: rule.confidence).label
    return reading.span()._replace(label=label)


def _choose_plain_label(value: str) -> str:
    return "reference" if any(map(str.isalpha, value)) else "number"


def _says_kind(rule: labelled_values.Rule, cue: labelled_values.Label) -> bool:
    """Return whether a cue leaves no doubt: "Driver no. 44712" does, and "unit 44712" does not."""
    return cue.joined or not rule.is_everyday or rule.category in _SAID_BY_ANY_CUE


def _as_thousands(text: str) -> Iterator[Span]:
    """NHS numbers that a spreadsheet wrote as amounts, known by their check digit."""
    for rest in _THOUSANDS.finditer(text):
        start = rest.start() - 1
        if passes_nhs_check(text[start : rest.end()]):
            yield _name(text, Reading(start, rest.end(), _NHS))


def _worth(text: str, start: int, end: int) -> bool:
    """Whether a short group may be more than a count, the day of a date or its year."""
    if text[end : end + 1] == " " and text[end + 1 : end + 4] in SHORT_MONTHS:
        return False
    led = text[max(0, start - 10) : start]
    if end - start == 1:
        return led[-1:].isalpha()
    return not led.endswith(_BEFORE_COUNTS)


def _of_group(text: str, first: int, end: int) -> Iterable[Reading]:
    """What one group of digits is, the surest reading of each place. ``first`` is a digit."""
    size, start, whole = 0, first, first
    if text[first - 1 : first] not in _SETS_APART:
        back = text[max(0, first - _BACK) : first][::-1]
        stem = _STEM.match(back)
        size = stem.end() if stem else 0
        start = first - size
        word = (_WORD if end - first <= _YEAR else _ANY_WORD).match(back, size)
        whole = start - (word.end() - size) if word else start
    best = {(r.start, r.end): r for r in _by_label(text, first, start, whole)}
    if end - start > 4 or whole < start:  # noqa: PLR2004 - a year is no shape
        _by_shape(text, whole, end, best)
    elif size and in_postcode_area(text[start:end]) and _in_area(text, start, end):
        best[start, end] = Reading(start, end, _OUTWARD)
    return _part_from_dates(text, best)


def _part_from_dates(text: str, best: dict[tuple[int, int], Reading]) -> Iterator[Reading]:
    """Yield the readings, each ended before a date that a space sets apart from its number."""
    for reading in best.values():
        start, end, kind, _ = reading
        if " " not in text[start:end]:
            yield reading
        elif kind.category in _HAVE_DAYS and (day := _DAY_OF_A_LOG.search(text, start, end)):
            yield reading._replace(end=day.start())
            # The rules for dates miss some of these, such as "12th", which not everybody may read.
            yield Reading(*day.span("day"), _DAY, 0.5)
        elif not (date := _find_date_within(text, start, end)):
            yield reading
        elif (start, date.start()) not in best:
            # Without a cue, nothing shows that the figures before the date are a number at all.
            is_cued = isinstance(kind, labelled_values.Rule)
            yield reading._replace(end=date.start()) if is_cued else reading


def _find_date_within(text: str, start: int, end: int) -> re.Match[str] | None:
    """Return the first whole date that begins after a space in a range, with that space."""
    date = _DATE_BESIDE.search(text, start, end + len("  30/08/2025 "))
    return date if date and date.start() < end else None


def _in_area(text: str, start: int, end: int) -> bool:
    """Whether the words beside the first half of a postcode say that it is one."""
    led = _AREA_BEFORE.search(text, max(0, start - 24), start) and _AREA_ENDS.match(text, end)
    return bool(led or _AREA_AFTER.match(text, end))


def _anybodys(text: str, reading: Reading) -> bool:
    """Whether a number is that of a national helpline, or of a case that the text cites."""
    if "/" in text[reading.start : reading.end] and cited(text, reading.start):
        return True
    if text[reading.start] not in "01":
        return False
    digits = "".join(filter(str.isdigit, text[reading.start : reading.end]))
    return digits in HELPLINES


def _by_label(text: str, first: int, start: int, whole: int) -> Iterable[Reading]:
    label = labelled_values.before(text, start)
    if label is not None:
        return _labelled(text, start, start, label)
    if start < first and (
        rules := labelled_values.RULES.get(text[start:first].rstrip("-/").lower())
    ):
        return _labelled(text, start, first, labelled_values.Label(rules, joined=True))
    if (label := labelled_values.named_before(text, start)) is not None:
        return _labelled(text, start, start, label)
    if whole < start:
        at = start - len(text[whole:start].lstrip())
        label = labelled_values.before(text, at)
    return _labelled(text, at, at, label) if label is not None else ()


def _labelled(text: str, start: int, at: int, label: labelled_values.Label) -> Iterator[Reading]:
    for rule, stop in labelled_values.values_at(text, at, label):
        plain = replace(rule, label=_choose_plain_label(text[start:stop]))
        is_said = _says_kind(rule, label) or text[start - 1 : start] == "\t"  # a form's field
        yield Reading(start, stop, rule if is_said else plain, rule.confidence)


def _by_shape(text: str, start: int, end: int, best: dict[tuple[int, int], Reading]) -> None:
    """Adds what the shape of a group gives away to what its label did."""
    written = text[start:end]
    plain = shape(written)
    for row, begin, stop, surest in rows_in(plain):
        place = start + begin, start + stop
        known = best.get(place)
        if known is not None and known.sure >= surest:
            continue
        value = written[begin:stop]
        if not row.takes(value) or ("." in written and is_computed(text, *place)):
            continue
        if "\t" in value and _COUNTS.fullmatch(value) and not (row.check and row.check(value)):
            continue
        if row.category is Category.VEHICLE and _numbers_a_paragraph(text, *place):
            continue
        if row.wary and _KEPT_BEFORE.search(text, max(0, place[0] - 28), place[0]):
            continue
        sure = row.passed if row.check and row.check(value) else row.confidence
        if known is None or known.sure < sure:
            best[place] = Reading(*place, row, sure)


def _numbers_a_paragraph(text: str, start: int, end: int) -> bool:
    """Return whether an old plate's shape is a paragraph's number and an abbreviation: "C7 NFA"."""
    found = _NUMBERED_PARAGRAPH.match(text, start)
    return found is not None and found.end() == end and found["word"] in ACRONYMS


def _find_telephones(text: str) -> Iterator[Reading]:
    """Yield the telephone numbers that their digits give away."""
    for start, end in find_telephones(text):
        size = count_figures(text[start:end])
        kind = _TELEPHONE if size >= _DIALLED else _SHORT_TELEPHONE
        yield Reading(start, end, kind, 0.95 if size >= _FULL else 0.7)
    for start, end in find_telephones_abroad(text):
        yield Reading(start, end, _TELEPHONE, 0.85)


def _end_before_next(text: str, reading: Reading, starts: Sequence[int]) -> Reading:
    """Return an announced telephone number without the beginning of the one that follows it."""
    if reading.kind.category is not Category.PHONE:
        return reading
    index = bisect_right(starts, reading.start)
    if index == len(starts) or starts[index] >= reading.end:
        return reading
    value = text[reading.start : starts[index]].rstrip(" -.(")
    if count_figures(value) < _FULL:
        return reading
    return reading._replace(end=reading.start + len(value))


_TELEPHONE = Kind("telephone number", Category.PHONE)
_SHORT_TELEPHONE = Kind("telephone number", Category.PHONE, unmistakable=False)
_DAY = Kind("date", Category.DATE, Reason.QUASI_ID)
_NHS = Kind("NHS number", Category.HEALTH_NUMBER, unmistakable=False)
_OUTWARD = Kind("postcode", Category.POSTCODE)

"""A number that was found as an identifier once, at its other places.

A number is known by its bare letters and figures, so "730 915" and "730,915" are one. It spreads
through a file and a case as a name does, among the words of ``ner.spreading.list_names``.

A place that may be a dose, a year, a time or a large sum is only listed. An officer is asked about
it once the identifier is taken out: see ``engine.taken_words``.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED, READ_BY_SOME
from services.redaction.domain.ranges import Covered
from services.redaction.domain.spans import BY_HAND, BY_NUMBER, Category, Reason, Span, made_by

IDENTIFIERS = frozenset({
    Category.CASE_NUMBER, Category.COURT_NUMBER, Category.DEVICE, Category.EDUCATION_NUMBER,
    Category.FINANCIAL, Category.HEALTH_NUMBER, Category.PHONE, Category.POLICE_NUMBER,
    Category.STAFF_NUMBER, Category.STATE_NUMBER, Category.VEHICLE,
})  # fmt: skip
_OF_STAFF = frozenset({Category.STAFF, Category.STAFF_NUMBER})
_CONFIDENCE = 0.7
_FIRM = 0.6  # a short number that is less surely an identifier does not spread
_SHORTEST = 3  # characters of a number that is sought at all
_YEAR = 4  # figures; a number of no more can be any quantity
_LONG = 6  # figures, from which on a number is hardly another by chance
_VERY_LONG = 8  # characters, from which on a number is sought within a row of others
_MOST_GROUPS = 6  # that spaces part in one number

# Letters and figures with the signs between them, or a few capitals: "13/BD/07731", "QQ".
_GROUP = re.compile(
    r"(?<![A-Za-z0-9])(?:(?=[A-Za-z/.-]{0,12}[0-9])[A-Za-z0-9]+(?:[-/.,][A-Za-z0-9]+)*"
    r"|[A-Z]{1,4}(?![A-Za-z0-9]))"
)
_DAY_OR_FRACTION = re.compile(r"\d{1,4}([-/.])\d{1,2}\1\d{1,4}|[\d,]+\.(?:\d{1,2})|\d\.\d+")
_FIGURES = re.compile(r"(?<![0-9])(?<!\b[0-9]\.)[0-9]{5,}")
_PART = re.compile(r"\b[A-Z]{0,2}[0-9]{6,}[A-Z]{0,2}\b")
_COLLAR = re.compile(r"\b[0-9]{3,5}\b")
_NO_PART = re.compile(r"[^A-Za-z0-9]")
_TWO_FIGURES = re.compile(r"[0-9][^0-9]*[0-9]")
_CURRENCY = re.compile(r"(?:[£$€]|GBP) ?\Z")
_UNIT = re.compile(
    r"\.\d\d\b|%| ?(?:(?i:[mk]?g|mcg|ml|iu|[cmk]m|kcal|hrs)|units?|grams?|pounds|miles|hours)\b"
)
_YEAR_OR_TIME = re.compile(r"(?:19|20)\d\d|(?:[01]\d|2[0-3])[0-5]\d")


class PossibleNumber(NamedTuple):
    """A range that may be a number, and the bare form by which that is known."""

    start: int
    end: int
    number: str


def fold_number(written: str) -> str:
    """Return a number's bare form. A sheet drops the noughts before a long one, so this does."""
    bare = _NO_PART.sub("", written).lower()
    without_noughts = bare.lstrip("0")
    return without_noughts if len(without_noughts) >= _LONG else bare


def is_identifier(span: Span) -> bool:
    """Return whether a span is of a number that identifies, and not of a sum of money."""
    is_sum = span.category is Category.FINANCIAL and span.reason is Reason.QUASI_ID
    return span.category in IDENTIFIERS and not is_sum


def list_forms(text: str, span: Span) -> list[str]:
    """Return the bare forms that a span gives to be sought: itself, and its long run of figures."""
    if span.category is Category.STAFF and span.confidence >= _FIRM:
        return _COLLAR.findall(text, span.start, span.end)  # "PC 2265 Marsh"
    # The register seeks its own numbers, and a place that was only spread to vouches for no other.
    is_source = is_identifier(span) and not span.entry and span.detector != BY_NUMBER
    if not is_source or span.confidence < DROP_BELOW:
        return []
    written = text[span.start : span.end]
    whole = fold_number(written)
    if not _may_be_number(whole) or (len(whole) <= _YEAR and span.confidence < _FIRM):
        return []
    runs = [fold_number(run) for run in _FIGURES.findall(written) if len(run) >= _LONG]
    parts = [fold_number(part) for part in _PART.findall(written)]  # "448120K" of "09/448120K"
    return list(dict.fromkeys([whole, *runs, *parts]))


def list_open_places(text: str, spans: Iterable[Span]) -> Iterator[PossibleNumber]:
    """Yield each range that may be a number, unless these spans hide all of it from everybody."""
    hidden = find_hidden(spans)
    for place in _list_places(text):
        if _may_be_number(place.number) and not hidden.holds(place.start, place.end):
            yield place


def find_hidden(spans: Iterable[Span]) -> Covered:
    """Return the ranges in which a number needs no proposal of its own."""
    return Covered((span.start, span.end) for span in spans if _hides_from_everybody(span))


def _hides_from_everybody(span: Span) -> bool:
    is_read_by_some = span.category in READ_BY_SOME and span.detector != BY_HAND
    return span.confidence >= DROP_BELOW and not is_read_by_some


def find_numbers(text: str, numbers: Collection[str], spans: Sequence[Span]) -> Iterator[Span]:
    """Yield each place of these numbers outside the spans, under the label of its source if any."""
    if not any(map(_may_be_number, numbers)):
        return
    surest_last = sorted(spans, key=lambda span: span.confidence)
    sources = {form: span for span in surest_last for form in list_forms(text, span)}
    done = 0
    places = [place for place in list_open_places(text, spans) if place.number in numbers]
    for start, end, number in sorted(places, key=lambda place: (place.start, -place.end)):
        if end <= done:
            continue  # it is a part of the number before it
        if is_sum(text, start, end):
            continue
        done = end
        source = sources.get(number)
        confidence = _CONFIDENCE if _is_surely_meant(text, start, end, source) else LISTED
        if source and source.category is Category.STAFF:
            kind = Category.STAFF_NUMBER, "collar number", Reason.STAFF
        elif source:
            kind = source.category, source.label, source.reason
        else:
            kind = Category.CASE_NUMBER, "number", Reason.DIRECT_ID
        yield made_by(BY_NUMBER)(start, end, *kind, BY_NUMBER, confidence)


def is_sum(text: str, start: int, end: int) -> bool:
    """Return whether figures are money and no identifier. A long one may only be formatted so."""
    figures = text[start:end].replace(",", "")
    return figures.isdigit() and len(figures) <= _YEAR and _follows_currency(text, start)


def _follows_currency(text: str, start: int) -> bool:
    return _CURRENCY.search(text, max(0, start - len("GBP ")), start) is not None


def reads_as_quantity(text: str, start: int, end: int) -> bool:
    """Return whether figures that equal an identifier may be a sum or a measure where they stand.

    A long one needs more than a unit after it, since "641208 units attending" is a log's line.
    """
    figures = text[start:end].replace(",", "")
    if not figures.isdigit() or len(figures) >= _VERY_LONG:
        return False
    if _follows_currency(text, start):
        return True
    has_unit = _UNIT.match(text, end) is not None
    is_round = figures.endswith("00")
    return has_unit and is_round if len(figures) >= _LONG else has_unit or is_round


def _is_surely_meant(text: str, start: int, end: int, source: Span | None) -> bool:
    """Return whether a place can be nothing but the identifier, which ``source`` shows if any."""
    if reads_as_quantity(text, start, end):
        return False
    number = fold_number(text[start:end])
    if len(number) != _YEAR:
        return len(number) > _YEAR
    if number[0].isalpha():
        return True
    # An officer signs each line of her own log with her collar number.
    signs_this_file = source is not None and source.category in _OF_STAFF
    return signs_this_file and not _YEAR_OR_TIME.fullmatch(number)


def _may_be_number(bare: str) -> bool:
    return len(bare) >= _SHORTEST and _TWO_FIGURES.search(bare) is not None


def _list_places(text: str) -> Iterator[PossibleNumber]:
    """Yield each group of figures, the long runs within it, and groups that spaces join."""
    row: list[re.Match[str]] = []
    for group in _GROUP.finditer(text):
        if row and text[row[-1].end() : group.start()] not in {" ", "\n"}:
            yield from _join_groups(row)
            row = []
        if not group[0].isdigit():
            for run in _FIGURES.finditer(text, *group.span()):
                yield PossibleNumber(*run.span(), fold_number(run[0]))
        if _DAY_OR_FRACTION.fullmatch(group[0]):
            continue  # the gap that it leaves ends the row
        yield PossibleNumber(*group.span(), fold_number(group[0]))
        row.append(group)
    yield from _join_groups(row)


def _join_groups(row: Sequence[re.Match[str]]) -> Iterator[PossibleNumber]:
    """Yield the groups of a row as one number, and each long stretch of them."""
    for first in range(len(row) - 1):
        written = row[first][0]
        for last in range(first + 1, min(first + _MOST_GROUPS, len(row))):
            written += row[last][0]
            is_whole_row = first == 0 and last == len(row) - 1
            if len(written) >= (_LONG if is_whole_row else _VERY_LONG):
                yield PossibleNumber(row[first].start(), row[last].end(), fold_number(written))

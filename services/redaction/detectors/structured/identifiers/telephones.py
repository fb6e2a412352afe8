"""Cuts runs of figures into their telephone numbers, whatever stands before and after them.

The surest readings are taken first, and each is blanked so that no later one runs into it: numbers
in a usual spacing, then dates and times, then eleven figures in any spacing, and last whatever else
begins like a number. Figures that stand singly may be a row of scores, so they need some other sign
of being a number.
"""

import re
from collections.abc import Iterable, Iterator

from services.redaction.detectors.structured.identifiers.local_numbers import is_to_be_rung

_Place = tuple[int, int]

_SHORTEST = 9  # figures
_FULL = 10
_LONGEST = 17
_SHORTEST_ABROAD = 8
_LONGEST_WRITTEN = 80  # characters

_PREFIX = r"(?:(?:\+|00)44[ \-.]?(?:\(0\)[ \-.]?|0)?|\(\+?44\)[ \-.]?0?|\(?0)\(?(?=[1-9])"
_GAP = r"\)?(?: - |[ \-.\n]{0,2})"
# The sizes of the groups after the nought. Some numbers are a figure short, or mistyped.
_USUAL_GROUPS = "|".join((
    rf"\d{{4}}{_GAP}\d{{3}}{_GAP}\d{{3}}",
    rf"\d{{3}}{_GAP}\d{{3}}{_GAP}\d{{4}}",
    rf"\d{{2}}{_GAP}\d{{4}}{_GAP}\d{{4}}",
    r"[17]\d{3}\)?[ \-]\d{5,7}",
    r"1\d{4}\)?[ \-]\d{4,5}",
    r"[58]00[ \-]\d{6}",
))  # fmt: skip
# These two only look ahead, so that readings which overlap are all found.
_USUAL = re.compile(rf"(?=[0+(])(?<![\w+])(?<!\d\.)(?=({_PREFIX}(?:{_USUAL_GROUPS}))(?!\w))")
_ANY_SPACING = re.compile(
    rf"(?=[0+(])(?<![\w./+])(?=({_PREFIX}\d(?:(?:\)?[ \-./\n]{{1,2}}(?=\d\d))?\d){{9}})(?!\w))"
)
_WIDE_GAP = r"[ \-()]{0,3}"
_SCATTERED = re.compile(
    rf"(?=[0+])(?<![\w./+])(?=((?:0|\+ ?4 ?4(?:{_WIDE_GAP}0)?){_WIDE_GAP}[1-9]"
    rf"(?:(?:{_WIDE_GAP}\d){{9}}|(?:\.?\d){{9}}))(?!\w|[.:/]\d))"
)
_AREA_CODE = re.compile(r"\+|0 ?[1-9]\d{3}")  # No count, day or time is written so.
_MOBILE = re.compile(r"0\D*7")
_DAYS_OR_HOUR = re.compile(r"07(?:\D+(?:[0-2]?\d|3[01]))+|07[0-5]\d(?:\D+\d{1,4})+")
_SINGLY = re.compile(r"0\D+[1238](?:\D+\d)+")
_ABOVE_A_SCALE = re.compile(r"[6-9]")  # Most scores end at five, and few numbers do.
_FIGURE_BEFORE, _FIGURE_AFTER = re.compile(r"\d[ \-]{1,3}\Z"), re.compile(r"[ \-]{1,3}\d")
_ROW = re.compile(r"(?<!\d)\d{1,4}(?:[ \t]+\d{1,4}(?!\d)){4}")
_LOOSE = re.compile(
    rf"(?=[0+(])(?<![\w./+]){_PREFIX}\d{{1,5}}\)?(?:[ \-./\n]{{0,2}}\d{{2,8}}){{1,4}}"
    r"(?:\s?\(?(?:x|ext\.?|extension)\s?\d{2,5}\)?)?(?!\w)"
)
_ABROAD = re.compile(
    r"(?<![\w./])(?:\+|00)(?!44)[1-9]\d{0,2}[ \-.]?(?:\(?\d{1,4}\)?[ \-.]?){2,5}\d{2,4}(?!\w)"
)
_DAY = r"(?:0?[1-9]|[12]\d|3[01])"
_MONTH = r"(?:0?[1-9]|1[0-2])"
_HOUR = r"(?:[01]\d|2[0-3])"
_DATE_OR_TIME = re.compile(
    r"(?=\d)(?<!\d)(?:"
    rf"{_DAY}([/.-]){_MONTH}\1(?:19|20)\d\d"
    # After an area code, three pairs of figures are the rest of the number.
    rf"|(?<!\d[/.-])(?<!0\d{{4}}\s)(?<!0\d{{4}}\) ){_DAY}([/.-]){_MONTH}\2\d\d(?!\2\d)"
    rf"|20\d\d-{_MONTH}-[0-3]\d(?:[- ]{_HOUR}(?:[-.][0-5]\d){{2}})?"
    rf"|(?:{_HOUR}|\d):[0-5]\d"
    r")(?!\d)"
)


def count_figures(value: str) -> int:
    """Return how many figures a value has."""
    return sum(map(str.isdigit, value))


def find_telephones(text: str) -> Iterator[_Place]:
    """Yield the place of each number of the United Kingdom, with its country code and extension."""
    whole = _find_whole(_USUAL, text)
    rest = _DATE_OR_TIME.sub(lambda found: "|" * len(found.group()), _blank(text, whole))
    whole += _find_whole(_ANY_SPACING, rest)
    rest = _blank(rest, whole)
    whole += [place for place in _find_whole(_SCATTERED, rest) if _is_number(rest, *place)]
    rest = _blank(rest, whole)
    whole = [(start, _find_end(text, rest, start, end)) for start, end in whole]
    yield from whole
    yield from _find_loose(_blank(rest, whole))


def find_telephones_abroad(text: str) -> Iterator[_Place]:
    """Yield the place of each number that begins with another country's code."""
    for found in _ABROAD.finditer(text):
        if count_figures(found.group()) >= _SHORTEST_ABROAD:
            yield found.span()


def _find_whole(pattern: re.Pattern[str], text: str) -> list[_Place]:
    """Return the numbers from left to right, and each rival reading that has a figure of its own.

    Either reading of "0121 496 0121 496 0712" may be the true one, so both are hidden.
    """
    places: list[_Place] = []
    rivals: list[_Place] = []
    for found in pattern.finditer(text):
        is_rival = places and found.start() < places[-1][1]
        (rivals if is_rival else places).append(found.span(1))
    rest = _blank(text, places)
    return places + [(start, end) for start, end in rivals if count_figures(rest[start:end])]


def _is_number(text: str, start: int, end: int) -> bool:
    """Return whether eleven scattered figures are a telephone number, and no scores or days."""
    value = text[start:end]
    if _AREA_CODE.match(value) or is_to_be_rung(text, start):
        return True
    may_be_mobile = _MOBILE.match(value) and not _DAYS_OR_HOUR.fullmatch(value)
    may_be_landline = _SINGLY.fullmatch(value) and _ABOVE_A_SCALE.search(value)
    return bool(may_be_mobile or may_be_landline) and not _is_among_figures(text, start, end)


def _is_among_figures(text: str, start: int, end: int) -> bool:
    """Return whether more figures follow or lead on the line, or stand in a row above or below."""
    before = text[max(0, start - 2 * _LONGEST_WRITTEN) : start]
    after = text[end : end + 2 * _LONGEST_WRITTEN]
    if _FIGURE_BEFORE.search(before) or _FIGURE_AFTER.match(after):
        return True
    neighbours = (*before.split("\n")[-2:-1], *after.split("\n")[1:2])
    # A list of numbers that are all written in this way is no table of scores.
    return any(_ROW.search(line) and not _has_mobile(line) for line in neighbours)


def _has_mobile(line: str) -> bool:
    return any(_MOBILE.match(found[1]) for found in _SCATTERED.finditer(line))


def _find_end(text: str, rest: str, start: int, end: int) -> int:
    """Return where a whole number ends with its extension or second ending ("0123/0124")."""
    tail = rest[end : start + _LONGEST_WRITTEN].partition("\n")[0]
    found = _LOOSE.match(text[start:end] + tail)
    if found is None or count_figures(found.group()) > _LONGEST:
        return end
    return max(end, start + found.end())


def _find_loose(text: str) -> Iterator[_Place]:
    """Yield what begins like a number and has a figure too few, or some too many."""
    position = 0
    while found := _LOOSE.search(text, position):
        line_end = text.find("\n", *found.span())
        on_its_line = _LOOSE.match(text, found.start(), line_end) if line_end > 0 else None
        if on_its_line and count_figures(on_its_line.group()) >= _FULL:
            found = on_its_line
        position = found.end()
        if _SHORTEST <= count_figures(found.group()) <= _LONGEST:
            yield found.span()


def _blank(text: str, places: Iterable[_Place]) -> str:
    """Return the text at the same length, with bars in these places."""
    pieces: list[str] = []
    position = 0
    for start, end in sorted(places):
        if end > position:
            pieces += text[position:start], "|" * (end - max(start, position))
            position = end
    return "".join(pieces) + text[position:]

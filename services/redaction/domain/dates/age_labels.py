"""What a copy writes in place of an age: a band that holds it, or nothing. No I/O here."""

import re

from services.redaction.domain.dates.parsing import parse_age

_BANDS = ((1, "under 1"), (5, "1 to 4"), (10, "5 to 9"), (14, "10 to 13"), (18, "14 to 17"),
          (25, "18 to 24"), (40, "25 to 39"), (60, "40 to 59"))  # fmt: skip
LIMIT = r"(?:under|over|below|above|up to|at least|(?:less|more|younger|older) than)"
"""For a pattern: the words before a number that make a limit of it."""
OR_BEYOND = r"(?: (?:or|and) (?:under|over|below|above|younger|older|more|less)\b|\+)"
_NOT_REACHED = rf"\b(?:{LIMIT}|almost|nearly|not yet|will|would|have|turning|turns|becom\w+)\b"
_INSIDE = re.compile(_NOT_REACHED)
_BEFORE = re.compile(rf"(?i)\b(?:{LIMIT}|almost|nearly|not yet) (?:the )?\Z")
_AFTER = re.compile(OR_BEYOND)
_PREGNANCY = re.compile(r"\d ?\+ ?\d|/40|gestation|pregnan")
_DECADE = re.compile(r"teens|ties\b|\d0'?s\b")
_JOINER = re.compile(r"( and (?!a |three quarters)| to | or |, |(?<=\d) ?[-\u2013/] ?(?=\d))")
_FRACTION = re.compile(r"/(?:12|52|7)\b|1/2")
_UNIT = re.compile(r"(?:year|yr|month|mth|mo\b|week|wk|day|hour|hrs?\b)")


def age_band(value: str) -> str:
    """The band that an age falls into, for example "age 5 to 9"; "age" if none is certain."""
    low = " ".join(value.lower().split())
    if _PREGNANCY.search(low):
        return "stage of pregnancy"
    if _INSIDE.search(low) or (years := parse_age(low)) is None:
        return "age"
    if _DECADE.search(low):
        ends: list[float | None] = [years // 10 * 10, years // 10 * 10 + 9]
    else:
        ends = _list_ages(low)
    bands = {_find_band(one) if one is not None else "" for one in ends}
    return f"age {bands.pop() if len(bands) == 1 else ''}".strip()


def write_age(text: str, start: int, end: int) -> str:
    """The same for an age in a text, whose neighbours may make a limit of it."""
    is_limit = _BEFORE.search(text, max(0, start - 24), start) or _AFTER.match(text, end)
    return "age" if is_limit else age_band(text[start:end])


def _find_band(years: float) -> str:
    return next((band for limit, band in _BANDS if years < limit), "60 or over")


def _list_ages(low: str) -> list[float | None]:
    """All that "aged 6 and 18 months" may mean. "2 years and 6 months" is one age."""
    parts = [low] if _FRACTION.search(low) else _JOINER.split(low)[::2]
    units = [found[0] if (found := _UNIT.search(one)) else "" for one in parts]
    is_range = re.search(r" to |between|\d ?[-\u2013] ?\d", low)
    first, last = (parse_age(f"1 {one}") or 0 for one in (units[0], units[-1]))
    if not is_range and all(units) and first > last:
        return [parse_age(parts[0])]
    shared = [one if own else f"{one} {units[-1]}" for one, own in zip(parts, units, strict=True)]
    return [*map(parse_age, shared), *map(parse_age, () if is_range else parts)]

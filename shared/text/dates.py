"""The one grammar of a date. It is strict: all of a text is understood, or none of it.

The day comes first, as in Britain, unless the figures can only be month first. Whoever looks for
dates in a record decides only where one may stand, and asks this module what it says.
"""

import re
import unicodedata
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from typing import NamedTuple

from shared.text.date_names import SEASONS, WEEKDAYS, month_number
from shared.text.numbers import ORDINAL, number_words, read_ordinal

LEAP_YEAR = 2000
"""A year in which every day exists, for asking whether a text without a year is a date."""
DAY_FIRST, EITHER_ORDER, MONTH_FIRST = 1, 0, -1
"""What figures such as 25/03, 04/03 and 03/25 show of the order of day and month."""
WEEKDAY = re.compile(
    r"\b(mon|tue|wed|thu|fri|sat|sun)(?:day|s|sday|nes|nesday|rs?|rsday|ur|urday)?\b\.?,?"
)
"""The name of a weekday, in lower case."""

_PIVOT = 40
_MONTHS_IN_YEAR, _MOST_DAYS = 12, 31
_YEARS = range(1600, 2100)
_LONGEST = 120  # characters
_SHORT_WEEKDAYS = [weekday[:3].lower() for weekday in WEEKDAYS]
_ROMAN_MONTHS = ("i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix", "x", "xi", "xii")
_PLAIN_SIGNS = {
    **dict.fromkeys(map(ord, "\u2010\u2011\u2012\u2013\u2014\u2015\u2212"), "-"),
    **dict.fromkeys(map(ord, "\u00ad\u200b\u200e\u200f\u202a\u202c\ufeff"), ""),
    ord("\u2019"): "'",
}
_ORDINAL = re.compile(rf"\b(?:{ORDINAL})\b")
_FILLER = re.compile(r"\b(?:the|of|day)\b")

_DAY = r"(?P<day>\d\d?)(?: ?(?:st|nd|rd|th))?"
_MONTH = r"(?P<month>\d\d?)"
_NAME = r"(?P<name>[a-z]{3,10})\.?"
_FULL_YEAR = r"(?P<year>\d{4})"
_SHORT_YEAR = r"'?(?P<year>\d\d)"
_ANY_YEAR = r"'?(?P<year>\d{4}|\d\d)"
_SPELLED_YEAR = (
    r"(?P<spelled>(?:two thousand|nineteen|twenty|oh|sixty|seventy|eighty|ninety)[a-z -]*)"
)
_SIGN = r" ?[-./\\,]{1,2} ?"
_GAP = r"[-./, ]{0,3}"
_FORMS = tuple(
    re.compile(form)
    for form in (
        # 04/05/2019, 4 5 2019, 22.05/2016
        rf"{_DAY}(?:{_SIGN}| ){_MONTH}(?:{_SIGN}| ){_FULL_YEAR}",
        # 04-05-19 and 22.05/16, but not "3-5/06", which is two days in June
        rf"{_DAY} ?(?P<sign>[-, ]) ?{_MONTH} ?(?P=sign) ?{_SHORT_YEAR}",
        rf"{_DAY} ?[./\\]{{1,2}} ?{_MONTH} ?[-./\\]{{1,2}} ?{_SHORT_YEAR}",
        # 2019-05-04, 20190504
        rf"{_FULL_YEAR}[-./]{_MONTH}[-./]{_DAY}",
        rf"{_FULL_YEAR}(?P<month>\d\d)(?P<day>\d\d)",
        # 04052019, 040519
        rf"(?P<day>\d\d)(?P<month>\d\d){_ANY_YEAR}",
        # 4 May, 4th May 2019, 04-May-19, 4 May twenty nineteen
        rf"{_DAY}{_GAP}{_NAME}(?:{_GAP}(?:{_ANY_YEAR}|{_SPELLED_YEAR}))?",
        # 4.V.2019, as in much of Europe
        rf"{_DAY}[-./ ]{{1,2}}(?P<roman>[ivx]{{1,4}})[-./ ]{{1,2}}{_FULL_YEAR}",
        # May, May 2019, spring 2019, May-19, May '19
        rf"{_NAME}(?:{_GAP}(?:{_FULL_YEAR}|{_SPELLED_YEAR}))?",
        rf"{_NAME}(?: ?'|-)(?P<year>\d\d)",
        # May 4, May 4th, 2019, May 4 '19
        rf"{_NAME}{_GAP}{_DAY}(?:[-./, ]{{1,3}}(?:(?P<year>\d{{4}}|'\d\d)|{_SPELLED_YEAR}))?",
        # 05/2019, 2019-05, 04/05
        rf"{_MONTH}{_SIGN}{_FULL_YEAR}",
        rf"{_FULL_YEAR}-(?P<month>\d\d)",
        rf"{_DAY}[/.]{_MONTH}",
        _FULL_YEAR,
        _DAY,
    )
)


@dataclass(frozen=True, slots=True)
class PartialDate:
    """A date of which year, month or day may be unknown (0)."""

    year: int = 0
    month: int = 0
    day: int = 0

    def exact(self) -> date | None:
        """Return the date if all its parts are known and there is such a day."""
        try:
            return date(self.year, self.month, self.day)
        except ValueError:
            return None

    def is_real(self) -> bool:
        """Return whether some day of the calendar fits the known parts: 31 February has none."""
        fitting = PartialDate(self.year or LEAP_YEAR, self.month or 1, self.day or 1)
        return fitting.exact() is not None


class WrittenDate(NamedTuple):
    """One date, with what its spelling shows besides.

    ``joiner`` is the word that joins it to the date before it in a list. Monday is ``weekday`` 0.
    ``order`` is ``DAY_FIRST``, ``MONTH_FIRST`` or ``EITHER_ORDER``, and None unless the date begins
    with a day and a month in figures. With ``short_year``, its century is a guess.
    """

    read: PartialDate
    joiner: str = ""
    season: str = ""
    weekday: int | None = None
    order: int | None = None
    short_year: bool = False


def full_year(written: str) -> int:
    """Return the year for two or four digits; two digits above 40 are of the last century."""
    digits = re.sub(r"\D", "", written)
    year = int(digits or 0)
    if len(digits) > len("yy"):
        return year
    return year + (1900 if year > _PIVOT else 2000)


def tidy_date(written: str) -> str:
    """Return a text in lower case, with plain signs and single spaces, as the grammar reads it."""
    plain = unicodedata.normalize("NFKC", written).translate(_PLAIN_SIGNS)
    return " ".join(plain.lower().split())


@lru_cache(maxsize=16_384)  # a record repeats its dates, and each is read for every recipient
def read_date(written: str) -> WrittenDate | None:
    """Return the one date that a text is, or None if any of it is something else.

    The day need not exist: "31 February" is a date that must be hidden. See ``is_real``.
    """
    text = tidy_date(written)
    if len(text) > _LONGEST:
        return None
    weekday = WEEKDAY.search(text)
    text = WEEKDAY.sub(" ", text)
    text = _ORDINAL.sub(lambda ordinal: f"{read_ordinal(ordinal[0])}th", text)
    text = " ".join(_FILLER.sub(" ", text).split()).strip(" .,")
    for form in _FORMS:
        match = form.fullmatch(text)
        found = _read_parts(match) if match else None
        if found and weekday:
            return found._replace(weekday=_SHORT_WEEKDAYS.index(weekday[1]))
        if found:
            return found
    return None


def _read_parts(match: re.Match[str]) -> WrittenDate | None:
    """Return the date that a form matched, or None if one of its parts cannot be."""
    parts = {name: part for name, part in match.groupdict().items() if part}
    if "year" in parts and parts.get("day") == "00":  # databases write so what nobody knows
        del parts["day"]
        if parts.get("month") == "00":
            del parts["month"]
    day, month = int(parts.get("day", 0)), _read_month(parts)
    order = None
    if "day" in parts and "month" in parts and match.start("day") == 0:
        order = _find_order(day, month)
    if order == MONTH_FIRST:
        day, month = month, day

    season = parts["name"] if parts.get("name") in SEASONS else ""
    has_month = not season and bool(parts.keys() & {"month", "name", "roman"})
    if has_month and not 1 <= month <= _MONTHS_IN_YEAR:
        return None
    if "day" in parts and (season or not 1 <= day <= _MOST_DAYS):
        return None

    digits = _read_year_digits(parts)
    year = full_year(digits) if digits else 0
    if parts.keys() & {"year", "spelled"} and year not in _YEARS:
        return None
    read = PartialDate(year, month, day)
    return WrittenDate(read, season=season, order=order, short_year=len(digits) == len("yy"))


def _read_month(parts: dict[str, str]) -> int:
    if "name" in parts:
        return month_number(parts["name"])
    if parts.get("roman") in _ROMAN_MONTHS:
        return _ROMAN_MONTHS.index(parts["roman"]) + 1
    return int(parts.get("month", 0))


def _read_year_digits(parts: dict[str, str]) -> str:
    """Return the two or four digits of the year, or none."""
    if "spelled" not in parts:
        return parts.get("year", "").lstrip("'")
    spelled = re.sub(r"\boh\b", "zero", parts["spelled"])
    century, _, rest = spelled.replace("-", " ").partition(" zero ")
    if rest:  # "nineteen oh five"
        hundreds, units = number_words(century), number_words(rest)
        return f"{hundreds}{units:02}" if hundreds and units else ""
    number = number_words(spelled)
    return f"{number:02}" if number else ""


def _find_order(first: int, second: int) -> int:
    if second > _MONTHS_IN_YEAR:
        return MONTH_FIRST
    if first > _MONTHS_IN_YEAR or first == second:
        return DAY_FIRST
    return EITHER_ORDER

"""What a copy writes in place of a date: something true, or nothing. No I/O here."""

import re
from bisect import bisect_left
from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date, timedelta
from functools import cache, cached_property

from services.redaction.domain.register.entries import DateStyle, Register
from shared.text.date_lists import read_dates
from shared.text.date_names import MONTHS, SEASONS
from shared.text.dates import PartialDate, WrittenDate

Range = tuple[int, int]
_NEAR = timedelta(days=60)
_REACH = 300  # characters in which a word of another year counts
_YEAR = re.compile(r"(?<!\d)(?:19|20)\d\d(?!\d)")
_ANOTHER_YEAR = re.compile(
    r"(?i)\b(?:(?:last|next|previous|following|every|each) year"
    r"|years? (?:ago|earlier|later|before|after|on|previously))\b"
)
_SHORT_YEAR = re.compile(r"[a-zA-Z]([.,]?\s+(?:- )?)\d\d\Z")
_ENDS_PHRASE = re.compile(r"[.,;:)](?!\d)|[\t\n]|\Z| at | - | [A-Z][a-z]| \d\d?[:.]\d\d")
_DECEMBER = 12


def days_from(day: date, incident: date) -> str:
    """A day counted from the incident, for example "Day 0 - 14" or "Day 0 + 3"."""
    apart = (day - incident).days
    if not apart:
        return "Day 0"
    return f"Day 0 {'+' if apart > 0 else '-'} {abs(apart)}"


def month_and_year(read: PartialDate) -> str:
    """The month and year of a date as words, as far as known."""
    month = MONTHS[read.month - 1] if 1 <= read.month <= _DECEMBER else ""
    return " ".join(filter(None, (month, str(read.year or ""))))


class DateLabels:
    """The dates of one text, each read in the light of those at the other ``places``."""

    def __init__(self, text: str, places: Iterable[Range], register: Register) -> None:
        self._text, self._places, self._register = text, places, register
        self._read = cache(read_dates)

    def write(self, place: Range, style: DateStyle, *, with_years: bool = False) -> str:
        """The words of a date's label. ``with_years``, the text's first year is Year 1."""
        dates, incident = self._read_certain(place), self._register.incident
        if style is DateStyle.DAY and incident:
            days = [one.read.exact() for one in self._add_year(dates, place)]
            if self._has_birth(days):
                return "date"
            if days and all(days):
                return _join(dates, [days_from(one, incident) for one in days if one])
        if style is not DateStyle.SEASON:
            words = self.name_months(place)
        elif with_years and (counted := self._count_years(self._add_year(dates, place))):
            return _join(dates, counted)
        else:
            words = list(map(_name_season, dates))
        return f"date: {_join(dates, words)}" if words and all(words) else "date"

    def name_months(self, place: Range) -> list[str]:
        """Return the month, with its year if written, of each date at a place; none if unclear."""
        months = [
            f"{written.season} {month_and_year(written.read)}".strip()
            for written in self._read_certain(place)
        ]
        return months if all(months) else []

    def may_be_one_of(self, place: Range, days: Collection[date]) -> bool:
        """Return whether a date at a place is one of these days, or would be with a year."""
        for written in self._add_year(self._read_certain(place), place) if days else ():
            read = written.read
            for day in days:
                if (read.month, read.day) == (day.month, day.day) and read.year in {0, day.year}:
                    return True
        return False

    def _has_birth(self, days: Iterable[date | None]) -> bool:
        return any(day == one.dob for day in days if day for one in self._register.entries)

    def _count_years(self, dates: list[WrittenDate]) -> list[str]:
        years = list(map(_find_seasons_year, dates))
        if not all(year >= self._first_year > 0 for year in years):
            return []
        return [
            f"Year {year - self._first_year + 1}, {_name_season(one)}".rstrip(", ")
            for year, one in zip(years, dates, strict=True)
        ]

    @cached_property
    def _written(self) -> dict[Range, list[WrittenDate]]:
        return {one: self._read(self._text[slice(*one)]) for one in sorted(self._places)}

    @cached_property
    def _first_year(self) -> int:
        """Not a bare year: "the 1989 Act" would tell a reader all the others."""
        dates = (x for at in self._written for x in self._add_year(self._read_certain(at), at))
        return min(filter(None, map(_find_seasons_year, filter(_name_season, dates))), default=0)

    @cached_property
    def _years(self) -> Counter[int]:
        return Counter(its[-1].read.year for its in self._written.values() if its)

    @cached_property
    def _is_month_first(self) -> bool:
        dates = (one for its in self._written.values() for one in its)
        return sum(one.order or 0 for one in dates if one.read.day != one.read.month) < 0

    def _read_certain(self, place: Range) -> list[WrittenDate]:
        """Not "03/04" where months come first, nor the year of "on 3 May 14 people came"."""
        value, incident = self._text[slice(*place)], self._register.incident
        dates = self._read(value)
        if any(one.order == 0 for one in dates) and self._is_month_first:
            return []
        if dates and (short := _SHORT_YEAR.search(value)):
            year = dates[-1].read.year
            is_usual = self._years[year] > 1 or _ENDS_PHRASE.match(self._text, place[1])
            if year != (incident and incident.year) and not (short[1] == " " and is_usual):
                return [one._replace(read=PartialDate(0, one.read.month)) for one in dates]
        return dates

    @cached_property
    def _anchors(self) -> list[tuple[Range, date]]:
        dates = ((at, one) for at in self._written for one in self._read_certain(at))
        return [(at, day) for at, one in dates if (day := one.read.exact())]

    def _add_year(self, dates: list[WrittenDate], place: Range) -> list[WrittenDate]:
        """Days without a year get the only one that fits the whole dates before and after them."""
        if any(one.read.year or not (one.read.month and one.read.day) for one in dates):
            return dates
        at = bisect_left(self._anchors, place, key=lambda one: one[0])
        if not dates or not (near := self._anchors[max(0, at - 1) : at + 1]):
            return dates
        first, last = min(day for _, day in near), max(day for _, day in near)
        start = near[0][0][1] if at else max(0, place[0] - _REACH)
        end = near[-1][0][0] if at < len(self._anchors) else place[1] + _REACH
        others = self._mentions[slice(*(bisect_left(self._mentions, (x,)) for x in (start, end)))]
        found = []
        for one in dates:
            days = (replace(one.read, year=y).exact() for y in range(first.year - 1, last.year + 2))
            fits = [day for day in days if day and first - _NEAR <= day <= last + _NEAR]
            if len(fits) != 1 or one.weekday not in {None, fits[0].weekday()}:
                return dates
            if any(year != fits[0].year for _, year in others):
                return dates
            found.append(one._replace(read=replace(one.read, year=fits[0].year)))
        return found

    @cached_property
    def _mentions(self) -> list[tuple[int, int]]:
        """Where the text speaks of a year, and which; 0 for "the year before"."""
        named = [(one.start(), int(one[0])) for one in _YEAR.finditer(self._text)]
        return sorted([*named, *((one.start(), 0) for one in _ANOTHER_YEAR.finditer(self._text))])


def _name_season(one: WrittenDate) -> str:
    return SEASONS[one.read.month % _DECEMBER // 3] if one.read.month else one.season


def _find_seasons_year(one: WrittenDate) -> int:
    """December goes with the winter that it begins, so "winter 2023" may be of either year."""
    if one.season == "winter" or not one.read.year:
        return 0
    return one.read.year + (one.read.month == _DECEMBER)


def _join(dates: list[WrittenDate], words: list[str]) -> str:
    if len(set(words)) == 1:
        return words[0]
    return "".join(one.joiner + its for one, its in zip(dates, words, strict=True))

"""Reads a date, a range or a list of days strictly: all of it is understood, or none. No I/O here.

What a copy writes in a date's place is worked out from this, so nothing is guessed.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import NamedTuple

from services.redaction.domain.dates import (
    ORDINAL_WORDS,
    PartialDate,
    full_year,
    month_number,
    number_words,
)

SEASONS = ("winter", "spring", "summer", "autumn")
_WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
_WEEKDAY = re.compile(r"\b(mon|tue|wed|thu|fri|sat|sun)(?:s|nes|rs?|ur)?(?:day)?\b\.?,? ?")
_FILLER = re.compile(r"\b(?:the|of|day|early|late|mid|beginning|start|middle|end)\b[ -]?")
_ORDINAL = re.compile(
    r"\b(?:{})\b".format(
        "|".join(one.replace(" ", "[ -]") for one in sorted(ORDINAL_WORDS, key=len, reverse=True))
    )
)
_JOINER = re.compile(r" ?(?:,? ?\b(?:and|or|to|until)\b|[-/,&]) ?")
_JOINED_BY = {"or": " or ", "and": " and ", "&": " and ", "": ", "}
_DAY, _MONTH = r"(?P<day>\d\d?)(?P<th> ?(?:st|nd|rd|th))?", r"(?P<name>[a-z]{3,10})\.?"
_YEAR, _GAP = r"(?P<year>(?:1[6-9]|20)\d\d)", r"(?:,? ?[-./]? ?)"
_ANY_YEAR = r"(?P<year>(?:1[6-9]|20)\d\d|'?\d\d)"
_SPELLED = r"(?P<spelled>(?:two thousand|nineteen|twenty)[a-z -]*)"
_FORMS = tuple(
    map(
        re.compile,
        (
            rf"{_YEAR}([-./]?)(?P<month>\d\d?)\2(?P<day>\d\d?)(?<=.{{8}})",
            rf"(?P<day>\d\d?) ?([-./\\ ]) ?(?P<month>\d\d?) ?\2 ?{_ANY_YEAR}",
            rf"(?P<day>\d\d)(?P<month>\d\d){_ANY_YEAR}",
            rf"(?P<month>\d\d?)/{_YEAR}",
            r"(?P<day>\d\d?)[/.](?P<month>\d\d?)",
            rf"{_DAY}{_GAP}{_MONTH}(?:{_GAP}(?:{_ANY_YEAR}|{_SPELLED}))?",
            rf"{_MONTH}(?:{_GAP}(?:{_YEAR}|{_SPELLED}))?",
            rf"{_MONTH}(?: ?'|-)(?P<year>\d\d)",
            rf"{_MONTH} {_DAY}(?:,? (?:(?P<year>\d{{4}}|'\d\d)|{_SPELLED}))?",
            _YEAR,
            _DAY,
        ),
    )
)
_LEAP_YEAR, _MONTHS, _LONGEST, _MOST_JOINERS = 2000, 12, 120, 8


class WrittenDate(NamedTuple):
    """One date, and the word that joins it to the one before. Monday is ``weekday`` 0.

    ``order`` is 1 if its figures can only be day first, -1 if only month first, and 0 if both;
    None if its month is not in figures.
    """

    read: PartialDate
    joiner: str = ""
    season: str = ""
    weekday: int | None = None
    order: int | None = None


def read_dates(value: str) -> list[WrittenDate]:
    """Each date of ``12-14 March 2024``, with what it shares; empty unless all is understood."""
    low = " ".join(value.lower().replace("\u2019", "'").split()).strip(" .,")
    low = _ORDINAL.sub(lambda one: f"{ORDINAL_WORDS[one[0].replace('-', ' ')]}th", low)
    low = _FILLER.sub("", re.sub("[\u2010-\u2015]", "-", low)).strip()
    if len(low) > _LONGEST or len(_JOINER.findall(low)) > _MOST_JOINERS:
        return []
    found = _read_list(low)
    if len(found) == 1 and re.fullmatch(r"[a-z.]+ \d\d", low):  # "May 19": a day or a year
        return [found[0]._replace(read=replace(found[0].read, day=0))]
    return found if all(map(_is_real, found)) else []


def _read_list(low: str) -> list[WrittenDate]:
    if one := _read_one(low):
        return [one]
    # At words first, so that "3/4 to 5/6" is not cut at a stroke.
    for cut in sorted(_JOINER.finditer(low), key=lambda at: (at[0] == "/", at[0] == "-")):
        first = _read_one(low[: cut.start()])
        if first and (rest := _read_list(low[cut.end() :])):
            joiner = _JOINED_BY.get(cut[0].strip(" ,"), " to ")
            return _share_parts(first, [rest[0]._replace(joiner=joiner), *rest[1:]])
    return []


def _read_one(low: str) -> WrittenDate | None:
    named, bare = _WEEKDAY.search(low), _WEEKDAY.sub("", low).strip()
    if days := re.fullmatch(rf"{_DAY},? (?P<year>\d{{4}})", bare):  # ends "March 3-5, 2024"
        return WrittenDate(PartialDate(int(days["year"]), 0, int(days["day"])))
    for found in filter(None, (one.fullmatch(bare) for one in _FORMS)):
        part = found.groupdict()
        name, day = part.get("name") or "", int(part.get("day") or 0)
        month = int(part.get("month") or month_number(name))
        year = full_year(part["year"]) if part.get("year") else 0
        year = year or number_words(part.get("spelled") or "") or 0
        order = None
        if part.get("month") and day and bare.startswith(part["day"]) and not found.start("day"):
            order = (day > _MONTHS) - (month > _MONTHS) or int(day == month)
            day, month = (month, day) if order < 0 else (day, month)
        if (name and not month and name not in SEASONS) or month > _MONTHS:
            continue
        weekday = _WEEKDAYS.index(named[1]) if named else None
        return WrittenDate(
            PartialDate(year, month, day), "", name * (name in SEASONS), weekday, order
        )
    return None


def _share_parts(first: WrittenDate, rest: list[WrittenDate]) -> list[WrittenDate]:
    """Give a month or a year that is written once to all, if the dates are then in order."""
    own, then = first.read, rest[0].read
    if own.day and not then.month:
        rest = [one._replace(read=replace(one.read, month=own.month)) for one in rest]
        then = rest[0].read
    if own.year and not then.year:
        return []
    month = own.month or (then.month if own.day else 0)
    crosses = (month, SEASONS.index(first.season or "winter")) > (
        then.month,
        SEASONS.index(rest[0].season or "winter"),
    )
    year = own.year or (then.year and then.year - crosses)
    if month == then.month and year == then.year and own.day > then.day:
        return []
    if crosses and not own.year and rest[0].joiner != " to ":
        return []
    return [first._replace(read=PartialDate(year, month, own.day)), *rest]


def _is_real(one: WrittenDate) -> bool:
    year, month, day = one.read.year or _LEAP_YEAR, one.read.month or 1, one.read.day or 1
    return PartialDate(year, month, day).exact() is not None and len(str(year)) == len("yyyy")

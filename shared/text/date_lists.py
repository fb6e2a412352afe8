"""Ranges and lists of dates, such as "12-14 March 2024". Each date in them is read by ``dates``.

``read_dates`` is for saying something of a date, so it guesses nothing. ``find_dates`` is for
hiding one, so it gives every date that may be meant.
"""

import re
from dataclasses import replace
from functools import lru_cache

from shared.text.date_names import MONTH_NUMBERS, SEASONS
from shared.text.dates import PartialDate, WrittenDate, read_date, tidy_date
from shared.text.numbers import ORDINAL

_PART_OF_PERIOD = re.compile(r"\b(?:early|late|mid|beginning|start|middle|end)\b[ -]?")
_JOINER = re.compile(r" ?(?:,? ?\b(?:and|or|to|until|till)\b|[-/,&]) ?")
_JOINED_BY = {"or": " or ", "and": " and ", "&": " and ", "": ", "}
_RANGE = " to "
_DAY_AND_YEAR = re.compile(r"(?:the )?(?P<day>\d\d?)(?: ?(?:st|nd|rd|th))?,? (?P<year>\d{4})")
_DAY_OR_YEAR = re.compile(r"[a-z.]+ \d\d")
_MONTH_OR_YEAR = re.compile(r"(?P<century>\d\d)(?P<year>\d\d)-(?P<number>\d\d)")
_PIECE = re.compile(r"[a-z]+|\d+")
_BEGINS_DATE = re.compile(rf"\d|(?:{ORDINAL}|{'|'.join(MONTH_NUMBERS)})(?![a-z])")
_LONGEST, _MOST_JOINERS, _MOST_PIECES = 120, 8, 20


def read_dates(value: str) -> list[WrittenDate]:
    """Return each date of a text with the parts that it shares; none unless all is certain."""
    text = _PART_OF_PERIOD.sub("", tidy_date(value)).strip(" .,")
    years = _MONTH_OR_YEAR.fullmatch(text)
    if years and years["number"] > years["year"]:
        return []  # "2008-10" may be October, or the years 2008 to 2010
    dates = _split_list(text)
    if len(dates) == 1 and _DAY_OR_YEAR.fullmatch(text):
        # "May 19" may be a day or a year, so only its month is known.
        return [dates[0]._replace(read=replace(dates[0].read, day=0))]

    shared = dates[-1:]
    for earlier in reversed(dates[:-1]):
        shared = _share_parts(earlier, shared)
        if not shared:
            return []
    return shared if all(written.read.is_real() for written in shared) else []


@lru_cache(maxsize=16_384)
def find_dates(phrase: str) -> tuple[WrittenDate, ...]:
    """Return the dates that a phrase may mean, whatever other words it has.

    Of a list, each date takes the parts that it lacks from its neighbours, in whatever order they
    are, and whether or not there is such a day.
    """
    if whole := read_date(phrase):
        return (whole,)
    text = tidy_date(phrase)
    pieces = list(_PIECE.finditer(text))
    found: list[WrittenDate] = []
    done = 0
    for number, piece in enumerate(pieces):
        if piece.start() < done or not _BEGINS_DATE.match(text, piece.start()):
            continue
        for last in reversed(pieces[number : number + _MOST_PIECES]):  # the longest first
            dates = _split_list(text[piece.start() : last.end()])
            # A number alone among other words is more likely an age or a count than a day.
            if any(written.read.month or written.read.year for written in dates):
                found += _fill_gaps(dates)
                done = last.end()
                break
    return tuple(found)


def parse_date(text: str) -> PartialDate:
    """Return what is known of the first date in a phrase; all zero if it has none."""
    dates = [written.read for written in find_dates(text)]
    with_month = [read for read in dates if read.month]
    return next(iter(with_month or dates), PartialDate())


def _split_list(text: str) -> list[WrittenDate]:
    """Return each date of a list as it is written; none unless all of the text is understood."""
    if len(text) > _LONGEST:
        return []
    if day_and_year := _DAY_AND_YEAR.fullmatch(text):  # the end of "March 3-5, 2024"
        return [WrittenDate(PartialDate(int(day_and_year["year"]), 0, int(day_and_year["day"])))]
    if whole := read_date(text):
        return [whole]
    joiners = list(_JOINER.finditer(text))
    if len(joiners) > _MOST_JOINERS:
        return []
    # Words are tried before signs, so that "3/4 to 5/6" is not cut at a stroke.
    for joiner in sorted(joiners, key=lambda found: (found[0] == "/", found[0] == "-")):
        first = read_date(text[: joiner.start()])
        rest = _split_list(text[joiner.end() :]) if first else []
        if first and rest:
            word = _JOINED_BY.get(joiner[0].strip(" ,"), _RANGE)
            return [first, rest[0]._replace(joiner=word), *rest[1:]]
    return []


def _share_parts(first: WrittenDate, rest: list[WrittenDate]) -> list[WrittenDate]:
    """Give all a month or year that is written once. Return none if they are then out of order."""
    own = first.read
    if own.day and not rest[0].read.month:
        rest = [later._replace(read=replace(later.read, month=own.month)) for later in rest]
    following = rest[0].read
    if own.year and not following.year:
        return []

    month = own.month
    if own.day and not month:
        month = following.month
    turns_year = (month, _season_number(first)) > (following.month, _season_number(rest[0]))
    year = own.year
    if following.year and not year:
        year = following.year - 1 if turns_year else following.year

    if (year, month) == (following.year, following.month) and own.day > following.day:
        return []
    if turns_year and not own.year and rest[0].joiner != _RANGE:
        return []  # "December and March 2024" may both be in 2024
    return [first._replace(read=PartialDate(year, month, own.day)), *rest]


def _season_number(written: WrittenDate) -> int:
    return SEASONS.index(written.season) if written.season else 0


def _fill_gaps(dates: list[WrittenDate]) -> list[WrittenDate]:
    filled = []
    for place, written in enumerate(dates):
        # A part that is written once comes after the dates that share it, or else before them.
        nearest = [*dates[place:], *reversed(dates[:place])]
        with_year = next((other for other in nearest if other.read.year), written)
        month = written.read.month
        if written.read.day:
            month = next((other.read.month for other in nearest if other.read.month), 0)
        read = PartialDate(with_year.read.year, month, written.read.day)
        filled.append(written._replace(read=read, short_year=with_year.short_year))
    return filled

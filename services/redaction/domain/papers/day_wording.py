"""The plain words that a paper's copy has in place of a day, or of several. No I/O here.

A day must stay a day: "did not visit on 12 August" is not "did not visit in August". So a day
becomes "a day in August", which can stand wherever the date stood and claims no more than it did.
The words around the date are looked at only to make good English of that.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from shared.text.date_lists import read_dates
from shared.text.numbers import ONES

_REACH = 60  # characters that are looked at on each side of a date
_WORD_BEFORE = re.compile(r"(?<![\w'\u2019])([\w'\u2019]+)([ \xa0\n])\Z")
_ARTICLE = re.compile(r"(?i)the\s+")
_NUMBER_WORDS = dict(enumerate(ONES.split("|"), start=1))

_TO, _OR = " to ", " or "
_LEAD_TO_A_DAY = re.compile(
    r"on|by|before|after|since|until|till|from|to|between|and|or|of|for|dated"
)
_GO_WITH_A_DAY = frozenset({"next", "last", "this"})
"""These go when their day goes: "next Friday, 8 January" is not "next a day in January"."""
_MEASURE_TIME = frozenset({"for", "about", "around", "approximately"})
"""After these "a day" would be read as 24 hours: "booked for a day in August"."""
_LEAVE_OUT_ON = re.compile(
    r"seen|sent|held|visited|received|completed|opened|closed|admitted|discharged|referred"
    r"|signed|attended|died"
)
"""Notes say "seen 12 August". Not every verb will do: "she suggested 12 August"."""

_DETERMINER = re.compile(r"an?|the|this|that|his|her|its|their|our|your|my|\w+['\u2019]s?")
_EVENT = re.compile(
    r"(?i)\s+(?:(?:home|school|police|hospital|court|strategy|child|protection|core|group|case"
    r"|initial|rapid|review|discharge|planning|phone|telephone|medical|multi-agency)\s+)*"
    r"(?:visit|meeting|conference|review|discussion|hearing|appointment|assessment|examination"
    r"|referral|report|letter|email|call|note|entry|record|minutes|plan|decision|order|incident"
    r"|injury|admission|attendance|contact|interview|session|deadline|check|period)s?\b"
)
_NO_NOUN = re.compile(
    r"(?i)\s+(?:the|an?|and|or|but|when|which|that|as|at|in|on|to|by|for|with|is|was|were|has|had"
    r"|will|would|he|she|it|they|we|there)\b|\s*(?:[^\w\s]|\Z)| *[\t\n]"
)
_JOINS_TWO_DATES = re.compile(r"(?i),?\s*(?:and|or|to|until|till|[-\u2013,])\s*(?:on\s+)?")


class Wording(NamedTuple):
    """The ``words`` for the text from ``start`` to a date's end, or none if its label stays."""

    start: int
    words: str


class _Word(NamedTuple):
    """A word in lower case. ``can_go`` says that it may be replaced along with what follows."""

    start: int
    text: str
    can_go: bool


def write_days(
    text: str, start: int, end: int, months: Sequence[str], earlier: tuple[int, int] | None
) -> Wording:
    """Return the words for the day or days at a place. ``months`` has the month of each.

    ``earlier`` is the place of the date before, if that is replaced too.
    """
    before = _find_word_before(text, start)
    if _names_an_event(text, start, end, before):
        return _write_before_noun(text, start, end, months, before)

    first = start
    if before.text in _GO_WITH_A_DAY and before.can_go:
        first = before.start
        before = _find_word_before(text, first)
    needs_on = first < start and not follows_preposition(text, first)

    if len(months) > 1:
        words = _write_several(text, first, text[start:end], months, before)
    elif earlier and _is_second_of_month(text, earlier, (start, end)):
        words = f"another day in {months[0]}"
    else:
        words = f"a {'date' if before.text in _MEASURE_TIME else 'day'} in {months[0]}"

    if before.text == "on" and before.can_go:
        # The offer then stands for the same words as a typed wording does.
        return Wording(before.start, f"on {words}")
    if needs_on or _LEAVE_OUT_ON.fullmatch(before.text):
        return Wording(first, f"on {words}")
    return Wording(first, words)


def follows_preposition(text: str, start: int) -> bool:
    """Return whether a word such as "on" leads to a place, even from the line above."""
    return bool(_LEAD_TO_A_DAY.fullmatch(_find_word_before(text, start).text))


def _find_word_before(text: str, start: int) -> _Word:
    found = _WORD_BEFORE.search(text, max(0, start - _REACH), start)
    if not found:
        return _Word(start, "", can_go=False)
    # A line break may be the end of a heading or a cell, which one replacement must not cross.
    return _Word(found.start(), found[1].lower(), can_go=found[2] != "\n")


def _names_an_event(text: str, start: int, end: int, before: _Word) -> bool:
    """Return whether a date only says which thing is meant, as in "the 12 August visit"."""
    has_article = bool(_ARTICLE.match(text, start))
    if not (has_article or _DETERMINER.fullmatch(before.text)):
        return False
    following = text[end : end + _REACH]
    if following[:1] in {"\t", "\n"}:
        return False
    if _EVENT.match(following):
        return True
    # "On the 12 August staff rang" has a noun after it too, but that begins the clause.
    return has_article and not follows_preposition(text, start) and not _NO_NOUN.match(following)


def _write_before_noun(
    text: str, start: int, end: int, months: Sequence[str], before: _Word
) -> Wording:
    article = _ARTICLE.match(text, start, end)
    if len(months) > 1:
        # "The August period" and "the August visits" would both take in the whole month.
        return Wording(start, "")
    if article:
        return Wording(article.end(), months[0])
    if before.text in {"a", "an"} and before.can_go:
        return Wording(before.start, f"{'an' if months[0][0] in 'AO' else 'a'} {months[0]}")
    return Wording(start, months[0])


def _write_several(
    text: str, start: int, written: str, months: Sequence[str], before: _Word
) -> str:
    """Return the words for a range or a list.

    "For some days" would not do after "from" or "between". An injury between two dates did not
    last for days, and a meeting may be put off from one day to another.
    """
    dates = read_dates(written)
    joiners = [date.joiner for date in dates[1:]]
    is_one_month = len(set(months)) == 1 and all(date.read.day for date in dates)
    is_range = joiners == [_TO]
    has_two_ends = is_range and before.text == "from"

    if is_one_month and _OR not in joiners and not has_two_ends:
        if is_range and text[:start].lower().endswith("night of "):
            return f"a day in {months[0]}"  # "The night of 3/4 August" is one night.
        if _TO not in joiners or (is_range and before.text == "between"):
            return f"{_NUMBER_WORDS[len(dates)]} dates in {months[0]}"
        return f"{'of ' if before.text == 'period' else ''}some days in {months[0]}"

    words, month_before = "", ""
    for date, month in zip(dates, months, strict=True):
        if not date.read.day:
            words += date.joiner + month
        elif month == month_before:
            words += f"{date.joiner}a later day that month"
        else:
            words += f"{date.joiner}a day in {month}"
        month_before = month
    return words


def _is_second_of_month(text: str, earlier: tuple[int, int], place: tuple[int, int]) -> bool:
    """Return whether a day is joined to a different one, as in "3 August and 10 August"."""
    if not _JOINS_TWO_DATES.fullmatch(text, earlier[1], place[0]):
        return False
    first, second = read_dates(text[slice(*earlier)]), read_dates(text[slice(*place)])
    if not (first and second):
        return False
    before, after = first[-1].read, second[0].read
    is_same_month = before.month == after.month and before.year in {0, after.year}
    return is_same_month and before.day not in {0, after.day}

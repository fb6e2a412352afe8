"""Numbers and dates as a voice says them and a transcript writes them down.

"oh double seven double oh nine ..." is a telephone number; "the nineteenth of the first eighty
eight" is a day in January.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator
from datetime import date

from services.redaction.detectors.text.windows import places
from shared.text.date_lists import parse_date
from shared.text.dates import PartialDate
from shared.text.numbers import (
    ONES,
    ORDINAL,
    ORDINAL_WORDS,
    TEENS,
    TENS,
    number_words,
    read_ordinal,
)

_FIGURE = rf"(?:(?:double|triple|treble) )?(?:oh|o|zero|nought|{ONES}|(?<=ble )\d|(?<=ple )\d)(?: (?:hundred|thousand)(?! and))?"
_NUMBER = re.compile(rf"(?:oh|o|zero|nought|0)(?:,? (?:{_FIGURE}|\d)){{5,}}(?![a-z\d])")
_SAID_CODE = re.compile(rf"{_FIGURE}(?:,? {_FIGURE}){{4,}}(?![a-z])")
_COUNTING = "one two three four five six seven eight nine"
_MORE = {"triple": 1, "treble": 1, "hundred": 1, "thousand": 2}  # figures than words
_SHORTEST = 9  # digits of a telephone number
_MONTHS = "|".join(word for word, number in ORDINAL_WORDS.items() if number <= 12)  # noqa: PLR2004
_DAY = re.compile(rf"(?<![a-z])(?:the )?(?P<day>{ORDINAL})$")
_MONTH = re.compile(
    rf" of the (?P<month>{_MONTHS})(?:,? (?P<year>(?:nineteen |twenty |two thousand (?:and )?)?"
    rf"(?:(?:{TENS})(?:[ -](?:{ONES}))?|{TEENS}|(?<=thousand )(?:{ONES})|(?<=and )(?:{ONES}))))?(?![a-z-])"
)
_ORDINAL_ENDS = ("th", "st", "nd", "rd")


def spoken_numbers(low: str) -> Iterator[tuple[int, int]]:
    """Telephone numbers in a text in small letters, digit by digit."""
    done = 0
    for led in ("oh ", "zero ", "nought ", "0 double ", "0 seven "):
        for at in places(low, led):
            if at < done or low[at - 1 : at].isalnum():
                continue
            found = _NUMBER.match(low, at)
            if found:
                said = found.group().split()
                digits = len(said) + sum(_MORE.get(word.strip(","), 0) for word in said)
                if digits >= _SHORTEST:
                    done = found.end()
                    yield found.span()


def spoken_codes(low: str) -> Iterator[tuple[int, int]]:
    """References of five figures and more, said one by one, in a text in small letters."""
    done = 0
    for at in sorted(at for led in ONES.split("|") for at in places(low, led + " ")):
        if at < done or low[at - 1 : at].isalpha():
            continue
        found = _SAID_CODE.match(low, at)
        if found and found.group().replace(",", "") not in _COUNTING:
            done = found.end()
            yield found.span()


def spoken_days(low: str) -> Iterator[tuple[int, int, PartialDate]]:
    """Dates whose month is said as a number, in a text in small letters."""
    for at in places(low, " of the "):
        if not low.endswith(_ORDINAL_ENDS, 0, at):
            continue
        day, month = _DAY.search(low, max(0, at - 20), at), _MONTH.match(low, at)
        if day and month:
            figures = f"{read_ordinal(day['day'])}/{read_ordinal(month['month'])}"
            if year := number_words(month["year"] or ""):
                figures += f"/{year:02}"
            yield day.start(), month.end(), parse_date(figures)


def as_said(day: date) -> Iterator[str]:
    """A date as three numbers in words: "nineteen twelve ninety two"."""
    year = day.year % 100
    for short in {_words(year), "oh " + _words(year)} if year < 10 else {_words(year)}:  # noqa: PLR2004
        yield f"{_words(day.day)} {_words(day.month)} {short}"


def _words(number: int) -> str:
    tens, ones = divmod(number, 10)
    if number < 20 or not ones:  # noqa: PLR2004 - one word
        return _SAID[number]
    return f"{_SAID[tens * 10]} {_SAID[ones]}"


SAID_YEARS = (*TENS.split("|"), "teen", " oh ", " ten", " eleven", " twelve")
"""One of these is in every year that is said."""
_SAID = dict(enumerate(f"zero {ONES} {TEENS}".replace("|", " ").split())) | {
    10 * (at + 2): word
    for at, word in enumerate("twenty thirty forty fifty sixty seventy eighty ninety".split())
}

"""What only a whole table shows of its dates: the order of day and month, and a missing year."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import NamedTuple

from services.redaction.chronology.when import (
    DAY,
    IN_FIGURES,
    MONTH,
    YEAR,
    When,
    find_date,
    in_words,
    read_when,
)
from shared.text.dates import LEAP_YEAR

_YEAR = r"(?<![\d/.-])((?:19|20)\d\d)(?: ?(?:[-/\u2013]|to) ?((?:19|20)?\d\d))?(?![\d/])"
_PERIOD = re.compile(
    r"(?i)(?:(?:autumn|spring|summer|winter|michaelmas|lent|half|term|school|academic|financial|"
    rf"reception|nursery|year|\d\d?)\b\W+){{0,5}}{_YEAR}\W*(?:\(.*\)|(?:\w+ )?(?:term|year))?"
)
_AMERICAN = re.compile(r"[1-9]/\d\d?/\d{4} \d\d?:\d\d(?::\d\d)? [AP]M")
_MONTHS, _HALF_YEAR, _TERM, _SEPTEMBER = 12, 6, 4, 9
_SLIP = 5  # dates in one order beside which one in the other is taken for a slip


class Order(NamedTuple):
    """Whether the month comes first, and whether a date that fits both orders is a guess."""

    month_first: bool = False
    doubted: bool = False


def decide_order(heading: str, cells: Iterable[str]) -> Order:
    """By the dates that can be read in one order only, and by a heading such as "mm/dd/yy"."""
    months, days, american = int(bool(re.search(r"(?i)(?<!y\W)\bmm\W?dd", heading))), 0, False
    for text in set(cells):
        if found := IN_FIGURES.search(text):
            first, second = int(found[1]), int(found[3])
            months += first <= _MONTHS < second
            days += second <= _MONTHS < first
            american = american or bool(_AMERICAN.match(text))
    return Order(months > days, _SLIP * months > days or (american and not days))


def fits_both_orders(text: str) -> bool:
    """Whether a date in figures is another valid date with day and month swapped."""
    found = IN_FIGURES.search(text)
    numbers = {int(found[1]), int(found[3])} if found else set()
    return len(numbers) > 1 and max(numbers) <= _MONTHS


def is_period(text: str) -> bool:
    """Whether a text only names a year, a school year, a term or a month."""
    when = read_when(text)
    return bool(_PERIOD.fullmatch(text)) or (0 < len(when.start) < DAY and not when.remark)


@dataclass(slots=True)
class Period:
    """The ISO year, month or day that ``line`` lends to the dates below it, in their order.

    A ``school_year`` runs from September. ``guessed`` says that the year is not certain.
    """

    line: int
    start: str
    school_year: bool = False
    guessed: bool = False
    _month: int = 0
    _direction: int = 0
    _turns: int = 0

    def complete_date(self, said: str) -> tuple[When, bool]:
        """A date that leaves out its year, or its month too, and whether the year is a guess."""
        whole_month = len(self.start) == MONTH and not self.guessed
        day_only = re.fullmatch(r"(?i)\D{0,12}\d\d?(?:st|nd|rd|th)?", said)
        month = int(read_when(said, LEAP_YEAR).start[YEAR + 1 : MONTH] or 0)
        if not month:
            whole = f"{said} {in_words(self.start)}" if whole_month and day_only else ""
            return read_when(whole), False
        turns, guessed = self._count_new_years(month)
        return read_when(said, int(self.start[:YEAR]) + turns), guessed or self.guessed

    def _count_new_years(self, month: int) -> tuple[int, bool]:
        if self.school_year:
            return int(month < _SEPTEMBER), True
        first = int(self.start[YEAR + 1 : MONTH] or 0)
        step, self._month = month - (self._month or first or month), month
        if abs(step) < _HALF_YEAR or step * self._direction > 0:
            self.guessed |= step * self._direction < 0
            self._direction = self._direction or step
        elif self._direction or (first and (step < 0 or step > _MONTHS - _TERM)):
            self._turns += 1 if step < 0 else -1
        else:
            self.guessed |= step < 0
        return self._turns, bool(self._turns) or month < first


def read_period(line: int, title: str) -> Period | None:
    """The period that a title names; None if it has no year, several, or that of a birth."""
    when = read_when(title)
    if when.start and not when.remark and not when.end:
        return Period(line, when.start)
    years = re.findall(_YEAR, title)
    if len(years) != 1 or re.search(r"(?i)\b(?:born|birth|d\.?o\.?b|b\.)", title):
        return None
    first, last = years[0]
    if len(find_date(title).start) == DAY or not str(int(first) + 1).endswith(last):
        return None
    autumn = re.search(r"(?i)autumn|winter|michaelmas", title) and not last
    if autumn:
        return Period(line, first, guessed=not is_period(title), _month=_SEPTEMBER, _direction=1)
    return Period(line, first, school_year=bool(last), guessed=not is_period(title))

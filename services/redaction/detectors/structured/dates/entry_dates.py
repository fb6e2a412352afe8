"""Whether a date heads one entry of a log or of a table, among others.

Such a date says when the entry was made or its event happened, whatever the entry then mentions.
"""

import re
from datetime import date

from shared.text.dates import read_date

_REACH = 3000  # characters in which other entries are looked for
_LONGEST_DATE = 40  # characters
_MOST_WORDS = 4  # "Monday 3 March 2026"
_BULLETS = " *-\u2022"
_BEFORE_DATE = re.compile(r"\W*(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*\W+)?")
_DATE_HEADING = re.compile(r"(?i)(?:event |entry )?date(?: of (?:event|entry)|\W+(?:and )?time)?")


def heads_an_entry(text: str, start: int, end: int) -> bool:
    """Return whether a date opens a line or cell where other rows have "Date" or a recent day.

    A birth may open a line too, but is years from the days around it.
    """
    above, _, before = text[max(0, start - _REACH) : start].rpartition("\n")
    after, _, below = text[end : end + _REACH].partition("\n")
    if not _BEFORE_DATE.fullmatch(before.rpartition("\t")[2]) or not any(map(str.isalpha, after)):
        return False
    own = _read_opening_day(text[start:end])
    if own is None:
        return False

    column = before.count("\t")
    rows = (line.split("\t") for line in (*above.splitlines(), *below.splitlines()))
    for cells in (row for row in rows if len(row) > column):
        cell = cells[column]
        if len(cells) > 1 and _DATE_HEADING.fullmatch(cell):
            return True
        other = _read_opening_day(cell)
        if other and other != own and abs(other.year - own.year) <= 1:
            return True
    return False


def _read_opening_day(text: str) -> date | None:
    """Return the day with which a line or cell begins."""
    words = text.lstrip(_BULLETS)[:_LONGEST_DATE].split()
    for count in range(1, _MOST_WORDS + 1):
        found = read_date(" ".join(words[:count]).rstrip(":,"))
        if found and (day := found.read.exact()):
            return day
    return None

"""Dates that have a day, a month and a year, and that are no piece of a longer number.

Rules that look for numbers ask here, so that they take no such date, and no part of one.
"""

import re
from datetime import date

from services.redaction.domain.dates.birth_dates import list_days, mirrors_birth
from shared.text.date_names import SHORT_MONTH

_REACH = len("30 September 2025")
_MONTH = rf"(?i:{SHORT_MONTH})[A-Za-z]{{0,6}}"
_YEAR = r"(?:19|20)\d\d"
# A hyphen joins a date to a longer number, unless another date stands beyond it.
_BEGINS = r"(?<![\w/])(?<!\d\.)(?:(?<!-)|(?<=[/.]\d\d-)|(?<=[/.]\d{4}-))"
_ENDS = r"(?![\w/]|\.\d|-(?!\d\d?[/.]\d))"
_WHOLE_DATE = re.compile(
    rf"{_BEGINS}(?:"
    rf"\d\d?(?P<sign>[/.-])(?:\d\d?|{_MONTH})(?P=sign)(?:{_YEAR}|\d\d)"
    rf"|{_YEAR}(?P<iso_sign>[/.-])\d\d?(?P=iso_sign)\d\d?"
    rf"|\d\d?(?:st|nd|rd|th)? ?{_MONTH} ?{_YEAR}"
    rf"|{_MONTH} \d\d?(?:st|nd|rd|th)?, {_YEAR}"
    rf"){_ENDS}"
)


def match_whole_date(text: str, start: int) -> str:
    """Return the whole date that begins at ``start``, or "" if none does."""
    found = _WHOLE_DATE.match(text, start)
    return found[0] if found and list_days(found[0]) else ""


def is_of_another_date(text: str, start: int, end: int, born: date) -> bool:
    """Return whether figures that read as a birth belong to a whole date that is another day.

    "12/02/2026" ends in a birth on 2 February 2026, and "20/2/2026" has the same figures.
    """
    for found in _WHOLE_DATE.finditer(text, max(0, start - _REACH), end + 2 * _REACH):
        days = list_days(found[0]) if found.start() < end and start < found.end() else []
        if days and born not in days and not mirrors_birth(found[0], [born]):
            return True
    return False

"""Finds a date of birth in a date that is written in figures, with day and month either way round.

"05/04/2019" is read as 5 April, but an American system means 4 May by it. The verifier stops a
copy that shows either reading of a birth.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from datetime import date

_FIGURES = re.compile(r"(?<!\d)(?=(\d{1,4})\W+(\d{1,2})\W+(\d{1,4})(?!\d))")
_WHOLE_YEAR = 4  # digits


def mirrors_birth(written: str, births: Collection[date]) -> bool:
    """Return whether the figures in a written date can be read as one of the births."""
    for first, middle, last in _FIGURES.findall(written) if births else ():
        if len(first) == _WHOLE_YEAR:
            year, day_and_month = int(first), {int(middle), int(last)}
        else:
            year, day_and_month = int(last), {int(first), int(middle)}
        for birth in births:
            if year in {birth.year, birth.year % 100} and day_and_month == {birth.day, birth.month}:
                return True
    return False

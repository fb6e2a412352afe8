"""Ages as people write them, and dates as spreadsheets keep them."""

import re
from datetime import date

from shared.text.numbers import ONES, ORDINAL, TEENS, TENS, number_words, read_ordinal

_EXCEL_EPOCH = date(1899, 12, 30)
_ORDINAL = re.compile(rf"\b(?:{ORDINAL})\b")
_NUMBER_WORD = re.compile(f"zero|{ONES}|{TEENS}|{TENS}")


def excel_serial(on: date) -> int:
    """The number a spreadsheet keeps for a date."""
    return (on - _EXCEL_EPOCH).days


_PARTS = (
    (re.compile(r"\d ?(?:years?|yrs?|y)(?![a-z])|years?\b|birthday|\by/?o\b"), 1),
    (re.compile(r"\d\+\d|gestation|pregnan"), 5200),
    (re.compile(r"/12(?!\d)|months?|mths?|\bmos?\b|\d ?m(?![a-z])"), 12),
    (re.compile(r"/52(?!\d)|weeks?|wks?|\d ?w(?![a-z])"), 52),
    (re.compile(r"/7(?!\d)|\bdays?\b|\d days?"), 365),
    (re.compile(r"hours?|hrs?\b"), 8760),
)
_DECADES = {"teens": 15, "twenties": 25, "thirties": 35, "forties": 45, "fifties": 55}
_DECADES |= {"sixties": 65, "seventies": 75, "eighties": 85, "nineties": 95}


def parse_age(text: str) -> float | None:
    """Years of age in ``text``; months, weeks and days count as parts of a year.

    Weeks of gestation are no age yet and read as nought; a decade ("thirties") as its middle.
    """
    low = text.lower()
    value = _counted(low)
    if value is None:
        return None
    return next((value / part for sign, part in _PARTS if sign.search(low)), value)


def _counted(low: str) -> float | None:
    if number := re.search(r"\d{1,3}(?:\.\d)?", low):
        return float(number.group())
    found = re.findall(r"[a-z]+", low)
    if decade := next((_DECADES[w] for w in found if w in _DECADES), None):
        return float(decade)
    if ordinals := _ORDINAL.findall(low):
        return float(max(map(read_ordinal, ordinals)))
    known = [word for word in found if _NUMBER_WORD.fullmatch(word)]
    spelled = number_words(" ".join(known)) if known else None
    return None if spelled is None else float(spelled)

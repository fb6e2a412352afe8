"""Registered dates of birth, wherever they stand and whatever stands against them.

The reader of dates in general must leave clauses, versions and references alone, and so asks for
space round a date. A day that the register holds needs no such care: "Okafor/4.5.19",
"x,May 4th, 2019" and "scan_04May19.pdf" are that day.
"""
# ruff: noqa: E501 - a pattern is easier to check on one line

import re
from collections.abc import Iterator
from datetime import date

import ahocorasick

from services.redaction.detectors.structured.dates.date_parser import MONTH_BUT_MAY, Births
from services.redaction.detectors.structured.dates.whole_dates import is_of_another_date
from services.redaction.detectors.text import windows
from services.redaction.detectors.text.spoken_numbers import SAID_YEARS, as_said
from services.redaction.domain.dates.birth_dates import list_days
from services.redaction.domain.dates.parsing import excel_serial
from services.redaction.domain.register.entries import Register

Mention = tuple[int, int, date]
"""Where a day stands in the text, and which it is."""

_MONTH = f"(?i:may|{MONTH_BUT_MAY})"
_GAP = r"[ \n,./_'-]{0,3}"
_YEAR = r"(?P<year>(?:19|20)[0-9]{2}|[0-9]{2})(?![0-9]|:[0-9])"
_FROM_DAY = re.compile(
    r"(?P<day>[0-9]{1,2})(?:"
    rf"(?i:st|nd|rd|th)?(?:(?: of)?{_GAP}(?P<named>{_MONTH}){_GAP}|(?P<led>,?[ _]{{1,2}}(?=(?:19|20)[0-9]{{2}})))"
    r"| ?[.,/|lI!_-] ?(?P<month>[0-9]{1,2}) ?[.,/|lI!_-] ?|:(?P<timed>[0-9]{1,2}):(?=[0-9]{4})|(?P<joined>[0-9]{2})"
    rf"){_YEAR}"
)
_MONTH_BEFORE = re.compile(rf"(?<![a-z])({_MONTH})[.]?[ \n_-]?\Z")
_IN_A_NUMBER = re.compile(r"[0-9][./-]\Z")
_GOES_ON = re.compile(r"[./-][0-9]")
_LONGEST_MONTH = 12


def births_of(register: Register) -> Births:
    """The days of birth that a register holds, made ready to be looked for."""
    days: dict[date, list[str]] = {}
    for entry in register.entries:
        if entry.dob:
            days.setdefault(entry.dob, []).append(entry.label)
    plain = {
        form: born
        for born in days
        for form in (f"{born:%d%m%Y}", f"{born:%Y%m%d}", f"{born:%d%m%y}", str(excel_serial(born)))
    }
    said = ahocorasick.Automaton()
    for born in days:
        for words in as_said(born):
            said.add_word(words, (len(words), born))
    said.make_automaton()
    return Births(days, plain, said)


def written_births(text: str, births: Births) -> Iterator[Mention]:
    """Registered births in figures, or in figures and a month's name."""
    for found in windows.from_first(_FROM_DAY, text) if births.days else ():
        start, end = found.span()
        named, figures = found["named"], found["month"] or found["timed"] or found["joined"]
        if found["led"] and (
            led := _MONTH_BEFORE.search(text, max(0, start - _LONGEST_MONTH), start)
        ):
            start, named = led.start(), led[1]
        if not named and not (figures and _stands_apart(text, start, end)):
            continue
        for day in list_days(f"{found['day']}/{named or figures}/{found['year']}"):
            if day in births.days and not is_of_another_date(text, start, end, day):
                yield start, end, day


def _stands_apart(text: str, start: int, end: int) -> bool:
    """Whether three numbers are not the middle of more: "1.4.5.19" is a version."""
    return not (_IN_A_NUMBER.search(text, max(0, start - 2), start) or _GOES_ON.match(text, end))


def said_births(low: str, births: Births) -> Iterator[Mention]:
    """Registered births that a voice read out ("nineteen twelve ninety two")."""
    if births.days and any(word in low for word in SAID_YEARS):
        for last, (size, born) in births.said.iter(low):
            yield last + 1 - size, last + 1, born

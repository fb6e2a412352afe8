"""Telephone numbers without an area code, which only their sentence gives away."""

import re
from collections.abc import Iterator

from services.redaction.detectors.structured.identifiers.labelled_values import before, is_counted
from services.redaction.domain.spans import Category

# Three pairs that can be a day, a month and a year are a date.
_IN_PAIRS = r"(?!(?:2\d|3[01]) (?:0[1-9]|1[0-2]))[2-9]\d \d\d \d\d"
_NUMBER = rf"(?:[2-9]\d\d ?\d{{3}}|{_IN_PAIRS})(?!\w|[ ]?\d|[/.,:-]\d)"
_OWN_NUMBER = re.compile(rf"(?<![^\s(]){_NUMBER}")
_ANOTHER = re.compile(rf"(?:,? or(?: on)?|,) (?P<number>{_NUMBER})")
_RING = r"(?i:\b(?:r[iau]ng|ringing|(?:call|text|contact|dial|reach)(?:ed|ing)?|(?:tele)?phon(?:e|ed|ing)))"  # noqa: E501
_WHOM = r"(?:[A-Z][\w'.-]*|me|us|him|her|them|back|mum|dad)"
_TOLD_TO_RING = re.compile(
    rf"{_RING}(?:(?: (?:Mrs?\.|Dr\.|[\w'(),-]+)){{0,6}} (?i:on|at) |(?: {_WHOM}){{0,3}}[,:]? \(?)\Z"
)
_CALLED_A_NUMBER = re.compile(r"(?i)\bnumber (?:is|was|as):? \Z")
_EXTENSION = re.compile(r"(?i),? \(?(?:x|ext(?:n|ension)?[.:]? ?)\d{2,5}\b")
_REACH = 70  # characters


def is_to_be_rung(text: str, start: int) -> bool:
    """Return whether the words before some figures say that they are a telephone number."""
    lead = max(0, start - _REACH)
    if _CALLED_A_NUMBER.search(text, lead, start):
        return True
    cue = before(text, start)
    if cue and any(rule.category is Category.PHONE and rule.is_clear for rule in cue.rules):
        return True
    # "Contact" or "Call" alone may head a row of counts.
    told = _TOLD_TO_RING.search(text, lead, start)
    return told is not None and len(told[0].split()) > 1


def find_local_numbers(text: str) -> Iterator[tuple[int, int]]:
    """Yield each six-figure number that somebody is to ring, or that has an extension."""
    for number in _OWN_NUMBER.finditer(text):
        start, end = number.span()
        is_told = _TOLD_TO_RING.search(text, max(0, start - _REACH), start)
        if _EXTENSION.match(text, end) or (is_told and not is_counted(text, end)):
            yield start, end
            while another := _ANOTHER.match(text, end):
                yield another.span("number")
                end = another.end()

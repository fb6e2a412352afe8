"""Words that are names too, where the word beside them settles that nobody is meant: days, looks."""
# ruff: noqa: E501 - running lists

import re

from services.redaction.detectors.wordlist import words
from shared.text.date_names import month_number

WEEKDAYS = words("monday tuesday wednesday thursday friday saturday sunday")
_BEFORE_DAY = words(
    """on every each last next this by until till til since a an the before after around late early
    most some any all one other from of through bank easter palm mothering good black same"""
)
_AFTER_DAY = words(
    """morning mornings afternoon evening night nights nite lunch lunchtime breakfast dinner tea best
    school roast service league papers paper market club contact session visit night's at after before
    around about then maybe or to till until through last next onwards coming if when because only also
    gone am pm first 1st the"""
)


_LOOKS = words("eyes eye hair beard complexion colour build coat")
_HUES = words(
    "amber auburn black blue brown fair ginger gold gray green grey hazel jade olive red rusty sandy silver slim small tall violet white"
)


def never_name(form: str, prior: str, then: str, *, acts: bool = False) -> bool:
    """Whether it is the day ("every Sunday"), a look ("Eyes: hazel") or a label ("Tel 0113").

    ``acts``: a verb follows, so that a time before it heads an entry ("23:25 - tuesday asked").
    """
    if form == "tel":  # what a Terry is called, and what stands before a number
        return then[:1].isdigit() or then in {"no", "number"}
    if form not in WEEKDAYS:
        return form in _HUES and prior in _LOOKS
    beside = prior in WEEKDAYS or then in WEEKDAYS or then[:1].isdigit()
    beside = beside or (prior[-1:].isdigit() and not acts)
    return beside or prior in _BEFORE_DAY or then in _AFTER_DAY


_IN_MONTH = re.compile(
    r"(?i)(?:\d(?:st|nd|rd|th)?(?: of)?|\b(?:in|by|since|until|till|during|early|late|mid|last|next|end of))[ -]\Z"
)
_ON_DAY = re.compile(r"(?i)\b(?:on|by|since|until|till|last|next|that|one|every) \Z")


def is_when(text: str, start: int, end: int) -> bool:
    """Whether a month or a day stands here as a time: "in June", "4 May", "on Sunday"."""
    word = text[start:end]
    lead = _ON_DAY if word.lower() in WEEKDAYS else _IN_MONTH if month_number(word) else None
    return lead is not None and lead.search(text, max(0, start - 9), start) is not None

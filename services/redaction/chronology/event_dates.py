"""Which of the dates in a line is its event's, where another is a birth.

A recipient's event is dated from the words of her own copy, so it is never dated more finely.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from services.redaction.chronology.dating import Dating
from services.redaction.chronology.when import (
    IN_TEXT,
    MONTH,
    When,
    find_date,
    normalise_date,
    read_when,
)
from services.redaction.detectors.structured.dates.birth_cues import (
    Cue,
    follows_label_of_birth,
    read_cue,
)
from services.redaction.detectors.structured.dates.births_after_names import is_description
from services.redaction.detectors.text.folding import lowered
from services.redaction.domain.dates.birth_dates import BIRTH

_DATE_OR_LABEL = re.compile(rf"\[(?:date|Day 0|Year \d|birthday|due date)[^\]]*\]|{IN_TEXT}")
_OPENS_LINE = re.compile(r"(?i)\W*(?:on )?")
_TELLS_OF_BIRTH = re.compile(r"(?i)\b(?:on|born) (?:the )?\Z")


class _Mention(NamedTuple):
    """A date in a line, or its label. One that ``is_birth`` may only say who somebody is."""

    words: str
    before: str
    is_birth: bool


class CopiedDate(NamedTuple):
    """An ISO date, or "" for none. A ``hidden`` one is in the line, but its reader lacks it."""

    iso: str = ""
    birth: bool = False
    hidden: bool = False


def find_event_date(text: str) -> When:
    """Return the date of the event that a line tells of; nothing if it has none."""
    mentions, low = [], lowered(text)
    for found in re.finditer(IN_TEXT, text):
        if find_date(found[0]).start:
            is_birth = read_cue(text, low, *found.span()) is Cue.BIRTH
            mentions.append(_Mention(found[0], text[: found.start()], is_birth))
    chosen = _choose(mentions)
    return find_date(chosen.words) if chosen else When()


def read_copied_date(text: str, iso: str, dating: Dating, *, is_date_cell: bool) -> CopiedDate:
    """Return what a copy's words tell of an event that the original dates as ``iso``."""
    mentions = _list_mentions(text)
    if not mentions:
        return CopiedDate(iso, birth=True)  # whether its reader has it is left to the policy
    chosen = mentions[0] if is_date_cell else _choose(mentions)
    if not is_date_cell:
        # The original's date may be a later one, from the column for the day of recording.
        same = (date for date in mentions if not date.is_birth and _read(date, iso, dating) == iso)
        chosen = next(same, chosen)
    if chosen is None:
        return CopiedDate()

    told, is_called_birth = _read(chosen, iso, dating), chosen.words.startswith(f"[{BIRTH}")
    if told:
        is_same_day = is_called_birth and iso.startswith(told)
        return CopiedDate(iso if is_same_day else told, birth=is_called_birth)
    is_swapped = iso in dating.swapped_births or iso in dating.swapped_births.values()
    if chosen is mentions[0] and (is_called_birth or is_swapped):
        return CopiedDate(iso, birth=True)
    return CopiedDate(hidden=True)


def read_copied_end(text: str, iso: str, dating: Dating) -> str:
    """Return what a copy's words tell of the end of a period, which is their last date."""
    mentions = _list_mentions(text)
    return _read(mentions[-1], iso, dating) if mentions else ""


def _list_mentions(text: str) -> list[_Mention]:
    mentions = []
    for found in _DATE_OR_LABEL.finditer(text):
        words, before = found[0], text[: found.start()]
        if words.startswith("[") or find_date(words).start:
            mentions.append(_Mention(words, before, _may_say_who(words, before)))
    return mentions


def _may_say_who(words: str, before: str) -> bool:
    """Return whether a label is a birth's, or stands where somebody's birth would."""
    _, last_label, gap = before.rpartition("]")
    if words == "[date]" and last_label and is_description(gap):
        return True
    is_inexact = words.startswith(("[date]", "[date:"))
    return words.startswith(f"[{BIRTH}") or (is_inexact and follows_label_of_birth(gap))


def _choose(mentions: Sequence[_Mention]) -> _Mention | None:
    """Return the date that opens the line, else the first that is no birth, else a birth's own."""
    for mention in mentions:
        if not mention.is_birth or _OPENS_LINE.fullmatch(mention.before):
            return mention
    return next((birth for birth in mentions if _TELLS_OF_BIRTH.search(birth.before)), None)


def _read(mention: _Mention, iso: str, dating: Dating) -> str:
    """Return the ISO day or month that a date or a label gives, or "" if it gives neither."""
    words = mention.words
    if words.startswith("[Day 0"):
        days = dating.read(words)
        return days[0].isoformat() if days else ""
    if words.startswith("["):
        return find_date(words).start[:MONTH]
    # Only the original's table shows whether months come first.
    is_month_first = read_when(normalise_date(words, month_first=True)).start == iso
    return iso if is_month_first else find_date(words).start

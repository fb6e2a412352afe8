"""Turns everything detectors proposed into one row of spans that do not overlap.

The longest proposal wins where two cover the same place, and the register wins at equal length;
what most recipients may read (a trait, a relationship, an event, an age) yields to the register,
and like a date to what a person added and to a registered number. A registered number is never cut
in two by a finding that takes only a part of it.
What a beaten proposal covered beyond the winner is never lost: the remainder stays as a span of its
own, so the union of all proposals is covered afterwards.
"""

import re
from bisect import bisect_left, insort
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from operator import itemgetter
from typing import Any

from services.redaction.domain.dates.birth_dates import UNCLEAR
from services.redaction.domain.detection.found_names import BY_CASE
from services.redaction.domain.spans import (
    BY_HAND,
    BY_NUMBER,
    BY_SENDER,
    BY_VERIFIER,
    SPREAD,
    Category,
    Span,
)
from shared.text.identifiers import ACCESS_CODE

DROP_BELOW = 0.3
LISTED = 0.1
"""The confidence of words that may be a name, and are listed for a person but not proposed."""
_PREFIX = 2  # "O'" before a surname, no more
# A comma or capitals show which is the surname. Without either, a third word may be the surname.
_SURNAME_FIRST = re.compile(r"[^,]+, ?[^,]+|[^a-z,]{2,} [^,]*[a-z][^,]*")
_SPACE = re.compile(" ")
_MIDDLE_NAMES = re.compile(r"(?: [^\s,]+){1,3}")
PEOPLE = frozenset((Category.PERSON, Category.STAFF))
DETAILS = frozenset((Category.TRAIT, Category.RELATIONSHIP, Category.EVENT, Category.POSSIBLE_NAME))
"""The kinds that professionals read as written."""
_READABLE = DETAILS | {Category.AGE}
READ_BY_SOME = _READABLE | {Category.DATE}
"""Marks of these kinds hide nothing from some audiences, unless a person made them."""
_NUMBERS = frozenset((
    Category.PHONE, Category.HEALTH_NUMBER, Category.EDUCATION_NUMBER, Category.STATE_NUMBER,
    Category.POLICE_NUMBER, Category.COURT_NUMBER, Category.CASE_NUMBER, Category.VEHICLE,
    Category.FINANCIAL, Category.DEVICE, Category.POSTCODE,
))  # fmt: skip
_START = itemgetter(0)
_SURELY_A_DATE = 0.925  # just under an announced birth
_Rank = Callable[[Span], tuple[Any, ...]]
SURE = 0.5  # a doubtful register match does not outrank a firm finding of another kind


def resolve(spans: Iterable[Span], text: str, threshold: float = DROP_BELOW) -> list[Span]:
    """Sorted spans that do not overlap and cover whatever any proposal at the threshold covered.

    Remainders that hold no letter or digit are dropped: they give nothing away.
    """
    kept: list[Span] = []
    for group in _groups([s for s in spans if s.confidence >= threshold and s.end > s.start]):
        kept.extend(group if len(group) == 1 else _settle(group, text))
    return kept


def moved(span: Span, start: int, end: int) -> Span:
    """The same finding over another range."""
    if start == span.start and end == span.end:
        return span
    return type(span)(
        start, end, span.category, span.label, span.reason, span.detector, span.confidence,
        span.entry,
    )  # fmt: skip


def registered_people(spans: Iterable[Span]) -> tuple[dict[int, Span], dict[int, Span]]:
    """The register's mentions of people, by where they start and by where they end."""
    held = [s for s in spans if s.detector == "register" and s.category in PEOPLE]
    return {s.start: s for s in held}, {s.end: s for s in held}


def adopt(spans: Iterable[Span], text: str = "") -> list[Span]:
    """Gives a rule's longer name to the registered person who holds both of its ends.

    "Mary-Anne MacDonald", found by rule, is the registered Mary Ann McDonald when the register
    claims its first and its last word for her. A surname alone proves nothing: that may be kin.
    A doubtful match of the register is as sure as the rule that finds a person in the same place.
    Where ``text`` has the surname first, middle names come after the two ends.
    """
    every = list(spans)
    starts, ends = registered_people(every)
    adopted = []
    for span in every:
        first, last = starts.get(span.start), ends.get(span.end)
        if _is_guessed_owner(span, first):
            continue
        if span.category not in PEOPLE:
            adopted.append(span)
        elif last:
            adopted.append(_adopted(span, first, last))
        elif match := _find_match_before_middle_names(text, span, ends):
            adopted.append(type(span)._make(match._replace(end=span.end)))
        else:
            adopted.append(span)
    return adopted


def _find_match_before_middle_names(text: str, span: Span, ends: dict[int, Span]) -> Span | None:
    """Return the registered "SURNAME, Given" to which a name adds more words on the same line."""
    for space in _SPACE.finditer(text, span.start, span.end):
        match = ends.get(space.start())
        if not match or not match.entry or match.start > span.start:
            continue
        # In the list "Mrs Brannigan, Jayden Smith", the rule's name has none of the surname.
        has_surname = " " in text[span.start : match.end] or "," in text[span.start : match.end]
        is_turned = _SURNAME_FIRST.fullmatch(text, match.start, match.end)
        if has_surname and is_turned and _MIDDLE_NAMES.fullmatch(text, match.end, span.end):
            return match
    return None


def _is_guessed_owner(span: Span, person: Span | None) -> bool:
    """Whether a weak guess at a place is a registered name with its "'s"."""
    is_guess = span.category is Category.PLACE and span.confidence < SURE
    return (
        is_guess and person is not None and person.confidence >= SURE and span.end == person.end + 2
    )


def _adopted(span: Span, first: Span | None, last: Span) -> Span:
    if span.start > last.start:
        return span
    if span.start == last.start:
        firm = last.entry and span.confidence > last.confidence
        return last._replace(confidence=span.confidence) if firm else span
    owner: Span | None = None
    if first is not None and (first.label == last.label or not last.entry):
        owner = first
    elif last.start - span.start <= _PREFIX:
        owner = last
    if owner is None:
        return span
    sure = max(owner.confidence, min(span.confidence, 0.9))
    return type(span)._make(owner._replace(start=span.start, end=span.end, confidence=sure))


def _groups(spans: Iterable[Span]) -> Iterator[list[Span]]:
    """Spans in order, those that touch one another together."""
    group: list[Span] = []
    stop = 0
    for span in sorted(spans, key=_START):
        start, end = span[:2]
        if start >= stop and group:
            yield group
            group = []
        group.append(span)
        if end > stop or len(group) == 1:
            stop = end
    if group:
        yield group


def _settle(group: list[Span], text: str) -> list[Span]:
    found_by = {span.detector for span in group}
    if BY_SENDER in found_by and len(found_by) > 1:
        return _settle_around_sender(group, text)
    numbers = [span for span in group if span.detector == "register" and span.category in _NUMBERS]
    rank = _choose_rank(group, found_by, has_numbers=bool(numbers))
    best = min(group, key=rank)
    if best.start == group[0].start and all(span.end <= best.end for span in group):
        return [best]  # it covers all the others
    taken: list[tuple[int, int]] = []
    kept: list[Span] = []
    ranked = sorted(group, key=rank)
    if BY_HAND not in found_by:
        for span in numbers:
            first = next(one for one in ranked if one.start < span.end and span.start < one.end)
            if span.start < first.start or first.end < span.end:
                ranked.remove(span)
                ranked.insert(ranked.index(first), span)
    for span in ranked:
        for start, end in _free(span.start, span.end, taken):
            whole = (start, end) == (span.start, span.end)
            piece = span if whole else _trim(span, start, end, text)
            if piece is not None:
                kept.append(piece)
                insort(taken, (piece.start, piece.end))
    return sorted(kept, key=_START)


def _choose_rank(group: list[Span], found_by: set[str], *, has_numbers: bool) -> _Rank:
    """Return the order in which the spans of a group get their places."""
    held = _held_first if "register" in found_by else _rank
    is_added = has_numbers or found_by & {BY_HAND, BY_VERIFIER, BY_NUMBER, BY_CASE, *SPREAD}
    rank: _Rank = _added_first if is_added else held
    if any(span.category is Category.DATE_OF_BIRTH for span in group):
        rank = partial(_rank_dates_last, rank)
    if any(span.category is Category.POSSIBLE_NAME for span in group):
        rank = partial(_rank_possible_names_last, rank)
    return rank


def _rank_dates_last(rank: _Rank, span: Span) -> tuple[bool, tuple[Any, ...]]:
    """An ordinary date, which a reviewer reads, never hides what may be a birth."""
    if span.label == UNCLEAR:
        # It is surely a date, and no reference. Only whether it is a birth is in doubt.
        span = span._replace(confidence=_SURELY_A_DATE)
    return span.category is Category.DATE and span.detector != BY_HAND, rank(span)


def _rank_possible_names_last(rank: _Rank, span: Span) -> tuple[int, tuple[Any, ...]]:
    """A possible name yields to whatever professionals lose, and not to what relatives read."""
    if span.category is Category.POSSIBLE_NAME and span.detector != BY_HAND:
        return 1, rank(span)
    is_read_by_more = span.category in DETAILS and span.detector != BY_HAND
    return (2 if is_read_by_more else 0), rank(span)


def _settle_around_sender(group: list[Span], text: str) -> list[Span]:
    """What the sender hid stays whole: a label or a date inside it would say what it is about."""
    kept = resolve((span for span in group if span.detector == BY_SENDER), text, 0.0)
    taken = [span[:2] for span in kept]
    for span in resolve((span for span in group if span.detector != BY_SENDER), text, 0.0):
        pieces = (_trim(span, *free, text) for free in _free(span.start, span.end, taken))
        kept += filter(None, pieces)
    return sorted(kept, key=_START)


def _rank(span: Span) -> tuple[int, bool, bool, float, int]:
    return (
        span.start - span.end,
        # A password that is somebody's name would be given away by that person's label.
        span.label != ACCESS_CODE.label,
        span.detector != "register" or span.confidence < SURE,
        -span.confidence,
        span.start,
    )


def _held_first(span: Span) -> tuple[bool, tuple[int, bool, bool, float, int]]:
    """A longer finding that most recipients may read never hides a registered value."""
    return span.category in _READABLE, _rank(span)


def _added_first(span: Span) -> tuple[bool, tuple[int, bool, bool, float, int]]:
    """Nor does one that anybody may read hide what a person or the verifier added, or a number."""
    return span.category in READ_BY_SOME and span.detector != BY_HAND, _rank(span)


def _free(start: int, end: int, taken: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """The parts of a range that nothing has taken yet."""
    at = max(0, bisect_left(taken, (start, start)) - 1)
    free, here = [], start
    for begin, stop in taken[at:]:
        if begin >= end:
            break
        if stop <= here:
            continue
        if begin > here:
            free.append((here, begin))
        here = max(here, stop)
    if here < end:
        free.append((here, end))
    return free


def _trim(span: Span, start: int, end: int, text: str) -> Span | None:
    while start < end and not text[start].isalnum():
        start += 1
    while end > start and not text[end - 1].isalnum():
        end -= 1
    return moved(span, start, end) if end > start else None

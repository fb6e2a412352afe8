"""Notes that stand in an edition's text for words that it cannot vouch for."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading import Reading
from services.redaction.domain.recognised import list_guesses, overlaps
from services.redaction.domain.spans import Replacement

HANDWRITING, UNCLEAR, PARTLY_HIDDEN = "[handwriting]", "[unclear]", "[partly hidden]"


def find_note(reading: Reading, start: int, end: int) -> str:
    """The note for a range of the text that recognition only guessed; else an empty string."""
    if overlaps(reading.handwritten, start, end):
        return HANDWRITING
    return UNCLEAR if overlaps(reading.doubtful, start, end) else ""


def replace_guesses(reading: Reading, replacements: Sequence[Replacement]) -> Sequence[Replacement]:
    """The replacements, and a note for each guess between them: one for a run of handwriting."""
    notes: list[Replacement] = []
    for start, end in _subtract(list_guesses(reading), replacements):
        guess = reading.text[start:end]
        first, last = end - len(guess.lstrip()), start + len(guess.rstrip())
        if first >= last:
            continue
        note = find_note(reading, first, last)
        if notes and notes[-1].text == note == HANDWRITING:
            between = reading.text[notes[-1].end : first]
            first = first if between.strip(" ") else notes.pop().start
        notes.append(Replacement(first, last, note))
    return sorted([*replacements, *notes]) if notes else replacements


def _subtract(
    ranges: Sequence[tuple[int, int]], replacements: Sequence[Replacement]
) -> Iterator[tuple[int, int]]:
    taken = list(merge_ranges([(one.start, one.end) for one in replacements])) if ranges else []
    at = 0
    for start, end in ranges:
        reached = start
        while at < len(taken) and taken[at][0] < end:
            if reached < taken[at][0]:
                yield reached, taken[at][0]
            reached = max(reached, taken[at][1])
            if reached > end:
                break
            at += 1
        if reached < end:
            yield reached, end

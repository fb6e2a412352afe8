"""Keeps what text recognition only guessed from being shown as a record's words. No I/O here.

Whatever quotes a reading to anybody but its officer and second reader takes its text from here.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.recognised import list_guesses, overlaps
from services.redaction.domain.recipients.policy import Treatment, replacements, treatment
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Replacement, Span
from shared.domain.copies.audience import Audience

PARTLY_HIDDEN = "[partly hidden]"
HANDWRITING, UNCLEAR = "[handwriting]", "[unclear]"
_IN_A_CELL = re.compile(r"[^\t\n]+")
_NOTE = f"(?:{re.escape(HANDWRITING)}|{re.escape(UNCLEAR)})"
_REPEATED = re.compile(rf"{_NOTE}(?:[ \n]*{_NOTE})+")


def list_replacements(
    reading: Reading,
    spans: Sequence[Span],
    audience: Audience,
    register: Register,
    labeller: Labeller,
) -> list[Replacement]:
    """What the policy writes, but no month, day, age or area that is worked out from a guess."""
    guesses = list_guesses(reading)
    is_guess = partial(overlaps, guesses)
    made = replacements(reading.text, spans, audience, register, labeller, is_guess=is_guess)
    kinds = {
        at: f"[{span.category.replace('-', ' ')}]"
        for span in (spans if guesses else ())
        if overlaps(guesses, span.start, span.end)
        and span.category is not Category.STAFF  # a role, which is no value
        and treatment(span, audience, register) is Treatment.GENERALISE
        for at in range(span.start, span.end)
    }
    return [replace(one, text=kinds.get(one.start, one.text)) for one in made] if kinds else made


def find_note(reading: Reading, start: int, end: int) -> str:
    """The note for a range of the text that recognition only guessed; else an empty string."""
    if overlaps(reading.handwritten, start, end):
        return HANDWRITING
    return UNCLEAR if overlaps(reading.doubtful, start, end) else ""


def replace_guesses(reading: Reading, replacements: Sequence[Replacement]) -> Sequence[Replacement]:
    """The replacements, and a note for each guess between them: one for a run of handwriting."""
    notes: list[Replacement] = []
    left = _subtract(list_guesses(reading), replacements)
    for start, end in (
        part.span() for one in left for part in _IN_A_CELL.finditer(reading.text, *one)
    ):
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


def join_notes(text: str) -> str:
    """A text in which notes of guesses that follow each other are one."""
    if "[" not in text:
        return text
    return _REPEATED.sub(lambda run: HANDWRITING if HANDWRITING in run[0] else UNCLEAR, text)


def make_quoter(reading: Reading) -> Callable[[int, int], str]:
    """A function that gives a range of the text, with a note in place of what was guessed."""
    text, notes = reading.text, replace_guesses(reading, ())
    if not notes:
        return lambda start, end: text[start:end]
    return lambda start, end: join_notes(apply_within(text, notes, start, end))

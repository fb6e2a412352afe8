"""Guesses that their own place speaks against. They are listed for a person, not proposed."""

import re
from collections.abc import Sequence

from services.redaction.detectors.cells.headings import is_field, of_people
from services.redaction.detectors.cells.rows import rows_of
from services.redaction.detectors.entities.names.persons import _GREETS
from services.redaction.detectors.model import detector as learned
from services.redaction.detectors.ner import finding, spreading
from services.redaction.detectors.ner.judging import opens_line
from services.redaction.detectors.ner.scores import DOUBTED, Scores
from services.redaction.detectors.ner.words import (
    is_cued,
    is_given_name,
    is_listed_name,
    is_role,
    is_verb,
)
from services.redaction.detectors.scoring.context import after, before, opens_sentence
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.field_names import words_of
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED, PEOPLE
from services.redaction.domain.spans import Category, Span
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_SMALL_NUMBERS = re.compile(r"[A-Z]?\d\d?|(?:\d\d?(?:st|nd|rd|th)(?:\W|and|to)*)+")
_GOES_ON = re.compile(r" (?:the|an?|regards|wishes)\b")
_PREDICATE = re.compile(r"(?:is|has)(?:[A-Z][a-z]+)+")  # how programs name a yes or no
_BY_LOOK = frozenset((learned.NAME, finding.NAME))
_SPREAD = frozenset(("named_again", spreading.NAME))


def lower_weak_guesses(text: str, spans: Sequence[Span], scores: Scores | None) -> list[Span]:
    """The same spans. A word with a cue, or that another rule takes for a name, stays proposed."""
    headings = _find_headings(text, {one[:2] for one in spans})
    people = [one for one in spans if one.category in PEOPLE and one.confidence >= DROP_BELOW]
    firm = (
        one for one in people if one.entry or is_cued(text, *one[:2]) or one.rule == "run.titled"
    )
    cued = {word for one in firm for word in LETTER_WORD.findall(text, *one[:2])}
    ruled = (one for one in people if one.rule not in _BY_LOOK)
    named = cued | {word for one in ruled for word in LETTER_WORD.findall(text, *one[:2])}

    def is_weak(span: Span) -> bool:
        word, heading = text[span.start : span.end], headings.get(span[:2])
        if span.category is Category.CASE_NUMBER and span.rule in {learned.NAME, "identifiers"}:
            return (
                heading is not None
                and not of_people(heading)
                and bool(_SMALL_NUMBERS.fullmatch(word))
            )
        if span.category not in PEOPLE or word in cued:
            return False
        if span.rule in _SPREAD:
            return scores is not None and _ends_a_title(text, span, scores, named)
        if span.rule not in _BY_LOOK or word in named:
            return span.rule == "recalled" and _names_a_field(word)
        if len(word) == 1:
            is_mark = heading is not None and not of_people(heading)
            return is_mark or _letters_a_heading(text, span)
        return _opens_as_word(text, span) or _names_a_field(word)

    def is_lowered(span: Span) -> bool:
        return not span.entry and (is_weak(span) or _is_salutation(text, span, cued))

    return [span._replace(confidence=LISTED) if is_lowered(span) else span for span in spans]


def _find_headings(text: str, places: set[tuple[int, int]]) -> dict[tuple[int, int], str]:
    """Of those places that are whole cells, what heads the column or, in a form, the row."""
    tops: dict[int, Sequence[tuple[int, int]]] = {}
    found = {}
    for row in rows_of(text):
        top = tops.setdefault(row.table, row.cells)
        for at, cell in enumerate(row.cells):
            if cell in places:
                heads = [*top[at : at + 1], *(() if row.cells[2:] else row.cells[:at])]
                found[cell] = " ".join(text[start:end] for start, end in heads)
    return found


def _letters_a_heading(text: str, span: Span) -> bool:
    """Return whether a letter opens its line, before a word that is no name: "D. Follow-Up"."""
    gap, following = after(text, span.end)
    low = fold_word(following)
    return opens_line(text, span) and gap == ". " and ordinary(low) and not is_listed_name(low)


def _is_salutation(text: str, span: Span, cued: set[str]) -> bool:
    """Return whether a guess opens its line as a greeting does. "Dear" is a surname too."""
    word = text[span.start : span.end]
    is_guess = span.category in PEOPLE and span.rule in _BY_LOOK | _SPREAD and word not in cued
    return is_guess and opens_line(text, span) and fold_word(word) in _GREETS - {"you"}


def _names_a_field(word: str) -> bool:
    """Whether words are run together as in a program, and none is a name: not "BakerReport"."""
    if _PREDICATE.fullmatch(word):
        return not any(map(is_given_name, words_of(word)))
    return is_field(word) and not any(map(is_listed_name, words_of(word)))


def _opens_as_word(text: str, span: Span) -> bool:
    """Whether an everyday word has its capital only for standing first: "Book the dentist"."""
    low = fold_word(text[span.start : span.end])
    is_first = opens_sentence(*before(text, span.start))
    return (
        is_first
        and ordinary(low)
        and not is_given_name(low)
        and bool(_GOES_ON.match(text, span.end))
    )


def _ends_a_title(text: str, span: Span, scores: Scores, named: set[str]) -> bool:
    """Whether an everyday word ends others with capitals, and the model sees nobody in them."""
    previous, marks = before(text, span.start)
    low, led = fold_word(text[span.start : span.end]), fold_word(previous)
    if marks != " " or not previous.istitle() or previous in named or is_given_name(low):
        return False
    first = span.start - 1 - len(previous)
    is_plain = ordinary(low) and ordinary(led) and not opens_sentence(*before(text, first))
    is_nobody = not (is_listed_name(led) or is_role(led) or is_verb(led))
    return is_plain and is_nobody and scores.find_best(first, span.end).person < DOUBTED

"""The rules' proposals, ranked by what the model says of their words.

Nothing is erased: what is not proposed after all is listed, with the confidence ``LISTED``.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable

from services.redaction.detectors.entities import allowed_names, runs
from services.redaction.detectors.model import detector as learned
from services.redaction.detectors.ner.scores import BELIEVED, DOUBTED, MOST, Score, Scores
from services.redaction.detectors.ner.words import (
    WORD,
    fold_word,
    is_acronym,
    is_everyday,
    is_given_name,
    is_listed_name,
    is_term,
)
from services.redaction.detectors.tables.places import TOWNS
from services.redaction.domain.overlap import DROP_BELOW, LISTED, PEOPLE
from services.redaction.domain.spans import Category, Reason, Span

_WEAK = 0.7  # of a rule's confidence
_INITIALS = 3  # letters at most
_GUESSING = frozenset((runs.NAME, learned.NAME))
_RANKED = PEOPLE | {Category.PLACE, Category.ORGANISATION}
_DEFINED = re.compile(r"\([^()]{0,12}?\b([A-Z]{3,5})\W?\)")


def rank_spans(text: str, spans: Iterable[Span], scores: Scores) -> list[Span]:
    """The same spans. Those of the register, of patterns and of plug-ins stay as they are."""
    defined = set(_DEFINED.findall(text))
    return [
        _rank(text, span, scores, defined)
        if span.detector in _GUESSING and span.category in _RANKED and not span.entry
        else span
        for span in spans
    ]


def _rank(text: str, span: Span, scores: Scores, defined: Collection[str]) -> Span:
    said = scores.find_best(span.start, span.end)
    if span.rule in allowed_names.RULES:
        believed = span.rule == allowed_names.HELD and said.person >= BELIEVED
        return span._replace(confidence=DROP_BELOW) if believed else span
    if span.category in PEOPLE and said.person >= BELIEVED:
        return span._replace(confidence=max(span.confidence, min(MOST, said.person)))
    if span.confidence >= _WEAK or span.category is Category.STAFF:
        return span
    words = list(WORD.finditer(text, span.start, span.end))
    described = span.category is Category.ORGANISATION and not is_acronym(text, *span[:2])
    if words and not described and all(_is_plain(text, one, scores, defined) for one in words):
        return span._replace(confidence=LISTED)
    return _name_kind(text, span, said)


def _name_kind(text: str, span: Span, said: Score) -> Span:
    """A weak guess at a person, under another label where the model believes in none."""
    if span.label != "Person" or said.person >= DOUBTED or said.named < BELIEVED:
        return span
    words = [fold_word(word) for word in WORD.findall(text, span.start, span.end)]
    if said.place >= BELIEVED and all(low in TOWNS and not is_listed_name(low) for low in words):
        return span._replace(category=Category.PLACE, label="Place", reason=Reason.QUASI_ID)
    return span if any(map(is_given_name, words)) else span._replace(label="Name")


def _is_plain(text: str, word: re.Match[str], scores: Scores, defined: Collection[str]) -> bool:
    """Whether it is an everyday word or an acronym, which the model takes for nobody."""
    low, said = fold_word(word[0]), scores.find_best(*word.span())
    if is_given_name(low) or low in TOWNS or said.person >= DOUBTED or len(low) < _INITIALS:
        return False
    if is_acronym(text, *word.span()):
        initials = len(low) == _INITIALS and said.body < BELIEVED and not is_term(low)
        return not (initials or word[0] in defined or is_listed_name(low))
    if is_everyday(low):
        return said.named < DOUBTED
    return said.named + said.other < DOUBTED and scores.is_known(low)

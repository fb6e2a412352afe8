"""The rules' proposals, ranked by what the model, if there is one, says of their words.

Nothing is erased: what is not proposed after all is listed, with the confidence ``LISTED``.
The model lowers only a guess from a word's own look, never what a cue or another mention shows.
"""

import re
from collections.abc import Collection, Iterable, Sequence

from services.redaction.detectors.entities import allowed_names, runs
from services.redaction.detectors.model import detector as learned
from services.redaction.detectors.model.word_classes import AGENCY_WORDS
from services.redaction.detectors.ner.scores import BELIEVED, DOUBTED, MOST, Scores
from services.redaction.detectors.ner.words import (
    has_article,
    is_acronym,
    is_cued,
    is_everyday,
    is_given_name,
    is_listed_name,
    is_mere_word,
    is_role,
    is_term,
)
from services.redaction.detectors.scoring.chat_style import unkempt
from services.redaction.detectors.scoring.context import before
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.places import TOWNS
from services.redaction.domain.detection.overlap import DROP_BELOW, LISTED, PEOPLE
from services.redaction.domain.spans import Category, Span
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_WEAK = 0.7  # of a rule's confidence
_INITIALS = 3  # letters at most
_GUESSING = frozenset((runs.NAME, learned.NAME))
_BY_LOOK = frozenset(
    (learned.NAME, "recalled", "run.body", "run.named", "run.people", "run.place", "small_pairs")
)
"""The rules that can propose a word for its capital or its spelling alone."""
_RANKED = PEOPLE | {Category.PLACE, Category.ORGANISATION}
_KINDS = heads.BODIES | heads.PLAIN | AGENCY_WORDS
_DEFINED = re.compile(r"\([^()]{0,12}?\b([A-Z]{3,5})\W?\)")
_SMALL = re.compile(r"(?<![\w@./-])[a-z]{5,}(?![\w@])")


def rank_spans(text: str, spans: Iterable[Span], scores: Scores | None) -> list[Span]:
    """The same spans. Those of the register, of patterns and of plug-ins stay as they are."""
    shown = set((_DEFINED if scores else _SMALL).findall(text))

    judgment = learned.of_a_court(text)
    spans = list(spans)
    named = _list_named(text, spans) if scores else set()

    def rank(span: Span) -> Span:
        if span.detector not in _GUESSING or span.entry:
            return span
        if span.category is Category.HEALTH_PROVIDER and _is_only_a_kind(text, span):
            return span._replace(confidence=LISTED)
        if span.category not in _RANKED and (span.category, span.label) != learned.UNMEASURED:
            return span
        if _is_described(text, span, judgment=judgment):
            return span
        if _is_kind_for_person(text, span):
            return span._replace(confidence=LISTED)
        return _rank(text, span, scores, shown, named) if scores else _rank_alone(text, span, shown)

    return [rank(span) for span in spans]


def _rank(
    text: str, span: Span, scores: Scores, defined: Collection[str], named: Collection[str]
) -> Span:
    said = scores.find_best(span.start, span.end)
    if span.rule in allowed_names.RULES:
        believed = span.rule == allowed_names.HELD and said.person >= BELIEVED
        return span._replace(confidence=DROP_BELOW) if believed else span
    if span.category in PEOPLE and said.person >= BELIEVED:
        return span._replace(confidence=max(span.confidence, min(MOST, said.person)))
    if span.confidence >= _WEAK or span.category is Category.STAFF:
        return span
    words = list(LETTER_WORD.finditer(text, span.start, span.end))
    if _has_cue(text, span) or all(fold_word(word[0]) in named for word in words):
        return span
    if span.rule == learned.NAME:
        # A letter does not make a name of the everyday words beside it: "P - Present".
        words = [word for word in words if len(word[0]) > 1] or words
    plain = all(_is_plain(text, one, scores, defined) for one in words)
    plain = plain or (said.named < DOUBTED and _is_phrase(text, span, words))
    return span._replace(confidence=LISTED) if plain else span


def _list_named(text: str, spans: Iterable[Span]) -> set[str]:
    """The words, folded, that some mention shows to be a person's name."""
    people = (one for one in spans if one.category in PEOPLE and one.confidence >= DROP_BELOW)
    sure = (one for one in people if one.confidence >= _WEAK or _has_cue(text, one))
    return {fold_word(word) for one in sure for word in LETTER_WORD.findall(text, *one[:2])}


def _has_cue(text: str, span: Span) -> bool:
    """Whether other words show that these are a name. A word for kin in small letters is none."""
    if text[span.start : span.end] in cues.RELATIONS:
        return False
    if span.rule not in _BY_LOOK:
        return True
    previous, marks = before(text, span.start)
    surname = marks.isspace() and previous.istitle() and is_given_name(fold_word(previous))
    return span.category in PEOPLE and (surname or is_cued(text, *span[:2]))


def _rank_alone(text: str, span: Span, small: Collection[str]) -> Span:
    """Without a model the text must show that it means the word: it writes it in small letters."""
    if (
        span.confidence >= _WEAK
        or span.rule != learned.NAME
        or span.category is Category.ORGANISATION
    ):
        return span
    words = list(LETTER_WORD.finditer(text, span.start, span.end))
    lows = [fold_word(word[0]) for word in words]
    rare = [low for low in lows if is_listed_name(low) or not ordinary(low)]
    plain = bool(rare) and all(low in small and is_mere_word(low) for low in rare)
    plain = plain and not (unkempt(text, span.start) or is_cued(text, *span[:2]))
    spared = plain or (has_article(text, span.start) and _is_phrase(text, span, words))
    return span._replace(confidence=LISTED) if spared else span


def _is_described(text: str, span: Span, *, judgment: bool) -> bool:
    """Whether words name a body by a cue, or as people who labelled judgments took them to."""
    if is_acronym(text, *span[:2]):
        return judgment
    return span.category is Category.ORGANISATION and (judgment or span.rule != learned.NAME)


def _is_kind_for_person(text: str, span: Span) -> bool:
    """Whether words for a kind of place were taken for somebody: "Primary School"."""
    if span.rule != learned.NAME or span.category not in PEOPLE or text[span.start].islower():
        return False
    lows = text[span.start : span.end].lower().split()
    kinds = _KINDS.issuperset(lows) and not any(map(is_listed_name, lows))
    return kinds and runs.head(lows[-1]) is not None


def _is_only_a_kind(text: str, span: Span) -> bool:
    """Whether a body is known by nothing but the post of those who work there: "GP Practice"."""
    *first, _ = text[span.start : span.end].lower().split()
    return bool(first) and all(low in heads.ROLE_NOUNS and is_term(low) for low in first)


def _is_phrase(text: str, span: Span, words: Sequence[re.Match[str]]) -> bool:
    """Whether a given name is the everyday word here, before one that is no surname: "Autumn Term".

    An article or a capital on both must show that the two belong together.
    """
    if span.category not in PEOPLE or not words[1:] or is_cued(text, *span[:2]):
        return False
    lows = [fold_word(word[0]) for word in words]
    bound = has_article(text, span.start) or all(word[0].istitle() for word in words)
    last = lows[-1]
    nobodys = len(last) > _INITIALS and not (is_listed_name(last) or is_role(last))
    return bound and nobodys and all(map(ordinary, lows))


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

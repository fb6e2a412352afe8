"""A title or rank before a registered name is part of that name, and makes no second person."""

import re
from collections.abc import Sequence

from services.redaction.detectors.scoring.known_names import is_given_name
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.domain.detection.overlap import PEOPLE, registered_people
from services.redaction.domain.spans import Category, Span
from shared.text.words import LETTER_WORD

_TITLES_AND_POSTS = cues.TITLES | heads.ROLE_NOUNS
_WORDS_OF_RANK = 2
_RANKS = [
    post.split()
    for post, role in heads.ROLES.items()
    if role in heads.STAFF_TITLES.values() and len(post.split()) == _WORDS_OF_RANK
]
_SHORT_WORD_BEFORE = re.compile(r"(?<![\w'-])([A-Z][A-Za-z]{1,2})\.? \Z")
_REACH = 5  # characters of that word, with its stop and space


def adopt_titled_names(text: str, spans: Sequence[Span]) -> list[Span]:
    """Return the spans, with each guess that only adds a title to a match given to the register.

    A rank before a family's surname stays a guess: "PC Okafor" is seldom the father. Whether
    "Nurse Rao" is the GP of that name is for the resolver to say.
    """
    _starts, ends = registered_people(spans)
    adopted = []
    for span in spans:
        match = ends.get(span.end) if span.category in PEOPLE else None
        if match and match.entry and _fits(text[span.start : match.start], match, text):
            adopted.append(match._replace(start=span.start))
        else:
            adopted.append(span)
    return [_take_cut_rank(text, span) for span in adopted]


def _fits(title: str, match: Span, text: str) -> bool:
    """Return whether the words before a match are a title that its person may have."""
    if not _is_title(title):
        return False
    return match.category is Category.STAFF or len(text[match.start : match.end].split()) > 1


def _take_cut_rank(text: str, span: Span) -> Span:
    """Return a registered professional's name with a first word of its rank that is cut short."""
    if not span.entry or span.category is not Category.STAFF:
        return span
    before = _SHORT_WORD_BEFORE.search(text, max(0, span.start - _REACH), span.start)
    rank = LETTER_WORD.match(text, span.start, span.end)
    if before and rank and rank.end() < span.end and _is_cut_rank([before[1], rank[0]]):
        return span._replace(start=before.start())
    return span


def _is_cut_rank(words: Sequence[str]) -> bool:
    """Return whether words are a rank of two words that are cut short: "Det Supt", "Det Con"."""
    if len(words) != _WORDS_OF_RANK:
        return False
    first, second = (word.lower() for word in words)
    if ordinary(first) or is_given_name(first):
        return False
    return any(
        qualifier.startswith(first) and (second in heads.STAFF_TITLES or rank.startswith(second))
        for qualifier, rank in _RANKS
    )


def shorten_title(written: str) -> str:
    """Return a name without what its parser would take for a first name: "Detective", "Nurse"."""
    for word in reversed(list(LETTER_WORD.finditer(written))[:-1]):
        if _is_title(written[: word.end()]):
            is_parsed = word[0].lower() in cues.TITLES
            return written[word.start() :] if is_parsed else written[word.end() :].lstrip()
    return written


def _is_title(written: str) -> bool:
    """Return whether some words end in a title, and none of them may be a first name."""
    words = LETTER_WORD.findall(written)
    if _is_cut_rank(words):
        return True
    if not words or words[-1].lower() not in _TITLES_AND_POSTS:
        return False
    # "Di Lee" may be Diane, and "DI Lee" is an inspector.
    if any(word.istitle() and is_given_name(word.lower()) for word in words):
        return False
    return all(word.lower() in cues.TITLES or ordinary(word.lower()) for word in words)

"""Acronyms that are, or nearly are, a registered name: "SARs" for Sarah, "ED" for Edward.

"The team handles [Mother]" is nonsense, and tells what she is called. So unless the sentence makes
the acronym somebody, it stays where it is only like the name, and goes under a label that says
nothing where it is the name.
"""

import re
from collections.abc import Container, Iterable, Iterator

from services.redaction.detectors.registered.short_forms import acts
from services.redaction.detectors.scoring.context import VERBS, after, before, is_somebody
from services.redaction.detectors.scoring.vocabulary import abbreviated
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.names.uncertain_labels import WORD
from services.redaction.domain.spans import Category, Reason, Span

_SHAPE = re.compile(r"([A-Z]{2,8})s?")
_SMALL_WORD = re.compile(r" [a-z]|[a-z] \Z")
_ARTICLES = frozenset(("the", "a", "an"))


def without_acronyms(
    text: str, spans: Iterable[Span], forms: Container[str], initials: Container[str]
) -> Iterator[Span]:
    """The register's mentions, none of which gives an acronym a person's label.

    One that is a form of a name and has an article is left to the verifier's own, stricter search.
    """
    for span in spans:
        start, end = span.start, span.end
        shape = _SHAPE.fullmatch(text, start, end) if span.category in PEOPLE else None
        lettered = shape is not None and shape[0] in initials
        if shape is None or not _is_acronym(text, shape) or (lettered and _does(text, end)):
            yield span
        elif lettered or (shape[1].lower() in forms and not _has_article(text, start)):
            yield Span(
                start, end, Category.PERSON, WORD, Reason.DIRECT_ID, span.detector, span.confidence
            )


def _does(text: str, end: int) -> bool:
    then = after(text, end)[1]
    return then in VERBS or then[3:].endswith("ed") or text.startswith("'s", end)


def _has_article(text: str, start: int) -> bool:
    word, marks = before(text, start)
    return marks == " " and word.lower() in _ARTICLES


def _is_acronym(text: str, shape: re.Match[str]) -> bool:
    """Whether it is a known acronym or a plural of letters, among words in small letters."""
    start, end = shape.span()
    if shape[1] not in ACRONYMS and not abbreviated(shape[0]):
        return False
    among = _SMALL_WORD.match(text, end) or _SMALL_WORD.search(text, max(0, start - 2), start)
    return bool(among) and not (acts(text, end) or is_somebody(text, start, end))

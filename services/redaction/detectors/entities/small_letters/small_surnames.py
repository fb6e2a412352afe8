"""The surname after a first name that was found in text without capitals: "robert brown"."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.entities.runs import NAME
from services.redaction.detectors.scoring.chat_style import unkempt
from services.redaction.detectors.scoring.context import after, used_as_word
from services.redaction.detectors.scoring.known_names import is_no_word
from services.redaction.detectors.scoring.vocabulary import surname_word
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.function_words import WELSH
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from services.redaction.detectors.word_lists.word_names import FORENAMES
from services.redaction.detectors.word_lists.word_uses import AFTER
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE, moved
from services.redaction.domain.spans import Category, Reason, Span

_LAST = re.compile(r"(?<![\w'-])[A-Za-z][a-z]+\Z")
_NEXT = re.compile(
    r" (?P<name>(?:(?:van|von|de|der|al|el|bin|ap) ){0,2}(?:[od]')?"
    r"(?P<word>[a-z]{3,})(?:-[a-z]{2,})?)(?![\w@/]|\.\w|'(?!s\b))"
)
_MOST = 2  # words after the first name: a middle name, then the surname
_SURE = 0.42
_SHORTEST = 4  # letters of an unknown word; a shorter one is a word cut short


def small_surnames(text: str, spans: Sequence[Span]) -> Iterator[Span]:
    """Each name that ends with a first name, with its surname.

    After a registered first name the surname is a span of its own: it is not the registered one,
    and may be a word that she did.
    """
    people = [s for s in spans if s.category in PEOPLE and s.confidence >= DROP_BELOW]
    held = {span.start for span in people if span.detector == "register"}
    ends = {span.end for span in people}
    held_ends = {span.end for span in people if span.detector == "register"}
    for span in people:
        end = span.end
        for _ in range(_MOST):
            more = _NEXT.match(text, end)
            if not more or end + 1 in held or not _is_surname(text, span.start, more):
                break
            end = more.end()
        if end == span.end:
            continue
        if text.startswith("'s", end) and end + 2 in ends:
            end += 2  # or the letter would be left over, as somebody of its own
        if span.end in held_ends:
            yield Span(
                span.end + 1, end, Category.PERSON, "Person", Reason.THIRD_PARTY, NAME, _SURE
            )
        else:
            yield moved(span, span.start, end)


def _is_surname(text: str, start: int, more: re.Match[str]) -> bool:
    word = more["word"]
    unknown = is_no_word(word) and len(word) >= _SHORTEST and word.upper() not in ACRONYMS
    if word in WELSH or not (unknown or surname_word(word) or more["name"][1] == "'"):
        return False
    last = _LAST.search(text, start, more.start())
    given = last.group().lower() if last else ""
    if given not in GIVEN_NAMES and given not in FORENAMES:
        return False
    if last and not (last.group().islower() or unkempt(text, more.start("word"))):
        return False
    marks, then = after(text, more.end())
    return word not in AFTER.get(given, ()) and not (marks == " " and used_as_word(word, then))

"""Tells a name's initial from a letter that only stands before it: "hepatitis B. Jo Platt rang".

The rules and the register take any capital before a name. A label over such a letter changes the
evidence, so both ask here where the name begins.
"""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.entities.names.shape import LETTERED
from services.redaction.detectors.scoring import context
from services.redaction.detectors.scoring.known_names import is_given_name, is_listed_name
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists import cues, heads
from services.redaction.detectors.word_lists.function_words import ENGLISH, PREPOSITIONS
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE, moved
from services.redaction.domain.spans import Span

_LETTER = re.compile(r"[A-Z](?:\.\s*|\s+)(?=[A-Z])")
_CROWN = re.compile(r"R [vV]\.? (?=[A-Z])")  # how a prosecution is cited
_NAME = re.compile(r"(?P<first>[A-Za-z]{2,})[\w'-]*(?P<surname>\s+[\w'-]{2})?")
_LAST_LETTER = re.compile(r" [A-Z](?=\. [A-Z])")
_SEX = re.compile(r"(?i:\b(?:sex|gender)(?: ?[:=-])?)[ \t][MF]\Z")
_SEX_REACH = len("gender : M")
_TITLES = TITLES - LETTERED
_TOLD_APART = LETTERED - ENGLISH
_SOMEBODY = cues.RELATIONS | heads.WORKERS | heads.ROLE_NOUNS | heads.FIELDS
_LEADS_A_PERSON = (
    _SOMEBODY | context.BEFORE_PERSON | context.VERBS | PREPOSITIONS | ENGLISH
) - context.ARTICLES


def find_name_start(text: str, start: int, end: int, *, is_first_name: bool = False) -> int:
    """Return where a name begins, without a letter at ``start`` that is not its initial.

    ``is_first_name`` says that what follows the letter is one, though no list may have it.
    """
    previous, marks = context.before(text, start)
    low = previous.lower()
    if low.rstrip(".") in _TITLES and marks.isspace():
        return start
    if crown := _CROWN.match(text, start, end):
        return crown.end()
    letter = _LETTER.match(text, start, end)
    if letter is None:
        return start

    name = _NAME.match(text, letter.end(), end)
    is_first_name = name is not None and (is_first_name or is_given_name(name["first"].lower()))
    is_whole_name = is_first_name and name is not None and name["surname"] is not None
    is_in_sentence = marks == " " and previous.isalpha()
    if text.endswith("°", 0, start):
        stays = True
    elif is_in_sentence and low in _TOLD_APART:
        stays = is_whole_name or low not in _SOMEBODY  # "her mother B. Okafor"
    elif is_in_sentence and low in _LEADS_A_PERSON:
        stays = False
    else:
        # Many first names are surnames too, so one alone must seem to begin a sentence.
        ends_sentence = is_in_sentence and previous.islower() and "." in letter[0]
        stays = is_whole_name or (is_first_name and ends_sentence)
    return letter.end() if stays else start


def ends_sentence_before(text: str, letter: int, word_start: int, word_end: int) -> bool:
    """Return whether a letter's full stop ends a sentence, and a plain word begins the next.

    So it is in "sex M. Lives alone" and "17/02/1991 M. Bailed 13/11/2025".
    """
    word = text[word_start:word_end].lower()
    if _SEX.search(text, max(0, letter + 1 - _SEX_REACH), letter + 1):
        return ordinary(word) and not is_listed_name(word)
    if is_listed_name(word) or not context.is_deed(word):
        return False
    previous = context.before(text, letter)[0].lower().rstrip(".")
    gap, following = context.after(text, word_end)
    acts = gap == " " and (context.is_deed(following) or following in context.VERBS)
    return gap == " " and not acts and previous not in _LEADS_A_PERSON | _TITLES


def is_classed_by_letter(text: str, start: int, end: int) -> bool:
    """Return whether a word and the letter that ends its sentence are a class: "Cat B. Bailed"."""
    letter = _LAST_LETTER.match(text, end)
    if letter is None:
        return False
    word = text[start:end].lower()
    if _SEX.fullmatch(text, start, letter.end()):
        return True
    may_be_somebody = word in _SOMEBODY or not context.opens_sentence(*context.before(text, start))
    return word in _TOLD_APART and not may_be_somebody


def drop_leading_letters(text: str, spans: Sequence[Span]) -> Iterator[Span]:
    """Yield the spans, each guess at a person without a letter that is not their initial."""
    name_ends = {s.end for s in spans if s.category in PEOPLE and s.confidence >= DROP_BELOW}
    for span in spans:
        is_guess = span.category in PEOPLE and span.detector != "register"
        if is_guess and not (text.endswith(" ", 0, span.start) and span.start - 1 in name_ends):
            yield moved(span, find_name_start(text, span.start, span.end), span.end)
        else:
            yield span

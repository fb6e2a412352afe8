"""Sentences that are not English, where an unknown word is a word and no name.

Welsh is known by its function words; any other language by a sentence of words that English does
not have. A row of names in small letters is unknown words too, and is not taken for a language.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.word_lists.function_words import ENGLISH, ONLY_WELSH, WELSH
from services.redaction.detectors.word_lists.given_names import GIVEN_NAMES
from shared.text.folding import fold
from shared.text.sentences import Layout, split_sentences

NOT_ENGLISH = "not-english"
_CLAUSE = re.compile(r"[^\W\d_][^|:;]+")
_CLOSING = ".!?\"')]"
WORD = re.compile(r"(?<![\w@/.'-])[^\W\d_]+(?:['-][^\W\d_]+)*(?![\w@/]|\.\w)")
_BREAK = re.compile(r"\n|; |\.\) ")
_NAME = 3  # words: so few in small letters below a sentence may be who signed it
_SHORT = 3  # letters: so short a word is English by chance, and every language has some
_WELSH_WORDS = 2
_UNKNOWN_WORDS = 4
_CASELESS = re.compile(r"[\u0590-\u109f\u1200-\u137f\u3040-\u9fff\uac00-\ud7af]")
_CASELESS_LETTERS = 2  # a name, which the register may hold only in Latin letters


class _Verdict(Enum):
    ENGLISH = auto()
    DOUBTFUL = auto()  # too short to tell: it is what its neighbour is
    FOREIGN = auto()


def language_warnings(text: str) -> tuple[str, ...]:
    """The warning for a text with sentences that are not English, in whatever script."""
    caseless = not text.isascii() and len(_CASELESS.findall(text)) >= _CASELESS_LETTERS
    return (NOT_ENGLISH,) if caseless or foreign_sentences(fold(text).text) else ()


def is_caseless(text: str) -> bool:
    """Whether a text is words of a script without capitals, with no other letter and no digit."""
    return bool(_CASELESS.search(text)) and not any(map(str.isalnum, _CASELESS.sub("", text)))


def foreign_sentences(text: str) -> list[tuple[int, int]]:
    """Their ranges in folded text, in order. A script without capitals shows no names: left out."""
    foreign: list[tuple[int, int]] = []
    waiting: list[tuple[int, int]] = []
    last, end = _Verdict.ENGLISH, 0
    for sentence in _find_clauses(text):
        goes_on = bool(foreign) and foreign[-1][1] == end
        goes_on = goes_on and _BREAK.fullmatch(text, end, sentence.start()) is not None
        verdict, end = _verdict(sentence.group(), goes_on=goes_on), sentence.end()
        if verdict is None:
            continue
        waiting.append(sentence.span())
        if verdict is not _Verdict.DOUBTFUL:
            last = verdict
        if last is _Verdict.FOREIGN:
            foreign += waiting
        if last is _Verdict.FOREIGN or verdict is _Verdict.ENGLISH:
            waiting = []
    return foreign


def _find_clauses(text: str) -> Iterator[re.Match[str]]:
    """Yield each clause from its first letter on, without the signs that close its sentence."""
    for start, end in split_sentences(text, layout=Layout.LINES):
        yield from _CLAUSE.finditer(text, start, start + len(text[start:end].rstrip(_CLOSING)))


def _verdict(sentence: str, *, goes_on: bool = False) -> _Verdict | None:  # noqa: PLR0911 - one line a reading
    """What the words in small letters say of the language; None where there are none.

    ``goes_on``: it is the next line or clause of a foreign sentence, and so needs no capital.
    """
    if " " not in sentence:
        return None
    split = sentence.split()
    english = len(ENGLISH.intersection(split))
    if english * 8 > len(split):
        return _Verdict.ENGLISH
    every = WORD.findall(sentence)
    small = [word.removesuffix("'s") for word in every if word.islower()]
    if not small:
        return None
    welsh = WELSH.intersection(word.lower().partition("'")[0] for word in every)
    long = [word for word in small if len(word) > _SHORT and word not in WELSH]
    unknown = [word for word in long if not ordinary(word)]
    telling = len(welsh) >= _WELSH_WORDS + english and not ONLY_WELSH.isdisjoint(welsh)
    if telling and (not long or 2 * len(unknown) > len(long)):
        return _Verdict.FOREIGN
    # Without a capital at its head, or with commas or given names all through, it may be names.
    listing = 3 * sentence.count(",") > len(every) + 1
    listing = listing or 4 * len(GIVEN_NAMES.intersection(unknown)) > len(unknown)
    if listing or not (sentence[0].isupper() or welsh or (goes_on and len(small) > _NAME)):
        return _Verdict.ENGLISH
    joined = sentence[0].isupper() and (len(long) < len(small) or not sentence.isascii())
    if not english and joined and len(unknown) >= max(_UNKNOWN_WORDS, 0.7 * len(long)):
        return _Verdict.FOREIGN
    opens_in_english = len(every[0]) > _SHORT and ordinary(every[0].lower()) and not welsh
    if 2 * len(unknown) >= len(long) and (unknown or welsh) and not opens_in_english:
        return _Verdict.DOUBTFUL
    return _Verdict.ENGLISH

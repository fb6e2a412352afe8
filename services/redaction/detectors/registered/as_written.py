"""Registered names with accents, sought before folding.

"Thế" is a name wherever it stands, although it folds to "The". An export that loses the encoding
writes "Żółkiewski" as "?ó?kiewski", and "Siobhán" as "SiobhÃ¡n".
"""

import re
import unicodedata
from collections.abc import Iterator
from functools import lru_cache
from itertools import product

from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.naming import NAME
from services.redaction.detectors.scoring.function_names import FUNCTION_WORDS
from services.redaction.detectors.text.folding import squash
from services.redaction.detectors.text.windows import near
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.spans import Span
from shared.text.folding import fold

_LOST = "[?\ufffd]{1,3}"
_ODD = re.compile("[?\ufffd\u00c0-\u036f\u1e00-\u1eff]")
_REACH = 60  # characters: longer than any word of a name
_SURE = 0.9
_LEAST_LEFT = 2  # letters


def find_as_written(text: str, register: Register) -> Iterator[Span]:
    """Spans for damaged names, and for accented ones that fold to a function word."""
    names = _compile_names(register)
    windows = near(text, _ODD, _REACH, _REACH) if names else ()
    for window, (word, pattern, labels) in product(windows, names):
        for found in pattern.finditer(text, *window):
            if _is_name(found[0], word):
                category, label, reason, entry = REGISTERED.describe_people(labels, register)
                yield Span(*found.span(), category, label, reason, NAME, _SURE, entry)


def _is_name(written: str, word: str) -> bool:
    if fold(written).text.lower() == fold(word).text.lower():
        return not written.isascii() and squash(word) in FUNCTION_WORDS
    asked = written.rstrip("?")
    if asked.isalpha() and asked.isascii() and (asked.islower() or asked.lower() in FUNCTION_WORDS):
        return False  # "Is it in?", for an Inê
    return sum(map(str.isalpha, written)) >= _LEAST_LEFT


@lru_cache(maxsize=4)  # one case is read many times
def _compile_names(register: Register) -> list[tuple[str, re.Pattern[str], list[str]]]:
    owners: dict[str, list[str]] = {}
    for entry in register.entries:
        for name in entry.names if entry.kind is EntryKind.PERSON else ():
            typeset = unicodedata.normalize("NFC", name).replace("'", "\u2019")
            for word in sorted({*re.split(r"[\s,]+", typeset), *re.split(r"[\s,-]+", typeset)}):
                if not word.isascii() and fold(word).text.isascii():
                    owners.setdefault(word, []).append(entry.label)
    return [
        (word, re.compile(rf"(?i)(?<![^\W_]){''.join(map(_spell, word))}(?![^\W_])"), labels)
        for word, labels in owners.items()
    ]


def _spell(letter: str) -> str:
    """A pattern for a letter as it is, without its accent, lost, or decoded as Windows-1252."""
    if letter.isascii():
        return re.escape(letter)
    ways = [unicodedata.normalize("NFD", letter), letter, fold(letter).text]
    ways += [one.encode().decode("cp1252", "replace") for one in (letter, letter.upper())]
    return f"(?:{'|'.join(map(re.escape, sorted(set(ways), key=len, reverse=True)))}|{_LOST})"

"""How releases up to 0.5.0 read names, letters and sentences, for what they stored.

Their labels, word indexes and second readers' answers are found by keys that followed from these
rules. So nothing here may change, and nothing new may use it: that is ``shared.text``.
"""

import re
import unicodedata
from collections.abc import Iterator
from itertools import filterfalse

_POSSESSIVE = re.compile(r"['\u2019]s\b")
_NAME_WORD = re.compile(r"\w+")
_MISREAD_DIGITS = str.maketrans("01", "ol")
_TITLES = frozenset({
    "dame", "dr", "frau", "herr", "lady", "lord", "master", "miss", "mme", "mr", "mrs", "ms", "mx",
    "prof", "professor", "rev", "sir",
})  # fmt: skip
_STOP = re.compile(r"(?:\b(\w+))?[.!?]{1,3}[\"'\u201d\u2019)]*(?=\s+[\"'\u201c\u2018(]?[A-Z0-9])")
_QUOTED = re.compile(r"\u201c[^\u201c\u201d]{1,600}\u201d|\"[^\"]{1,600}\"")
_STOP_OR_BREAK = re.compile(
    r"(?<!\b[DM][rs])(?<!\bMrs)(?<!\b[A-Z])[.!?]+[\"'\u201d\u2019)]*\s|[\t\n]"
)
_REACH = 300  # characters


def split_name(value: str) -> list[str]:
    """Return the words of a name as the keys of labels have them, with any title."""
    spread = unicodedata.normalize("NFKD", value).casefold()
    plain = "".join(filterfalse(unicodedata.combining, spread))
    return _NAME_WORD.findall(_POSSESSIVE.sub("", plain))


def fold_letters(text: str) -> str:
    """Return the bare letters and digits of a text, as a file's word index has them."""
    letters = []
    for char in text:
        letter = unicodedata.normalize("NFKD", char).casefold()[0]
        if letter.isalnum():
            letters.append(letter.translate(_MISREAD_DIGITS) if char.isascii() else letter)
    return "".join(letters)


def split_paragraph(text: str, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the sentences of a paragraph, as the second reader was asked about them."""
    quotations = [found.span() for found in _QUOTED.finditer(text, start, end)]
    stops = []
    for stop in _STOP.finditer(text, start, end):
        word = stop[1] or ""
        is_shortened = word.lower() in _TITLES or (len(word) == 1 and word.isupper())
        is_quoted = any(first < stop.end() < last for first, last in quotations)
        if not is_shortened and not is_quoted:
            stops.append(stop.end())
    for first, last in zip([start, *stops], [*stops, end], strict=True):
        yield last - len(text[first:last].lstrip()), last


def find_sentence(text: str, start: int, end: int) -> tuple[int, int]:
    """Return the sentence, line or cell around an informant's name, as it was asked about."""
    stops_before = list(_STOP_OR_BREAK.finditer(text, max(0, start - _REACH), start))
    stop_after = _STOP_OR_BREAK.search(text, end - 1, end + _REACH)
    if stops_before:
        start = stops_before[-1].end()
    elif start <= _REACH:
        start = 0
    if stop_after:
        end = stop_after.end()
    elif end + _REACH >= len(text):
        end = len(text)
    sentence = text[start:end]
    return end - len(sentence.lstrip()), start + len(sentence.rstrip())

"""The fold: one plain spelling for each character.

Accents, ligatures, letters such as "ł" and "ß", full-width forms, every kind of hyphen, apostrophe
and space, and characters that show nothing are folded. It is applied in two ways:

* ``fold`` and ``fold_word`` are for finding what must be hidden. They see through disguises too:
  a Cyrillic "а" is a Latin "a", and every mark is dropped.
* ``fold_case`` and ``fold_letters`` are for telling whether two names or passages are the same.
  Every script keeps its own letters, and the marks that it spells with.

Cases store keyed hashes of ``fold_word`` and ``fold_letters``, and labels under ``fold_case``. A
change to the tables is therefore a change to stored data.
"""
# ruff: noqa: E501, RUF001, RUF002 - look-alike characters are what this module is about

import re
import unicodedata
from array import array
from bisect import bisect_right
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

_LOOK_ALIKES = {
    "А": "A", "В": "B", "Е": "E", "К": "K", "М": "M", "Н": "H", "О": "O", "Р": "P", "С": "C",
    "Т": "T", "У": "Y", "Х": "X", "Ѕ": "S", "І": "I", "Ј": "J", "Ԛ": "Q", "Ԝ": "W", "Ґ": "G",
    "а": "a", "е": "e", "к": "k", "м": "m", "о": "o", "р": "p", "с": "c", "т": "t", "у": "y",
    "х": "x", "ѕ": "s", "і": "i", "ј": "j", "ԛ": "q", "ԝ": "w", "һ": "h", "ԁ": "d", "ӏ": "l",
    "Α": "A", "Β": "B", "Ε": "E", "Ζ": "Z", "Η": "H", "Ι": "I", "Κ": "K", "Μ": "M", "Ν": "N",
    "Ο": "O", "Ρ": "P", "Τ": "T", "Υ": "Y", "Χ": "X", "α": "a", "ι": "i", "κ": "k", "ν": "v",
    "ο": "o", "ρ": "p", "υ": "u", "Ꭺ": "A", "Ꮪ": "S",
}  # fmt: skip
_LETTERS = {
    "ø": "o", "Ø": "O", "ł": "l", "Ł": "L", "đ": "d", "Đ": "D", "ð": "d", "Ð": "D", "ħ": "h",
    "Ħ": "H", "ŧ": "t", "Ŧ": "T", "ŋ": "n", "Ŋ": "N", "ɓ": "b", "ɗ": "d", "ƙ": "k", "Ɓ": "B",
    "Ɗ": "D", "Ƙ": "K", "ə": "e", "Ə": "E", "ɑ": "a", "ɡ": "g", "ı": "i", "ſ": "s",
}  # fmt: skip
_LONG = {
    "ß": "ss", "ẞ": "SS", "æ": "ae", "Æ": "AE", "œ": "oe", "Œ": "OE", "þ": "th", "Þ": "Th",
    "…": "...",
}  # fmt: skip
_HYPHENS = "‐‑‒–—―−﹘﹣-⁃⸺⸻〜~゠᠆֊"
_QUOTES = "ʿʾ’‘‛ʼʻʹʽˈ′´`＇ꞌ՚׳‵❛❜"
_DOUBLES = "“”„‟″«»❝❞＂"
_SPACES = "\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000"
_BREAKS = "\u2028\u2029\u0085\x0b\x0c"
_EXTRA = {"•": ".", "·": ".", "․": ".", "‧": ".", "⁄": "/", "∕": "/", "／": "/", "ˍ": "_"}
_FILLERS = "\u034f\u115f\u1160\u17b4\u17b5\u3164\uffa0"
_LONGEST_SPREAD = 8  # characters: a longer decomposition is a whole phrase
# In Thaana, the scripts of South and South-East Asia, and kana, another mark makes another name.
_SPELLS_WITH_MARKS = re.compile(
    r"[\u0780-\u07bf\u0900-\u109f\u1780-\u17b3\u17b6-\u17ff\u3099\u309a]"
)
_NOT_ASCII = re.compile(r"[^\x00-\x7f]")
_NOT_ASCII_RUN = re.compile(r"[^\x00-\x7f]+")
_FEW_KINDS = 40  # of characters; beyond this, one pass with a table costs less than a pass for each


def _fold_char(char: str, fold_part: Callable[[str], str]) -> str:
    """Return a character's plain spelling; ``fold_part`` folds the parts of a composed one."""
    for table in (_LETTERS, _LONG, _EXTRA):
        if char in table:
            return table[char]
    for group, plain in (
        (_HYPHENS, "-"),
        (_QUOTES, "'"),
        (_DOUBLES, '"'),
        (_SPACES, " "),
        (_BREAKS, "\n"),
    ):
        if char in group:
            return plain
    category = unicodedata.category(char)
    if category in {"Cf", "Mn", "Me"} or char in _FILLERS:
        return ""
    if category == "Nd":
        return str(unicodedata.digit(char))
    parts = [
        part for part in unicodedata.normalize("NFKD", char) if not unicodedata.combining(part)
    ]
    if parts == [char] or not parts or len(parts) > _LONGEST_SPREAD:
        return char
    return "".join(map(fold_part, parts))


def _fold_for_finding(char: str) -> str:
    return _LOOK_ALIKES.get(char) or _fold_char(char, _fold_for_finding)


def _fold_for_comparing(char: str) -> str:
    if char.casefold() != char:
        return "".join(map(_fold_for_comparing, char.casefold()))
    spread = unicodedata.normalize("NFKD", char)
    if _SPELLS_WITH_MARKS.search(spread) and not char.isdecimal():
        return spread
    return _fold_char(char, _fold_for_comparing)


def _fold_to_letters(char: str) -> str:
    folded = _fold_for_comparing(char)
    return "".join(part for part in folded if unicodedata.category(part)[0] in "LNM")


class _Table(dict[int, str]):
    """A translation table that folds each character when it is first met. ASCII stays as it is."""

    def __init__(self, fold_char: Callable[[str], str]) -> None:
        super().__init__({code: chr(code) for code in range(128)})
        self[ord("\r")] = "\n"
        self._fold_char = fold_char
        self.match_uneven = lru_cache(maxsize=64)(self._match_uneven)

    def __missing__(self, code: int) -> str:
        self[code] = folded = self._fold_char(chr(code))
        return folded

    def _match_uneven(self, chars: frozenset[str]) -> re.Pattern[str] | None:
        """Return a pattern for those of ``chars`` that do not fold to exactly one character."""
        uneven = sorted(char for char in chars if len(self[ord(char)]) != 1)
        return re.compile("[" + "".join(map(re.escape, uneven)) + "]") if uneven else None

    def translate(self, text: str, not_ascii: frozenset[str]) -> str:
        """Return the folded text, given the kinds of character in it that are not ASCII."""
        if len(not_ascii) > _FEW_KINDS:
            return text.translate(self)
        for char in (*not_ascii, "\r"):
            plain = self[ord(char)]
            if plain != char:
                text = text.replace(char, plain)
        return text


_FINDING = _Table(_fold_for_finding)
_COMPARING = _Table(_fold_for_comparing)
_BARE = _Table(_fold_to_letters)
_MISREAD_DIGITS = bytes(range(256)).lower().replace(b"01", b"ol")
_ASCII_SIGNS = bytes(code for code in range(128) if not chr(code).isalnum())


@dataclass(frozen=True, slots=True)
class Folded:
    """Folded text. Characters from ``breaks[k]`` on came from ``origin[k]`` on, one for one.

    ``origin`` is None when nothing moved.
    """

    text: str
    original: str
    origin: array[int] | None = None
    breaks: array[int] | None = None

    def start(self, index: int) -> int:
        """Return the original offset at which the folded character at ``index`` begins."""
        if self.origin is None or self.breaks is None:
            return index
        if index >= len(self.text):
            return len(self.original)
        stretch = bisect_right(self.breaks, index) - 1
        return self.origin[stretch] + index - self.breaks[stretch]

    def end(self, index: int) -> int:
        """Return the original offset after the folded range that ends at ``index``.

        Marks and invisible characters that follow the last letter belong to it.
        """
        if self.origin is None or index <= 0:
            return index
        stop = self.start(index - 1) + 1
        while stop < len(self.original) and _FINDING[ord(self.original[stop])] == "":
            stop += 1
        return stop

    def mapped[Ranged: tuple[Any, ...]](self, spans: list[Ranged]) -> list[Ranged]:
        """Put each span over the same place of the original text, and return the list.

        A span is a named tuple that begins with its start and end. The list is changed and not
        copied: a long text has tens of thousands.
        """
        if self.origin is None or self.breaks is None:
            return spans
        first_moved = self.breaks[1]
        for index, span in enumerate(spans):
            if span[1] >= first_moved:
                make_span: Callable[..., Ranged] = type(span)
                spans[index] = make_span(self.start(span[0]), self.end(span[1]), *span[2:])
        return spans


def _fold_with_offsets(text: str, table: _Table) -> Folded:
    if text.isascii():
        return Folded(text.replace("\r", "\n"), text)
    not_ascii = frozenset(_NOT_ASCII.findall(text))
    folded = table.translate(text, not_ascii)
    uneven = table.match_uneven(not_ascii)
    if uneven is None:
        return Folded(folded, text)
    origin, breaks = array("l", [0]), array("l", [0])
    gained = 0
    for found in uneven.finditer(text):
        offset, size = found.start(), len(table[ord(found.group())])
        for extra in range(size):
            origin.append(offset)
            breaks.append(offset + gained + extra)
        gained += size - 1
        origin.append(offset + 1)
        breaks.append(offset + 1 + gained)
    return Folded(folded, text, origin, breaks)


def fold(text: str) -> Folded:
    """Return the text as detectors read it, with its case and line breaks, and the way back."""
    return _fold_with_offsets(text, _FINDING)


def fold_word(written: str) -> str:
    """Return a word as word lists and a file's index hold it: folded, and in lower case."""
    return (written if written.isascii() else written.translate(_FINDING)).lower()


def fold_case(text: str) -> str:
    """Return the text as it is compared: "Głowacki" and "GLOWACKI" are both "glowacki"."""
    not_ascii = frozenset(() if text.isascii() else _NOT_ASCII.findall(text))
    return _COMPARING.translate(text, not_ascii).lower()


def fold_case_with_offsets(text: str) -> Folded:
    """Return what ``fold_case`` does, with the way back to the original's offsets."""
    folded = _fold_with_offsets(text, _COMPARING)
    return Folded(folded.text.lower(), text, folded.origin, folded.breaks)


def fold_letters(text: str) -> str:
    """Return the letters and digits of ``fold_case``, without the spaces and signs between them.

    Recognition confuses "0" with "o" and "1" with "l", so those are the same too.
    """
    # ASCII is folded as bytes, which is several times as fast.
    letters = text.encode(errors="replace").translate(_MISREAD_DIGITS, _ASCII_SIGNS).decode()
    if letters.isascii():
        return letters
    return _NOT_ASCII_RUN.sub(lambda run: run[0].translate(_BARE), letters)

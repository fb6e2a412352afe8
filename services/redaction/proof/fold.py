"""Brings text to the forms the verifier compares: what looks the same becomes the same."""

# ruff: noqa: RUF001 - the table below is about characters that look alike
import re
import unicodedata
from collections.abc import Iterator, Sequence
from functools import cached_property, lru_cache
from itertools import chain
from typing import overload

from services.redaction.proof.emoji_names import drop_emoji_names

# Letters of other scripts that look like Latin ones, and Latin letters without a decomposition.
_LOOKALIKES = str.maketrans(
    "АВЕЅІЈКМНОРСТУХавеѕіјкмнорстухԁһԛԝΑΒΕΖΗΙΚΜΝΟΡΤΥΧαεικνορτυχØøĐđŁłĦħŦŧıȷŊŋƏəÐð’‘ʿʾʼ＇`´‛ʹ‐‑‒–—−“”„«»•",
    "ABESIJKMHOPCTYXabesijkmhopctyxdhqwABEZHIKMNOPTYXaeiknoptuxOoDdLlHhTtijNnEeDd''''''''''------\"\"\"\"\"*",
)
_CONFUSED = {"0": "o", "1": "l", "5": "s", "8": "b", "|": "l", "$": "s"}
_MISREAD = re.compile(r"(?<=[A-Za-z])[0158|$]|[0158|$](?=[A-Za-z])")
_WIDER = {"ß": "ss", "Æ": "Ae", "æ": "ae", "Œ": "Oe", "œ": "oe", "Þ": "Th", "þ": "th"}
# Calibri's ligatures, as the numbers of their glyphs; the first is also a capital of real names.
_FT = re.compile("\u014c(?:(?<=[a-z].)|(?<=[A-Z].)(?=[a-z]))")
_WIDER |= {"\u019e": "tf", "\u019f": "ti", "\u01a9": "tt", "\u01ab": "tti"}
# written so that a search has a first character to go to
_WIDE = re.compile(r"[^\x00-\x7f][^\x00-\x7f]*")
_SELDOM = 1.1  # bytes a character: up to here, others than those of English are few
_BATCH = 1 << 18
_SPLIT_WORD = re.compile(r"[-\u00ad]\s*[\r\n]\s*")
_TOKEN = re.compile(r"[^\W_]+")
_CAMEL = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+")
_NOT_ALNUM = re.compile(r"[\W_]+")


class _Folded(dict[int, int | str | None]):
    """Look-alikes become Latin letters, marks and invisible characters go; learnt as it is used."""

    def __missing__(self, code: int) -> int | None:
        category = unicodedata.category(chr(code))
        seen = category not in {"Mn", "Me", "Cf"}
        # Signs of any script part words; one kind of gap keeps the rest of the work on plain text.
        self[code] = kept = (code if category[0] in "LNM" else 32) if seen else None
        return kept


_FOLDED = _Folded(_LOOKALIKES)


class _Narrowed(dict[int, str]):
    """Any character as what it folds to; learnt as it is used."""

    def __missing__(self, code: int) -> str:
        wide = _WIDER.get(chr(code), chr(code))
        self[code] = made = unicodedata.normalize("NFKD", wide).translate(_FOLDED)
        return made


_NARROWED = _Narrowed()


_WORDS_ONLY = {code: chr(code) if chr(code).isalnum() else " " for code in range(128)}


class Token:
    """One word of a folded text: lower case, and whether it began with a capital.

    Where it stands is worked out when somebody asks, which is seldom.
    """

    __slots__ = ("_at", "_found", "capital", "word")

    def __init__(self, written: str, found: Tokens, at: int) -> None:
        self.word, self.capital = written.lower(), written[0].isupper()
        self._found, self._at = found, at

    @property
    def start(self) -> int:
        """Where the word begins in the text."""
        return self._found.spans[self._at][0]

    @property
    def end(self) -> int:
        """Where it ends."""
        return self._found.spans[self._at][1]


@lru_cache(maxsize=4)
def plain(text: str) -> str:
    """No accents, no invisible characters, no look-alikes, no word split at a line's end."""
    text = drop_emoji_names(text)
    if not text.isascii():
        if "\u00ad" in text:
            text = _SPLIT_WORD.sub("", text)
        text = _FT.sub("ft", text)
        # Each character by itself: what decomposing would reorder are marks, and these go.
        text = _WIDE.sub(_narrowed, text) if _mostly_ascii(text) else text.translate(_NARROWED)
    return _SPLIT_WORD.sub("", text) if "-" in text else text


def _mostly_ascii(text: str) -> bool:
    return len(text.encode("utf-8", "replace")) < _SELDOM * len(text)


def _narrowed(hit: re.Match[str]) -> str:
    return hit.group().translate(_NARROWED)


def in_batches(text: str) -> Iterator[list[str]]:
    """What ``split`` gives, some at a time: all words of a long text take ten times its size."""
    at = 0
    while (end := text.find(" ", at + _BATCH)) >= 0:
        yield text[at:end].split()
        at = end
    yield text[at:].split()


@lru_cache(maxsize=4)
def as_written(folded: str) -> str:
    """The words of a folded text, one space before, between and after them."""
    plain_words = folded.translate(_WORDS_ONLY) if folded.isascii() else _NOT_ALNUM.sub(" ", folded)
    return f" {' '.join(filter(None, map(' '.join, in_batches(plain_words))))} "


@lru_cache(maxsize=4)
def spaced(folded: str) -> str:
    """The same in lower case."""
    return as_written(folded).lower()


@lru_cache(maxsize=4)
def word_bag(spaced: str) -> frozenset[str]:
    """The different words of a spaced text."""
    return frozenset(chain.from_iterable(in_batches(spaced)))


class Tokens(Sequence[Token]):
    """The words of a folded text in order, each made when it is asked for."""

    def __init__(self, folded: str) -> None:
        self._folded = folded
        self._written = as_written(folded).split()

    @cached_property
    def spans(self) -> list[tuple[int, int]]:
        """Where each word begins and ends."""
        return [hit.span() for hit in _TOKEN.finditer(self._folded)]

    def __len__(self) -> int:
        return len(self._written)

    @overload
    def __getitem__(self, at: int) -> Token: ...
    @overload
    def __getitem__(self, at: slice) -> list[Token]: ...
    def __getitem__(self, at: int | slice) -> Token | list[Token]:
        if isinstance(at, slice):
            numbers = range(*at.indices(len(self)))
            return [Token(self._written[n], self, n) for n in numbers]
        return Token(self._written[at], self, at)


def words(text: str) -> tuple[str, ...]:
    """The folded words of a register value."""
    return tuple(token.word for token in Tokens(plain(text)))


def tight(text: str) -> str:
    """Letters and digits only, lower case; expects folded text."""
    return _NOT_ALNUM.sub("", text).lower()


def word_set(listed: str) -> frozenset[str]:
    """The words of a table written as one string."""
    return frozenset(listed.split())


def camel_parts(chunk: str) -> list[str]:
    """``AmeliaOkafor2`` as its parts."""
    return [part.lower() for part in _CAMEL.findall(chunk)]


def unconfused(text: str) -> str:
    """Digits beside letters as the letters they are often misread for; numbers stay numbers."""
    return _MISREAD.sub(lambda hit: _CONFUSED[hit.group()], text)

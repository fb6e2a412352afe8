"""Stretches of text worth a closer look, so that costly patterns see little of it."""

import re
import string
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any

import ahocorasick

_LET_GO: list[Callable[[], None]] = []


def once[Found](found_in: Callable[[str], Found]) -> Callable[[str], Found]:
    """Works a thing out once for each text, whichever rules ask, until ``forget``."""
    kept = lru_cache(maxsize=64)(found_in)
    _LET_GO.append(kept.cache_clear)
    return kept


def forget() -> None:
    """Lets go of the texts met so far and of all that was worked out for them once."""
    for let_go in _LET_GO:
        let_go()


def around(places: Iterable[int], size: int, before: int, after: int) -> Iterator[tuple[int, int]]:
    """Ranges that reach from ``before`` to ``after`` round each place; touching ranges are joined.

    ``places`` are in order; ``size`` is the length of the text.
    """
    start = stop = -1
    for place in places:
        if start >= 0 and place - before > stop:
            yield start, stop
            start = -1
        if start < 0:
            start = max(0, place - before)
        stop = min(size, place + after)
    if start >= 0:
        yield start, stop


def near(text: str, trigger: re.Pattern[str], before: int, after: int) -> Iterator[tuple[int, int]]:
    """Ranges round every match of a cheap pattern."""
    return around((m.start() for m in trigger.finditer(text)), len(text), before, after)


def places(text: str, sought: str) -> Iterator[int]:
    """Where each mention of a short string begins, in order."""
    at = text.find(sought)
    while at >= 0:
        yield at
        at = text.find(sought, at + 1)


_FIGURES = bytes(0x30 if 0x30 <= code <= 0x39 else 0x20 for code in range(256))  # noqa: PLR2004


@once
def numbers(text: str) -> list[tuple[int, int]]:
    """Where each row of figures begins and ends; many rules need look nowhere else."""
    marks = text.encode("ascii", "replace").translate(_FIGURES) + b" "
    found, end = [], 0
    while (start := marks.find(b"0", end)) >= 0:
        end = marks.find(b" ", start)
        found.append((start, end))
    return found


def from_first(pattern: re.Pattern[str], text: str) -> Iterator[re.Match[str]]:
    """Every match of a pattern that can only begin with the first figure of a number."""
    return _at(pattern, text, [start for start, _ in numbers(text)])


def _at(pattern: re.Pattern[str], text: str, places: Iterable[int]) -> Iterator[re.Match[str]]:
    done, match = 0, pattern.match
    for place in places:
        if place >= done and (found := match(text, place)):
            done = found.end()
            yield found


_MARKS = bytearray(b" " * 256)
for _chars, _mark in ((string.digits, "0"), (string.ascii_letters + "|!'", "a"), ("./-", "-")):
    for _char in _chars:
        _MARKS[ord(_char)] = ord(_mark)
_MIXED = re.compile(rb"0(?:a|(?<=a0)| ?-a)")


@once
def _mixed(text: str) -> list[int]:
    marks = text.encode("ascii", "replace").translate(_MARKS)
    return [found.start() for found in _MIXED.finditer(marks)]


def from_mixed(pattern: re.Pattern[str], text: str) -> Iterator[re.Match[str]]:
    """Every match of a pattern that can only begin with a figure that has a letter beside it.

    A mark that may be a letter counts as one, and so does a letter after a hyphen or a stop.
    """
    return _at(pattern, text, _mixed(text))


def automaton(keys: dict[str, Any]) -> Any:
    """One look through a text for many words at once; each gives its length and its value."""
    found = ahocorasick.Automaton()
    for key, value in keys.items():
        found.add_word(key, (len(key), value))
    found.make_automaton()
    return found


def by_word(kinds: Mapping[str, Iterable[str]]) -> dict[str, tuple[str, ...]]:
    """The kinds each word stands for, from the words of each kind."""
    found: dict[str, tuple[str, ...]] = {}
    for kind, words in kinds.items():
        for word in words:
            found[word] = (*found.get(word, ()), kind)
    return found


_WORD_START = re.compile(r"(?<![A-Za-z0-9])[A-Za-z0-9]")


def leading(
    pattern: re.Pattern[str], text: str, back: int, at: int, end: int
) -> re.Match[str] | None:
    """The first match that begins with a word from ``back`` to ``at`` and reaches past ``at``."""
    for word in _WORD_START.finditer(text, max(0, back), at + 1):
        match = pattern.match(text, word.start(), end)
        if match and match.end() > at:
            return match
    return None

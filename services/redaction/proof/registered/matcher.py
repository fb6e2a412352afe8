"""Finds which needles may stand in a text, all at once: one pass whatever the register's size.

An answer here is a candidate. ``search`` judges each where it stands; what has no candidate needs
no judging, which is nearly every page of nearly every file.
"""

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Any

import ahocorasick

from services.redaction.proof.fold import as_written, plain, spaced, word_bag
from services.redaction.proof.registered.days import MONTH_STARTS, days
from services.redaction.proof.registered.kept import Decided
from services.redaction.proof.registered.near import Neighbours
from services.redaction.proof.registered.needles import Needle, Needles
from services.redaction.proof.registered.numbers import MEDIUM_FROM, number_in

_MISREAD = re.compile(r"\d(?:[ .\-]?[\dOoIlSB|]){7,}")
_TOUCHING = re.compile(r"\d[ .\-]?[OoIlSB|]")
_AS_DIGITS = str.maketrans("OoIlSB|", "0011581")
_GAPS = re.compile(r"[ .\-]")
_RUN = re.compile(r"\d+")
_SURE_DIGITS = 6
# The kinds of characters of a text, one for each: what cannot match there need not be tried.
_KINDS = {
    code: "0" if chr(code).isdigit()
    else " " if chr(code).isspace() or chr(code) in "().-/"
    else "O" if chr(code) in "OoIlSB|"
    else "x"
    for code in range(128)
}  # fmt: skip
_TOUCHING_KINDS = re.compile(r"0 ?O")
_RUN_OF_KINDS = re.compile(r"000*")  # a literal beginning is found at the speed of a copy
_DIGITS_APART = {code: chr(code) if chr(code).isdigit() else " " for code in range(128)}
RAW_FROM = 6  # in bytes of unknown meaning, shorter forms occur by chance
_WHOLE_DATES = frozenset({6, 8})
_YEARS = frozenset({2, 4})
_BESIDE = 40  # characters: longer than any way to write a day


class Matcher:
    """The needles of one verification, made ready; ``decided`` is what a person kept."""

    def __init__(self, needles: Needles) -> None:
        self.needles = needles
        self.decided: Decided | None = None
        self.near = Neighbours(needles)
        forms = [known for listed in needles.phrases.values() for known in listed]
        self._phrases = _phrase_automaton(forms)
        self._long_phrases = _phrase_automaton(
            [(form, needle) for form, needle in forms if len(needle.form) >= RAW_FROM]
        )
        self._runs = _automaton([*needles.tights, *needles.glued])
        self._digits = _automaton(needles.digits)
        # Two readings of a page mostly have the same words.
        self.standing = lru_cache(maxsize=4)(self._standing)
        self._years: dict[int, list[tuple[int, int]]] = {}
        for year, month, day in needles.days:
            self._years.setdefault(year, []).append((month, day))

    def forget(self) -> None:
        """Drop what is remembered of the last texts."""
        for remembering in (self.standing, _kinds, plain, as_written, spaced, word_bag):
            remembering.cache_clear()

    def _standing(self, written: str, spaced: str, *, raw: bool) -> tuple[list[int], set[str]]:
        """Which words some phrase may begin with, counted from 0, and the runs that stand there.

        ``written`` has the capitals that some forms must begin with. ``raw``: bytes of unknown
        meaning, of which only phrases from ``RAW_FROM`` letters count.
        """
        automaton = self._long_phrases if raw else self._phrases
        starts = [] if automaton is None else _starts(automaton, written, spaced)
        return starts, set(_found(self._runs, spaced.replace(" ", "")))

    def digits(self, folded: str, *, syntax: bool = False) -> Iterator[Needle]:
        """Numbers and short codes of the register, however grouped, and as a scan misreads them."""
        if self._digits is None:
            return
        known, longer = self.needles.digits, self.needles.longer
        for form in dict.fromkeys(_found(self._digits, spaced(folded).replace(" ", ""))):
            if number_in(form, folded, syntax=syntax, allowed=longer.get(form, ())):
                yield known[form]
        if not syntax:
            misread = _found(self._digits, "\n".join(_misread(folded)))
            yield from (known[form] for form in misread if len(form) >= MEDIUM_FROM)

    def days(self, folded: str) -> Iterator[Needle]:
        """Days of the register; dates are read only beside the years that are looked for."""
        if not self._years:
            return
        kinds, known = _kinds(folded), self.needles.days
        for hit in _RUN_OF_KINDS.finditer(kinds) if kinds else _RUN.finditer(folded):
            run = folded[hit.start() : hit.end()]
            if len(run) in _WHOLE_DATES:
                window = _around(folded, hit, 0)
            elif len(run) in _YEARS and (wanted := self._years.get(int(run))) is not None:
                window = _around(folded, hit, _BESIDE)
                if not _may_be(window, wanted):
                    continue
            else:
                continue
            yield from (known[day] for day in days(window) if day in known)


def _starts(automaton: Any, written: str, spaced: str) -> list[int]:
    shows_capitals = len(written) == len(spaced)  # a few letters are longer in lower case
    firsts = set()
    for end, (length, capital) in automaton.iter(spaced):
        first = end - length + 1
        if not (capital and shows_capitals) or written[first + 1].isupper():
            firsts.add(first)
    starts, at, count = [], 0, -1
    for first in sorted(firsts):
        count += spaced.count(" ", at, first + 1)
        at = first + 1
        starts.append(count)
    return starts


@lru_cache(maxsize=4)
def _kinds(folded: str) -> str:
    """The kind of each character; nothing where some are not those of plain English."""
    return folded.translate(_KINDS) if folded.isascii() else ""


def _misread(folded: str) -> Iterator[str]:
    kinds = _kinds(folded)
    if _TOUCHING_KINDS.search(kinds) if kinds else _TOUCHING.search(folded):
        for hit in _MISREAD.finditer(folded):
            whole = _GAPS.sub("", hit.group())
            if _SURE_DIGITS <= sum(c.isdigit() for c in whole) < len(whole):
                yield whole.translate(_AS_DIGITS)


def _around(folded: str, hit: re.Match[str], reach: int) -> str:
    """The text beside a number, without cutting another number in two."""
    start, end = max(0, hit.start() - reach), min(len(folded), hit.end() + reach)
    while start > 0 and folded[start - 1].isdigit():
        start -= 1
    while end < len(folded) and folded[end].isdigit():
        end += 1
    return folded[start:end]


def _may_be(window: str, wanted: Iterable[tuple[int, int]]) -> bool:
    runs = window.translate(_DIGITS_APART).split() if window.isascii() else _RUN.findall(window)
    fields = {int(run) for run in runs if len(run) in {1, 2}}
    low = window.lower()
    return any(d in fields and (m in fields or MONTH_STARTS.get(m, "?") in low) for m, d in wanted)


def _phrase_automaton(forms: Iterable[tuple[tuple[str, ...], Needle]]) -> Any:
    """One automaton for phrases; each gives its length and whether it must have a capital."""
    made = ahocorasick.Automaton()
    for form, needle in forms:
        phrase = f" {' '.join(form)} "
        made.add_word(phrase, (len(phrase), needle.capital))
    if not len(made):
        return None
    made.make_automaton()
    return made


def _automaton(forms: Iterable[str]) -> Any:
    """One automaton for all forms, or None when there are none."""
    made = ahocorasick.Automaton()
    for form in forms:
        made.add_word(form, form)
    if not len(made):
        return None
    made.make_automaton()
    return made


def _found(automaton: Any, text: str) -> Iterator[str]:
    if automaton is not None and text:
        for _, form in automaton.iter(text):
            yield form

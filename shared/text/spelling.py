"""Words and postcodes that are spelt out, as a transcript writes them down.

"B, R, A, double N", "K-O-W", "Kilo Oscar Whiskey", "K for king" and "W F one three" are all runs of
characters that are said one at a time. A tab ends a run, because it parts the cells of a table.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from shared.text.numbers import ONES, TEENS, TENS, number_words

_CODE_WORDS = (
    "alpha|alfa|bravo|charlie|delta|echo|foxtrot|golf|hotel|india|juliett?|kilo|lima|mike|november"
    "|oscar|papa|quebec|romeo|sierra|tango|uniform|victor|whiske?y|x-?ray|yankee|zulu|zed"
)
_NOUGHT = "oh|zero|nought"
_SAID = (
    r"(?:(?P<double>double)[ -])?"
    rf"(?:(?P<word>{_CODE_WORDS})"
    r"|(?P<letter>[^\W\d_])(?: (?:for|as in) (?:x-ray|[a-z]+))?"
    rf"|(?P<number>(?:{TENS})(?:[ -](?:{ONES}))?|{TEENS}|{ONES}|{_NOUGHT})"
    r"|(?P<figures>[0-9]{1,2}))"
    r"(?![^\W_]|['\u2019](?:m|d|ve|ll)\b)"
)
_GAP = r"(?: ?[-\u2010-\u2014,.\u2026]{1,3}| ) {0,2}\n? {0,8}|\n {0,8}"
_FIRST = re.compile(rf"(?i)(?<![^\W_])(?<!\w['\u2019]){_SAID}")
_NEXT = re.compile(rf"(?i)(?:{_GAP}){_SAID}")
# This is far quicker to look for than a whole character.
_BEGINNING = re.compile(rf"[^a-z0-9](?:[a-z?]|double|{_CODE_WORDS})(?![a-z0-9])".encode())
_POSTCODE = re.compile(r"[a-z]{1,2}[0-9][a-z0-9]?[0-9][abd-hjlnp-uw-z]{2}")
_MOST_IN_POSTCODE = 7
_WORDS = frozenset("aAI")
_FEWEST = 3  # characters that are said; two are initials


class Said(NamedTuple):
    """What is said at one place: a small letter or a figure, or two of them."""

    start: int
    end: int
    characters: str


def find_runs(text: str) -> Iterator[list[Said]]:
    """Yield each run of characters that are said one at a time, from its first letter on."""
    done = 0
    low = b" " + text.encode("ascii", "replace").lower()  # With the space, offsets are the text's.
    for beginning in _BEGINNING.finditer(low):
        found = _FIRST.match(text, beginning.start()) if beginning.start() >= done else None
        run = []
        while found:
            run.append(_read(found))
            done = found.end()
            found = _NEXT.match(text, done)
        if len(run) >= _FEWEST:
            yield run


def join(run: Sequence[Said]) -> str:
    """Return what a run spells, in small letters."""
    return "".join(said.characters for said in run)


def find_postcodes(run: Sequence[Said]) -> Iterator[Sequence[Said]]:
    """Yield the parts of a run that have the shape of a postcode."""
    done = 0
    for first in range(len(run)):
        for last in range(first + _FEWEST, min(first + _MOST_IN_POSTCODE, len(run)) + 1):
            if first >= done and _POSTCODE.fullmatch(join(run[first:last])):
                done = last
                yield run[first:last]


def find_words(text: str) -> Iterator[Sequence[Said]]:
    """Yield the runs of letters alone, without the "a" or "I" of the sentence around them."""
    for run in find_runs(text):
        figures = [place for place, said in enumerate(run) if said.characters.isdigit()]
        for before, after in pairwise([-1, *figures, len(run)]):
            letters = _without_sentence(text, run[before + 1 : after])
            if len(letters) >= _FEWEST:
                yield letters


def write_out(value: str) -> str:
    """Return the word that all of a value spells, and else the value. Initials stay as they are."""
    letters = next(find_words(value), None)
    if letters is None or (letters[0].start, letters[-1].end) != (0, len(value)):
        return value
    return join(letters).title() if is_dictated(value, letters) else value


def is_dictated(text: str, letters: Sequence[Said]) -> bool:
    """Return whether more than spaces and stops, which also part initials, shows a spelling."""
    has_signs = any(gap not in {"", "."} for gap in _list_gaps(text, letters))
    return has_signs or all(said.end - said.start > 1 for said in letters)


def _list_gaps(text: str, run: Sequence[Said]) -> list[str]:
    """Return the signs between the characters of a run, without white space."""
    return [text[left.end : right.start].strip() for left, right in pairwise(run)]


def _without_sentence(text: str, letters: Sequence[Said]) -> Sequence[Said]:
    if len(letters) <= _FEWEST:
        return letters
    gaps = _list_gaps(text, letters)
    first, last = (text[said.start : said.end] for said in (letters[0], letters[-1]))
    if last in _WORDS and gaps[-1] not in {gaps[-2], "-"} and text.startswith(" ", letters[-1].end):
        letters = letters[:-1]
    if first in _WORDS and gaps[1] and not gaps[0]:
        letters = letters[1:]
    return letters


def _read(found: re.Match[str]) -> Said:
    if found["number"]:
        characters = str(number_words(found["number"].lower()) or 0)
    else:
        characters = found["figures"] or (found["letter"] or found["word"]).lower()[0]
    start = min(found.start(group) for group, value in found.groupdict().items() if value)
    return Said(start, found.end(), characters * 2 if found["double"] else characters)

"""Arabic and Hebrew in the order they are read, worked out from where letters and words stand.

The extractor's own order depends on how a program drew them: of a browser's it gives some words
backwards and others not, and nobody would find a name in that.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from itertools import groupby

_LEFTWARD = re.compile("[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]")
_KINDS = {"R": "R", "AL": "R", "L": "L", "EN": "D", "AN": "D", "NSM": "M"}
"""Leftward, rightward, a digit, a mark on a letter; all else is N and has no way of its own."""
_AMID_LEFTWARD = re.compile("L(?:[LDN]*[LD])?|.")
_AMID_RIGHTWARD = re.compile("R(?:[RDN]*R)?|.")
_RUN = re.compile("M*R[RM]*|[LD][LDM]*|.")
_NEVER_FIRST = "\u0622\u0623\u0625\u0627"  # an alef is joined to no letter after it
_ALLAH = "\u0627\u0644\u0644\u0647"  # one glyph all the same


def runs_leftward(text: str) -> bool:
    """Whether a text has anything in a script written from right to left."""
    return not text.isascii() and _LEFTWARD.search(text) is not None


def kind_of(word: str) -> str:
    """R for a word read leftward, L for one read rightward, D for a number, N for the rest."""
    kinds = _kinds(word)
    return next((kind for kind in "RLD" if kind in kinds), "N")


def as_read(kinds: str, *, leftward: bool) -> list[int]:
    """The places of things that stand from left to right, in the order they are read."""
    if leftward:
        runs = [range(*run.span()) for run in _AMID_LEFTWARD.finditer(kinds)]
        return [at for run in reversed(runs) for at in run]
    return [at for run in _AMID_RIGHTWARD.finditer(kinds) for at in reversed(range(*run.span()))]


def spelled(letters: Sequence[str], middles: Sequence[float]) -> str:
    """One word from its letters as the extractor gives them, and how far right each stands."""
    kinds = "".join([_kinds(letter[:1]) or "N" for letter in letters])
    runs = sorted((range(*run.span()) for run in _RUN.finditer(kinds)), key=lambda r: middles[r[0]])
    texts = []
    for run in runs:
        glyphs = [
            "".join(letters[at] for at in same) for _, same in groupby(run, middles.__getitem__)
        ]
        if "R" in kinds[run.start : run.stop]:
            places = [middles[at] for at in run if kinds[at] == "R"]
            glyphs = list(_leftward(glyphs, turned=places[0] >= places[-1]))
        texts.append("".join(glyphs))
    ways = "".join(map(kind_of, texts)).replace("D", "L")
    return "".join(texts[at] for at in as_read(ways, leftward="R" in ways))


def _leftward(glyphs: list[str], *, turned: bool) -> Iterator[str]:
    """Glyphs from the right; in a word that the extractor ``turned``, so are joined letters."""
    for glyph in glyphs if turned else reversed(glyphs):
        likely = glyph[::-1] if turned else glyph
        yield next((one for one in (likely, likely[::-1]) if _may_be_joined(one)), likely)


def _may_be_joined(glyph: str) -> bool:
    first = glyph[:1]
    is_allah = glyph == _ALLAH
    return is_allah or not (first in _NEVER_FIRST or _kinds(first) == "M" or glyph[::-1] == _ALLAH)


def _kinds(text: str) -> str:
    return "".join([_KINDS.get(unicodedata.bidirectional(letter), "N") for letter in text])

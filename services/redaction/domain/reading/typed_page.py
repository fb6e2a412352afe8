"""How the words of a typed page look, so that a copy can set them as type on the page's ground.

A page's *ground* is the page drawn without those words. Places and sizes are points from the top
left of the upright page, and colours are ``0xRRGGBB``.
"""

import json
import zlib
from collections.abc import Iterable
from typing import NamedTuple

WELL_PAST = 1.0
"""Ems. A line that ends so far after its words is a form's line. A shorter one underlines them."""


class Decoration(NamedTuple):
    """An underline, strike or highlight. Its edges are measured down from the base line."""

    top: float
    bottom: float
    colour: int


class Run(NamedTuple):
    """Letters of one word that look alike: their range in the reading's text, and their look.

    ``font`` is the number of one of the source's fonts.
    """

    start: int
    end: int
    x0: float
    x1: float
    base: float
    size: float
    font: int
    colour: int
    decorations: tuple[Decoration, ...] = ()


class Substitute(NamedTuple):
    """The installed face that stands for a font of the source, and how much wider it is set."""

    face: str
    stretch: float


TypedWords = dict[int, tuple[Run, ...]]
"""The runs of each word that is not in the ground, by the word's start."""


def dump_words(words: Iterable[Iterable[Run]]) -> bytes:
    """Return the runs of a page's words, packed."""
    return zlib.compress(json.dumps([list(runs) for runs in words]).encode(), 1)


def load_words(packed: bytes) -> TypedWords:
    """Return what ``dump_words`` packed."""
    words = {}
    for listed in json.loads(zlib.decompress(packed)):
        runs = tuple(
            Run._make([*fields, tuple(map(Decoration._make, decorations))])
            for *fields, decorations in listed
        )
        words[runs[0].start] = runs
    return words

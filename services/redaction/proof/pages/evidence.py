"""What the source's pages looked like and said, handed over by whoever built an edition.

A page of the source comes as pixels, with the verifier's own reading of them or, if it is typed,
the file's words. Its changes are the builder's claim. Nothing is believed before the edition's
pixels are compared. A page whose evidence is missing, damaged or does not fit is read afresh.
"""

import hashlib
import mmap
import zlib
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from PIL import Image

from services.redaction.proof.memo import Memo
from services.redaction.proof.recognition.morphology import Box

_MOST_PIXELS = 24_000_000
_MOST_WORDS = 20_000
_LONGEST = 400
_PARTS = 6  # of a word: its text, four edges and its line


class Seen(NamedTuple):
    """A word read on the source: its text, its box in pixels from the top left, its line."""

    text: str
    x0: float
    y0: float
    x1: float
    y1: float
    line: int


@dataclass(frozen=True, slots=True)
class SourcePage:
    """One page of the source: its size in pixels, its words, and where its pixels are kept.

    ``reading`` is the verifier's own, as ``PageReading.dump`` wrote it.
    """

    width: int
    height: int
    words: tuple[Seen, ...]
    at: int
    size: int
    colour: bool = False
    reading: str = ""


@dataclass(frozen=True, slots=True)
class Changes:
    """What is said to have been done to a page, in this order, and where people kept words.

    Each cover has the grey at its index in ``shades``; a move takes a box of the source to another.
    ``foot`` rows of white are added below the source first.
    """

    covers: tuple[Box, ...] = ()
    shades: tuple[int, ...] = ()
    moves: tuple[tuple[Box, Box], ...] = ()
    written: tuple[tuple[Box, str], ...] = ()
    kept: tuple[Box, ...] = ()
    foot: int = 0


@dataclass(frozen=True, slots=True)
class TypedClaim:
    """A page that is said to be type over a ground, which is a page of ``Evidence.grounds``.

    ``changes`` were made to the ground. No word may be set inside the ``boxes``, given in points.
    ``words`` are those of the source's page, also in points.
    """

    ground: int
    changes: Changes
    boxes: tuple[tuple[float, ...], ...] = ()
    words: tuple[Seen, ...] = ()


@dataclass(slots=True)
class Evidence:
    """The pages of one source by number; ``held`` are their pixels, each page packed by itself.

    Without ``models``, text recognition is switched off, and only tesseract may read its pages.
    ``are_grounds`` says that the pages to be read are typed pages, drawn without their words.
    For a typeset edition, ``held`` are the proved editions of its ``pictures``: of each its place,
    its length, and the width and height to which it was reduced.
    """

    pages: Mapping[int, SourcePage] = field(default_factory=dict)
    held: bytes | mmap.mmap = b""
    changes: Mapping[int, Changes] = field(default_factory=dict)
    models: bool = True
    pictures: tuple[Box, ...] | None = None
    memo: Memo = field(default_factory=Memo)
    sample_key: str = ""
    grounds: Evidence | None = None
    typed: Mapping[int, TypedClaim] = field(default_factory=dict)
    are_grounds: bool = False

    @property
    def is_of_pages(self) -> bool:
        """Whether it is the evidence of a page edition, painted or set as type."""
        return bool(self.pages or self.typed)

    def hash_page(self, number: int) -> str:
        """The digest of a page's packed pixels, which ties a reading to them."""
        page = self.pages[number]
        return hashlib.sha256(self.held[page.at : page.at + page.size]).hexdigest()

    def describe_page(self, number: int) -> tuple[object, ...]:
        """All that is given of a page, for the key of a ``memo`` entry."""
        known = self.pages.get(number)
        source = known and (self.hash_page(number), replace(known, at=0))
        return number, source, self.changes.get(number)

    def picture(self, number: int) -> Image.Image | None:
        """The grey pixels of a page; None where they are not there in full, or too many."""
        picture = self.open_picture(number)
        return picture and picture.convert("L")

    def open_picture(self, number: int) -> Image.Image | None:
        """The same, in colour if the page has any."""
        page = self.pages.get(number)
        if page is None or page.at + page.size > len(self.held):
            return None
        amount = page.width * page.height * (3 if page.colour else 1)
        worker = zlib.decompressobj()
        try:
            pixels = worker.decompress(self.held[page.at : page.at + page.size], amount + 1)
        except zlib.error:
            return None
        if len(pixels) != amount:
            return None
        mode, foot = "RGB" if page.colour else "L", self.changes.get(number, Changes()).foot
        if page.width * (page.height + foot) > _MOST_PIXELS:
            return None
        white = b"\xff" * (amount // page.height * foot)
        return Image.frombytes(mode, (page.width, page.height + foot), pixels + white)


def read_evidence(given: object, held: bytes | mmap.mmap, changes: object = None) -> Evidence:
    """Evidence as a request has it; a page in any other form counts as no evidence."""
    pages: dict[int, SourcePage] = {}
    for one in given if isinstance(given, list) else ():
        page = _page(one)
        if page is not None and isinstance(one["number"], int):
            pages[one["number"]] = page
    claimed: dict[int, Changes] = {}
    for one in changes if isinstance(changes, list) else ():
        with suppress(TypeError, KeyError, ValueError):  # then its page is read
            claimed[int(one["number"])] = _read_changes(one)
    return Evidence(pages, held, claimed)


def _read_typed(given: object) -> dict[int, TypedClaim]:
    """``Evidence.typed`` as a request has it; a page in any other form is read."""
    claims = {}
    for page in given if isinstance(given, list) else ():
        with suppress(TypeError, KeyError, ValueError):
            boxes = tuple((float(a), float(b), float(c), float(d)) for a, b, c, d in page["boxes"])
            short = [word for word in page.get("words", ()) if len(word[0]) <= _LONGEST]
            words = tuple(map(_word, short[:_MOST_WORDS]))
            claims[int(page["number"])] = TypedClaim(
                int(page["ground"]), _read_changes(page), boxes, words
            )
    return claims


def read_pictures(given: object) -> tuple[Box, ...]:
    """``Evidence.pictures`` as a request has them; in any other form, no picture is proved."""
    try:
        return tuple(map(_read_box, given)) if isinstance(given, list) else ()
    except TypeError, ValueError:
        return ()


def _read_changes(given: Any) -> Changes:
    return Changes(
        tuple(map(_read_box, given["covers"])),
        tuple(bytes(list(given["shades"]))),
        tuple((_read_box(box), _read_box(box, x, y)) for box, x, y in given["moves"]),
        tuple((_read_box(box), str(text)) for box, text in given["written"]),
        tuple(map(_read_box, given["kept"])),
        max(int(given.get("foot", 0)), 0),
    )


def _read_box(given: Any, across: int = 0, down: int = 0) -> Box:
    left, top, right, bottom = given
    return int(left + across), int(top + down), int(right + across), int(bottom + down)


def _page(given: Any) -> SourcePage | None:
    try:
        width, height, at, size = (given[key] for key in ("width", "height", "at", "size"))
        words = tuple(_word(word) for word in given["words"])
        del given["words"]
    except TypeError, KeyError, ValueError:
        return None
    whole = all(type(number) is int and number >= 0 for number in (width, height, at, size))
    if not whole or not 0 < width * height <= _MOST_PIXELS or len(words) > _MOST_WORDS:
        return None
    colour, reading = given.get("colour") is True, str(given.get("reading", ""))
    return SourcePage(width, height, words, at, size, colour, reading)


def _word(given: Any) -> Seen:
    if not isinstance(given, list) or len(given) != _PARTS or not isinstance(given[0], str):
        raise ValueError("a word is its text, its box and its line")
    x0, y0, x1, y1 = map(float, given[1:5])
    if len(given[0]) > _LONGEST or not (x0 <= x1 and y0 <= y1):
        raise ValueError("a word has a box")
    return Seen(given[0], x0, y0, x1, y1, int(given[5]))

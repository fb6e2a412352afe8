"""Cuts a file of an agency's record into the passages that people choose for a relative.

Every word and picture of the file is in exactly one passage. A picture on a printed page has no
characters, so it is given a position after the end of the text. Choosing it is then the same as
choosing a range of words. This module does no I/O.
"""

import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from itertools import pairwise
from typing import NamedTuple

from services.redaction.domain.passages.joined_blocks import ENTRY_OPENING, list_joined
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.anchored import _lies_in, _list_hanging
from services.redaction.domain.reading.margins import find_margins
from services.redaction.domain.reading.model import (
    Block,
    BlockKind,
    Page,
    PageSource,
    Reading,
    SpotKind,
)
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.reading.reader_notes import list_diagrams, list_notes

Range = tuple[int, int]

# A log that is typed without empty lines is one block, with a date or a time before each entry.
_NEW_ENTRY = re.compile(rf"\n(?={ENTRY_OPENING})")
_FEWEST_WORDS = 20  # a scanned page with fewer is taken for a picture
_MAIN_TEXT = "Main text"
_NOTE_PARTS = frozenset({"Footnote", "Endnote", "Comment", "Annotation", "Long answers"})
_UNDER_ALL_HEADINGS = 1000  # the level of a table's heading row


class PassageKind(Enum):
    """What a passage is to the others."""

    BODY = auto()
    HEADING = auto()
    """A heading, or a table's heading row. It is shown only with something under it."""
    PART_NAME = auto()
    """The reader's own word for what follows, such as "Comment". Nobody is asked about it."""
    MARGIN = auto()
    """A running header or footer, or a picture that stands by itself. It is under no heading."""


class Picture(NamedTuple):
    """An area of a printed page, in points, with the ``place`` that stands for it in choices."""

    place: Range
    page: int
    x0: float
    y0: float
    x1: float
    y1: float
    is_whole_page: bool = False


@dataclass(frozen=True, slots=True)
class RecordPassage:
    """What a person would take together. ``page`` is the one on which it begins."""

    kind: PassageKind
    page: int
    blocks: tuple[Block, ...]
    pictures: tuple[Picture, ...] = ()
    headings: tuple[int, ...] = ()
    """The indexes of the headings above it, the outermost first."""
    anchors: tuple[Range, ...] = ()
    """What it is a footnote or a comment on."""

    @property
    def text_ranges(self) -> list[Range]:
        """The ranges of its words, with neighbouring blocks as one."""
        ranges: list[Range] = []
        for block in self.blocks:
            if ranges and block.start <= ranges[-1][1] + 1:
                ranges[-1] = (ranges[-1][0], block.end)
            else:
                ranges.append((block.start, block.end))
        return ranges

    @property
    def ranges(self) -> list[Range]:
        """The ranges of its words, and the places of its pictures."""
        return [*self.text_ranges, *(picture.place for picture in self.pictures)]


def split_passages(reading: Reading) -> tuple[RecordPassage, ...]:
    """Return the passages of a file, page by page."""
    pagination = Pagination(reading)
    blocks = list(_split_blocks(reading))
    margins = find_margins(reading)
    body = [block for block in blocks if block.start not in margins or block.cells]
    groups = _Groups(blocks)

    for first, second in list_joined(reading, body, pagination):
        groups.join([first.start, second.start])
    for (note_start, note_end), shapes in list_diagrams(reading):
        groups.join_ranges([(note_start, note_end), *((s.start, s.end) for s in shapes)])
    anchors = _join_captions(reading, groups)
    pictures = list(_join_pictures(reading, groups))

    passages = []
    body_starts = {block.start for block in body}
    for own_blocks, own_pictures in groups.list_groups(pictures):
        page = pagination.number_at(own_blocks[0].start) if own_blocks else own_pictures[0].page
        passage = RecordPassage(
            kind=_find_kind(own_blocks, own_pictures, body_starts),
            page=page,
            blocks=tuple(own_blocks),
            pictures=tuple(own_pictures),
            anchors=tuple(place for block in own_blocks for place in anchors.get(block.start, ())),
        )
        passages.append(passage)
    passages.sort(key=lambda passage: (passage.page, passage.ranges[0]))
    return _add_headings(reading.text, passages)


def _split_blocks(reading: Reading) -> Iterator[Block]:
    """Yield the blocks that hold anything, with each entry of a typed log as one of its own."""
    text = reading.text
    for block in reading.blocks:
        if not text[block.start : block.end].strip():
            continue
        breaks = []
        if block.kind is BlockKind.PARAGRAPH and not reading.pages:
            breaks = [found.start() for found in _NEW_ENTRY.finditer(text, block.start, block.end)]
        for before, end in pairwise([block.start - 1, *breaks, block.end]):
            if before + 1 < end:
                yield replace(block, start=before + 1, end=end)


class _Groups:
    """Blocks and pictures, known by where they start, that are joined step by step (union-find)."""

    def __init__(self, blocks: Sequence[Block]) -> None:
        self._blocks = blocks
        self._starts = [block.start for block in blocks]
        self._ends = [block.end for block in blocks]
        self._parents: dict[int, int] = {}

    def list_touching(self, start: int, end: int) -> list[int]:
        """Return the starts of the blocks that have any of a range."""
        if start == end:
            return []
        return self._starts[bisect_right(self._ends, start) : bisect_left(self._starts, end)]

    def join(self, starts: Iterable[int]) -> None:
        for first, second in pairwise(starts):
            self._parents[self._find_root(second)] = self._find_root(first)

    def join_ranges(self, ranges: Iterable[Range]) -> None:
        self.join([start for place in ranges for start in self.list_touching(*place)])

    def _find_root(self, start: int) -> int:
        while (parent := self._parents.get(start, start)) != start:
            start = parent
        return start

    def list_groups(self, pictures: Sequence[Picture]) -> list[tuple[list[Block], list[Picture]]]:
        groups: dict[int, tuple[list[Block], list[Picture]]] = defaultdict(lambda: ([], []))
        for block in self._blocks:
            own_blocks, _ = groups[self._find_root(block.start)]
            own_blocks.append(block)
        for picture in pictures:
            _, own_pictures = groups[self._find_root(picture.place[0])]
            own_pictures.append(picture)
        return list(groups.values())


def _join_captions(reading: Reading, groups: _Groups) -> dict[int, Sequence[Range]]:
    """Join captions and descriptions to their pictures. Return what each other note is on."""
    text = reading.text
    parts = [block for block in reading.blocks if block.kind is BlockKind.PART]
    part_starts = [part.start for part in parts]
    notes = Covered(list_notes(reading))
    anchors = {}
    for place, hangs_on, _ in _list_hanging(reading):
        above = bisect_right(part_starts, place[0])
        part_name = text[parts[above - 1].start : parts[above - 1].end] if above else ""
        if part_name in _NOTE_PARTS:
            anchors.update(dict.fromkeys(groups.list_touching(*place), hangs_on))
        elif all(notes.holds(*anchor) for anchor in hangs_on):  # A table keeps its rows apart.
            groups.join_ranges([*hangs_on, place])
    return anchors


def _join_pictures(reading: Reading, groups: _Groups) -> Iterator[Picture]:
    """Yield the pictures of the printed pages, each joined to the words that stand in it."""

    def get_place(number: int) -> Range:
        # Two apart, so that no two places count as one range.
        start = len(reading.text) + 2 * number
        return start, start + 1

    handwritten = Covered(reading.handwritten)
    whole_pages = {}
    for page in reading.pages:
        if _is_taken_whole(page, handwritten):
            place = whole_pages[page.number] = get_place(page.number)
            groups.join([place[0], *groups.list_touching(page.start, page.end)])
            yield Picture(place, page.number, 0, 0, page.width, page.height, is_whole_page=True)

    pages = {page.number: page for page in reading.pages}
    for number, spot in enumerate(reading.spots, start=max(pages, default=0) + 1):
        if spot.page in whole_pages or spot.page not in pages:
            continue
        place = get_place(number)
        words = [word for word in pages[spot.page].words if _lies_in(word, spot)]
        if spot.kind is SpotKind.LOGO and len(words) > _FEWEST_WORDS:
            continue  # It lies behind the text, as a watermark does.
        inside = [start for word in words for start in groups.list_touching(word.start, word.end)]
        groups.join([place[0], *inside])
        yield Picture(place, spot.page, spot.x0, spot.y0, spot.x1, spot.y1)


def _is_taken_whole(page: Page, handwritten: Covered) -> bool:
    """Return whether a page is a picture or mostly handwritten, so that its blocks say little."""
    if page.source is PageSource.TEXT and page.words:
        return False
    if len(page.words) < _FEWEST_WORDS:
        return True
    by_hand = sum(handwritten.touches(word.start, word.end) for word in page.words)
    return 2 * by_hand > len(page.words)


def _find_kind(blocks: Sequence[Block], pictures: Sequence[Picture], body: set[int]) -> PassageKind:
    if any(picture.is_whole_page for picture in pictures):
        return PassageKind.BODY
    if not any(block.start in body for block in blocks):
        return PassageKind.MARGIN
    if len(blocks) > 1 or pictures:
        return PassageKind.BODY
    if blocks[0].kind is BlockKind.PART:
        return PassageKind.PART_NAME
    if blocks[0].kind is BlockKind.HEADING or blocks[0].header:
        return PassageKind.HEADING
    return PassageKind.BODY


def _add_headings(text: str, passages: Sequence[RecordPassage]) -> tuple[RecordPassage, ...]:
    """Give each passage the headings above it."""
    above_each = list(_list_headings_above(text, passages))
    in_use = {
        heading
        for passage, above in zip(passages, above_each, strict=True)
        if passage.kind is PassageKind.BODY
        for heading in above
    }
    # A heading with nothing under it could never be shown, so it is chosen like any passage.
    unused = {
        index
        for index, passage in enumerate(passages)
        if passage.kind is PassageKind.HEADING and index not in in_use
    }
    finished = []
    for index, (passage, above) in enumerate(zip(passages, above_each, strict=True)):
        kind = PassageKind.BODY if index in unused else passage.kind
        headings = tuple(heading for heading in above if heading not in unused)
        finished.append(replace(passage, kind=kind, headings=headings))
    return tuple(finished)


def _list_headings_above(text: str, passages: Sequence[RecordPassage]) -> Iterator[list[int]]:
    """Yield, for each passage, the indexes of the headings whose sections it is in."""
    open_headings: list[int] = []
    of_main_text: list[int] = []
    is_in_main_text = True
    for index, passage in enumerate(passages):
        if passage.kind is PassageKind.MARGIN or not passage.blocks:
            yield []
            continue
        block = passage.blocks[0]
        if passage.kind is PassageKind.PART_NAME:
            # A text box interrupts the main text, which then goes on under the same headings.
            if is_in_main_text:
                of_main_text = [h for h in open_headings if passages[h].kind is PassageKind.HEADING]
            is_in_main_text = text[block.start : block.end] == _MAIN_TEXT
            open_headings = [index, *of_main_text] if is_in_main_text else [index]
            yield []
            continue
        open_headings = [h for h in open_headings if _is_above(passages[h].blocks[0], passage)]
        yield list(open_headings)
        if passage.kind is PassageKind.HEADING:
            open_headings.append(index)


def _is_above(heading: Block, passage: RecordPassage) -> bool:
    """Return whether a heading's section, which is still open, goes on to hold a passage."""
    block = passage.blocks[0]
    if heading.kind is BlockKind.PART:
        return True
    if heading.header:
        return block.table == heading.table
    if passage.kind is not PassageKind.HEADING:
        return True
    return heading.level < (_UNDER_ALL_HEADINGS if block.header else block.level)

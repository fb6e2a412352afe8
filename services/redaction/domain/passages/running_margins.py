"""The running headers and footers that a copy of chosen passages leaves out without a mark.

A mark for one would stand in the middle of the reader's text, as if something were missing there.
A wrong guess here would hide a real gap, so a line must both recur and lie at the page's edge.
These rules never change what is left out. This module does no I/O.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from services.redaction.domain.passages.selections import list_pieces
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.margins import mask_page_number
from services.redaction.domain.reading.model import (
    Block,
    BlockKind,
    Page,
    Reading,
    Spot,
    SpotKind,
    Word,
)
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Replacement

_EDGE = 0.12  # of a page's height, at its top and at its foot
_MARGIN_PARTS = frozenset({"Header", "Footer", "Sheet header or footer"})
_OF_SECTIONS = re.compile(r"\[(?:header|footer) of sections? ")


class RunningMargins(NamedTuple):
    """The ranges of the blocks and printed lines, and the logos, that get no mark."""

    blocks: tuple[tuple[int, int], ...] = ()
    logos: tuple[Spot, ...] = ()


def find_running_margins(reading: Reading, withheld: Sequence[Replacement]) -> RunningMargins:
    """Return the running blocks that are wholly ``withheld``, and all the running logos."""
    gone = Covered((gap.start, gap.end) for gap in withheld)
    named = {(block.start, block.end) for block in _list_named(reading)}
    ranges = sorted(named.union(_list_printed(reading)))

    pages = {page.number: page for page in reading.pages}
    logos = [
        spot
        for spot in reading.spots
        if spot.kind is SpotKind.LOGO and spot.page in pages
        if _is_at_edge(pages[spot.page], spot.y0, spot.y1)
    ]
    if len({logo.page for logo in logos}) <= 1:
        logos = []
    return RunningMargins(tuple(place for place in ranges if gone.holds(*place)), tuple(logos))


def unmark_margins(
    text: str, written: Sequence[Replacement], margins: RunningMargins
) -> list[Replacement]:
    """Return the same ranges, with each gap's mark only on the part of it that is in the body."""
    running = Covered(margins.blocks)
    unmarked = []
    for gap in written:
        if not running.touches(gap.start, gap.end):
            unmarked.append(gap)
            continue
        start = end = gap.end
        if body := list_pieces(text, [(gap.start, gap.end)], running):
            (start, _), (_, end) = body[0], body[-1]
        parts = [
            Replacement(gap.start, start, ""),
            Replacement(start, end, gap.text),
            Replacement(end, gap.end, ""),
        ]
        unmarked += [part for part in parts if part.start < part.end]
    return unmarked


def _list_named(reading: Reading) -> Iterator[Block]:
    """Yield the blocks that the file itself calls a header or a footer."""
    text, is_in_margin = reading.text, False
    note_starts = {start for start, _ in list_notes(reading)}
    for block in reading.blocks:
        if block.kind is BlockKind.PART:
            is_in_margin = text[block.start : block.end] in _MARGIN_PARTS
        # Where a Word document's sections differ, theirs stand between them, after a note.
        is_of_sections = block.start in note_starts and _OF_SECTIONS.match(text, block.start)
        if is_in_margin or is_of_sections:
            yield block


def _list_printed(reading: Reading) -> Iterator[tuple[int, int]]:
    """Yield the ranges of the lines that most pages have at an edge, but for their numbers.

    It goes by lines, since a nearly empty page's header and footer may be read as one paragraph.
    """
    rows = Covered((block.start, block.end) for block in reading.blocks if block.cells)
    alike: dict[str, list[tuple[int, int, int]]] = defaultdict(list)
    for page in reading.pages:
        for start, end in _list_lines_at_edge(page):
            line = reading.text[start:end]
            # A sentence or a table's row that recurs there is the record's own.
            if not line.endswith(".") and not rows.touches(start, end):
                alike[mask_page_number(line)].append((page.number, start, end))
    for places in alike.values():
        pages = {number for number, _, _ in places}
        # A title page often has no header.
        if len(pages) >= max(2, len(reading.pages) - 1):
            yield from ((start, end) for _, start, end in places)


def _list_lines_at_edge(page: Page) -> Iterator[tuple[int, int]]:
    lines: dict[int, list[Word]] = defaultdict(list)
    for word in page.words:
        lines[word.line].append(word)
    for words in lines.values():
        if all(_is_at_edge(page, word.y0, word.y1) for word in words):
            yield min(word.start for word in words), max(word.end for word in words)


def _is_at_edge(page: Page, top: float, bottom: float) -> bool:
    return bottom <= _EDGE * page.height or top >= (1 - _EDGE) * page.height

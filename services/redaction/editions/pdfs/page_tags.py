"""Sorts a page's text layer into the reading's headings, paragraphs, lists and table cells."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import attrgetter
from typing import Protocol

from services.redaction.domain.reading.model import Block, BlockKind
from services.redaction.editions.pdfs.writer import PARAGRAPH, Tags

_DEEPEST = 6


class _InText(Protocol):
    @property
    def at(self) -> int: ...


def tag_layer[Word: _InText](
    blocks: Sequence[Block], layer: Sequence[Sequence[Word]]
) -> Iterator[tuple[Tags, Sequence[Word]]]:
    """The words of each block or cell with their tags; a row has its empty cells too.

    ``layer`` has the words by block, in order. A block of which nothing is shown has no tag.
    """
    start = attrgetter("start")
    for words in layer:
        at = bisect_right(blocks, words[0].at, key=start) - 1
        own = [word for word in words if at >= 0 and word.at < blocks[at].end]
        if own:
            yield from _tag_block(blocks[at], own)
        if rest := words[len(own) :]:  # the labels of boxes that cover no word
            yield PARAGRAPH, rest


def _tag_block[Word: _InText](
    block: Block, words: Sequence[Word]
) -> Iterator[tuple[Tags, Sequence[Word]]]:
    if block.kind is BlockKind.ROW and block.cells:
        starts = [start for start, _ in block.cells[1:]]
        by_cell = groupby(words, lambda word: bisect_right(starts, word.at))
        held = {column: list(some) for column, some in by_cell}
        row = (("Table", block.table), ("TR", block.start))
        for column in range(len(block.cells)):
            yield (*row, ("TH" if block.header else "TD", 0)), held.get(column, ())
    elif block.kind is BlockKind.LIST_ITEM:
        yield (("L", 0), ("LI", block.start), ("LBody", 0)), words
    elif block.kind is BlockKind.HEADING:  # the first level is for a file's title
        yield ((f"H{min(max(block.level, 1) + 1, _DEEPEST)}", 0),), words
    else:
        yield PARAGRAPH, words

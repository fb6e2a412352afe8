"""The pages in which a file is shown.

A paged file has its own; what stands on none of them (notes, form fields) is one more, last page.
Any other file is cut between blocks: at its page breaks, and into runs of about one printed page.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Page, Reading

A4 = (595.0, 842.0)
_LINE = 95  # characters
_LINES = 60
_OPENING = frozenset({BlockKind.PART, BlockKind.HEADING})


@dataclass(frozen=True, slots=True)
class ShownPage:
    """One page, from 1: the ``printed`` page of the source, or else ``blocks`` of its text."""

    number: int
    start: int
    end: int
    printed: Page | None = None
    blocks: tuple[Block, ...] = ()

    @property
    def size(self) -> tuple[float, float]:
        """Width and height in points."""
        return (self.printed.width, self.printed.height) if self.printed else A4


class Pagination:
    """The pages of a reading, at least one, and on which of them a place of the text stands."""

    def __init__(self, reading: Reading) -> None:
        pages = [ShownPage(one.number, one.start, one.end, one) for one in reading.pages]
        printed = Covered((one.start, one.end) for one in pages if one.end > one.start)
        rest = [
            block
            for block in reading.blocks
            if not pages or (block.end > block.start and not printed.touches(*_range(block)))
        ]
        for run in [rest] if pages and rest else _cut_pages(rest, reading):
            pages.append(ShownPage(len(pages) + 1, run[0].start, run[-1].end, blocks=tuple(run)))
        self.pages: Sequence[ShownPage] = pages or [ShownPage(1, 0, len(reading.text))]
        self._starts = sorted(
            [(one.start, one.number) for one in pages if one.printed and one.end > one.start]
            + [(block.start, one.number) for one in pages for block in one.blocks]
        )

    def number_at(self, offset: int) -> int:
        """The page on which the character at ``offset`` is shown."""
        at = bisect_right(self._starts, (offset, len(self.pages)))
        return self._starts[max(0, at - 1)][1] if self._starts else 1


def _range(block: Block) -> tuple[int, int]:
    return block.start, block.end


def _cut_pages(blocks: Sequence[Block], reading: Reading) -> Iterator[list[Block]]:
    """Where every page of the source is known, only one of absurd length is cut again."""
    most = _LINES * (4 if reading.page_breaks and reading.page_starts else 1)
    for _, page in groupby(blocks, lambda one: bisect_right(reading.page_breaks, one.start)):
        yield from _runs(list(page), most)


def _runs(blocks: Sequence[Block], most: int) -> Iterator[list[Block]]:
    """Blocks page by page; a heading stays with what follows it while there is room."""
    run: list[Block] = []
    lines = 0
    for block in blocks:
        height = (block.end - block.start) // _LINE + (1 if block.kind is BlockKind.ROW else 2)
        full = lines + height > most
        if run and full and (run[-1].kind not in _OPENING or lines > most):
            yield run
            run, lines = [], 0
        run.append(block)
        lines += height
    if run:
        yield run

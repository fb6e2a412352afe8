"""Marks in a typeset edition of where each page of the original began, so that it can be cited.

A mark stands between blocks, never inside one, and only beside something that is shown. Its number
stands between words of its own, so that it makes no date or number with what follows.
"""

from collections import deque
from collections.abc import Iterator, Sequence

from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.editions.apply import EditedBlock, Piece

BEGINS = "Page {} of the original"
BEGAN = f"{BEGINS} begins in the text above"
BREAK = "Page break in the original"


def with_page_marks(reading: Reading, blocks: Sequence[EditedBlock]) -> Iterator[EditedBlock]:
    """The edited blocks of a reading, with marks where it has several pages."""
    pages = deque(_pages(reading))
    breaks = deque(() if pages else reading.page_breaks)
    last = None
    due: list[str] = []
    for block, edited in zip(reading.blocks, blocks, strict=True):
        if not edited.empty:
            passed = None
            while pages and pages[0][1] <= block.start:
                passed = pages.popleft()
            if passed and block.start < passed[2] and block.kind is not BlockKind.PART:
                due.append(BEGINS.format(passed[0]))
            while breaks and breaks[0] <= block.start:
                breaks.popleft()
                due = [BREAK]
            yield from (_mark(text, last, edited) for text in due)
            due = []
            while pages and pages[0][1] <= block.end:
                due.append(BEGAN.format(pages.popleft()[0]))
        yield edited
        last = edited
    yield from (_mark(text, None, None) for text in due)


def _pages(reading: Reading) -> list[tuple[int, int, int]]:
    """The number, start and end of each page with text; none of a single page."""
    if len(reading.pages) > 1:
        return [(one.number, one.start, one.end) for one in reading.pages if one.end > one.start]
    if not reading.page_starts:
        return []
    parts = [block for block in reading.blocks if block.kind is BlockKind.PART]
    main = (one.end + 1 for one in parts if reading.text[one.start : one.end] == "Main text")
    first = next(main, 0)  # headers come before the main text, and notes follow it
    end = next((one.start for one in parts if one.start >= first), len(reading.text))
    return [(number, start, end) for number, start in enumerate((first, *reading.page_starts), 1)]


def _mark(text: str, before: EditedBlock | None, after: EditedBlock | None) -> EditedBlock:
    """A paragraph, or a row where a table goes on."""
    cells = ((Piece(text, look="page"),),)
    if before and after and before.kind is BlockKind.ROW and before.table == after.table:
        return EditedBlock(BlockKind.ROW, cells, table=after.table)
    return EditedBlock(BlockKind.PARAGRAPH, cells)

"""The rows of a text: those that a reader found, and lines that tabs or bars part into columns."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.domain.reading.model import Block, BlockKind, Page, Reading

Range = tuple[int, int]

_APART = re.compile(r"\t| \| ")
_LINES = re.compile(r"^(?>[^\S\n]*+\S[^\n]*?(?:\t| \| )[^\n]*+(?:\n|\Z)){2,}+", re.MULTILINE)
_LINE = re.compile(r"[^\n]+")
_SHEET = re.compile(r"(?:Hidden s|S)heet \d+")
TYPED = -2
"""Tables that were typed as lines count down from here."""


class _WithBlocks(str):
    """A text that knows its blocks, and is that text to whoever does not ask for them."""

    __slots__ = ("blocks", "pages")
    blocks: Sequence[Block]
    pages: Sequence[Page]


def with_cells(reading: Reading) -> str:
    """The text of a reading as it is given to a ``Detect``: equal to it, and with its cells."""
    text = _WithBlocks(reading.text)
    text.blocks, text.pages = reading.blocks, reading.pages
    return text


def get_pages(text: str) -> Sequence[Page]:
    """The pages of a text that ``with_cells`` made; none of any other."""
    return text.pages if isinstance(text, _WithBlocks) else ()


def rows_of(text: str) -> list[Block]:
    """Every row, in order."""
    if not isinstance(text, _WithBlocks):
        return list(_typed(text, 0, len(text)))
    rows: list[Block] = []
    at = 0
    for block in text.blocks:
        if block.kind is BlockKind.ROW:
            if block.start > at + 1:
                rows += _typed(text, at, block.start)
            rows.append(block)
            at = block.end
    rows += _typed(text, at, len(text))
    return rows


def sheet_names(text: str) -> Iterator[Range]:
    """Where a reader says that a sheet begins, and where it gives the sheet's name."""
    blocks = text.blocks if isinstance(text, _WithBlocks) else ()
    for at, block in enumerate(blocks):
        if block.kind is BlockKind.PART and _SHEET.fullmatch(text, block.start, block.end):
            yield block.start, block.end
            for name in blocks[at + 1 : at + 2]:
                if name.kind is BlockKind.HEADING:
                    yield name.start, name.end


def _typed(text: str, start: int, stop: int) -> Iterator[Block]:
    """Rows of two lines or more on end that are parted into columns."""
    if text.find("\t", start, stop) < 0 and text.find(" | ", start, stop) < 0:
        return
    for lines in _LINES.finditer(text, start, stop):
        for line in _LINE.finditer(text, *lines.span()):
            edges = [at for gap in _APART.finditer(text, *line.span()) for at in gap.span()]
            edges = [line.start(), *edges, line.end()]
            cells = tuple(_bare(text, *cell) for cell in zip(edges[::2], edges[1::2], strict=True))
            yield Block(BlockKind.ROW, *line.span(), cells=cells, table=TYPED - lines.start())


def _bare(text: str, start: int, end: int) -> Range:
    """A typed cell without what pads it, or the bar that closes its line."""
    written = text[start:end]
    first = end - len(written.lstrip(" |\r"))
    return first, first + len(written.strip(" |\r"))

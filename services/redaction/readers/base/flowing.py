"""Paragraphs and tables of a file without pages, written as blocks with what is known of them.

A table inside a cell is a table of its own, between what stands before and after it in that row.
Styles, lines that are wholly bold, and places where a page began, are noted beside the text.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from types import MappingProxyType
from typing import NamedTuple

from services.redaction.domain.reading.formatting import (
    LEVEL_FROM,
    MOST_BLANKS,
    CellStyle,
    ParagraphStyle,
)
from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly, clean
from services.redaction.readers.base.fills import name_fills
from services.redaction.readers.base.formatting_record import UNSTYLED
from services.redaction.readers.base.tabbed_ticks import TabbedColumn
from shared.office.colours import Colour
from shared.office.formatting import add_sign, strip_signs
from shared.office.notes import write_note
from shared.office.text_styles import BOLD

BULLETS = ("\u2022", "\u2013")
"""What stands before an entry of a list in a cell, and before one of a list inside a list."""
_FREE = CellStyle(0, span=0)


class Paragraph(NamedTuple):
    """A paragraph, and how many pages began ``before`` its first word and ``within`` it."""

    text: str
    bold: bool = False
    before: int = 0
    within: int = 0
    style: ParagraphStyle = UNSTYLED


class Row(NamedTuple):
    """Cells, each with its place in the table's grid, of which merged cells take several.

    ``merged`` are the places where a cell above, which has words, goes on. ``fills`` are the
    colours of cells that may carry meaning, and ``styles`` how they look, both by their order in
    the row.
    """

    cells: Sequence[tuple[int, Sequence[Paragraph | Table]]]
    header: bool = False
    merged: Sequence[int] = ()
    fills: Mapping[int, Colour] = MappingProxyType({})
    styles: Sequence[CellStyle] = ()


class Table(NamedTuple):
    """Rows from the top, and the widths of the grid in points, where they are known."""

    rows: Sequence[Row]
    widths: Sequence[float] = ()


def add_line(assembly: Assembly, kind: BlockKind, line: Paragraph, level: int = 0) -> None:
    """Append a paragraph as a block."""
    if span := assembly.add(kind, _sign_bold(line), level, line.style):
        assembly.page_starts += [span[0]] * line.before + [span[1]] * line.within


def add_table(assembly: Assembly, table: Table) -> None:
    """Append a table and those inside it, in the order in which they are read."""
    number = assembly.new_table()
    assembly.formatting.add_widths(number, table.widths)
    widest = max(([place for place, _ in row.cells] for row in table.rows), key=len, default=[])
    for row in note_fills(_note_tabbed_ticks(table.rows)):
        order = _in_columns(row, widest)
        cells = [() if at is None else row.cells[at][1] for at in order]
        styles = [_FREE if at is None else row.styles[at] for at in order] if row.styles else []
        merged = [max(bisect_right(widest, place) - 1, 0) for place in row.merged]
        write = partial(
            add_row, assembly, table=number, header=row.header, merged=merged, styles=styles
        )
        waiting: list[list[Paragraph]] = [[] for _ in cells]
        for column, cell in enumerate(cells):
            for part in cell:
                if isinstance(part, Paragraph):
                    waiting[column].append(part)
                elif all(len(inner.cells) <= 1 for inner in part.rows):  # a frame around lines
                    waiting[column] += lines_of([part])
                else:
                    write(waiting)
                    add_table(assembly, part)
                    waiting = [[] for _ in cells]
        write(waiting)


def add_row(
    assembly: Assembly,
    cells: Sequence[Sequence[Paragraph]],
    table: int,
    *,
    header: bool = False,
    merged: Sequence[int] = (),
    styles: Sequence[CellStyle] = (),
) -> None:
    """Append one row, each cell as its lines."""
    tidy = [[line for line in map(_tidy, cell) if line.text] for cell in cells]
    texts = ["\n".join(map(_sign_bold, cell)) for cell in tidy]
    span = assembly.row(texts, table, header=header, merged=merged)
    if span is None:
        return
    if styles:
        styles = list(map(_style_cell, styles, tidy))
        blanks = list(map(_count_blanks, cells))
        if sum(len(one) + sum(one) >= LEVEL_FROM for one in blanks) > 1:
            pairs = zip(styles, blanks, strict=True)
            styles = [style._replace(blanks=one if any(one) else ()) for style, one in pairs]
        assembly.formatting.add_row(span[0], styles)
    # Each cell that goes on overleaf says so.
    filled = [cell for cell in tidy if cell]
    turns = max(sum(line.before + line.within for line in cell) for cell in filled)
    before = filled[0][0].before
    assembly.page_starts += [span[0]] * before + [span[1]] * (turns - before)


def lines_of(parts: Iterable[Paragraph | Table]) -> list[Paragraph]:
    """Paragraphs and tables as lines alone, a row on one."""
    lines = []
    for part in parts:
        if isinstance(part, Paragraph):
            lines.append(part)
            continue
        for row in part.rows:
            cells = [lines_of(cell) for _, cell in row.cells]
            if len(cells) == 1:
                lines += cells[0]
            else:
                lines.append(Paragraph("\t".join(map(text_of, cells))))
    return lines


def text_of(lines: Iterable[Paragraph]) -> str:
    """Lines as one text, without the empty ones."""
    return "\n".join(line.text for line in lines if line.text.strip())


def note_fills(rows: Sequence[Row]) -> Sequence[Row]:
    """The rows with a note at the end of each cell whose fill carries meaning."""
    if not any(row.fills for row in rows):
        return rows
    cells = [[(place, list(parts)) for place, parts in row.cells] for row in rows]
    table = [([text_of(lines_of(parts)) for _, parts in row.cells], row.fills) for row in rows]
    for at, column, note in name_fills(table):
        parts = cells[at][column][1]
        if parts and isinstance(last := parts[-1], Paragraph):
            parts[-1] = last._replace(text=f"{last.text} {note}")
        else:
            parts.append(Paragraph(note))
    return [row._replace(cells=noted) for row, noted in zip(rows, cells, strict=True)]


def _note_tabbed_ticks(rows: Sequence[Row]) -> list[Row]:
    """The rows with a note after each tick that was placed with tabs under a heading."""
    columns = defaultdict[int, TabbedColumn](TabbedColumn)

    def note(part: Paragraph | Table, place: int) -> Paragraph | Table:
        if isinstance(part, Table):
            return part
        return part._replace(text=columns[place].note_ticks(part.text))

    return [
        row._replace(
            cells=[(place, [note(part, place) for part in cell]) for place, cell in row.cells]
        )
        for row in rows
    ]


def note_empty_answers(rows: Sequence[Row]) -> list[Row]:
    """The rows with a note in each empty box that waits for an answer; other empty rows go.

    Such a box is the first below a question, or below headings that have nothing under them.
    """
    texts = [text_of(lines_of(part for _, cell in row.cells for part in cell)) for row in rows]
    is_blank, noted = not any(texts[1:]), list(rows)
    for at, (above, row) in enumerate(zip(["", *texts], rows, strict=False)):
        if texts[at] or row.merged or row.fills or not any(one.borders for one in row.styles):
            continue
        if (is_blank and (above or not at)) or strip_signs(above).rstrip().endswith(("?", ":")):
            empty = [Paragraph(write_note("[left empty]"))]
            noted[at] = row._replace(cells=[(place, empty) for place, _ in row.cells])
    return noted


def _style_cell(style: CellStyle, lines: Sequence[Paragraph]) -> CellStyle:
    """A cell's style with the alignment and the shading that all its paragraphs share."""
    aligns, fills = {one.style.align for one in lines}, {one.style.fill for one in lines}
    return style._replace(
        align=aligns.pop() if len(aligns) == 1 else "",
        fill=(len(fills) == 1 and fills.pop()) or style.fill,
    )


def _count_blanks(cell: Sequence[Paragraph]) -> tuple[int, ...]:
    """How many empty paragraphs stand before each of a cell's first lines."""
    counts, blanks = [], 0
    for line in cell:
        if text := line.text.strip():
            counts += [min(blanks, MOST_BLANKS), *[0] * text.count("\n")]
        blanks = 0 if text else blanks + 1
    return tuple(counts[:MOST_BLANKS])


def _sign_bold(line: Paragraph) -> str:
    return add_sign(clean(line.text), BOLD) if line.bold else line.text


def _tidy(line: Paragraph) -> Paragraph:
    return line._replace(text=clean(line.text).replace("\t", " ").strip())


def _in_columns(row: Row, widest: Sequence[int]) -> list[int | None]:
    """Which cell of a row stands under each of the widest; None where merged cells leave one free.

    A cell that is alone stands across the table.
    """
    order: list[int | None] = []
    for at, (place, _) in enumerate(row.cells):
        column = bisect_right(widest, place) - 1
        free = column - len(order) if 1 < len(row.cells) < len(widest) else 0
        order += [*[None] * free, at]
    return order

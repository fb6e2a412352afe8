"""What the text edition's layout is given: blocks with labels as plain data, in bounded sections.

* Heading levels never skip one: a tagged file must not, and screen readers rely on it.
* Quoted lines of a message become quotations, as deep as they were quoted.
* A header and a footer are set apart and have no heading; the names of other parts are quiet.
* A section is small enough to be typeset in little memory, whatever the length of the document;
  where one ends depends on what is shown only, never on what was taken out.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import batched, groupby, pairwise, takewhile, zip_longest
from typing import Any

from services.redaction.domain.reading.formatting import (
    ALL_SIDES,
    BOTTOM,
    LEVEL_FROM,
    TOP,
    DrawnShape,
    ParagraphStyle,
)
from services.redaction.domain.reading.model import BlockKind
from services.redaction.editions.apply import EditedBlock, Piece
from services.redaction.editions.typeset.columns import (
    fit_columns,
    longest_word,
    measure_text_width,
    sample_of,
    sheet_of,
)
from services.redaction.editions.typeset.diagrams import DiagramBlock
from services.redaction.editions.typeset.fixed_width.content import describe_lines
from services.redaction.editions.typeset.fixed_width.finding import FixedLine
from services.redaction.editions.typeset.pieces import choose_size, describe_look, find_usual_size
from services.redaction.editions.typeset.table_grid import Grid, Placed, count_lines, merge_down
from shared.office.text_styles import PLAIN
from shared.pdf.fonts import SHAPED
from shared.pdf.glyphs import drawable

Node = dict[str, Any]
Cell = list[Any] | str

SECTION = 200_000  # characters, about seventy pages of prose
_READ_THE_LINES = "[Only the lines tell what belongs together. The order of the words does not.]"
_READY = 0.75  # of a section: from here on a heading begins the next one
_PER_CELL, _PER_BLOCK = 90, 40  # what a cell or block costs besides its text
_PER_LOOK = 40
_SHAPED, _PER_SHAPED = re.compile(f"[{SHAPED}]"), 40  # each such letter is placed by itself
_LONGEST = 50_000  # characters of one paragraph
_MOST_ENTRIES = 400
_DEEPEST = 6
_DEEPEST_QUOTE = 8
_TEXT_BREAK = 60
_FEW_LINES = 10  # of a row that is not broken over two pages
_PROSE = 200  # characters of a cell whose lines are set as paragraphs
_WIDEST_INDENT = 280  # points
_INDENT_STEP = 18
_SENTENCE = 24  # characters that stand badly in one of several columns
_BULLET = re.compile(r"^\s*[•‣▪◦·*\-\u2013\u2014]\s+")
_NUMBER = re.compile(
    r"^\s*(?:\(?(?:\d{1,3}|[a-z]{1,4})[.)]|\d{1,3}(?:\.\d{1,3})+[.)]?)\s", re.IGNORECASE
)
_TABS = re.compile(r"(?<![ \t]) *+\t[ \t]*+")
_PAGES = re.compile(r"(?:Sheet|Slide) \d+")  # parts that are the file itself
_SEVERAL = {
    "Annotation": "Comments", "Bookmark": "Bookmarks", "Comment": "Comments",
    "Endnote": "Endnotes", "Footnote": "Footnotes", "Link": "Links", "Form field": "Form fields",
}  # fmt: skip


class Content:
    """Turns blocks into nodes; ``scripts`` collects what the fonts cannot draw."""

    def __init__(self, widths: Sequence[float] = (), *, landscape: bool = False) -> None:
        self._paper = measure_text_width(landscape=landscape)
        self._size, self._least = PLAIN.size, 0
        self._widths = list(widths)
        self._depth = 1
        self._labels: dict[tuple[str, int], list[str]] = {}
        self.scripts: set[str] = set()

    def sections(self, blocks: Sequence[EditedBlock]) -> Iterator[list[Node]]:
        """The nodes in order, a section at a time; one empty section when nothing is left."""
        batch: list[Node] = []
        size, given = 0, False
        for node in self.nodes(blocks):
            cost = node.pop("cost")
            ready = size > SECTION * _READY and node["k"] == "heading"
            if batch and (ready or size + cost > SECTION):
                yield batch
                batch, size, given = [], 0, True
            batch.append(node)
            size += cost
        if batch or not given:
            yield batch

    def nodes(self, blocks: Sequence[EditedBlock]) -> Iterator[Node]:
        """Every node with its cost; nodes of nothing visible are left out, rows excepted."""
        self._size = find_usual_size(p for one in blocks for cell in one.cells for p in cell)
        for margin, some in _split_margins(blocks):
            self._least = PLAIN.size if margin else 0  # the margins' type is small as it is
            nodes = self._nodes(some)
            if not margin:
                yield from nodes
                continue
            for items, cost in _bound_nodes(nodes):
                yield {"k": margin, "cost": cost, "items": items}

    def _nodes(self, blocks: Sequence[EditedBlock]) -> Iterator[Node]:
        for kind, group in groupby(blocks, key=_grouping):
            run = list(group)
            if any(isinstance(block, FixedLine) for block in run):
                yield from self._fixed_lines(run)
            elif kind[0] is BlockKind.ROW:
                styled = any(row.styles or row.widths for row in run)
                yield from self._grids(run) if styled else self._tables(run)
            elif kind[0] is BlockKind.LIST_ITEM:
                yield from self._lists([block for block in run if not block.empty])
            else:
                nodes = (node for one in run if not one.empty for node in self._singles(one))
                if not any(kind[2:]):
                    yield from nodes
                    continue
                for items, cost in _bound_nodes(nodes):
                    yield {"k": "frame", "cost": cost, "items": items, "f": kind[2], "b": kind[3]}

    def _draw(
        self, shapes: Sequence[DrawnShape], inside: Sequence[Sequence[EditedBlock]], described: str
    ) -> Node:
        drawn, said = [], []
        for shape, some in zip(shapes, inside, strict=True):
            lines = [cell for one in some for cell in one.cells if cell]
            pieces = [piece for line in lines for piece in (Piece("\n"), *line)][1:]
            points = list(zip(shape.points[::2], shape.points[1::2], strict=True))
            words = self._cell(pieces, ground=shape.fill)
            drawn.append({**shape._asdict(), "points": points, "c": words, "start": 0, "end": 0})
            said += [" ".join("".join(one.text for one in pieces).split())] if pieces else []
        size = [max(1, *(at for one in shapes for at in one.points[axis::2])) for axis in (0, 1)]
        alt = f"{described or 'Diagram.'} {drawable('; '.join(said))[0]}".strip()
        return {"k": "diagram", "cost": 0, "extent": size, "shapes": drawn, "alt": alt}

    def _singles(self, block: EditedBlock) -> Iterator[Node]:
        if isinstance(block, DiagramBlock):
            yield _node("paragraph", self._cell([Piece(_READ_THE_LINES, look="note")]))
            yield self._draw(block.shapes, block.inside, "")
            return
        cell, ground = block.cells[0], block.style.fill
        placed = _describe_place(block.style)
        if block.kind in {BlockKind.PART, BlockKind.HEADING}:
            self._depth = _heading_depth(block, self._depth)
            if block.kind is BlockKind.PART and not _PAGES.fullmatch(cell[0].text):
                placed["quiet"] = True
            content = self._cell(_part_name(block), ground=ground, sizes=(100, 100))
            yield _node("heading", content, level=self._depth, **placed)
        elif block.kind is BlockKind.NOTE:
            yield _node("note", self._cell(cell, ground=ground, sizes=(100, 100)))
        else:
            level = min(block.level, _DEEPEST_QUOTE)
            for part in _bounded(cell):
                content, size = self._sized(part, _TEXT_BREAK, ground, self._least)
                if level:
                    yield _node("quote", content, depth=level, **size)
                else:
                    yield _node("paragraph", content, **placed, **size)

    def _fixed_lines(self, blocks: list[EditedBlock]) -> Iterator[Node]:
        """Yield a table's lines in fixed-width type, and the marks of pages that begin there."""
        rows = [block for block in blocks if isinstance(block, FixedLine)]
        shown = [[self._cell(_join_words(cell)) for cell in row.cells] for row in rows]
        look, described = describe_lines([row.layout for row in rows], shown, self._paper)
        look["depth"] = min(rows[0].level, _DEEPEST_QUOTE)
        following = iter(described)
        for is_fixed, run in groupby(blocks, lambda block: isinstance(block, FixedLine)):
            if not is_fixed:
                yield from (node for mark in run for node in self._singles(mark))
                continue
            lines = [line for _ in run for line in next(following)]
            costs = ((line, _PER_CELL + weigh_text(str(line))) for line in lines)
            for batch, cost in _batch(costs, SECTION // 2):
                yield {"k": "fixed", "cost": cost, "lines": batch, **look}

    def _tables(self, rows: list[EditedBlock]) -> Iterator[Node]:
        """One table, or several with the same heading rows where one would be too large.

        A sentence alone in its row stands across the table.
        """
        width = max(1, *(len(row.cells) for row in rows))
        heads = 0
        while heads < len(rows) - 1 and rows[heads].header:
            heads += 1
        sample = [[self._cell(cell) for cell in row.cells] for row in sample_of(rows)]
        sheet, columns = sheet_of([r for r in sample if not _stands_across(r)] or sample, width)
        if width == len(self._widths):
            sheet, columns = 0, self._widths
        breaks = [longest_word(column) for column in columns]
        shown = [list(map(self._cell, row.cells, breaks)) for row in rows]
        padded = [row if _stands_across(row) else row + [""] * (width - len(row)) for row in shown]
        costs = ((row, sum(_PER_CELL + _length(cell) for cell in row)) for row in padded[heads:])
        for batch, cost in _batch(costs, SECTION // 2):
            yield {
                "k": "table", "cost": cost, "columns": columns, "sheet": sheet,
                "head": padded[:heads], "rows": batch,
            }  # fmt: skip

    def _grids(self, blocks: list[EditedBlock]) -> Iterator[Node]:
        """The same for a table whose source says how it looks."""
        grid = Grid(
            blocks, [len(b.cells) == 1 and _stands_across([self._cell(b.cells[0])]) for b in blocks]
        )
        heads = 0
        while heads < len(blocks) - 1 and blocks[heads].header:
            heads += 1
        sample = [(one, self._cell(one.pieces)) for row in sample_of(grid.rows) for one in row]
        wanted = grid.widths or _measure_columns(sample, grid.columns)
        shown = ((one.column, one.span, content) for one, content in sample)
        sheet, columns = fit_columns(shown, wanted, self._paper)
        ruled = all(one.style.borders == ALL_SIDES for row in grid.rows for one in row)
        ruled = ruled and not any(one.style.merged for row in grid.rows for one in row)

        def describe(rows: Sequence[list[Placed]]) -> list[list[Any]]:
            return [self._row(row, columns, ruled=ruled) for row in merge_down(rows, columns)]

        head = describe(grid.rows[:heads])
        costs = ((row, sum(map(_cost_placed, row))) for row in grid.rows[heads:])
        for batch, cost in _batch(costs, SECTION // 2):
            yield {
                "k": "table", "cost": cost, "columns": columns, "sheet": sheet, "ruled": ruled,
                "head": head, "rows": describe(batch),
            }  # fmt: skip

    def _row(self, row: list[Placed], columns: Sequence[float], *, ruled: bool) -> list[Any]:
        """Each cell as its content, or with those of its properties that are not the table's."""
        spans = any(one.span > 1 for one in row)
        whole = spans and count_lines(row, columns) <= _FEW_LINES
        counts = (1 + sum(piece.text.count("\n") for piece in one.pieces) for one in row)
        level = sum(count >= LEVEL_FROM for count in counts) > 1
        cells: list[Any] = []
        for one in row:
            longest = longest_word(sum(columns[one.column : one.column + one.span]))
            content, size = self._sized(one.pieces, longest, one.style.fill, PLAIN.size)
            lines = (
                not level
                and isinstance(content, list)
                and 0 in content
                and _length(content) > _PROSE
            )
            own = {
                "x": one.span > 1 and one.span, "y": one.rows > 1 and one.rows,
                "f": one.style.fill, "b": not ruled and one.style.borders, "a": one.style.align,
                "whole": whole or one.rows > 1, "lines": lines, **size,
            }  # fmt: skip
            own = {name: value for name, value in own.items() if value}
            cells.append({"c": content, **own} if own or len(row) == 1 else content)
        return cells

    def _sized(
        self, pieces: Sequence[Piece], longest: int, ground: str, least: int
    ) -> tuple[Cell, Node]:
        """A cell, and the size that all its words share, which its labels get too."""
        words = (one for one in pieces if not one.label and one.look in {"", "bold"})
        sizes = {max(choose_size(one, self._size), least) for one in words if one.text.strip()}
        if len(sizes) > 1:
            return self._cell(pieces, longest, ground, (least, 1_000)), {}
        content = self._cell(pieces, longest, ground, (100, 100))
        return content, {"size": sizes.pop()} if sizes - {PLAIN.size} else {}

    def _lists(self, blocks: list[EditedBlock]) -> Iterator[Node]:
        for some in batched(blocks, _MOST_ENTRIES, strict=False):
            roots = _nested([(block.level, self._entry(block)) for block in some])
            for _, alike in groupby(roots, key=lambda entry: entry["numbered"]):
                items = list(alike)
                yield {"k": "list", "cost": sum(map(_entry_cost, items)), "items": items}

    def _entry(self, block: EditedBlock) -> Node:
        pieces = list(block.cells[0])
        opening = "".join([one.text for one in takewhile(lambda one: not one.label, pieces)])
        numbered = bool(_NUMBER.match(opening))
        left = bullet.end() if not numbered and (bullet := _BULLET.match(opening)) else 0
        for at, piece in enumerate(pieces if left else ()):
            pieces[at], left = (
                replace(piece, text=piece.text[left:]),
                max(left - len(piece.text), 0),
            )
        return {"c": self._cell(pieces), "numbered": numbered, "items": []}

    def _cell(
        self,
        pieces: Sequence[Piece],
        longest: int = _TEXT_BREAK,
        ground: str = "",
        sizes: tuple[int, int] = (100, 100),
    ) -> Cell:
        """Text alone, or strings, ``[label]``, ``[text, look]`` and 0 for a line break.

        ``sizes`` are the least and the most that its words may have.
        """
        made: list[Any] = []
        for piece in _part_at_tabs(pieces):
            if piece.label:
                made.append(self._label(piece.text, longest))
                continue
            if piece.look == "tab":
                made.append([" ", "tab"])
                continue
            text, missing = drawable(piece.text, longest)
            self.scripts |= missing
            look: Any = piece.look
            if ground or piece.style is not PLAIN or look == "note" or sizes[0] != sizes[1]:
                size = min(max(choose_size(piece, self._size), sizes[0]), sizes[1])
                look = describe_look(piece, ground, PLAIN.size if look == "note" else size)
            for number, line in enumerate(text.split("\n")):
                made += [0] if number else []
                made += [[line, look] if look and line.strip() else line] if line else []
        return made[0] if len(made) == 1 and isinstance(made[0], str) else made

    def _label(self, label: str, longest: int) -> list[str]:
        """A label as it is shown: there are few, and thousands of places for them."""
        if (label, longest) not in self._labels:
            text, missing = drawable(bracketed(label), longest)
            self.scripts |= missing
            self._labels[label, longest] = [text]
        return self._labels[label, longest]


def bracketed(label: str) -> str:
    """A label in square brackets, once."""
    return label if label.startswith("[") and label.endswith("]") else f"[{label}]"


def _node(kind: str, content: Cell, **more: object) -> Node:
    return {"k": kind, "c": content, "cost": _PER_BLOCK + _length(content), **more}


def weigh_text(text: str) -> int:
    """What a text costs the typesetter, in Latin characters."""
    return len(text) + (0 if text.isascii() else _PER_SHAPED * len(_SHAPED.findall(text)))


def _length(content: Cell) -> int:
    if isinstance(content, str):
        return weigh_text(content)
    texts = (one[0] if isinstance(one, list) and len(one) > 1 else one for one in content)
    looks = sum(isinstance(one, list) and isinstance(one[-1], dict) for one in content)
    return _PER_LOOK * looks + sum(weigh_text(one) if isinstance(one, str) else 20 for one in texts)


def _part_at_tabs(pieces: Sequence[Piece]) -> Iterator[Piece]:
    """Any number of tabs is one gap: their number may tell the length of what they follow."""
    in_gap = False
    for piece in pieces:
        if "\t" not in piece.text or piece.label:
            in_gap = False
            yield piece
            continue
        for at, text in enumerate(_TABS.split(piece.text)):
            if at and not in_gap:
                yield Piece(" ", look="tab")
            in_gap = not text and (in_gap or bool(at))
            if text:
                yield replace(piece, text=text)


def _join_words(pieces: Sequence[Piece]) -> list[Piece]:
    """Return a cell of a fixed-width line with no tab, and no space where it begins."""
    joined: list[Piece] = []
    for piece in pieces:
        text = piece.text.replace("\t", " ")
        if text := text if joined else text.lstrip():
            joined.append(replace(piece, text=text))
    return joined


def _cost_placed(cell: Placed) -> int:
    return _PER_CELL + sum(_PER_LOOK + weigh_text(piece.text) for piece in cell.pieces)


def _measure_columns(cells: Sequence[tuple[Placed, Cell]], count: int) -> list[float]:
    """The widths that the cells of single columns ask for."""
    columns: list[list[Cell]] = [[] for _ in range(count)]
    for cell, content in cells:
        columns[cell.column] += [content] * (cell.span == 1)
    return sheet_of(list(zip_longest(*columns, fillvalue="")), count)[1]


def _describe_place(style: ParagraphStyle) -> Node:
    if style.align:
        return {"a": style.align}
    indent = min(round(style.indent / _INDENT_STEP) * _INDENT_STEP, _WIDEST_INDENT)
    return {"indent": indent} if indent else {}


def _split_margins(blocks: Sequence[EditedBlock]) -> Iterator[tuple[str, Sequence[EditedBlock]]]:
    """The blocks in runs, each "header", "footer" or neither, without the names of those parts.

    A paragraph that several headers or footers have comes once.
    """
    starts = [at for at, block in enumerate(blocks) if block.kind is BlockKind.PART]
    names = {at: "".join(piece.text for piece in blocks[at].cells[0]) for at in starts}
    main = next((at for at in starts if names[at] == "Main text"), 0)
    margin, seen = "", set[object]()
    for start, end in pairwise(sorted({0, *starts, len(blocks)})):
        name = names.get(start, "")
        footer = name == "Footer" or (margin == "footer" and name == "Text box")
        margin = "header" if start < main else "footer" if footer else ""
        unnamed = name == "Main text" or (margin and name in {"Header", "Footer", "Text box"})
        some = blocks[start + bool(unnamed) : end]
        if margin:
            some = [b for b in some if b.kind is BlockKind.ROW or (margin, b.cells) not in seen]
            seen |= {(margin, block.cells) for block in some}
        yield margin, some


def _bound_nodes(nodes: Iterable[Node]) -> Iterator[tuple[list[Node], int]]:
    """Nodes that are set inside another, in batches with their costs; none is empty."""
    batches = _batch(((node, node.pop("cost")) for node in nodes), SECTION // 2)
    return (batch for batch in batches if batch[0])


def _stands_across(row: list[Cell]) -> bool:
    if len(row) != 1:
        return False
    marks_a_page = any(isinstance(one, list) and one[1:] == ["page"] for one in row[0])
    return marks_a_page or _length(row[0]) > _SENTENCE


def _grouping(block: EditedBlock) -> tuple[BlockKind, int, str, int]:
    """Blocks that are set together: rows of a table, entries of a list, paragraphs in one frame."""
    if block.kind in {BlockKind.ROW, BlockKind.LIST_ITEM}:
        return block.kind, block.table, "", 0
    borders = block.style.borders
    kept = borders if borders == ALL_SIDES else borders & BOTTOM or borders & TOP
    return BlockKind.PARAGRAPH, 0, block.style.fill, kept


def _heading_depth(block: EditedBlock, before: int) -> int:
    if block.kind is BlockKind.PART:
        return 2
    return max(2, min(block.level + 1, before + 1, _DEEPEST))


def _part_name(block: EditedBlock) -> Sequence[Piece]:
    """A part's name is the reader's word for it; several notes follow under one name."""
    pieces = block.cells[0]
    if block.kind is BlockKind.PART and len(pieces) == 1:
        return [Piece(_SEVERAL.get(pieces[0].text, pieces[0].text))]
    return pieces


def _bounded(pieces: Sequence[Piece]) -> Iterator[Sequence[Piece]]:
    """A paragraph in parts that can be set in bounded memory; nearly always the paragraph."""
    if sum(len(piece.text) for piece in pieces) <= _LONGEST:
        yield pieces
        return
    part: list[Piece] = []
    size = 0
    for piece in pieces:
        for text in [piece.text] if piece.label else _cuts(piece.text):
            if part and size + len(text) > _LONGEST:
                yield part
                part, size = [], 0
            part.append(replace(piece, text=text))
            size += len(text)
    if part:
        yield part


def _cuts(text: str) -> list[str]:
    """Parts of a long text, cut at a space wherever there is one."""
    half = _LONGEST // 2
    return re.findall(rf"(?s).{{1,{half}}}(?:\s|$)|.{{1,{half}}}", text)


def _batch[Item](rows: Iterable[tuple[Item, int]], budget: int) -> Iterator[tuple[list[Item], int]]:
    batch: list[Item] = []
    size = 0
    for row, cost in rows:
        if batch and size + cost > budget:
            yield batch, size
            batch, size = [], 0
        batch.append(row)
        size += cost
    yield batch, size


def _entry_cost(entry: Node) -> int:
    return _PER_BLOCK + _length(entry["c"]) + sum(map(_entry_cost, entry["items"]))


def _nested(entries: Sequence[tuple[int, Node]]) -> list[Node]:
    roots: list[Node] = []
    trail: list[tuple[int, Node]] = []
    for depth, entry in entries:
        level = min(max(depth, 1), _DEEPEST)
        while trail and trail[-1][0] >= level:
            trail.pop()
        (trail[-1][1]["items"] if trail else roots).append(entry)
        trail.append((level, entry))
    return roots

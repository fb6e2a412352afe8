"""Puts labels into a reading's text, block by block: pure, and the one place this is done.

Rules:

* A character inside a replaced range never comes out, in whichever block or cell it stands.
* A label appears once: in the first block or cell where its range holds a visible character.
  What the range covers in later blocks and cells is removed without a trace.
* A label is its own piece, so that an edition can draw it; it is never merged with other text.
* Nothing shows how what is replaced was formatted, nor the fill of a cell that is withheld.
* Words that recognition only guessed never come out either: a note stands for them.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise

from services.redaction.domain.copies.guesses import replace_guesses
from services.redaction.domain.detection.sender_marks import HIDDEN
from services.redaction.domain.reading.formatting import CellStyle, ParagraphStyle
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import WITHHELD
from shared.domain.errors import Invalid
from shared.office.text_styles import PLAIN, TextStyle

_UNSTYLED = ParagraphStyle()
_BARE = ("", PLAIN)
_WITHHOLDS = (WITHHELD.removesuffix("]"), f"[{HIDDEN}]")


@dataclass(frozen=True, slots=True)
class Piece:
    """A stretch of an edition's text; ``label`` when it stands in place of something.

    ``look`` is "bold", "note" for the reader's own words, "page" for the mark of where a page of
    the original began, or empty.
    """

    text: str
    label: bool = False
    look: str = ""
    style: TextStyle = PLAIN


@dataclass(frozen=True, slots=True)
class EditedBlock:
    """A block with labels in place; a paragraph has one cell, a row as many as the source.

    ``styles`` are those of a row's cells, and ``widths`` those of its table's grid.
    """

    kind: BlockKind
    cells: tuple[tuple[Piece, ...], ...]
    level: int = 0
    table: int = -1
    header: bool = False
    style: ParagraphStyle = _UNSTYLED
    styles: tuple[CellStyle, ...] = ()
    widths: tuple[int, ...] = ()

    @property
    def empty(self) -> bool:
        """Whether nothing visible is left."""
        return not any(piece.text.strip() for cell in self.cells for piece in cell)


def is_withheld(replacement: Replacement) -> bool:
    """Whether a passage or hidden text is taken out, and not a name or a detail."""
    return replacement.text.startswith(_WITHHOLDS)


def check_replacements(length: int, replacements: Sequence[Replacement]) -> None:
    """Guarantees sorted, disjoint, non-empty ranges inside the text.

    Raises:
        Invalid: ``replacements-invalid`` with the index of the first offender.
    """
    reached = 0
    for index, item in enumerate(replacements):
        if not reached <= item.start < item.end <= length:
            raise Invalid(
                "replacements-invalid",
                "Replacements must be sorted, apart from each other and inside the text.",
                index=index,
            )
        reached = item.end


def apply_replacements(
    reading: Reading, replacements: Sequence[Replacement]
) -> tuple[EditedBlock, ...]:
    """Every block of the reading with the replacements in place, in the same order.

    Raises:
        Invalid: ``replacements-invalid`` when ranges overlap, are unsorted or leave the text.
    """
    return tuple(edited_blocks(reading, replacements))


def edited_blocks(reading: Reading, replacements: Sequence[Replacement]) -> Iterator[EditedBlock]:
    """The same, each made when it is asked for."""
    check_replacements(len(reading.text), replacements)
    cutter = _Cutter(reading, replace_guesses(reading, replacements))
    return map(cutter.edit, reading.blocks)


class _Cutter:
    """Cuts ranges in ascending order; remembers which labels have been shown."""

    def __init__(self, reading: Reading, replacements: Sequence[Replacement]) -> None:
        self._text = reading.text
        formatting = reading.formatting
        self._bold = [edge for bold in reading.bold for edge in bold]
        self._notes = [edge for note in list_notes(reading) for edge in note]
        self._styled = [edge for start, end, _ in formatting.styles for edge in (start, end)]
        self._edges = sorted({*self._bold, *self._notes, *self._styled})
        self._styles = formatting.styles
        self._paragraphs, self._rows = dict(formatting.paragraphs), dict(formatting.rows)
        self._widths = dict(formatting.widths)
        self._items = replacements
        self._next = 0
        self._shown: set[int] = set()
        self._after_passage = False

    def edit(self, block: Block) -> EditedBlock:
        """The next block."""
        is_row = block.kind is BlockKind.ROW
        ranges = block.cells if is_row else ((block.start, block.end),)
        style = self._paragraphs.get(block.start, _UNSTYLED)
        styles = self._rows.get(block.start, ()) if is_row else ()
        if style.fill and self._hides_fill(block.start, block.end):
            style = style._replace(fill="")
        if styles:
            styles = self._hide_fills(block, styles)
        cells = tuple(self.cut(start, end) for start, end in ranges)
        widths = self._widths.get(block.table, ())
        return EditedBlock(
            block.kind, cells, block.level, block.table, block.header, style, styles, widths
        )

    def _hide_fills(self, row: Block, styles: tuple[CellStyle, ...]) -> tuple[CellStyle, ...]:
        """Nor does a cell go on from a withheld row, after which others may be missing."""
        if self._after_passage:
            styles = tuple(one._replace(merged=False) for one in styles)
        touching = [self._items[at] for at in self._touching(row.start, row.end)]
        self._after_passage = any(is_withheld(one) and row.end <= one.end for one in touching)
        if not touching:
            return styles
        if any(map(is_withheld, touching)):  # blank lines tell the length of what is beside them
            styles = tuple(one._replace(blanks=()) for one in styles)
        first, ranges = self._next, [*row.cells, *[(row.end, row.end)] * len(styles)]
        hidden = [self._hides_fill(*one) for one in ranges[: len(styles)]]
        self._next = first
        return tuple(
            one._replace(fill="") if hides else one
            for one, hides in zip(styles, hidden, strict=True)
        )

    def _hides_fill(self, start: int, end: int) -> bool:
        """Whether all of a range is withheld, or the note that names its fill is taken out."""
        ends_in_note = (
            bisect_right(self._notes, end - 1) % 2
            and self._text.rfind("[picture", start, end) < 0
            and self._text.startswith("[", self._notes[bisect_right(self._notes, end - 1) - 1])
        )
        for at in self._touching(start - 1, end + 1):
            item = self._items[at]
            whole = item.start <= start and is_withheld(item)
            if end <= item.end and (whole or (ends_in_note and item.start < end)):
                return True
        return False

    def cut(self, start: int, end: int) -> tuple[Piece, ...]:
        pieces: list[Piece] = []
        at = start
        for index in self._touching(start, end):
            item = self._items[index]
            self._add(pieces, at, item.start, bare=(at > start, True))
            inside = self._text[max(start, item.start) : min(end, item.end)]
            if item.text and index not in self._shown and inside.strip():
                pieces.append(Piece(item.text, label=True))
                self._shown.add(index)
            at = min(end, item.end)
        self._add(pieces, at, end, bare=(at > start, False))
        return tuple(pieces)

    def _add(self, pieces: list[Piece], start: int, end: int, bare: tuple[bool, bool]) -> None:
        """Append text that stays, cut where its look changes.

        White space at a ``bare`` end is plain: it would have the look of what was taken out.
        """
        text = self._text[start:end]
        if not self._edges:
            pieces += [Piece(text)] if text else []
            return
        first = end - len(text.lstrip()) if bare[0] else start
        last = start + len(text.rstrip()) if bare[1] else end
        inner = self._edges[bisect_right(self._edges, first) : bisect_right(self._edges, last - 1)]
        cuts = sorted({start, first, *inner, last, end}) if text else []
        for (look, style), alike in groupby(
            pairwise(cuts), lambda cut: self._find_look(cut[0]) if first <= cut[0] < last else _BARE
        ):
            parts = list(alike)
            pieces.append(Piece(self._text[parts[0][0] : parts[-1][1]], False, look, style))  # noqa: FBT003

    def _find_look(self, at: int) -> tuple[str, TextStyle]:
        if bisect_right(self._notes, at) % 2:
            return "note", PLAIN
        passed = bisect_right(self._styled, at)
        style = self._styles[passed // 2][2] if passed % 2 else PLAIN
        return "bold" * (bisect_right(self._bold, at) % 2), style

    def _touching(self, start: int, end: int) -> range:
        first = self._next
        while first < len(self._items) and self._items[first].end <= start:
            first += 1
        last = first
        while last < len(self._items) and self._items[last].start < end:
            last += 1
        self._next = first
        return range(first, last)

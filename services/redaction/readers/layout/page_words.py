"""Lines of a page made into paragraphs, headings, list items and tables.

Placing words into the canonical text keeps every word's character range, because the block's text
is composed from the words themselves.
"""

import math
from collections.abc import Collection, Iterable, Sequence
from itertools import pairwise
from statistics import median, median_low

from services.redaction.domain.reading.model import BlockKind
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.lines import BULLET, Box, Line, RawWord
from services.redaction.readers.layout.cell_paragraphs import CellParagraphs
from services.redaction.readers.layout.cut_words import Column, CutWords, column_of
from services.redaction.readers.layout.hyphens import Hyphens
from services.redaction.readers.layout.page_tables import Row, Table, Tables
from services.redaction.readers.layout.prose_columns import split_prose_columns
from shared.text.sentences import ends_sentence

Placed = tuple[int, int, float, float, float, float, int]

_HEADING_SIZE = 1.15
_TITLE_SIZE = 1.6
_HEADING_WORDS = 14
_PITCH = 1.45
_BLANK_LINE = 1.9  # of the size of type: the least pitch that has room for an empty line
_NEIGHBOURS = 4
_SPACE, _FIELD_GAP, _INDENT = 0.5, 2.0, 4.0  # of the size of type


def place(assembly: Assembly, lines: Sequence[Line], walls: Sequence[Box] = ()) -> list[Placed]:
    """Append the lines as blocks; answers the words with their places in the canonical text."""
    if not lines:
        return []
    body = median(line.size for line in lines)
    writer = _Writer(assembly, body, Hyphens(lines), CutWords(lines, walls))
    for stretch in split_prose_columns(lines):
        for group in _groups(stretch):
            writer.write(group)
    return writer.placed


class _Writer:
    """Turns groups of lines into blocks and remembers where each word went."""

    def __init__(self, assembly: Assembly, body: float, hyphens: Hyphens, cut: CutWords) -> None:
        self._assembly = assembly
        self._hyphens = hyphens
        self._cut = cut
        self._body = body
        self._line = 0
        self._table = -1
        self.placed: list[Placed] = []

    def write(self, group: list[Line] | Table) -> None:
        """Append one paragraph, heading, list item or table."""
        if isinstance(group, Table):
            number, columns = self._assembly.new_table(), _columns(group)
            cells = [cell for row in group.rows for cell in row.cells]
            paragraphs = CellParagraphs(cells, self._cut)
            for row in group.rows:
                self._row(row, number, columns, paragraphs)
        else:
            self._block(group)

    def _row(
        self, row: Row, table: int, columns: Sequence[Column], paragraphs: CellParagraphs
    ) -> None:
        texts = [
            self._flowing(cell, column, breaks=paragraphs.find_ends(cell, column))
            for cell, column in zip(row.cells, columns, strict=True)
        ]
        cells = ["".join(text) for text in texts]
        span = self._assembly.row(cells, table, header=row.bold, merged=row.merged)
        at = self._assembly.length if span is None else span[0]
        for cell, text in zip(row.cells, texts, strict=True):
            at = self._note(cell, text, at) + 1

    def _block(self, lines: list[Line]) -> None:
        kind, level = self._kind(lines)
        if kind is BlockKind.LIST_ITEM and not any(map(str.isalnum, lines[0].words[0].text)):
            rest = lines[0].words[1:]  # the list itself says "bullet"
            lines = [Line(rest), *lines[1:]] if rest else lines[1:]
        words = [line.words for line in lines]
        ends = [line.segments()[-1] for line in lines]  # of a row that made no table
        text = self._flowing(words, column_of(ends), ends)
        self._note(words, text, self._assembly.add_exact(kind, "".join(text), level))

    def _kind(self, lines: Sequence[Line]) -> tuple[BlockKind, int]:
        words = sum([len(line.words) for line in lines])
        if BULLET.match(lines[0].words[0].text) and words > 1:
            return BlockKind.LIST_ITEM, 1
        ratio = median(line.size for line in lines) / max(self._body, 0.1)
        if words <= _HEADING_WORDS and ratio >= _HEADING_SIZE:
            return BlockKind.HEADING, 1 if ratio >= _TITLE_SIZE else 2
        if len(lines) == 1 and words <= _HEADING_WORDS and lines[0].bold:
            return BlockKind.HEADING, 3
        return BlockKind.PARAGRAPH, 0

    def _flowing(
        self,
        lines: Sequence[Sequence[RawWord]],
        column: Column,
        ends: Sequence[Sequence[RawWord]] = (),
        breaks: Collection[int] = (),
    ) -> list[str]:
        """Lines as one text, in pieces: each line with what parts it from the next.

        ``ends`` are what stands behind the last wide gap of each, where there may be such gaps.
        ``breaks`` are the numbers of the lines that end a paragraph.
        """
        texts = [" ".join([word.text for word in words]) for words in lines]
        cut = self._cut.gaps(ends or lines, column)
        for at, (words, following) in enumerate(pairwise(lines)):
            last = words[-1].text
            ending, gap = self._hyphens.end(last, following[0].text)
            whole = not ends or ends[at + 1][0] is following[0]
            if whole and (gap == " " or cut.get(at) == ""):
                ending, gap = last, cut.get(at, gap)
            if gap == " " and at in breaks:
                gap = "\n"
            texts[at] = texts[at][: -len(last)] + ending + gap
        return texts

    def _note(self, lines: Sequence[Iterable[RawWord]], texts: Sequence[str], at: int) -> int:
        """Remember where the words of a text went that begins at a place; answers its end."""
        add = self.placed.append
        for words, text in zip(lines, texts, strict=True):
            start = at
            for word in words:
                end = start + len(word.text)
                if word.note or word.closed:
                    self._add_noted(word, start, end)
                else:
                    add((start, end, word.x0, word.y0, word.x1, word.y1, self._line))
                start = end + 1
            self._line += 1
            at += len(text)
        return at

    def _add_noted(self, word: RawWord, start: int, end: int) -> None:
        """Place a word and record the notes in it; each closing bracket is a word of its own."""
        notes, own = self._assembly.notes, end - word.closed
        brackets = [(at, at + 1) for at in range(own, end)]
        box = (word.x0, word.y0, word.x1, word.y1, self._line)
        self.placed += [(*piece, *box) for piece in ((start, own), *brackets)]
        if word.note:
            first = start if word.text[0] == "[" else notes.pop()[0]
            notes.append((first, own + word.text.endswith(":")))  # an opening takes its space
        notes += brackets


def _columns(table: Table) -> list[Column]:
    lines = [
        [line for cell in cells for line in cell]
        for cells in zip(*(row.cells for row in table.rows), strict=True)
    ]
    lefts = [min([line[0].x0 for line in column], default=math.inf) for column in lines]
    return list(map(column_of, lines, [*lefts[1:], math.inf]))


def _groups(lines: Sequence[Line]) -> list[list[Line] | Table]:
    """Tables and paragraphs in order."""
    groups: list[list[Line] | Table] = []
    tables = Tables(lines)
    at = loose = 0
    while at < len(lines):
        table = tables.at(at)
        if table is None:
            at += 1
            continue
        groups += [*_paragraphs(lines[loose:at]), table]
        at = loose = at + table.taken
    return groups + _paragraphs(lines[loose:])


def _paragraphs(lines: Sequence[Line]) -> list[list[Line] | Table]:
    if not lines:
        return []
    boxes = [line.box for line in lines]
    pitches = [b[1] - a[1] for a, b in pairwise(boxes)]
    forward = [pitch for pitch in pitches if pitch > 0]
    usual = median(forward) if forward else 0.0
    furthest = max([box[2] for box in boxes])
    above_blank = _find_blank_lines(lines, pitches, furthest)
    groups: list[list[Line]] = [[lines[0]]]
    for at, (before, line) in enumerate(pairwise(lines)):
        left, _, right, _ = boxes[at]
        span = left, right
        roomy = pitches[at] > _PITCH * (boxes[at][3] - boxes[at][1])
        if roomy or _ends_early(span, (left, furthest)):  # else it fills its column, whichever
            around = boxes[max(at - _NEIGHBOURS, 0) : at + _NEIGHBOURS + 2]
            near = [box for box in around if box[0] < right and box[2] > left]  # the same column
            span = min((left, *(b[0] for b in near))), max((right, *(b[2] for b in near)))
        apart = _is_of_form(before) or _is_of_form(line) or _ends_with_a_cell(before)
        if apart or at in above_blank or _starts_anew(before, line, pitches[at], usual, span):
            groups.append([])
        groups[-1].append(line)
    return list(groups)


def _find_blank_lines(lines: Sequence[Line], pitches: Sequence[float], edge: float) -> set[int]:
    """Return the indexes of the lines that have a blank line under them.

    Where paragraphs are short, most gaps are blank lines, so the usual pitch does not show them.
    The spacing inside a paragraph is measured where a sentence runs on from a full line.
    """
    wrapped, wide = [], []
    for at, (before, line) in enumerate(pairwise(lines)):
        if pitches[at] <= 0:
            continue
        goes_on = line.words[0].text[:1].islower()
        ending = " ".join(word.text for word in before.words[-2:])
        is_finished = ends_sentence(ending, line.words[0].text)
        if not is_finished and (goes_on or not _had_room(before, line, edge)):
            wrapped.append(pitches[at])
        if not goes_on and pitches[at] > _BLANK_LINE * before.size:
            wide.append(at)
    # In a double-spaced paragraph, sentences run on over the wide gaps too.
    spacing = median_low(wrapped) if wrapped else 0.0
    return {at for at in wide if pitches[at] > _PITCH * spacing}


def _starts_anew(
    before: Line, line: Line, pitch: float, usual: float, span: tuple[float, float]
) -> bool:
    if pitch <= 0 or pitch > _PITCH * max(usual, before.box[3] - before.box[1]):
        return True
    first = before.words[0].text
    if len(before.words) == 1 and BULLET.match(first) and line.box[0] >= before.box[0]:
        return bool(BULLET.match(line.words[0].text))  # a bullet drawn apart from its text
    is_restyled = abs(before.size - line.size) > 0.08 * before.size or before.bold != line.bold
    if is_restyled or _stands_aside(before, line):
        return True
    if BULLET.match(line.words[0].text) and len(line.words) > 1:
        return True
    if pitch > _PITCH * (before.box[3] - before.box[1]) and _had_room(before, line, span[1]):
        return True
    return _ends_early((before.box[0], before.box[2]), span)


def _is_of_form(line: Line) -> bool:
    """Whether a recognised line holds fields, wide apart: no value runs on into it or out of it."""
    return line.words[0].recognised and any(
        word.x0 - before.x1 > _FIELD_GAP * min(word.size, before.size)
        for before, word in pairwise(line.words)
    )


def _stands_aside(before: Line, line: Line) -> bool:
    """Return whether a line is on the other side of the page, or in another column."""
    left, right = line.box[0] - before.box[0], line.box[2] - before.box[2]
    keeps_alignment = min(abs(left), abs(right), abs(left + right) / 2) <= _INDENT * line.size
    hangs = any(abs(word.x0 - line.box[0]) < _SPACE * line.size / 2 for word in before.words)
    return not (keeps_alignment or hangs)


def _ends_with_a_cell(line: Line) -> bool:
    """Return whether a line's last word stands far apart, as a mark in a table's row does."""
    *others, last = line.segments()
    if not others or len(last) > 1:
        return False
    return last[0].x0 - others[-1][-1].x1 > _FIELD_GAP * line.size


def _had_room(before: Line, line: Line, edge: float) -> bool:
    """Whether a line's first word would have stood on the line before: it began anew on purpose."""
    first = line.words[0]
    return before.box[2] + _SPACE * before.size + first.x1 - first.x0 < edge


def _ends_early(line: tuple[float, float], column: tuple[float, float]) -> bool:
    """Whether a line leaves so much of its column free that the next begins a paragraph."""
    return line[1] < column[1] - 0.3 * (column[1] - column[0])

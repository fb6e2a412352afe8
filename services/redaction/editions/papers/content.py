"""What the publication layout is given: a paper's cover, text, notes and figures as plain data."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, pairwise

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.formatting import ALL_SIDES, ParagraphStyle
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import WITHHELD
from services.redaction.editions.apply import EditedBlock, Piece, apply_replacements, is_withheld
from services.redaction.editions.papers.labels import write_labels
from services.redaction.editions.papers.outline import (
    DESCRIPTION,
    NOTE_NUMBER,
    ORNAMENT,
    PARAGRAPH_NUMBER,
    Outline,
    Role,
    measure_type,
)
from services.redaction.editions.typeset.content import Content, Node
from services.redaction.editions.typeset.diagrams import NO_DIAGRAM as NO_DIAGRAM  # noqa: PLC0414
from shared.office.text_styles import PLAIN
from shared.pdf.glyphs import drawable

NO_PICTURE, NOTES = "[Picture not shown]", "Notes"
_FIGURE = re.compile(r"\[(picture, part|diagram) \d{1,3}\]")
_ONE_NOTE = re.compile(r"\[[^\[\]]*\]?|[^\[]+")
_HEADING_NUMBER = re.compile(r"(\d{1,2}(?:\.\d{1,2})*\.?)\s+")
_MARKER = re.compile(r"(\(?(?:\d{1,3}|[A-Za-z]{1,4})[.)])\s+|[\u2022\u2023\u25aa\u25e6\xb7]\s*")
_CAPTION = re.compile(r"(?:Figure|Table|Chart|Diagram) \d[\d.]* ?[:.\u2013-] .{0,200}")
_STYLE_NOTE = re.compile(r" ?\[(?:underlined|bold|in [a-z]+)(?:: ?|\])")
_HEAD_FILL = "e7ebef"
_SEVERAL, _DEEPEST = 3, 6
_LARGE = 135  # percent of the usual type

Pieces = Sequence[Piece]


@dataclass(frozen=True, slots=True)
class Edits:
    """What one edition changes: ``names`` are those of the labels that read as words.

    ``pictures`` are the notes of the pictures that it has; None for a preview, which has none.
    """

    written: Sequence[Replacement]
    names: Collection[str]
    pictures: Collection[str] | None


@dataclass(slots=True)
class _Placed:
    source: Block
    role: Role
    block: EditedBlock

    @property
    def words(self) -> str:
        return _join(self.block.cells[0])


class PaperContent(Content):
    """The nodes of one edition of a paper.

    ``footnotes`` are by their marks, and ``descriptions`` by the notes of their figures.
    """

    def __init__(self, reading: Reading, outline: Outline, edits: Edits) -> None:
        super().__init__()
        self._reading, self._edits, self._depth = reading, edits, 0
        self._withheld = Covered((one.start, one.end) for one in edits.written if is_withheld(one))
        self._leads = {start: reading.text[start:end] for start, end in list_notes(reading)}
        self._diagrams: dict[str, Node] = {}
        self.footnotes: dict[str, Node] = {}
        self.descriptions: dict[str, str] = {}
        placed = self._take_diagrams(self._take_descriptions(self._edit(outline)))
        self._notes = self._take_notes(placed)
        placed = [one for one in placed if one.role not in {Role.FOOTNOTE, Role.ENDNOTE}]
        placed = [self._mark_notes(one) for one in placed if not one.block.empty]
        numbered = sum(bool(PARAGRAPH_NUMBER.match(one.words)) for one in placed)
        self.is_numbered = numbered >= _SEVERAL
        self.has_cover = any(role is Role.COVER for _, role in outline.blocks)
        self.title = next((one.words for one in placed if one.role is Role.TITLE), "")
        self.cover = list(self._set_cover([one for one in placed if one.role is not Role.BODY]))
        body = [one.block for one in placed if one.role is Role.BODY]
        self.body = [*self.nodes(_set_body(body)), *self._list_other_notes()]

    def _edit(self, outline: Outline) -> list[_Placed]:
        """A passage's mark goes to the first of its blocks that is shown."""
        blocks = tuple(sorted((one for one, _ in outline.blocks), key=lambda one: one.start))
        edited = apply_replacements(replace(self._reading, blocks=blocks), self._edits.written)
        by_source, names = dict(zip(blocks, edited, strict=True)), self._edits.names
        placed = [_Placed(one, role, by_source[one]) for one, role in outline.blocks]
        for one in placed:
            cells = (
                write_labels(list(_drop_style_notes(_split_notes(cell))), names)
                for cell in one.block.cells
            )
            one.block = replace(one.block, cells=tuple(map(tuple, cells)))
        return placed

    def _take_descriptions(self, placed: list[_Placed]) -> list[_Placed]:
        """One that is withheld in any part describes nothing, and leaves only its mark."""
        rest = []
        for one in placed:
            if one.role is not Role.DESCRIPTION:
                rest.append(one)
            elif self._withheld.touches(one.source.start, one.source.end):
                marks = [p for p in one.block.cells[0] if is_withheld(Replacement(0, 0, p.text))]
                mark = EditedBlock(BlockKind.PARAGRAPH, (tuple(marks),))
                rest.append(_Placed(one.source, Role.BODY, mark))
            elif figure := DESCRIPTION.match(one.words):
                self.descriptions[f"[{figure[1]}]"] = _flatten(one.words[figure.end() :])
        return rest

    def _take_diagrams(self, placed: list[_Placed]) -> list[_Placed]:
        """A diagram of which anything is withheld is not drawn: its lines would tell it."""
        starts = {words: start for start, words in self._leads.items()}
        shown = {p.text for one in placed for p in one.block.cells[0] if p.look == "note"}
        for number, shapes in enumerate(self._reading.formatting.diagrams, 1):
            note, end = f"[diagram {number}]", max((one.end for one in shapes), default=0)
            if not shapes or note not in shown:
                continue
            if self._withheld.touches(starts[note], max(end, starts[note] + 1)):
                continue
            inside = [[p for p in placed if s.start <= p.source.start < s.end] for s in shapes]
            words = [[one.block for one in some] for some in inside]
            self._diagrams[note] = self._draw(shapes, words, self.descriptions.get(note, ""))
            taken = {one.source for some in inside for one in some}
            placed = [one for one in placed if one.source not in taken]
        return placed

    def _take_notes(self, placed: Sequence[_Placed]) -> dict[str, tuple[Role, Pieces]]:
        """By their marks; a note without one is known by where it begins."""
        notes: dict[str, tuple[Role, Pieces]] = {}
        for one in placed:
            if one.role in {Role.FOOTNOTE, Role.ENDNOTE}:
                mark, pieces = self._leads.get(one.source.start, ""), one.block.cells[0]
                if not NOTE_NUMBER.fullmatch(mark):
                    mark = str(one.source.start)
                elif one.words.startswith(mark):
                    pieces = _cut(pieces, len(one.words) - len(one.words[len(mark) :].lstrip()))
                words = [self._mark_figure(piece) for piece in pieces]
                notes[mark] = one.role, [Piece(WITHHELD)] if one.block.empty else words
        return notes

    def _mark_notes(self, placed: _Placed) -> _Placed:
        """The reader's notes for footnotes and figures become marks that the template knows."""
        block = placed.block
        is_repeated = block.kind is BlockKind.HEADING or block.header or placed.role is Role.TITLE

        def mark(piece: Piece) -> Piece:
            if piece.look != "note":
                return piece
            if placed.role is not Role.BODY and ORNAMENT.fullmatch(piece.text):
                return Piece("")
            number = NOTE_NUMBER.fullmatch(piece.text)
            if not number:
                return self._mark_figure(piece)
            role, words = self._notes.get(piece.text, (Role.ENDNOTE, ()))
            if role is Role.ENDNOTE or is_repeated or piece.text in self.footnotes:
                return Piece(number[1], look="raised")
            self.footnotes[piece.text] = {"n": number[1], "c": self._cell(words)}
            return Piece(piece.text, label=True)

        cells = tuple(tuple(map(mark, cell)) for cell in block.cells)
        return replace(placed, block=replace(block, cells=cells))

    def _mark_figure(self, piece: Piece) -> Piece:
        figure, pictures = _FIGURE.fullmatch(piece.text), self._edits.pictures
        if not figure or piece.look != "note":
            return piece
        if piece.text in self._diagrams or piece.text in (pictures or ()):
            return Piece(piece.text, label=True)
        if figure[1] == "diagram":
            return Piece(NO_DIAGRAM)
        coming = f"[Picture: the copy of {piece.text[10:-1]} goes here]"
        return Piece(coming if pictures is None else NO_PICTURE)

    def _list_other_notes(self) -> Iterator[Node]:
        others = {mark: one for mark, one in self._notes.items() if mark not in self.footnotes}
        if others:
            yield {"k": "heading", "level": 1, "n": "", "c": NOTES}
        for mark, (_, words) in others.items():
            number = NOTE_NUMBER.fullmatch(mark)
            yield {"k": "numbered", "n": f"{number[1]}." if number else "", "c": self._cell(words)}

    def _set_cover(self, placed: Sequence[_Placed]) -> Iterator[Node]:
        for is_row, some in groupby(placed, lambda one: one.block.kind is BlockKind.ROW):
            if is_row:
                yield from self.nodes(_style_tables([one.block for one in some]))
                continue
            for one in some:
                for block in _split_figures(one.block):
                    pieces = block.cells[0]
                    kind = "subtitle" if self._is_large(one.source) else "line"
                    kind = "title" if one.role is Role.TITLE else kind
                    yield self._set_figure(pieces) or {"k": kind, "c": self._cell(_bare(pieces))}

    def _is_large(self, block: Block) -> bool:
        return block.kind is BlockKind.HEADING or measure_type(self._reading, block) >= _LARGE

    def _set_figure(self, pieces: Pieces) -> Node | None:
        if not _is_figure(pieces[0]):
            return None
        note = pieces[0].text
        return dict(self._diagrams.get(note) or {"k": "picture", "cost": 0, "note": note})

    def _singles(self, block: EditedBlock) -> Iterator[Node]:
        pieces = block.cells[0]
        words, ground = _join(pieces), block.style.fill
        number = PARAGRAPH_NUMBER.match(words) if self.is_numbered else None
        if figure := self._set_figure(pieces):
            yield figure
        elif block.kind is BlockKind.HEADING:
            number = _HEADING_NUMBER.match(words)
            self._depth = min(block.level, self._depth + 1, _DEEPEST)
            yield self._make_node("heading", _bare(pieces), number, "", level=self._depth)
        elif number:
            yield self._make_node("numbered", pieces, number, ground)
        elif _CAPTION.fullmatch(words):
            yield self._make_node("caption", _bare(pieces), None, ground)
        else:
            place = {"a": block.style.align, "indent": bool(block.style.indent or block.level)}
            yield self._make_node("paragraph", pieces, None, ground, **place)

    def _make_node(
        self, kind: str, pieces: Pieces, number: re.Match[str] | None, ground: str, **more: object
    ) -> Node:
        content = self._cell(_cut(pieces, number.end() if number else 0), ground=ground)
        leads_on = _join(pieces).endswith(":")
        own = {"n": number[1] if number else "", "leads": leads_on, **more}
        return {"k": kind, "cost": 0, "c": content, **own}

    def _lists(self, blocks: list[EditedBlock]) -> Iterator[Node]:
        """Numbered paragraphs by themselves, and the lists between them."""

        def is_paragraph(block: EditedBlock) -> bool:
            return bool(PARAGRAPH_NUMBER.match(_join(block.cells[0])))

        for are_paragraphs, some in groupby(blocks, is_paragraph):
            if not are_paragraphs:
                yield {"k": "lists", "cost": 0, "lists": self._nest(list(some))}
                continue
            for pieces in (one.cells[0] for one in some):
                yield self._make_node("numbered", pieces, PARAGRAPH_NUMBER.match(_join(pieces)), "")

    def _nest(self, blocks: Sequence[EditedBlock]) -> list[list[Node]]:
        """Lists of entries that are all numbered or all not, each with the lists below it."""
        entries, at = [], 0
        while at < len(blocks):
            pieces, level = blocks[at].cells[0], blocks[at].level
            end = next((k for k in range(at + 1, len(blocks)) if blocks[k].level <= level), None)
            end = len(blocks) if end is None else end
            marker = _MARKER.match(_join(pieces))
            content = self._cell(_cut(pieces, marker.end() if marker else 0))
            below = self._nest(blocks[at + 1 : end])
            entries.append({"n": (marker and marker[1]) or "", "c": content, "lists": below})
            at = end
        return [list(some) for _, some in groupby(entries, lambda one: bool(one["n"]))]


def _set_body(blocks: Sequence[EditedBlock]) -> list[EditedBlock]:
    """Figures apart from their paragraphs, headings from level 1, and tables in one style."""
    top = min((one.level for one in blocks if one.kind is BlockKind.HEADING), default=1)
    made = []
    for block in (part for one in blocks for part in _split_figures(one)):
        if block.kind is BlockKind.HEADING:
            made.append(replace(block, level=max(block.level - top + 1, 1), style=ParagraphStyle()))
        else:
            made.append(block)
    return _style_tables(made)


def _style_tables(blocks: Sequence[EditedBlock]) -> list[EditedBlock]:
    """A first row that is all bold is the heading row, whether or not its author said so."""
    made = []
    for table, some in groupby(blocks, lambda one: one.table):
        rows = list(some)
        if table >= 0 and len(rows) > 1 and _is_bold(rows[0]) and not _is_bold(rows[1]):
            rows[0] = replace(rows[0], header=True)
        for row in rows:
            styles = tuple(one._replace(borders=ALL_SIDES) for one in row.styles)
            if row.header and row is not rows[-1]:
                styles = tuple(one._replace(fill=_HEAD_FILL) for one in styles)
                made.append(replace(row, styles=styles, cells=tuple(map(_bare, row.cells))))
            else:
                made.append(replace(row, styles=styles))
    return made


def _is_bold(row: EditedBlock) -> bool:
    words = [one for cell in row.cells for one in cell if one.text.strip() and not one.label]
    return len(row.cells) > 1 and all(one.look == "bold" for one in words)


def _split_figures(block: EditedBlock) -> Iterator[EditedBlock]:
    if block.kind is BlockKind.ROW:
        yield block
        return
    for are_figures, some in groupby(block.cells[0], _is_figure):
        pieces = tuple(some)
        if are_figures:
            yield from (EditedBlock(BlockKind.PARAGRAPH, ((one,),)) for one in pieces)
        elif _join(pieces).strip():
            yield replace(block, cells=(pieces,))


def _split_notes(pieces: Pieces) -> Iterator[Piece]:
    """Notes that touch, such as "[1][2]", as a piece each."""
    for piece in pieces:
        if piece.look == "note":
            yield from (replace(piece, text=one) for one in _ONE_NOTE.findall(piece.text))
        else:
            yield piece


def _drop_style_notes(pieces: Iterable[Piece]) -> Iterator[Piece]:
    """Without "[underlined: ...]" around words, which is for a form: here the type shows it."""
    is_open = False
    for piece in pieces:
        if piece.look == "note" and _STYLE_NOTE.fullmatch(piece.text):
            is_open = not piece.text.endswith("]")
        elif piece.look == "note" and is_open and piece.text == "]":
            is_open = False
        else:
            yield piece


def _is_figure(piece: Piece) -> bool:
    return piece.label and bool(_FIGURE.fullmatch(piece.text))


def _bare(pieces: Pieces) -> tuple[Piece, ...]:
    """Without the author's type, where the layout has its own."""
    bare = (replace(one, look=one.look.removeprefix("bold"), style=PLAIN) for one in pieces)
    made: list[Piece] = []
    for is_plain, some in groupby(bare, lambda one: not one.label and not one.look):
        run = list(some)
        made += [Piece(_join(run))] if is_plain else run
    return tuple(made)


def _cut(pieces: Pieces, count: int) -> tuple[Piece, ...]:
    """Without the first characters."""
    rest, left = [], count
    for piece in pieces:
        if left < len(piece.text):
            rest.append(replace(piece, text=piece.text[left:]))
        left = max(left - len(piece.text), 0)
    return tuple(rest)


def _join(pieces: Pieces) -> str:
    return "".join(one.text for one in pieces)


def _flatten(words: str) -> str:
    return drawable(" ".join(words.split()))[0]


def find_captions(nodes: Sequence[Node]) -> dict[str, str]:
    """By the note of each picture, the caption that follows it."""
    return {
        one["note"]: after["c"]
        for one, after in pairwise(nodes)
        if (one["k"], after["k"]) == ("picture", "caption") and isinstance(after["c"], str)
    }

"""What a paper must say, for the verifier: its source's paragraphs, with the chosen changes.

It is cut from the source's text, apart from the code that lays the paper out. The layout's outline
says what each block is. It is not believed about order, nor about what may be left out.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Literal, NamedTuple

from services.redaction.domain.copies.guesses import replace_guesses
from services.redaction.domain.papers.publications import Opening, Paper
from services.redaction.domain.ranges import Covered, merge_ranges
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_diagrams, list_notes
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import WITHHELD
from services.redaction.editions.apply import is_withheld
from services.redaction.editions.papers.content import NO_DIAGRAM, NO_PICTURE, NOTES
from services.redaction.editions.papers.outline import NOTE_NUMBER, ORNAMENT, Role, make_outline
from services.redaction.editions.typeset.text_edition import list_losses
from services.redaction.proof.papers.paper_text import PARAGRAPH_BREAK, Choices, PaperText, Wording
from shared.pdf.glyphs import drawable

RIGHT_TO_LEFT = re.compile("[\u0590-\u08ff\ufb1d-\ufefc]")

_MAIN_TEXT = "Main text"
_NOTE_PARTS = frozenset(("Footnote", "Endnote"))
_PARTS_LEFT_OUT = frozenset(
    (
        "Header",
        "Footer",
        "Comment",
        "Annotation",
        "Hidden text",
        "Bookmark",
        "Link",
        "Document properties",
    )
)
_ENDS_IN_PAGE_NUMBER = re.compile(r"(?:\t|[.\u2026]{3})[\s.\u2026]*(?:\d{1,3}|[ivx]{1,4})\Z")
_ONE_NOTE = re.compile(r"\[[^\[\]]*\]?|[^\[]+")
_PICTURE = re.compile(r"\[picture, (part \d{1,3})\]")
_DIAGRAM = re.compile(r"\[diagram \d{1,3}\]")
_NOTE_ON_TYPE = re.compile(r"\[(?:underlined|bold|in [a-z]+)(?:: ?|\])|\]")
_BARE_APOSTROPHE = re.compile(r"['\u2019](?= )")
_WINGDING = re.compile("([\uf076\uf0d8\uf0fc])")  # a bullet or an unknown sign, by its place


class _Stretch(NamedTuple):
    """The author's words, a label in place of some, or a note of the reader's."""

    kind: Literal["words", "label", "note"]
    text: str


@dataclass(frozen=True, slots=True)
class _Shown:
    """A block that the copy must show. All but a row have one cell."""

    block: Block
    role: Role
    cells: Sequence[Sequence[_Stretch]]

    @property
    def stretches(self) -> list[_Stretch]:
        return [stretch for cell in self.cells for stretch in cell]


def _describe_paper(
    reading: Reading, written: Sequence[Replacement], paper: Paper, closing: Sequence[str] = ()
) -> PaperText:
    """Return all that the copy must say. ``closing`` are the remarks that end it."""
    return _Describer(reading, written, paper).describe(closing)


class _Describer:
    """Puts the blocks where a publication has them: cover, text, notes."""

    def __init__(self, reading: Reading, written: Sequence[Replacement], paper: Paper) -> None:
        self._reading, self._paper = reading, paper
        self._withheld = Covered((cut.start, cut.end) for cut in written if is_withheld(cut))
        self._note_ends = dict(list_notes(reading))
        self._shown = _cut_blocks(reading, written, _list_blocks(reading, written, paper))
        self._diagrams: dict[str, Wording] = {}  # none is drawn inside another
        self._diagrams = dict(self._take_diagrams())

    def describe(self, closing: Sequence[str]) -> PaperText:
        paper = self._paper
        cover = [shown for shown in self._shown if shown.role in {Role.COVER, Role.TITLE}]
        body = [shown for shown in self._shown if shown.role in {Role.BODY, Role.DESCRIPTION}]
        footnotes, endnotes = self._word_notes([*cover, *body])
        losses = list_losses(self._reading, undrawn=True)
        paragraphs = [
            *_allow(paper.publisher.name, paper.title),
            *self._word_blocks(cover),
            *_allow(paper.author, paper.date, "Contents"),
            *self._word_blocks(body),
            *([[[NOTES]], *endnotes] if endnotes else []),
            *_allow(*losses),
            *([[remark]] for remark in closing),
        ]
        footer = "Page" if paper.opening is Opening.LETTER else f"{paper.title}, page"
        return PaperText(paragraphs, footnotes, footer, paper.language)

    def _take_diagrams(self) -> Iterator[tuple[str, Wording]]:
        """Take the words of each diagram that is drawn out of the text, and yield them by note."""
        noted = {stretch for shown in self._shown for cell in shown.cells[:1] for stretch in cell}
        # A line with words crossed out is read twice, with the note of any diagram in it.
        by_note = {
            self._reading.text[start:end]: (start, end, shapes)
            for (start, end), shapes in list_diagrams(self._reading)
        }
        for note, (start, end, shapes) in by_note.items():
            last = max([end, *(shape.end for shape in shapes)])
            if _Stretch("note", note) not in noted or self._withheld.touches(start, last):
                continue
            inside = [
                shown
                for shape in shapes
                for shown in self._shown
                if shape.start <= shown.block.start < shape.end
                and shown.role is not Role.DESCRIPTION
            ]
            yield note, [choices for shown in inside for choices in self._word(shown.stretches)]
            taken = {shown.block for shown in inside}
            self._shown = [shown for shown in self._shown if shown.block not in taken]

    def _word_blocks(self, blocks: Iterable[_Shown]) -> Iterator[Wording]:
        for shown in blocks:
            if shown.role is not Role.DESCRIPTION:
                yield from map(self._word, shown.cells)
                continue
            # A figure's description is not drawn, but the mark of a withheld passage in it is.
            yield [[stretch.text] for stretch in shown.stretches if _is_mark(stretch)]

    def _word_notes(self, text: Sequence[_Shown]) -> tuple[list[Wording], list[Wording]]:
        """Return the notes at the feet of pages, and those that follow the text."""
        cited = {
            stretch.text
            for shown in text
            if _can_have_footnotes(shown)
            for stretch in shown.stretches
            if stretch.kind == "note"
        }
        footnotes: list[Wording] = []
        endnotes: list[Wording] = []
        for shown in self._shown:
            if shown.role not in {Role.FOOTNOTE, Role.ENDNOTE}:
                continue
            start, stretches = shown.block.start, shown.stretches
            mark = NOTE_NUMBER.fullmatch(self._reading.text, start, self._note_ends.get(start, 0))
            if not any(stretch.text.strip() for stretch in stretches):
                stretches = [_Stretch("label", WITHHELD)]
            elif mark and stretches[0].text == mark[0]:
                stretches = stretches[1:]
            wording = self._word(stretches)
            if not mark:
                endnotes.append(wording)
            elif shown.role is Role.FOOTNOTE and mark[0] in cited:
                footnotes.append([[mark[1]], *wording])
            else:
                endnotes.append([[f"{mark[1]}."], *wording])
        return footnotes, endnotes

    def _word(self, stretches: Sequence[_Stretch]) -> list[Choices]:
        wording: list[Choices] = []
        follows_label = False
        for kind, text in stretches:
            if kind == "note":
                wording += self._word_note(text)
                continue
            if kind == "label":
                wording.append(_word_label(text))
            elif follows_label and _BARE_APOSTROPHE.match(text):
                wording += [[text[0]], ["", "s"], *_word_text(text[1:])]  # "Child A's bag"
            else:
                wording += _word_text(text)
            follows_label = kind == "label"
        return wording

    def _word_note(self, note: str) -> list[Choices]:
        """Return what the layout may make of a note that the reader wrote."""
        if note in self._diagrams:
            return [[PARAGRAPH_BREAK], *self._diagrams[note], [PARAGRAPH_BREAK]]
        if number := NOTE_NUMBER.fullmatch(note):
            return [[number[1], note]]
        if picture := _PICTURE.fullmatch(note):
            preview = f"[Picture: the copy of {picture[1]} goes here]"
            return [["", PARAGRAPH_BREAK, NO_PICTURE, preview, note]]
        if _DIAGRAM.fullmatch(note):
            return [[NO_DIAGRAM, note]]
        if _NOTE_ON_TYPE.fullmatch(note) or ORNAMENT.fullmatch(note):
            return [["", note]]
        return _word_text(note)


def _allow(*lines: str) -> Iterator[Wording]:
    """Yield lines of the layout's own, each of which the copy may have once, in this place."""
    return ([[drawable(line)[0], ""]] for line in lines)


def _word_text(text: str) -> list[Choices]:
    return [
        [drawable(f"{part} a")[0][0], ""] if _WINGDING.fullmatch(part) else [drawable(part)[0]]
        for part in _WINGDING.split(text)
    ]


def _word_label(label: str) -> Choices:
    """A name or a plain wording may lose its brackets, but never the mark of a passage."""
    words = label[1:-1] if label.startswith("[") and label.endswith("]") else label
    drawn = drawable(words)[0]
    return [f"[{drawn}]"] if _is_mark(_Stretch("label", label)) else [f"[{drawn}]", drawn]


def _is_mark(stretch: _Stretch) -> bool:
    return stretch.kind == "label" and is_withheld(Replacement(0, 0, stretch.text))


def _can_have_footnotes(shown: _Shown) -> bool:
    """What is repeated in the contents or on further pages has its notes at the end."""
    is_repeated = shown.block.kind is BlockKind.HEADING or shown.block.header
    return shown.role in {Role.COVER, Role.BODY} and not is_repeated


def _list_blocks(
    reading: Reading, written: Sequence[Replacement], paper: Paper
) -> list[tuple[Block, Role]]:
    """Return the blocks that must be shown: the main text, then other parts, each in its order."""
    outline = make_outline(reading, paper, written)
    outlined = {(block.start, block.end): (block, role) for block, role in outline.blocks}
    spare = _list_spare_lines(reading, paper)
    gone = Covered((cut.start, cut.end) for cut in written if is_withheld(cut))
    notes = dict(list_notes(reading))
    marks_gone = {reading.text[slice(*note)] for note in notes.items() if gone.touches(*note)}
    main: list[tuple[Block, Role]] = []
    others: list[tuple[Block, Role]] = []
    part = _MAIN_TEXT
    for block in reading.blocks:
        is_name = block.kind is BlockKind.PART
        if is_name:
            part = reading.text[block.start : block.end]
        if part == _MAIN_TEXT:
            may_go = is_name or block in spare
        elif part in _NOTE_PARTS:
            mark = reading.text[block.start : notes.get(block.start, 0)]
            may_go = is_name or mark in marks_gone
        else:
            may_go = part in _PARTS_LEFT_OUT and not paper.whole
        placed = outlined.get((block.start, block.end))
        if placed or not may_go:
            (main if part == _MAIN_TEXT else others).append(placed or (block, Role.BODY))
    return [*main, *others]


def _list_spare_lines(reading: Reading, paper: Paper) -> set[Block]:
    """Return the lines of the main text for which the layout may have its own.

    They are the author's contents with their two headings, the publisher's name, and the first and
    last line of a printed page.
    """
    blocks = [block for block in reading.blocks if block.kind is not BlockKind.PART]
    texts = {block: reading.text[block.start : block.end].casefold() for block in blocks}
    spare = {block for block in blocks if _ENDS_IN_PAGE_NUMBER.search(texts[block])}
    spare |= {
        block
        for block, following in pairwise(blocks)
        if following in spare and block.kind is BlockKind.ROW
    }
    publisher = paper.publisher.name.casefold()
    for block, text in texts.items():
        if text in publisher or text.startswith(("content", "table of content")):
            spare.add(block)
    for page in reading.pages:
        on_page = [block for block in blocks if page.start <= block.start < page.end]
        spare.update(on_page[:1], on_page[-1:])
    return spare


def _cut_blocks(
    reading: Reading, written: Sequence[Replacement], blocks: Sequence[tuple[Block, Role]]
) -> list[_Shown]:
    """Return the blocks with the changes made. A label stands where its range first has words."""
    cutter = _Cutter(reading, written)
    shown = {}
    for block, role in sorted(blocks, key=lambda placed: placed[0].start):
        ranges = block.cells if block.kind is BlockKind.ROW else [(block.start, block.end)]
        shown[block] = _Shown(block, role, [list(cutter.cut(*cell)) for cell in ranges])
    return [shown[block] for block, _ in blocks]


class _Cutter:
    """Cuts ranges of the source's text, which must be asked for in their order."""

    def __init__(self, reading: Reading, written: Sequence[Replacement]) -> None:
        self._text = reading.text
        self._changes = replace_guesses(reading, written)
        self._notes = list(merge_ranges(list_notes(reading)))
        self._labelled: set[int] = set()

    def cut(self, start: int, end: int) -> Iterator[_Stretch]:
        first = bisect_right(self._changes, start, key=lambda change: change.end)
        for index in range(first, len(self._changes)):
            change = self._changes[index]
            if change.start >= end:
                break
            yield from self._keep(start, change.start)
            replaced = self._text[max(start, change.start) : min(change.end, end)]
            if change.text and replaced.strip() and index not in self._labelled:
                self._labelled.add(index)
                yield _Stretch("label", change.text)
            start = change.end
        yield from self._keep(start, end)

    def _keep(self, start: int, end: int) -> Iterator[_Stretch]:
        first = bisect_right(self._notes, start, key=lambda note: note[1])
        for note_start, note_end in self._notes[first:]:
            if max(start, note_start) >= end:
                break
            if start < note_start:
                yield _Stretch("words", self._text[start:note_start])
            notes = _ONE_NOTE.findall(self._text, max(start, note_start), min(note_end, end))
            yield from (_Stretch("note", note) for note in notes)
            start = note_end
        if start < end:
            yield _Stretch("words", self._text[start:end])

"""The pages that close a page edition: long answers, remarks on the copy, and comments."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, groupby

from PIL import Image

from services.redaction.domain.copies.page_changes import PageChanges, Written
from services.redaction.domain.detection.page_remarks import list_comment_places
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, EditionKind, Reading
from services.redaction.domain.reading.pagination import A4
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import Piece, edited_blocks
from services.redaction.editions.faces import find_plain_face
from services.redaction.editions.pages.covers.long_answers import AnswerCover
from services.redaction.editions.pages.drawing.chips import Chip, ChipKey, Chips
from services.redaction.editions.pages.drawing.pixels import REMOVED, Region
from services.redaction.editions.pdfs.writer import LEFTWARD, Placed
from services.redaction.editions.typeset.content import bracketed
from shared.pdf.glyphs import drawable

HEADINGS = _ABOUT, _COMMENTS = "About this copy", "Comments in the original"
LONG_ANSWERS = "Answers that are too long for their boxes"
COMMENTS_LEFT_OUT = "Comments that the pages do not show are left out."
_PARTS = frozenset(("Annotation", "Comment"))
_DPI = 150
_SCALE = _DPI / 72
_MARGIN, _LINE, _SPACE = 130, 34, 7  # pixels
_SIZE, _LONGEST = 11.0, 36  # points; letters that always fit on a line
_WORD = re.compile(r"\[emoji: [^\]]{1,60}\]|[^\s\u200b]+")

_Line = list[tuple[ChipKey, Chip, int]]  # with the gap before each


def list_closing_paragraphs(
    reading: Reading,
    replacements: Sequence[Replacement],
    regions: Sequence[Region],
    notes: Sequence[str],
    *,
    has_comments: bool = True,
) -> list[Sequence[Piece]]:
    """The long answers, the notes and the comments, redacted and under their headings.

    A comment may repeat what it is about, so one with a word that only occurs under a box goes.
    """
    blocks = list_comment_blocks(reading) if has_comments else []
    if blocks and not list_comment_places(reading.text, list_notes(reading)):
        # Read by 0.1.0 or 0.2.0, whose officers were told that no copy prints comments.
        blocks, notes = [], [*notes, COMMENTS_LEFT_OUT]
    boxes = [region for region in regions if not isinstance(region, AnswerCover)]
    covered = _list_covered_words(reading, boxes) if blocks and boxes else set()
    comments: list[Sequence[Piece]] = []
    for one in edited_blocks(replace(reading, blocks=tuple(blocks)), replacements):
        for cell in () if one.empty else one.cells:
            repeats = any(covered & _split_words(piece.text) for piece in cell if not piece.label)
            comments.append([Piece(REMOVED, label=True)] if repeats else cell)
    paragraphs: list[Sequence[Piece]] = []
    if answers := list(_list_answer_lines(reading, replacements, regions)):
        paragraphs += [[Piece(LONG_ANSWERS, look="bold")], *answers]
    if notes:
        paragraphs += [[Piece(_ABOUT, look="bold")], *([Piece(note)] for note in notes)]
    if comments:
        paragraphs += [[Piece(_COMMENTS, look="bold")], *comments]
    return paragraphs


def _list_answer_lines(
    reading: Reading, replacements: Sequence[Replacement], regions: Sequence[Region]
) -> Iterator[list[Piece]]:
    """Yield the redacted lines of the long answers. One that a person drew a box over goes."""
    removed = {
        box.start for box in regions if isinstance(box, AnswerCover) and box.label == REMOVED
    }
    printed = [answer for answer in reading.long_answers if answer.start not in removed]
    blocks = tuple(Block(BlockKind.NOTE, answer.start, answer.end) for answer in printed)
    for block in edited_blocks(replace(reading, blocks=blocks), replacements):
        lines: list[list[Piece]] = [[]]
        for piece in chain(*block.cells):
            first, *others = piece.text.split("\n")
            lines[-1].append(replace(piece, text=first))
            lines += [[replace(piece, text=text)] for text in others]
        for line in lines:
            if any(piece.text.strip() for piece in line):
                yield [piece for piece in line if piece.text]


def list_comment_blocks(reading: Reading) -> list[Block]:
    """The blocks of a file's comments and annotations."""
    blocks, part = [], ""
    for block in reading.blocks:
        if block.kind is BlockKind.PART:
            part = reading.text[block.start : block.end]
        elif part in _PARTS:
            blocks.append(block)
    return blocks


def list_beyond_pages(reading: Reading) -> list[tuple[int, int]]:
    """The text of a PDF that its own pages do not print: comments, bookmarks and links' addresses.

    It is empty for any file whose copies are typeset afresh.
    """
    if reading.file_type != "pdf" or reading.edition is EditionKind.TEXT:
        return []
    answers = [(answer.start, answer.end) for answer in reading.long_answers]
    printed = Covered([*((page.start, page.end) for page in reading.pages), *answers])
    return printed.list_gaps(0, len(reading.text))


def _list_covered_words(reading: Reading, regions: Sequence[Region]) -> set[str]:
    covered, shown = set[str](), set[str]()
    for page in reading.pages:
        boxes = [region for region in regions if region.page == page.number]
        for word in page.words:
            words = covered if any(box.meets(word) for box in boxes) else shown
            words.update(_split_words(reading.text[word.start : word.end]))
    return covered - shown


def _split_words(text: str) -> set[str]:
    return set(re.findall(r"\w{3,}", text.casefold()))


def draw_closing_pages(
    paragraphs: Sequence[Sequence[Piece]], marking: str = ""
) -> Iterator[tuple[Image.Image, list[list[Placed]]]]:
    """Each A4 page as a picture, with its text layer by paragraph."""
    wide, high = (round(side * _SCALE) for side in A4)
    chips, top = Chips(_DPI), _MARGIN
    image, layer = Image.new("L", (wide, high), 255), list[list[Placed]]()

    def finish_page() -> tuple[Image.Image, list[list[Placed]]]:
        if marking:
            key = ChipKey(marking, label=False, size=_SIZE, face=find_plain_face())
            line = [(key, chips.draw([key])[key], 0)]
            layer.append(list(_draw_line(image, line, high - _MARGIN // 2)))
        return image, layer

    for paragraph in paragraphs:
        layer.append([])
        for line in _wrap(paragraph, chips, wide - 2 * _MARGIN):
            if top > high - _MARGIN:
                yield finish_page()
                image, layer, top = Image.new("L", image.size, 255), [[]], _MARGIN
            layer[-1] += _draw_line(image, line, top)
            top += _LINE
        top += _LINE // 2
    if layer:
        yield finish_page()


def list_written(number: int, layer: Sequence[Sequence[Placed]]) -> PageChanges:
    """A closing page for the verifier: white paper with these words written on it."""
    written = [
        Written(
            (round(x0 * _SCALE), round(y0 * _SCALE), round(x1 * _SCALE), round(y1 * _SCALE)), text
        )
        for words in layer
        for text, x0, y0, x1, y1, _ in words
    ]
    return PageChanges(number, written=tuple(written))


def _wrap(paragraph: Sequence[Piece], chips: Chips, room: int) -> Iterator[_Line]:
    words, before = [], " "
    for piece in paragraph:
        face = find_plain_face()._replace(bold=piece.look == "bold")
        text = before[-1] + (
            bracketed(piece.text) if piece.label else drawable(piece.text, _LONGEST)[0]
        )
        spans = [(1, len(text))] if piece.label else [w.span() for w in _WORD.finditer(text, 1)]
        for start, end in spans:
            key = ChipKey(text[start:end], piece.label, _SIZE, face)
            words.append((key, _SPACE * text[start - 1].isspace()))
        before = text
    drawn = chips.draw([key for key, _ in words])
    line: _Line = []
    for key, gap in words:
        if line and sum(chip.width + space for _, chip, space in line) + drawn[key].width > room:
            yield line
            line = []
        line.append((key, drawn[key], gap if line else 0))
    yield line


def _draw_line(image: Image.Image, line: _Line, top: int) -> Iterator[Placed]:
    """Runs of Arabic or Hebrew words go from right to left, with the labels in them."""
    leftward = [bool(LEFTWARD.search(key.text)) for key, _, _ in line]
    for number, (key, _, _) in enumerate(line):
        if key.label or not any(map(str.isalpha, key.text)):
            leftward[number] = leftward[number - 1] if number else any(leftward[:2])
    at = _MARGIN
    for mirrored, group in groupby(zip(leftward, line, strict=True), lambda pair: pair[0]):
        run = [word for _, word in group]
        start, end = at + run[0][2], at + sum(chip.width + gap for _, chip, gap in run)
        for key, chip, gap in run:
            at += gap + chip.width
            left = start + end - at if mirrored else at - chip.width
            chip.lay_on(image, left, top)
            yield chip.place(key.text, left, top, _SCALE)

"""The footnotes, comments, captions and words of pictures that hang on a part of a text. No I/O."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import attrgetter

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Reading, Spot, SpotKind, Word
from services.redaction.domain.reading.reader_notes import list_notes, list_pictures

Range = tuple[int, int]

_WORD = re.compile(r"\w+")
_NUMBER = re.compile(r"\[\d+\]")
_ANSWER = re.compile(r"\[answer \d+\]")
_CLOSING = re.compile(r"(?:[.,;:!?)\"'\u201d\u2019 ]|\[(?:\d+|comment)\])*")
_CAPTION = re.compile(
    r"(?i)(?:fig(?:ure|\.)?|photo(?:graph)?|picture|image|table|chart|diagram)"
    r" ?\d[\d.]* ?[:.\u2013-]"
)
_DESCRIPTION = re.compile(r"\[description of ([^\]]+)\]")
_ON_CELL = re.compile(r"Comment (\d+), on ")
_POINTER = re.compile(r"\tSee comments? (\d+(?:, \d+)*)$")


def list_anchored(
    reading: Reading, hidden: Sequence[Range], *, wholly: bool = False
) -> list[Range]:
    """The blocks that hang on these ranges, without a note's number.

    A comment goes with any part of what it is on, and one whose place is not known with anything.
    With ``wholly``, which is for single words, only if all that it is on is hidden.
    """
    text = reading.text
    if not wholly:  # a note's number follows the full stop
        hidden = [
            (start, after.end()) for start, end in hidden if (after := _CLOSING.match(text, end))
        ]
    touched = Covered(hidden)

    def is_inside(start: int, end: int) -> bool:
        return all(touched.touches(*word.span()) for word in _WORD.finditer(text, start, end))

    def is_hidden(anchor: Range, *, in_part: bool) -> bool:
        return touched.touches(*anchor) and ((in_part and not wholly) or is_inside(*anchor))

    found = {
        block
        for block, anchors, in_part in (_list_hanging(reading) if hidden else ())
        if any(is_hidden(one, in_part=in_part) for one in anchors) and not is_inside(*block)
    }
    return sorted(found)


def _list_hanging(reading: Reading) -> Iterator[tuple[Range, Sequence[Range], bool]]:
    """Each such block, what it hangs on, and whether a part of that is enough to take it along."""
    text, notes, part = reading.text, defaultdict(list), ""
    for note in list_notes(reading) if reading.notes is not None else _guess_notes(reading):
        notes[text[slice(*note)]].append(note)
    comments = _Comments(reading, notes["[comment]"])
    pictures = [note for _, note in list_pictures(reading)]
    for at, block in enumerate(reading.blocks):
        place = start, end = block.start, block.end
        if block.kind is BlockKind.PART:
            part = text[start:end]
        elif part in {"Footnote", "Endnote"} and (number := _NUMBER.match(text, *place)):
            yield (min(end, number.end() + 1), end), notes[number[0]], True
        elif part in {"Comment", "Annotation"}:
            yield place, comments.find_anchors(block), True
        elif part == "Long answers" and (answer := _ANSWER.match(text, *place)):
            yield place, [in_box for in_box in notes[answer[0]] if in_box[0] < start], True
        elif figure := _DESCRIPTION.match(text, *place):
            yield (min(end, figure.end() + 1), end), notes[f"[{figure[1]}]"], True
        elif block.kind is not BlockKind.ROW and _CAPTION.match(text, *place):
            yield place, _find_figures(reading, at, pictures), False
    for line, picture_notes in _list_lines_in_pictures(reading, notes["[picture]"]):
        yield line, picture_notes, True


def _list_lines_in_pictures(
    reading: Reading, picture_notes: Sequence[Range]
) -> Iterator[tuple[Range, list[Range]]]:
    """Yield each line that was read in a picture on a typed page, with that picture's notes.

    The text has such lines after the typed words of their page, so a passage around the picture
    takes its note and does not reach them.
    """
    noted, recognised = Covered(picture_notes), Covered(reading.recognised)
    pages = {page.number: page for page in reading.pages}
    for spot in reading.spots if reading.recognised else ():
        if spot.kind is not SpotKind.PICTURE:
            continue
        inside = [word for word in pages[spot.page].words if _lies_in(word, spot)]
        notes = [(word.start, word.end) for word in inside if noted.touches(word.start, word.end)]
        read = [word for word in inside if recognised.touches(word.start, word.end)]
        for _, group in groupby(read, attrgetter("line")):
            line = list(group)
            yield (min(word.start for word in line), max(word.end for word in line)), notes


def _lies_in(word: Word, spot: Spot) -> bool:
    """Return whether the middle of a word is inside a region."""
    across, down = (word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2
    return spot.x0 <= across <= spot.x1 and spot.y0 <= down <= spot.y1


def _guess_notes(reading: Reading) -> list[Range]:
    return [*list_notes(reading), *(one.span() for one in _NUMBER.finditer(reading.text))]


def _find_figures(reading: Reading, caption: int, pictures: Sequence[Range]) -> list[Range]:
    """The pictures or the table above a caption, or else below it."""
    blocks = reading.blocks
    above = (blocks[at] for at in range(caption - 1, -1, -1))
    near = next((one for one in above if not _DESCRIPTION.match(reading.text, one.start)), None)
    for block in filter(None, (near, *blocks[caption + 1 : caption + 2])):
        if inside := [one for one in pictures if block.start <= one[0] < block.end]:
            return inside
        if block.kind is BlockKind.ROW:
            rows = [one for one in blocks if one.table == block.table]
            return [(rows[0].start, rows[-1].end)]
    return []


class _Comments:
    """What each comment of a file is on, as far as its format says."""

    def __init__(self, reading: Reading, on_pages: Sequence[Range]) -> None:
        self._text = text = reading.text
        self._known = {at: (start, end) for at, start, end in reading.comment_anchors}
        rows = (one for one in reading.blocks if one.kind is BlockKind.ROW)
        self._rows = {
            number: (row.start, pointer.start())
            for row in (rows if "comments" in reading.warnings else ())
            if (pointer := _POINTER.search(text, row.start, row.end))
            for number in pointer[1].split(", ")
        }
        marked = Covered(on_pages)
        self._any = [
            (b.start, b.end) for b in reading.blocks if on_pages and marked.touches(b.start, b.end)
        ]

    def find_anchors(self, comment: Block) -> Sequence[Range]:
        """A PDF says only which paragraphs have comments, and slides not even that."""
        cell = _ON_CELL.match(self._text, comment.start)
        place = self._known.get(comment.start) or (self._rows.get(cell[1]) if cell else None)
        return [place] if place else self._any or [(0, len(self._text))]

"""What the officer's and the second reader's pages both show of a relative's record."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

from flask import request, url_for

from services.redaction.domain._outlines import Outline, list_outlines
from services.redaction.domain._record_passages import PassageKind
from services.redaction.domain.decisions import Covered
from services.redaction.domain.formatting import DrawnShape
from services.redaction.domain.passages import REASONS
from services.redaction.domain.reader_notes import list_diagrams, list_pictures
from services.redaction.domain.reading import Page
from services.redaction.domain.records import Item
from services.redaction.domain.terms import derive_id
from services.redaction.engine._hints import Hint
from services.redaction.handlers.approving._choosing import REASONS_TO_LEAVE_OUT
from services.redaction.handlers.approving._relatives_record import (
    PassageState,
    Position,
    RelativesRecord,
)
from services.redaction.web.desk import Desk
from shared.domain.audience import Audience
from shared.domain.errors import Conflict, Invalid

HINTS = {
    Hint.OTHER_PERSON: "Mentions another private person",
    Hint.OTHER_CHILD: "Mentions a child who may not be theirs",
    Hint.CHILDS_WORDS: "May include what a child said",
    Hint.FIRST_PERSON: "Somebody writes or speaks as “I”",
    Hint.PICTURE: "Has a picture or handwriting",
    Hint.GUARDED: (
        "May reveal parentage, where somebody is, a police matter or who reported a concern"
    ),
    Hint.HEADING: "The heading above it has a warning",
    Hint.PARTLY_WITHHELD: "Part of it is withheld",
    Hint.LIKE_SECRET: (
        "Is similar to a withheld passage, or names somebody from an informant's passage"
    ),
    Hint.REPEAT: "Repeats what was left out of another record",
    Hint.AFTER_LEFT_OUT: "Follows a passage that is not shown",
    Hint.WITHOUT_HEADING: "Lacks a heading or its table's first row, so it may be misread",
}
_STATES = {
    PassageState.UNDECIDED: "Not chosen",
    PassageState.SHOWN: "Shown",
    PassageState.PART: "Partly shown",
    PassageState.LEFT_OUT: "Left out",
    PassageState.WITHHELD: "Withheld",
}
_GONE = frozenset({PassageState.LEFT_OUT, PassageState.WITHHELD})
REASON_WORDS = {reason: REASONS[reason] for reason in REASONS_TO_LEAVE_OUT}


def open_record(desk: Desk, document: str) -> RelativesRecord:
    """Return the record for the relative in the address. Raises Invalid ``audience-unknown``."""
    family = {
        str(relative): relative for relative in desk.family(desk.document_target(document).case)
    }
    relative: Audience | None = family.get(request.args.get("audience") or next(iter(family), ""))
    if relative is None or desk.addressee(document) not in {"", str(relative)}:
        raise Invalid("audience-unknown", "Choose a relative who is on the register.")
    return desk.open_record(document, relative)


def hash_choices(record: RelativesRecord) -> str:
    """Return what a form carries, so that nobody acts on other choices than she was shown."""
    selection = record.selection
    return derive_id(selection.id, selection.choices, str(selection.state))


def require_unchanged(record: RelativesRecord) -> None:
    """Raise Conflict ``passages-changed`` if the form was made from other choices."""
    if request.form.get("version") != hash_choices(record):
        raise Conflict(
            "passages-changed",
            "Your choice was not saved, because the passages changed after you opened this page. "
            "Check them and choose again",
        )


class Piece(NamedTuple):
    """Words of a passage, which are ``out`` if the relative's copy has the rest and not these."""

    words: str
    is_out: bool


class Line(NamedTuple):
    """A paragraph, heading or list item, or a row with its cells."""

    kind: str
    cells: list[list[Piece]]


@dataclass(frozen=True, slots=True)
class ShownPassage:
    """A passage as a page shows it. ``pictures`` are the addresses of those in its text."""

    position: Position
    state: str
    hints: Sequence[str]
    lines: Sequence[Line]
    pictures: Sequence[str]
    diagrams: Sequence[Sequence[tuple[DrawnShape, str]]]
    outlines: Sequence[Outline]
    part_name: str
    """The part of the file that it begins, such as "Comment"."""

    @property
    def words(self) -> str:
        """Its words on one line, or what stands for a picture."""
        pieces = (piece.words for line in self.lines for cell in line.cells for piece in cell)
        return " ".join(" ".join(pieces).split()) or "A picture"


def describe_passage(
    record: RelativesRecord, position: Position, hints: Collection[Hint]
) -> ShownPassage:
    """Return what a page needs to show a passage."""
    file, passage = position.file, position.passage
    reading, within = file.reading, Covered(passage.text_ranges)
    state = _STATES[position.state]
    if position.is_heading and position.state is PassageState.UNDECIDED:
        state = "Heading"
    pictures = [
        url_for("workbench_api.page_picture", document=item.document, item=item.id, page=1)
        for item in list_picture_files(record, position, within)
    ]
    diagrams = [
        [(shape, reading.text[shape.start : shape.end]) for shape in shapes]
        for note, shapes in list_diagrams(reading)
        if within.touches(*note)
    ]
    before = file.passages[position.number - 1] if position.number else None
    is_named = before is not None and before.kind is PassageKind.PART_NAME
    return ShownPassage(
        position=position,
        state=state,
        hints=[words for hint, words in HINTS.items() if hint in hints],
        lines=list(_list_lines(position)),
        pictures=pictures,
        diagrams=diagrams,
        outlines=list(list_outlines(reading, passage)),
        part_name=reading.text[slice(*before.text_ranges[0])] if before and is_named else "",
    )


def list_picture_files(record: RelativesRecord, position: Position, within: Covered) -> list[Item]:
    """Return the pictures that stand in some ranges of the text of a passage's file."""
    file = position.file
    paths = {
        f"{file.item.path}.{part}"
        for part, note in list_pictures(file.reading)
        if within.touches(*note)
    }
    items = record.omissions.items.values()
    return [item for item in items if item.path in paths and item.state == "read"]


def _list_lines(position: Position) -> Iterator[Line]:
    file = position.file
    text = file.reading.text
    if position.state is PassageState.PART:
        staying = Covered(file.list_shown(position.number))
    else:
        staying = Covered(file.list_readable(position.number))
    for block in position.passage.blocks:
        cells = []
        for start, end in block.cells or [(block.start, block.end)]:
            inner = [edge for piece in staying.list_within(start, end) for edge in piece]
            pieces = pairwise(sorted({start, *inner, end}))
            cells.append([Piece(text[a:b], not staying.touches(a, b)) for a, b in pieces])
        yield Line(str(block.kind), cells)


def list_printed_pages(shown: Sequence[ShownPassage]) -> list[Page]:
    """Return the printed pages on which some passages of one file stand."""
    numbers = {outline.page for passage in shown for outline in passage.outlines}
    return [page for page in shown[0].position.file.reading.pages if page.number in numbers]


def list_headings_above(position: Position, *, but_left_out: bool = False) -> list[str]:
    """Return the words of the headings that a passage is under."""
    file = position.file
    headings = [
        file.passages[index]
        for index in position.passage.headings
        if not but_left_out or file.states[index] not in _GONE
    ]
    return [
        " ".join(words.replace("\t", " | ").split())
        for heading in headings
        for words in (file.reading.text[start:end] for start, end in heading.text_ranges)
    ]

"""What the officer's and the second reader's pages both show of a relative's record."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

from flask import request, url_for

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.passages.outlines import Outline, list_outlines, list_word_boxes
from services.redaction.domain.passages.record_passages import PassageKind
from services.redaction.domain.passages.selections import list_pieces
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.formatting import DrawnShape
from services.redaction.domain.reading.model import Page
from services.redaction.domain.reading.reader_notes import list_diagrams, list_pictures
from services.redaction.domain.records import Item
from services.redaction.domain.withholding.withheld import REASONS
from services.redaction.engine.passages.hints import Hint
from services.redaction.handlers.approving.passages.choosing import REASONS_TO_LEAVE_OUT
from services.redaction.handlers.approving.passages.relatives_record import (
    PassageState,
    Position,
    RelativesRecord,
)
from services.redaction.handlers.approving.passages.stops import Stop
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named
from services.redaction.web.paper_secrets import list_my_secrets
from services.redaction.web.papers.secrets_beside import quote_secrets
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid

Range = tuple[int, int]

HINTS = {
    Hint.PARTLY_WITHHELD: "Part of it is a secret",
    Hint.LIKE_SECRET: "It may give away a secret",
    Hint.REPEAT: "The same words were left out of another record",
    Hint.PICTURE: "It has a picture or handwriting",
}
"""The words for each kind of stop."""
_IN_HEADING = {
    Hint.PARTLY_WITHHELD: "Its heading has a secret",
    Hint.LIKE_SECRET: "Its heading may give away a secret",
    Hint.REPEAT: "The words of its heading were left out of another record",
    Hint.PICTURE: "Its heading has a picture or handwriting",
}
_CANNOT_OPEN = (
    "You cannot open this secret. Its file is closed, held, destroyed or in another case."
)
_STATES = {
    PassageState.UNDECIDED: "Not chosen",
    PassageState.SHOWN: "Shown",
    PassageState.PART: "Partly shown",
    PassageState.LEFT_OUT: "Left out",
    PassageState.WITHHELD: "Withheld",
}
_GONE = frozenset({PassageState.LEFT_OUT, PassageState.WITHHELD})
REASON_WORDS = {reason: REASONS[reason] for reason in REASONS_TO_LEAVE_OUT}


def open_record(desk: Desk, document: str, audience: str = "") -> RelativesRecord:
    """Return the record for a relative, or else for the one in the address.

    Raises Invalid ``audience-unknown``.
    """
    family = {
        str(relative): relative for relative in desk.family(desk.document_target(document).case)
    }
    wanted = audience or request.args.get("audience") or next(iter(family), "")
    relative: Audience | None = family.get(wanted)
    if relative is None or desk.addressee(document) not in {"", str(relative)}:
        raise Invalid("audience-unknown", "Choose a relative who is on the register.")
    return desk.open_record(document, relative)


def hash_choices(record: RelativesRecord) -> str:
    """Return what a form carries, so that nobody acts on other choices than she was shown."""
    selection = record.selection
    return derive_id(selection.id, selection.choices, str(selection.state))


def require_unchanged(record: RelativesRecord, version: str) -> None:
    """Raise Conflict ``passages-changed`` if ``version`` is that of other choices."""
    if version != hash_choices(record):
        raise Conflict(
            "passages-changed",
            "Your choice was not saved, because the passages changed after you opened this page. "
            "Check them and choose again",
        )


def require_no_ticks() -> None:
    """Raise Invalid ``parts-ticked``, so that no button drops ticks that it makes no use of."""
    if request.form.getlist("part"):
        raise Invalid("parts-ticked", "You ticked parts. Use a button under them, or untick them")


class Piece(NamedTuple):
    """Words of a passage, which are ``out`` if the relative's copy has the rest and not these."""

    words: str
    is_out: bool
    is_secret: bool = False
    """Whether the words are withheld from her, whatever is chosen."""
    is_name: bool = False
    """Whether the words name somebody other than her, her own children and staff."""
    is_redacted: bool = False
    """Whether her copy has a label in their place, even if they are shown."""


class ShownStop(NamedTuple):
    """A stop as a page says it, with the words of the ``secrets`` that may be given away."""

    id: str
    words: str
    secrets: Sequence[str]
    repeats: Sequence[tuple[str, str]] = ()
    """The words that were left out elsewhere, each with the name of that record."""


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
    names: Sequence[str] = ()
    """The names of other people in it, each once."""
    name_boxes: Sequence[Outline] = ()
    secret_boxes: Sequence[Outline] = ()
    cut_boxes: Sequence[Outline] = ()
    """Where on a printed page it has what is left out, if the rest of it is shown."""
    redacted: Sequence[str] = ()
    """The words for which her copy has a label, each once."""
    redacted_boxes: Sequence[Outline] = ()
    secret_links: Sequence[str] = ()
    """For each secret in it, the address of the other places that may give that away."""

    @property
    def words(self) -> str:
        """Its words on one line, or what stands for a picture."""
        cells = (cell for line in self.lines for cell in line.cells)
        words = " ".join("".join(piece.words for piece in cell) for cell in cells)
        return " ".join(words.split()) or "A picture"


def describe_passage(
    record: RelativesRecord,
    position: Position,
    hints: Collection[Hint] = (),
    redacted: Covered | None = None,
) -> ShownPassage:
    """Return what a page needs to show a passage. ``redacted`` is what her copy replaces."""
    redacted = redacted or Covered(())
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
    other_names = record.find_other_names(file)
    names = _list_within(other_names, position)
    replaced = _list_within(redacted, position)
    return ShownPassage(
        position=position,
        state=state,
        hints=[words for hint, words in HINTS.items() if hint in hints],
        lines=list(_list_lines(position, other_names, redacted)),
        pictures=pictures,
        diagrams=diagrams,
        outlines=list(list_outlines(reading, passage)),
        part_name=reading.text[slice(*before.text_ranges[0])] if before and is_named else "",
        names=_quote_once(reading.text, names),
        name_boxes=list_boxes(position, names),
        secret_boxes=list_boxes(position, _list_within(file.withheld, position)),
        cut_boxes=list_boxes(position, _list_cuts(position)),
        redacted=_quote_once(reading.text, replaced),
        redacted_boxes=list_boxes(position, replaced),
        secret_links=link_secrets(record, position),
    )


def _quote_once(text: str, places: Sequence[Range]) -> list[str]:
    return list(dict.fromkeys(" ".join(text[start:end].split()) for start, end in places))


def link_secrets(record: RelativesRecord, position: Position) -> list[str]:
    """Return, for each secret in a passage, the address of the places that may give it away."""
    return [
        url_for("redaction.case_passages_page", case=record.review.case, _anchor=secret)
        for secret in record.list_secrets_in(position)
    ]


def describe_stops(desk: Desk, record: RelativesRecord, stops: Sequence[Stop]) -> list[ShownStop]:
    """Return what a page says of some stops. Each file that is opened for a secret is logged."""
    at_risk = {secret for stop in stops for secret in stop.secrets}
    quotations = {}
    if at_risk:
        with desk.units() as uow:
            secrets = list_my_secrets(record.review, [record.audience], uow, desk.vault)
        wanted = [listed for listed in secrets if listed.secret.id in at_risk]
        quotations = quote_secrets(desk, wanted)

    shown = []
    for stop in stops:
        words = _IN_HEADING[stop.kind] if stop.is_in_heading else HINTS[stop.kind]
        quoted = [quotations.get(secret, _CANNOT_OPEN) for secret in stop.secrets]
        repeats = _quote_repeats(desk, record, stop.found_in) if stop.kind is Hint.REPEAT else []
        shown.append(ShownStop(stop.id, words, list(dict.fromkeys(quoted)), repeats))
    return shown


def _quote_repeats(
    desk: Desk, record: RelativesRecord, position: Position
) -> list[tuple[str, str]]:
    """Return the words as this passage has them, so the other record need not be opened."""
    names = documents_named(desk, record.review.case)
    text = position.file.reading.text
    quoted = [
        (text[repeat.start : repeat.end], names[repeat.source])
        for repeat in record.list_repeats(position)
    ]
    return list(dict.fromkeys(quoted))


def _list_within(places: Covered, position: Position) -> list[Range]:
    return [piece for own in position.passage.text_ranges for piece in places.list_within(*own)]


def _list_cuts(position: Position) -> list[Range]:
    """Return what was left out of a passage of which the rest is shown."""
    if position.state is not PassageState.PART:
        return []
    file = position.file
    shown = Covered(file.list_shown(position.number))
    return list_pieces(file.reading.text, file.list_readable(position.number), shown)


def list_boxes(position: Position, places: Sequence[Range]) -> list[Outline]:
    """Return the boxes around some ranges of a passage's file, on its printed pages."""
    return [box for place in places for box in list_word_boxes(position.file.reading, *place)]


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


def _list_lines(position: Position, names: Covered, redacted: Covered) -> Iterator[Line]:
    file = position.file
    text = file.reading.text
    if position.state is PassageState.PART:
        staying = Covered(file.list_shown(position.number))
    else:
        staying = Covered(file.list_readable(position.number))
    for block in position.passage.blocks:
        cells = []
        for start, end in block.cells or [(block.start, block.end)]:
            edges = {start, end}
            for marked in (staying, file.withheld, names, redacted):
                edges.update(edge for place in marked.list_within(start, end) for edge in place)
            pieces = [
                Piece(
                    words=text[first:last],
                    is_out=not staying.touches(first, last),
                    is_secret=file.withheld.touches(first, last),
                    is_name=names.touches(first, last),
                    is_redacted=redacted.touches(first, last),
                )
                for first, last in pairwise(sorted(edges))
            ]
            cells.append(pieces)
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

"""The document on the second reader's page: for the viewer, and as source beside result."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from services.redaction.domain.copies.boxes import find_moved_marks
from services.redaction.domain.copies.comparison import Piece, Sides, differences, under_boxes
from services.redaction.domain.marks.looks import Look
from services.redaction.domain.ranges import Covered, merge_ranges
from services.redaction.domain.reading.model import Block, Reading
from services.redaction.domain.reading.pagination import Pagination, ShownPage
from services.redaction.domain.records import Item, ProposalState, Region, SpotState
from services.redaction.domain.spans import Category, Replacement
from services.redaction.handlers.approving.second_reading import Change
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.web import views
from services.redaction.web.copies.preview import is_paged, list_boxes
from services.redaction.web.desk import Desk, Sight
from shared.domain.copies.audience import Audience
from shared.reader.screens import screen_of

PAGES_AT_ONCE = 10
MOST_LINES = 100
"""Of the differences, and of the changes; the page says how many more there are."""


@dataclass(frozen=True, slots=True)
class _Page:
    number: int
    pictured: bool
    rows: list[tuple[str, list[list[Piece]]]]


@dataclass(frozen=True, slots=True)
class _Changed:
    change: Change
    page: int
    words: tuple[str, str, str] | None


def side_by_side(
    desk: Desk, sight: Sight, item: Item, shown: str, compared: Sequence[str], part: int
) -> dict[str, Any]:
    """One part of a file as ``shown`` reads it, and where in the file ``compared`` differ."""
    reading = desk.reading(item)
    written = {
        one: desk.preview(item, reading, Audience.parse(one))
        for one in dict.fromkeys([*compared, shown])
    }
    marks = [one for one in sight.proposals if one.item == item.id]
    dates = {(one.start, one.end) for one in marks if one.category == Category.DATE}
    differing = differences(reading.text, written, dates)
    boxes = list_boxes(desk, sight, item, reading, Audience.parse(shown))
    sides = Sides(
        reading.text,
        under_boxes(reading, written[shown], boxes),
        merge_ranges((one.start, one.end) for one in marks),
        Covered(place for one in differing for place in one.places),
    )
    pagination = Pagination(reading)
    part, parts, places = screen_of(part, len(pagination.pages), PAGES_AT_ONCE)
    pictured = is_paged(desk, item, reading, Audience.parse(shown))
    with desk.units() as uow:
        passages = passages_of(sight.review, uow)
    withheld = Covered(
        (passage.start, min(passage.end, len(reading.text)))
        for passage in passages
        if passage.item == item.id and not passage.takes_file
    )
    return {
        "viewer": _describe_file(
            sight, item, pagination, written[shown], boxes, sides.differing, withheld
        ),
        "guessed": bool(reading.handwritten),
        "pictured": pictured,
        "part": part,
        "parts": parts,
        "at_once": PAGES_AT_ONCE,
        "page_count": len(pagination.pages),
        "pages": [
            _Page(
                page.number,
                pictured and page.printed is not None,
                [(str(block.kind), sides.cells(block)) for block in _blocks(reading, page)],
            )
            for page in pagination.pages[places.start : places.stop]
        ],
        "differences": [
            (one, pagination.number_at(one.places[0][0])) for one in differing[:MOST_LINES]
        ],
        "more_differences": max(0, len(differing) - MOST_LINES),
    }


def _describe_file(
    sight: Sight,
    item: Item,
    pagination: Pagination,
    made: Sequence[Replacement],
    boxes: Sequence[Region],
    differing: Covered,
    withheld: Covered,
) -> dict[str, Any]:
    """What ``workbench/read-only.js`` draws for one recipient: places and labels, without text."""
    moved = find_moved_marks(boxes, sight.proposals).values()
    out = Covered([*moved, *((one.start, one.end) for one in made)])
    # The looks are this recipient's: what they lose is hidden, and what they read in spite of a
    # redaction is read by some.
    marks: list[tuple[int, int, str | None, Look]] = [
        (place.start, place.end, place.text, Look.HIDDEN) for place in made
    ]
    marks += [
        (one.start, one.end, None, Look.KEPT if one.state is ProposalState.REJECTED else Look.SOME)
        for one in sight.proposals
        if one.item == item.id
        and (one.state is ProposalState.REJECTED or not out.touches(one.start, one.end))
        and not withheld.holds(one.start, one.end)
    ]
    # What they read of a passage that is withheld from others is read by some, even if it is kept.
    marks += [
        (start, end, None, Look.SOME)
        for page in pagination.pages
        for passage in withheld.list_within(page.start, page.end)
        for start, end in out.list_gaps(*passage)
    ]
    return {
        "item": item.id,
        "pages": [(one.start, one.end, *one.size) for one in pagination.pages],
        "unread": item.unread_pages,
        "handwritten": item.handwritten_pages or (),
        "checked": [one.page for one in sight.checks if one.item == item.id],
        "marks": [
            (pagination.number_at(start), start, end, written, differing.touches(start, end), look)
            for start, end, written, look in marks
        ],
        "boxes": [(one.page, one.x0, one.y0, one.x1, one.y1, one.label) for one in boxes],
        "spots": [
            (one.page, one.x0, one.y0, one.x1, one.y1)
            for one in sight.spots
            if one.item == item.id and one.state is SpotState.LEFT
        ],
    }


def _blocks(reading: Reading, page: ShownPage) -> Sequence[Block]:
    """Those of a page; one that runs over a printed page's edge is cut there."""
    if page.printed is None:
        return page.blocks
    return [
        one if one.cells else Block(one.kind, max(one.start, page.start), min(one.end, page.end))
        for one in reading.blocks
        if one.start < page.end and page.start < one.end
    ]


def changes_shown(changes: Sequence[Change], read: Callable[[str], Reading]) -> list[_Changed]:
    """Each change with its page and the words around it; ``read`` opens a file by its id."""
    opened: dict[str, tuple[Reading, Pagination]] = {}
    shown = []
    for one in changes[:MOST_LINES]:
        if one.kind not in {"words", "passage", "left-out"}:
            shown.append(_Changed(one, one.start if one.kind == "box" else 0, None))
            continue
        if one.item not in opened:
            reading = read(one.item)
            opened[one.item] = reading, Pagination(reading)
        reading, pagination = opened[one.item]
        if one.kind == "left-out" and one.start > len(reading.text):
            shown.append(_Changed(one, 0, None))  # A picture's place lies beyond the text.
            continue
        words = views.around_of(reading, one.start, min(one.end, len(reading.text)))
        shown.append(_Changed(one, pagination.number_at(one.start), words))
    return shown

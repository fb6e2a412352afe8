"""Divides a relative's copy of a record into the screens on which a second reader confirms it.

A screen has one page of the copy itself, beside the passages of the source that are on it.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from services.redaction.domain.passages.outlines import list_outlines
from services.redaction.domain.ranges import Covered
from services.redaction.handlers.approving.passages.checking import IN_COPY, Checking
from services.redaction.handlers.approving.passages.relatives_record import Position
from services.redaction.handlers.building.copy_reading import CopyToRead
from services.redaction.web.second_reading.copy_pages import group_pages, list_with_contents


@dataclass(frozen=True, slots=True, eq=False)
class CheckingScreen:
    """Some pages of a file's copy. A requester's file that is left out whole has no ``copy``."""

    id: str
    copy: CopyToRead | None
    numbers: list[int]
    positions: list[Position]


def list_screens(check: Checking, copies: Sequence[CopyToRead]) -> list[CheckingScreen]:
    """Return the screens in order. For a requester, what is left out needs checking too."""
    record = check.record
    copies_left = {copy.item.id: copy for copy in copies}
    screens: list[CheckingScreen] = []
    for file in record.files:
        positions = [position for position in record.positions if position.file is file]
        if copy := copies_left.pop(file.item.id, None):
            screens += _divide_copy(copy, positions, for_request=record.for_request)
        elif record.for_request and positions:
            screens.append(CheckingScreen(f"{file.item.path}-page-0", None, [], positions))
    # A picture that is a file of its own, although it was chosen in another file's text.
    for copy in copies_left.values():
        screens += _divide_copy(copy, [], for_request=False)
    return screens


def list_unconfirmed(screens: Sequence[CheckingScreen], check: Checking) -> list[CheckingScreen]:
    """Return the screens on which anything of the copy, or any warning, is not confirmed."""
    copies = {screen.copy for screen in screens if screen.copy}
    with check.record.units() as uow:
        new_pages = {copy: set(copy.list_unconfirmed(uow)) for copy in copies}
    confirmed = set(check.record.selection.confirmed)
    unconfirmed = []
    for screen in screens:
        has_new_page = screen.copy and not new_pages[screen.copy].isdisjoint(screen.numbers)
        if has_new_page or not confirmed.issuperset(check.hash_page(screen.positions)):
            unconfirmed.append(screen)
    return unconfirmed


def find_screen(screens: Sequence[CheckingScreen], wanted: str) -> CheckingScreen | None:
    """Return the screen with this id, or with the passage that has it."""
    for screen in screens:
        if wanted == screen.id or any(wanted == position.id for position in screen.positions):
            return screen
    return None


def _divide_copy(
    copy: CopyToRead, positions: Sequence[Position], *, for_request: bool
) -> Iterator[CheckingScreen]:
    pages_of = _place_passages(copy, positions)
    needing_a_look = list_with_contents(copy)
    for position, numbers in zip(positions, pages_of, strict=True):
        if for_request or position.state in IN_COPY:
            needing_a_look.update(numbers)

    for run in group_pages(copy, needing_a_look):
        here = [
            position
            for position, numbers in zip(positions, pages_of, strict=True)
            if not numbers.isdisjoint(run)
        ]
        if not for_request:
            # Of all that is left out, she needs only what stood around the chosen passages.
            near = {position.page_id for position in here if position.state in IN_COPY}
            here = [position for position in here if position.page_id in near]
        yield CheckingScreen(f"{copy.item.path}-page-{run[0]}", copy, run, here)


def _place_passages(copy: CopyToRead, positions: Sequence[Position]) -> list[set[int]]:
    """Return the pages of the copy for each passage. One that is on none follows the one before."""
    draft = copy.draft
    typeset = {
        page.number: Covered(page.words)
        for page in copy.describe_pages().values()
        if page.number > draft.printed_count
    }
    placed, last = [], 1
    for position in positions:
        passage = position.passage
        outlines = list_outlines(draft.reading, passage) if draft.is_paged else ()
        numbers = {outline.page for outline in outlines}
        for number, words in typeset.items():
            if any(words.touches(*place) for place in passage.ranges):
                numbers.add(number)
        placed.append(numbers or {last})
        last = max(placed[-1])
    return placed

"""What was understood of a document's tables, for its agency and whoever confirms the columns."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from services.redaction.chronology.bodies import find_bodies
from services.redaction.chronology.columns import Column, by_heading, is_date, is_prose
from services.redaction.chronology.lines import Line, read_lines, strip_lines
from services.redaction.chronology.listing import DOUBTED, REASONS, find_places, find_untaken
from services.redaction.chronology.paragraphs import TEXT
from services.redaction.chronology.rows import FLAGS, Reason, Rows
from services.redaction.chronology.strays import find_stray_pages
from services.redaction.chronology.tables import cell, place
from services.redaction.chronology.when import in_words
from services.redaction.domain.chronology_records import ChronologyFile
from services.redaction.domain.records import Item, Review
from services.redaction.handlers.building.case_reading import allows_names
from services.redaction.handlers.building.editions import Workshop
from services.redaction.handlers.building.reader import AUDIENCES, View
from services.redaction.handlers.chronology.files import (
    MERGER,
    Found,
    found_in,
    open_rows,
    read_rows,
    readable_items,
)
from services.redaction.handlers.deciding.withholding.passages import is_withheld
from services.redaction.handlers.documents.reviews import open_reading
from shared.domain.access.policy import Action, Subject, Target, allows
from shared.domain.ids import FOLDER_DOCUMENT
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor

MOST_LISTED = 100
_SAMPLES, _SHORT = 2, 80


@dataclass(frozen=True, slots=True)
class ShownColumn:
    """``holds`` says what kind of thing stands in it, without a word of the file."""

    role: Column
    heading: str
    holds: str
    samples: Sequence[str]


@dataclass(frozen=True, slots=True)
class ShownTable:
    """``mapping`` names it in a confirmation; ``skipped`` are its lines that are no rows.

    One that ``is_text`` is the file's paragraphs that begin with a date.
    """

    mapping: str
    taken: bool
    confirmed: bool
    lines: int
    columns: Sequence[ShownColumn]
    skipped: Sequence[str]
    is_text: bool = False


@dataclass(frozen=True, slots=True)
class ListedLine:
    """A line that no table makes an event; ``line`` names it for being ``taken_in``.

    It then brings the ``body`` paragraphs under it. One that ``came_with_another`` is in that
    line's event. ``position`` puts the lines in the file's order.
    """

    line: int
    place: str
    reason: str
    begins: str
    taken_in: bool
    body: int = 0
    came_with_another: bool = False
    position: int = 0


@dataclass(frozen=True, slots=True)
class ToMend:
    """A row, counted from the first below the headings, and what mends it."""

    row: int
    begins: str
    problems: Sequence[tuple[str, str]]


@dataclass(frozen=True, slots=True)
class Understood:
    """One file. Its words are empty for somebody who may not read it with names.

    ``strays`` has the page of each passage of a PDF that may be an event and is in no row.
    """

    item: str
    path: str
    tables: Sequence[ShownTable]
    rows: int
    flagged: int
    period: str
    to_mend: Sequence[ToMend]
    strays: Sequence[int]
    listed: Sequence[ListedLine] = ()


def target_of(document: str, uow: UnitOfWork) -> Target:
    """Whose document it is, and which request it answers; raises Invalid ``review-missing``."""
    review = uow.get(Review, document)
    request = next((one.request for one in uow.find(ChronologyFile, document=document)), "")
    # No agency sent a file that was brought in with a folder, and the folder may be misfiled.
    sender = "" if document.startswith(FOLDER_DOCUMENT) else review.agency
    return Target(case=review.case, agency=sender, request=request)


def understood(document: str, who: Subject, workshop: Workshop) -> list[Understood]:
    """Each file of the document with a table or any text; the opening is on the log."""
    with workshop.units() as uow:
        review, items = uow.get(Review, document), readable_items(document, uow)
        target = target_of(document, uow)
        files = {one.id: one for one in uow.find(ChronologyFile, document=document)}
        names = allows_names(review.case, uow)
        names = names and not is_withheld(review, AUDIENCES[View.PARTNERS], uow)
    reads_whole = allows(who, Action.REDACTION_SEE, target) or (
        names and allows(who, Action.RETURN_READ, target)
    )
    # An agency checks the events that it sent, but cannot read a sealed document back.
    is_only_sender = not reads_whole and allows(who, Action.UPLOAD_MAKE, target)
    words = reads_whole or is_only_sender
    actor = Actor(who.person, "check-chronology") if words else MERGER
    made = []
    for item in items:
        lines = read_lines(open_reading(item, workshop.vault, actor))
        found = found_in(item, lines, review, workshop)
        taken_in = open_rows(files[item.id], workshop.vault).taken_in if item.id in files else ()
        rows = read_rows(item, found, lines, taken_in)
        file = _understood(item, found, rows, lines, words=words)
        if is_only_sender:
            file = replace(file, listed=_drop_other_text(file.listed))
        if file.tables or file.listed:
            made.append(file)
    return made


def _drop_other_text(listed: Sequence[ListedLine]) -> list[ListedLine]:
    """Return the lines without ordinary prose. A ticked one stays, or saving would untick it."""
    return [line for line in listed if line.taken_in or line.reason != REASONS[Reason.OTHER_TEXT]]


def _understood(
    item: Item, found: Sequence[Found], rows: Rows, lines: Sequence[Line], *, words: bool
) -> Understood:
    days = sorted(row.when.start for row in rows.rows if row.when.start)
    to_mend = []
    for number, row in enumerate(rows.rows, start=1):
        if problems := [said for flag, said in FLAGS.items() if row.flags & flag]:
            cells, roles = lines[row.lines[0]].cells, rows.tables[row.table][1]
            begins = [
                cell(cells, at) for at in dict.fromkeys((place(roles, Column.DATE), row.event))
            ]
            to_mend.append(ToMend(number, _begins(begins) * words, problems))
    return Understood(
        item=item.id,
        path=item.path,
        tables=[_table(one, lines, words=words) for one in found],
        rows=len(rows.rows),
        flagged=rows.flagged,
        period=f"{in_words(days[0])} to {in_words(days[-1])}" if days and words else "",
        to_mend=to_mend[:MOST_LISTED],
        strays=find_stray_pages(rows, lines) if item.pages else [],
        listed=_list_lines(rows, lines, words=words),
    )


def _list_lines(rows: Rows, lines: Sequence[Line], *, words: bool) -> list[ListedLine]:
    """Those that were taken in come first, then those that may be events."""
    taken = set(rows.taken_in)
    # She may untick a line, so she is offered all that the tables alone leave untaken.
    of_tables = replace(rows, rows=[row for row in rows.rows if row.lines[0] not in taken])
    bodies = find_bodies(of_tables, strip_lines(lines))
    reasons = find_untaken(of_tables, lines) | dict.fromkeys(bodies, Reason.DATED)
    in_bodies = {number for row in rows.rows for number in row.body}
    places = find_places(lines, reasons)
    listed = [
        ListedLine(
            line=number,
            place=place_in_file.describe(),
            reason=REASONS[reasons[number]],
            begins=_begins(lines[number].cells) if words else "",
            taken_in=number in taken,
            body=len(bodies.get(number, ())),
            came_with_another=number in in_bodies,
            position=position,
        )
        for position, (number, place_in_file) in enumerate(places.items())
    ]
    return sorted(listed, key=lambda line: (not line.taken_in, reasons[line.line] not in DOUBTED))


def _table(found: Found, lines: Sequence[Line], *, words: bool) -> ShownTable:
    table, columns = found.table, []
    for at, (role, heading) in enumerate(zip(table.columns, table.headings(lines), strict=False)):
        cells = [text for line in table.lines if (text := cell(lines[line].cells, at))]
        samples = [_begins([one]) for one in cells[:_SAMPLES]] if words else []
        columns.append(
            ShownColumn(role, _begins([heading]) * words, _holds(heading, cells), samples)
        )
    skipped = [_begins(lines[at].cells) * words for at in table.skipped]
    is_text = any(lines[at].table == TEXT for at in table.lines[:1])
    return ShownTable(
        found.mapping, found.taken, found.confirmed, len(table.lines), columns, skipped, is_text
    )


def _holds(heading: str, cells: Sequence[str]) -> str:
    if not cells:
        return "Empty"
    dates = 2 * sum(map(is_date, cells[:MOST_LISTED])) > len(cells[:MOST_LISTED])
    kind = "Dates" if dates else "Sentences" if is_prose(cells) else "Short entries"
    known = by_heading(heading) not in {None, Column.NOTES}
    return f"{kind} in {len(cells):,} row{'s' * (len(cells) > 1)}{', known by its heading' * known}"


def _begins(cells: Sequence[str]) -> str:
    text = " ".join(": ".join(filter(None, cells)).split())
    return text if len(text) <= _SHORT else f"{text[:_SHORT]}…"

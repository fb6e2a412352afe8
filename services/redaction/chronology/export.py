"""A merged chronology as a CSV file, a workbook or a PDF, and its proof.

No cell can act as a formula, and the same events give the same bytes.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from services.redaction.chronology.columns import Column
from services.redaction.chronology.coverage import Shortfall
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.listing import Listed
from services.redaction.chronology.merged import Event
from services.redaction.domain.marks.decisions import places_of
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.spans import Replacement
from services.redaction.editions.kept import KeptMention, kept_mentions
from services.redaction.editions.spreadsheets.table_edition import as_csv, fitting, inert, notice
from services.redaction.editions.spreadsheets.workbook_writer import Sheet, write_workbook
from services.redaction.editions.typeset.text_edition import build_text_edition
from shared.system.heap import collector_paused

TYPES = ("csv", "xlsx", "pdf")
COLUMNS = (
    "date", "end_date", "time", "uncertain", "agency", "source", "event", "notes", "reference",
)  # fmt: skip
_PRINTED = ("When", "Agency", "Source", "Event", "Reference")
_WIDTHS = (36.0, 22.0, 28.0, 132.0, 35.0)  # millimetres
_UNUSED = "Not taken as events"
_LISTED = ("Place", "Reason", "Text, or its first line")
_INCOMPLETE = "What this chronology lacks"
_SHORTFALLS = ("Document", "From", "What is missing")
_EVENTS = "Events in date order, with undated events last"
_TITLE = "Integrated chronology"
_LABEL = re.compile(r"\[[^\[\]\n\t]{1,60}\]")
_ASKED = (
    "Date (day first)", "Time", "End date", "Source of information",
    "Event (what happened, where, and who was there)", "Child seen?", "Comments or outcome",
)  # fmt: skip
_HOW = (
    "Write one row for each event, on the first sheet. Keep the headings.",
    "Write dates with the day first, as in 22/05/2016. If you know only the month, write May 2016.",
    "Put ? before a date or time that is not certain.",
    "For a period, such as one without contact, fill in the end date too.",
    "Give the source of every row: the record that it comes from.",
    "Write Yes or No for whether the child was seen.",
    "Begin the source with # if the row is your own note and no event.",
    "Use real names. Lockgate redacts them.",
)


@dataclass(frozen=True, slots=True)
class Export:
    """A file, and what the verifier must know of the words and dates that may stand in it."""

    content: bytes
    kept: Sequence[KeptMention]


@collector_paused()
def export(
    events: Sequence[Event],
    dating: Dating,
    file_type: str,
    episodes: Mapping[str, int],
    listed: Sequence[Listed] = (),
    shortfalls: Sequence[Shortfall] = (),
) -> Export:
    """The events as a file of one of the ``TYPES``; ``episodes`` are numbers by a row's key.

    What is ``listed`` follows the events, in a workbook on a sheet of its own. So do the
    ``shortfalls``, except that a PDF begins with them.
    """
    printed = file_type == "pdf"
    rows: list[Sequence[str]] = [_PRINTED if printed else COLUMNS]
    write = _printed if printed else as_row
    rows += (write(event, dating, episodes.get(event.row.key, 0)) for event in events)
    more: list[Sequence[str]] = [(one.reference, one.reason, one.words) for one in listed]
    lacking = [(lack.cited, lack.sender, lack.describe()) for lack in shortfalls]
    if file_type == "csv":
        listed = _note_on_events(rows, events, listed)
        more = [
            (*[""] * 7, f"Not taken as an event. {one.reason}: {one.words}", one.reference)
            for one in listed
        ]
        more += [(*[""] * 7, f"From: {sender}. {said}", cited) for cited, sender, said in lacking]
    kept = kept_in([*rows, *more], [(), *(it.kept for it in events), *(it.kept for it in listed)])
    days = {day for event in events for day in (event.when.start, event.when.end)}
    kept += [KeptMention("", day, "") for day in dating.mistakable if day in days]
    if printed:
        return Export(_pdf(rows, more, lacking), kept)
    if file_type == "csv":
        return Export(as_csv([*rows, *more]), kept)
    sheets = [Sheet("Chronology", _fit_cells(rows), 1, dates=(0, 1), filtered=True)]
    if more:
        sheets.append(Sheet(_UNUSED, _fit_cells([_LISTED, *more]), 1, filtered=True))
    if lacking:
        sheets.append(Sheet(_INCOMPLETE, _fit_cells([_SHORTFALLS, *lacking]), 1))
    return Export(write_workbook([*sheets, Sheet("About", [(_TITLE,), (notice(),)])]), kept)


def _fit_cells(rows: Sequence[Sequence[str]]) -> list[list[str]]:
    return [[fitting(inert(text)) for text in row] for row in rows]


def _note_on_events(
    rows: list[Sequence[str]], events: Sequence[Event], listed: Sequence[Listed]
) -> list[Listed]:
    """Name titles and other tables in the notes of their file's first row; return what is left.

    Programs count a CSV file's rows, so only what may be an event gets a row of its own.
    """
    firsts = {one.source.cited: at for at, one in enumerate(events, 1) if one.number == 1}
    for cited, at in firsts.items():
        own = (one for one in listed if one.cited == cited and not one.may_be_event)
        if places := "; ".join(f"{one.place} ({one.reason.lower()})" for one in own):
            *cells, notes, reference = rows[at]
            said = f"{_UNUSED} elsewhere in this document: {places}"
            rows[at] = (*cells, f"{notes}; {said}" if notes else said, reference)
    return [one for one in listed if one.may_be_event or one.cited not in firsts]


def template() -> bytes:
    """An empty chronology for an agency to fill in, as a workbook."""
    how = Sheet("How to fill it in", [(one,) for one in _HOW])
    return write_workbook([Sheet("Chronology", [_ASKED], 1), how])


def when_said(event: Event, dating: Dating) -> str:
    """``22 May 2016, 14:10 (uncertain)``."""
    start, end = event.dates(dating, worded=True)
    time = f", at {event.when.time}" if event.when.time else ""
    until = f" to {end}" if end and end != start else ""
    doubt = " (uncertain)" if event.when.uncertain else ""
    return f"{start or 'No date'}{time}{until}{doubt}"


def kept_in(rows: Sequence[Sequence[str]], kept: Sequence[Sequence[str]]) -> list[KeptMention]:
    """The words that were ``kept`` in each row, with the neighbours that they have there."""
    found: dict[KeptMention, None] = {}
    for at, words in enumerate(kept):
        if words:
            before, own, after = (
                "".join("\t".join(row) + "\n" for row in part)
                for part in (rows[max(0, at - 1) : at], rows[at : at + 1], rows[at + 1 : at + 2])
            )
            places = [place for one in set(words) for place in places_of(own, one)]
            moved = [(start + len(before), end + len(before)) for start, end in places]
            found |= dict.fromkeys(kept_mentions(before + own + after, moved, ()))
    return list(found)


def as_row(event: Event, dating: Dating, episode: int = 0) -> Sequence[str]:
    """A value for each of the ``COLUMNS``."""
    doubt = event.when.uncertain or not (event.when.start or event.is_note or event.hidden)
    return (
        *event.dates(dating),
        event.when.time,
        "yes" if doubt else "no",
        event.agency,
        event.said(Column.SOURCE),
        event.said(Column.EVENT),
        "; ".join(_notes(event, dating, episode)),
        event.reference,
    )


def _notes(event: Event, dating: Dating, episode: int) -> list[str]:
    marked = [f"Key practice episode {episode}"] if episode else []
    return [*marked, *event.flags(), *event.notes(dating)]


def _printed(event: Event, dating: Dating, episode: int) -> Sequence[str]:
    what = "\n".join(filter(None, (event.said(Column.EVENT), *_notes(event, dating, episode))))
    return when_said(event, dating), event.agency, event.said(Column.SOURCE), what, event.reference


def _pdf(
    events: Sequence[Sequence[str]],
    listed: Sequence[Sequence[str]],
    lacking: Sequence[Sequence[str]],
) -> bytes:
    rows = list(events)
    if lacking:
        rows = [(_INCOMPLETE,), _SHORTFALLS, *lacking, (_EVENTS,), *rows]
    if listed:
        rows += [(_UNUSED,), _LISTED, *listed]
    text = "\n".join("\t".join(row) for row in rows)
    labels = [Replacement(*found.span(), found[0]) for found in _LABEL.finditer(text)]
    reading = Reading("csv", text, tuple(_blocks(rows)))
    return build_text_edition(reading, labels, title=_TITLE, landscape_widths=_WIDTHS)


def _blocks(rows: Sequence[Sequence[str]]) -> Iterator[Block]:
    """A row of one cell is a heading, and a table with its own headings follows it."""
    at, table, header = 0, 0, True
    for row in rows:
        start, cells = at, []
        for text in row:
            cells.append((at, at + len(text)))
            at += len(text) + 1
        if len(row) == 1:
            yield Block(BlockKind.HEADING, start, at - 1, level=1)
            table += 1
        else:
            yield Block(
                BlockKind.ROW, start, at - 1, cells=tuple(cells), table=table, header=header
            )
        header = len(row) == 1

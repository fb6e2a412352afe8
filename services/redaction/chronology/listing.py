"""The lines that are no events, with their places and reasons, as one audience may read them."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from services.redaction.chronology.copies import COVERED, HIDDEN
from services.redaction.chronology.dating import Dating
from services.redaction.chronology.lines import Line, get_words, sort_lines
from services.redaction.chronology.merged import Source, find_repeats
from services.redaction.chronology.paragraphs import PART, TEXT
from services.redaction.chronology.rows import Reason, Rows
from services.redaction.chronology.tables import fold_cells

REASONS = {
    Reason.DATED: "It has a date and may be an event",
    Reason.LOOSE: "It follows an event and may be part of it",
    Reason.TITLE: "Read as a title, an instruction, an unused row or text around the table",
    Reason.OTHER_TABLE: "Not in a table that was taken for a chronology",
    Reason.OTHER_TEXT: "Text that is in no event",
    Reason.EMPTY_SHEET: "Nothing was read on this sheet",
    Reason.HANDWRITTEN: "It has handwriting and may be an event: read it on its page",
}
DOUBTED = frozenset({Reason.DATED, Reason.LOOSE, Reason.HANDWRITTEN})
_WITHHELD = "Not taken as an event"
_MARK = re.compile(rf"\[Withheld(?:: [^\]]*)?\]|{re.escape(COVERED)}")


class Listed(NamedTuple):
    """One line that ``may_be_event``, or a run of other rows with the ``words`` of its first."""

    cited: str
    place: str
    reason: str
    words: str
    kept: Sequence[str]
    may_be_event: bool

    @property
    def reference(self) -> str:
        """``H-03, table 2, lines 1 to 4``."""
        return f"{self.cited}, {self.place}"


class Place(NamedTuple):
    """Where a line is located: ``number`` counts the lines or paragraphs of its ``area``."""

    area: str
    unit: str
    number: int

    def describe(self, last: int = 0) -> str:
        """``page 3, table 2, line 1``, or the lines up to ``last``."""
        numbers = f"s {self.number} to {last}" if last > self.number else f" {self.number}"
        return f"{self.area}{self.unit}{numbers}"


def find_places(lines: Sequence[Line], wanted: Iterable[int]) -> dict[int, Place]:
    """The places of the wanted lines that have words. Empty and withheld lines are not counted."""
    places, asked, part = {}, set(wanted), ""
    tables: dict[int, int] = {}
    counts: dict[int, int] = {}
    for at in sort_lines(lines) if asked else ():
        line = lines[at]
        if line.level == PART:
            part, tables, counts = f"{line.cells[1].lower()}, ", {}, {}
            continue
        counts[line.table] = counts.get(line.table, 0) + 1
        table = 0 if line.table == TEXT else tables.setdefault(line.table, len(tables) + 1)
        if at in asked:
            area = f"page {line.page}, " * bool(line.page) + part + f"table {table}, " * bool(table)
            places[at] = Place(area, "line" if table else "paragraph", counts[line.table])
    return places


def find_untaken(rows: Rows, lines: Sequence[Line]) -> dict[int, Reason]:
    """Return each line that has words to read and is in no event, in the file's order.

    The officer's page and all that a reader is told come from here: hers from the original's
    lines, and the reader's from those of her copy. No line is left out for seeming to be no event.
    """
    used, reasons = rows.find_used_lines(), dict(rows.listed)
    headings = {_fold_words(lines[heading]) for heading, _ in rows.tables if heading >= 0}
    unused = [number for number in range(len(lines)) if number not in used]
    untaken = {}
    for position in sort_lines([lines[number] for number in unused]):
        number = unused[position]
        if _is_only_marks(lines[number]):
            continue
        if number in reasons:
            untaken[number] = reasons[number]
            continue
        is_frame = (
            lines[number].level == PART
            or _fold_words(lines[number]) in headings
            or is_files_heading(number, rows, lines)
        )
        if not is_frame:
            untaken[number] = Reason.OTHER_TEXT
    return untaken


def is_files_heading(number: int, rows: Rows, lines: Sequence[Line]) -> bool:
    """Return whether a line is a heading, or a sheet's name, that stands over all of the events."""
    return lines[number].level > PART and number in rows.titles


def _fold_words(line: Line) -> str:
    return fold_cells([get_words(text) for text in line.cells])


def _is_only_marks(line: Line) -> bool:
    return not _MARK.sub("", "".join(line.cells)).strip()


def list_unused(sources: Sequence[Source], dating: Dating) -> list[Listed]:
    """What is no event in each file, in the file's order. Words and places come from its copy."""
    repeats = find_repeats(sources)
    first_sent = (source for source in sources if source.id not in repeats)
    return [listed for source in first_sent for listed in _list_file(source, dating)]


def _list_file(source: Source, dating: Dating) -> Iterator[Listed]:
    copy, lines = source.copy, source.copy.lines
    reasons = find_untaken(source.rows, lines)
    if reasons and copy.original_pages:
        lines = [line._replace(page=copy.get_cited_page(at)) for at, line in enumerate(lines)]
    places, hidden = find_places(lines, reasons), copy.find_guarded(HIDDEN)
    runs: list[list[int]] = []
    for at, place in places.items():
        last = runs[-1][-1] if runs else at
        follows = places[last] == place._replace(number=place.number - 1)
        alike = reasons[at] == reasons[last] not in DOUBTED and hidden.isdisjoint((at, last))
        if follows and alike:
            runs[-1].append(at)
        else:
            runs.append([at])
    for run in runs:
        at = run[0]
        yield Listed(
            source.cited,
            places[at].describe(places[run[-1]].number),
            _WITHHELD if at in hidden else REASONS[reasons[at]],
            source.quote_line(at, dating),
            copy.kept.get(str(at), ()),
            reasons[at] in DOUBTED,
        )

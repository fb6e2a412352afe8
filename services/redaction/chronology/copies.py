"""A file's tables as one audience may read them, by the decisions that made its edition."""

import json
import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby

from services.redaction.chronology.dating import Dating
from services.redaction.chronology.lines import Line, get_words, row_blocks, tuples_as
from services.redaction.chronology.paragraphs import TEXT, find_paragraphs
from services.redaction.chronology.when import (
    YEAR,
    find_date,
    normalise_date,
    read_time,
    read_when,
)
from services.redaction.domain.copies.guesses import join_notes, replace_guesses
from services.redaction.domain.dates.birth_dates import get_today
from services.redaction.domain.detection import sender_marks
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.recipients.policy import date_style
from services.redaction.domain.register.entries import DateStyle
from services.redaction.domain.spans import BY_HAND, BY_SENDER, Category, Replacement
from services.redaction.domain.withholding.withheld import WITHHELD, is_everything, with_withheld
from services.redaction.editions.apply import edited_blocks
from services.redaction.editions.spreadsheets.table_edition import shown_cell
from services.redaction.engine.copies import pipeline
from shared.domain.copies.audience import Audience, AudienceKind
from shared.system.heap import collector_paused

HIDDEN, BIRTH = "hidden", "birth"
COVERED = "[Covered]"
_DATES = frozenset({Category.DATE, Category.DATE_OF_BIRTH})
_NUMERIC_DATE = re.compile(r"(?<!\d)(?=((\d\d?) ?[-./ ] ?(\d\d?) ?[-./ ] ?(\d{4}|\d\d))(?![\d:]))")
_UNSHOWN = f"[{sender_marks.HIDDEN}]"
_OPENING = 40  # letters by which a row is known on a page


@dataclass(frozen=True, slots=True)
class Copy:
    """A line for each of the file's; inside a withheld passage, after its mark, it has no cells.

    ``guarded`` has, by "line column", the cells whose date or time must not be worked out: they
    are ``HIDDEN``, or a ``BIRTH``. ``kept`` has, by line, the words that people decided to leave.
    ``dates`` is how its edition writes them. Where the lines have the pages of a typeset edition,
    ``original_pages`` has those of the original.
    """

    lines: Sequence[Line]
    guarded: dict[str, str] = field(default_factory=dict)
    kept: dict[str, list[str]] = field(default_factory=dict)
    dates: DateStyle = DateStyle.EXACT
    original_pages: Sequence[int] = ()

    def get_cited_page(self, at: int) -> int:
        """The page by which a line is cited; 0 where the original has none."""
        return self.original_pages[at] if self.original_pages else self.lines[at].page

    def find_guarded(self, kind: str) -> set[int]:
        """The lines that have a cell which is ``HIDDEN``, or a ``BIRTH``."""
        return {int(key.partition(" ")[0]) for key, one in self.guarded.items() if one == kind}

    def to_bytes(self) -> bytes:
        """For sealing."""
        parts = [self.lines, self.guarded, self.kept, self.dates, *self.original_pages]
        return json.dumps(parts, ensure_ascii=False).encode()

    @classmethod
    def from_bytes(cls, data: bytes) -> Copy:
        """What ``to_bytes`` was given."""
        lines, guarded, kept, dates, *pages = json.loads(data)
        if lines and len(lines[0]) < len(Line._fields):  # as 0.2.0 stored them
            lines = [Line(*line) for line in lines]
        return cls(tuples_as(Line, lines), guarded, kept, DateStyle(dates), tuple(pages))


@collector_paused()
def copy_of(
    reading: Reading, lines: Sequence[Line], wanted: pipeline.Wanted, labeller: Labeller
) -> Copy:
    """The ``lines`` of the reading, without what its edition takes out, withholds or covers."""
    if is_everything(wanted.withheld):
        return Copy([line._replace(cells=()) for line in lines])
    covers = list(_covered(reading, wanted))
    made = with_withheld(reading.text, pipeline.written(reading, wanted, labeller), covers)
    withheld = Covered((one.start, one.end) for one in wanted.withheld)
    by_hand = [(one.start, one.end) for one in wanted.spans if one.detector in {BY_HAND, BY_SENDER}]
    hidden = Covered([*by_hand, *((one.start, one.end) for one in (*wanted.withheld, *covers))])
    swapped = [
        one
        for one in _find_swapped_births(reading, wanted)
        if not hidden.touches(one.start, one.end)
    ]
    made = list(replace_guesses(reading, with_withheld(reading.text, made, swapped)))
    changed = Covered((one.start, one.end) for one in made)
    unshown = Covered((one.start, one.end) for one in made if one.text == _UNSHOWN)
    born = [(one.start, one.end) for one in wanted.spans if one.category is Category.DATE_OF_BIRTH]
    births = Covered([*born, *((one.start, one.end) for one in swapped)])
    dated = Covered((one.start, one.end) for one in wanted.spans if one.category in _DATES)
    rows = row_blocks(reading)
    if len(lines) > len(rows):
        rows = [*rows, *find_paragraphs(reading, rows)]
    order = sorted(range(len(rows)), key=lambda at: rows[at].start)
    places = [
        (at, column, Block(BlockKind.PARAGRAPH, *cell))
        for at, row in enumerate(rows)
        if changed.touches(row.start, row.end)
        for column, cell in enumerate(row.cells)
        if cell[1] > cell[0] and changed.touches(*cell)
    ]
    edited = (  # tables and text apart, so that a passage over both leaves its mark in each
        block
        for _, some in groupby(places, lambda one: rows[one[0]].table == TEXT)
        for block in edited_blocks(replace(reading, blocks=tuple(one for *_, one in some)), made)
    )
    cells, guarded = [list(line.cells) for line in lines], {}
    for (at, column, cell), cut in zip(places, edited, strict=True):
        said = get_words(cells[at][column])
        # A number that was taken out must not come back as a time, or as a date without signs.
        figures = (
            said.isdecimal()
            or normalise_date(said) != said
            or (read_time(said).time and not read_when(said).start)
        )
        if hidden.touches(cell.start, cell.end) or (
            figures and not dated.touches(cell.start, cell.end)
        ):
            guarded[f"{at} {column}"] = HIDDEN
        elif births.touches(cell.start, cell.end) and (
            read_when(said).start or find_date(said).start
        ):
            guarded[f"{at} {column}"] = HIDDEN if _is_century_wrong(said) else BIRTH
        cells[at][column] = left = join_notes(shown_cell(cut.cells[0])).strip()
        if not left and unshown.touches(cell.start, cell.end):
            cells[at][column] = _UNSHOWN  # one label stands for all hidden rows, in the first
        elif left and left[0] != "[" and withheld.touches(cell.start, cell.start + 1):
            cells[at][column] = f"{WITHHELD} {left}"  # its mark is in a line that may not be shown
    starts, kept = [rows[at].start for at in order], dict[str, list[str]]()
    for start, end in wanted.kept:
        at = order[before - 1] if (before := bisect_right(starts, start)) else -1
        if at >= 0 and start < rows[at].end and reading.text[start:end] in " ".join(cells[at]):
            kept.setdefault(str(at), []).append(reading.text[start:end])
    shown = [
        Line(own if any(own) or not withheld.touches(row.start, row.end) else (), *line[1:])
        for own, row, line in zip(cells, rows, lines, strict=True)
    ]
    shown = _drop_withheld_rows(shown, wanted.audience)
    return Copy(shown, guarded, kept, date_style(wanted.audience, wanted.register))


def _drop_withheld_rows(lines: list[Line], audience: Audience) -> list[Line]:
    """Return a relative's lines without cells where they only say that they are withheld.

    Most rows are left out for her, and their marks would bury the few that she can read.
    """
    if audience.kind is not AudienceKind.FAMILY:
        return lines
    return [
        line._replace(cells=()) if set(line.cells) - {""} == {WITHHELD} else line for line in lines
    ]


def _is_century_wrong(cell: str) -> bool:
    """Return whether a cell with a birth was read as a day to come, as "14/09/38" is."""
    day = read_when(cell).start
    return day > get_today().isoformat() and day[:YEAR] not in cell


def _find_swapped_births(reading: Reading, wanted: pipeline.Wanted) -> Iterator[Replacement]:
    """Dates in figures that, read month first, are a date of birth kept from the audience."""
    secret, kept = Dating(wanted.audience, wanted.register).swapped_births, Covered(wanted.kept)
    for found in _NUMERIC_DATE.finditer(reading.text) if secret else ():
        day = read_when("/".join(found.group(2, 3, 4))).start
        if day in secret and not kept.touches(*found.span(1)):
            yield Replacement(*found.span(1), "[date]")


def _covered(reading: Reading, wanted: pipeline.Wanted) -> Iterator[Replacement]:
    """The words under the boxes that were drawn on pages; neighbours as one."""
    under = sorted(
        (word.start, word.end)
        for box in wanted.regions
        for page in reading.pages[box.page - 1 : box.page]
        for word in page.words
        if word.x0 < box.x1 and box.x0 < word.x1 and word.y0 < box.y1 and box.y0 < word.y1
    )
    first, last = under[0] if under else (0, 0)
    for start, end in under:
        if start > last and reading.text[last:start] != " ":
            yield Replacement(first, last, COVERED)
            first = start
        last = max(last, end)
    if under:
        yield Replacement(first, last, COVERED)


def on_pages(copy: Copy, pages: Iterable[str]) -> Copy:
    """The copy with each line's page in an edition that was laid out anew, by the pages' text.

    Lines are looked for in their order; one that is not found is put with the line before it.
    """
    ends, texts = [0], []
    for page in pages:
        texts.append(_letters(page))
        ends.append(ends[-1] + len(texts[-1]))
    whole, at, lines = "".join(texts), 0, [line._replace(page=1) for line in copy.lines]
    for index in sorted(range(len(lines)), key=lambda one: lines[one].block):
        line = lines[index]
        letters = _letters("".join(line.cells))
        # A page may end inside a row, and then its first cell is all that stands together.
        first = _letters(next(filter(None, line.cells), ""))
        reach = at + max(map(len, texts[:3]), default=0) * 4 + 4 * len(letters)
        found = whole.find(letters[:_OPENING], at, reach) if letters else -1
        for opening, end in ((first[:_OPENING], reach), (letters[:_OPENING], len(whole))):
            found = whole.find(opening, at, end) if found < 0 and opening else found
        here = found + 1 if found >= 0 else at
        # A short title, or one that the edition words otherwise, may be found too far on.
        at = here if line.table != TEXT or len(letters) >= _OPENING else at
        lines[index] = line._replace(page=max(1, bisect_left(ends, here)))
    return replace(copy, lines=lines, original_pages=tuple(line.page for line in copy.lines))


def _letters(text: str) -> str:
    return re.sub(r"[\W_]+", "", text)

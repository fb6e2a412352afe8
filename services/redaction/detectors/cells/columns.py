"""Which rows are headings, and which heading speaks for which cell.

A heading speaks for the cells below it, and the first cell of a row for those beside it. Readers'
marks are not relied on: the first row of a sheet may be a title, a person, or a line of a form.
In doubt a cell is given a heading, which can only add to what is found, and is not taken for one,
which would excuse it.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from services.redaction.detectors.cells import headings
from services.redaction.detectors.cells.headings import _NO_ANSWER, Heading, Holds
from services.redaction.detectors.cells.rows import Range
from services.redaction.detectors.wordlist import words
from services.redaction.domain.reading.model import Block

_FIGURE = re.compile(r"[0-9]")
_DATE = re.compile(r"(?i)^date\b(?!.*\b(?:not|unknown|tbc)\b)|(?<!\bno) date$")
_ALSO_HEADINGS = words("mark marks price page read close reading")
"""Names that head a column where people have a column of their own."""
_NAMES = frozenset((Holds.NAME, Holds.PART_OF_NAME))
_BY_FIGURES = frozenset((Holds.BIRTH, Holds.NUMBER))
_HIDDEN = "\nHidden rows\n"
_MARGINS = 400  # characters that stand at the foot of a page and the head of the next
_SIDE = 40  # rows of a table that has its headings down the side
_TWO = 2
_PARTS_OF_DATE = {
    "day": "d", "date": "d", "dd": "d", "d": "d", "month": "m", "mth": "m", "mm": "m", "m": "m",
    "year": "y", "yr": "y", "yyyy": "y", "yy": "y", "y": "y",
}  # fmt: skip


class Row(NamedTuple):
    """A row with what is known of its columns, each by its number.

    ``over`` is the top row of its table and ``titles`` are those cells of that which are surely
    headings. ``own`` are the cells of this row that are headings themselves.
    """

    block: Block
    speaking: Mapping[int, Heading]
    over: Sequence[str]
    titles: Mapping[int, str]
    own: Sequence[Range] = ()


def _goes_on(text: str, last: Block, block: Block) -> bool:
    """Return whether a table may be the one before it, on the next page or as its hidden rows."""
    if block.start - last.end > _MARGINS:
        return False
    alike = len(last.cells) == len(block.cells) > _TWO
    return alike or text[last.end : block.start] == _HIDDEN


def _find_parts_of_birth(
    speaking: Mapping[int, Heading], cells: Sequence[str]
) -> dict[int, Heading]:
    """Return a heading of birth for "Day" and "Month", if this row has them under a merged one."""
    births = {at: said for at, said in speaking.items() if said.holds is Holds.BIRTH}
    if not any(at < len(cells) and cells[at].lower() in _PARTS_OF_DATE for at in births):
        return {}
    dates: list[dict[str, int]] = [{}]  # the column of each part, for each date in the row
    for at, cell in enumerate(cells):
        part = _PARTS_OF_DATE.get(cell.lower())
        if part is None or part in dates[-1]:
            dates.append({})
        if part:
            dates[-1][part] = at
    found: dict[int, Heading] = {}
    for columns in dates:
        day_and_month = [at for part, at in columns.items() if part != "y"]
        for column, said in births.items():
            if column in columns.values():
                found |= dict.fromkeys(day_and_month, said)
    return found


class Columns:
    """Reads the rows of one text; remembers what it made of a cell for as long as it lives."""

    def __init__(self, text: str) -> None:
        self._text = text
        self.heading = lru_cache(maxsize=4096)(headings.heading)
        self.of_people = lru_cache(maxsize=4096)(headings.of_people)
        self.is_plain = lru_cache(maxsize=4096)(headings.is_plain)

    def cells(self, block: Block) -> list[str]:
        """What stands in each cell."""
        return [self._text[start:end] for start, end in block.cells]

    def read(self, blocks: Sequence[Block]) -> Iterator[Row]:
        """Each row under the headings that hold for it."""
        last: Row | None = None
        for at, block in enumerate(blocks):
            if last is None or last.block.table != block.table:
                goes_on = last and _goes_on(self._text, last.block, block)
                carried = last.speaking if last and goes_on else {}
                last = Row(block, carried, (), {})
            cells = self.cells(block)
            if parts := _find_parts_of_birth(last.speaking, cells):
                last = last._replace(speaking={**last.speaking, **parts})
            top = not last.over and sum(map(bool, cells)) >= _TWO
            if top or not last.over or self._heads(cells):
                below = [one for one in blocks[at + 1 : at + 2] if one.table == block.table]
                before = last.speaking
                last = self._under(last, block, cells, self.cells(below[0]) if below else [])
                still = {
                    column: said
                    for column, said in before.items()
                    if last.speaking.get(column) is said and column not in last.titles
                }
                yield Row(block, still, (), {}, last.own)
            else:
                last = Row(block, last.speaking, last.over, last.titles)
                yield last

    def side_headings(self, blocks: Sequence[Block]) -> Iterator[Range]:
        """The first cells of a short table where nearly all are everyday words for no person."""
        # Rows on end are one table here, though a reader parts them where cells are merged.
        gaps = (at for at, (a, b) in enumerate(pairwise(blocks), 1) if b.start > a.end + 1)
        for first, stop in pairwise([0, *gaps, len(blocks)]):
            if stop - first > _SIDE:
                continue
            rows = blocks[first:stop]
            firsts = {row.cells[0]: self.cells(row)[0] for row in rows if row.cells[1:]}
            if any(self.of_people(cell) or self.heading(cell) for cell in firsts.values()):
                continue
            plain = [
                place
                for place, cell in firsts.items()
                if self.is_plain(cell) and not headings.may_be_a_name(cell)
            ]
            if len(plain) > _TWO and 4 * len(plain) >= 3 * len(firsts):
                yield from plain

    def _heads(self, cells: Sequence[str]) -> bool:
        """Whether a row further down begins another table."""
        said = [cell for cell in cells if cell[:1].isalpha() and self.heading(cell)]
        filled = [cell for cell in cells if cell]
        if all(map(self.is_plain, filled)):
            return bool(said) or any(map(_DATE.search, filled))
        return len(filled) > _TWO and filled[0] in said and filled[1] in said

    def _under(self, last: Row, block: Block, cells: list[str], below: list[str]) -> Row:
        """What holds from a row of headings on."""
        titles = self._titles(cells, below)
        speaking = dict(last.speaking)
        for at, cell in enumerate(cells):
            said = self.heading(cell) if cell else None
            beside = next(filter(None, cells[at + 1 :]), "") if said else ""
            if _NO_ANSWER.fullmatch(beside):
                continue  # "DOB", "Unknown": the field has its answer, and heads nothing
            if said and (said.holds in _BY_FIGURES or at in titles or self._is_label(beside)):
                sure = said.holds is not Holds.PART_OF_NAME or at in titles
                speaking[at] = said if sure else said._replace(holds=Holds.NAME)
            elif (at in titles and not last.over) or (self.is_plain(cell) and _DATE.search(cell)):
                speaking.pop(at, None)
        own = [block.cells[at] for at in titles]
        if last.over and not titles:
            return Row(block, speaking, last.over, {})
        return Row(block, speaking, cells if sum(map(bool, cells)) >= _TWO else (), titles, own)

    def _is_label(self, cell: str) -> bool:
        return not cell or self.is_plain(cell) or self.heading(cell) is not None

    def _titles(self, cells: list[str], below: list[str]) -> dict[int, str]:
        """The cells of a row that are headings and nothing else."""
        filled = {at: cell for at, cell in enumerate(cells) if len(cell) > 1}
        people = any((said := self.heading(cell)) and said.holds in _NAMES for cell in cells)
        plain = {
            at: cell
            for at, cell in filled.items()
            if self.is_plain(cell)
            or headings.is_field(cell)
            or ((people or headings.of_a_program(cell)) and self.is_plain(cell, _ALSO_HEADINGS))
        }
        if len(filled) < _TWO or self._is_form(filled, below):
            return {}
        if len(plain) == len(filled):
            return plain
        worded = [cell for cell in filled.values() if not _FIGURE.search(cell)]
        known = sum(self.heading(cell) is not None for cell in plain.values())
        if _TWO * len(plain) <= len(worded) or (len(worded) < len(filled) and known < _TWO):
            return {}
        return {
            at: cell
            for at, cell in plain.items()
            if self.heading(cell)
            or headings.of_a_program(cell)
            or headings.is_field(cell)
            or (self.is_plain(cell) and not headings.may_be_a_name(cell))
        }

    def _is_form(self, filled: dict[int, str], below: list[str]) -> bool:
        """Whether a row may be labels, each with its answer beside it: "Surname", "Young"."""
        labels, answers = list(filled)[::2], list(filled.values())[1::2]
        if len(labels) > len(answers):
            return False
        if any(self.heading(cell) and not headings.may_be_a_name(cell) for cell in answers):
            return False
        under = [below[at] if at < len(below) else "" for at in labels]
        if len(filled) == _TWO:
            return not (under[0][:1].isdigit() or headings.of_a_program(answers[0]))
        return all(map(self._is_label, under))

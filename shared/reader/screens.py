"""A screen of a document, as ``lockgate/reader.html`` shows it."""

import re
import zlib
from dataclasses import dataclass
from itertools import groupby

from shared.reader.column_headings import list_headings, needs_columns

PAGES_AT_ONCE = 5
KINDS = frozenset({"heading", "paragraph", "list-item", "row", "head-row", "note", "fixed-line"})
ROWS = frozenset({"row", "head-row"})
_LABEL = re.compile(r"(\[[^\[\]]{1,60}\])")


@dataclass(frozen=True, slots=True)
class Passage:
    """One block of text: a table's row has several cells, anything else one.

    ``table`` tells the rows of two tables apart. An entry of a table of contents has the page
    that it ``leads_to``, and its text ends in a space and that number. In a "fixed-line" every
    space counts: it is shown in letters of one width.
    """

    kind: str
    cells: tuple[str, ...]
    table: int = 0
    leads_to: int = 0
    is_irregular: bool = False
    """Whether one of a row's cells begins or ends inside a cell of its table's heading row."""
    earlier_headings: tuple[str, ...] = ()
    """For the first row on a page, the heading row that its table has on an earlier page."""
    above: tuple[str, ...] = ()
    """For each column, the text of a merged cell that goes on from the row above. Empty if none."""
    spanned: tuple[int, ...] = ()
    """The columns in which the merged cell to their left goes on."""

    def get_above(self, column: int) -> str:
        """Return the text of the merged cell that reaches down into this column of a row."""
        return self.above[column] if column < len(self.above) else ""

    def count_columns(self, column: int) -> int:
        """Return how many columns a row's cell takes. It is 0 where another cell goes on."""
        if column in self.spanned:
            return 0
        end = column + 1
        while end in self.spanned:
            end += 1
        return end - column

    @property
    def anchor(self) -> str:
        """Return the id of the heading that an entry of a table of contents leads to."""
        words = self.cells[0].removesuffix(str(self.leads_to))
        return _name_heading(self.leads_to, words)


@dataclass(frozen=True, slots=True)
class Section:
    """What stands on one page, or on none (``page`` 0); ``picture`` if the page is shown too."""

    page: int
    passages: tuple[Passage, ...]
    picture: bool = False

    @property
    def runs(self) -> list[tuple[str, list[Passage]]]:
        """Return the passages, with those of one table, list or table of contents together."""
        together = groupby(self.passages, lambda passage: (_name_run(passage), passage.table))
        return [(kind, list(run)) for (kind, _), run in together]

    @staticmethod
    def list_headings(rows: list[Passage]) -> list[tuple[str, ...]]:
        """Return, for each row of one of its tables, the heading of each cell that has one."""
        return list_headings(rows)

    @staticmethod
    def needs_columns(rows: list[Passage]) -> bool:
        """Return whether one of its tables must stay a grid on a narrow screen."""
        return needs_columns(rows)

    def anchor_of(self, heading: Passage) -> str:
        """Return the id of one of its headings; nothing if an earlier one has the same words."""
        first = next(passage for passage in self.passages if passage == heading)
        return _name_heading(self.page, heading.cells[0]) if first is heading else ""


@dataclass(frozen=True, slots=True)
class Screen:
    """Screen ``number`` of ``count``, both from 1; ``redacted`` if it is of a released file."""

    number: int
    count: int
    sections: tuple[Section, ...]
    redacted: bool = False

    def pieces(self, text: str) -> list[str]:
        """A text cut at its labels, such as ``[Child A]``: every second piece is one."""
        return label_pieces(text) if self.redacted else [text]

    @staticmethod
    def number_with(page: int) -> int:
        """Return the number of the screen that shows a page."""
        return (page - 1) // PAGES_AT_ONCE + 1


def _name_run(passage: Passage) -> str:
    if passage.leads_to:
        return "contents"
    return "row" if passage.kind in ROWS else passage.kind


def _name_heading(page: int, words: str) -> str:
    """Return an id without the heading's words, since a browser's history keeps addresses."""
    letters = "".join(words.split())
    return f"heading-{page}-{zlib.crc32(letters.encode()) % 10_000}"


def label_pieces(text: str) -> list[str]:
    """Released text cut at its labels."""
    return _LABEL.split(text)


def screen_of(asked: int, things: int, at_once: int) -> tuple[int, int, range]:
    """The screen nearest to the one asked for, how many there are, and which things are on it."""
    count = max(1, -(-things // at_once))
    number = min(max(1, asked), count)
    return number, count, range((number - 1) * at_once, min(things, number * at_once))


def number_in(untrusted: str) -> int:
    """The screen that an address asks for; the first for anything that is no small number."""
    return int(untrusted) if untrusted.isdecimal() and len(untrusted) < 7 else 1  # noqa: PLR2004

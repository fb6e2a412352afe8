"""A screen of a document, as ``lockgate/reader.html`` shows it."""

from __future__ import annotations

import re
from dataclasses import dataclass
from itertools import groupby

PAGES_AT_ONCE = 5
KINDS = frozenset({"heading", "paragraph", "list-item", "row", "head-row", "note"})
ROWS = frozenset({"row", "head-row"})
_LABEL = re.compile(r"(\[[^\[\]]{1,60}\])")


@dataclass(frozen=True, slots=True)
class Passage:
    """One block of text: a table's row has several cells, anything else one.

    ``table`` tells the rows of two tables apart.
    """

    kind: str
    cells: tuple[str, ...]
    table: int = 0


@dataclass(frozen=True, slots=True)
class Section:
    """What stands on one page, or on none (``page`` 0); ``picture`` if the page is shown too."""

    page: int
    passages: tuple[Passage, ...]
    picture: bool = False

    @property
    def runs(self) -> list[tuple[str, list[Passage]]]:
        """The passages, those of one table or list together; a table's kind is ``row``."""
        together = groupby(
            self.passages, lambda one: ("row" if one.kind in ROWS else one.kind, one.table)
        )
        return [(kind, list(run)) for (kind, _), run in together]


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

"""Which page of the original a place in a copy is on. This module does no I/O.

A copy is made of the original's pages, or is typeset afresh and marks where each of them began.
Only the marks that its reader sees are used, so a citation never counts what is withheld.
"""

import json
import math
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from shared.ports.records import Record
from shared.reader.pages import Page

Place = tuple[int, float]
"""A page of a copy, and how many characters of its text come before."""

OF_THE_COPY = " of the copy"
_MARK = re.compile(r"Page (\d{1,7}) of the original( begins in the text above)?")
_PARTS = frozenset(
    {"Bookmarks", "Comments", "Endnotes", "Footnotes", "Form fields", "Links"}
    | {"Hidden text", "Other text", "Text box"}
)
"""The headings of what a typeset copy gathers after the last page."""


class PageStart(NamedTuple):
    """The original's page ``number`` begins between two places; 0 where its pages may end."""

    number: int
    earliest: Place
    latest: Place


@dataclass(frozen=True, slots=True)
class PageStarts:
    """The ``PageStart`` of some pages of an edition, up to its page ``done``, as JSON."""

    id: str
    edition: str
    done: int
    starts: str

    def load(self) -> list[PageStart]:
        """In the order of the text."""
        return [PageStart(n, (*early,), (*late,)) for n, early, late in json.loads(self.starts)]


RECORDS = (Record(PageStarts, "page_starts", indexed=(("edition",),)),)


def note_page_starts(edition: str, pages: Sequence[Page]) -> PageStarts:
    """The record of the marks on these consecutive pages of an edition."""
    last = pages[-1].number
    return PageStarts(f"{edition}.{last}", edition, last, json.dumps([*_find_starts(pages)]))


def _find_starts(pages: Sequence[Page]) -> Iterator[PageStart]:
    paragraph: Place = (max(1, pages[0].number - 1), 0)
    for page in pages:
        at = 0
        for passage in page.section.passages:
            text, here = "\t".join(passage.cells), (page.number, at)
            if mark := _MARK.fullmatch(text.strip()):
                yield PageStart(int(mark[1]), paragraph if mark[2] else here, here)
            elif passage.kind == "heading" and text in _PARTS:
                yield PageStart(0, here, here)
            # A page's first passage may be the rest of the one before.
            if (at and not mark) or (mark and not mark[2]):
                paragraph = here
            at += len(text) + 1


class OriginalPages:
    """The pages of one copy's original.

    ``count`` is 0 where it has none. It is None for a copy of release 0.3.0 or earlier, which is
    cited by its own pages, so that the citations already written stay right.
    """

    def __init__(
        self, count: int | None = None, *, typeset: bool = False, noted: Iterable[PageStarts] = ()
    ) -> None:
        self.count, self._marked = count, typeset and (count or 0) > 1
        self._typeset, self._done = typeset, 0
        self._starts: list[PageStart] = []
        self._end: Place = (0, 0)
        for batch in sorted(noted, key=lambda one: one.done) if self._marked else ():
            self._done = batch.done
            for start in batch.load():
                self._add(start)

    def _add(self, start: PageStart) -> None:
        if not start.number:
            self._end = self._end if self._end[0] else start.latest
        elif (self._starts[-1].number if self._starts else 0) < start.number <= (self.count or 0):
            self._starts.append(start)
            self._end = (0, 0)

    def find(self, page: int, at: int | None = None, until: int = 0) -> tuple[int, int]:
        """The first and last page that a page of the copy can be from.

        With ``at``, of that character of its text, and of those up to ``until``.
        Both are 0 if it is from none, or that is not known.
        """
        if not self._marked:
            number = 1 if self._typeset else page
            return (number, number) if number <= (self.count or 0) else (0, 0)
        start, end = (page, at or 0), (page, math.inf if at is None else max(at, until))
        if not self._starts or page > self._done or (self._end[0] and self._end <= start):
            return 0, 0
        lowest = self._starts[0].number
        return (
            max((one.number for one in self._starts if one.latest <= start), default=lowest),
            max((one.number for one in self._starts if one.earliest <= end), default=lowest),
        )

    def describe(self, page: int, at: int | None = None, until: int = 0) -> str:
        """``page 4`` or ``pages 4 to 5`` of the original, else ``page 2 of the copy``."""
        first, last = self.find(page, at, until)
        if not first:
            return f"page {page}{'' if self.count is None else OF_THE_COPY}"
        return f"page {first}" if first == last else f"pages {first} to {last}"

    def locate(self, number: int) -> int:
        """The page of the copy that a citation of this page leads to; 0 if there is none.

        A page that is withheld leads to the last one before it that is shown.
        """
        if not self._starts:
            return 0 if self._typeset and self.count == 1 and number > 1 else number
        if number > self._starts[-1].number:
            return 0
        return max((one.latest[0] for one in self._starts if one.number <= number), default=1)

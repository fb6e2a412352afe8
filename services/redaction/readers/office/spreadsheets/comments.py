"""The comments on a worksheet, each once, and the row that each is on.

Copies leave out empty rows, so a cell's name would point to the wrong one. A row points to its
comments instead, from a column after the last: a note inside a cell could hide its value.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from xml.etree.ElementTree import Element

from services.redaction.domain.reading.comment_pointers import write_pointer
from services.redaction.readers.base.completeness import Completeness
from services.redaction.readers.office.spreadsheets.rows import SHEET, rich_text
from shared.office.crossed_out import note_struck

_THREADED = "{http://schemas.microsoft.com/office/spreadsheetml/2018/threadedcomments}"
_CELL = re.compile(r"([A-Z]{1,3})(\d{1,7})")


class SheetComments:
    """One sheet's comments in the order of their cells, numbered from ``first``."""

    def __init__(self, parts: Iterable[Element], first: int, completeness: Completeness) -> None:
        roots = list(parts)
        threads: dict[str, list[str]] = defaultdict(list)
        for one in (one for root in roots for one in root.iter(f"{_THREADED}threadedComment")):
            threads[one.get("ref", "")].append(one.findtext(f"{_THREADED}text", ""))
        found = [(cell, "\nReply: ".join(texts)) for cell, texts in threads.items()]
        for root in roots:
            authors = {
                str(at): one.text or "" for at, one in enumerate(root.iter(f"{SHEET}author"))
            }
            for one in root.iter(f"{SHEET}comment"):
                cell, text = one.get("ref", ""), note_struck(rich_text(one))
                if cell in threads and authors.get(one.get("authorId", ""), "").startswith("tc="):
                    completeness.see(text)  # the thread again, for older programs
                elif text.strip():
                    found.append((cell, text))
        placed = sorted(((*_locate_cell(cell), text) for cell, text in found), key=_order)
        self._comments = list(enumerate(placed, first))
        self._numbers: dict[int, list[int]] = defaultdict(list)
        for number, (row, _, _) in self._comments:
            self._numbers[row].append(number)
        self._places: dict[int, str] = {}

    def __len__(self) -> int:
        return len(self._comments)

    def point_from(self, row: int, place: str) -> str:
        """The pointer of a row that is shown, or empty. ``place`` names a column of it: "{}"."""
        if not row or row not in self._numbers:
            return ""
        self._places[row] = place
        return write_pointer(self._numbers[row])

    def list_notes(self) -> Iterator[str]:
        """Each comment after its number and place, once all rows were written."""
        for number, (row, column, text) in self._comments:
            place = self._places.get(row, "an empty or hidden row").format(column)
            yield f"Comment {number}, on {place}: {text}"


def _locate_cell(name: str) -> tuple[int, str]:
    found = _CELL.match(name)
    return (int(found[2]), found[1]) if found else (0, "")


def _order(comment: tuple[int, str, str]) -> tuple[int, int, str]:
    return comment[0], len(comment[1]), comment[1]

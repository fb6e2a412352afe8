"""A page's text in the order it is drawn, which in an edition is the order it is read in.

For pages with Arabic script: pdfium reorders such lines, and makes "[A Child[" of a label. And for
a paper that becomes a web page, where pdfium's guesses at spaces and breaks would show.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from typing import Any, NamedTuple

from pdfminer.converter import PDFPageAggregator
from pdfminer.layout import LTChar
from pdfminer.pdfinterp import PDFPageInterpreter, PDFResourceManager
from pdfminer.pdfpage import PDFPage
from pdfminer.pdftypes import PDFStream, stream_value

_LEFTWARD = re.compile("[\u05d0-\u05ea\u0621-\u064a\u0671-\u06d3]")
_OUTLINE = re.compile(rb"(?<=\s)(?>[-.\d ]++[mlc]\s|h\s){8,}+")  # slow to parse, and holds no text
_GAP, _NEXT_LINE = 1.0, 6.0  # points


class DrawnText(NamedTuple):
    """One string of a typeset page, from 0, and its place and size in points."""

    text: str
    page: int
    page_width: float
    left: float
    right: float
    baseline: float
    size: float
    is_italic: bool


def read_drawn_text(file: Any) -> Iterator[tuple[int, DrawnText]]:
    """Each string of a typeset file with its marked-content id, which is -1 for an artifact."""
    resources = PDFResourceManager()
    for index, page in enumerate(PDFPage.get_pages(file)):
        for mark, letters in _list_strings(page, resources):
            text, first = "".join(letter.get_text() for letter in letters), letters[0]
            text = text[::-1] if _LEFTWARD.search(text) else text
            place = first.x0, letters[-1].x1, first.matrix[5], first.height
            yield mark, DrawnText(text, index, page.mediabox[2], *place, "Italic" in first.fontname)


def _list_strings(page: PDFPage, resources: PDFResourceManager) -> list[tuple[int, list[LTChar]]]:
    device = _Strings(resources)
    content = b"\n".join(stream_value(stream).get_data() for stream in page.contents)
    lighter = PDFStream({}, _OUTLINE.sub(b"", content))
    lighter.set_objid(0, 0)
    page.contents = [lighter]
    PDFPageInterpreter(resources, device).process_page(page)
    return device.strings


def read_marked_text(file: Any, index: int, *, typeset: bool) -> dict[int, str]:
    """The text of a page by marked-content id; ``typeset`` unless it is a picture's text layer."""
    pages = PDFPage.get_pages(file, {index})
    strings = [one for page in pages for one in _list_strings(page, PDFResourceManager())]
    marked: dict[int, str] = defaultdict(str)
    last: list[LTChar] = []
    for mark, letters in strings:
        text = "".join(letter.get_text() for letter in letters)
        if last and last[-1].get_text() not in " -/":
            if abs(last[0].y0 - letters[0].y0) > _NEXT_LINE:
                marked[mark] += "\n" if typeset else " "
            elif not typeset and _measure_gap(last, letters) > _GAP:
                marked[mark] += " "
        marked[mark] += text[::-1] if typeset and _LEFTWARD.search(text) else text
        last = letters
    return marked


def _measure_gap(one: list[LTChar], other: list[LTChar]) -> float:
    return max(min(c.x0 for c in a) - max(c.x1 for c in b) for a, b in ((one, other), (other, one)))


class _Strings(PDFPageAggregator):
    """Collects each shown string with its marked-content id."""

    def __init__(self, resources: PDFResourceManager) -> None:
        super().__init__(resources)
        self.strings: list[tuple[int, list[LTChar]]] = []
        self._marks = [-1]

    def begin_tag(self, _tag: Any, props: Any = None) -> None:
        outer = self._marks[-1]
        self._marks.append(props.get("MCID", outer) if isinstance(props, dict) else outer)

    def end_tag(self) -> None:
        self._marks = self._marks[:-1] or [-1]

    def render_string(self, *args: Any, **named: Any) -> None:
        before = len(self.cur_item)
        super().render_string(*args, **named)
        if letters := [one for one in list(self.cur_item)[before:] if isinstance(one, LTChar)]:
            self.strings.append((self._marks[-1], letters))

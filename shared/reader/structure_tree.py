"""The tags of a whole PDF, each with the text that it marks; runs inside the sandbox only.

pdfium gives tags page by page, which cuts a paragraph or a table where a page ends.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pikepdf

from shared.ports.program import ProgramSource
from shared.reader.drawing_order import DrawnText, read_drawn_text


@dataclass(frozen=True, slots=True)
class Element:
    """A tag and what it holds. ``page`` is the first that it is on, from 0; -1 if it is on none."""

    tag: str
    children: tuple[Element | DrawnText, ...]
    attributes: dict[str, Any]
    page: int

    def walk(self) -> Iterator[Element | DrawnText]:
        """All that is within it, in reading order."""
        for child in self.children:
            yield child
            if isinstance(child, Element):
                yield from child.walk()

    def holds(self, tag: str) -> bool:
        """Whether this tag is anywhere within it."""
        return any(isinstance(one, Element) and one.tag == tag for one in self.walk())

    @property
    def drawn(self) -> list[DrawnText]:
        """All its text."""
        return [one for one in self.walk() if isinstance(one, DrawnText)]


def read_structure(source: ProgramSource, needed: str) -> Element | None:
    """The root; None unless the file has the tag ``needed``, and every marked text has a tag."""
    with pikepdf.open(source.file()) as pdf:  # type: ignore[arg-type]
        root = pdf.Root.get("/StructTreeRoot")
        if root is None or not _Tree(pdf, {}).read(root, -1).holds(needed):
            return None
        marked: dict[tuple[int, int], list[DrawnText]] = defaultdict(list)
        for mark, text in read_drawn_text(source.file()):
            if mark >= 0:
                marked[text.page, mark].append(text)
        found = _Tree(pdf, marked).read(root, -1)
    return None if marked else found


class _Tree:
    """Takes each text out of ``marked`` as it finds its tag."""

    def __init__(self, pdf: pikepdf.Pdf, marked: dict[tuple[int, int], list[DrawnText]]) -> None:
        self._pages = {page.obj.objgen: at for at, page in enumerate(pdf.pages)}
        self._marked = marked

    def read(self, element: Any, page: int) -> Element:
        page = self._find_page(element, page)
        children: list[Element | DrawnText] = []
        pages = []
        for kid in _as_list(element.get("/K")):
            if isinstance(kid, int):
                pages.append(page)
                children += self._marked.pop((page, kid), ())
            elif "/MCID" in kid:
                pages.append(self._find_page(kid, page))
                children += self._marked.pop((pages[-1], kid.MCID), ())
            elif "/S" in kid:
                children.append(child := self.read(kid, page))
                pages.append(child.page)
        attributes = {"Alt": element.get("/Alt", "")}
        for some in _as_list(element.get("/A")):
            attributes |= {name[1:]: value for name, value in some.items()}
        return Element(
            str(element.get("/S", "/Root"))[1:],
            tuple(children),
            {name: _as_plain(value) for name, value in attributes.items()},
            min((one for one in pages if one >= 0), default=-1),
        )

    def _find_page(self, element: Any, inherited: int) -> int:
        return self._pages[element.Pg.objgen] if "/Pg" in element else inherited


def _as_list(value: Any) -> list[Any]:
    if isinstance(value, pikepdf.Array):
        return list(value.as_list())
    return [] if value is None else [value]


def _as_plain(value: Any) -> Any:
    """The value as lists, text and numbers, which outlive the open file."""
    if isinstance(value, pikepdf.Array):
        return [_as_plain(one) for one in value.as_list()]
    return str(value) if isinstance(value, pikepdf.Object | str) else float(value)

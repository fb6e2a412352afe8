"""Which header and footer each section of a Word document has, where they differ."""

from collections.abc import Iterator
from functools import cache
from itertools import groupby
from typing import NamedTuple
from xml.etree.ElementTree import Element

from services.redaction.readers.base.package import Package
from services.redaction.readers.office.word.embedded import LINK
from shared.office.xml_tree import WORD


class Margin(NamedTuple):
    """The ``parts`` of a header or footer, which stand ``after`` so many sections."""

    after: int
    title: str
    parts: tuple[str, ...]


def list_sections(root: Element) -> list[Element]:
    """The properties that end each section."""
    return [*root.iterfind(f".//{WORD}p/{WORD}pPr/{WORD}sectPr"), *root.iterfind(f"*/{WORD}sectPr")]


def list_margins(package: Package, main: str, root: Element) -> Iterator[Margin]:
    """The footers, then the headers; none of a kind that says the same in every section."""
    sections = list_sections(root)
    names = {one.id: package.find(one.target) for one in package.relations(main)}
    read = cache(lambda part: "".join(one.text or "" for one in package.xml(part).iter(f"{WORD}t")))
    for kind in ("footer", "header") if sections[1:] else ():
        held: dict[str | None, str | None] = {}
        each = []
        for section in sections:
            for one in section.iterfind(f"{WORD}{kind}Reference"):
                held[one.get(f"{WORD}type")] = names.get(one.get(LINK, ""))
            each.append([part for part in held.values() if part])
        alike = groupby(enumerate(each, 1), lambda one: set(map(read, one[1])) - {""})
        runs = [list(run) for _, run in alike]
        for run in runs if runs[1:] else ():
            first, last = run[0][0], run[-1][0]
            which = f"section {first}" if first == last else f"sections {first} to {last}"
            parts = tuple(dict.fromkeys(part for _, some in run for part in some))
            yield Margin(last if kind == "footer" else first - 1, f"{kind} of {which}", parts)

"""Slides with drawings as LibreOffice shows them: one more part, read like any PDF."""

import re
from collections import Counter
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from services.redaction.readers.base.assemble import Assembly, pieces_of
from services.redaction.readers.base.package import Package
from services.redaction.readers.office.conversion.libreoffice import print_slides
from services.redaction.readers.office.drawings import A, Theme, find_shapes
from services.redaction.readers.pdfs.pdf_file import open_pdf
from shared.ports.program import MemorySource, ProgramRefusal, ProgramSource

_SLIDE = re.compile(r"ppt/slides/[^/]+\.xml")
_WORD = re.compile(r"[a-z0-9]+")
_HIDES = frozenset(("blacked-out", "hidden-text", "picture-covered"))
"""In other fonts, what a sender hid might come out from under its cover."""


def has_drawings(source: ProgramSource) -> bool:
    """Whether a slide has a line, an arrow, a ring, a chart or SmartArt."""
    for root in _list_slides(source):
        kinds = {one.kind for one in find_shapes(root, Theme(), (0, 0))}
        kinds |= {one.get("uri", "").rpartition("/")[2] for one in root.iter(f"{A}graphicData")}
        if kinds & {"line", "arrow", "ring", "chart", "diagram"}:
            return True
    return False


def add_pages(source: ProgramSource, assembly: Assembly, soffice: str) -> None:
    """Hand the pages out if they have every word of the slides; else say that there are none."""
    try:
        pages = b"" if assembly.warnings & _HIDES else print_slides(source, soffice)
        is_whole = bool(pages) and has_all_words(source, pages)
    except ProgramRefusal:
        is_whole = False
    assembly.warn("slide-pages" if is_whole else "slide-pages-left-out")
    if is_whole:
        assembly.attachment("slides.pdf", len(pages), pieces_of(pages))


def has_all_words(source: ProgramSource, pages: bytes) -> bool:
    """LibreOffice may drop words in silence, or put today's date in place of the stored one."""
    expected = Counter[str]()
    for paragraph in (one for root in _list_slides(source) for one in root.iter(f"{A}p")):
        runs = (one for one in paragraph if one.get("type") != "slidenum")
        expected.update(_WORD.findall("".join(one.findtext(f"{A}t", " ") for one in runs).lower()))
    texts = (one.get_textpage().get_text_bounded() for one in open_pdf(MemorySource(pages)))
    words = _WORD.findall(" ".join(texts).lower())
    spare = Counter(words) - expected
    broken = "".join(one for one in words if one in spare)
    return all(one in broken and not one.isdigit() for one in expected - Counter(words))


def _list_slides(source: ProgramSource) -> Iterator[Element]:
    package = Package(source)
    roots = map(package.xml, filter(_SLIDE.fullmatch, package.names))
    return (one for one in roots if one.get("show") not in {"0", "false"})

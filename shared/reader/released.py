"""A released file as a web page shows it. Nothing but that file's own bytes goes into it."""

from collections.abc import Generator
from dataclasses import replace
from typing import Any

from shared.domain.errors import Invalid
from shared.domain.file_types.refusals import refusal_message
from shared.ports.sandbox import Limits, Sandbox
from shared.ports.source import Source
from shared.reader.html_publication import HtmlPublication, parse_publication
from shared.reader.pages import Box, Page
from shared.reader.screens import KINDS, Passage, Screen, Section

PROGRAM = "shared.reader.program"
TYPES = frozenset({"pdf", "xlsx", "csv"})
_LIMITS = Limits(wall_seconds=60.0, cpu_seconds=60, memory_bytes=1536 << 20)
_PUBLICATION_LIMITS = replace(_LIMITS, total_bytes=48 << 20)  # the result is kept in memory
_PNG = b"\x89PNG\r\n\x1a\n"


def released_screen(sandbox: Sandbox, source: Source, file_type: str, number: int) -> Screen:
    """One screen of a file of one of the ``TYPES``; raises what the sandbox port names."""
    request = {"task": "text", "type": file_type, "screen": number}
    untrusted: list[Any] = list(sandbox.run(PROGRAM, request, source, _LIMITS))
    try:
        [screen] = untrusted
        sections = tuple(map(_section, screen["sections"]))
        return Screen(int(screen["number"]), int(screen["count"]), sections, redacted=True)
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise _crash() from error


def _section(untrusted: Any) -> Section:
    passages = tuple(map(_passage, untrusted["passages"]))
    if not all(one.kind in KINDS and one.cells for one in passages):
        raise _crash()
    return Section(int(untrusted["page"]), passages, bool(untrusted["picture"]))


def _passage(untrusted: Any) -> Passage:
    cells = tuple(map(str, untrusted["cells"]))
    leads_to = int(untrusted.get("leads_to", 0))
    if leads_to and not (len(cells) == 1 and cells[0].endswith(f" {leads_to}")):
        raise _crash()
    return Passage(
        untrusted["kind"],
        cells,
        int(untrusted["table"]),
        leads_to,
        is_irregular=bool(untrusted.get("is_irregular")),
        earlier_headings=tuple(map(str, untrusted.get("earlier_headings", ()))),
        above=tuple(map(str, untrusted.get("above", ()))),
        spanned=tuple(map(int, untrusted.get("spanned", ()))),
    )


def released_pages(
    sandbox: Sandbox,
    source: Source,
    file_type: str,
    first: int,
    last: int = 0,
    *,
    words: bool = False,
    figures: bool = False,
) -> Generator[Page]:
    """The pages from ``first`` to ``last`` or the end, as they are read; raises as the sandbox."""
    request = {"task": "pages", "type": file_type, "first": first, "last": last, "words": words}
    if figures:
        request["figures"] = True
    for number, untrusted in enumerate(sandbox.run(PROGRAM, request, source, _LIMITS), start=first):
        page = _page(untrusted)
        if not number == page.number <= page.count:
            raise _crash()
        yield page


def released_page(
    sandbox: Sandbox, source: Source, file_type: str, number: int, *, words: bool = False
) -> Page:
    """One of them; raises Invalid ``page-missing`` too."""
    found = list(released_pages(sandbox, source, file_type, number, number, words=words))
    if not found:
        raise Invalid("page-missing", "There is no such page.")
    return found[0]


def _page(untrusted: Any) -> Page:
    try:
        width, height = map(float, untrusted.get("size", (0, 0)))
        words = tuple(Box(str(text), *map(float, box)) for text, *box in untrusted.get("words", ()))
        section, pixels = _section(untrusted["section"]), str(untrusted.get("pixels", ""))
        pictures = tuple(map(str, untrusted.get("pictures", ())))
        descriptions = tuple(map(str, untrusted.get("descriptions", ())))
        count = int(untrusted["count"])
        return Page(count, section, width, height, words, pixels, pictures, descriptions)
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        raise _crash() from error


def released_picture(sandbox: Sandbox, source: Source, page: int, watermark: str = "") -> bytes:
    """One page of a PDF as a PNG. Raises Invalid ``page-missing``, and as the sandbox does."""
    request = {"task": "picture", "page": page, "watermark": watermark}
    untrusted = list(sandbox.run(PROGRAM, request, source, _LIMITS))
    if not untrusted:
        raise Invalid("page-missing", "There is no such page.")
    if not isinstance(untrusted[0], bytes) or not untrusted[0].startswith(_PNG):
        raise _crash()
    return untrusted[0]


def make_html_publication(sandbox: Sandbox, source: Source) -> HtmlPublication | None:
    """A PDF as a web page; None unless it has the publication layout. Raises as the sandbox."""
    untrusted = list(sandbox.run(PROGRAM, {"task": "publication"}, source, _PUBLICATION_LIMITS))
    try:
        return parse_publication(untrusted[0], untrusted[1:]) if untrusted else None
    except (KeyError, TypeError, ValueError) as error:
        raise _crash() from error


def _crash() -> Invalid:
    return Invalid("sandbox-crash", refusal_message("sandbox-crash") or "")

"""The program that reads one untrusted file; runs inside the sandbox only.

``{"task": "read", "ocr": bool, "hint": str, "jobs": n}`` emits progress, text, blocks, pages and
attachments, and last an ``end`` object. ``{"task": "render", "dpi": n, "pages": [..] or null}``
emits, for each page, its size as an object and then its pixels. The task ``ground`` draws a PDF's
typed pages without their words (``pdfs._grounds``). Ends in a result or a refusal code.
A file that LibreOffice must convert is read only when the request names ``soffice``. With
``asks`` the caller recognises pixels for it. The hint ``paper`` asks for diagrams and alt text,
and lets a PDF of plain prose be typeset again.
"""

import gc
import os
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.office.conversion import libreoffice
from services.redaction.readers.protocols import (
    ReaderName,
    RendererName,
    load_reader,
    load_renderer,
)
from services.redaction.readers.recognition import ocr
from services.redaction.readers.recognition.ppocr.program import allow_numpy
from services.redaction.readers.recognition.small_pictures import WordFinder
from shared.domain.file_types.filetypes import CONVERTED, PICTURES, identify
from shared.domain.file_types.refusals import refusal_of
from shared.ports.program import Asking, Emit, ProgramRefusal, ProgramSource, ProgramStopped
from shared.unlocking.formats import apply_built_in_key

READERS: dict[str, ReaderName] = {
    "pdf": "pdf",
    "docx": "word_document",
    "eml": "mail",
    "msg": "outlook",
    **dict.fromkeys(PICTURES, "pictures"),
    "txt": "plain",
    "csv": "delimited",
    "html": "web_page",
    "zip": "archive",
    "winmail": "winmail",
    "pptx": "slides",
    "xlsx": "workbook",
}
"""File type to the module that reads it; loaded only when needed, to start fast.

The slowest to load stands last."""

RENDERERS: dict[str, RendererName] = {
    "pdf": "pdf_render",
    **dict.fromkeys(PICTURES, "pictures"),
}
"""File type to the module that draws its pages."""

AHEAD = tuple(
    f"services.redaction.readers.{name}"
    for name in (
        "pdfs.pdf office.word.document emails.mail emails.outlook images.pictures text.plain "
        "text.delimited text.web_page archive emails.winmail office.slides.presentation "
        "office.spreadsheets.workbook pdfs.pdf_render"
    ).split()
)
"""What is worth loading once for many runs; read by the process that copies are made of."""


def main(request: Mapping[str, Any], source: ProgramSource, emit: Emit) -> None:
    """Read or render the file. Raises ProgramRefusal; anything a parser trips over is damage."""
    os.environ["OMP_THREAD_LIMIT"] = "1"
    ask = source.ask if isinstance(source, Asking) else None
    if request.get("ocr") and ask:
        ocr.ask_with(ask)
    gc.set_threshold(50_000, 20, 50)  # a page of words is no reason to collect garbage
    file_type = identify(source.size, source.read_at, str(request.get("hint", "")))
    with _errors_as_damage():
        if (opened := apply_built_in_key(source, file_type)) is not source:
            source, file_type = opened, identify(opened.size, opened.read_at)
    if request["task"] == "ground":
        _draw_grounds(request, source, emit, ask)
        return
    modules = RENDERERS if request["task"] == "render" else READERS
    converted = file_type in CONVERTED and modules is READERS
    if converted:
        with _errors_as_damage():
            source = made = libreoffice.convert(source, file_type, str(request.get("soffice", "")))
        file_type = made.file_type
    if file_type not in modules:
        raise ProgramRefusal(refusal_of(file_type))
    if request["task"] == "render":
        renderer = load_renderer(RENDERERS[file_type])
        with _errors_as_damage():
            renderer.render(source, emit, int(request["dpi"]), request.get("pages"))
    else:
        reader = load_reader(READERS[file_type])
        with _errors_as_damage():
            assembly = Assembly(emit, file_type, int(request.get("jobs", 1)))
            assembly.formatting.is_paper = request.get("hint") == "paper"
            if request.get("ocr"):
                assembly.holds_words = WordFinder().holds_words
            if converted:
                assembly.warn("converted")
            with _adding_slide_pages(request, source, assembly):
                reader.read(source, assembly, ocr=bool(request.get("ocr")))
            if converted and not assembly.length and not made.holds_files:
                raise ProgramRefusal("file-not-converted")  # what it makes of some damaged files
            assembly.finish()


def _draw_grounds(
    request: Mapping[str, Any],
    source: ProgramSource,
    emit: Emit,
    ask: Callable[[bytes], bytes] | None,
) -> None:
    allow_numpy()
    from services.redaction.readers.pdfs.typed import grounds  # noqa: PLC0415 - loads PDFium

    assert ask is not None
    with _errors_as_damage():
        grounds.draw_grounds(source, emit, int(request["dpi"]), request["pages"], ask)


@contextmanager
def _adding_slide_pages(
    request: Mapping[str, Any], source: ProgramSource, assembly: Assembly
) -> Iterator[None]:
    """Ask for LibreOffice before anything is sent, and use it when the slides have been read."""
    if assembly.file_type != "pptx" or not request.get("has_soffice"):
        yield
        return
    from services.redaction.readers.office.slides import pages as slide_pages  # noqa: PLC0415 - loads PDFium

    is_drawn = slide_pages.has_drawings(source)
    if is_drawn and "soffice" not in request:
        raise ProgramRefusal("libreoffice-unavailable")
    yield
    if is_drawn:
        slide_pages.add_pages(source, assembly, str(request["soffice"]))


@contextmanager
def _errors_as_damage() -> Iterator[None]:
    try:
        yield
    except ProgramRefusal, ProgramStopped, MemoryError, RecursionError, BrokenPipeError:
        raise
    except Exception as error:  # parsers raise anything on damaged input, by design of the border
        raise ProgramRefusal("file-damaged") from error

"""What a module must offer to read or to draw a type of file, and the modules that do.

Each is imported when it is asked for, by a statement that the type checker follows: a module that
does not fit its protocol, or a name without a module, is a type error.
"""

from collections.abc import Sequence
from typing import Literal, Protocol

from services.redaction.readers.base.assemble import Assembly
from shared.ports.program import Emit, ProgramSource

ReaderName = Literal[
    "pdf",
    "word_document",
    "mail",
    "outlook",
    "pictures",
    "plain",
    "delimited",
    "web_page",
    "archive",
    "workbook",
    "slides",
    "winmail",
]
RendererName = Literal["pdf_render", "pictures"]


class Reader(Protocol):
    """A module that reads one type of file."""

    def read(self, source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:
        """Give all that the file holds to the assembly. Raises ProgramRefusal."""


class Renderer(Protocol):
    """A module that draws the pages of one type of file."""

    def render(
        self, source: ProgramSource, emit: Emit, dpi: int, pages: Sequence[int] | None
    ) -> None:
        """Emit size and pixels of each page asked for (all when None), numbers from 1."""


def load_reader(name: ReaderName) -> Reader:  # noqa: C901, PLR0911 - a table
    """The reader of this name."""
    match name:
        case "pdf":
            from services.redaction.readers.pdfs import pdf

            return pdf
        case "word_document":
            from services.redaction.readers.office.word import document as word_document

            return word_document
        case "mail":
            from services.redaction.readers.emails import mail

            return mail
        case "outlook":
            from services.redaction.readers.emails import outlook

            return outlook
        case "pictures":
            from services.redaction.readers.images import pictures

            return pictures
        case "plain":
            from services.redaction.readers.text import plain

            return plain
        case "delimited":
            from services.redaction.readers.text import delimited

            return delimited
        case "web_page":
            from services.redaction.readers.text import web_page

            return web_page
        case "archive":
            from services.redaction.readers import archive

            return archive
        case "workbook":
            from services.redaction.readers.office.spreadsheets import workbook

            return workbook
        case "slides":
            from services.redaction.readers.office.slides import presentation

            return presentation
        case "winmail":
            from services.redaction.readers.emails import winmail

            return winmail


def load_renderer(name: RendererName) -> Renderer:
    """The renderer of this name."""
    match name:
        case "pdf_render":
            from services.redaction.readers.pdfs import pdf_render

            return pdf_render
        case "pictures":
            from services.redaction.readers.images import pictures

            return pictures

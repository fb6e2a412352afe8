"""Turns a file of the demo into what its page can show: pictures of the pages, and text.

Files are opened only in the sandbox. This process gets raw pixels and checked text from it.
"""

from dataclasses import dataclass
from functools import partial
from pathlib import Path
from urllib.parse import quote

from PIL import Image, ImageChops

from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.readers.host.client import read_document, render_pages
from shared.domain.errors import LockgateError
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource
from shared.reader.released import released_screen
from shared.reader.screens import Passage, Screen, Section

_DPI = 144
_SCREEN_DPI = 96
_MARGIN = 16
_LONGEST_BLANK = 72
"""In pixels. A longer blank stretch of a page, such as that above its footer, is cut to this."""
_PAPER_NOISE = 8
"""A scan's paper is not quite white. A pixel that differs by no more than this counts as blank."""


@dataclass(frozen=True, slots=True)
class Picture:
    """One page of a PDF: its address from the demo's page, and its size there in CSS pixels."""

    address: str
    width: int
    height: int


@dataclass(frozen=True, slots=True)
class Exhibit:
    """A file as the page shows it. ``fault`` says why it could not be opened."""

    name: str
    address: str
    pictures: tuple[Picture, ...] = ()
    texts: tuple[Screen, ...] = ()
    attachments: tuple[bytes, ...] = ()
    fault: str = ""

    def holds(self, words: str) -> bool:
        """Return whether its text holds these words."""
        for screen in self.texts:
            for section in screen.sections:
                for passage in section.passages:
                    if any(words in cell for cell in passage.cells):
                        return True
        return False


@dataclass(frozen=True, slots=True)
class Exhibitor:
    """Opens files that lie under ``out``, and saves their pictures in ``picture_folder``."""

    sandbox: Sandbox
    out: Path
    picture_folder: Path

    def open_source(self, path: Path) -> Exhibit:
        """Open a file as it was sent. Only a PDF has pages; any other file is shown as text."""
        try:
            read = read_document(self.sandbox, BytesSource(path.read_bytes()), ocr=False)
            attachments = tuple(content for _, content in read.attachments)
            readings = [read.reading]
            for content in attachments:
                attached = read_document(self.sandbox, BytesSource(content), ocr=False)
                readings.append(attached.reading)
            pictures = self._draw_pages(path)
        except LockgateError as error:
            return Exhibit(path.name, self.make_address(path), fault=error.message)
        texts = tuple(_lay_out(reading) for reading in readings if reading.text.strip())
        return Exhibit(path.name, self.make_address(path), pictures, texts, attachments)

    def open_copy(self, path: Path) -> Exhibit:
        """Open a file that a recipient got, as Lockgate's own reading pages would."""
        source, file_type = BytesSource(path.read_bytes()), path.suffix.removeprefix(".")
        try:
            read_screen = partial(released_screen, self.sandbox, source, file_type)
            first = read_screen(1)
            texts = (first, *map(read_screen, range(2, first.count + 1)))
            pictures = self._draw_pages(path)
        except LockgateError as error:
            return Exhibit(path.name, self.make_address(path), fault=error.message)
        return Exhibit(path.name, self.make_address(path), pictures, texts)

    def make_address(self, path: Path) -> str:
        """Return a relative link to a file, so that the folder can be moved or sent on."""
        return quote(path.relative_to(self.out).as_posix())

    def _draw_pages(self, path: Path) -> tuple[Picture, ...]:
        if path.suffix != ".pdf":
            return ()
        pictures = []
        for page in render_pages(self.sandbox, BytesSource(path.read_bytes()), _DPI):
            whole = Image.frombytes(page.mode, (page.width_px, page.height_px), page.pixels)
            image = cut_blank_space(whole)
            saved = self.picture_folder / f"{path.parent.name}-{path.stem}-{page.number}.png"
            image.save(saved)
            scale = _SCREEN_DPI / page.dpi
            width, height = round(image.width * scale), round(image.height * scale)
            pictures.append(Picture(self.make_address(saved), width, height))
        return tuple(pictures)


def cut_blank_space(page: Image.Image) -> Image.Image:
    """Return a page without its margins and its long blank stretches. No ink is cut."""
    ink = ImageChops.invert(page.convert("L")).point(lambda dark: 255 * (dark > _PAPER_NOISE))
    box = ink.getbbox()
    if box is None:
        return page.crop((0, 0, page.width, _LONGEST_BLANK))
    left, top, right, bottom = box
    _, row_has_ink = ink.getprojection()

    rows = []
    blank_run = 0
    for row in range(top, bottom):
        blank_run = 0 if row_has_ink[row] else blank_run + 1
        if blank_run <= _LONGEST_BLANK:
            rows.append(row)

    cut = Image.new(page.mode, (right - left + 2 * _MARGIN, len(rows) + 2 * _MARGIN), "white")
    for place, row in enumerate(rows):
        cut.paste(page.crop((left, row, right, row + 1)), (_MARGIN, _MARGIN + place))
    return cut


def _lay_out(reading: Reading) -> Screen:
    """Return what Lockgate read in a source, in the form that the reading pages show."""
    passages = []
    for block in reading.blocks:
        if block.kind is BlockKind.ROW:
            cells = tuple(reading.text[start:end] for start, end in block.cells)
            passages.append(Passage("head-row" if block.header else "row", cells, block.table))
        else:
            kind = "heading" if block.kind is BlockKind.PART else str(block.kind)
            passages.append(Passage(kind, (reading.text[block.start : block.end],)))
    return Screen(1, 1, (Section(0, tuple(passages)),))

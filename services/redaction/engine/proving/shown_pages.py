"""A source's pages as editions show them, with the verifier's one reading of each scanned page.

A page is drawn, levelled and cleaned once. Its pixels are then kept packed in an anonymous file,
from which editions are built and against which the verifier proves them. They are unredacted:
hold them only to build, or sealed.
"""

import json
import os
import threading
import weakref
import zlib
from collections.abc import Container, Hashable, Iterator
from dataclasses import asdict, dataclass, replace
from itertools import batched, chain
from typing import Any

from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Page, PageSource, Reading, Word
from services.redaction.domain.reading.recognised import overlaps
from services.redaction.editions.pages.covers.faint import without_faint
from services.redaction.editions.pages.drawing.pixels import as_image
from services.redaction.engine.proving.verifier_requests import ask_verifier
from services.redaction.readers.host.client import RenderedPage
from shared.ports.source import Source
from shared.system.syscalls import create_memfd

MOST_BYTES = 1024 * 1024 * 1024
_TOGETHER = 48  # pages to one run of the verifier, which has a limit of time
_PIECE = 1 << 20
_LENGTH = 8  # bytes at the end of a dump that say how long its index is


@dataclass(frozen=True, slots=True)
class _Packed:
    number: int
    width: int
    height: int
    dpi: float
    colour: bool
    at: int
    size: int
    reading: str = ""


class ShownPages:
    """The pages of one source, up to ``most`` packed bytes. Several threads may use it.

    ``sample_key`` chooses the typed lines that are read. Set it to what the file's maker lacked.
    """

    def __init__(self, most: int = MOST_BYTES) -> None:
        self.sample_key = ""
        self.lock = threading.RLock()
        self._most, self._size = most, 0
        self._pages: dict[int, _Packed] = {}
        self._handle: int | None = None

    def __contains__(self, number: int) -> bool:
        return number in self._pages

    def handle(self) -> int:
        """The descriptor of the file in memory, which is closed with its last holder."""
        with self.lock:
            if self._handle is None:
                self._handle = create_memfd("pages")
                weakref.finalize(self, os.close, self._handle)
            return self._handle

    def add(self, page: RenderedPage) -> None:
        """Keep a page, unless it is held already or there is no room."""
        if page.number in self or self._size >= self._most:
            return
        packed = zlib.compress(page.pixels, 1)
        with self.lock:
            shape = page.width_px, page.height_px, page.dpi, page.mode != "L"
            place = self._append(packed), len(packed)
            self._pages.setdefault(page.number, _Packed(page.number, *shape, *place))

    def unpack(self, number: int) -> RenderedPage:
        """A page that is held."""
        one = self._pages[number]
        pixels = zlib.decompress(os.pread(self.handle(), one.size, one.at), bufsize=1 << 22)
        return RenderedPage(number, one.width, one.height, one.dpi, pixels)

    def describe(self, number: int) -> dict[str, Any]:
        """A page that is held, as the verifier's evidence has it."""
        return {**asdict(self._pages[number]), "words": []}

    def list_readings(self) -> dict[int, str]:
        """The verifier's readings by page, as it wrote them."""
        with self.lock:
            return {number: one.reading for number, one in self._pages.items() if one.reading}

    def draw_and_read(
        self, reading: Reading, drawn: Iterator[RenderedPage], confirmed: Container[int] = ()
    ) -> None:
        """Keep the pages that are drawn, and have the verifier read them.

        On the ``confirmed`` pages, every glyph is known to draw the letter that the file stores.
        Their typed lines are only sampled. Any other page could hide a name in one line.

        Raises Invalid ``pages-do-not-match``, and what ``ask_verifier`` raises.
        """
        pages = {page.number: page for page in reading.pages}
        numbers = []
        for page in drawn:
            if page.number in pages:
                self.add(show_page(page, pages[page.number], reading))
                numbers.append(page.number)
        scanned = {page.number for page in list_scanned_pages(reading)}
        # Without tesseract, the models would cost a typed page many times all the rest.
        for some, models in (
            ([number for number in numbers if number in scanned], may_use_models(reading)),
            ([number for number in numbers if number not in scanned], False),
        ):
            self.read(some, models=models, reading=reading, confirmed=confirmed)

    def read(
        self,
        numbers: list[int],
        *,
        models: bool,
        reading: Reading | None = None,
        confirmed: Container[int] = (),
        are_grounds: bool = False,
    ) -> None:
        """Have the verifier read those of these pages that are held and that it has not read."""
        with self.lock:
            due = [at for at in numbers if at in self and not self._pages[at].reading]
            for batch in batched(due, _TOGETHER, strict=False):
                pages = [self.describe(number) for number in batch]
                if reading:
                    pages = [
                        one | {"words": _list_typed(reading, one["number"], one["dpi"])}
                        if one["number"] in confirmed
                        else one
                        for one in pages
                    ]
                given = {
                    "fd": 0,
                    "pages": pages,
                    "models": models,
                    "sample_key": self.sample_key,
                    "are_grounds": are_grounds,
                }
                answer = ask_verifier({"read": given}, [self.handle()], pages=True)
                for number, read in answer["readings"].items():
                    self._pages[int(number)] = replace(self._pages[int(number)], reading=read)

    def dump(self) -> Iterator[bytes]:
        """The packed pixels, then their index with the readings, then its length.

        Taking the pieces needs no lock, since the vault does that in another thread.
        """
        with self.lock:
            handle, size = self.handle(), self._size
            index = zlib.compress(json.dumps(list(map(asdict, self._pages.values()))).encode())
        pixels = (os.pread(handle, min(_PIECE, size - at), at) for at in range(0, size, _PIECE))
        return chain(pixels, [index + len(index).to_bytes(_LENGTH)])

    def load(self, dumped: Source) -> None:
        """Take in what ``dump`` wrote, in place of the same pages."""
        with self.lock:
            start = self._size
            for piece in dumped.chunks():
                self._append(piece)
            index = _read_index(dumped)
            self._pages.update({one.number: replace(one, at=start + one.at) for one in index})

    def _append(self, data: bytes) -> int:
        at = self._size
        with os.fdopen(self.handle(), "wb", closefd=False) as file:
            file.seek(at)
            file.write(data)
        self._size += len(data)
        return at


def _list_typed(reading: Reading, number: int, dpi: float) -> list[list[str | float]]:
    """The words of the lines that are wholly the file's own text, and touch no picture."""
    page = next(one for one in reading.pages if one.number == number)
    if page.source is not PageSource.TEXT or reading.notes is None:  # older ones do not tell
        return []
    others = merge_ranges([*reading.recognised, *reading.notes, *reading.blacked_out])
    spots = [one for one in reading.spots if one.page == number]
    mixed = {
        word.line
        for word in page.words
        if overlaps(others, word.start, word.end)
        or any(
            s.x0 < word.x1 and word.x0 < s.x1 and s.y0 < word.y1 and word.y0 < s.y1 for s in spots
        )
    }
    return [
        describe_word(reading.text, one, dpi / 72) for one in page.words if one.line not in mixed
    ]


def describe_word(text: str, word: Word, scale: float) -> list[str | float]:
    """A word as the verifier's evidence has it."""
    edges = [round(edge * scale, 1) for edge in (word.x0, word.y0, word.x1, word.y1)]
    return [text[word.start : word.end], *edges, word.line]


def extract_readings(dumped: Source) -> dict[int, str]:
    """The verifier's readings in a dump, without its pixels."""
    return {one.number: one.reading for one in _read_index(dumped) if one.reading}


def _read_index(dumped: Source) -> list[_Packed]:
    end = dumped.size - _LENGTH
    size = int.from_bytes(dumped.read_at(end, _LENGTH))
    return [_Packed(**one) for one in json.loads(zlib.decompress(dumped.read_at(end - size, size)))]


def list_scanned_pages(reading: Reading) -> list[Page]:
    """The pages that the verifier reads: all but those that are typed and have no picture."""
    return [page for page in reading.pages if page.source is not PageSource.TEXT or page.has_images]


def may_use_models(reading: Reading) -> bool:
    """False for a file with pictures that was read without recognition, as an operator may ask."""
    scanned = list_scanned_pages(reading)
    return bool(reading.engine) or not scanned or any(p.source is PageSource.OCR for p in scanned)


def show_page(drawn: RenderedPage, page: Page, reading: Reading) -> RenderedPage:
    """A page of the source upright and, if it was recognised, without what nobody looked at."""
    upright = drawn.upright(page)
    if page.source is not PageSource.OCR:
        return upright
    spots = [spot for spot in reading.spots if spot.page == page.number]
    clean = without_faint(as_image(upright, page), upright.dpi, page, spots)
    return replace(upright, pixels=clean.tobytes())


_in_use: weakref.WeakValueDictionary[Hashable, ShownPages] = weakref.WeakValueDictionary()
_sharing = threading.Lock()


def share_shown_pages(key: Hashable) -> ShownPages:
    """The pages that others hold under this key, or none yet; they go with their last holder."""
    with _sharing:
        return _in_use.setdefault(key, ShownPages())

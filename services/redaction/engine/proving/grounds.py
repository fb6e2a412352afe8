"""A PDF's typed pages, parted into grounds and words, with the verifier's reading of each ground.

They are unredacted: hold them only to build, or sealed.
"""

import hashlib
import json
from base64 import b64decode, b64encode
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import Self

from services.redaction.domain.reading.model import Page, PageSource, Reading
from services.redaction.domain.reading.typed_page import (
    Run,
    Substitute,
    TypedWords,
    dump_words,
    load_words,
)
from services.redaction.engine.proving.shown_pages import ShownPages, may_use_models
from services.redaction.imaging.font_subsets import list_faces
from services.redaction.readers.host.client import RenderedPage
from services.redaction.readers.host.grounds import draw_grounds
from shared.domain.errors import Invalid
from shared.ports.sandbox import Sandbox
from shared.ports.source import BytesSource, Source

_LENGTH = 8  # bytes at the start of a dump that say how long its index is
_WHITE = b"\xff"


def list_typed_pages(reading: Reading) -> list[Page]:
    """Return the pages that a copy may set as type.

    A reading of release 0.3 or older does not say which of its words came from pictures.
    """
    if reading.file_type != "pdf" or reading.notes is None or not list_faces():
        return []
    return [page for page in reading.pages if page.source is PageSource.TEXT and not page.tilt]


class Grounds:
    """The pages of one file that could be parted. Each distinct ground is held and read once.

    ``pixels`` has a ground under the number of the first page that has it.
    """

    def __init__(self) -> None:
        self.pixels = ShownPages()
        self.substitutes: Sequence[Substitute] = ()
        self._first_with_ground: dict[int, int] = {}
        self._words: dict[int, bytes] = {}
        self._inked: list[int] = []

    @classmethod
    def draw(cls, sandbox: Sandbox, source: Source, reading: Reading, dpi: int) -> Self:
        """Part a file's typed pages in the sandbox. Raises Unavailable as the sandbox does."""
        grounds = cls()
        first_with: dict[tuple[int, bytes], int] = {}
        last_pixels, digest = None, b""

        def take(ground: RenderedPage, words: Sequence[Sequence[Run]]) -> None:
            nonlocal last_pixels, digest
            if ground.pixels != last_pixels:
                last_pixels, digest = ground.pixels, hashlib.sha256(ground.pixels).digest()
            first = first_with.setdefault((ground.width_px, digest), ground.number)
            if first == ground.number:
                grounds.pixels.add(ground)
                if ground.pixels.strip(_WHITE):
                    grounds._inked.append(first)
            if first in grounds.pixels:  # else there is no room, and the page is painted
                grounds._first_with_ground[ground.number] = first
                grounds._words[ground.number] = dump_words(words)

        try:
            if pages := list_typed_pages(reading):
                grounds.substitutes = draw_grounds(sandbox, source, reading, pages, dpi, take)
        except Invalid as refusal:
            # Imported here: the log brings libraries that `lockgate redact` need not wait for.
            from shared.observe.log import logger  # noqa: PLC0415

            # The file has been read, and its pages can still be painted. So it is not held back.
            logger().warning("pages-not-parted", reason=refusal.code)
            return cls()
        return grounds

    def read(self, reading: Reading) -> None:
        """Have the verifier read each ground that is not blank. Raises as ``ask_verifier`` does."""
        with_pictures = {
            self.identify(page.number)
            for page in reading.pages
            if page.number in self and page.has_images
        }
        # Without tesseract, the models would cost a ruled page ten times all the rest.
        use_models = bool(with_pictures) and may_use_models(reading)
        if use_models:
            self.pixels.read(sorted(with_pictures), models=True, are_grounds=True)
        self.pixels.read(self._inked, models=False, are_grounds=True)

    def __contains__(self, number: object) -> bool:
        return number in self._words

    def identify(self, number: int) -> int:
        """Return the number of the first page with the same ground."""
        return self._first_with_ground[number]

    def unpack(self, number: int) -> RenderedPage:
        """Return a page's ground."""
        return replace(self.pixels.unpack(self.identify(number)), number=number)

    def load_words(self, number: int) -> TypedWords:
        """Return the runs of a page's words."""
        return load_words(self._words[number])

    def list_readings(self) -> dict[int, str]:
        """Return the verifier's readings of the grounds, by page."""
        readings = self.pixels.list_readings()
        pages = self._first_with_ground.items()
        return {number: readings[first] for number, first in pages if first in readings}

    def dump(self) -> Iterator[bytes]:
        """Return the length of an index, the index with all words, and the pixels."""
        pages = [
            (number, first, b64encode(self._words[number]).decode())
            for number, first in self._first_with_ground.items()
        ]
        index = json.dumps({"pages": pages, "substitutes": self.substitutes}).encode()
        return chain([len(index).to_bytes(_LENGTH) + index], self.pixels.dump())

    @classmethod
    def load(cls, dumped: Source) -> Self:
        """Return what ``dump`` wrote."""
        whole = b"".join(dumped.chunks())
        end = _LENGTH + int.from_bytes(whole[:_LENGTH])
        index = json.loads(whole[_LENGTH:end])
        grounds = cls()
        grounds.pixels.load(BytesSource(whole[end:]))
        grounds.substitutes = list(map(Substitute._make, index["substitutes"]))
        for number, first, words in index["pages"]:
            grounds._first_with_ground[number] = first
            grounds._words[number] = b64decode(words)
        return grounds

"""The proved copies of a file's pictures, from which alone its typeset copy gets pixels."""

import io
import math
import os
from collections import defaultdict
from collections.abc import Sequence
from typing import Any, Self

from PIL import Image

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import list_pictures
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pdfs.encode import EncodedImage
from services.redaction.editions.typeset.figures import Figure
from shared.system.syscalls import create_memfd

_DOTS_TO_A_POINT = 300 / 72
_MOST_DOTS = 60_000_000  # of all the pictures in one copy
_ROOM = (470, 600)  # points that a picture takes at most, where its size is not known
_LOGO, _LOGO_ROOM = 0, (200, 60)  # parts count from 1
_MARKING_STRIP = 1 / 14  # of a picture's width
_QUALITY = 85  # the verifier codes each picture again, with the same


def find_places(reading: Reading, replaced: Sequence[Replacement]) -> dict[int, list[Replacement]]:
    """By part, the notes of each picture none of whose notes is taken out or withheld."""
    notes: dict[int, list[Replacement]] = defaultdict(list)
    for part, (start, end) in list_pictures(reading):
        notes[part].append(Replacement(start, end, reading.text[start:end]))
    gone = Covered((one.start, one.end) for one in (replaced if notes else ()))
    return {
        part: places
        for part, places in notes.items()
        if not any(gone.touches(one.start, one.end) for one in places)
    }


class ProvedPictures:
    """One recipient's copies of a file's pictures, in a file in memory.

    It is the verifier's evidence too: a copy that is proved with it may have no other picture.
    """

    def __init__(self) -> None:
        self._file = os.fdopen(create_memfd("pictures"), "w+b")
        self.words: dict[str, int] = {}  # that the copy must have
        self._copies: dict[int, tuple[int, int]] = {}
        self._shown: dict[int, tuple[int, int]] = {}

    def __enter__(self) -> Self:
        """Itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Forgets."""
        self._file.close()

    @property
    def shown(self) -> list[int]:
        """The parts of which figures were made."""
        return sorted(set(self._shown) - {_LOGO})

    def add(self, part: int, copy: bytes) -> None:
        """Take in the copy of a part: a page edition that leaves with this one, or has left."""
        self._copies[part] = (self._file.seek(0, os.SEEK_END), len(copy))
        self._file.write(copy)
        self._file.flush()

    def make_figures(
        self, reading: Reading, replaced: Sequence[Replacement], marking: str
    ) -> list[Figure]:
        """The first page of each copy that has a place, about as large as the source shows it.

        A copy that is withheld whole has no picture, and gives no figure.
        """
        places = {k: v for k, v in find_places(reading, replaced).items() if k in self._copies}
        # The strip with the marking gets room of its own, or a flat picture would shrink to fit.
        strip = _MARKING_STRIP if marking else 0
        sizes = {
            part: (wide, high + round(strip * wide))
            for part, wide, high in reading.picture_sizes
            if wide and high
        }
        figures = []
        for part, notes in places.items():
            at, length = self._copies[part]
            if page := _open_first_page(os.pread(self._file.fileno(), length, at)):
                size = _fit(page.size, sizes.get(part, _ROOM))
                image = _reduce(page, size[0] * _DOTS_TO_A_POINT, _MOST_DOTS / len(places))
                self._shown[part] = (image.width, image.height)
                figures.append(Figure(notes, size, image))
        return figures

    def make_logo(self, logo: bytes) -> Figure | None:
        """The figure of the installation's logo, which the verifier is given like a part's copy."""
        if not logo or not (page := _open_first_page(logo)):
            return None
        self.add(_LOGO, logo)
        share = min(room / side for room, side in zip(_LOGO_ROOM, page.size, strict=True))
        image = _reduce(page, page.width, _MOST_DOTS)
        self._shown[_LOGO] = (image.width, image.height)
        return Figure((), (round(page.width * share, 1), round(page.height * share, 1)), image)

    def describe(self) -> dict[str, Any]:
        """For the verifier: where each copy that is shown lies, and to what it was reduced."""
        return {"pictures": [[*self._copies[part], *dots] for part, dots in self._shown.items()]}

    def handle(self) -> int:
        """The descriptor of the file in memory."""
        return self._file.fileno()


def _open_first_page(copy: bytes) -> Image.Image | None:
    import pikepdf  # noqa: PLC0415 - slow to load, and few files hold pictures

    with pikepdf.open(io.BytesIO(copy)) as pdf:
        stream = pdf.pages[0].Resources.get("/XObject", pikepdf.Dictionary()).get("/I")
        if not isinstance(stream, pikepdf.Stream):
            return None
        return pikepdf.PdfImage(stream).as_pil_image().convert("RGB")


def _fit(dots: tuple[int, int], room: tuple[int, int]) -> tuple[float, float]:
    """The size in points of a picture that keeps its shape, and may have been turned upright."""
    share = min(room[0] / dots[0], room[1] / dots[1])
    if room != _ROOM:
        share = max(share, min(room[1] / dots[0], room[0] / dots[1]))
    return max(round(dots[0] * share, 1), 1), max(round(dots[1] * share, 1), 1)


def _reduce(page: Image.Image, widest: float, most_dots: float) -> EncodedImage:
    share = min(1, widest / page.width, math.sqrt(most_dots / (page.width * page.height)))
    wide, high = (max(round(side * share), 1) for side in page.size)
    made = io.BytesIO()
    page.resize((wide, high), Image.Resampling.LANCZOS).save(made, "JPEG", quality=_QUALITY)
    return EncodedImage(made.getvalue(), wide, high, "/DeviceRGB", 8, "DCTDecode")

"""Words that the verifier read, with their places on the page, and its reading of one page.

Sizes are pixels from the top left of the page.
"""

import cmath
import json
import math
from dataclasses import asdict, dataclass
from typing import NamedTuple, Self

from PIL import Image

from services.redaction.proof.recognition.morphology import Box

LEVEL, UNKNOWN = (1, 0), (0, 0)
_ASLANT = 0.3  # the sine of the least angle at which a word does not run along an axis


class Word(NamedTuple):
    """A word, its box and its line. ``way`` is where its letters run: -1, 0 or 1 in x and y."""

    text: str
    box: Box
    line: int = 0
    way: tuple[int, int] = LEVEL


class Cut(NamedTuple):
    """A picture made from part of a page. Its point ``z`` lies at ``origin + unit * z`` there."""

    picture: Image.Image
    origin: complex = 0
    unit: complex = 1

    def crop(self, box: Box) -> Cut:
        """A part of it; the box may reach over its edges."""
        return self.place(self.picture.crop(box), box[0], box[1])

    def place(self, picture: Image.Image, left: int = 0, top: int = 0) -> Cut:
        """Another picture of the same scale, whose top left is this point of it."""
        return Cut(picture, self.origin + self.unit * complex(left, top), self.unit)

    def rotate(self, degrees: float, how: Image.Resampling = Image.Resampling.NEAREST) -> Cut:
        """The whole of it, turned anticlockwise."""
        turned = self.picture.rotate(degrees, how, expand=True)
        unit = self.unit * cmath.rect(1, math.radians(degrees))
        middle = self.origin + self.unit * complex(*self.picture.size) / 2
        return Cut(turned, middle - unit * complex(*turned.size) / 2, unit)

    def locate(self, word: Word) -> Word:
        """A word that was read on this picture, at its place on the page."""
        left, top, right, bottom = word.box
        points = [
            self.origin + self.unit * complex(x, y) for x in (left, right) for y in (top, bottom)
        ]
        xs, ys = [round(one.real) for one in points], [round(one.imag) for one in points]
        way = self.unit * complex(*word.way)
        across, down = (
            (part > _ASLANT * abs(way)) - (part < -_ASLANT * abs(way))
            for part in (way.real, way.imag)
        )
        return word._replace(box=(min(xs), min(ys), max(xs), max(ys)), way=(across, down))


@dataclass(frozen=True, slots=True)
class PageReading:
    """What one engine read on one page of a source; ``sha256`` is of the page's packed pixels.

    Among ``doubtful`` words only long values count, spelt exactly.
    """

    engine: str
    sha256: str
    size: tuple[int, int]
    words: tuple[Word, ...] = ()
    doubtful: tuple[Word, ...] = ()

    def dump(self) -> str:
        """As JSON, which ``load`` reads."""
        return json.dumps(asdict(self), separators=(",", ":"))

    @classmethod
    def load(cls, dumped: str) -> Self:
        """What ``dump`` wrote. Raises ValueError for anything else."""
        try:
            given = json.loads(dumped)
            words, doubtful = (
                tuple(
                    Word(str(text), (int(x0), int(y0), int(x1), int(y1)), line, (across, down))
                    for text, (x0, y0, x1, y1), line, (across, down) in given[key]
                )
                for key in ("words", "doubtful")
            )
            wide, high = given["size"]
            return cls(given["engine"], given["sha256"], (wide, high), words, doubtful)
        except (TypeError, KeyError) as error:
            raise ValueError("not a reading of a page") from error

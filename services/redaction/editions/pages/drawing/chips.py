"""Small pictures of labels and words, set by the typesetter.

A chip's size depends on its text and font only. Many are set side by side, each from a whole
pixel on, and cut apart: a picture for each costs the typesetter more than the setting.
"""

import io
import json
import threading
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import batched, islice
from typing import NamedTuple

from PIL import Image

from services.redaction.editions.faces import Face
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.editions.typeset.content import bracketed
from shared.pdf.glyphs import drawable
from shared.pdf.typesetting import typeset_picture

_TEMPLATE = rb"""
#let d = json(bytes(sys.inputs.content))
#set page(width: auto, height: auto, margin: 0pt, fill: none)
#set text(
  ligatures: false, hyphenate: false, top-edge: 0.9em, bottom-edge: -0.25em,
  lang: "en", region: "GB",
)
#let pixel = 1in / d.dpi
#let pixels(length) = calc.max(1, int(calc.round(length / pixel)))
#let label(words) = box(fill: luma(218), inset: (x: 1pt), words)
#context {
  let (left, most, boxes) = (0, 0, ())
  for c in d.chips {
    let (family, bold, italic) = c.face
    let chip = text(
      font: (family, "Libertinus Serif", "DejaVu Sans Mono"), size: c.size * 1pt,
      weight: if bold { "bold" } else { "regular" },
      style: if italic { "italic" } else { "normal" },
      if c.label { label(c.text) } else { c.text },
    )
    let size = measure(chip)
    let (wide, high) = (pixels(size.width), pixels(size.height))
    left += calc.quo(high, 2) // what hangs over its box must not reach the next
    place(dx: left * pixel, chip)
    boxes.push((left, 0, left + wide, high))
    left += wide
    most = calc.max(most, high)
  }
  metadata(boxes)
  block(width: left * pixel, height: most * pixel)
}
"""
LABEL_SHADE = 218
ON_CHIP = 0.784  # of a chip's height: where its base line is
_KEPT = 3_000
_SHEET = 640.0  # points of font size that are set at once: 64 usual words, or a huge one alone


class ChipKey(NamedTuple):
    """What a chip shows and how large."""

    text: str
    label: bool
    size: float
    face: Face = Face()


@dataclass(frozen=True, slots=True)
class Chip:
    """A small picture: how much each point covers what is below, and its shades unless black."""

    cover: Image.Image
    shades: Image.Image | None = None

    @property
    def width(self) -> int:
        """In pixels."""
        return self.cover.size[0]

    @property
    def height(self) -> int:
        """In pixels."""
        return self.cover.size[1]

    def scaled(self, scale: float) -> Chip:
        """The same, larger or smaller."""
        size = max(1, round(self.width * scale)), max(1, round(self.height * scale))
        shades = None if self.shades is None else self.shades.resize(size)
        return Chip(self.cover.resize(size), shades)

    def cut_rows(self, top: int, bottom: int) -> Chip:
        """The part between two heights."""
        box = (0, top, self.width, bottom)
        return Chip(self.cover.crop(box), self.shades and self.shades.crop(box))

    def lay_on(
        self, image: Image.Image, left: int, top: int, ink: int | tuple[int, ...] = 0
    ) -> None:
        """Put it on a page in grey or in colour; in ``ink`` unless it has shades of its own."""
        image.paste(ink if self.shades is None else self.shades, (left, top), self.cover)

    def place(self, text: str, left: int, top: int, scale: float) -> Placed:
        """Its entry in the text layer, where ``scale`` pixels make a point."""
        right, bottom = left + self.width, top + self.height
        return Placed(text, left / scale, top / scale, right / scale, bottom / scale)


class Chips:
    """Draws chips for one resolution; those used last are kept, because words come back."""

    def __init__(self, dpi: float) -> None:
        self._dpi = dpi
        self._made: dict[ChipKey, Chip] = {}
        self._lock = threading.Lock()

    def draw(self, keys: list[ChipKey]) -> dict[ChipKey, Chip]:
        """A picture for every key.

        Raises:
            Invalid: ``text-not-typesettable`` when the typesetter refuses a text.
        """
        with self._lock:
            return self._draw(keys)

    def _draw(self, keys: list[ChipKey]) -> dict[ChipKey, Chip]:
        made = self._made
        wanted = list(dict.fromkeys(key for key in keys if key not in made))
        drawn = {key: made.pop(key) for key in keys if key in made}
        made.update(drawn)  # as the newest
        together = max(1, int(_SHEET / max((key.size for key in wanted), default=_SHEET)))
        for some in batched(wanted, together, strict=False):
            for key, picture in zip(some, self._render(some), strict=True):
                drawn[key] = made[key] = picture
        for key in list(islice(made, max(len(made) - _KEPT, 0))):
            del made[key]
        return drawn

    def _render(self, keys: Sequence[ChipKey]) -> list[Chip]:
        chips = [{**key._asdict(), "text": _shown(key)} for key in keys]
        content = json.dumps({"dpi": self._dpi, "chips": chips}, ensure_ascii=False)
        made, boxes = typeset_picture(_TEMPLATE, content, self._dpi)
        with Image.open(io.BytesIO(made), formats=("PNG",)) as sheet:
            shades, cover = sheet.getchannel("R"), sheet.getchannel("A")
        return [
            Chip(cover.crop(box), shades.crop(box) if key.label else None)
            for key, box in zip(keys, boxes, strict=True)
        ]


def _shown(key: ChipKey) -> str:
    text = drawable(key.text)[0].replace("\n", " ").replace("\u200b", "")
    return bracketed(text) if key.label else text

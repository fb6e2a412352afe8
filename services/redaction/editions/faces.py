"""Recognises the typeface of a printed word, by comparing its pixels with the installed faces."""

from collections.abc import Callable
from functools import cache, lru_cache
from typing import NamedTuple
from weakref import WeakValueDictionary

from PIL import Image, ImageChops, ImageDraw, ImageFont

from shared.pdf.fonts import FONT_FILES

# The first four have the widths of Arial, Times New Roman, Calibri and Courier New.
_FAMILIES = ("Arimo", "Tinos", "Carlito", "Cousine", "DejaVu Sans", "DejaVu Serif")
_EM = 40  # pixels
_COLUMNS, _ROWS = 4, 7  # for each letter, and down: the grid on which words are compared
_INKED = bytes(255 * (level > 90) for level in range(256))  # noqa: PLR2004 - a third covered


class Face(NamedTuple):
    """A font. The default is the one that the typesetter brings itself."""

    family: str = "Libertinus Serif"
    bold: bool = False
    italic: bool = False


class Shape(NamedTuple):
    """A word's ink on the grid, and the box that the ink fills."""

    text: str
    grid: Image.Image
    width: float
    height: float
    bottom: float


@cache
def list_families() -> tuple[str, ...]:
    """The families to choose from; none before the assets are built."""
    return _FAMILIES if (FONT_FILES / "faces").is_dir() else ()


def find_plain_face() -> Face:
    """The face for text that has nothing to match."""
    return Face(_FAMILIES[0]) if list_families() else Face()


def measure_shape(text: str, cover: Image.Image, unit: float, top: float) -> Shape | None:
    """The shape of white ink on black, ``unit`` pixels to the unit; None where there is no ink."""
    box = Image.frombytes("L", cover.size, cover.tobytes().translate(_INKED)).getbbox()
    if box is None:
        return None
    grid = cover.resize((_COLUMNS * len(text), _ROWS), Image.Resampling.BILINEAR, box)
    return Shape(
        text, grid, (box[2] - box[0]) / unit, (box[3] - box[1]) / unit, top + box[3] / unit
    )


def measure_advance(text: str, face: Face) -> float:
    """The width of a word in ems."""
    return sum(_draw_letter(letter, face)[2] for letter in text) / _EM


_DRAWN: WeakValueDictionary[str, Callable[[str, Face], Shape]] = WeakValueDictionary()
"""Editions that are built side by side draw the same words. They go with the last of them."""


class FaceMatcher:
    """Compares the words of one document with faces. It holds words: drop it with the document."""

    def __init__(self) -> None:
        self.draw = _DRAWN.setdefault("words", lru_cache(maxsize=8000)(_draw_word))
        self.measure = lru_cache(maxsize=3000)(measure_advance)

    def compare(self, shape: Shape, face: Face) -> float:
        """How unlike a face a word is, from 0 to 255."""
        apart = ImageChops.difference(shape.grid, self.draw(shape.text, face).grid).tobytes()
        return sum(apart) / len(apart)


def _draw_word(text: str, face: Face) -> Shape:
    """The shape of a word with a letter in it, in ems and from its base line."""
    cover = Image.new("L", (int((measure_advance(text, face) + 1) * _EM), 3 * _EM // 2))
    at = _EM / 2
    for letter in text:
        glyph, (left, top), advance = _draw_letter(letter, face)
        cover.paste(255, (round(at) + left, _EM + top), glyph)
        at += advance
    shape = measure_shape(text, cover, _EM, -1.0)
    assert shape is not None
    return shape


@lru_cache(maxsize=4096)
def _draw_letter(letter: str, face: Face) -> tuple[Image.Image, tuple[int, int], float]:
    font, large = _open_font(face)
    left, top, right, bottom = map(int, font.getbbox(letter, anchor="ls"))
    glyph = Image.new("L", (right - left, bottom - top))
    ImageDraw.Draw(glyph).text((-left, -top), letter, 255, font, anchor="ls")
    return glyph, (left, top), large.getlength(letter) * _EM / large.size


@cache
def _open_font(face: Face) -> tuple[ImageFont.FreeTypeFont, ImageFont.FreeTypeFont]:
    """The font to draw with, and one so large that hinting does not change its widths."""
    style = "bold" * face.bold + "italic" * face.italic or "regular"
    path = FONT_FILES / "faces" / f"{face.family.lower().replace(' ', '-')}-{style}.ttf"
    font = ImageFont.truetype(path, _EM, layout_engine=ImageFont.Layout.BASIC)
    return font, font.font_variant(size=1024)

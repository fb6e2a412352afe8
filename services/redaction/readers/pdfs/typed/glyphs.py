"""The glyphs that a page draws, each with its place and look, and which of them spell a word."""

import ctypes
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from itertools import chain
from typing import Any, NamedTuple

import numpy as np
import pypdfium2.raw as pdfium
from numpy.typing import NDArray

from services.redaction.readers.base.lines import around
from services.redaction.readers.pdfs.pdf_calls import bare
from services.redaction.readers.pdfs.pdf_file import Box
from services.redaction.readers.pdfs.words.extraction import ViewMatrix

_LEVEL = 0.002  # of a step along the line: so much it may rise
_FILLED_MODES = frozenset((0, 2))  # with 2, an outline makes a face bold
_OPAQUE = 255
_SMALLEST = 2.0  # points
_LONGEST_NAME = 128
_LONGEST_LIGATURE = 3
_SLACK = 0.5  # points by which a glyph's middle may lie outside the box of its word

_get_unicode = bare(pdfium.FPDFText_GetUnicode, ctypes.c_uint)
_get_text_object = bare(pdfium.FPDFText_GetTextObject, ctypes.c_void_p)
_get_char_box = bare(pdfium.FPDFText_GetCharBox)
_get_char_origin = bare(pdfium.FPDFText_GetCharOrigin)


class SourceFont(NamedTuple):
    """A font as the file names it, with what the page does to its letters."""

    name: bytes
    is_outlined: bool
    slant: float
    widening: float


class Look(NamedTuple):
    """What holds for every glyph of one text object.

    Type can imitate only what ``is_plain``: no turned, hollow or translucent letters.
    """

    font: SourceFont
    size: float
    colour: int
    is_plain: bool = True


_NOT_PLAIN = Look(SourceFont(b"", is_outlined=False, slant=0, widening=1), 0, 0, is_plain=False)


@dataclass(slots=True)
class Glyph:
    """One glyph: what it says, the box of its ink, and where it stands on its base line.

    ``index`` is its place in pdfium's text, ``number`` that among the page's glyphs, and
    ``text_object`` the address of what draws it.
    """

    text: str
    index: int
    number: int
    text_object: int
    box: Box
    x: float
    base: float
    look: Look


class PageGlyphs:
    """All glyphs of an open page that are not white space, in the order of its text."""

    def __init__(self, text_page: Any, view: ViewMatrix) -> None:
        self._text_page, self._view = text_page, view
        self.glyphs = list(self._read())
        edges = chain.from_iterable([glyph.box for glyph in self.glyphs])
        self._boxes = boxes = np.fromiter(edges, np.float64).reshape(-1, 4)
        across, down = (boxes[:, 0] + boxes[:, 2]) / 2, (boxes[:, 1] + boxes[:, 3]) / 2
        # In order of their middles from the top, so that a word is sought in its own line only.
        self._from_top = down.argsort()
        self._across, self._down = across[self._from_top], down[self._from_top]

    def list_within(self, box: Box) -> list[Glyph]:
        """Return the glyphs whose middles lie in a box."""
        left, top, right, bottom = box
        first = self._down.searchsorted(top - _SLACK)
        level = slice(first, self._down.searchsorted(bottom + _SLACK, "right"))
        across = self._across[level]
        inside = self._from_top[level][(left <= across) & (across <= right)]
        return [self.glyphs[number] for number in sorted(inside.tolist())]

    def stack_boxes(self, glyphs: Sequence[Glyph]) -> NDArray[np.float64]:
        """Return an array with the box of one of these glyphs in each row."""
        return self._boxes.take([glyph.number for glyph in glyphs], axis=0)

    def has_neighbour(self, glyph: Glyph, reach: float) -> bool:
        """Return whether the ink of another glyph comes within so many points of a glyph's."""
        left, top, right, bottom = glyph.box
        lefts, tops, rights, bottoms = self._boxes.T
        level = (tops < bottom + reach) & (top - reach < bottoms)
        near = level & (lefts < right + reach) & (left - reach < rights)
        return int(near.sum()) > 1

    def measure_end(self, glyph: Glyph) -> float:
        """Return where a glyph's advance ends."""
        loose = pdfium.FS_RECTF()
        pdfium.FPDFText_GetLooseCharBox(self._text_page, glyph.index, loose)
        _, _, end, _ = self._view.box(loose.left, loose.bottom, loose.right, loose.top)
        if end > glyph.box[2] or len(glyph.text) > 1:
            return end
        # pdfium's box takes in the ink that hangs over, as that of an f does.
        font = pdfium.FPDFTextObj_GetFont(ctypes.cast(glyph.text_object, pdfium.FPDF_PAGEOBJECT))
        advance, size = ctypes.c_float(), glyph.look.size * glyph.look.font.widening
        pdfium.FPDFFont_GetGlyphWidth(font, ord(glyph.text), size, advance)
        return min(glyph.x + advance.value, end) if advance.value else end

    def _read(self) -> Iterator[Glyph]:
        handle = ctypes.c_void_p(ctypes.addressof(self._text_page.contents))
        numbers = (ctypes.c_double * 6)()
        places = [ctypes.byref(numbers, 8 * number) for number in range(6)]
        box_places, origin_places = places[:4], places[4:]
        looks: dict[int, Look] = {}
        last, count = None, 0
        for index in range(pdfium.FPDFText_CountChars(self._text_page)):
            text = chr(min(_get_unicode(handle, index), sys.maxunicode))
            if text.isspace() or not (text_object := _get_text_object(handle, index)):
                continue
            _get_char_box(handle, index, *box_places)
            _get_char_origin(handle, index, *origin_places)
            left, right, bottom, top, x, y = numbers[:]  # far quicker than one by one
            box = self._view.box(left, bottom, right, top)
            x, base, _, _ = self._view.box(x, y, x, y)
            if last and last.x == x and last.base == base and last.text_object == text_object:
                # pdfium gives a ligature once for each letter, perhaps with a part of its box.
                last.text, last.box = last.text + text, around([last.box, box])
                continue
            if text_object not in looks:
                looks[text_object] = self._read_look(index, text_object)
            last = Glyph(text, index, count, text_object, box, x, base, looks[text_object])
            count += 1
            yield last

    def _read_look(self, index: int, address: int) -> Look:
        text_object = ctypes.cast(address, pdfium.FPDF_PAGEOBJECT)
        mode = pdfium.FPDFTextObj_GetTextRenderMode(text_object)
        red, green, blue, alpha = (ctypes.c_uint() for _ in range(4))
        has_colour = pdfium.FPDFPageObj_GetFillColor(text_object, red, green, blue, alpha)
        if mode not in _FILLED_MODES or not has_colour or alpha.value < _OPAQUE:
            return _NOT_PLAIN

        matrix = pdfium.FS_MATRIX()
        pdfium.FPDFText_GetMatrix(self._text_page, index, matrix)
        nominal = pdfium.FPDFText_GetFontSize(self._text_page, index)
        along, rise = self._turn(nominal * matrix.a, nominal * matrix.b)
        lean, down = self._turn(nominal * matrix.c, nominal * matrix.d)
        size = -down
        if not (along > 0 and size >= _SMALLEST and abs(rise) <= _LEVEL * along):
            return _NOT_PLAIN

        name = (ctypes.c_char * _LONGEST_NAME)()
        if font := pdfium.FPDFTextObj_GetFont(text_object):
            pdfium.FPDFFont_GetBaseFontName(font, name, _LONGEST_NAME)
        called = name.value.rpartition(b"+")[2]  # without the tag of a subset
        source_font = SourceFont(called, bool(mode), round(lean / size, 1), round(along / size, 1))
        colour = red.value << 16 | green.value << 8 | blue.value
        return Look(source_font, round(size, 2), colour)

    def _turn(self, along: float, up: float) -> tuple[float, float]:
        """Return a step in the page's own coordinates as it is seen: across, and down."""
        across, down = self._view.across, self._view.down
        return across[0] * along + across[1] * up, down[0] * along + down[1] * up


def spell(word: str, candidates: Sequence[Glyph]) -> list[Glyph] | None:
    """Return the glyphs that draw a word, each with its part of the word; None if none do.

    A reading differs from the file where it restored a ligature, a hyphen or a symbol. The glyph
    then says what the reading says, and the comparison of its pixels tells whether that is so.
    """
    texts = [glyph.text for glyph in candidates]
    if "".join(texts) == word:
        return list(candidates)
    # One sign stands for each glyph, so that positions in both are the same.
    signs = "".join(text if len(text) == 1 else "\ufffd" for text in texts)
    matcher = SequenceMatcher(None, signs, word, autojunk=False)
    spelled = []
    for change, first, last, start, end in matcher.get_opcodes():
        glyphs, letters = candidates[first:last], word[start:end]
        if change == "delete":
            continue  # of another word that lies in the same box
        if len(glyphs) == len(letters):
            parts = list(letters)
        elif len(glyphs) == 1 and len(letters) <= _LONGEST_LIGATURE:
            parts = [letters]
        else:
            return None
        spelled += [replace(glyph, text=part) for glyph, part in zip(glyphs, parts, strict=True)]
    return spelled

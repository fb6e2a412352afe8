"""The marks on a typed page: all that shows when it is drawn without its text and its ruling.

Pixels decide, so it is all one whether a path, a picture, a pattern or an annotation made them.
What is no fill, ring, bullet, watermark or letterhead is a drawing. A drawing that could hold words
which nothing has read is also a region for a person to cover.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import filterfalse
from typing import Any

from PIL import Image, ImageChops, ImageDraw

from services.redaction.domain.reading.model import SpotKind
from services.redaction.imaging.components import find_components
from services.redaction.imaging.pixels import above, grown, opened
from services.redaction.readers.base.assemble import Found
from services.redaction.readers.base.lines import Box, RawWord, around
from services.redaction.readers.marks import mark
from services.redaction.readers.marks.fills import Fills
from services.redaction.readers.marks.mark import Mark, get_box, is_within, pad_box
from services.redaction.readers.pdfs.pdf_file import Drawn, draw, draw_grey, leave_out
from services.redaction.readers.pdfs.pdf_shapes import find_pale_fill
from services.redaction.readers.pdfs.words.extraction import PageText
from services.redaction.readers.recognition.scans.rings import is_ring

DPI = 72
_EVEN, _EDGE, _WHITE = 3, 10, 245  # shades
_STRAIGHT, _JOINED, _SPECK, _BULLET = 12, 4, 4, 12  # points
_LINE, _RING = 30, 70  # points of height
_WORD, _STRIP = (
    20,
    9,
)  # points: how long a word is at least, and how thin a picture that is no region
_MANY_LINES = 3
_STEPS = (1, 0), (0, 1)
_STROKES = 4  # side by side: as many as a short name has
_MOST = 400  # shapes that are judged one by one; more are one drawing


class TypedMarks:
    """Looks at one page. What lies within the ``known`` boxes is accounted for already.

    ``ticks`` are boxes to tick, which are no drawing however many stand together.
    """

    def __init__(
        self,
        page: Any,
        drawn: Drawn,
        text: PageText,
        known: Sequence[Box],
        ticks: Sequence[Box] = (),
    ) -> None:
        self._drawn, self._hidden, self._known = drawn, text.hidden, [*known, *ticks]
        self._ticks = ticks
        self.patterns: list[Box] = []  # the boxes that a pattern fills, after ``find_marks``
        self._words = [word for word in text.words if word.group < 0]
        watermark = _find_watermark(drawn, self._words)
        self.has_watermark = bool(watermark)
        with leave_out(drawn.ruling + watermark):
            self._shown = draw_grey(page, DPI, translucent=True).picture()
            with leave_out(drawn.texts):
                width, height, pixels = draw(page, DPI, grey=False)
        self._bare = Image.frombytes("RGB", (width, height), pixels)
        self._grey = self._bare.convert("L")

    def shows_design(self) -> bool:
        """Whether anything larger than a bullet can be seen besides words and ruling."""
        drawn = self._drawn
        shapes = dict.fromkeys([*drawn.images, *drawn.figures, *drawn.boxes])
        large = [box for box in shapes if max(box[2] - box[0], box[3] - box[1]) > _BULLET]
        cuts = (self._grey.crop(self._clip(pad_box(box, 1))) for box in large)
        return self.has_watermark or any(_find_edges(cut).getbbox() for cut in cuts)

    @cached_property
    def grounds(self) -> list[Box]:
        """The pictures behind typed words that show only one colour or a gradient."""
        return [
            box
            for box in self._drawn.images[:_MOST]
            if mark.find_words_under(box, self._words) and _is_even(self._grey, self._clip(box))
        ]

    def find_marks(self, *, recognised: bool) -> tuple[list[Mark], list[Found]]:
        """The marks and the regions; ``recognised`` if outlines will be searched for words."""
        drawn, edges = self._drawn, _find_edges(self._grey)
        fills = Fills(self._bare, self._shown, self._words, drawn.shapes.borders).find_marks()
        marks = [one for one in fills if not self._is_part_of_picture(one)]
        marks += [*self._find_white_covers(), *self._find_rings(edges)]
        marks = [m for m in marks if m.name == mark.REDACTION or not is_within(m.box, self._known)]
        named = [one.box for one in marks]
        pictures = [
            box for box in drawn.images if not is_within(box, [*named, *self._ticks], _JOINED)
        ]
        shown = (box for box in pictures[:_MOST] if box not in self.grounds)
        marks += [Mark(mark.PICTURE, box) for box in shown if self._is_content(box)]
        spots: list[Found] = []
        offered = drawn.curves + (drawn.outlines if recognised else [])
        for box, strokes in self._find_drawings(edges, marks):
            if strokes < _STROKES and is_within(box, [*named, *self._known], 2 * _JOINED):
                continue
            shaped = any(is_within(one, [box], _BULLET) for one in offered)
            is_region = strokes >= _STROKES and not shaped and not is_within(box, offered)
            pattern = self._find_filled_box(box) if is_region else None
            if pattern:
                self.patterns.append(pattern)
            if is_region:
                spots.append((pad_box(box, _JOINED), SpotKind.PICTURE))
            if self._is_content(box) and not is_within(box, named + pictures, _JOINED):
                marks.append(Mark(mark.PICTURE if pattern else mark.DRAWING, box))
        return marks, spots

    def _find_filled_box(self, drawing: Box) -> Box | None:
        """Return the box whose own fill is all of a drawing, as with a striped heading."""
        drawn, reach = self._drawn, pad_box(drawing, 2 * _JOINED)
        shapes = {*drawn.boxes, *drawn.figures, *drawn.images, *drawn.shapes.borders}
        inside = [shape for shape in shapes if is_within(shape, [reach], 0)]
        if len(inside) != 1 or inside[0] not in drawn.boxes:
            return None
        return inside[0] if is_within(drawing, inside) else None

    def _is_part_of_picture(self, one: Mark) -> bool:
        """Whether an empty fill is a patch of a picture, or a stroke of a large letter."""
        larger = [box for box in self._drawn.images if not is_within(box, [one.box], _JOINED)]
        in_line = one.on_words or any(mark.find_neighbours(one.box, self._words))
        return not in_line and is_within(one.box, larger + self._drawn.outlines)

    def _is_content(self, box: Box) -> bool:
        """Whether something is more than a rule, a bullet, a letterhead or a page's ground."""
        short, long = sorted((box[2] - box[0], box[3] - box[1]))
        before, after = mark.find_neighbours(box, self._words)
        if short <= _SPECK or (long <= _BULLET and not (before and after)):
            return False
        on_page = is_within(box, [(0, 0, *self._grey.size)], -1)
        return on_page and not mark.is_letterhead(box, self._words, self._grey.height)

    def _find_white_covers(self) -> Iterator[Mark]:
        """White boxes over words, or in their place within a line: no pixel tells of them."""
        for box in dict.fromkeys([*self._drawn.boxes, *self._drawn.images][:_MOST]):
            if not _SPECK < box[3] - box[1] < _RING or mark.find_words_under(box, self._words):
                continue
            amid = box[3] - box[1] < _LINE and all(mark.find_neighbours(box, self._words))
            amid = amid and box[2] - box[0] > _BULLET and not self._is_ruled(box)
            hides = amid or (
                box[2] - box[0] > _LINE / 2
                and any(
                    len(set(word.text)) > 1 for word in mark.find_words_under(box, self._hidden)
                )
            )
            if hides and not any(self._grey.crop(self._clip(box)).histogram()[:_WHITE]):
                yield Mark(mark.COVER, box)

    def _find_rings(self, edges: Image.Image) -> Iterator[Mark]:
        """Rings round words, and boxes drawn closely round some words of a line."""
        for box in self._drawn.figures[:_MOST]:
            held = mark.find_words_under(box, self._words) if box[3] - box[1] <= _RING else []
            if held and not self._is_numbering(held) and is_ring(edges.crop(self._clip(box))):
                yield Mark(mark.RING, box, on_words=True)
        for box in self._drawn.frames[:_MOST]:
            level = mark.find_level_words(box, self._words) if box[3] - box[1] <= _LINE else []
            held = mark.find_words_under(box, level)
            if 0 < len(held) < len(level) and held[0].text.casefold() != "x":
                snug = is_within(box, [around(map(get_box, held))], 2 * _JOINED)
                if snug and not self._is_numbering(held) and not self._is_ruled(box):
                    yield Mark(mark.RING, box, on_words=True)

    def _is_numbering(self, held: Sequence[RawWord]) -> bool:
        """Whether a ring holds only a sign, or the number of a step or a page."""
        first, level = held[0], mark.find_level_words(get_box(held[0]), self._words)
        if len(held) > 1 or not first.text.isdigit():
            return not any(char.isalnum() for word in held for char in word.text)
        return not any(w.x0 < first.x0 or w.text.isdigit() for w in level if w is not first)

    def _is_ruled(self, box: Box) -> bool:
        """Whether a box is a cell: a line that is not its own ends at it or runs along it."""
        return any(
            max(x0 - box[2], box[0] - x1, y0 - box[3], box[1] - y1) < 1
            and not is_within((x0, y0, x1, y1), [box])
            for x0, y0, x1, y1 in self._drawn.shapes.borders
        )

    def _find_drawings(
        self, edges: Image.Image, marks: Sequence[Mark]
    ) -> Iterator[tuple[Box, int]]:
        """Patches of edges that belong to no box, ring or picture, and their strokes."""
        ink = edges
        for reach in ((_STRAIGHT, 0), (0, _STRAIGHT)):
            ink = ImageChops.subtract(ink, opened(edges, reach))
        pen = ImageDraw.Draw(ink)
        for box in self._drawn.boxes:
            pen.rectangle(pad_box(self._clip(box), 2), outline=0, width=_JOINED + 1)
        for ring in (one for one in marks if one.name == mark.RING):
            pen.ellipse(pad_box(self._clip(ring.box), 2), outline=0, width=2 * _JOINED)
        for box in (*filterfalse(_is_strip, self._drawn.images), *self._ticks):
            pen.rectangle(pad_box(self._clip(box), 2), fill=0)
        found = [one.box for one in find_components(grown(ink, (_JOINED, _JOINED)))]
        for outer in found if len(found) <= _MOST else [around(found)]:
            cut = ink.crop(outer)
            x0, y0, x1, y1 = cut.getbbox() or (0, 0, 0, 0)
            box = (outer[0] + x0, outer[1] + y0, outer[0] + x1, outer[1] + y1)
            yield box, _count_strokes(self._grey.crop(outer), cut)

    def _clip(self, box: Box) -> Box:
        x0, y0, x1, y1 = (
            min(max(edge, 0), end) for edge, end in zip(box, self._grey.size * 2, strict=True)
        )
        return x0, y0, x1, y1


def _is_even(grey: Image.Image, box: Box) -> bool:
    """Whether the shades within a box change only little by little."""
    left, top, right, bottom = pad_box(box, -2)
    if min(right - left, bottom - top) <= _SPECK:
        return False
    cut = grey.crop((left, top, right - 1, bottom - 1))
    moved = (grey.crop((left + x, top + y, right - 1 + x, bottom - 1 + y)) for x, y in _STEPS)
    return not any(above(ImageChops.difference(cut, one), _EVEN).getbbox() for one in moved)


def _is_strip(box: Box) -> bool:
    """Whether a picture is too thin to be offered as one, and may hold a word or a slice of one."""
    wide, high = box[2] - box[0], box[3] - box[1]
    return (high < _STRIP and wide >= _WORD) or (wide < _WORD <= high)


def _find_watermark(drawn: Drawn, words: Sequence[RawWord]) -> list[Any]:
    """The large paths of a pale colour in which the outlines of letters lie behind many lines."""
    letters = set(drawn.outlines)
    alike: dict[tuple[int, ...], list[tuple[Any, Box]]] = {}
    for path, box in drawn.large[:_MOST] if letters else ():
        if colour := find_pale_fill(path):
            alike.setdefault(colour, []).append((path, box))
    found = []
    for shapes in alike.values():
        over = (mark.find_words_under(box, words) for _, box in shapes if box in letters)
        if len({round(word.y1) for some in over for word in some}) >= _MANY_LINES:
            found += [path for path, _ in shapes]
    return found


def _find_edges(grey: Image.Image) -> Image.Image:
    steps = [ImageChops.difference(grey, ImageChops.offset(grey, *way)) for way in _STEPS]
    return above(ImageChops.lighter(*steps), _EDGE)


def _count_strokes(grey: Image.Image, where: Image.Image) -> int:
    """How often a row or a column of a picture turns darker at most, within a mask."""
    most = 0
    for turn in (Image.Transpose.FLIP_TOP_BOTTOM, Image.Transpose.TRANSPOSE):
        cut = grey.transpose(turn)
        darker = above(ImageChops.subtract(ImageChops.offset(cut, 1, 0), cut), _EDGE)
        pixels, wide = ImageChops.darker(darker, where.transpose(turn)).tobytes(), cut.width
        rows = range(0, len(pixels), wide)
        most = max(most, *(pixels.count(b"\0\xff", at, at + wide) for at in rows))
    return most

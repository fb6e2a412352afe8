"""Cuts the regions that a machine offers back from the printed lines beside them.

A region is a rectangle and a signature is not, so the rectangle takes the end of a sentence with
it. Here it is cut into a few smaller ones, which leave out surely read print. A printed word stays
in the region if more than the ends of other strokes lie on it, since those might be read.
"""

import math
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import groupby, pairwise
from statistics import median

from PIL import Image, ImageChops

from services.redaction.domain.reading.model import SpotKind
from services.redaction.imaging.components import draw_runs, find_components
from services.redaction.imaging.pixels import below, opened
from services.redaction.readers.base.assemble import Found
from services.redaction.readers.base.lines import Box, Line, RawWord, around, group_words
from services.redaction.readers.marks.mark import get_box, is_within
from services.redaction.readers.recognition.background import paper_of

_SCALE = 2  # pixels to the point: at one, neighbouring letters and lines run together
_WRITING = frozenset((SpotKind.UNREAD, SpotKind.SIGNATURE, SpotKind.HANDWRITING, SpotKind.TEXT))
_PICTURES = frozenset((SpotKind.PICTURE, SpotKind.LOGO))
_SCANNED_INK, _TYPED_INK = 40, 8  # shades below the paper; a copy of a scan keeps nothing paler
_RULE, _THICK = 24, 2  # pixels to either side: a rule is longer than the first, and thinner
_EDGE = 0.75  # points round a word: its soft edge, and the rounding of a cover
_GRAZE = 2.0  # points: a region that reaches no further into a line hides none of it
_AROUND = 16.0  # points round a region in which strokes are followed
_TALLEST = 1.6  # of the page's usual word: anything higher may be a signature that was read
_REACH = 1.5  # of a word's height: so far above and below it, the rest of a stroke is looked for
_MOST_ON_WORD = 0.3  # of the other ink there
_MOST_OF_WORD = 0.2  # of the word's area
_LONG_LINE = 4  # words in a region: of so many, those at the ends may stay covered alone
_MOST_LEFT = 0.1  # of a region's ink, in scraps
_SCRAP = 4.0  # points: no letter is so low or so narrow
_MOST_PIECES = 4  # each is a question for the officer
_MOST_PIXELS = 16_000_000


class PrintBeside:
    """The print of one page, which its regions leave out.

    ``draw`` gives the upright page of ``size`` points at some resolution, without any typed words.
    It is called only if a region meets print. What was recognised in one of the file's own
    ``images`` is part of that picture.
    """

    def __init__(
        self,
        words: Sequence[RawWord],
        size: tuple[float, float],
        draw: Callable[[float], Image.Image],
        images: Sequence[Box] = (),
    ) -> None:
        self._words, self._size, self._draw, self._images = words, size, draw, images

    def cut_back(self, region: Found) -> list[Found]:
        """Return the pieces that cover a region without the print beside it, or the region whole.

        A face and a code are never cut, and nor is a region of which nothing would be left.
        """
        box, kind = region
        is_too_large = self._size[0] * self._size[1] * _SCALE**2 > _MOST_PIXELS
        if kind not in _WRITING | _PICTURES or is_too_large:
            return [region]
        lines = [line for line in self._lines if _is_beside(line, region)]
        if not lines:
            return [region]
        ink = _OtherInk(self._ink, box, [word for line in lines for word in line])
        spared = [run for line in lines for run in _list_clear_runs(line, box, ink)]
        if not any(_meets(_grow(run, -_GRAZE), box) for run in spared):
            return [region]
        pieces = _cover_rest(box, spared, ink)
        if not 0 < len(pieces) <= _MOST_PIECES or not ink.is_held(box, pieces):
            return [region]
        return [(piece, kind) for piece in pieces]

    def cut_back_word(self, word: RawWord) -> RawWord:
        """Return a word of handwriting with a box that leaves out the print, if one box can.

        The box round slanted writing holds much else, which would go when the word is taken out.
        """
        if not (word.handwritten or word.unread):
            return word
        pieces = self.cut_back((get_box(word), SpotKind.HANDWRITING))
        if len(pieces) > 1:
            return word
        (x0, y0, x1, y1), _ = pieces[0]
        return replace(word, x0=x0, y0=y0, x1=x1, y1=y1)

    @cached_property
    def _lines(self) -> list[list[RawWord]]:
        """The runs of surely read print, each on one line and without a wide gap."""
        sure = [word for word in self._words if _is_print(word) and not word.doubtful]
        if not sure:
            return []
        tallest = _TALLEST * median(word.y1 - word.y0 for word in sure)

        def may_be_spared(word: RawWord) -> bool:
            if not word.recognised:
                return _is_print(word)
            return _is_print(word) and not is_within(get_box(word), self._images)

        def doubt_if_tall(word: RawWord) -> RawWord:
            is_tall = word.recognised and word.y1 - word.y0 > tallest
            return replace(word, doubtful=True) if is_tall else word

        runs: list[list[RawWord]] = []
        for line in group_words(self._words):
            for segment in Line(line).segments():
                for is_printed, words in groupby(segment, may_be_spared):
                    if is_printed:
                        runs += _split_at_doubts(list(map(doubt_if_tall, words)))
        return runs

    @cached_property
    def _ink(self) -> Image.Image:
        """White where the page is darker than its paper, in any colour."""
        red, green, blue = self._draw(72 * _SCALE).convert("RGB").split()
        darkest = ImageChops.darker(red, ImageChops.darker(green, blue))
        is_typed = any(not word.recognised for line in self._lines for word in line)
        return below(darkest, paper_of(darkest) - (_TYPED_INK if is_typed else _SCANNED_INK))


class _OtherInk:
    """The ink in and round a region that is neither a rule nor a free letter of some words."""

    def __init__(self, page_ink: Image.Image, box: Box, words: Sequence[RawWord]) -> None:
        self._window = _to_pixels(_grow(around([box, *map(get_box, words)]), _AROUND))
        self._mask = _erase_rules(page_ink.crop(self._window))
        self._words = words
        # Typed words are not drawn, so all ink in their boxes is another's.
        drawn = [self._place(_grow(get_box(word), _EDGE)) for word in words if word.recognised]
        letters = [part for part in find_components(self._mask) if is_within(part.box, drawn, 0)]
        for letter in letters:
            self._mask.paste(0, letter.box, draw_runs(letter.runs, letter.box))
        columns = sum(letter.box[2] - letter.box[0] for letter in letters)
        self._print_per_column = sum(letter.count for letter in letters) / max(columns, 1)

    def is_clear(self, word: RawWord) -> bool:
        """Return whether no more than the ends of other strokes lie on a word."""
        height = word.y1 - word.y0
        on_word = self._count_on_word(word)
        if on_word > _MOST_OF_WORD * (word.x1 - word.x0) * height * _SCALE**2:
            return False
        reach = _REACH * height
        surroundings = (word.x0 - height, word.y0 - reach, word.x1 + height, word.y1 + reach)
        off_print = self._cut(surroundings, self._off_print).histogram()[255]
        return on_word <= _MOST_ON_WORD * (on_word + off_print)

    def is_held(self, box: Box, pieces: Sequence[Box]) -> bool:
        """Return whether some pieces hold nearly all of a box's ink that lies on no word."""
        rest = self._off_print.copy()
        for piece in pieces:
            rest.paste(0, self._place(piece))
        whole = self._cut(box, self._off_print).histogram()[255]
        return self._cut(box, rest).histogram()[255] <= _MOST_LEFT * whole

    def find_bounds(self, box: Box) -> Box | None:
        """Return the box round the ink within another, or None if there is none."""
        bounds = self._cut(box, self._mask).getbbox()
        if bounds is None:
            return None
        left, top, _, _ = _to_pixels(box)
        x0, y0, x1, y1 = bounds
        return (left + x0) / _SCALE, (top + y0) / _SCALE, (left + x1) / _SCALE, (top + y1) / _SCALE

    @cached_property
    def _off_print(self) -> Image.Image:
        mask = self._mask.copy()
        for word in self._words:
            mask.paste(0, self._place(get_box(word)))
        return mask

    def _count_on_word(self, word: RawWord) -> float:
        """Count the pixels on a word, less those of the letters that a stroke has joined."""
        on_word = self._cut(get_box(word), self._mask)
        inked_columns, _ = on_word.getprojection()
        of_letters = self._print_per_column * sum(inked_columns) if word.recognised else 0
        return max(on_word.histogram()[255] - of_letters, 0)

    def _cut(self, box: Box, mask: Image.Image) -> Image.Image:
        return mask.crop(self._place(box))

    def _place(self, box: Box) -> tuple[int, int, int, int]:
        left, top, _, _ = self._window
        x0, y0, x1, y1 = _to_pixels(box)
        return x0 - left, y0 - top, x1 - left, y1 - top


def _is_print(word: RawWord) -> bool:
    """Return whether a word is the sender's own level print, and was read."""
    is_level = not word.turned and not word.way
    return is_level and bool(word.text) and not (word.handwritten or word.unread or word.note)


def _split_at_doubts(words: list[RawWord]) -> Iterator[list[RawWord]]:
    """Yield the runs of sure words. One doubtful word between two sure ones belongs to them.

    A stroke that ends in a word makes it doubtful, and that word may be "not".
    """
    run: list[RawWord] = []
    for word, following in zip(words, [*words[1:], None], strict=True):
        if not word.doubtful:
            run.append(word)
        elif run and following and not following.doubtful:
            # Its box has grown with the stroke, so it takes the height of its line.
            _, top, _, bottom = around(get_box(other) for other in words if not other.doubtful)
            run.append(replace(word, y0=max(word.y0, top), y1=min(word.y1, bottom)))
        elif run:
            yield run
            run = []
    if run:
        yield run


def _is_beside(line: Sequence[RawWord], region: Found) -> bool:
    """Return whether a run of print meets a region without being part of it.

    Words inside a picture belong to it. One word alone in writing may be a part that was read.
    """
    box, kind = region
    line_box = around(map(get_box, line))
    if not _meets(line_box, box):
        return False
    if kind in _WRITING and len(line) > 1:
        return True
    return any(not _meets(_find_middle(word), box) for word in line)


def _list_clear_runs(line: Sequence[RawWord], box: Box, ink: _OtherInk) -> list[Box]:
    """Return a box round each run of a line's words on which nothing else could be read.

    There is none if writing runs along the line: its letters would show between the pieces.
    Nor is one word covered alone amid a line, which might then seem to say the opposite.
    """
    met = [word for word in line if _meets(get_box(word), box)]
    crossed = [word for word in met if not ink.is_clear(word)]
    may_stay_covered = (line[0], line[-1]) if len(met) >= _LONG_LINE else ()
    if any(word not in may_stay_covered for word in crossed):
        return []
    return [
        _grow(around(map(get_box, words)), _EDGE)
        for is_clear, words in groupby(line, lambda word: word not in crossed)
        if is_clear
    ]


def _cover_rest(box: Box, spared: Sequence[Box], ink: _OtherInk) -> list[Box]:
    """Return few boxes that hold a region's other ink and meet nothing that is spared."""
    pieces = []
    for part in _subtract(box, spared):
        bounds = ink.find_bounds(part)
        if bounds is not None:
            pieces.append(_intersect(_grow(bounds, 2 * _EDGE), part))
    pieces = _join(pieces, spared)
    return [(x0, y0, x1, y1) for x0, y0, x1, y1 in pieces if min(x1 - x0, y1 - y0) > _SCRAP]


def _subtract(box: Box, holes: Sequence[Box]) -> Iterator[Box]:
    """Yield the rest of a box, band by band from the top."""
    left, top, right, bottom = box
    inside = sorted(_intersect(hole, box) for hole in holes if _meets(hole, box))
    levels = {top, bottom, *(hole[1] for hole in inside), *(hole[3] for hole in inside)}
    for band_top, band_bottom in pairwise(sorted(levels)):
        start = left
        for x0, y0, x1, y1 in inside:
            if y0 < band_bottom and band_top < y1:
                if start < x0:
                    yield start, band_top, x0, band_bottom
                start = max(start, x1)
        if start < right:
            yield start, band_top, right, band_bottom


def _join(pieces: list[Box], spared: Sequence[Box]) -> list[Box]:
    """Join each piece to the first before it with which it still meets nothing that is spared."""
    joined: list[Box] = []
    for piece in sorted(pieces, key=_measure_area, reverse=True):
        for index, earlier in enumerate(joined):
            both = around([earlier, piece])
            if not any(_meets(both, run) for run in spared):
                joined[index] = both
                break
        else:
            joined.append(piece)
    return joined


def _erase_rules(ink: Image.Image) -> Image.Image:
    """Return ink without the lines of a form, which join all that is written on them."""
    rules = ImageChops.lighter(opened(ink, (_RULE, 0)), opened(ink, (0, _RULE)))
    return ImageChops.subtract(ink, ImageChops.subtract(rules, opened(ink, (_THICK, _THICK))))


def _find_middle(word: RawWord) -> Box:
    x, y = (word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2
    return x, y, x, y


def _measure_area(box: Box) -> float:
    return (box[2] - box[0]) * (box[3] - box[1])


def _meets(box: Box, other: Box) -> bool:
    return box[0] < other[2] and other[0] < box[2] and box[1] < other[3] and other[1] < box[3]


def _intersect(box: Box, other: Box) -> Box:
    left, top = max(box[0], other[0]), max(box[1], other[1])
    return left, top, min(box[2], other[2]), min(box[3], other[3])


def _grow(box: Box, margin: float) -> Box:
    return box[0] - margin, box[1] - margin, box[2] + margin, box[3] + margin


def _to_pixels(box: Box) -> tuple[int, int, int, int]:
    x0, y0, x1, y1 = (edge * _SCALE for edge in box)
    return math.floor(x0), math.floor(y0), math.ceil(x1), math.ceil(y1)

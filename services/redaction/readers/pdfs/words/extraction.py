"""The words of one PDF page with their boxes, and what about them is not meant to be seen."""

import ctypes
import math
import re
import struct
import sys
from bisect import bisect_left
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from itertools import repeat
from types import MappingProxyType
from typing import Any, NamedTuple

import pypdfium2.raw as pdfium

from services.redaction.readers.base.assemble import clean
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.base.right_to_left import runs_leftward, spelled
from services.redaction.readers.pdfs.pdf_calls import bare
from services.redaction.readers.pdfs.pdf_file import text_boxes
from services.redaction.readers.pdfs.words.clips import SLACK, Clips, part_cells
from services.redaction.readers.pdfs.words.ligatures import Drawn, find_suspects
from services.redaction.readers.pdfs.words.rotated_text import (
    Crumb,
    quarters_askew,
    way_of,
    with_doubles,
    with_slanted,
)
from services.redaction.readers.pdfs.words.signs import (
    POWER_RISE,
    is_typed_word,
    signs_in_pdf,
    with_powers,
)
from shared.office.symbol_fonts import JOINED, settled

_INVISIBLE_MODES = frozenset((3, 7))
_FILLED = frozenset((0, 2))
_DARK = 160
_CHROMA = 48  # levels between red, green and blue from which print is seen to have a colour
_NEARLY_WHITE = 245
_FAINT, _OPAQUE = 10, 255  # a watermark of a twentieth can be read
_TINY = 2.5
_UNREADABLE = 1.2  # points
_OTHER_SIZE = 3.0  # times as large; small capitals and raised letters differ far less
_TALL = 4.0
_SHORT, _BELOW, _ABOVE = 0.85, 0.22, 0.75
_BOLD = 600
_BOLD_NAME = re.compile("bold|[-,](?:black|heavy)", re.IGNORECASE)  # where no weight is told
_SCALE = 100
_HYPHEN = "\x02"
_ALSO_LETTERS = (
    "\u014c\u01a9"  # in Calibri the joined letters "ft" and "tt", unless they are themselves
)
_KNOWN_LIGATURE = re.compile(f"[{''.join(map(chr, JOINED))}]")
_WORD = re.compile("[^\\s\0\x02]+\x02?|\x02")
_TEN_APART = re.compile(r"10\s*[-\u2212\u2013]?\d")
_LINE = re.compile("[^\r\n]+")
_SURROGATE = re.compile("[\ud800-\udfff]")
_WIDEST_LETTER = 1.5
_SMALL, _RAISED = 0.8, 0.1
_LONGEST_NAME = 256
_PRIVATE_USE = frozenset(map(chr, range(0xE000, 0xF900)))
_LEVEL = 0.001
_NONE: frozenset[str] = frozenset()
_AT_ONCE = 512
MAX_CHARS = 500_000

Box = tuple[float, float, float, float]


@dataclass(slots=True)
class PageText:
    """Visible words, hidden words, warning codes and fonts of one page.

    A font is known by its address, which is its own as long as a page that uses it is open.
    ``plain``: all text is solid, dark and whole, so that only something above it can hide it.
    ``askew``: the quarter turns that would set most of it upright. ``translucent``: the paper shows
    through some of it. ``walls`` stand between cells that cut their text off. ``font_of`` gives
    the font of each text object. ``suspects`` are glyphs among which some may be ligatures.
    ``coloured`` are the text objects that are neither black, grey nor white.
    """

    words: list[RawWord] = field(default_factory=list)
    hidden: list[RawWord] = field(default_factory=list)
    warnings: set[str] = field(default_factory=set)
    fonts: set[int] = field(default_factory=set)
    plain: bool = True
    askew: int = 0
    translucent: bool = False
    walls: list[Box] = field(default_factory=list)
    font_of: dict[int, int] = field(default_factory=dict)
    suspects: list[Drawn] = field(default_factory=list)
    coloured: set[int] = field(default_factory=set)


class _Style(NamedTuple):
    """What holds for every letter of one text object, which is known by its address, in ``items``.

    ``low`` and ``high`` say how far its line reaches where it runs level; else they are equal.
    ``signs`` are letters that show something else than they say. ``way`` is its direction where
    that is not level. ``moved`` is its box where pdfium tells wrong ones for its letters. ``edge``
    is where it is cut off at the right. ``points`` is its type size on the page.
    """

    items: frozenset[int]
    font: int
    hidden: bool
    size: float
    bold: bool
    low: float = 0.0
    high: float = 0.0
    signs: Mapping[int, str] = MappingProxyType({})
    way: int = 0
    moved: Box | None = None
    edge: float = math.inf
    points: float = math.inf


_Stretch = tuple[str, int, int, float, float, float, float]
"""Letters, where they begin, how many boxes they have, and the first one's edges."""


class _Stretches(NamedTuple):
    """Stretches of a page's letters by columns: what ``_Stretch`` is, for each."""

    letters: list[str]
    starts: list[int]
    parts: list[int]
    left: list[float]
    top: list[float]
    right: list[float]
    bottom: list[float]

    def between(self, first: int, last: int) -> _Stretches:
        """Some of them, by their places in the columns."""
        return _Stretches._make([column[first:last] for column in self])


class ViewMatrix:
    """From a page's own coordinates to points from the top left of the page as it is seen."""

    def __init__(self, page: Any) -> None:
        self.width, self.height = page.get_size()
        origin = self._seen(page, 0.0, 0.0)
        along, up = self._seen(page, 1000.0, 0.0), self._seen(page, 0.0, 1000.0)
        self.across = ((along[0] - origin[0]) / 1000, (up[0] - origin[0]) / 1000, origin[0])
        self.down = ((along[1] - origin[1]) / 1000, (up[1] - origin[1]) / 1000, origin[1])

    @property
    def upright(self) -> bool:
        """Whether the page is seen as it is written: not turned, not mirrored."""
        return self.across[0] > 0 > self.down[1] and self.across[1] == self.down[0] == 0

    def _seen(self, page: Any, x: float, y: float) -> tuple[float, float]:
        across, down = ctypes.c_int(), ctypes.c_int()
        size = (round(self.width * _SCALE), round(self.height * _SCALE))
        pdfium.FPDF_PageToDevice(
            page, 0, 0, *size, 0, x, y, ctypes.byref(across), ctypes.byref(down)
        )
        return across.value / _SCALE, down.value / _SCALE

    def way(self, along: float, up: float) -> int:
        """The seen direction of a step in page coordinates."""
        (a, b, _), (c, d, _) = self.across, self.down
        return way_of(a * along + b * up, c * along + d * up)

    def box(self, left: float, bottom: float, right: float, top: float) -> Box:
        """The seen box (x0, y0, x1, y1) of a box in page coordinates."""
        along, up, start = self.across
        x0, x1 = along * left + up * bottom + start, along * right + up * top + start
        along, up, start = self.down
        y0, y1 = along * left + up * bottom + start, along * right + up * top + start
        if x0 > x1:
            x0, x1 = x1, x0
        return (x0, y0, x1, y1) if y0 <= y1 else (x0, y1, x1, y0)


_text_object = bare(pdfium.FPDFText_GetTextObject, ctypes.c_void_p)
_count_rects = bare(pdfium.FPDFText_CountRects)
_char_box = bare(pdfium.FPDFText_GetCharBox)
_get_rect = bare(pdfium.FPDFText_GetRect)
_unicode = bare(pdfium.FPDFText_GetUnicode, ctypes.c_uint)
_font_size = bare(pdfium.FPDFText_GetFontSize, ctypes.c_double)
_font_weight = bare(pdfium.FPDFText_GetFontWeight)
_char_angle = bare(pdfium.FPDFText_GetCharAngle, ctypes.c_float)
_char_matrix = bare(pdfium.FPDFText_GetMatrix)
_object_matrix = bare(pdfium.FPDFPageObj_GetMatrix)
_loose_box = bare(pdfium.FPDFText_GetLooseCharBox)
_font_of = bare(pdfium.FPDFTextObj_GetFont, ctypes.c_void_p)
_render_mode = bare(pdfium.FPDFTextObj_GetTextRenderMode)
_has_transparency = bare(pdfium.FPDFPageObj_HasTransparency)
_fill_color = bare(pdfium.FPDFPageObj_GetFillColor)

_four_edges = struct.Struct("4d").unpack_from
_four_shades = struct.Struct("4I").unpack_from
_four_sides = struct.Struct("4f").unpack_from


@cache
def _room() -> tuple[Any, list[list[Any]]]:
    """Room for the edges of many boxes and a reference to each, made once for all pages."""
    room = (ctypes.c_double * (4 * _AT_ONCE))()
    sides = [range(8 * side, ctypes.sizeof(room), 32) for side in range(4)]
    return room, [[ctypes.byref(room, place) for place in side] for side in sides]


def read_words(page: Any, view: ViewMatrix, shared: Collection[str] = ()) -> PageText:
    """All words of a page in the order they are drawn; ``shared`` as for ``find_suspects``."""
    text_page = page.get_textpage()
    try:
        return _Reader(text_page.raw, view).read(page, shared)
    finally:
        text_page.close()


class _Extent:
    """The smallest box around what was added, in the page's own coordinates."""

    __slots__ = ("bottom", "left", "right", "top")

    def __init__(self) -> None:
        self.left = self.bottom = math.inf
        self.right = self.top = -math.inf

    def add(self, left: float, bottom: float, right: float, top: float) -> None:
        """Grow to hold one more box."""
        self.left = min(self.left, left)
        self.bottom = min(self.bottom, bottom)
        self.right = max(self.right, right)
        self.top = max(self.top, top)


class _Reader:
    """The words of one page: whole words at a time, letter by letter only where styles mix."""

    def __init__(self, text_page: Any, view: ViewMatrix) -> None:
        self._page = text_page
        self._handle = ctypes.c_void_p(ctypes.addressof(text_page.contents))
        self._view = view
        self._found = PageText()
        self._both_ways = False  # of the line that is being read
        self._crumbs: list[Crumb] = []
        self._hidden_crumbs: list[Crumb] = []
        self._styles: dict[int, _Style] = {}
        self._style_at: dict[int, _Style] = {}
        self._known: dict[int, set[str]] = {}
        self._clips = Clips()
        self._unknown: set[tuple[int, str]] = set()
        self._by_name: dict[int, tuple[bool, Mapping[int, str]]] = {}
        self._edges = (ctypes.c_double * 4)()
        self._edge_places = [ctypes.byref(self._edges, 8 * at) for at in range(4)]
        self._loose = pdfium.FS_RECTF()
        self._loose_place = ctypes.byref(self._loose)
        self._matrix = pdfium.FS_MATRIX()
        self._matrix_place = ctypes.byref(self._matrix)
        self._own = pdfium.FS_MATRIX()
        self._own_place = ctypes.byref(self._own)
        self._shades = (ctypes.c_uint * 4)()
        self._shade_places = [ctypes.byref(self._shades, 4 * at) for at in range(4)]

    def read(self, page: Any, shared: Collection[str]) -> PageText:
        """All words of the page."""
        letters = self._letters(min(pdfium.FPDFText_CountChars(self._page), MAX_CHARS))
        solid = "".join(letters.split()).replace(_HYPHEN, "")
        unclean = clean(solid) != solid
        lines, words = self._stretches(_LINE, letters), self._stretches(_WORD, letters)
        first = 0
        for line in zip(*lines, strict=True):
            last = bisect_left(words.starts, line[1] + len(line[0]), first)
            inside = words.between(first, last)
            self._both_ways, before = runs_leftward(line[0]), len(self._found.words)
            if unclean or self._both_ways or not self._line(line, inside):
                for word in zip(*inside, strict=True):
                    self._take(word, unclean=unclean or self._both_ways)
            if line[0][-1] == " " and len(self._found.words) > before:
                end = line[1] + len(line[0]) - 1
                self._found.words[-1].spaced = not pdfium.FPDFText_IsGenerated(self._page, end)
            first = last
        found = self._found
        found.suspects = find_suspects(_KNOWN_LIGATURE.sub("t", letters), shared, self._measure)
        if self._crumbs:
            self._crumbs = with_doubles(self._crumbs, text_boxes(page, self._view.box))
        found.askew = quarters_askew(found.words, self._crumbs)
        found.words = with_slanted(found.words, self._crumbs)
        if _TEN_APART.search(letters):
            found.words = with_powers(found.words)
        found.hidden = with_slanted(found.hidden, self._hidden_crumbs)
        if self._view.upright and len({style.edge for style in self._styles.values()}) > 1:
            scale, _, shift = self._view.across
            edges = {item: scale * style.edge + shift for item, style in self._styles.items()}
            found.walls = part_cells(found.words, edges)
        return found

    def _measure(self, index: int) -> Drawn:
        """What is drawn for the letter at an index."""
        style, matrix = self._style(index), self._matrix
        _char_box(self._handle, index, *self._edge_places)
        left, right, bottom, top = _four_edges(self._edges)
        _char_matrix(self._handle, index, self._matrix_place)
        ink = (right - left, top - bottom)[:: -1 if abs(matrix.b) > abs(matrix.a) else 1]
        em = abs(style.size) * math.hypot(matrix.c, matrix.d) or math.inf
        wide, high = (round(1000 * side / em) if math.isfinite(side / em) else 0 for side in ink)
        sign = chr(min(_unicode(self._handle, index), sys.maxunicode))
        box = self._view.box(*style.moved or (left, bottom, right, top))
        return Drawn((sign, wide, high), box, min(style.items, default=0))

    def _stretches(self, pattern: re.Pattern[str], letters: str) -> _Stretches:
        """Every stretch that matches, with its box; no line of Python runs for each.

        ``zip`` asks how many boxes a stretch has and then for the first one's edges, which pdfium
        keeps only until it is asked about the next stretch.
        """
        found = pattern.findall(letters)
        starts = [match.start() for match in pattern.finditer(letters)]
        room, places = _room()
        parts: list[int] = []
        edges: list[list[float]] = [[], [], [], []]
        for first in range(0, len(found), _AT_ONCE):
            sizes = list(map(len, found[first : first + _AT_ONCE]))
            counts = map(_count_rects, repeat(self._handle), starts[first:], sizes)
            boxes = map(_get_rect, repeat(self._handle), repeat(0), *places)
            parts += [count for count, _ in zip(counts, boxes, strict=False)]
            for side in range(4):
                edges[side] += room[side : 4 * len(sizes) : 4]
        return _Stretches(found, starts, parts, *edges)

    def _line(self, line: _Stretch, words: _Stretches) -> bool:
        """Take a level line in one style at once; False when it has to go word by word."""
        letters, start, parts, left, top, right, bottom = line
        if parts != 1:
            return False
        style = self._style(start)
        box = self._view.box(left, min(style.low, bottom), right, max(style.high, top))
        height = box[3] - box[1]
        level = style.low < style.high and self._view.upright and height >= _TINY
        if style.hidden or not level or not self._inside(box):
            return False
        if not self._has_meaning(letters, style, start):
            return False
        _, y0, _, y1 = box
        scale, _, shift = self._view.across
        widest = _WIDEST_LETTER * max(top - bottom, style.size, 1.0)
        append, bold, items = self._found.words.append, style.bold, style.items
        for text, first, left, right in zip(
            words.letters, words.starts, words.left, words.right, strict=True
        ):
            if not _TINY <= right - left <= widest * len(text):
                self._by_letter(text, first)
                continue
            word = text if text[-1] != _HYPHEN else text[:-1] + "-"
            x0, x1 = scale * left + shift, scale * right + shift
            append(RawWord(word, x0, y0, x1, y1, height, bold, items))
        return True

    def _inside(self, box: Box) -> bool:
        x0, y0, x1, y1 = box
        return x0 >= 0 and y0 >= 0 and x1 <= self._view.width and y1 <= self._view.height

    def _letters(self, count: int) -> str:
        """One character for every place on the page; in one go where that is exact."""
        units = (ctypes.c_ushort * (count + 1))()
        got = pdfium.FPDFText_GetText(self._page, 0, count, units)
        text = bytes(units)[: 2 * count].decode("utf-16-le", "surrogatepass")
        exact = got == count + 1 and len(text) == count  # an emoji takes two places
        if exact and "\ufffe" not in text and not _SURROGATE.search(text):
            return text
        codes = [_unicode(self._handle, index) for index in range(count)]
        return "".join(chr(code) if code <= sys.maxunicode else "\ufffd" for code in codes)

    def _take(self, word: _Stretch, *, unclean: bool) -> None:
        """One stretch without white space: mostly one word in one style."""
        letters, first, parts, left, top, right, bottom = word
        if parts != 1:
            self._by_letter(letters, first)
            return
        style = self._style(first)
        wide = right - left > _WIDEST_LETTER * len(letters) * max(top - bottom, style.size, 1.0)
        if wide or style.high <= style.low or right - left < _TINY:
            self._by_letter(letters, first)
            return
        box = self._view.box(left, min(style.low, bottom), right, max(style.high, top))
        height = box[3] - box[1]
        known = self._known.get(style.font, _NONE)
        usual = not unclean and not self._unknown and known.issuperset(letters)
        if usual and not style.hidden and height >= _TINY and self._inside(box):
            text = letters if letters[-1] != _HYPHEN else letters[:-1] + "-"
            self._found.words.append(RawWord(text, *box, height, style.bold, style.items))
        else:
            self._add(self._shown(letters, first), style, box, first, unclean=unclean)

    def _by_letter(self, letters: str, first: int) -> None:
        """A stretch of several text objects, cut where the style, size or place changes."""
        begin, ink, before = first, _Extent(), self._style(first)
        sizes: list[float] = []  # of the letters and figures since the last cut
        styles = map(self._style, range(first, first + len(letters)))
        is_glued = any(style.points >= _UNREADABLE for style in styles)  # to readable letters
        for index in range(first, first + len(letters)):
            style = self._style(index)
            _char_box(self._handle, index, *self._edge_places)
            left, right, bottom, top = _four_edges(self._edges)
            if style.moved:
                left, bottom, right, top = style.moved
            if style.way or before.way:
                apart = style is not before
            else:
                apart = style.hidden != before.hidden or _is_apart(ink, left, bottom)
                apart |= style.edge > before.edge and left >= before.edge - SLACK  # the next cell
            raised = style is not before and _is_note_mark(letters[index - first], style, before)
            # A power of ten is a word of its own, of any size, until `with_powers` joins it again.
            raised |= letters.endswith("10", 0, index - first) and _is_above(style, before)
            raised |= letters.endswith("10", 0, begin - first) and _is_above(before, style)
            # Some fonts tell no true size, so a letter is at least as large as its ink.
            size = max(style.points, top - bottom, right - left)
            is_letter = letters[index - first].isalnum()
            if is_letter and sizes and style is not before:
                apart |= _is_other_size(sizes, size)
            if index > begin and (apart or raised):
                self._end(
                    letters[begin - first : index - first], before, ink, begin, is_glued=is_glued
                )
                begin, ink, before, sizes = index, _Extent(), style, []
            if is_letter:
                sizes.append(size)
            if right > left or top > bottom:
                ink.add(left, bottom, right, top)
        self._end(letters[begin - first :], before, ink, begin, is_glued=is_glued)

    def _end(
        self, letters: str, style: _Style, ink: _Extent, first: int, *, is_glued: bool
    ) -> None:
        places = range(first, first + len(letters))
        box = self._word_box(ink, style.size, places)
        items = frozenset[int]().union(*(self._style(index).items for index in places))
        style = style._replace(items=items)
        # Word leaves such codes before its headings. Other small print must keep its place on the
        # page, where a label can cover it.
        if is_glued and _is_unreadable(style, box):
            self._found.warnings.add("tiny-text")
            style = style._replace(hidden=True)
        self._add(self._shown(letters, first), style, box, first, unclean=True)

    def _add(self, letters: str, style: _Style, box: Box, first: int, *, unclean: bool) -> None:
        text = letters.replace(_HYPHEN, "-")
        if unclean:
            paired = text.encode("utf-16", "surrogatepass").decode("utf-16", "ignore")
            text = "".join(clean(paired).split())
        if text:
            hidden = style.hidden or self._is_out_of_sight(box)
            height = (box[3] - box[1]) or style.size
            word = RawWord(text, *box, height, style.bold, style.items)
            words = self._found.hidden if hidden else self._found.words
            if style.way:
                crumb = self._crumb(word, style, first, len(words))
                (self._hidden_crumbs if hidden else self._crumbs).append(crumb)
            else:
                words.append(word)

    def _crumb(self, word: RawWord, style: _Style, first: int, at: int) -> Crumb:
        _char_matrix(self._handle, first, self._matrix_place)
        m = self._matrix
        x, y = (m.e, m.f) if style.moved else self._origin(first)
        word.size = abs(style.size) * math.hypot(m.c, m.d) or word.size
        return Crumb(word, style.way, self._view.box(x, y, x, y)[:2], at)

    def _origin(self, index: int) -> tuple[float, float]:
        x, y = ctypes.c_double(), ctypes.c_double()
        pdfium.FPDFText_GetCharOrigin(self._page, index, ctypes.byref(x), ctypes.byref(y))
        return x.value, y.value

    def _shown(self, letters: str, first: int) -> str:
        """What the letters show; a person is told of those that nobody can make sense of."""
        styles = map(self._style, range(first, first + len(letters)))
        if self._style(first).signs and is_typed_word(letters, (one.signs for one in styles)):
            return letters
        shown, unknown, within = [], 0, False
        for at, letter in enumerate(letters):
            style = self._style(first + at)
            sign = style.signs.get(ord(letter), JOINED.get(ord(letter)))
            if letter in _ALSO_LETTERS and not _may_go_on_joined(letters[max(at - 2, 0) : at]):
                sign = letter
            if sign is None and not self._has_meaning(letter, style, first + at):
                unknown += 1
                within |= letter not in _PRIVATE_USE and letters[at - 1 : at].isalpha()
                within |= bool(style.way)  # such letters may come one by one
            shown.append(letter if sign is None else sign)
        if unknown > 1 or within:  # a single one is a bullet from a symbol font
            self._found.warnings.add("letters-without-meaning")
        if self._both_ways and not self._style(first).way:
            return settled(spelled(shown, [self._middle(first + at) for at in range(len(shown))]))
        return settled("".join(shown))

    def _middle(self, index: int) -> float:
        _char_box(self._handle, index, *self._edge_places)
        left, right, bottom, top = _four_edges(self._edges)
        x0, _, x1, _ = self._view.box(*self._style(index).moved or (left, bottom, right, top))
        return (x0 + x1) / 2

    def _has_meaning(self, letters: str, style: _Style, first: int) -> bool:
        """Whether the font says what its letters are; each letter of a font is asked for once."""
        font = style.font
        known = self._known.setdefault(font, set(" "))
        if not known.issuperset(letters):
            for at, letter in enumerate(letters):
                if letter not in known:
                    known.add(letter)
                    lacks = pdfium.FPDFText_HasUnicodeMapError(self._page, first + at) == 1
                    other = ord(letter) in style.signs or ord(letter) in JOINED
                    if lacks or other or letter in _PRIVATE_USE:
                        self._unknown.add((font, letter))
        return not self._unknown or not any((font, letter) in self._unknown for letter in letters)

    def _word_box(self, ink: _Extent, size: float, places: Iterable[int]) -> Box:
        """The word's ink and its place in the line, whichever reaches further."""
        line, loose, place, page = _Extent(), self._loose, self._loose_place, self._handle
        for index in places:
            if not self._style(index).moved and _loose_box(page, index, place):
                left, top, right, bottom = _four_sides(loose)
                line.add(left, bottom, right, top)
        has_ink = ink.right >= ink.left
        usual = max(size, 4.0, ink.top - ink.bottom)
        if not has_ink or line.top - line.bottom <= _TALL * usual:
            ink.add(line.left, line.bottom, line.right, line.top)
        if ink.right < ink.left:
            return (0.0, 0.0, 0.0, 0.0)
        return self._view.box(ink.left, ink.bottom, ink.right, ink.top)

    def _style(self, index: int) -> _Style:
        style = self._style_at.get(index)  # a word in pieces asks four times for each letter
        if style is None:
            address = _text_object(self._handle, index)
            if address not in self._styles:
                self._styles[address] = self._new_style(index, address)
            style = self._style_at[index] = self._styles[address]
        return style

    def _new_style(self, index: int, address: int | None) -> _Style:
        page = self._handle
        size = _font_size(page, index)
        bold = _font_weight(page, index) >= _BOLD
        if not address:
            return _Style(frozenset(), 0, hidden=False, size=size, bold=bold)
        item = ctypes.c_void_p(address)
        font = _font_of(item) or 0
        self._found.fonts.add(font)
        self._found.font_of[address] = font
        edge = self._clips.edge(item)
        if edge is not None or _has_transparency(item):
            self._found.plain = False
        _char_matrix(page, index, self._matrix_place)
        way = self._view.way(size * self._matrix.a, size * self._matrix.b)
        points = abs(size) * math.hypot(self._matrix.c, self._matrix.d)
        moved = self._moved(index, item)
        low, high = (0.0, 0.0) if way or moved else self._reach(index, size)
        named_bold, signs = self._told_by_name(font)
        hidden, bold = self._hides(item), bold or named_bold
        items, edge = frozenset((address,)), math.inf if edge is None else edge
        return _Style(items, font, hidden, size, bold, low, high, signs, way, moved, edge, points)

    def _moved(self, index: int, item: ctypes.c_void_p) -> Box | None:
        """The box on the page of an object whose letters are told in the coordinates of its form.

        pdfium does so where a file says what glyphs stand for, as browsers do of every "fi". The
        letter's matrix, which was just asked for, is the page's all the same.
        """
        there, own = self._matrix, self._own
        if not _object_matrix(item, self._own_place) or bytes(there) == bytes(own):
            return None
        scale = own.a * own.d - own.b * own.c
        if not scale or math.dist(self._origin(index), (own.e, own.f)) > _LEVEL:
            return None
        edges = [ctypes.c_float() for _ in range(4)]
        known = ctypes.cast(item, pdfium.FPDF_PAGEOBJECT)
        if not pdfium.FPDFPageObj_GetBounds(known, *map(ctypes.byref, edges)):
            return None
        corners = [(x.value - own.e, y.value - own.f) for x in edges[::2] for y in edges[1::2]]
        inner = [
            ((own.d * x - own.c * y) / scale, (own.a * y - own.b * x) / scale) for x, y in corners
        ]
        across = [there.a * x + there.c * y + there.e for x, y in inner]
        up = [there.b * x + there.d * y + there.f for x, y in inner]
        return min(across), min(up), max(across), max(up)

    def _told_by_name(self, font: int) -> tuple[bool, Mapping[int, str]]:
        """Whether a font is called bold, and the signs that it has in place of letters."""
        if font not in self._by_name:
            name, handle = (ctypes.c_char * _LONGEST_NAME)(), ctypes.c_void_p(font)
            if font:
                known = ctypes.cast(handle, pdfium.FPDF_FONT)
                pdfium.FPDFFont_GetBaseFontName(known, name, _LONGEST_NAME)
            called = name.value.decode("latin-1")
            self._by_name[font] = bool(_BOLD_NAME.search(called)), signs_in_pdf(called)
        return self._by_name[font]

    def _reach(self, index: int, size: float) -> tuple[float, float]:
        """How far down and up a level line reaches by its font; (0, 0) where that says nothing."""
        if abs(_char_angle(self._handle, index)) > _LEVEL:
            return 0.0, 0.0
        if not _loose_box(self._handle, index, self._loose_place):
            return 0.0, 0.0
        _, high, _, low = _four_sides(self._loose)
        sane = 0 < high - low <= _TALL * max(size, 4.0)
        return self._line_height(index, size, low, high) if sane else (0.0, 0.0)

    def _line_height(self, index: int, size: float, low: float, high: float) -> tuple[float, float]:
        """The loose box's reach; some fonts say it is one letter's ink, so the size is asked."""
        if not _char_matrix(self._handle, index, self._matrix_place):
            return low, high
        em = size * abs(self._matrix.d)
        if high - low >= _SHORT * em:
            return low, high
        across, base = ctypes.c_double(), ctypes.c_double()
        refs = ctypes.byref(across), ctypes.byref(base)
        if not pdfium.FPDFText_GetCharOrigin(self._page, index, *refs):
            return low, high
        return min(low, base.value - _BELOW * em), max(high, base.value + _ABOVE * em)

    def _hides(self, item: ctypes.c_void_p) -> bool:
        mode = _render_mode(item)
        if mode in _INVISIBLE_MODES:
            self._found.warnings.add("invisible-text")
            return True
        if not _fill_color(item, *self._shade_places):
            self._found.plain = False
            return False
        red, green, blue, alpha = _four_shades(self._shades)
        if mode not in _FILLED or red > _DARK or green > _DARK or blue > _DARK:
            self._found.plain = False
        if max(red, green, blue) - min(red, green, blue) > _CHROMA:
            self._found.coloured.add(item.value or 0)
        self._found.translucent |= alpha < _OPAQUE
        if alpha < _FAINT:
            self._found.warnings.add("invisible-text")
        elif min(red, green, blue) >= _NEARLY_WHITE:
            self._found.warnings.add("pale-text")  # on dark ground, or it is not seen at all
        return bool(alpha < _FAINT)

    def _is_out_of_sight(self, box: Box) -> bool:
        x0, y0, x1, y1 = box
        if x1 <= 0 or y1 <= 0 or x0 >= self._view.width or y0 >= self._view.height:
            self._found.warnings.add("text-off-page")
            return True
        across, down = x1 - x0, y1 - y0
        if 0 < max(across, down) < _TINY or 0 < min(across, down) < _TINY / 2:
            self._found.warnings.add("tiny-text")
        return False


def _is_above(style: _Style, other: _Style) -> bool:
    """Whether letters are raised so far above others that no uneven line explains it."""
    return other.low + POWER_RISE * (other.high - other.low) < style.low < other.high


def _is_note_mark(letter: str, style: _Style, before: _Style) -> bool:
    """Whether a figure is smaller than the word before it and raised: the number of a note."""
    tall, small = before.high - before.low, style.high - style.low
    raised = style.low > before.low + _RAISED * tall
    return raised and letter.isdigit() and 0 < small < _SMALL * tall


def _is_other_size(sizes: Sequence[float], size: float) -> bool:
    """Whether a letter is too large or too small to go on with a word whose letters have these."""
    is_after_drop_capital = len(sizes) == 1 and _TINY <= size < sizes[0]
    smaller, larger = sorted((sizes[-1], size))
    return larger >= _OTHER_SIZE * smaller and not is_after_drop_capital


def _is_unreadable(style: _Style, box: Box) -> bool:
    """Whether a word is in type that nobody can read, by its font's size and by its own box."""
    x0, y0, x1, y1 = box
    thickness = min(x1 - x0, y1 - y0) if style.way else y1 - y0
    return style.points < _UNREADABLE and 0 < thickness < 2 * _UNREADABLE


def _is_apart(ink: _Extent, left: float, bottom: float) -> bool:
    """Whether a letter stands clearly to the right of the word so far (another column)."""
    height = max(ink.top - ink.bottom, 1.0)
    return left - ink.right > _WIDEST_LETTER * height and abs(bottom - ink.bottom) < height


def _may_go_on_joined(before: str) -> bool:
    """Whether a word may go on with "ft" or "tt". None begins so, nor is one in capitals."""
    word = before.strip()
    in_capitals = len(word) > 1 and word.isalpha() and word.isupper()
    return word[-1:].isalpha() and not in_capitals

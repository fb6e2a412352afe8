"""Parts a typed page into its ground and the words that a copy can set as type; in the sandbox.

The caller names the words, as its reading has them. Text that is none of them, such as white or
covered words, is in neither part. What type cannot imitate stays in the ground: bullets, turned or
translucent words, and other scripts.

A sign stays there by its pixels where it stands clear of other glyphs, so that the words of its
string can still be set.

Every letter that is to be set is compared with the page's pixels. If one is partly hidden or is
another letter, or if the page shows anything that neither part has, the page is not parted.
"""

import ctypes
import json
from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from itertools import chain
from operator import sub
from typing import Any, NamedTuple

import numpy as np
import pypdfium2.raw as pdfium
from numpy.typing import ArrayLike
from PIL import Image

from services.redaction.domain.reading.typed_page import Decoration, Run
from services.redaction.imaging.font_subsets import can_set
from services.redaction.imaging.pixels import tinted
from services.redaction.readers.pdfs.pdf_file import (
    Box,
    draw,
    leave_out,
    list_addresses,
    open_page,
    open_pdf,
    text_boxes,
    usable_dpi,
)
from services.redaction.readers.pdfs.typed.decorations import (
    NotPlain,
    find_candidates,
    measure_decoration,
)
from services.redaction.readers.pdfs.typed.glyph_shapes import GlyphShapes, enlarge_glyph
from services.redaction.readers.pdfs.typed.glyphs import Glyph, PageGlyphs, spell
from services.redaction.readers.pdfs.typed.ink import (
    Boxes,
    Mask,
    Pixels,
    count_shared,
    have_ink,
    measure_depth,
)
from services.redaction.readers.pdfs.words.extraction import ViewMatrix
from shared.ports.program import Emit, ProgramSource
from shared.system.heap import reuse_large_blocks

_MOST_GLYPHS = 30_000  # of a page: each word is looked for among all of them
_WHITE = 255
_INK = 16  # levels by which a letter differs from its ground at least
_UNREADABLE = 2.4  # points: a lower string is hidden text to the reader, and a speck to the eye
_FRINGE = 2  # pixels by which a letter's soft edge reaches beyond its box
_LEAST_LOST = 4  # pixels: fewer make no full stop
_EDGE = 0.3  # of a glyph's box: the margin in which a whole glyph has ink on each side
_PALEST, _DEEPEST = 0.4, 1.3  # of the contrast that a word's colour has on its ground
_SHARED = 0.3  # of a glyph's box: neighbours in italics overlap less
_APART = 0.4  # ems between two letters of a word, as in the boxes of a form
_SAME_BASE = 0.1  # points
_FURTHER_TRIES = 3  # places at which a glyph is looked at again: a neighbour may cross the first


class _NotParted(Exception):
    """The page cannot be rebuilt from a ground and type. The argument says why."""


class _Word(NamedTuple):
    start: int
    text: str
    box: Box


def draw_grounds(
    source: ProgramSource, emit: Emit, dpi: int, pages: Sequence[int], ask: Callable[[bytes], bytes]
) -> None:
    """Emit each page's runs, then the size and pixels of its ground; last, the substitute faces.

    A ground that is the same as the last is not sent again.
    ``ask`` gives the quarter turns and the words of the page with a number.
    """
    reuse_large_blocks()
    document, shapes = open_pdf(source), GlyphShapes()
    last_sent = None
    for number in pages:
        asked = json.loads(ask(b"%d" % number))
        page = open_page(document, number - 1)
        page.set_rotation((page.get_rotation() + 90 * asked["turned"]) % 360)
        usable = usable_dpi(page.get_width(), page.get_height(), dpi)
        words = [_Word(start, text, tuple(box)) for start, text, box in asked["words"]]
        text_page = page.get_textpage()
        try:
            runs, ground = _PageParts(page, text_page, usable, shapes).part(words)
        except _NotParted as refusal:
            emit({"whole": str(refusal)})
        else:
            height, width, _ = ground.shape
            measures, pixels = {"dpi": usable, "width": width, "height": height}, _pack(ground)
            if (measures, pixels) == last_sent:
                emit({"runs": runs, "same_ground": True})
            else:
                emit({"runs": runs})
                emit({"rendered": {"number": number, **measures}})
                emit(pixels)
                last_sent = measures, pixels
        text_page.close()
        page.close()
    emit({"substitutes": shapes.list_substitutes()})


class _PageParts:
    """One page while it is parted. Only signs stay in the ground without their text objects."""

    def __init__(self, page: Any, text_page: Any, dpi: float, shapes: GlyphShapes) -> None:
        if text_page.count_chars() > _MOST_GLYPHS:
            raise _NotParted("too-many-letters")
        self._page, self._dpi, self._scale, self._shapes = page, dpi, dpi / 72, shapes
        self._view = ViewMatrix(page)
        self._glyphs = PageGlyphs(text_page.raw, self._view)
        self._text_objects = dict(text_boxes(page, self._view.box))
        self._in_ground: set[int] = set()
        self._signs_in_ground: list[Glyph] = []
        self._to_set: dict[int, list[Glyph]] = {}  # by the start of a word

    def part(self, words: Sequence[_Word]) -> tuple[list[list[Run]], Pixels]:
        """Return the runs of each word that is to be set, and the ground."""
        self._choose_words(words)
        if 2 * len(self._to_set) < len(words):
            raise _NotParted("few-words-can-be-set")

        left_out = self._list_left_out()
        whole = self._draw(())
        if left_out.issuperset(list_addresses(self._page)):
            # Every object of the page is left out, so nothing would be drawn on the white paper.
            bare = np.broadcast_to(np.full_like(whole[0], _WHITE), whole.shape)
        else:
            bare = self._draw(left_out)
        depth = measure_depth(whole, bare)
        letters, signs = _separate_signs(self._list_glyphs())
        if self._list_cut_off(letters, depth > _INK):
            raise _NotParted("letter-partly-hidden")
        self._keep_partly_hidden_signs(signs, depth, bare)
        self._require_same_colours(depth, bare)
        self._require_same_letters()
        self._keep_covered(depth.shape)
        self._keep_signs(depth)

        if self._list_left_out() != left_out:
            bare = self._draw(self._list_left_out())
        ground, decorations = self._lift_decorations(bare)
        ground = self._add_signs(ground, whole)
        runs = [
            list(self._make_runs(start, glyphs, decorations))
            for start, glyphs in self._to_set.items()
        ]
        return runs, ground

    def _choose_words(self, words: Sequence[_Word]) -> None:
        """Find the glyphs of each word, and leave those words in the ground that cannot be set."""
        taken: set[int] = set()
        others = []
        for word in words:
            within = self._glyphs.list_within(word.box)
            free = [glyph for glyph in within if glyph.look.is_plain and glyph.index not in taken]
            glyphs = spell(word.text, free) if can_set(word.text) else None
            if glyphs:
                self._to_set[word.start] = glyphs
                taken.update(glyph.index for glyph in glyphs)
            elif any(map(str.isalnum, word.text)) or not all(map(self._is_free_sign, within)):
                others += within
            else:
                self._signs_in_ground += within
        self._keep(glyph for glyph in others if glyph.index not in taken)

    def _is_free_sign(self, glyph: Glyph) -> bool:
        """Return whether a glyph is a sign whose pixels hold no edge of any other glyph."""
        if any(map(str.isalnum, glyph.text)):
            return False
        # pdfium moves each of the two by up to a pixel, and the sign's box is rounded outwards.
        return not self._glyphs.has_neighbour(glyph, (_FRINGE + 1) / self._scale)

    def _keep(self, glyphs: Iterable[Glyph]) -> None:
        """Leave these glyphs in the ground, with every word that shares a text object with them."""
        due = {glyph.text_object for glyph in glyphs}
        while due:
            self._in_ground |= due
            sharing = [
                start
                for start, own in self._to_set.items()
                if any(glyph.text_object in due for glyph in own)
            ]
            due = {glyph.text_object for start in sharing for glyph in self._to_set.pop(start)}
            due -= self._in_ground

    def _list_left_out(self) -> set[int]:
        return self._text_objects.keys() - self._in_ground

    def _list_glyphs(self) -> list[Glyph]:
        return list(chain.from_iterable(self._to_set.values()))

    def _draw(self, text_objects: Collection[int], paths: Sequence[Any] = ()) -> Pixels:
        """Return the page in colour, without these objects."""
        texts = [ctypes.cast(address, pdfium.FPDF_PAGEOBJECT) for address in text_objects]
        with leave_out([*texts, *paths]):
            width, height, pixels = draw(self._page, self._dpi, grey=False)
        return np.frombuffer(pixels, np.uint8).reshape(height, width, 3)

    def _to_pixels(self, boxes: ArrayLike, shape: Sequence[int], grow: int) -> Boxes:
        height, width = shape[:2]
        # A page is stretched to a whole number of pixels each way.
        scales = [width / self._view.width, height / self._view.height] * 2
        edges = np.asarray(boxes, float).reshape(-1, 4) * scales
        grown = np.hstack([np.floor(edges[:, :2]) - grow, np.ceil(edges[:, 2:]) + grow])
        clipped: Boxes = grown.clip(0, [width, height, width, height]).astype(np.intp)
        return clipped

    def _keep_partly_hidden_signs(
        self, signs: Sequence[Glyph], depth: Pixels, bare: Pixels
    ) -> None:
        """Set whole, a sign that is partly hidden would say more than its source does."""
        # The tail of a small comma fills so little of a pixel that any ink at all must count.
        for sign in self._list_cut_off(signs, depth > 0):
            [(left, top, right, bottom)] = self._to_pixels([sign.box], depth.shape, 0)
            beneath = bare[top:bottom, left:right].astype(np.int16)
            is_own_colour = np.abs(beneath - list(sign.look.colour.to_bytes(3))).max(axis=2) <= _INK
            # An underscore on a drawn line adds no ink to it, and is not hidden.
            lies_on_line = sign.text == "_" and is_own_colour.any(axis=0).all()
            if not lies_on_line:
                self._keep([sign])

    def _list_cut_off(self, glyphs: Sequence[Glyph], ink: Mask) -> list[Glyph]:
        """A glyph's box is that of its ink. So one without ink at a side is cut off or covered."""
        # pdfium moves each glyph to a whole pixel, which can take a full stop out of its box.
        left, top, right, bottom = self._to_pixels(self._glyphs.stack_boxes(glyphs), ink.shape, 1).T
        across = np.minimum((_EDGE * (right - left)).astype(int) + _FRINGE, right - left)
        down = np.minimum((_EDGE * (bottom - top)).astype(int) + _FRINGE, bottom - top)
        sides = [
            (left, top, left + across, bottom),
            (right - across, top, right, bottom),
            (left, top, right, top + down),
            (left, bottom - down, right, bottom),
        ]
        is_inked = have_ink(ink, np.hstack(sides).T).reshape(len(sides), len(glyphs))
        is_cut_off = ~is_inked.all(axis=0)
        return [glyphs[number] for number in np.flatnonzero(is_cut_off).tolist()]

    def _require_same_colours(self, depth: Pixels, bare: Pixels) -> None:
        """A word under a translucent box, or in a pattern, is not in the colour that it claims."""
        letters: list[Glyph] = []
        starts = []  # among the letters, of each word and of each change of colour within one
        for glyphs in self._to_set.values():
            colour = None
            # A thin sign such as a hyphen fills no pixel, so it never reaches its colour.
            for glyph in glyphs:
                if not glyph.text.isalnum():
                    continue
                if glyph.look.colour != colour:
                    colour = glyph.look.colour
                    starts.append(len(letters))
                letters.append(glyph)
        if not letters:
            return

        edges = self._glyphs.stack_boxes(letters)
        corners = (
            np.minimum.reduceat(edges[:, :2], starts),
            np.maximum.reduceat(edges[:, 2:], starts),
        )
        places = self._to_pixels(np.hstack(corners), depth.shape, 0).tolist()
        for start, (left, top, right, bottom) in zip(starts, places, strict=True):
            own = depth[top:bottom, left:right]
            if not own.size:
                raise _NotParted("letter-partly-hidden")
            row, column = divmod(int(own.argmax()), own.shape[1])
            levels = letters[start].look.colour.to_bytes(3)
            contrast = max(map(abs, map(sub, levels, bare[top + row, left + column].tolist())))
            if not _PALEST * contrast <= own.item(row, column) <= _DEEPEST * contrast:
                raise _NotParted("colour-differs")

    def _require_same_letters(self) -> None:
        """Compare each distinct glyph with what it is said to be. A sign that differs is kept."""
        places: dict[Hashable, list[Glyph]] = defaultdict(list)
        for glyph in self._list_glyphs():
            places[_identify(glyph)].append(glyph)
        new = {key: seen for key, seen in places.items() if key not in self._shapes.confirmed}

        first_shapes = {key: enlarge_glyph(self._page, seen[0]) for key, seen in new.items()}
        for key, shape in first_shapes.items():
            glyph = new[key][0]
            self._shapes.learn(glyph, shape, self._glyphs.measure_end(glyph))
        for key, (glyph, *others) in new.items():
            further = (enlarge_glyph(self._page, other) for other in others[-_FURTHER_TRIES:])
            shapes = chain([first_shapes[key]], further)
            if any(self._shapes.shows(glyph, shape) for shape in shapes):
                self._shapes.confirmed.add(key)
            elif any(map(str.isalnum, glyph.text)):
                raise _NotParted("letter-differs")
            else:
                self._keep(new[key])

    def _keep_covered(self, shape: tuple[int, ...]) -> None:
        """Where two glyphs share a place, the ink may be all the one's, and the other covered.

        A form that was corrected with a white box has such places. Each glyph is looked at alone,
        and one that does not show stays in the ground, under whatever covers it.
        """
        glyphs = self._list_glyphs()
        boxes = self._to_pixels(self._glyphs.stack_boxes(glyphs), shape, 0)
        shared = count_shared(boxes, shape)
        left, top, right, bottom = boxes.T
        inner_area = np.maximum(right - left - 2, 0) * np.maximum(bottom - top - 2, 0)
        for number in np.flatnonzero(shared > _SHARED * inner_area).tolist():
            glyph = glyphs[number]
            if glyph.text.isalnum() and not self._shapes.shows(
                glyph, enlarge_glyph(self._page, glyph)
            ):
                self._keep([glyph])

    def _keep_signs(self, depth: Pixels) -> None:
        """Leave bullets, which a reading drops, in the ground. Nothing else may be lost."""
        lost = depth > _INK
        kept = [
            self._text_objects[address] for address in self._in_ground & self._text_objects.keys()
        ]
        glyphs = [*self._list_glyphs(), *self._signs_in_ground]
        self._clear(lost, self._glyphs.stack_boxes(glyphs))
        self._clear(lost, kept)

        if not lost.any():
            return

        by_object = defaultdict(list)
        for glyph in self._glyphs.glyphs:
            by_object[glyph.text_object].append(glyph)
        spelling = {glyph.text_object for glyph in self._list_glyphs()}
        for address in self._list_left_out() - spelling:
            box = self._text_objects[address]
            [(left, top, right, bottom)] = self._to_pixels([box], lost.shape, 0)
            letters = sum(glyph.text.isalnum() for glyph in by_object[address])
            if letters <= 1 and lost[top:bottom, left:right].any():
                self._in_ground.add(address)
                self._clear(lost, [box])
            elif letters and box[3] - box[1] < _UNREADABLE:
                self._clear(lost, [box])
        # Only a sign that begins its string: the place of a later one could tell a name's length.
        firsts = [by_object[address][0] for address in spelling]
        places = self._to_pixels(self._glyphs.stack_boxes(firsts), lost.shape, 0).tolist()
        for sign, (left, top, right, bottom) in zip(firsts, places, strict=True):
            if lost[top:bottom, left:right].any() and self._is_free_sign(sign):
                self._signs_in_ground.append(sign)
                self._clear(lost, [sign.box])
        if np.count_nonzero(lost) >= _LEAST_LOST:
            raise _NotParted("sign-lost")

    def _add_signs(self, ground: Pixels, whole: Pixels) -> Pixels:
        """Return a ground with the page's own pixels where signs stay in it."""
        if not self._signs_in_ground:
            return ground
        with_signs = ground.copy()
        boxes = [sign.box for sign in self._signs_in_ground]
        for left, top, right, bottom in self._to_pixels(boxes, ground.shape, 1).tolist():
            with_signs[top:bottom, left:right] = whole[top:bottom, left:right]
        return with_signs

    def _clear(self, mask: Mask, boxes: ArrayLike) -> None:
        for left, top, right, bottom in self._to_pixels(boxes, mask.shape, _FRINGE).tolist():
            mask[top:bottom, left:right] = False

    def _lift_decorations(self, bare: Pixels) -> tuple[Pixels, dict[int, list[Decoration]]]:
        """Return the ground without decorations, and those of each glyph by its index."""
        glyphs = self._list_glyphs()
        candidates = find_candidates(self._page, self._view.box, glyphs, self._text_objects)
        while candidates:
            ground = self._draw(self._list_left_out(), [found.path for found in candidates])
            plain, decorations = [], defaultdict[int, list[Decoration]](list)
            for candidate in candidates:
                [(left, top, right, bottom)] = self._to_pixels([candidate.box], bare.shape, 0)
                shown, beneath = bare[top:bottom, left:right], ground[top:bottom, left:right]
                try:
                    found = measure_decoration(candidate, shown, beneath, self._scale)
                except NotPlain:
                    continue  # It goes back into the ground, which is then drawn again.
                plain.append(candidate)
                for glyph in candidate.glyphs:
                    decorations[glyph.index] += [found] if found else []
            if len(plain) == len(candidates):
                return ground, decorations
            candidates = plain
        return bare, {}

    def _make_runs(
        self, start: int, glyphs: Sequence[Glyph], decorations: dict[int, list[Decoration]]
    ) -> Iterator[Run]:
        groups = [[glyphs[0]]]
        for glyph in glyphs[1:]:
            last = groups[-1][-1]
            is_decorated_alike = decorations.get(glyph.index) == decorations.get(last.index)
            if is_decorated_alike and _goes_on(last, glyph):
                groups[-1].append(glyph)
            else:
                groups.append([glyph])

        for group in groups:
            first, last = group[0], group[-1]
            end = start + sum(len(glyph.text) for glyph in group)
            from_base = tuple(
                Decoration(round(top - first.base, 2), round(bottom - first.base, 2), colour)
                for top, bottom, colour in decorations.get(first.index, ())
            )
            yield Run(
                start=start,
                end=end,
                x0=round(first.x, 2),
                x1=round(self._glyphs.measure_end(last), 2),
                base=round(first.base, 2),
                size=first.look.size,
                font=self._shapes.number_font(first.look.font),
                colour=first.look.colour,
                decorations=from_base,
            )
            start = end


def _pack(ground: Pixels) -> bytes:
    """Return a ground's pixels, in grey unless it has colour."""
    # Most rows are plain white. Those have no colour, and are white in grey too.
    is_drawn_on = ground.reshape(len(ground), -1).min(axis=1) < _WHITE
    grey = np.full(ground.shape[:2], _WHITE, np.uint8)
    if is_drawn_on.any():
        drawn_rows = Image.fromarray(ground[is_drawn_on])
        if tinted(drawn_rows):
            return ground.tobytes()
        grey[is_drawn_on] = np.asarray(drawn_rows.convert("L"))
    return grey.tobytes()


def _separate_signs(glyphs: Iterable[Glyph]) -> tuple[list[Glyph], list[Glyph]]:
    """Return the glyphs that have a letter or a figure, and the others."""
    letters, signs = [], []
    for glyph in glyphs:
        if glyph.text.isalnum() or any(map(str.isalnum, glyph.text)):
            letters.append(glyph)
        else:
            signs.append(glyph)
    return letters, signs


def _identify(glyph: Glyph) -> Hashable:
    """Return what tells a font's glyphs apart, even two that are said to be the same letter."""
    left, top, right, bottom = glyph.box
    x, base, size = glyph.x, glyph.base, glyph.look.size
    return (
        glyph.look.font,
        glyph.text,
        round(1000 * (left - x) / size),
        round(1000 * (top - base) / size),
        round(1000 * (right - x) / size),
        round(1000 * (bottom - base) / size),
    )


def _goes_on(last: Glyph, glyph: Glyph) -> bool:
    """Return whether a glyph follows another closely, on its line and in its look."""
    if glyph.text_object != last.text_object and glyph.look != last.look:
        return False
    is_near = last.x <= glyph.x <= last.box[2] + _APART * glyph.look.size
    return is_near and abs(glyph.base - last.base) <= _SAME_BASE

"""Builds the pages of a copy that stay real type: a ground with its covers, and words set on it.

Hidden words are never drawn. Words that were recognised in the ground, as in a logo, are covered
there like those of a scan. A page that cannot be set for this copy is left to ``painting``.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import partial
from operator import attrgetter

from PIL import Image

from services.redaction.domain.reading.model import Page, Reading, Word
from services.redaction.domain.reading.typed_page import TypedWords
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.built_pages import BuildCache, BuiltPage, hash_inputs
from services.redaction.editions.pages.covers.chosen_areas import erase_outside
from services.redaction.editions.pages.covers.kept_lines import KeptLines
from services.redaction.editions.pages.covers.regions import (
    list_label_sizes,
    list_labelled,
    locate_in_text,
    locate_region,
    paint_regions,
)
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import Chips
from services.redaction.editions.pages.drawing.ink import to_pixels
from services.redaction.editions.pages.drawing.ink_check import keeps_ink
from services.redaction.editions.pages.drawing.pixels import Region, _shows_picture, as_image
from services.redaction.editions.pages.lines.label_key import FORMS, KEY_SIZE, WHOLE, LabelKey
from services.redaction.editions.pages.lines.segments import Segment, Segmenter, Stops
from services.redaction.editions.pages.lines.strip_places import LEGIBLE
from services.redaction.editions.pages.typed.backdrop_covers import (
    BackdropCover,
    add_plates,
    clear_backdrops,
    spare_words,
)
from services.redaction.editions.pages.typed.form_lines import FormLines
from services.redaction.editions.pages.typed.line_setter import LineSetter, PageWords
from services.redaction.editions.pages.typed.pieces import (
    PLATE_HEIGHT,
    NotTypeset,
    Piece,
    Type,
    measure,
)
from services.redaction.editions.pages.typed.typesetting import GroundsOfFile, TypedPage
from services.redaction.editions.pages.typed.writer import TypedContent, write_content
from services.redaction.editions.pdfs.encode import encode_image
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.editions.typeset.content import bracketed
from services.redaction.imaging.font_subsets import BOLD_FACE, PLAIN_FACE

TYPED = b"T"
"""Begins what is cached of a typed page. A painted one begins with a bracket."""
_AROUND = 1.0  # points by which a cell's wall reaches above and below a line
_LABEL_ROOM = 5.0  # points above and below its middle that a box's label takes
_MIDDLE = 0.31  # of its size: how far a label's base line lies below its middle


class PageSetter:
    """Sets the typed pages of one copy, in page order."""

    def __init__(
        self,
        reading: Reading,
        replacements: Sequence[Replacement],
        grounds: GroundsOfFile,
        regions: Sequence[Region],
        chosen_areas: Sequence[Region] | None,
        marking: str = "",
    ) -> None:
        self._reading, self._replacements, self._grounds = reading, replacements, grounds
        self._regions = spare_words(reading, replacements, regions, grounds)
        self._chosen_areas, self._marking = chosen_areas, marking
        self._segmenter = Segmenter(reading, replacements, self._regions)
        self._pictures: dict[str, BuiltPage] = {}
        self._last_grey: tuple[int, Image.Image, float] | None = None

    def list_picture_keys(self) -> set[str]:
        """Return the keys under which a ``BuildCache`` may have the pictures of grounds."""
        pages = self._reading.pages
        return {self._hash_picture(page) for page in pages if page.number in self._grounds}

    def set_pages(
        self, cache: BuildCache | None, keys: dict[int, str], fetched: Collection[str]
    ) -> Iterator[tuple[int, TypedPage]]:
        """Yield each page that can be set, by number. ``keys`` are those of the pages."""
        for page in self._reading.pages:
            get_picture = partial(self._get_picture, page, cache, fetched)
            if page.number not in self._grounds:
                self._segmenter.pass_over(page)
            elif cache and keys[page.number] in fetched:
                self._segmenter.pass_over(page)
                if (cached := cache.get(keys[page.number])).startswith(TYPED):
                    yield page.number, _load(cached, get_picture)
            else:
                try:
                    content, own_picture = self._set_page(page)
                except NotTypeset:
                    continue
                if cache:
                    cache.put(keys[page.number], _dump(content, own_picture))
                yield page.number, TypedPage(content, own_picture or get_picture())

    def _set_page(self, page: Page) -> tuple[TypedContent, BuiltPage | None]:
        """Return a page's content, and its picture if words were covered in its ground."""
        grey, dpi = self._open_grey(page)
        boxes = self._list_boxes(page)
        grey = clear_backdrops(grey, boxes, dpi)
        runs = add_plates(self._grounds.load_words(page.number), boxes)
        from_origins = _start_at_origins(page, runs, boxes)
        words = PageWords(self._reading, from_origins, runs, self._grounds.substitutes)
        rules = FormLines(grey, dpi, _AROUND)
        blanks = rules.find(words, self._segmenter, boxes)
        others = [word for word in from_origins.words if word not in blanks]
        lines, stops = self._segmenter.lines(replace(page, words=others), rules)
        self._require_chosen(page, [*lines, [Segment(tuple(blanks), None)]])
        made, key = Type(), LabelKey(self._reading.text[page.start : page.end])
        setter = LineSetter(words, self._replacements, key, made)
        for blank in blanks:
            setter.set_blank(blank)
        setter.set_lines(lines, stops, rules.ground, dpi / 72)
        for region in list_labelled(boxes):
            _label_box(page, region, key, made)

        picture, placed = self._cover_recognised(page, lines, stops, key, dpi)
        for word in placed:
            made.add_invisible(word)
        written = {piece.text for piece in made.artifacts}
        written.update(text for _, text in (picture.changes.written if picture else ()))
        foot = _add_key(page, key, written, made, self._marking)
        return write_content(made, self._reading.blocks, (page.width, page.height), foot), picture

    def _open_grey(self, page: Page) -> tuple[Image.Image, float]:
        ground = self._grounds.identify(page.number)
        if self._last_grey is None or self._last_grey[0] != ground:
            drawn = self._grounds.unpack(page.number)
            picture = Image.frombytes(drawn.mode, (drawn.width_px, drawn.height_px), drawn.pixels)
            self._last_grey = ground, picture.convert("L"), drawn.dpi
        _, grey, dpi = self._last_grey
        return grey, dpi

    def _list_boxes(self, page: Page) -> list[Region]:
        return [region for region in self._regions if region.page == page.number]

    def _list_areas(self, page: Page) -> list[Region] | None:
        if self._chosen_areas is None:
            return None
        return [area for area in self._chosen_areas if area.page == page.number]

    def _require_chosen(self, page: Page, lines: Sequence[Sequence[Segment]]) -> None:
        """Type cannot be erased, so no word that stays may lie outside the chosen passages."""
        if (areas := self._list_areas(page)) is None:
            return
        for segment in (segment for line in lines for segment in line):
            items = segment.items
            staying = segment.words if items is None else [i.word for i in items if i.word]
            for word in staying:
                if word.start not in segment.notes and not any(a.hides(word) for a in areas):
                    raise NotTypeset("word-not-chosen")

    def _cover_recognised(
        self,
        page: Page,
        lines: Sequence[Sequence[Segment]],
        stops: Stops,
        key: LabelKey,
        dpi: float,
    ) -> tuple[BuiltPage | None, list[Placed]]:
        """Return the page's picture if a recognised word must go, and such words' text layer."""
        recognised = [line for line in lines if any(segment.recognised for segment in line)]
        if not recognised:
            return None, []
        scale, text = dpi / 72, self._reading.text
        # Covers keep clear of boxes, and of the type that is set over the ground afterwards.
        taken = [locate_region(region, dpi) for region in self._list_boxes(page)]
        typed = (segment for line in lines for segment in line if not segment.recognised)
        taken += [to_pixels(word, scale) for segment in typed for word in segment.words]
        shown = [[s for s in line if not _is_under_boxes(s)] for line in recognised]
        kept = KeptLines(page, shown, stops, text, taken, scale, self._segmenter.notes, key=key)
        if all(segment.items is None for line in shown for segment in line):
            return None, kept.place_untouched()

        canvas = self._open_canvas(page)
        placed = kept.paint(canvas, Chips(dpi), moving=False)
        return self._finish_picture(page, canvas, must_keep_ink=True), placed

    def _hash_picture(self, page: Page) -> str:
        """Boxes count by their places alone, so that a letterhead is coded once for all pages."""
        boxes, areas = self._list_boxes(page), self._list_areas(page)
        places = [[(box.x0, box.y0, box.x1, box.y1) for box in own or ()] for own in (boxes, areas)]
        return hash_inputs("ground", self._grounds.identify(page.number), places, areas is None)

    def _get_picture(
        self, page: Page, cache: BuildCache | None, fetched: Collection[str]
    ) -> BuiltPage:
        key = self._hash_picture(page)
        if key not in self._pictures:
            if cache and key in fetched:
                self._pictures[key] = BuiltPage.load(cache.get(key))
            else:
                self._pictures[key] = self._finish_picture(page, self._open_canvas(page))
                if cache:
                    cache.put(key, self._pictures[key].dump())
        return self._pictures[key]

    def _open_canvas(self, page: Page) -> Canvas:
        drawn = self._grounds.unpack(page.number)
        return Canvas(as_image(drawn, page), drawn.dpi / 72)

    def _finish_picture(
        self, page: Page, canvas: Canvas, *, must_keep_ink: bool = False
    ) -> BuiltPage:
        boxes, areas, dpi = self._list_boxes(page), self._list_areas(page), 72 * canvas.scale
        paint_regions(canvas, boxes, dpi)
        if must_keep_ink and not keeps_ink(canvas):
            raise NotTypeset("ink-lost")
        if areas is not None:
            erase_outside(canvas, [locate_region(area, dpi) for area in areas])
        is_drawn = not _shows_picture(self._reading, page, boxes)
        image = encode_image(canvas.image, drawn=is_drawn, typed=True)
        return BuiltPage(image, (), (), canvas.list_changes(page.number))


def _start_at_origins(page: Page, runs: TypedWords, boxes: Sequence[Region]) -> Page:
    """Return a page whose words begin where they are set, and not where their ink does.

    Else the start of a line would tell a hidden name's first letter. A word that a box touches
    keeps the place at which the box was drawn over it.
    """
    origins = {
        (word.line, word.x0): runs[word.start][0].x0
        for word in page.words
        if word.start in runs and not any(box.meets(word) for box in boxes)
    }
    # A reader's note has the box of the word that it is about.
    words = [
        Word(start, end, origins.get((line, x0), x0), y0, x1, y1, line)
        for start, end, x0, y0, x1, y1, line in page.words
    ]
    return replace(page, words=words)


def _is_under_boxes(segment: Segment) -> bool:
    return all(segment.notes.get(word.start) == "" for word in segment.words)


def _label_box(page: Page, region: Region, key: LabelKey, made: Type) -> None:
    """Set a box's label in its middle, or a letter for it. Where neither fits, it is only read."""
    right, bottom = min(region.x1, page.width), min(region.y1, page.height)
    label, at = bracketed(region.label), locate_in_text(page, region)
    left = region.x0
    if isinstance(region, BackdropCover):
        left, right = _find_free_stretch(region, right, made)
        # The picture's note stands among the words by its place, which could tell a name's length.
        at = max(word.end - 1 for word in page.words if word.start in region.spared)
    for form in FORMS:
        shown = label if form == WHOLE else key.abbreviate(label)
        for size in list_label_sizes(page):
            width = measure(shown, BOLD_FACE, size)
            if width <= right - left and PLATE_HEIGHT * size <= bottom - region.y0:
                x, base = (left + right - width) / 2, (region.y0 + bottom) / 2 + _MIDDLE * size
                piece = Piece(f"{label} ", x, x + width, base, size, at, BOLD_FACE)
                made.add_label(piece, shown if shown != label else "")
                return
    made.add_invisible(Placed(label, left, region.y0, right, min(bottom, region.y0 + LEGIBLE), at))


def _find_free_stretch(region: Region, right: float, made: Type) -> tuple[float, float]:
    """Return the widest stretch across a box's middle on which no words are set.

    It goes by what is set, and not by the source's words, whose places could tell a name's length.
    """
    middle = (region.y0 + region.y1) / 2
    level = [piece for piece in made.pieces if abs(piece.base - middle) < _LABEL_ROOM + piece.size]
    stretches, start = [], region.x0
    for piece in sorted(level, key=attrgetter("x0")):
        if start < piece.x0 < right:
            stretches.append((start, piece.x0))
        if piece.x0 < right:
            start = min(max(start, piece.x1), right)
    return max([*stretches, (start, right)], key=lambda stretch: stretch[1] - stretch[0])


def _add_key(
    page: Page, key: LabelKey, written: Collection[str], made: Type, marking: str
) -> float:
    """Set the marking and the key to a page's letters below it; return the height that they add."""
    measure_word = partial(measure, face=PLAIN_FACE, size=KEY_SIZE)
    words, height = key.lay_out(written, page.width, KEY_SIZE, measure_word, marking)
    for word in words:
        end, base = word.x + measure_word(word.text), page.height + word.base
        piece = Piece(f"{word.text} ", word.x, end, base, KEY_SIZE, page.end, PLAIN_FACE)
        made.artifacts.append(piece)
        if word.is_letter:
            made.add_plate(piece)
    return height


def _dump(content: TypedContent, own_picture: BuiltPage | None) -> bytes:
    dumped = content.dump()
    picture = own_picture.dump() if own_picture else b""
    return b"%b%d\n%b%b" % (TYPED, len(dumped), dumped, picture)


def _load(cached: bytes, get_picture: Callable[[], BuiltPage]) -> TypedPage:
    head, _, rest = cached.removeprefix(TYPED).partition(b"\n")
    content, picture = rest[: int(head)], rest[int(head) :]
    return TypedPage(
        TypedContent.load(content), BuiltPage.load(picture) if picture else get_picture()
    )

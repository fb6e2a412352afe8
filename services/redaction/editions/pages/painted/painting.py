"""Paints the pages of a page edition one after the other, and checks each for lost ink."""

from bisect import bisect_right
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import partial
from itertools import groupby, pairwise
from operator import attrgetter

from services.redaction.cache import MINUTE, Cache
from services.redaction.domain.copies.guesses import HANDWRITING
from services.redaction.domain.reading.model import Page, PageSource, Reading
from services.redaction.editions.faces import FaceMatcher, find_plain_face
from services.redaction.editions.pages.covers.chosen_areas import erase_outside
from services.redaction.editions.pages.covers.regions import (
    list_label_sizes,
    list_labelled,
    locate_in_text,
    locate_region,
    measure_large_writing,
    paint_regions,
)
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import ON_CHIP, Chip, ChipKey, Chips
from services.redaction.editions.pages.drawing.ink_check import keeps_ink, list_lost_ink
from services.redaction.editions.pages.drawing.pixels import Region, as_image
from services.redaction.editions.pages.lines.label_key import FORMS, KEY_SIZE, WHOLE
from services.redaction.editions.pages.lines.segments import Segmenter
from services.redaction.editions.pages.lines.strip_places import LEGIBLE
from services.redaction.editions.pages.painted.strips import PagePainter
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.editions.typeset.content import bracketed
from services.redaction.imaging.ruled_lines import Rules
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid

_IN_FIGURE = 1 / 42  # of its width: a label that can be read when the page is shown in a text
_TOGETHER, _HELD = 5, 10_000_000  # pages that wait for their chips at most, and bytes of them
_SLIVER = 0.5  # points: no pen or type is so thin
_AROUND = {PageSource.TEXT: 1.0, PageSource.OCR: 2.5, PageSource.NONE: 2.5}

_chips = Cache[Chips](None, MINUTE, 2, sliding=True)
"""By document and resolution: its recipients need much the same words."""


def paint_pages(
    reading: Reading,
    pages: Iterable[RenderedPage | Callable[[], RenderedPage]],
    segmenter: Segmenter,
    regions: Sequence[Region],
    *,
    is_figure: bool = False,
    skipped: Collection[int] = (),
    chosen_areas: Sequence[Region] | None = None,
    marking: str = "",
) -> Iterator[tuple[Page, Canvas, list[list[Placed]]]]:
    """Each page but the ``skipped`` with its finished picture, and its text layer by paragraph.

    A page that lost ink is painted again with every value covered in place.

    Raises:
        Invalid: ``pages-do-not-match``, ``text-not-typesettable``, or ``ink-lost`` if even that
            takes ink that should stay.
    """
    starts = [block.start for block in reading.blocks]
    blanked = _blanked(reading, pages, segmenter, regions, skipped, is_figure=is_figure)
    for painter in _with_chips(blanked):
        own = [region for region in regions if region.page == painter.page.number]
        for paint in (painter.set, painter.set_in_place):
            placed = paint() + _cover_regions(painter, own)
            if keeps_ink(painter.canvas):
                break
        else:
            _refuse_lost_writing(painter)
        if chosen_areas is not None:
            areas = [area for area in chosen_areas if area.page == painter.page.number]
            erase_outside(painter.canvas, [locate_region(area, painter.dpi) for area in areas])
        in_figure = painter.page.width * _IN_FIGURE if is_figure else 0
        key_size = round(max(KEY_SIZE, in_figure, measure_large_writing(painter.page)))
        _add_key(painter, key_size, marking)
        placed.sort(key=attrgetter("at"))
        said = placed[:1] + [b for a, b in pairwise(placed) if not a.text == b.text == HANDWRITING]
        paragraphs = groupby(said, lambda one: bisect_right(starts, one.at))
        yield painter.page, painter.canvas, [list(words) for _, words in paragraphs]


def _refuse_lost_writing(painter: PagePainter) -> None:
    """Raise Invalid ``ink-lost``, unless only slivers are lost that are no word's middle."""
    page, scale = painter.page, painter.canvas.scale
    for box in list_lost_ink(painter.canvas):
        x0, y0, x1, y1 = (edge / scale for edge in box)
        lost = Region(page.number, x0, y0, x1, y1)
        if min(lost.x1 - lost.x0, lost.y1 - lost.y0) > _SLIVER or any(map(lost.cuts, page.words)):
            raise Invalid(
                "ink-lost",
                f"A cover would hide writing or a mark that should stay, on page {page.number}, "
                f"{lost.y0 / page.height:.0%} down and {lost.x0 / page.width:.0%} across. Draw a "
                "box over that part of the page, or ask for a clearer copy.",
                page=page.number,
            )


def _blanked(
    reading: Reading,
    pages: Iterable[RenderedPage | Callable[[], RenderedPage]],
    segmenter: Segmenter,
    regions: Sequence[Region],
    skipped: Collection[int],
    *,
    is_figure: bool,
) -> Iterator[PagePainter]:
    """Every page with its touched lines blanked, still to be set."""
    chips: dict[float, Chips] = {}
    watermarked = "watermark" in reading.warnings
    rendered, matcher = iter(pages), FaceMatcher()
    for page in reading.pages:
        pixels = next(rendered, None)
        if pixels is None:
            raise _mismatch(page.number)
        if page.number in skipped:
            segmenter.pass_over(page)
            continue
        pixels = pixels() if callable(pixels) else pixels
        image, dpi = as_image(pixels, page), pixels.dpi
        rules = Rules(image, dpi, _AROUND[page.source])
        boxes = [locate_region(region, dpi) for region in regions if region.page == page.number]
        if dpi not in chips:
            chips[dpi] = _chips.get((reading.text, dpi), partial(Chips, dpi))
        own, least = chips[dpi], round(page.width * _IN_FIGURE) * is_figure
        painter = PagePainter(
            page, image, dpi, own, rules, boxes, max(least, measure_large_writing(page))
        )
        painter.blank(
            *segmenter.lines(page, rules),
            reading.text,
            matcher,
            segmenter.notes,
            watermarked=watermarked,
        )
        yield painter
    if next(rendered, None) is not None:
        raise _mismatch(len(reading.pages) + 1)


def _with_chips(painters: Iterable[PagePainter]) -> Iterator[PagePainter]:
    """The same pages, the chips of a few drawn together.

    A page has a dozen new words, and starting the typesetter costs as much as setting ten.
    """
    waiting: list[PagePainter] = []
    for painter in painters:
        waiting.append(painter)
        if len(waiting) >= _TOGETHER or sum(one.held for one in waiting) >= _HELD:
            yield from _drawn(waiting)
    yield from _drawn(waiting)


def _drawn(waiting: list[PagePainter]) -> Iterator[PagePainter]:
    """The list is used up, so that no page is in memory longer than needed."""
    for chips, alike in groupby(waiting, attrgetter("chips")):
        chips.draw([key for painter in alike for key in painter.wanted])
    while waiting:
        yield waiting.pop(0)


def _cover_regions(painter: PagePainter, regions: Sequence[Region]) -> list[Placed]:
    """Cover the boxes of a page; answers their labels for the text layer."""
    paint_regions(painter.canvas, regions, painter.dpi)
    return [_label_cover(painter, region) for region in list_labelled(regions)]


def _label_cover(painter: PagePainter, region: Region) -> Placed:
    """Write the label in the middle of a box, or a letter for it. Else only the layer has it."""
    s, page, face = painter.dpi / 72, painter.page, find_plain_face()._replace(bold=True)
    x0, y0, x1, y1 = region.x0, region.y0, min(region.x1, page.width), min(region.y1, page.height)
    label, at = bracketed(region.label), locate_in_text(page, region)
    for form in FORMS:
        shown = label if form == WHOLE else painter.key.abbreviate(label)
        keys = [ChipKey(shown, label=True, size=size, face=face) for size in list_label_sizes(page)]
        for chip in map(painter.chips.draw(keys).__getitem__, keys):
            if chip.width <= (x1 - x0) * s and chip.height <= (y1 - y0) * s:
                left = int((x0 + x1) * s - chip.width) // 2
                top = int((y0 + y1) * s - chip.height) // 2
                painter.canvas.write(chip, left, top, shown)
                return chip.place(label, left, top, s)._replace(at=at)
    return Placed(label, x0, y0, x1, min(y1, y0 + LEGIBLE), at)


def _add_key(painter: PagePainter, size: float, marking: str) -> None:
    """Write the marking, and the key to the letters that stand for labels, below the page."""
    canvas, page = painter.canvas, painter.page
    written = {text for _, text in canvas.list_changes(page.number).written}

    def draw(text: str, *, is_letter: bool = False) -> Chip:
        key = ChipKey(text, is_letter, size, find_plain_face())
        return painter.chips.draw([key])[key]

    def measure(text: str) -> float:
        return draw(text, is_letter=text in written).width / canvas.scale

    words, height = painter.key.lay_out(written, page.width, size, measure, marking)
    if not words:
        return
    bottom = canvas.image.height
    canvas.add_foot(round(height * canvas.scale))
    for word in words:
        chip = draw(word.text, is_letter=word.is_letter)
        top = bottom + round(word.base * canvas.scale - ON_CHIP * chip.height)
        canvas.write(chip, round(word.x * canvas.scale), top, word.text)


def _mismatch(page: int) -> Invalid:
    return Invalid("pages-do-not-match", "Rendered pages and read pages differ.", page=page)

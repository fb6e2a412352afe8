"""Paints the pages of a page edition one after the other, and checks each for lost ink."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import partial
from itertools import groupby, pairwise
from operator import attrgetter
from statistics import median

import numpy as np

from services.redaction._cache import MINUTE, Cache
from services.redaction.domain.guesses import HANDWRITING
from services.redaction.domain.page_changes import PixelBox
from services.redaction.domain.reading import Page, PageSource, Reading
from services.redaction.editions._chosen_areas import erase_outside
from services.redaction.editions.canvas import Canvas
from services.redaction.editions.chips import ChipKey, Chips
from services.redaction.editions.content import bracketed
from services.redaction.editions.covers import DARK_COVER
from services.redaction.editions.faces import FaceMatcher, find_plain_face
from services.redaction.editions.ink import grow_box
from services.redaction.editions.ink_check import keeps_ink, list_lost_ink
from services.redaction.editions.pdf_writer import Placed
from services.redaction.editions.pixels import REMOVED, Region, as_image
from services.redaction.editions.segments import Segmenter
from services.redaction.editions.strip_places import LEGIBLE
from services.redaction.editions.strips import PagePainter
from services.redaction.imaging.ruled_lines import Rules
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid

_IN_FIGURE = 1 / 42  # of its width: a label that can be read when the page is shown in a text
_TOGETHER, _HELD = 5, 10_000_000  # pages that wait for their chips at most, and bytes of them
_PALE_COVER, _FRAME = 200, 3.0  # a shade, and points
_LARGE = 0.03  # of a page: a larger box has only its frame dark, or OCR misreads the rest
_COVER_LABEL, _LARGEST, _OF_WRITING = 10.0, 96.0, 0.8  # points, and of the words' height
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
            erase_outside(painter.canvas, [_to_pixels(area, painter.dpi) for area in areas])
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


def _measure_large_writing(page: Page) -> int:
    """The size for labels on a page whose words are larger than any usual label; else 0."""
    high = median([word.y1 - word.y0 for word in page.words] or [0])
    return round(min(_OF_WRITING * high, _LARGEST)) if high > 2 * _COVER_LABEL else 0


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
        boxes = [_to_pixels(region, dpi) for region in regions if region.page == page.number]
        if dpi not in chips:
            chips[dpi] = _chips.get((reading.text, dpi), partial(Chips, dpi))
        own, least = chips[dpi], round(page.width * _IN_FIGURE) * is_figure
        painter = PagePainter(
            page, image, dpi, own, rules, boxes, max(least, _measure_large_writing(page))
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


def _to_pixels(region: Region, dpi: float) -> PixelBox:
    s = dpi / 72
    return int(region.x0 * s), int(region.y0 * s), int(region.x1 * s) + 2, int(region.y1 * s) + 2


def _cover_regions(painter: PagePainter, regions: Sequence[Region]) -> list[Placed]:
    """Cover the boxes of a page; answers their labels for the text layer."""
    canvas = painter.canvas
    for region in regions:
        left, top, right, bottom = box = _to_pixels(region, painter.dpi)
        canvas.give_up(np.ones_like(canvas.given_up[top:bottom, left:right]), left, top)
        canvas.cover(box, DARK_COVER)
        if (right - left) * (bottom - top) > _LARGE * canvas.given_up.size:
            frame = round(_FRAME * canvas.scale)
            canvas.cover(grow_box(box, -frame, -frame), _PALE_COVER)
    labelled = [region for region in regions if region.label]
    return [_label_cover(painter, r) for r in labelled if not any(map(r.is_inside, labelled))]


def _label_cover(painter: PagePainter, region: Region) -> Placed:
    """Write the label in the middle of a box: else "[Removed]", else "[…]", as there is room."""
    s, page, face = painter.dpi / 72, painter.page, find_plain_face()._replace(bold=True)
    x0, y0, x1, y1 = region.x0, region.y0, min(region.x1, page.width), min(region.y1, page.height)
    keys = [
        ChipKey(text, label=True, size=size, face=face)
        for text in (region.label, REMOVED, "…")
        for size in filter(None, (_measure_large_writing(page), _COVER_LABEL, LEGIBLE))
    ]
    at = min((word.start for word in page.words if region.cuts(word)), default=page.end)
    drawn = painter.chips.draw(keys)
    for key in keys:
        chip = drawn[key]
        if chip.width <= (x1 - x0) * s and chip.height <= (y1 - y0) * s:
            left, top = int((x0 + x1) * s - chip.width) // 2, int((y0 + y1) * s - chip.height) // 2
            painter.canvas.write(chip, left, top, bracketed(key.text))
            text = bracketed(key.text if key.text == region.label else REMOVED)
            return chip.place(text, left, top, s)._replace(at=at)
    return Placed(bracketed(REMOVED), x0, y0, x1, min(y1, y0 + LEGIBLE), at)


def _mismatch(page: int) -> Invalid:
    return Invalid("pages-do-not-match", "Rendered pages and read pages differ.", page=page)

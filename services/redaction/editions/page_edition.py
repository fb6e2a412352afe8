"""The page edition: rendered pages, masked, in a fresh PDF with a clean text layer.

Guarantees:

* Only pixels outside the masks, surviving words and labels reach the output.
* Every line a replacement touches is set again (see ``strips``), so no width tells what is gone.
* A page no machine has read is refused unless a person has reviewed it.
* A few pages are in memory at a time; the same input gives the same bytes; no clock is read.

Refuses rather than guesses: words without a place, pages that do not match, boxes off the page.
When it raises, what has been written to ``out`` is not a PDF and the caller throws it away.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import groupby
from operator import attrgetter
from typing import BinaryIO, cast

from services.redaction.domain.page_changes import PageChanges
from services.redaction.domain.page_remarks import mark_comment_places
from services.redaction.domain.pagination import A4
from services.redaction.domain.reading import Page, PageSource, Reading, Words
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import check_replacements
from services.redaction.editions.chips import ChipKey, Chips
from services.redaction.editions.closing_pages import draw_closing_pages, list_closing_paragraphs
from services.redaction.editions.content import bracketed
from services.redaction.editions.faces import FaceMatcher, find_plain_face
from services.redaction.editions.pdf_writer import PagePdf, Placed
from services.redaction.editions.pixels import REMOVED, Region, as_image
from services.redaction.editions.segments import Segmenter
from services.redaction.editions.strip_places import LEGIBLE
from services.redaction.editions.strips import PagePainter
from services.redaction.imaging.ruled_lines import Rules
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid
from shared.heap import give_back
from shared.typesetting import forget

__all__ = ["Region", "build_page_edition"]

_LONG = 50  # pages that are worth the time to hand memory back
_TOGETHER, _HELD = 5, 10_000_000  # pages that wait for their chips at most, and bytes of them
_COVER, _PALE_COVER, _FRAME = 110, 200, 3.0  # shades, and points
_LARGE = 0.03  # of a page: a larger box has only its frame dark, or OCR misreads the rest
_COVER_LABEL = 10.0
_AROUND = {PageSource.TEXT: 1.0, PageSource.OCR: 2.5, PageSource.NONE: 2.5}


def build_page_edition(
    reading: Reading,
    replacements: Sequence[Replacement],
    pages: Iterable[RenderedPage],
    out: BinaryIO,
    *,
    title: str,
    regions: Sequence[Region] = (),
    reviewed: Collection[int] = (),
    notes: Sequence[str] = (),
    on_page: Callable[[PageChanges], None] | None = None,
) -> None:
    """Writes the masked pages of a reading to ``out`` as one PDF.

    ``pages`` gives the pixels of every page of the reading, in order. ``regions`` are boxes a
    person drew; ``reviewed`` are the numbers of pages a person has decided on as a whole. ``notes``
    and the document's comments follow on closing pages. ``on_page`` is told what was changed on
    each page of the source.

    Raises:
        Invalid: ``page-not-read`` (pixels nobody has read or reviewed), ``pages-do-not-match``,
            ``text-without-place`` (a replaced word has no box), ``region-invalid``,
            ``replacements-invalid`` or ``text-not-typesettable``.
    """
    check_replacements(len(reading.text), replacements)
    _check_regions(reading, regions)
    replacements = mark_comment_places(reading.text, replacements)
    segmenter = Segmenter(reading, replacements, regions)
    for page in reading.pages:
        _check_page(reading, page, replacements, segmenter, reviewed)
    if len(reading.pages) >= _LONG:
        give_back()  # what detection held: a file that grows is not put into its gaps
    file = PagePdf(out, title=title)
    starts = [block.start for block in reading.blocks]
    try:
        for painter in _with_chips(_blanked(reading, pages, segmenter)):
            page = painter.page
            placed = _finished(painter, regions, starts)
            if on_page is not None:
                on_page(painter.canvas.list_changes(page.number))
            drawn = page.source is PageSource.TEXT and not page.has_images
            file.page(page.width, page.height, painter.image, placed, drawn=drawn)
        closing = list_closing_paragraphs(reading, replacements, regions, notes)
        for image, layer in draw_closing_pages(closing):
            file.page(*A4, image, layer, drawn=True)
    finally:
        forget()
    file.finish()


def _blanked(
    reading: Reading, pages: Iterable[RenderedPage], segmenter: Segmenter
) -> Iterator[PagePainter]:
    """Every page with its touched lines blanked, still to be set."""
    chips: dict[float, Chips] = {}
    rendered, matcher = iter(pages), FaceMatcher()
    for page in reading.pages:
        pixels = next(rendered, None)
        if pixels is None:
            raise _mismatch(page.number)
        image, dpi = as_image(pixels, page), pixels.dpi
        rules = Rules(image, dpi, _AROUND[page.source])
        painter = PagePainter(page, image, dpi, chips.setdefault(dpi, Chips(dpi)), rules)
        painter.blank(*segmenter.lines(page, rules), reading.text, matcher)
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


def _finished(
    painter: PagePainter, regions: Sequence[Region], starts: Sequence[int]
) -> list[list[Placed]]:
    """Sets and covers the picture, and gives the words of the text layer by paragraph."""
    page, placed = painter.page, painter.set()
    own = [region for region in regions if region.page == page.number]
    if own:
        placed = [p for p in placed if not any(r.meets(p) for r in own)]
    for region in own:
        _cover(painter, region)
    labelled = [region for region in own if region.label]
    placed += [_label_cover(painter, r) for r in labelled if not any(map(r.is_inside, labelled))]
    placed.sort(key=attrgetter("at"))
    return [list(group) for _, group in groupby(placed, lambda p: bisect_right(starts, p.at))]


def _cover(painter: PagePainter, region: Region) -> None:
    s = painter.dpi / 72
    left, top = int(region.x0 * s), int(region.y0 * s)
    right, bottom = int(region.x1 * s) + 2, int(region.y1 * s) + 2
    painter.canvas.cover((left, top, right, bottom), _COVER)
    if (right - left) * (bottom - top) > _LARGE * painter.image.width * painter.image.height:
        off = round(_FRAME * s)
        painter.canvas.cover((left + off, top + off, right - off, bottom - off), _PALE_COVER)


def _label_cover(painter: PagePainter, region: Region) -> Placed:
    """Write the label in the middle of a box: else "[Removed]", else "[…]", as there is room."""
    s, page, face = painter.dpi / 72, painter.page, find_plain_face()._replace(bold=True)
    x0, y0, x1, y1 = region.x0, region.y0, min(region.x1, page.width), min(region.y1, page.height)
    keys = [
        ChipKey(text, label=True, size=size, face=face)
        for text in (region.label, REMOVED, "…")
        for size in (_COVER_LABEL, LEGIBLE)
    ]
    at = min((word.start for word in page.words if region.meets(word)), default=page.end)
    drawn = painter.chips.draw(keys)
    for key in keys:
        chip = drawn[key]
        if chip.width <= (x1 - x0) * s and chip.height <= (y1 - y0) * s:
            left, top = int((x0 + x1) * s - chip.width) // 2, int((y0 + y1) * s - chip.height) // 2
            text = bracketed(key.text if key.text == region.label else REMOVED)
            painter.canvas.write(chip, left, top, text)
            return chip.place(text, left, top, s)._replace(at=at)
    return Placed(bracketed(REMOVED), x0, y0, x1, min(y1, y0 + LEGIBLE), at)


def _check_regions(reading: Reading, regions: Sequence[Region]) -> None:
    sizes = {page.number: page for page in reading.pages}
    for index, r in enumerate(regions):
        page = sizes.get(r.page)
        if page is None or not (0 <= r.x0 < r.x1 and 0 <= r.y0 < r.y1):
            raise Invalid("region-invalid", "A drawn box is empty or on no page.", index=index)


def _check_page(
    reading: Reading,
    page: Page,
    replacements: Sequence[Replacement],
    segmenter: Segmenter,
    reviewed: Collection[int],
) -> None:
    if page.source is PageSource.NONE and page.number not in reviewed:
        raise Invalid(
            "page-not-read",
            "No machine has read a page: a person must look at it before it is shared. If it is a "
            "photograph of paper, ask for a scan, or for one taken straight from above.",
            page=page.number,
        )
    touching = segmenter.touching(page.start, page.end)
    placed = bytearray(page.end - page.start)
    for first, last in cast("Words", page.words).ranges() if touching else ():
        start, end = max(first, page.start), min(last, page.end)
        placed[start - page.start : end - page.start] = b"\x01" * (end - start)
    for index in touching:
        item = replacements[index]
        for at in range(max(item.start, page.start), min(item.end, page.end)):
            if not placed[at - page.start] and not reading.text[at].isspace():
                raise Invalid(
                    "text-without-place",
                    "A word to be taken out has no place on its page.",
                    page=page.number,
                )


def _mismatch(page: int) -> Invalid:
    return Invalid("pages-do-not-match", "Rendered pages and read pages differ.", page=page)

"""The page edition: rendered pages, masked, in a fresh PDF with a clean, tagged text layer.

Guarantees:

* Only pixels outside the masks, surviving words and labels reach the output.
* Outside its covers a page keeps all of its source's ink (``ink_check``).
* A touched line is set again or closed up where that harms nothing (see ``strips``), so that no
  width tells what is gone. No recognised word is typeset, and no guess is in the text layer.
* A page no machine has read is refused unless a person has reviewed it.
* A few pages are in memory at a time; the same input gives the same bytes; no clock is read.

Refuses rather than guesses: words without a place, pages that do not match, boxes off the page.
When it raises, what has been written to ``out`` is not a PDF and the caller throws it away.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from typing import BinaryIO, cast

from services.redaction.domain.page_changes import PageChanges
from services.redaction.domain.page_remarks import mark_comment_places
from services.redaction.domain.pagination import A4
from services.redaction.domain.reader_notes import list_notes
from services.redaction.domain.reading import Page, PageSource, Reading, Words
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import check_replacements
from services.redaction.editions.built_pages import BuildCache, BuiltPage, hash_pages
from services.redaction.editions.closing_pages import (
    draw_closing_pages,
    list_closing_paragraphs,
    list_written,
)
from services.redaction.editions.encode import encode_image
from services.redaction.editions.page_tags import tag_layer
from services.redaction.editions.pdf_writer import PagePdf
from services.redaction.editions.pixels import Region
from services.redaction.editions.segments import Segmenter
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid
from shared.heap import give_back
from shared.typesetting import forget

__all__ = ["Region", "build_page_edition"]

_LONG = 50  # pages that are worth the time to hand memory back


def build_page_edition(
    reading: Reading,
    replacements: Sequence[Replacement],
    pages: Iterable[RenderedPage | Callable[[], RenderedPage]],
    out: BinaryIO,
    *,
    title: str,
    regions: Sequence[Region] = (),
    reviewed: Collection[int] = (),
    notes: Sequence[str] = (),
    on_page: Callable[[PageChanges], None] | None = None,
    is_figure: bool = False,
    cache: BuildCache | None = None,
    chosen_areas: Sequence[Region] | None = None,
) -> None:
    """Writes the masked pages of a reading to ``out`` as one PDF.

    ``pages`` gives the pixels of every page of the reading, in order. ``regions`` are boxes a
    person drew; ``reviewed`` are the numbers of pages a person has decided on as a whole. ``notes``
    and the document's comments follow on closing pages. ``on_page`` is told what was changed on
    each page of the source, and what is written on each closing page. ``is_figure`` makes labels
    larger, for a picture that a paper shows smaller than it is. A page that is in ``cache`` is not
    painted again, and a function that stands for its pixels is not called. With
    ``chosen_areas``, all outside them is erased.

    Raises:
        Invalid: ``page-not-read`` (pixels nobody has read or reviewed), ``pages-do-not-match``,
            ``text-without-place`` (a replaced word has no box), ``region-invalid``,
            ``replacements-invalid``, ``text-not-typesettable`` or ``ink-lost``.
    """
    check_replacements(len(reading.text), replacements)
    _check_regions(reading, regions)
    replacements = mark_comment_places(reading.text, replacements, list_notes(reading))
    segmenter = Segmenter(reading, replacements, regions)
    for page in reading.pages:
        _check_page(reading, page, replacements, segmenter, reviewed)
    if len(reading.pages) >= _LONG:
        give_back()  # what detection held: a file that grows is not put into its gaps
    file = PagePdf(out, title=title)
    try:
        for page, built in _build_pages(
            reading,
            replacements,
            pages,
            segmenter,
            regions,
            cache,
            chosen_areas,
            is_figure=is_figure,
        ):
            if on_page is not None:
                on_page(built.changes)
            file.page(page.width, page.height, built.image, built.paragraphs, tags=built.tags)
        closing = list_closing_paragraphs(reading, replacements, regions, notes)
        for number, (image, layer) in enumerate(
            draw_closing_pages(closing), len(reading.pages) + 1
        ):
            if on_page is not None:
                on_page(list_written(number, layer))
            file.page(*A4, image, layer, drawn=True)
    finally:
        forget()
    file.finish()


def _build_pages(
    reading: Reading,
    replacements: Sequence[Replacement],
    pages: Iterable[RenderedPage | Callable[[], RenderedPage]],
    segmenter: Segmenter,
    regions: Sequence[Region],
    cache: BuildCache | None,
    chosen_areas: Sequence[Region] | None,
    *,
    is_figure: bool,
) -> Iterator[tuple[Page, BuiltPage]]:
    from services.redaction.editions.painting import paint_pages  # noqa: PLC0415 - loads OpenCV

    if chosen_areas is not None:
        cache = None  # Such pages are one relative's alone.
    keys = (
        hash_pages(reading, replacements, segmenter, regions, is_figure=is_figure) if cache else {}
    )
    fetched = cache.fetch(keys.values()) if cache else ()
    skipped = {number for number, key in keys.items() if key in fetched}
    painted = paint_pages(
        reading,
        pages,
        segmenter,
        regions,
        is_figure=is_figure,
        skipped=skipped,
        chosen_areas=chosen_areas,
    )
    for page in reading.pages:
        if cache and page.number in skipped:
            yield page, BuiltPage.load(cache.get(keys[page.number]))
            continue
        _, canvas, placed = next(painted)
        drawn = page.source is PageSource.TEXT and not _shows_picture(reading, page, regions)
        tagged = list(tag_layer(reading.blocks, placed))
        tags, words = [own for own, _ in tagged], [some for _, some in tagged]
        image = encode_image(canvas.image, drawn=drawn, typed=page.source is PageSource.TEXT)
        built = BuiltPage(image, words, tags, canvas.list_changes(page.number))
        if cache:
            cache.put(keys[page.number], built.dump())
        yield page, built
    next(painted, None)  # takes the rest of the pages, and refuses one too many


def _shows_picture(reading: Reading, page: Page, regions: Sequence[Region]) -> bool:
    """Whether a page has pictures, unless they were offered as regions and are all covered."""
    if not page.has_images:
        return False
    boxes = [region for region in regions if region.page == page.number]
    spots = [spot for spot in reading.spots if spot.page == page.number] if boxes else []
    return not spots or not all(
        any(b.x0 <= s.x0 and b.y0 <= s.y0 and s.x1 <= b.x1 and s.y1 <= b.y1 for b in boxes)
        for s in spots
    )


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

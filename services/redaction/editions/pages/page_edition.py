"""The page edition: the source's pages in a fresh, tagged PDF.

A typed page is its ground with the surviving words as type (``typed``). Any other page is a
masked picture with an invisible text layer (``painting``).

Guarantees:

* Only pixels outside the masks, surviving words and labels reach the output.
* Outside its covers a page keeps all of its source's ink (``ink_check``).
* A touched line is set again or closed up where that harms nothing (see ``strips``), so that no
  width tells what is gone. No recognised word is typeset, and no guess is in the text layer.
* A page no machine has read is refused unless a person has reviewed it.
* The pixels of only a few pages are unpacked at a time.
* The same input gives the same bytes; no clock is read.

Refuses rather than guesses: words without a place, pages that do not match, boxes off the page.
When it raises, what has been written to ``out`` is not a PDF and the caller throws it away.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import BinaryIO, cast

from services.redaction.domain.copies.page_changes import PageChanges
from services.redaction.domain.detection.page_remarks import mark_comment_places
from services.redaction.domain.reading.model import Page, PageSource, Reading, Words
from services.redaction.domain.reading.pagination import A4
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import Piece, check_replacements
from services.redaction.editions.pages.built_pages import BuildCache, BuiltPage, hash_pages
from services.redaction.editions.pages.closing_pages import (
    draw_closing_pages,
    list_closing_paragraphs,
    list_written,
)
from services.redaction.editions.pages.drawing.pixels import Region, _shows_picture
from services.redaction.editions.pages.lines.segments import Segmenter
from services.redaction.editions.pages.typed.closing_pages import (
    make_blank_ground,
    set_closing_pages,
)
from services.redaction.editions.pages.typed.pieces import NotTypeset
from services.redaction.editions.pages.typed.typesetting import (
    TypedPage,
    Typesetting,
    find_raised_or_underlined,
)
from services.redaction.editions.pages.typed.writer import TypedPdf
from services.redaction.editions.pdfs.encode import encode_image
from services.redaction.editions.pdfs.page_tags import tag_layer
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid
from shared.pdf.typesetting import forget
from shared.system.heap import give_back

__all__ = ["Region", "build_closing_pages", "build_page_edition"]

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
    typesetting: Typesetting | None = None,
    has_comments: bool = True,
    marking: str = "",
) -> None:
    """Writes the masked pages of a reading to ``out`` as one PDF.

    ``pages`` gives the pixels of every page of the reading, in order. ``regions`` are boxes a
    person drew; ``reviewed`` are the numbers of pages a person has decided on as a whole. ``notes``
    and the document's comments follow on closing pages. ``on_page`` is told what was changed on
    each page of the source, and what is written on each closing page. ``is_figure`` makes labels
    larger, for a picture that a paper shows smaller than it is. A page that is in ``cache`` is not
    painted again, and a function that stands for its pixels is not called. With
    ``chosen_areas``, all outside them is erased. With ``typesetting``, typed pages stay real type
    where they can; their pixels are not used, and ``on_page`` is not told of them. Without
    ``has_comments``, neither the comments nor their places are printed. A ``marking`` stands at
    the foot of every page.

    Raises:
        Invalid: ``page-not-read`` (pixels nobody has read or reviewed), ``pages-do-not-match``,
            ``text-without-place`` (a replaced word has no box), ``region-invalid``,
            ``replacements-invalid``, ``text-not-typesettable`` or ``ink-lost``.
    """
    check_replacements(len(reading.text), replacements)
    _check_regions(reading, regions)
    replacements = mark_comment_places(
        reading.text, replacements, list_notes(reading), has_comments=has_comments
    )
    segmenter = Segmenter(reading, replacements, regions)
    for page in reading.pages:
        _check_page(reading, page, replacements, segmenter, reviewed)
    if len(reading.pages) >= _LONG:
        give_back()  # what detection held: a file that grows is not put into its gaps
    plan = _Plan(reading, replacements, segmenter, regions, chosen_areas, is_figure, marking)
    file = TypedPdf(out, title=title)
    try:
        for page, built in _build_pages(plan, pages, cache, typesetting):
            if isinstance(built, TypedPage):
                file.typed_page(built.content, built.ground.image)
                continue
            if on_page is not None:
                on_page(built.changes)
            rows = built.image.height
            height = page.height * rows / (rows - built.changes.foot)
            file.page(page.width, height, built.image, built.paragraphs, tags=built.tags)
        closing = list_closing_paragraphs(
            reading, replacements, regions, notes, has_comments=has_comments
        )
        typed = typesetting.changes if typesetting and typesetting.changes else None
        _add_closing_pages(file, closing, len(reading.pages) + 1, on_page, typed, marking)
    finally:
        forget()
    file.finish()


def build_closing_pages(
    paragraphs: Sequence[Sequence[Piece]],
    out: BinaryIO,
    *,
    title: str,
    as_type: bool,
    marking: str = "",
) -> None:
    """Writes the pages that close a page edition to ``out``, as a PDF of their own."""
    file = TypedPdf(out, title=title)
    try:
        _add_closing_pages(file, paragraphs, 1, None, {} if as_type else None, marking)
    finally:
        forget()
    file.finish()


@dataclass(frozen=True, slots=True)
class _Plan:
    """All that decides the pages of one edition, besides their pixels."""

    reading: Reading
    replacements: Sequence[Replacement]
    segmenter: Segmenter
    regions: Sequence[Region]
    chosen_areas: Sequence[Region] | None
    is_figure: bool
    marking: str


def _build_pages(
    plan: _Plan,
    pages: Iterable[RenderedPage | Callable[[], RenderedPage]],
    cache: BuildCache | None,
    typesetting: Typesetting | None,
) -> Iterator[tuple[Page, BuiltPage | TypedPage]]:
    """Each page in order. All that can be set as type are set before any other is painted."""
    reading, grounds = plan.reading, typesetting.grounds if typesetting else None
    keys: dict[int, str] = {}
    if cache:
        keys = hash_pages(
            reading,
            plan.replacements,
            plan.segmenter,
            plan.regions,
            is_figure=plan.is_figure,
            chosen_areas=plan.chosen_areas,
            typed=grounds or (),
            marking=plan.marking,
        )
    setter = None
    if grounds:
        from services.redaction.editions.pages.typed.page_setter import PageSetter  # noqa: PLC0415 - OpenCV

        setter = PageSetter(
            reading, plan.replacements, grounds, plan.regions, plan.chosen_areas, plan.marking
        )
    picture_keys = setter.list_picture_keys() if setter else ()
    fetched = cache.fetch([*keys.values(), *picture_keys]) if cache else ()

    typed: dict[int, TypedPage] = {}
    if setter and typesetting:
        for number, typed_page in setter.set_pages(cache, keys, fetched):
            typed[number] = typed_page
            # Pages with the same ground share one picture, which has the first one's number.
            typesetting.changes[number] = replace(typed_page.ground.changes, number=number)

    skipped = {number for number, key in keys.items() if key in fetched} | typed.keys()
    if grounds:
        due = [page for page in reading.pages if page.number not in skipped]
        plan.segmenter.not_retyped = find_raised_or_underlined(due, grounds)
    painted = _paint(plan, pages, skipped)
    for page in reading.pages:
        if page.number in typed:
            yield page, typed.pop(page.number)
        elif cache and page.number in skipped:
            yield page, BuiltPage.load(cache.get(keys[page.number]))
        else:
            built = next(painted)
            if cache:
                cache.put(keys[page.number], built.dump())
            yield page, built
    next(painted, None)  # takes the rest of the pages, and refuses one too many


def _paint(
    plan: _Plan,
    pages: Iterable[RenderedPage | Callable[[], RenderedPage]],
    skipped: Collection[int],
) -> Iterator[BuiltPage]:
    """Each page but the ``skipped``, as a picture with its text layer."""
    from services.redaction.editions.pages.painted.painting import paint_pages  # noqa: PLC0415 - loads OpenCV

    reading = plan.reading
    for page, canvas, placed in paint_pages(
        reading,
        pages,
        plan.segmenter,
        plan.regions,
        is_figure=plan.is_figure,
        skipped=skipped,
        marking=plan.marking,
        chosen_areas=plan.chosen_areas,
    ):
        is_typed = page.source is PageSource.TEXT
        drawn = is_typed and not _shows_picture(reading, page, plan.regions)
        tagged = list(tag_layer(reading.blocks, placed))
        tags, words = [own for own, _ in tagged], [some for _, some in tagged]
        image = encode_image(canvas.image, drawn=drawn, typed=is_typed)
        yield BuiltPage(image, words, tags, canvas.list_changes(page.number))


def _add_closing_pages(
    file: TypedPdf,
    paragraphs: Sequence[Sequence[Piece]],
    first_number: int,
    on_page: Callable[[PageChanges], None] | None,
    typed: dict[int, PageChanges] | None,
    marking: str,
) -> None:
    """Set the closing pages as type, and add them to the ``typed`` pages, if those are given.

    Otherwise, or in another script, draw them.
    """
    if typed is not None:
        with suppress(NotTypeset):
            for number, content in enumerate(set_closing_pages(paragraphs, marking), first_number):
                typed[number] = PageChanges(number)
                file.typed_page(content, make_blank_ground())
            return
    for number, (image, layer) in enumerate(draw_closing_pages(paragraphs, marking), first_number):
        if on_page is not None:
            on_page(list_written(number, layer))
        file.page(*A4, image, layer, drawn=True)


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

"""PDF: words page by page, a second opinion on each page, and all that hides beside the pages.

A page is trusted as text only when two extractors agree, nothing on it is hidden, and pictures on
it are either read or negligible; otherwise its words come from the pixels. A record always keeps
its pages. One of the partnership's papers is typeset again if all its pages are trusted and are
plain prose.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from typing import Any

from PIL import Image

from services.redaction.domain.reading.model import BlockKind, EditionKind, PageSource, SpotKind
from services.redaction.readers.base import picture_hashes
from services.redaction.readers.base.assemble import Assembly, Found
from services.redaction.readers.base.lines import Line, RawWord, lines_of
from services.redaction.readers.base.turning import Turn
from services.redaction.readers.layout.cell_edges import mark_cell_starts
from services.redaction.readers.layout.comb_fields import Comb, with_combs
from services.redaction.readers.layout.dated_tables import DatedTables
from services.redaction.readers.layout.drawn_tables import cell_by_cell, floors_of, with_cells
from services.redaction.readers.layout.page_order import (
    answered,
    in_order,
    margins_in_place,
    sorted_down,
)
from services.redaction.readers.marks import mark
from services.redaction.readers.marks.mark import Mark
from services.redaction.readers.marks.wording import insert_marks, place_marked
from services.redaction.readers.pdfs.long_answers import LongAnswer, find_long_answers, place_note
from services.redaction.readers.pdfs.marks import page_marks
from services.redaction.readers.pdfs.marks.struck_lines import with_strikes
from services.redaction.readers.pdfs.marks.tick_boxes import read_ticks
from services.redaction.readers.pdfs.marks.typed_codes import (
    are_writing,
    list_blocks,
    may_show_code,
)
from services.redaction.readers.pdfs.marks.underlines import (
    Underline,
    find_underlines,
    select_answers,
)
from services.redaction.readers.pdfs.pdf_annotations import ICON, LINK, TYPED
from services.redaction.readers.pdfs.pdf_answers import Answer
from services.redaction.readers.pdfs.pdf_extras import Extras
from services.redaction.readers.pdfs.pdf_file import (
    Box,
    Drawn,
    draw,
    draw_grey,
    drawn_on,
    fields_on,
    leave_out,
    open_page,
    open_pdf,
    remove_fields,
    share_of_page,
    text_boxes,
    usable_dpi,
)
from services.redaction.readers.pdfs.pdf_shapes import box_of
from services.redaction.readers.pdfs.plain_prose import is_plain_prose
from services.redaction.readers.pdfs.scans.drawn_regions import recognise_around
from services.redaction.readers.pdfs.scans.scanned_pages import (
    FINE_DPI,
    SCAN_SHARE,
    draw_ahead,
    draw_scan,
    needs_enlarging,
)
from services.redaction.readers.pdfs.scans.sheets_of_writing import find_sheets
from services.redaction.readers.pdfs.words import font_sample, word_visibility
from services.redaction.readers.pdfs.words.extraction import PageText, ViewMatrix, read_words
from services.redaction.readers.pdfs.words.extraction_check import SecondOpinion
from services.redaction.readers.pdfs.words.ligatures import Ligatures
from services.redaction.readers.recognition import ocr as recognition
from services.redaction.readers.recognition.ocr import GreyImage
from services.redaction.readers.recognition.prefetch import ScanPrefetch
from services.redaction.readers.recognition.regions import unread_regions
from services.redaction.readers.recognition.regions.codes import find_codes
from services.redaction.readers.recognition.regions.print_beside import PrintBeside
from services.redaction.readers.recognition.regions.scanned_marks import find_scanned_marks
from services.redaction.readers.recognition.scans.page import read_ringed_scan
from services.redaction.readers.recognition.scans.pictured_ticks import (
    is_made_of,
    is_small,
    read_small_pictures,
)
from services.redaction.readers.recognition.stamps.finding import add_stamps
from shared.ports.program import ProgramSource

_LOGO_SHARE = 0.03
_SPECK_SHARE = 0.001
_MOST_SAMPLES = 12
_MOST_OPEN = 24
_LEAST_WORDS = 20
_LONG_WORD = 4
_LEAST_READ = 0.35
_FEW_WORDS = 4  # with one letter: fewer may all be misread
_BULLET, _TALLEST_LETTER = 9.0, 48.0  # points
_LEAST_LETTERS = 6
_NEAR = 12.0  # points
_PAGE_EDITION = frozenset(
    (
        "covered-text", "extractors-disagree", "form-fields", "hidden-layers", "hidden-text-layer",
        "invisible-text", "letters-without-meaning", "pages-are-images", "pages-not-read",
        "reading-order-unsure", "text-disagrees-with-pixels", "text-off-page", "tiny-text",
        "drawn-tick-boxes", "lines-through-text",
    )
)  # fmt: skip
"""Warnings after which the text alone is not what a reader of the page sees."""


@dataclass(slots=True)
class _Shared:
    """What the pages of one document share while they are read."""

    assembly: Assembly
    opinion: SecondOpinion
    ocr: bool
    scans: ScanPrefetch
    hidden: list[str] = field(default_factory=list)
    other: list[str] = field(default_factory=list)
    layered: bool = False
    fonts: set[int] = field(default_factory=set)
    looked_at: set[int] = field(default_factory=set)
    open_pages: list[Any] = field(default_factory=list)
    samples: int = 0
    distrusted: bool = False
    dated: DatedTables = field(default_factory=DatedTables)
    ligatures: Ligatures = field(default_factory=Ligatures)
    strips: dict[object, list[RawWord] | None] = field(default_factory=dict)


def read(source: ProgramSource, assembly: Assembly, *, ocr: bool) -> None:
    """Read the whole document."""
    if not assembly.formatting.is_paper:
        # Where a record's words stand can say who sent a message, or which heading they answer.
        # No test for plain prose notices every such layout.
        assembly.edition = EditionKind.PAGE
    document = open_pdf(source)
    extras = Extras(source)
    total = len(document)
    scans = ScanPrefetch(assembly.jobs, total, partial(draw_ahead, document))
    shared = _Shared(assembly, SecondOpinion(source), ocr, scans, layered=extras.layered)
    warnings: set[str] = set(extras.warnings)
    if shared.opinion.pages != total:
        warnings.add("extractors-disagree")
    can_recognise = ocr and recognition.engine() is not None
    # Opening a page makes its fields part of it for good, so they are measured in a second copy.
    open_again = cache(partial(open_pdf, source))
    for index in range(total):
        fields, answers, long_answers = fields_on(document, index), extras.answers(index), []
        if answers:
            drawn_over = extras.list_drawn_over(index)
            long_answers = find_long_answers(open_again(), index, answers, drawn_over)
        if long_boxes := {answer.box for answer in long_answers}:
            remove_fields(document, index, long_boxes)
            answers = [answer for answer in answers if answer.box not in long_boxes]
        for answer in long_answers:
            extras.drop_value(answer.text)
        page = open_page(document, index)
        reader = _PageReader(page, index, shared, fields, answers, long_answers)
        # One letter of a Type 3 font can draw a whole name. Only recognition would notice that.
        has_unchecked_font = not can_recognise and extras.has_drawn_font(index)
        warnings |= reader.read(extras.marks.get(index, []), has_unchecked_font=has_unchecked_font)
        if page not in shared.open_pages:
            page.close()
        assembly.progress(index + 1, total)
    assembly.write_long_answers()
    _add_aside(shared)
    extras.write(assembly)
    if warnings & _PAGE_EDITION or assembly.edition is EditionKind.PAGE:
        assembly.edition = EditionKind.PAGE
        warnings.discard("images-left-out")
    for code in sorted(warnings):
        assembly.warn(code)


def _add_aside(shared: _Shared) -> None:
    for name, texts in (("Hidden text", shared.hidden), ("Other text", shared.other)):
        shared.assembly.part(name)
        for text in texts:
            shared.assembly.add(BlockKind.NOTE, text)
    shared.assembly.part("Other text")


class _PageReader:
    """One page: decide where its words come from, then place them."""

    def __init__(
        self,
        page: Any,
        index: int,
        shared: _Shared,
        fields: list[Box],
        answers: list[Answer],
        long_answers: list[LongAnswer],
    ) -> None:
        self._page = page
        self._index = index
        self._shared = shared
        self._assembly = shared.assembly
        self._view = ViewMatrix(page)
        self._fields = fields
        self._answers = answers
        self._long_answers = long_answers
        self._quarters = 0
        self._drawn = Drawn()
        self._source = PageSource.TEXT
        self._turn = Turn()
        self._warnings: set[str] = set()
        self._notes: list[Mark] = []
        self._marks: list[Mark] = []
        self._found: list[Found] = []
        self._codes: list[Box] = []
        self._grounds: list[Box] = []
        self._patterns: list[Box] = []
        self._ticks: list[Box] = []
        self._underlines: list[Underline] = []

    def read(self, notes: list[Mark], *, has_unchecked_font: bool) -> set[str]:
        """Place the page's words and send the page; answers its warnings."""
        signs = self._shared.opinion.find_shared_signs(self._index) | self._shared.ligatures.signs
        text = self._upright(signs)
        self._fields = [self._view.box(*field) for field in self._fields]
        self._answers = [one._replace(box=self._view.box(*one.box)) for one in self._answers]
        self._notes = [one._replace(box=self._view.box(*one.box)) for one in notes]
        if not self._is_plain(text):
            self._set_unseen_apart(text)
        self._compare(text)
        self._restore_ligatures(text, signs)
        self._warnings |= text.warnings
        lacking = any(not _is_shown(one, text) for one in self._answers)
        lines = self._lines(text)
        self._keep_fonts(text)
        words = [word for line in lines for word in line.words]
        found = [
            one for one in self._spots(words) if not mark.is_within(one[0], self._codes, _NEAR)
        ]
        found += [(box, SpotKind.CODE) for box in self._codes]
        if self._assembly.edition is EditionKind.TEXT and (
            found or not self._is_prose(lines, text)
        ):
            self._assembly.edition = EditionKind.PAGE
        if self._source is PageSource.OCR and self._marks:
            lines = lines_of(insert_marks(words, self._marks))
        lines += lines_of(self._take_long_answers())  # those of a scanned page
        if has_unchecked_font and self._assembly.edition is EditionKind.PAGE:
            self._unread()
        if lacking:
            self._warnings.add("answers-not-shown")
            self._unread()
        start = self._assembly.next_start
        walls = self._drawn.walls if self._source is PageSource.TEXT else ()
        scanned = self._source is not PageSource.TEXT
        placed = place_marked(self._assembly, lines, self._marks, walls, scanned=scanned)
        if not placed:
            start = self._assembly.length
        span = (start, self._assembly.length)
        size = self._turn.size((self._view.width, self._view.height))
        self._assembly.page(
            self._index + 1,
            size,
            span,
            self._source,
            placed,
            has_images=bool(self._drawn.images),
            turn=self._turn._replace(quarters=(self._quarters + self._turn.quarters) % 4),
        )
        redacted = self._find_unread_redactions(words)
        pixels = size[0] * size[1] * (picture_hashes.DPI / 72) ** 2
        hashes = picture_hashes.hash_pictures(
            {*found} - {*redacted}, size, pixels, self._draw_upright
        )
        backdrops = self._list_backdrops(found, words)
        self._assembly.spots(self._index + 1, size, found + redacted, hashes, backdrops)
        return self._warnings

    def _take_long_answers(self) -> list[RawWord]:
        """Keep the long answers for the end of the text. Return the notes that stand for them."""
        size, notes = (self._view.width, self._view.height), []
        for box, text, is_hidden in self._long_answers:
            seen = self._turn.box(self._view.box(*box), size)
            if note := self._assembly.keep_long_answer(
                self._index + 1, self._turn.size(size), seen, text, is_hidden=is_hidden
            ):
                notes += place_note(note, seen)
        self._long_answers = []
        return notes

    def _list_backdrops(self, found: list[Found], words: list[RawWord]) -> list[Found]:
        """Return the regions that are pictures or patterns of the file with typed words on them."""
        typed = [word for word in words if word.items and not word.note]
        return [
            (box, kind)
            for box, kind in found
            if kind in {SpotKind.PICTURE, SpotKind.LOGO}
            and _is_same(box, self._drawn.images + self._patterns)
            and mark.find_words_under(box, typed)
        ]

    def _draw_upright(self, dpi: float = picture_hashes.DPI) -> Image.Image:
        width, height, pixels = draw(self._page, dpi, grey=False)
        return self._turn.image(Image.frombytes("RGB", (width, height), pixels))

    def _draw_without_typed_words(self, dpi: float) -> Image.Image:
        with leave_out(self._drawn.texts if self._source is PageSource.TEXT else []):
            return self._draw_upright(dpi)

    def _is_prose(self, lines: list[Line], text: PageText) -> bool:
        if any(y1 - y0 > _BULLET for _, y0, _, y1 in (*self._drawn.walls, *self._drawn.frames)):
            return False
        return is_plain_prose(lines, text.coloured, (words for _, words in self._underlines))

    def _upright(self, signs: set[str]) -> PageText:
        """The page's words; one whose text lies on its side or its head is turned first."""
        text = read_words(self._page, self._view, signs)
        self._drawn = drawn_on(self._page, self._view)
        share = share_of_page(self._drawn.images, self._view.width, self._view.height)
        if not text.askew or share > SCAN_SHARE:  # a stamp says nothing of how a scan lies
            return text
        self._quarters = text.askew
        self._page.set_rotation((self._page.get_rotation() + 90 * text.askew) % 360)
        self._view = ViewMatrix(self._page)
        self._drawn = drawn_on(self._page, self._view)
        return read_words(self._page, self._view, signs)

    def _spots(self, words: list[RawWord]) -> list[Found]:
        """Regions for a person's eye; a page of nothing else counts as read by nobody."""
        size = (self._view.width, self._view.height)
        turn = self._turn
        curves = [turn.box(box, size) for box in self._drawn.curves]
        images = [turn.box(box, size) for box in self._drawn.images]
        found = self._found + unread_regions.drawn_by_pen(curves, words, turn.size(size))
        is_typed = self._source is PageSource.TEXT
        sheets = find_sheets(images, words, turn.size(size), self._draw_without_typed_words)
        images = [(0, 0, *turn.size(size)) if box in sheets else box for box in images]
        pictures = images if is_typed else unread_regions.list_pictures(images, turn.size(size))
        beside = PrintBeside(words, turn.size(size), self._draw_without_typed_words, pictures)
        if self._source is not PageSource.NONE:
            found = [piece for region in found for piece in beside.cut_back(region)]
        if not images or self._source is PageSource.NONE:
            return found
        if (
            usable_dpi(*size, unread_regions.DPI) < unread_regions.DPI
        ):  # too large to be searched for regions
            self._unread()
            return found
        picture = self._draw_upright(unread_regions.DPI)
        if is_typed:
            named = self._find_explained() + self._ticks
            explained = [RawWord("", *box, 0.0) for box in named]
            images = [box for box in images if not _is_same(box, named + self._grounds)]
            spots = unread_regions.find_spots(picture, words + explained, images) if images else []
            found += [piece for region in spots for piece in beside.cut_back(region)]
        else:
            self._marks, spots = find_scanned_marks(
                picture, words, self._marks, images, beside.cut_back
            )
            found += spots
            if unread_regions.is_unread(picture, found, words):
                self._unread()
                return found
            if unread_regions.has_faint_marks(picture, found, words):
                self._warnings.add("faint-marks")
        if sheets or not is_typed:
            found += add_stamps(
                self._assembly, self._index + 1, turn.size(size), self._draw_upright, words, found
            )
        return found

    def _find_unread_redactions(self, words: list[RawWord]) -> list[Found]:
        """Regions marked for redaction in which there are no words to take out."""
        return [
            (one.box, SpotKind.PICTURE)
            for one in self._marks
            if one.name == mark.REDACTION
            and (self._source is PageSource.NONE or not mark.find_words_under(one.box, words))
        ]

    def _find_explained(self) -> list[Box]:
        """The marks that are no writing, and so no region to cover."""
        return [m.box for m in self._marks if m.name in {mark.RING, mark.HIGHLIGHT, mark.COVER}]

    def _find_notes(self, *names: str) -> list[Box]:
        return [one.box for one in self._notes if one.name in names]

    def _take_notes(self) -> None:
        """Count what annotations say among the marks, where it lies on the upright page."""
        size = (self._view.width, self._view.height)
        self._marks += [
            one._replace(box=self._turn.box(one.box, size))
            for one in self._notes
            if one.name not in {ICON, LINK, TYPED}
        ]

    def _read_marks(self, text: PageText) -> list[RawWord]:
        """Put ticks and marks among the words of a typed page; answers the words and ticks."""
        drawn, shapes = self._drawn, self._drawn.shapes
        blocks = list_blocks(text.words)
        if may_show_code(drawn, blocks):
            image, dpi = self._drawn_to_read()
            typed = [mark.get_box(word) for word in blocks]
            codes = find_codes(image.picture(), dpi, ocr=self._shared.ocr, blocks=typed)
            free = (box for box in codes if not are_writing(mark.find_words_under(box, text.words)))
            self._codes = [box for box in free if not mark.is_within(box, drawn.curves, _NEAR)]
        if self._codes:
            in_codes = {
                id(word) for box in self._codes for word in mark.find_words_under(box, blocks)
            }
            text.words = [word for word in text.words if id(word) not in in_codes]
            drawn.outlines = [box for box in drawn.outlines if not mark.is_within(box, self._codes)]
        known = self._find_notes(ICON, mark.REDACTION) + self._codes
        if known:  # what these annotations draw is no tick, letter or line through words
            shapes.small = [one for one in shapes.small if not mark.is_within(one.box, known)]
            shapes.strokes = [s for s in shapes.strokes if not mark.is_within(box_of(s), known)]
            drawn.walls = [box for box in drawn.walls if not mark.is_within(box, known)]
        if ticked := self._read_ticks(text.words):
            self._warnings.add("drawn-tick-boxes")
            written = set(map(id, text.words))
            known += [mark.pad_box(mark.get_box(w), 3) for w in ticked if id(w) not in written]
        size = (self._view.width, self._view.height)
        if drawn.covering and usable_dpi(*size, page_marks.DPI) < page_marks.DPI:
            self._warnings.add("drawings")  # too large to be searched
            self._found = [((0, 0, *size), SpotKind.PICTURE)]
        elif drawn.covering:
            page = page_marks.TypedMarks(self._page, drawn, text, known + self._fields, self._ticks)
            recognised = self._shared.ocr and recognition.engine() is not None
            self._marks, self._found = page.find_marks(recognised=recognised)
            links = self._find_notes(LINK)  # the ground of one is a button
            self._marks = [
                one
                for one in self._marks
                if one.name != mark.HIGHLIGHT or not mark.is_within(one.box, links, 4)
            ]
            self._grounds, self._patterns = page.grounds, page.patterns
            self._warnings |= {"watermark"} if page.has_watermark else set()
            if self._assembly.edition is EditionKind.TEXT and page.shows_design():
                self._assembly.edition = EditionKind.PAGE
            named = self._find_explained()
            drawn.curves = [box for box in drawn.curves if not _is_same(box, named)]
            drawn.outlines = [box for box in drawn.outlines if not _is_same(box, named)]
        self._take_notes()
        self._underlines = find_underlines(text.words, shapes.strokes)
        self._marks += select_answers(self._underlines, text.words)
        words = ticked or text.words
        text.words = insert_marks(words, self._marks)
        return words

    def _read_ticks(self, words: list[RawWord]) -> list[RawWord] | None:
        """Return the words with a sign for each box to tick, or None if the page has none."""
        drawn = self._drawn
        pictured = []
        if small := [box for box in drawn.images if is_small(box)]:
            image, dpi = self._drawn_to_read()
            pictured = read_small_pictures(image.picture(), dpi, small)
        ticked, self._ticks = read_ticks(words, drawn.shapes.small, pictured)
        drawn.curves = [box for box in drawn.curves if not mark.is_within(box, self._ticks)]
        return ticked

    def _unread(self) -> None:
        self._source = PageSource.NONE
        self._warnings.add("pages-not-read")

    def _is_plain(self, text: PageText) -> bool:
        """Whether every word must show, without drawing the page to see.

        That takes dark, whole text with nothing over it, no layers, and fonts whose letters
        have been seen to leave ink on a page before.
        """
        shared = self._shared
        nothing_over = text.plain and not self._drawn.covering and not shared.layered
        return nothing_over and text.fonts <= shared.looked_at

    def _keep_fonts(self, text: PageText) -> None:
        """Note the fonts looked at; the page stays open, so that their addresses stay theirs."""
        shared = self._shared
        if text.fonts <= shared.looked_at or len(shared.open_pages) >= _MOST_OPEN:
            return
        shared.looked_at |= text.fonts
        shared.open_pages.append(self._page)

    def _set_unseen_apart(self, text: PageText) -> None:
        if text.words:
            dpi = usable_dpi(self._view.width, self._view.height, word_visibility.DPI)
            draw = partial(draw_grey, self._page, dpi, translucent=text.translucent)
            texts = dict(text_boxes(self._page, self._view.box))
            text.words, unseen = word_visibility.split_by_sight(text.words, dpi, draw, texts)
            text.hidden += unseen
            if any(letter.isalnum() for word in unseen for letter in word.text):
                text.warnings.add("covered-text")

    def _compare(self, text: PageText) -> None:
        words = (*text.words, *text.hidden)
        other = self._shared.opinion.dissent(self._index, "".join(word.text for word in words))
        added = self._fields + self._find_notes(TYPED)
        if other is not None and added:  # the other extractor reads no fields or annotations
            asked = "".join(word.text for word in words if not _inside(word, added))
            other = self._shared.opinion.dissent(self._index, asked)
        if other is not None:
            self._warnings.add("extractors-disagree")
            self._shared.other.append(other)

    def _restore_ligatures(self, text: PageText, signs: set[str]) -> None:
        """Have the words say what the pixels show; ``signs`` stand for more than one glyph."""

        def recognise_each(words: Sequence[RawWord]) -> list[str]:
            if not self._shared.ocr or recognition.engine() is None:
                return []
            return font_sample.recognise_each(words, *self._drawn_to_read(font_sample.DPI))

        if text.suspects and not self._shared.distrusted:
            restore = self._shared.ligatures.restore_words
            if restore(text.words, text.suspects, recognise_each) & signs:
                text.warnings.add("letters-without-meaning")
            restore(text.hidden, text.suspects, lambda _: ())

    def _lines(self, text: PageText) -> list[Line]:
        """The page's lines from its text, from its pixels, or from both."""
        share = share_of_page(self._drawn.images, self._view.width, self._view.height)
        scan = share > SCAN_SHARE and _mostly_inside(text.words + text.hidden, self._drawn.images)
        if scan or not text.words:
            return self._scanned(text)
        if "letters-without-meaning" in text.warnings:
            return self._scanned(text)
        if self._is_contradicted(text):
            self._warnings.add("text-disagrees-with-pixels")
            return self._scanned(text)
        self._shared.hidden += _as_text(text.hidden)
        written = self._read_marks(text)
        combs = [Comb(a.box, (a.box[2] - a.box[0]) / a.boxes) for a in self._answers if a.boxes]
        words = with_combs(text.words, combs, self._drawn.walls) + self._take_long_answers()
        borders = self._drawn.shapes.borders
        lines = lines_of(mark_cell_starts(words, borders))
        lines = margins_in_place(answered(lines, self._fields))
        walls = self._drawn.walls + text.walls
        for line in lines if walls else ():
            line.part_at(walls)
        ordered = in_order(lines)
        lines = self._shared.dated.with_cells(with_cells(lines, borders), floors_of(borders))
        if not ordered and not in_order(cell_by_cell(lines)):
            self._warnings.add("reading-order-unsure")
            lines = sorted_down(lines)
        lines = cell_by_cell(lines)
        if struck := with_strikes(lines, self._drawn.shapes.strokes):
            self._warnings.add("lines-through-text")
            lines = struck
        return lines + self._words_drawn(written, share)

    def _is_contradicted(self, text: PageText) -> bool:
        """Whether fonts of this document show other letters than they say they do.

        Asked of the pixels for the first page of every new font: of a sample, and in doubt of the
        whole page. Once caught, the document's text is not believed on any page.
        """
        shared = self._shared
        fresh = text.fonts - shared.fonts
        if shared.distrusted or not fresh or shared.samples >= _MOST_SAMPLES:
            return shared.distrusted
        if len(text.words) < _LEAST_WORDS or not shared.ocr or recognition.engine() is None:
            return False
        long = [word for word in text.words if _is_long(font_sample.letters_of(word))]
        said = set(_letters(long))
        if len(said) >= _LEAST_WORDS // 2 and not font_sample.confirms(
            long, text.font_of, *self._drawn_to_read(font_sample.DPI)
        ):
            if (found := recognition.recognise(*self._drawn_to_read())) is None:
                return False
            shared.distrusted = _is_belied(said, set(_letters(found)))
        shared.fonts |= fresh
        shared.samples += 1
        return shared.distrusted

    def _scanned(self, text: PageText) -> list[Line]:
        """A page of pixels, perhaps with somebody's text layer behind them."""
        if self._drawn.count == 0:
            self._shared.hidden += _as_text(text.hidden)
            return []
        layer = text.words + text.hidden
        if not self._shared.distrusted and "letters-without-meaning" not in text.warnings:
            self._warnings.add("pages-are-images")
            self._warnings |= {"hidden-text-layer"} if layer else set()
        found = None
        if self._shared.ocr:
            draw_own = partial(draw_scan, self._page, self._view, self._drawn)
            found, self._turn, self._marks = self._shared.scans.read_page(self._index, draw_own)
            if found and needs_enlarging(self._page, self._drawn, found):
                found, self._turn, self._marks = read_ringed_scan(*self._drawn_to_read(FINE_DPI))
        self._take_notes()
        if found is None:
            self._unread()
            return lines_of(layer)
        self._source = PageSource.OCR
        if layer:
            self._shared.hidden += _as_text(layer)
            if _differ(layer, found):
                self._warnings.add("text-disagrees-with-pixels")
        return lines_of(found)

    def _words_drawn(self, words: list[RawWord], share: float) -> list[Line]:
        """Words that only the pictures and outlines on a text page hold."""
        outlines = self._drawn.outlines
        if share < _SPECK_SHARE and not outlines:
            return []
        self._warnings |= {"images-left-out"} if share >= _SPECK_SHARE else set()
        found = self._recognise_drawn(words)
        if found is None:
            self._warnings.add("images-not-read")
            if share >= _LOGO_SHARE or _like_words(outlines):
                self._unread()
            return []
        if share >= _LOGO_SHARE:
            self._warnings.add("pages-are-images")
        return lines_of(found)

    def _recognise_drawn(self, written: list[RawWord]) -> list[RawWord] | None:
        if not self._shared.ocr:
            return None
        images, outlines = self._drawn.images, self._drawn.outlines
        page = self._drawn_to_read()
        if (
            found := recognise_around(images, outlines, written, *page, self._shared.strips)
        ) is None:
            return None
        drawn = [word for word in found if _inside(word, images) or _touches(word, outlines)]
        logos = [box for box in images if mark.is_letterhead(box, written, self._view.height)]
        return [
            # The lettering of a logo is no handwriting, which two people would have to confirm.
            replace(w, handwritten=False, doubtful=True)
            if w.handwritten and _inside(w, logos)
            else w
            for w in drawn
            if not _on_any(w, written)
            and not _inside(w, self._codes)
            and not is_made_of(w, self._ticks)
        ]

    def _drawn_to_read(self, dpi: float = recognition.DPI) -> tuple[GreyImage, float]:
        dpi = usable_dpi(self._view.width, self._view.height, dpi)
        return draw_grey(self._page, dpi), dpi


def _is_shown(answer: Answer, text: PageText) -> bool:
    """Whether an answer without a stored drawing stands in its field, letter for letter."""
    if answer.stored:
        return True
    there = [word for word in (*text.words, *text.hidden) if _touches(word, [answer.box])]
    shown = Counter("".join(_letters(there)))
    return Counter("".join(filter(str.isalnum, answer.text)).casefold()) <= shown


def _is_same(box: Box, others: list[Box]) -> bool:
    return any(mark.is_within(box, [one], 4) and mark.is_within(one, [box], 4) for one in others)


def _as_text(words: list[RawWord]) -> list[str]:
    return [" ".join(word.text for word in line.words) for line in lines_of(words)]


def _inside(word: RawWord, boxes: list[Box]) -> bool:
    x, y = (word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2
    return any(x0 <= x <= x1 and y0 <= y <= y1 for x0, y0, x1, y1 in boxes)


def _touches(word: RawWord, boxes: list[Box]) -> bool:
    return any(
        x0 < word.x1 and word.x0 < x1 and y0 < word.y1 and word.y0 < y1 for x0, y0, x1, y1 in boxes
    )


def _like_words(outlines: list[Box]) -> bool:
    """Whether shapes could be a line of letters, and not only a logo or the sign of a telephone."""
    low = [(x1 - x0, y1 - y0) for x0, y0, x1, y1 in outlines if y1 - y0 <= _TALLEST_LETTER]
    return len(low) >= _LEAST_LETTERS or any(width > 2 * height for width, height in low)


def _mostly_inside(words: list[RawWord], boxes: list[Box]) -> bool:
    inside = sum(_inside(word, boxes) for word in words)
    return inside >= 0.5 * len(words)


def _on_any(word: RawWord, words: list[RawWord]) -> bool:
    x, y = (word.x0 + word.x1) / 2, (word.y0 + word.y1) / 2
    return any(w.x0 <= x <= w.x1 and w.y0 <= y <= w.y1 for w in words)


def _is_long(letters: str) -> bool:
    return len(letters) >= _LONG_WORD and letters.isalpha()


def _is_belied(said: set[str], seen: set[str]) -> bool:
    """Whether the pixels show few of the stored words, or none of those with some letter."""
    plain = set(filter(str.isascii, said))
    unseen = Counter(letter for word in plain - seen for letter in set(word))
    vouched = set("".join(plain & seen))
    lying = any(count >= _FEW_WORDS and letter not in vouched for letter, count in unseen.items())
    return lying or len(said & seen) < _LEAST_READ * len(said)


def _differ(layer: list[RawWord], found: list[RawWord]) -> bool:
    """Whether a text layer says something else than the pixels, beyond recognition mistakes."""
    first = Counter(_letters(layer))
    second = Counter(_letters(found))
    apart = (first - second).total() + (second - first).total()
    return apart > 0.25 * max(first.total() + second.total(), 1)


def _letters(words: list[RawWord]) -> list[str]:
    return list(map(font_sample.letters_of, words))

"""Proves the pages of a page edition against their source, without recognising any of them.

``pixel_check`` shows that a page is the source with the claimed changes, ``written_check`` that its
new ink says what is claimed, and ``staying_words`` which of the source's words are left. A page
whose evidence is missing or does not fit is not proved here, and the caller reads it.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial

import numpy as np
import pypdfium2
from PIL import Image

from services.redaction.proof.memo import make_key
from services.redaction.proof.pages import sharing
from services.redaction.proof.pages.evidence import Changes, Evidence, SourcePage
from services.redaction.proof.pages.pixel_check import ADDED, LOST, ExpectedPage
from services.redaction.proof.pages.sameness import count_sampled
from services.redaction.proof.pages.staying_words import PLACE, StayingWords, paint_mask
from services.redaction.proof.pages.typed_lines import place_typed
from services.redaction.proof.pages.written_check import WrittenCheck, is_hidden_ink
from services.redaction.proof.recognition import ocr
from services.redaction.proof.recognition.placed_words import PageReading
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.search import View
from services.redaction.proof.report import Finding
from services.redaction.proof.views.parts import Found, Unreadable

PIXELS, WRITTEN = "file/pixels", sharing.WRITTEN
HIDDEN_INK = "hidden-ink-as-label"


@dataclass(slots=True)
class PageProof:
    """The proof of one file's pages. ``done`` are those that need no reading afterwards.

    ``typed`` says that typed pages are proved here too, by the file's own words, because no engine
    will read them. ``engines`` read the sources; ``unmatched`` is new ink that one must still read.
    ``values`` is a hash of what the needles and the kept mentions are made of.
    """

    needles: Matcher
    typed: bool = False
    values: str = ""
    done: set[int] = field(default_factory=set)
    engines: set[str] = field(default_factory=set)
    unmatched: list[tuple[int, Image.Image]] = field(default_factory=list)
    _written: WrittenCheck = field(default_factory=WrittenCheck)
    sampled: int = 0  # typed lines that those engines read, at least

    def check_file(self, data: bytes, evidence: Evidence) -> Iterator[Found | Finding]:
        """Views of the words that each page still shows, and findings in its pixels."""
        try:
            document = pypdfium2.PdfDocument(data)
        except pypdfium2.PdfiumError:
            return  # whoever reads the pages reports it
        pictures, self._written = sharing.PagePictures(data), WrittenCheck(evidence.memo)
        try:
            for number, changes in evidence.changes.items():
                if not 1 <= number <= len(document):
                    yield Finding(0, PIXELS, LOST, number)
                elif (shown := _extract_picture(document, number, pictures)) is not None:
                    yield from self._check_known(number, shown, changes, evidence)
        finally:
            document.close()

    def _check_known(
        self, number: int, shown: Image.Image, changes: Changes, evidence: Evidence
    ) -> Iterator[Found | Finding]:
        known = evidence.pages.get(number)
        reading = self._choose_reading(known, evidence, number) if known else None
        given = make_key(evidence.describe_page(number), shown.size, self.typed)
        key = make_key("pixels", given, shown.tobytes())
        if evidence.memo.get(key) is None:
            if (faults := self._compare(number, shown, changes, evidence, reading)) is None:
                return
            yield from faults
            if not faults and all(at != number for at, _ in self.unmatched):
                evidence.memo.put(key, ())
        if known is None or reading is not None:
            yield from self._note_proved(number, changes, reading)
        # A typed page will be read, but no engine reads letters of which a part is left.
        if words := reading or (_as_reading(known) if known and known.words else None):
            key = make_key("words", given, self.values)
            check = partial(self._check_staying, number, shown.size, changes, words)
            yield from evidence.memo.recall(key, check)

    def check_ground(
        self, number: int, shown: Image.Image, evidence: Evidence
    ) -> tuple[list[Found | Finding], bool]:
        """What the picture of a typed page shows, and whether that spares reading the page.

        The ``evidence`` has its ground as the page's source. A blank one needs no reading.
        """
        changes, known = evidence.changes[number], evidence.pages[number]
        reading = self._choose_reading(known, evidence, number)
        if reading is None:
            ground = evidence.picture(number)
            if self.typed or (ground is not None and ground.getextrema() == (255, 255)):
                reading = _as_reading(known)
        faults = self._compare(number, shown, changes, evidence, reading)
        if faults is None:
            return [Finding(0, PIXELS, ADDED, number)], False
        if reading is None:
            return list(faults), False
        words = self._check_staying(number, shown.size, changes, reading)
        return [*faults, View(WRITTEN, _write_new_words(changes), number), *words], True

    def _compare(
        self,
        number: int,
        shown: Image.Image,
        changes: Changes,
        evidence: Evidence,
        reading: PageReading | None,
    ) -> list[Finding] | None:
        """How a page's pixels are not as claimed; None where the evidence does not fit them."""
        known = evidence.pages.get(number)
        # Without a source it may be a page of remarks, which is only what is written on it.
        source = evidence.open_picture(number) if known else Image.new("L", shown.size, 255)
        if source is None or source.size != shown.size:
            return None
        try:
            expected = ExpectedPage(source, changes)
        except ValueError:
            return None
        faults = [Finding(0, PIXELS, fault, number) for fault in expected.find_faults(shown)]
        if known is None and faults:
            return None
        if known is None or reading is not None:
            recognised = None if known and known.words else reading
            faults += self._check_written(number, shown, expected, changes, recognised)
        return faults

    def _choose_reading(
        self, known: SourcePage, evidence: Evidence, number: int
    ) -> PageReading | None:
        with suppress(ValueError):  # none, or a damaged one
            reading = PageReading.load(known.reading)
            if reading.sha256 != evidence.hash_page(number):
                return None
            if not known.words:
                return reading
            # All the file's own words count, even where the page was read whole.
            read = tuple(one for one in reading.words if one.line >= 0)
            return replace(reading, words=place_typed(known.words) + read)
        return _as_reading(known) if self.typed and known.words else None

    def check_words(
        self,
        number: int,
        shown: Image.Image,
        expected: ExpectedPage,
        changes: Changes,
        reading: PageReading | None,
    ) -> Iterator[Found | Finding]:
        """What a page says, given that its pixels are as expected."""
        yield from self._check_written(number, shown, expected, changes, reading)
        yield from self._note_proved(number, changes, reading)
        if reading is not None:
            yield from self._check_staying(number, shown.size, changes, reading)

    def _check_written(
        self,
        number: int,
        shown: Image.Image,
        expected: ExpectedPage,
        changes: Changes,
        reading: PageReading | None,
    ) -> Iterator[Finding]:
        pixels, recognised = np.asarray(shown), bool(reading and reading.engine)
        for box, text in changes.written:
            if not self._written.is_as_claimed(pixels, expected, box, text):
                self.unmatched.append((number, shown.crop(box)))
                # The words of a typed line are set again, and look like those under its cover.
                if recognised and is_hidden_ink(pixels, expected, box):
                    yield Finding(0, PIXELS, HIDDEN_INK, number)

    def _note_proved(
        self, number: int, changes: Changes, reading: PageReading | None
    ) -> Iterator[View]:
        """Note that a page needs no reading, and give its new words."""
        self.done.add(number)
        if reading and reading.engine:
            self.engines.add(reading.engine)
            self.sampled += count_sampled(len({one.line for one in reading.words if one.line < 0}))
        yield View(WRITTEN, _write_new_words(changes), number)

    def _check_staying(
        self, number: int, size: tuple[int, int], changes: Changes, reading: PageReading
    ) -> Iterator[Found | Finding]:
        """The source's words that the covers leave, whole or in part."""
        moved = [box for box, _ in changes.moves]
        mask = paint_mask(size, (changes.covers, True), (moved, False), (changes.kept, True))
        for words, doubtful in ((reading.words, False), (reading.doubtful, True)):
            staying = StayingWords(words, mask, doubtful=doubtful)
            yield from staying.list_views(number)
            for needle, cut in staying.find_cut_values(self.needles):
                quote = " ".join(word.text for word in cut)
                yield Finding(
                    0, PLACE, "fragment", number, needle.entry, needle.kind, words=(quote,)
                )

    def read_unmatched(self, engine: str) -> Iterator[Found]:
        """What an engine reads in the new ink that no drawing matched."""
        reads = ocr.read_lines([cut for _, cut in self.unmatched], engine)
        for at, (number, _) in enumerate(self.unmatched):
            if reads is None:
                yield Unreadable(WRITTEN, "ocr-failed", number)
            else:
                yield from ocr.text_views([reads[at]], number, WRITTEN)


def _as_reading(known: SourcePage) -> PageReading:
    return PageReading("", "", (known.width, known.height), place_typed(known.words))


def _write_new_words(changes: Changes) -> str:
    """What is claimed as written, in its order; words that are level share a line."""
    said: list[str] = []
    middle = -1.0
    for box, text in changes.written:
        said += [" " if box[1] < middle < box[3] else "\n", text]
        middle = (box[1] + box[3]) / 2
    return "".join(said)


def _extract_picture(
    document: pypdfium2.PdfDocument, number: int, pictures: sharing.PagePictures
) -> Image.Image | None:
    try:
        return pictures.extract(document[number - 1])
    except pypdfium2.PdfiumError:
        return None

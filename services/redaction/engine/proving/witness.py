"""What the verifier is told of a page edition: the source's pages, and the builder's claims."""

from collections.abc import Callable, Sequence
from typing import Any, Self

from services.redaction.domain.copies.page_changes import PageChanges, PixelBox
from services.redaction.domain.detection.page_remarks import is_note
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Page, Reading, Word
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import Range, overlaps
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.engine.proving.grounds import Grounds
from services.redaction.engine.proving.shown_pages import (
    MOST_BYTES,
    ShownPages,
    describe_word,
    list_scanned_pages,
    may_use_models,
)
from services.redaction.readers.host.client import RenderedPage

WITNESS_BYTES = MOST_BYTES
_AROUND = 2  # pixels by which two engines' boxes of one word may differ


class Witness:
    """Sees each page of the source before the builder does, and hears what the builder did to it.

    ``shown`` are pages that were drawn and read before; else it keeps up to ``most`` bytes itself.
    ``memo`` is the verifier's of earlier editions of this source, and gets its new entries.
    ``open_pages`` gives the ``shown`` once it is known which pages are painted. ``grounds`` are
    those on which the builder sets typed pages.
    """

    def __init__(self, most: int = WITNESS_BYTES, shown: ShownPages | None = None) -> None:
        self.pages: list[dict[str, Any]] = []
        self.shown = ShownPages(most) if shown is None else shown
        self.memo: dict[str, str] = {}
        self.open_pages: Callable[[Sequence[int]], ShownPages] | None = None
        self.grounds: Grounds | None = None
        self._typed: list[dict[str, Any]] = []
        self.words: dict[str, int] = {}  # that a typeset copy must have
        self._known: dict[int, Page] = {}
        self._scanned: set[int] = set()
        self._notes: Sequence[Range] = ()
        self._models = True
        self._changes: list[dict[str, Any]] = []
        self._kept: dict[int, list[PixelBox]] = {}
        self._kept_ranges: Sequence[Range] = ()
        self._hidden_ranges: Sequence[Range] = ()

    def __enter__(self) -> Self:
        """Itself."""
        return self

    def __exit__(self, *_: object) -> None:
        """Forgets."""
        self.close()

    def note_kept(self, kept: Sequence[Range], hidden: Sequence[Range]) -> None:
        """Say which ranges of the text people kept, and which they took out.

        The verifier may have read a kept word otherwise, so it lets it by at its place.
        """
        self._kept_ranges, self._hidden_ranges = merge_ranges(kept), merge_ranges(hidden)

    def see(self, reading: Reading, page: RenderedPage) -> None:
        """Note one page as it was drawn; of a typed one also the file's words."""
        self.shown.add(page)
        self.see_held(reading, page.number)

    def see_held(self, reading: Reading, number: int) -> None:
        """The same for a page that is among the ``shown``, if it is."""
        if not self._known:
            self._known = {one.number: one for one in reading.pages}
            self._scanned = {one.number for one in list_scanned_pages(reading)}
            self._notes = list_notes(reading)
            self._models = may_use_models(reading)
        known = self._known.get(number)
        if known is None or number not in self.shown:
            return
        scale, scanned = self.shown.describe(number)["dpi"] / 72, number in self._scanned
        typed = () if scanned else (one for one in known.words if not is_note(one, self._notes))
        words = [describe_word(reading.text, word, scale) for word in typed]
        self.pages.append({"number": number, "words": words})
        self._kept[number] = [_widen(word, scale) for word in self._list_kept(known)]

    def hear(self, changes: PageChanges) -> None:
        """Note what the builder says it did to a page."""
        self._changes.append(_describe_changes(changes))

    def hear_typed(self, reading: Reading, changes: PageChanges, boxes: Sequence[Region]) -> None:
        """Note that a page is set as type, and what the builder says it did to its ground.

        ``boxes`` are those of the whole edition, inside which no word may be set.
        """
        assert self.grounds is not None
        if not self._typed:
            self._models = may_use_models(reading)
            self._notes = list_notes(reading)
        number, kept, words, ground = changes.number, [], [], 0
        if number in self.grounds:  # else it is a closing page
            ground = self.grounds.identify(number)
            page = next(page for page in reading.pages if page.number == number)
            scale = self.grounds.pixels.describe(ground)["dpi"] / 72
            kept = [
                _widen(word, scale)
                for word in self._list_kept(page)
                if overlaps(reading.recognised, word.start, word.end)
            ]
            own_words = (word for word in page.words if not is_note(word, self._notes))
            words = [describe_word(reading.text, word, 1) for word in own_words]
        places = [(box.x0, box.y0, box.x1, box.y1) for box in boxes if box.page == number]
        claim = {"kept": kept, "ground": ground, "boxes": places, "words": words}
        self._typed.append(_describe_changes(changes) | claim)

    def _list_kept(self, page: Page) -> list[Word]:
        return [
            word
            for word in (page.words if self._kept_ranges else ())
            if overlaps(self._kept_ranges, word.start, word.end)
            and not overlaps(self._hidden_ranges, word.start, word.end)
        ]

    @property
    def has_pages(self) -> bool:
        """Whether it has seen or heard of any page."""
        return bool(self.pages or self._typed)

    def list_readings(self) -> dict[int, str]:
        """The verifier's readings by page: of the whole page, or else of its ground."""
        return (self.grounds.list_readings() if self.grounds else {}) | self.shown.list_readings()

    def describe_typed(self) -> dict[str, Any]:
        """The verifier's evidence of the typed pages, whose grounds are in a file of their own."""
        assert self.grounds is not None
        used = sorted({page["ground"] for page in self._typed} - {0})
        return {"pages": list(map(self.grounds.pixels.describe, used)), "typed": self._typed}

    def describe(self) -> dict[str, Any]:
        """The verifier's evidence. It first reads the scanned pages that it has not read."""
        painted = {page["number"] for page in self.pages}
        self.shown.read(sorted(self._scanned & painted), models=self._models)
        pages = [self.shown.describe(page["number"]) | page for page in self.pages]
        changes = [one | {"kept": self._kept.get(one["number"], ())} for one in self._changes]
        return {"pages": pages, "changes": changes, "models": self._models, "memo": self.memo}

    def handle(self) -> int:
        """The descriptor of the file in memory."""
        return self.shown.handle()

    def close(self) -> None:
        """Forget everything."""
        self.pages, self._changes, self._known, self.shown = [], [], {}, ShownPages(0)
        self.grounds, self._typed = None, []


def _describe_changes(changes: PageChanges) -> dict[str, Any]:
    return {
        "number": changes.number, "covers": changes.covers, "shades": changes.shades,
        "moves": changes.moves, "written": changes.written, "foot": changes.foot,
    }  # fmt: skip


def _widen(word: Word, scale: float) -> PixelBox:
    left, top, right, bottom = (round(edge * scale) for edge in word[2:6])
    return left - _AROUND, top - _AROUND, right + _AROUND, bottom + _AROUND

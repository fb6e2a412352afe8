"""The segments that keep the source's pixels: untouched, closed up or covered in place."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import groupby
from operator import attrgetter
from statistics import median

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.detection.page_remarks import is_note
from services.redaction.domain.reading.model import Page, PageSource, Word
from services.redaction.domain.reading.recognised import Range
from services.redaction.editions.pages.covers.closing_up import Closed, close_up
from services.redaction.editions.pages.covers.in_place import cover_in_place
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import ChipKey, Chips
from services.redaction.editions.pages.lines.label_key import LabelKey
from services.redaction.editions.pages.lines.segments import GOES_ON, Segment, Stops, written
from services.redaction.editions.pages.lines.strip_places import (
    Strip,
    Surroundings,
    gone,
    usual_size,
)
from services.redaction.editions.pages.lines.values import Neighbours, Value, list_values
from services.redaction.editions.pdfs.writer import Placed
from services.redaction.editions.typeset.content import bracketed

_TELLING = 3  # words that must stay for a line to tell its own size


class KeptLines:
    """Paints them and gives their text layer. It leaves out the words in ``set_anew``."""

    def __init__(
        self,
        page: Page,
        lines: Sequence[Sequence[Segment]],
        stops: Stops,
        text: str,
        boxes: Sequence[PixelBox],
        scale: float,
        notes: Sequence[Range] = (),
        least_label: float = 0,
        key: LabelKey | None = None,
    ) -> None:
        self._key = key or LabelKey()
        self.set_anew: set[Word] = set()
        self._page, self._lines, self._stops, self._text = page, lines, stops, text
        self._boxes, self._scale, self._least = boxes, scale, least_label
        self._segments = [segment for line in lines for segment in line]
        self._words = [word for segment in self._segments for word in segment.words]
        self._remarks = {word for word in self._words if notes and is_note(word, notes)}
        printed = [word for word in self._words if word not in self._remarks]
        self._values: dict[Word, list[Value]] = {}  # by the first word of a segment
        self.neighbours = Neighbours(printed, scale)

    def list_keys(self) -> list[ChipKey]:
        """The chips that ``paint`` will ask for, unless labels turn out too long."""
        values = (value for _, some in self._list_touched() for value in some)
        return [key for value in values for key in value.list_keys()]

    def paint(self, canvas: Canvas, chips: Chips, *, moving: bool = True) -> list[Placed]:
        """Close up each touched line where that harms nothing, if ``moving``; cover the others."""
        self.neighbours.taken[:] = self._boxes
        touched = self._list_touched()
        hidden = {word for _, values in touched for value in values for word in value.words}
        closed = {
            segment: self._close_up(canvas, chips, segment, values) if moving else None
            for segment, values in touched
        }
        placed: list[Placed] = []
        for segment, values in touched:
            shifts, places = closed[segment] or ({}, [
                cover_in_place(canvas, value, chips, self.neighbours, hidden)[::2]
                for value in values
            ])  # fmt: skip
            placed += self._place_labels(segment, values, places)
            placed += self._place_words(segment, shifts)
        canvas.write_deferred()
        return placed + self.place_untouched()

    def place_untouched(self) -> list[Placed]:
        """The text layer of the segments in which nothing is replaced."""
        untouched = (segment for segment in self._segments if segment.items is None)
        return [word for segment in untouched for word in self._place_words(segment, {})]

    def _list_touched(self) -> list[tuple[Segment, list[Value]]]:
        touched = []
        for segment in self._segments:
            if segment.items is not None and (first := segment.words[0]) not in self.set_anew:
                if first not in self._values:
                    size = self._measure_size(segment)
                    self._values[first] = list_values(
                        segment, self._remarks, size, self._least, self._key
                    )
                touched.append((segment, self._values[first]))
        return touched

    def _measure_size(self, segment: Segment) -> float:
        """The size of the words that stay on a line, else the page's: never that of hidden ones."""
        if sum(item.word is not None for item in segment.items or ()) < _TELLING:
            return self._usual_size
        source = PageSource.TEXT if not segment.recognised else self._source
        return usual_size([segment], self._usual_height, source, self._text)

    @property
    def _source(self) -> PageSource:
        """That by which the boxes of recognised words are measured."""
        return PageSource.NONE if self._page.source is PageSource.NONE else PageSource.OCR

    @cached_property
    def _usual_height(self) -> float:
        untouched = (w for s in self._segments if s.items is None for w in s.words)
        return median([word.y1 - word.y0 for word in untouched] or [12.0])

    @cached_property
    def _usual_size(self) -> float:
        return usual_size(self._segments, self._usual_height, self._page.source, self._text)

    @cached_property
    def _surroundings(self) -> Surroundings:
        return Surroundings(self._lines, self._stops, self._source)

    def _close_up(
        self, canvas: Canvas, chips: Chips, segment: Segment, values: Sequence[Value]
    ) -> Closed | None:
        if segment.fixed or not segment.recognised or not values:
            return None
        anchor = None
        if self._stops.at(segment.x0) is None:
            base, size = segment.height[1], values[0].size
            strip = Strip(segment, (), self._stops.margin, self._page.width, base, size)
            anchor = self._surroundings.align(strip, [segment], self._page.width).anchor
        return close_up(canvas, segment.words, values, chips, self.neighbours, anchor)

    def _place_labels(
        self, segment: Segment, values: Sequence[Value], places: Sequence[tuple[int, int]]
    ) -> Iterator[Placed]:
        """The labels of values, and those that stand for a remark, which has no ink to cover."""
        top, bottom = segment.height
        for value, (left, right) in zip(values, places, strict=True):
            if value.text:
                at = value.items[0].at
                yield Placed(value.text, left / self._scale, top, right / self._scale, bottom, at)
        for word in self._remarks.intersection(segment.words):
            for item in segment.items or ():
                if item.label and item.text != GOES_ON and word.start <= item.at < word.end:
                    yield Placed(bracketed(item.text), word.x0, top, word.x1, bottom, item.at)

    def _place_words(self, segment: Segment, shifts: Mapping[Word, int]) -> Iterator[Placed]:
        """The words that stay. A word and its remark share one box, in order."""
        if self._page.source is PageSource.NONE:
            return
        top, bottom = segment.height
        lost, notes = set(gone(segment)) if segment.items is not None else (), segment.notes
        staying: Sequence[Word] = segment.words
        if lost or notes:
            staying = [w for w in staying if w not in lost and notes.get(w.start) != ""]
        for (x0, x1), sharing in groupby(staying, attrgetter("x0", "x1")):
            words = list(sharing)
            said = " ".join([notes.get(w.start) or written(self._text, w) for w in words])
            said = said.replace(" ]", "]")  # the end of a note is a word of its own
            off = shifts.get(words[0], 0) / self._scale
            yield Placed(said, x0 + off, top, x1 + off, bottom, words[0].start)

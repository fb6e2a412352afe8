"""What only the verifier read on a scanned page, proposed before anything is built.

The verifier's words are laid under what is proposed already and searched as a proof would search
them, a little more strictly. A value that is left becomes a proposal on the reader's words at its
place, or a spot where those do not reach over it. Neither says whose value it is: the two engines
disagree about it, so either may be wrong.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import accumulate, pairwise

from services.redaction.detectors.base import _skip_model
from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.detection.overlap import PEOPLE, SURE
from services.redaction.domain.detection.page_remarks import is_note
from services.redaction.domain.marks.decisions import CERTAIN
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.model import Page, Reading, Spot, SpotKind, Word
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.reading.recognised import Range, overlaps
from services.redaction.domain.register.entries import Register, dump_register
from services.redaction.domain.repeats.checked_pages import hides_from_everybody
from services.redaction.domain.spans import BY_VERIFIER, Category, Detect, Reason, Span
from services.redaction.editions.pages.covers.long_answers import cover_long_answers
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.proof.fold import plain, spaced
from services.redaction.proof.pages.staying_words import (
    GAP,
    StayingWords,
    find_letter_edges,
    paint_mask,
    write_lines,
)
from services.redaction.proof.recognition import placed_words
from services.redaction.proof.registered.matcher import Matcher
from services.redaction.proof.registered.needles import derive
from services.redaction.proof.registered.register import read_values

_LABEL = SpotKind.DETAIL.capitalize()
_HIDDEN = 0.65  # of a letter's place; a proof is content with less
_AROUND = 1  # pixels by which any cover is larger than its word
_MARGIN = 1.5  # points round a spot, for the strokes above and below a word's own rows
_COLUMN = 2.5  # of a word's height: no number has so wide a space in it
_ROUNDS = 3


@dataclass(frozen=True, slots=True)
class Finds:
    """What must be proposed besides."""

    spans: tuple[Span, ...] = ()
    spots: tuple[Spot, ...] = ()


def find_missed(
    reading: Reading,
    readings: Mapping[int, str],
    spans: Iterable[Span],
    register: Register,
    detect: Detect | None = None,
    covers: Sequence[Region] = (),
) -> Finds:
    """The values in the verifier's ``readings`` that neither ``spans`` nor ``covers`` hide.

    Those are the register's values and, with ``detect``, the direct identifiers that it is sure of.
    """
    hidden = merge_ranges(
        span[:2] for span in spans if hides_from_everybody(span.category, span.detector)
    )
    more: list[Span] = []
    spots: list[Spot] = []
    notes = list_notes(reading)
    covers = [*covers, *cover_long_answers(reading, (), ())]  # every copy has these
    for page in reading.pages:
        if page.number not in readings:
            continue
        printed = replace(page, words=[word for word in page.words if not is_note(word, notes)])
        own = _PageSearch(printed, reading.text, readings[page.number], hidden, covers)
        own.cover([*own.locate_values(register), *own.locate_likely(register, detect)], register)
        more += [
            Span(*place, Category.OTHER, _LABEL, Reason.DIRECT_ID, BY_VERIFIER, SURE)
            for place in own.ranges
        ]
        spots += own.spots
    return Finds(tuple(more), tuple(spots))


class _PageSearch:
    """One page with what is hidden on it so far; ``ranges`` and ``spots`` are what was added."""

    def __init__(
        self, page: Page, text: str, read: str, hidden: Sequence[Range], covers: Sequence[Region]
    ) -> None:
        self.ranges: list[Range] = []
        self.spots: list[Spot] = []
        self._page, self._text, self._hidden = page, text, hidden
        self._read = placed_words.PageReading.load(read)
        self._scale = self._read.size[0] / page.width
        self._covers = [self._to_pixels(one) for one in covers if one.page == page.number]
        self._words = list(page.words)
        self._staying = self._lay_under()

    def locate_values(self, register: Register) -> list[Sequence[placed_words.Word]]:
        """The rows of words for which a proof would stop the page."""
        return [row for one in self._staying for row in one.locate_values(_prepare(register))]

    def locate_likely(
        self, register: Register, detect: Detect | None
    ) -> Iterator[Sequence[placed_words.Word]]:
        """Pieces of names that the reader did not read, and what the detectors are sure of."""
        words = self._staying[0].words
        said = _split(self._text[self._page.start : self._page.end])
        for word in words:
            if any(_prepare(register).near.fragments(_split(word.text) - said)):
                yield [word]
        starts = list(accumulate((len(word.text) + 1 for word in words), initial=0))
        with _skip_model():  # it is never certain, and changes nothing of which a rule is
            spans = detect(write_lines(words), register) if detect else []
        for span in spans:
            known = span.entry or span.category not in PEOPLE
            if known and span.reason is Reason.DIRECT_ID and span.confidence >= CERTAIN:
                row = [
                    word
                    for word, start in zip(words, starts, strict=False)
                    if word.text != GAP and start < span.end and span.start < start + len(word.text)
                ]
                gaps = ((b.box[0] - a.box[2], a.box[3] - a.box[1]) for a, b in pairwise(row))
                is_column = len({one.line for one in row}) == len(row) > 2  # noqa: PLR2004
                if span.entry or not (is_column or any(gap > _COLUMN * high for gap, high in gaps)):
                    yield row

    def cover(self, rows: Sequence[Sequence[placed_words.Word]], register: Register) -> None:
        """Add the reader's words under these rows, and then spots until no value is left."""
        for row in rows:
            under = [self._find_words_under(word) for word in row]
            self._add_ranges([word for some in under for word in some])
            self._add_spots([word for word, some in zip(row, under, strict=True) if not some])
        for _ in range(_ROUNDS if rows else 0):
            self._staying = self._lay_under()
            if not (rows := self.locate_values(register)):
                return
            for row in rows:
                self._add_spots(row)

    def _find_words_under(self, seen: placed_words.Word) -> list[Word]:
        left, top, right, bottom = seen.box
        found = []
        for word in self._words if seen.way == placed_words.LEVEL else ():
            x0, y0, x1, y1 = self._to_pixels(word)
            across, down = min(right, x1) - max(left, x0), min(bottom, y1) - max(top, y0)
            if 2 * across > min(right - left, x1 - x0) and 2 * down > min(bottom - top, y1 - y0):
                found.append(word)
        return found

    def _add_ranges(self, words: Sequence[Word]) -> None:
        """What is not yet hidden of these words; neighbours become one range."""
        taken, made = merge_ranges([*self._hidden, *self.ranges]), list[Range]()
        for at in sorted({at for word in words for at in range(word.start, word.end)}):
            if overlaps(taken, at, at + 1):
                continue
            goes_on = made and self._text[made[-1][1] : at] in {"", " "}
            made.append((made.pop()[0] if goes_on else at, at + 1))
        self.ranges += [one for one in made if re.search(r"\w", self._text[one[0] : one[1]])]

    def _add_spots(self, row: Sequence[placed_words.Word]) -> None:
        """A spot over each stretch of the words that lie together on a line."""
        boxes: list[PixelBox] = []
        for before, word in zip([None, *row], row, strict=False):
            box = word.box
            if before and before.line == word.line and _lie_together(before.box, box):
                x0, y0, x1, y1 = zip(boxes.pop(), box, strict=True)
                box = min(x0), min(y0), max(x1), max(y1)
            boxes.append(box)
        page = self._page
        for box in boxes:
            left, top = (max(round(edge / self._scale - _MARGIN, 1), 0) for edge in box[:2])
            right, bottom = (round(edge / self._scale + _MARGIN, 1) for edge in box[2:])
            edges = left, top, min(right, page.width), min(bottom, page.height)
            spot = Spot(page.number, *edges, SpotKind.DETAIL)
            if left < spot.x1 and top < spot.y1 and not any(_holds(s, spot) for s in self.spots):
                self.spots.append(spot)

    def _lay_under(self) -> list[StayingWords]:
        hidden = merge_ranges([*self._hidden, *self.ranges])
        boxes = [*self._covers, *map(self._to_pixels, self.spots)]
        for word in self._words:
            if overlaps(hidden, word.start, word.end):
                boxes += self._cut_hidden(word, hidden)
        mask = paint_mask(self._read.size, (boxes, True))
        return [
            StayingWords(words, mask, doubtful=doubtful, least=_HIDDEN)
            for words, doubtful in ((self._read.words, False), (self._read.doubtful, True))
        ]

    def _cut_hidden(self, word: Word, hidden: Sequence[Range]) -> Iterator[PixelBox]:
        """The boxes of a word's hidden letters."""
        left, top, right, bottom = self._to_pixels(word)
        edges = find_letter_edges(self._text[word.start : word.end])
        for at in range(word.end - word.start):
            if overlaps(hidden, word.start + at, word.start + at + 1):
                x0, x1 = (round(left + (right - left) * edge) for edge in edges[at : at + 2])
                yield x0 - _AROUND, top - _AROUND, x1 + _AROUND, bottom + _AROUND

    def _to_pixels(self, box: Word | Spot | Region) -> PixelBox:
        x0, y0, x1, y1 = (round(edge * self._scale) for edge in (box.x0, box.y0, box.x1, box.y1))
        return x0, y0, x1, y1


def _holds(spot: Spot, other: Spot) -> bool:
    room = other.x0 - spot.x0, other.y0 - spot.y0, spot.x1 - other.x1, spot.y1 - other.y1
    return min(room) > -_MARGIN


def _lie_together(one: PixelBox, other: PixelBox) -> bool:
    gap = max(one[0] - other[2], other[0] - one[2], one[1] - other[3], other[1] - one[3])
    return gap <= 2 * min(one[2] - one[0], one[3] - one[1])


def _split(text: str) -> set[str]:
    return set(spaced(plain(text)).split())


@lru_cache(maxsize=4)  # one case is read many times
def _prepare(register: Register) -> Matcher:
    """The verifier's search for every value of the register."""
    return Matcher(derive(read_values(dump_register(register), None)))

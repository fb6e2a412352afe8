"""A source beside what recipients read of it, and where they read different things. No I/O."""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from services.redaction.domain.ranges import Covered, merge_ranges
from services.redaction.domain.reading.backdrops import find_words_on_backdrop
from services.redaction.domain.reading.model import Block, Reading
from services.redaction.domain.records import Region
from services.redaction.domain.spans import Replacement

Range = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Piece:
    """A stretch of the source and what is read in its place.

    ``kind`` is ``out`` where the two differ, ``kept`` for what was proposed and left, else empty.
    """

    source: str
    result: str
    kind: str = ""
    differs: bool = False


@dataclass(frozen=True, slots=True)
class Difference:
    """Words that recipients read differently: where they stand, and who reads what.

    A line ``of_dates`` gives the words of its first.
    """

    words: str
    places: tuple[Range, ...]
    readings: tuple[tuple[str, tuple[str, ...]], ...]
    of_dates: bool = False


def _within(made: Sequence[Replacement], start: int, end: int) -> Iterator[Replacement]:
    for at in range(bisect_right(made, start, key=lambda one: one.end), len(made)):
        if made[at].start >= end:
            return
        yield made[at]


def apply_within(text: str, made: Sequence[Replacement], start: int, end: int) -> str:
    """A stretch of the text with its sorted replacements; nothing of what is cut through."""
    parts, at = [], start
    for one in _within(made, start, end):
        parts += [text[at : max(at, one.start)], one.text]
        at = one.end
    return "".join([*parts, text[at:end]])


def differences(
    text: str, written: Mapping[str, Sequence[Replacement]], dates: Collection[Range] = ()
) -> list[Difference]:
    """Where recipients read different things, long passages first.

    Equal places are one line, and so are the ``dates`` that part the recipients in the same way.
    """
    sets = [set(made) for made in written.values()]
    uncommon = {one for made in sets for one in made if not all(one in other for other in sets)}
    found: dict[object, Difference] = {}
    for place in merge_ranges((one.start, one.end) for one in uncommon):
        readers: dict[str, tuple[str, ...]] = {}
        for audience, made in written.items():
            read = apply_within(text, made, *place)
            readers[read] = (*readers.get(read, ()), audience)
        if len(readers) > 1:
            line = Difference(text[slice(*place)], (), tuple(readers.items()), place in dates)
            key = tuple(readers.values()) if line.of_dates else line
            line = found.get(key, line)
            found[key] = replace(line, places=(*line.places, place))
    return sorted(found.values(), key=lambda one: (one.of_dates, -len(one.words.split())))


def under_boxes(
    reading: Reading, made: Sequence[Replacement], boxes: Iterable[Region]
) -> list[Replacement]:
    """The replacements with the words under each box gone, and its label in their place."""
    covered = []
    for box in boxes:
        label = f"[{box.label.strip('[]') or 'Covered'}]"
        staying = find_words_on_backdrop(reading, box)
        covered += [
            Replacement(word.start, word.end, label)
            for word in reading.pages[box.page - 1].words
            if box.x0 < word.x1 and word.x0 < box.x1 and box.y0 < word.y1 and word.y0 < box.y1
            if word.start not in staying
        ]
    labels, joined = {one.text for one in covered}, list[Replacement]()
    for one in sorted([*made, *covered]):
        last = joined[-1] if joined else None
        same = last and one.text == last.text and one.text in labels
        if last and (one.start < last.end or (same and reading.text[last.end : one.start] == " ")):
            written = one.text if one.text in labels else last.text
            joined[-1] = Replacement(last.start, max(last.end, one.end), written)
        else:
            joined.append(one)
    return joined


@dataclass(frozen=True, slots=True)
class Sides:
    """A text with what one recipient reads instead, what was kept, and where others differ."""

    text: str
    made: Sequence[Replacement]
    kept: Sequence[Range]
    differing: Covered

    def cells(self, block: Block) -> list[list[Piece]]:
        """A block in pieces; only a table's row has several cells."""
        return [self._pieces(*cell) for cell in block.cells or ((block.start, block.end),)]

    def _pieces(self, start: int, end: int) -> list[Piece]:
        pieces, at = [], start
        for one in _within(self.made, start, end):
            first, last = max(one.start, start), min(one.end, end)
            pieces += self._plain(at, first)
            result = one.text if one.start >= start or one.text.startswith("[Withheld") else ""
            differs = self.differing.touches(first, last)
            pieces.append(Piece(self.text[first:last], result, "out", differs))
            at = last
        return pieces + self._plain(at, end)

    def _plain(self, start: int, end: int) -> list[Piece]:
        """What stands as it is; ``kept`` holds the proposals, whatever was decided of them."""
        inside = [(max(a, start), min(b, end)) for a, b in self.kept if a < end and start < b]
        edges = sorted({start, end, *(edge for one in inside for edge in one)})
        return [
            Piece(self.text[a:b], self.text[a:b], "kept", self.differing.touches(a, b))
            if (a, b) in inside
            else Piece(self.text[a:b], self.text[a:b])
            for a, b in pairwise(edges)
        ]

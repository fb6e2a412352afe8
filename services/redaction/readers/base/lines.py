"""Words on a page and the lines they make.

Geometry only, shared by extracted and recognised text. Coordinates are points from the top left.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise
from operator import le, sub
from statistics import median

from services.redaction.readers.base.right_to_left import as_read, kind_of, runs_leftward

_SHAPES = "\u25a0-\u25ff\u2b1b-\u2b2a\u2756\u274d\u2794\u27a2-\u27a4\u2043\u2219\u2666"
BULLET = re.compile(rf"(?:[•‣·{_SHAPES}*\u2013-]|\(?(?:\d{{1,3}}|[a-z]|[ivx]{{1,5}})[.)])\Z")
_BOXES = frozenset("\u2610\u2612")  # to tick: they stand alone, and are no loose letters
_COLUMN_GAP = 0.65
_SPACED_RUN = 4
_FRAGMENT, _MOSTLY, _BESIDE = 2, 0.6, 2
_CLEARLY_WIDER = 1.8
_WIDEST_SPACING = 1.25  # of the size of type
_SAME_EDGE, _EVEN = 2.0, 0.5
_TOUCHING = 0.5
_BEARINGS = 0.15  # of a typewritten character: the white on both sides of its ink
_OFF_PITCH = 0.4  # of a typewritten character
_TWO_SPACES = 2
_LEAST_LETTERS = 3
_MOST_WORDS = 0.8  # the others may be misread

Box = tuple[float, float, float, float]


@dataclass(slots=True)
class RawWord:
    """One word as found: clean text without white space, box, type size, weight.

    ``items`` are the addresses of the text objects that draw it, where there are any. ``sure`` is
    how sure text recognition was, of a hundred. ``cell`` is the table, row and column it stands in,
    where drawn lines tell, and ``down`` how many further rows that is merged with. A ``turned``
    word was read upside down or on its side. A ``spaced`` one ends a line with a space drawn after
    it. A ``boxed`` one is written one character to a box. Of ``recognised`` words, a ``doubtful``
    one may be misread, and an ``unread`` one is part of a line that could not be read. One that
    ``opens_cell`` is never joined to the letter before it. ``way`` is the direction of typed text
    that is not level, in degrees against the clock. A ``note`` is the reader's word and not the
    sender's, and so are the last ``closed`` characters of a word, each the end of a note.
    """

    text: str
    x0: float
    y0: float
    x1: float
    y1: float
    size: float
    bold: bool = False
    items: frozenset[int] = frozenset()
    group: int = -1
    sure: float = 100.0
    cell: tuple[int, int, int] | None = None
    turned: bool = False
    spaced: bool = False
    boxed: bool = False
    down: int = 0
    recognised: bool = False
    handwritten: bool = False
    doubtful: bool = False
    unread: bool = False
    opens_cell: bool = False
    way: int = 0
    note: bool = False
    closed: int = 0

    def make_note(self, text: str) -> RawWord:
        """A word of the reader's in the same place."""
        return replace(self, text=text, note=True, closed=0)

    def close_note(self) -> RawWord:
        """The word with the bracket that ends a note around it."""
        return replace(self, text=f"{self.text}]", closed=self.closed + 1)


class Line:
    """Words that stand side by side, in the order they are read; they are not changed any more.

    ``box`` is the smallest box around them, ``size`` their type size, ``bold`` whether all are.
    """

    __slots__ = ("_segments", "bold", "box", "size", "words")

    def __init__(self, words: list[RawWord]) -> None:
        self.words = words
        self.box = (
            min([w.x0 for w in words]),
            min([w.y0 for w in words]),
            max([w.x1 for w in words]),
            max([w.y1 for w in words]),
        )
        sizes = [w.size for w in words]
        self.size = sizes[0] if sizes.count(sizes[0]) == len(sizes) else median(sizes)
        self.bold = all([w.bold for w in words])  # noqa: C419 - made for every line of long files
        self._segments: list[list[RawWord]] | None = None

    def segments(self) -> list[list[RawWord]]:
        """The line cut at gaps too wide to be spaces."""
        if self._segments is None:
            self._segments = self._cut()
        return self._segments

    def keep_whole(self) -> None:
        """Take every gap for a space."""
        self._segments = [self.words]

    def as_read(self, *, mostly_leftward: bool) -> Line:
        """The line in the order it is read: as both its ends run, else as most of its page does."""
        kinds = [kind for word in self.words if (kind := kind_of(word.text)) in "RL"] or ["L"]
        leftward = kinds[0] == "R" if kinds[0] == kinds[-1] else mostly_leftward
        if leftward:
            return Line(_in_order(self.words, leftward=True))
        return Line._of([_in_order(segment, leftward=False) for segment in self.segments()])

    def rewritten(self, change: Callable[[RawWord], list[RawWord]]) -> Line:
        """The line with some words in the place of each, cut where it was."""
        return Line._of([[new for word in old for new in change(word)] for old in self.segments()])

    @staticmethod
    def _of(segments: list[list[RawWord]]) -> Line:
        line = Line([word for segment in segments for word in segment])
        line._segments = segments
        return line

    def part_at(self, walls: Sequence[Box]) -> None:
        """Cut the line as well where drawn lines stand between its words."""
        left, top, right, bottom = self.box
        middle = (top + bottom) / 2
        between = [
            (x0 + x1) / 2
            for x0, y0, x1, y1 in walls
            if y0 <= middle <= y1 and left < x0 and x1 < right
        ]
        if between:
            self._segments = [
                part for segment in self.segments() for part in _parted(segment, between)
            ]

    def _cut(self) -> list[list[RawWord]]:
        widest = _COLUMN_GAP * max(self.size, 4.0)
        lefts, rights = [w.x0 for w in self.words], [w.x1 for w in self.words]
        steps = map(sub, lefts[1:], rights)
        if max(steps, default=0.0) <= widest and all(map(le, lefts, lefts[1:])):
            return [self.words]  # the common case, all at once
        first = self.words[0]
        pitch = _measure_pitch(self.words)
        cut = [[first]]
        left, right = first.x0, first.x1
        for before, word in pairwise(self.words):
            x0, x1 = word.x0, word.x1
            wide = x0 - right > widest or left - x1 > widest  # lines may run either way
            if wide and pitch and _is_one_space(before, word, pitch):
                wide = False
            if wide and not (before is first and _is_bullet(before.text)):
                cut.append([])
                left, right = x0, x1
            cut[-1].append(word)
            left = min(left, x0)
            right = max(right, x1)
        return cut


def _measure_pitch(words: Sequence[RawWord]) -> float:
    """Return the width of every character in a line of typewriting, or 0 for other type."""
    if sum(letter.isalpha() for word in words for letter in word.text) < _LEAST_LETTERS:
        return 0.0  # figures have one width in any type
    longest = max(words, key=lambda word: len(word.text))
    pitch = (longest.x1 - longest.x0) / (len(longest.text) - _BEARINGS)
    if pitch <= 0:
        return 0.0
    fitting = [_has_pitch(word, pitch) for word in words]
    for before, word in pairwise(words):
        if word.x0 - before.x1 < _TWO_SPACES * pitch:
            fitting.append(_is_one_space(before, word, pitch))
    return pitch if sum(fitting) >= _MOST_WORDS * len(fitting) else 0.0


def _has_pitch(word: RawWord, pitch: float) -> bool:
    """Return whether a word is as wide as its characters. A stop or a bracket has little ink."""
    unused = len(word.text) - (word.x1 - word.x0) / pitch - _BEARINGS
    thin_ends = [end for end in (word.text[0], word.text[-1]) if not end.isalnum()]
    return -_OFF_PITCH < unused < _OFF_PITCH * (1 + len(thin_ends))


def _is_one_space(before: RawWord, word: RawWord, pitch: float) -> bool:
    """Return whether one typewritten space parts two words. It is as wide as a letter."""
    characters = (word.x0 - before.x0) / pitch
    return abs(characters - len(before.text) - 1) < _OFF_PITCH


def around(boxes: Iterable[Sequence[float]]) -> Box:
    """The smallest box that holds some boxes."""
    x0, y0, x1, y1 = zip(*boxes, strict=True)
    return min(x0), min(y0), max(x1), max(y1)


def _parted(words: list[RawWord], places: Sequence[float]) -> list[list[RawWord]]:
    parts = [[words[0]]]
    for before, word in pairwise(words):
        walled = any(before.x1 - _TOUCHING < x < word.x0 + _TOUCHING for x in places)
        if walled and not (before.boxed and word.boxed):
            parts.append([])
        parts[-1].append(word)
    return parts


def _is_bullet(text: str) -> bool:
    """Whether a line's first word only marks a list item; a lone letter is a misread bullet."""
    return bool(BULLET.match(text)) or (len(text) == 1 and not text.isdigit())


def lines_of(words: Iterable[RawWord]) -> list[Line]:
    """Make lines of words given in reading order, with letter-spaced words put together."""
    lines = group_words(words)
    texts = [word.text for line in lines for word in line]
    if runs_leftward("".join(texts)):
        found = list(_both_ways(_unspaced(lines), "".join(map(kind_of, texts))))
    else:
        found = [Line(_joined_letters(line)) for line in _unspaced(lines)]
    for first, second in pairwise(found):
        _take_as_justified(first, second)
    return found


def has_loose_letters(words: Sequence[RawWord]) -> bool:
    """Whether enough words are only a letter or two that some might be put together."""
    sizes = [len(word.text) for word in words]
    return sizes.count(1) >= _SPACED_RUN or _is_torn(words)


def group_words(words: Iterable[RawWord]) -> list[list[RawWord]]:
    """Group words, given in reading order, by their lines; groups already known are kept."""
    lines: list[list[RawWord]] = []
    before: RawWord | None = None
    for word in words:
        if before is None:
            lines.append([word])
        elif (
            word.y0 == before.y0 < word.y1 == before.y1
            and word.x0 >= before.x0
            and word.group == before.group
        ):
            lines[-1].append(word)  # the common case, without a call
        elif _same_line(before, word):
            lines[-1].append(word)
        else:
            lines.append([word])
        before = word
    return lines


def _take_as_justified(first: Line, second: Line) -> None:
    """Lines set from edge to edge of one column hold no cells, however wide their spaces are."""
    torn = [line for line in (first, second) if len(line.segments()) > 1]
    if not torn or any(abs(first.box[side] - second.box[side]) > _SAME_EDGE for side in (0, 2)):
        return
    spaces = [_spaces(line) for line in (first, second)]
    even = all(gaps and min(gaps) > _EVEN * max(gaps) > 0 for gaps in spaces)
    if even and max(map(len, spaces)) > 1 and not _share_columns(first, second):
        for line in torn:
            line.keep_whole()


def _spaces(line: Line) -> list[float]:
    return [word.x0 - before.x1 for before, word in pairwise(line.words)]


def _share_columns(first: Line, second: Line) -> bool:
    """Whether the words of the shorter line begin where words of the other do."""
    fewer, more = sorted((first.words, second.words), key=len)
    return all(any(abs(w.x0 - o.x0) < _SAME_EDGE for o in more) for w in fewer[1:])


def _same_line(before: RawWord, word: RawWord) -> bool:
    if word.group != before.group:
        return False
    if word.group >= 0:
        return True
    return word.x0 >= before.x0 and _side_by_side(before, word)


def _side_by_side(one: RawWord, other: RawWord) -> bool:
    overlap = min(one.y1, other.y1) - max(one.y0, other.y0)
    return overlap > 0.5 * min(one.y1 - one.y0, other.y1 - other.y0)


def _both_ways(pieces: list[list[RawWord]], kinds: str) -> Iterator[Line]:
    """The lines of a page with Arabic or Hebrew, whose words come in any order within a line."""
    rows: list[list[list[RawWord]]] = []
    for piece in pieces:
        last, word = rows[-1][-1][-1] if rows else None, piece[0]
        if last is None or max(last.group, word.group) >= 0 or not _side_by_side(last, word):
            rows.append([])
        rows[-1].append(piece)
    for row in rows:
        words = [word for piece in row for word in piece]
        if words[0].group < 0 and any(runs_leftward(word.text) for word in words):
            words.sort(key=lambda word: word.x0)
            yield Line(words).as_read(mostly_leftward=kinds.count("R") > kinds.count("L"))
        else:
            yield from (Line(_joined_letters(piece)) for piece in row)


def _in_order(words: list[RawWord], *, leftward: bool) -> list[RawWord]:
    kinds = "".join([kind_of(word.text) for word in words])
    return [words[at] for at in as_read(kinds, leftward=leftward)]


def _unspaced(lines: list[list[RawWord]]) -> list[list[RawWord]]:
    """Put the words of letter-spaced lines together, with their figures and points."""
    torn = [_is_torn(line) for line in lines]
    if not any(torn):
        return lines
    gaps = [_letter_gap(line) if apart else 0.0 for line, apart in zip(lines, torn, strict=True)]
    result = []
    for at, line in enumerate(lines):
        gap = gaps[at] or max(gaps[max(at - _BESIDE, 0) : at + _BESIDE + 1])
        pulled = torn[at] and gap
        result.append(_pulled_together(line, _CLEARLY_WIDER * gap) if pulled else line)
    return result


def _is_torn(words: Sequence[RawWord]) -> bool:
    """Whether nearly everything on the line stands by itself, letter by letter."""
    if len(words) < _SPACED_RUN:
        return False
    sizes = [len(word.text) for word in words if word.text not in _BOXES]
    return sum(map(sizes.count, range(_FRAGMENT + 1))) >= _MOSTLY * len(words)


def _letter_gap(words: list[RawWord]) -> float:
    """The gap between letters where wider ones part words; 0 for a row of figures, say."""
    text = "".join([word.text for word in words])
    if len(words) < 2 * _SPACED_RUN or sum(map(str.isalpha, text)) < _MOSTLY * len(text):
        return 0.0
    gaps = [word.x0 - before.x1 for before, word in pairwise(words)]
    small = median(gaps)
    wide = sum([gap > _CLEARLY_WIDER * small for gap in gaps])
    # Letters that stand further apart are marks in the columns of a table.
    is_spacing = 0 < small <= _WIDEST_SPACING * words[0].size
    return small if is_spacing and wide > 1 else 0.0


def _pulled_together(words: list[RawWord], widest: float) -> list[RawWord]:
    joined = [words[0]]
    for before, word in pairwise(words):
        last = joined[-1]
        # A whole word is not letter-spaced. It may be a name before a row of marks.
        has_whole_word = _is_whole_word(before) or _is_whole_word(word)
        stands_apart = has_whole_word or word.opens_cell or word.note or last.note
        if 0 <= word.x0 - last.x1 <= widest and not stands_apart:
            joined[-1] = _as_one(last, word)
        else:
            joined.append(word)
    return joined


def _is_whole_word(word: RawWord) -> bool:
    return sum(map(str.isalpha, word.text)) > _LEAST_LETTERS


def _as_one(first: RawWord, word: RawWord) -> RawWord:
    return replace(
        first,
        text=first.text + word.text,
        x0=min(first.x0, word.x0),
        y0=min(first.y0, word.y0),
        x1=max(first.x1, word.x1),
        y1=max(first.y1, word.y1),
    )


def _joined_letters(words: list[RawWord]) -> list[RawWord]:
    """Put letter-spaced words ("A m e l i a") together again."""
    if [len(word.text) for word in words].count(1) < _SPACED_RUN:
        return words
    result: list[RawWord] = []
    run: list[RawWord] = []
    for word in words:
        if word.opens_cell:
            result += _merged(run)
            run = []
        if len(word.text) == 1 and word.text.isalpha():
            run.append(word)
        else:
            result += [*_merged(run), word]
            run = []
    return result + _merged(run)


def _merged(run: list[RawWord]) -> list[RawWord]:
    if len(run) < _SPACED_RUN:
        return run
    gaps = [b.x0 - a.x1 for a, b in pairwise(run)]
    usual = max(median(gaps), 0.1)
    merged = [run[0]]
    for gap, word in zip(gaps, run[1:], strict=True):
        if gap > _CLEARLY_WIDER * usual:
            merged.append(word)
        else:
            merged[-1] = _as_one(merged[-1], word)
    return merged

"""Places where the layout interrupts a sentence: page breaks, columns and a sender's asides.

Nothing says for certain where a page's body ends, so every line near a break is tried. The less
likely it is that two pieces belong together, the less is believed of what they spell.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import IntEnum
from itertools import chain, pairwise, product
from typing import NamedTuple

from services.redaction.detectors.word_lists.function_words import AUXILIARIES, PREPOSITIONS
from services.redaction.domain.reading.model import Block, Page
from shared.text.sentences import ends_sentence
from shared.text.words import WORD

Range = tuple[int, int]

_FOOT, _HEAD = 24, 16  # lines or cells that footnotes and footer, and a header, may take
_MOST_GUESSES = 4
_BELOW = 24  # lines or cells among which the next one of a column is sought
_REACH = 80  # characters of context
_NEAR = 8  # characters next to a seam
_CUT = re.compile(r"\d|[-\u00ad]\Z")
_UNFINISHED = tuple(f" {word}" for word in AUXILIARIES | PREPOSITIONS)
_NUMBERED = r"page \d+(?: ?(?:of|/) ?\d+)?"
_PAGE_NUMBER = re.compile(rf"(?i)(?:\b{_NUMBERED}|^\W*\d\d?(?: ?(?:of|/) ?\d+)?)\W*$")
_TYPED_BREAK = re.compile(rf"(?im)\f|\n[ \t-]{{0,120}}+{_NUMBERED}[ \t-]*$")
_TYPED_PIECE = re.compile(r"\S+(?: {1,2}\S+)*")
_TYPED_COLUMNS = re.compile(r"(?m)^.*\S {3,}+\S.*")
_ASIDE = re.compile(r"(\[[a-z][a-z\d ,-]{2,60})(?:\]|: ([^\[\]]{1,2000})\])")
_PROSE = re.compile(r"(?<!\S)[a-z]{2,}(?!\S)|[A-Za-z]:|[A-Z]{2} [A-Z]{2,} [A-Z]{2}")
_COMPLETE = re.compile(r"\d{1,4}([/.-])\d\d\1\d{2,4}|\d\d?:\d\d|")  # a date, a time, nothing
_FIGURE = re.compile(r"\d")


class Fit(IntEnum):
    """How likely it is that pieces are one sentence."""

    POSSIBLE = 0
    LIKELY = 1
    SURE = 2


class Seam(NamedTuple):
    """Ranges of a text to be read one after the other; the first may be a ``heading``."""

    pieces: tuple[Range, ...]
    fit: Fit
    heading: bool = False


class _Line(NamedTuple):
    """Words side by side with no wide gap: their range and their box."""

    start: int
    end: int
    x0: float
    y0: float
    x1: float
    y1: float


def find_seams(text: str, pages: Sequence[Page], rows: Sequence[Block]) -> Iterator[Seam]:
    """Every seam of a text that a value may run over; some more than once."""
    placed = [lines for page in pages if (lines := _split_lines(page))] or _split_typed(text)
    yield from _join_pages(text, placed)
    cells = (
        pair
        for above, below in pairwise(rows)
        if above.table == below.table
        for pair in zip(above.cells, below.cells, strict=False)
    )
    for upper, lower in chain(cells, *map(_pair_downwards, placed)):
        if _COMPLETE.fullmatch(text, *upper):
            continue
        for seam in _join(text, upper, lower, Fit.LIKELY):
            yield Seam(seam.pieces, seam.fit, not text.endswith(_UNFINISHED, *upper))
    yield from _skip_asides(text)


def _join(text: str, first: Range, second: Range, fit: Fit) -> Iterator[Seam]:
    """The seam between two ranges, unless no value can run from one into the other."""
    first = max(first[0], first[1] - _REACH), first[1]
    second = second[0], min(second[1], second[0] + _REACH)
    left, right = text[slice(*first)], text[slice(*second)]
    if not left.strip() or not right.strip() or ends_sentence(left, right):
        return
    if left[-1] in "-\u00ad" and left[-2:-1].isalpha() and right[0].islower():
        yield Seam((first, second), max(fit, Fit.LIKELY))
    elif fit is Fit.SURE or _FIGURE.search(left.rsplit(None, 1)[-1] + right.split(None, 1)[0]):
        yield Seam((first, second), fit if fit is Fit.SURE or _PROSE.search(left) else Fit.POSSIBLE)


def _split_lines(page: Page) -> list[_Line]:
    lines: list[_Line] = []
    words = list(page.words)
    cuts = [
        at
        for at, (one, word) in enumerate(pairwise(words), 1)
        if one.line != word.line or word.x0 - one.x1 > max(word.y1 - word.y0, one.y1 - one.y0)
    ]
    for start, end in pairwise([0, *cuts, len(words)] if words else ()):
        first, last = words[start], words[end - 1]
        top, bottom = min(first.y0, last.y0), max(first.y1, last.y1)
        lines.append(_Line(first.start, last.end, first.x0, top, last.x1, bottom))
    return lines


def _split_typed(text: str) -> list[list[_Line]]:
    """The pages of a text that is laid out with spaces and typed page numbers, if it is."""
    breaks = [found.end() for found in _TYPED_BREAK.finditer(text)]
    if not breaks and not ("   " in text and _TYPED_COLUMNS.search(text)):
        return []
    pages = []
    for start, end in pairwise([0, *breaks, len(text)]):
        lines, at = [], start
        for row, line in enumerate(text[start:end].split("\n")):
            spans = (piece.span() for piece in _TYPED_PIECE.finditer(line))
            lines += [_Line(at + x0, at + x1, x0, row, x1, row + 1) for x0, x1 in spans]
            at += len(line) + 1
        pages.append(lines)
    return [lines for lines in pages if lines]


def _pair_downwards(lines: Sequence[_Line]) -> Iterator[tuple[Range, Range]]:
    """Each line with the one below it, where the text has something else between them."""
    for at, line in enumerate(lines):
        middle = (line.y0 + line.y1) / 2
        for between, other in enumerate(lines[at + 1 : at + _BELOW]):
            if other.y0 > middle and _share_column(line, other):
                if between:
                    yield line[:2], other[:2]
                break


def _share_column(one: _Line, other: _Line) -> bool:
    return one.x0 < other.x1 and other.x0 < one.x1


def _join_pages(text: str, pages: Sequence[Sequence[_Line]]) -> Iterator[Seam]:
    """The last lines of each page with the first of the next."""
    if not pages[1:]:
        return
    edges = [_find_edges(text, lines) for lines in pages]
    keys: dict[_Line, str] = {}
    seen: Counter[str] = Counter()
    for number, (head, foot) in enumerate(edges, 1):
        own = {one: _make_key(text[one.start : one.end], number) for one in head + foot}
        keys |= own
        seen.update(set(own.values()))
    for (_, foot), (head, _) in pairwise(edges):
        ends, starts = (
            _guess_body_edges([one for one in lines if seen[keys[one]] == 1])
            for lines in (foot, head)
        )
        # The next page may begin with a number, before which "No." or "14." ends nothing.
        unfinished = [line for line in foot if not ends_sentence(text[line.start : line.end], "0")]
        figures = {one for one in head if _FIGURE.search(text, one.start, one.start + _NEAR)}
        figures |= {one for one in foot if _CUT.search(text, max(0, one.end - _NEAR), one.end)}
        for last, first in product(unfinished, head):
            fit, start = Fit.POSSIBLE, last.start
            if last in ends and first in starts:
                outermost = (last, first) == (ends[0], starts[0])
                fit = Fit.SURE if outermost else Fit.LIKELY
                start = text.rfind("\n", 0, last.start) + 1
            if fit > Fit.POSSIBLE or last in figures or first in figures:
                yield from _join(text, (start, last.end), first[:2], fit)


def _find_edges(text: str, lines: Sequence[_Line]) -> tuple[list[_Line], list[_Line]]:
    """The top and the bottom lines of a page, each from the edge inwards, without page numbers."""
    down = sorted(lines, key=lambda line: (round(line.y1 / 3), line.start))
    head, foot = (
        [line for line in edge if not _PAGE_NUMBER.search(text[line.start : line.end][-_REACH:])]
        for edge in (down[:_HEAD], down[::-1][:_FOOT])
    )
    return head, foot


def _make_key(line: str, page: int) -> str:
    """What a running header or footer has in common with itself on another page."""
    number = str(page)
    return "".join([word for word in WORD.findall(line.lower()) if word != number])


def _guess_body_edges(inwards: Sequence[_Line]) -> list[_Line]:
    """The outermost line of each column, and those that a gap or another type size sets apart."""
    guesses, inner = [], 0
    for at, line in enumerate(inwards):
        outer = next((one for one in reversed(inwards[:at]) if _share_column(one, line)), None)
        if outer is None:
            guesses.append(line)
        elif inner < _MOST_GUESSES and (at == 1 or _is_apart(outer, line)):
            guesses.append(line)
            inner += 1
    return guesses


def _is_apart(one: _Line, other: _Line) -> bool:
    lower, higher = sorted((one.y1 - one.y0, other.y1 - other.y0))
    return max(one.y0 - other.y1, other.y0 - one.y1) >= 0.8 * higher or lower < 0.9 * higher


def _skip_asides(text: str) -> Iterator[Seam]:
    """The words around a sender's "[sic]", and around and inside their "[amended: ...]"."""
    groups: list[list[int]] = []
    for aside in _ASIDE.finditer(text):
        if not groups or aside.start() - groups[-1][-1] > _REACH:
            groups.append([max(0, aside.start() - _REACH)])
        groups[-1] += [aside.start(), *(aside.span(2) if aside[2] else ()), aside.end()]
    for edges in groups:
        edges.append(min(len(text), edges[-1] + _REACH))
        pieces = []
        for start, end in zip(edges[::2], edges[1::2], strict=True):
            if words := text[start:end].strip():
                first = text.index(words, start)
                pieces.append((first, first + len(words)))
        yield Seam(tuple(pieces), Fit.LIKELY)

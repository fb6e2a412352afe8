"""Values that run over a seam of the layout. Each piece of one becomes a span of its own."""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Container, Iterator, Sequence
from functools import partial
from itertools import islice

from services.redaction.detectors.cells.rows import get_pages, rows_of
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.detectors.registered.naming import NAME
from services.redaction.detectors.scoring.vocabulary import ordinary, surname_word
from services.redaction.detectors.text.seams import Fit, Range, Seam, find_seams
from services.redaction.detectors.word_lists.function_words import DETERMINERS
from services.redaction.domain.detection.overlap import PEOPLE, READ_BY_SOME, SURE, moved, resolve
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from shared.text.folding import fold

_Read = Callable[[str], list[Span]]

_CLOSED = "\n~_\n"  # no rule reads across it
_BATCH = 5000  # seams
_SHORTEST = 5  # letters and digits; pieces spell fewer by chance
_JOINTS = {"-": "\n", "\u00ad": "", "/": "", "@": ""}
_AMID_NUMBER = re.compile(r"(?<=\d)[/.:-]?\d|(?<=\d[/.:-])\d")
_OPEN_ENDED = frozenset({Category.URL, Category.HANDLE})  # any word may go on them
_YEAR = re.compile(r"\d{4}")
_PART_OF_BIRTH = "date of birth (part)"
"""Of a label with a remark no month is shown: half a date may be misread."""


def add_across_seams(text: str, register: Register, found: list[Span], read: _Read) -> list[Span]:
    """``found`` and the pieces of interrupted values. ``read`` gives every rule's spans for a text.

    A finding that some recipients may read gives way to a piece: "March 2017" is no mere date
    after "born on 9".
    """
    seams = find_seams(text, get_pages(text), rows_of(text))
    known = {s.start for s in found if s.category not in READ_BY_SOME and s.confidence >= SURE}
    pieces: list[Span] = []
    while batch := dict.fromkeys(islice(seams, _BATCH)):
        possible = [seam for seam in batch if seam.fit is Fit.POSSIBLE]
        pieces += _read_seams(text, possible, partial(_find_numbers, register), known)
        likely = [seam for seam in batch if seam.fit > Fit.POSSIBLE]
        pieces += _read_seams(text, likely, read, known)
    if not pieces:
        return found
    hidden = merge_ranges(span[:2] for span in pieces if span.category not in READ_BY_SOME)
    return [
        span
        for span in (*pieces, *found)
        if span.category not in READ_BY_SOME or not _overlaps(span, hidden)
    ]


def _overlaps(span: Span, ranges: Sequence[Range]) -> bool:
    at = bisect_left(ranges, (span.end, 0))
    return at > 0 and ranges[at - 1][1] > span.start


def _find_numbers(register: Register, text: str) -> list[Span]:
    folded = fold(text)
    return folded.mapped(list(REGISTERED.numbers(folded.text, register)))


def _read_seams(
    text: str, seams: Sequence[Seam], read: _Read, known: Container[int]
) -> Iterator[Span]:
    """Reads all seams as one text, and answers in offsets of ``text``.

    ``known`` are the places where something begins that is taken out already.
    """
    written, starts, sources, size = [], [], [], 0
    for seam in seams:
        for start, end in seam.pieces:
            joint = _CLOSED if end == seam.pieces[-1][1] else _JOINTS.get(text[end - 1], " ")
            written.append(text[start:end] + joint)
            starts.append(size)
            sources.append((start, end, seam))
            size += len(written[-1])
    joined = "".join(written)
    for span in resolve(read(joined), joined) if joined else ():
        first, last = (bisect_right(starts, at) - 1 for at in (span.start, span.end - 1))
        seam = sources[first][2]
        # Only its cue may lie before the seam: "born on", and the date on the next page.
        announced = span.start == starts[first] and sources[first][:2] != seam.pieces[0]
        announced &= span.category not in READ_BY_SOME and sources[first][0] not in known
        if seam is not sources[last][2] or (first == last and (seam.heading or not announced)):
            continue
        if _is_credible(joined, span, seam.fit, joined[starts[last] : span.end]):
            for at in range(first, last + 1):
                start, end, _ = sources[at]
                shift = start - starts[at]
                piece = moved(span, max(start, span.start + shift), min(end, span.end + shift))
                is_birth = span.category is Category.DATE_OF_BIRTH and "(" not in span.label
                if is_birth and not _YEAR.search(text, *piece[:2]):
                    piece = piece._replace(label=_PART_OF_BIRTH) if first < last else piece
                if "\t" not in text[piece.start : piece.end]:
                    yield piece


def _is_credible(joined: str, span: Span, fit: Fit, tail: str) -> bool:
    """Whether a finding, whose last piece is ``tail``, is more than unrelated pieces may spell."""
    value = joined[span.start : span.end]
    guessed = span.category in _OPEN_ENDED and not span.entry and fit < Fit.SURE and ordinary(tail)
    if guessed or span.confidence < SURE or sum(map(str.isalnum, value)) < _SHORTEST:
        return False
    if _AMID_NUMBER.match(joined, span.start) or _AMID_NUMBER.match(joined, span.end):
        return False
    if span.category is Category.DATE:
        return value.split()[0].lower() not in DETERMINERS
    if span.detector == NAME:
        return True
    if span.category in PEOPLE:
        word = value.split()[-1].lower()
        return fit is Fit.SURE and (surname_word(word) or not ordinary(word))
    return span.category not in READ_BY_SOME and (
        fit is Fit.SURE or span.reason is not Reason.QUASI_ID
    )

"""Detection on the sender's own words, without the notes that readers put between them.

"Born [highlighted: 9 March 2017]" is a date of birth, and "Surname [red]" heads a column of names.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from dataclasses import replace
from itertools import accumulate

from services.redaction.detectors.cells.rows import with_cells
from services.redaction.domain.reader_notes import find_notes, strip_notes
from services.redaction.domain.reading import Reading
from services.redaction.domain.register import Register
from services.redaction.domain.spans import Detect, Span
from services.redaction.engine.guessed_words import allow_for_misreading


def detect_past_notes(detect: Detect, reading: Reading, register: Register) -> list[Span]:
    """The spans that ``detect`` finds without the notes, at their places in the reading."""
    notes = [] if reading.pages else list(find_notes(reading.text))
    if not notes:
        spans = detect(with_cells(reading), register)
        return allow_for_misreading(reading, spans, register) if reading.pages else spans
    ends = [end for _, end in notes]
    removed = [0, *accumulate(end - start for start, end in notes)]
    gaps = [end - count for end, count in zip(ends, removed[1:], strict=True)]

    def shift(at: int) -> int:
        return at - removed[bisect_right(ends, at)]

    blocks = tuple(
        replace(
            one,
            start=shift(one.start),
            end=shift(one.end),
            cells=tuple((shift(start), shift(end)) for start, end in one.cells),
        )
        for one in reading.blocks
    )
    bare = Reading(reading.file_type, strip_notes(reading.text), blocks)
    return [
        span._replace(
            start=span.start + removed[bisect_right(gaps, span.start)],
            end=span.end + removed[bisect_left(gaps, span.end)],
        )
        for span in detect(with_cells(bare), register)
    ]

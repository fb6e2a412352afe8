"""A cell or a wide gap ends a guess at a number."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.cells.rows import Range
from services.redaction.detectors.registered.naming import NAME as REGISTER
from services.redaction.detectors.structured import labelled
from services.redaction.detectors.text._gaps import Gaps
from services.redaction.domain.spans import Category, Span

_NUMBERS = frozenset(
    (Category.COURT_NUMBER, Category.CASE_NUMBER, Category.POLICE_NUMBER, Category.PHONE)
)
_FIGURE = re.compile(r"\d{1,4}|\d+[.,:]\d+|\d\d?/\d\d?")
_DATE = re.compile(r"\d{1,4}([/.-])\d\d?\1\d{2,4}")


def end_numbers(text: str, spans: Sequence[Span], gaps: Gaps) -> Iterator[Span]:
    """Yield the spans, without the numbers that are only figures side by side."""
    for span in spans:
        is_number = span.category in _NUMBERS and span.detector != REGISTER
        crossed = gaps.find(span.start, span.end) if is_number else []
        starts = [span.start, *(gap.end for gap in crossed)]
        ends = [*(gap.start for gap in crossed), span.end]
        ranges = list(zip(starts, ends, strict=True))
        is_in_boxes = all(end - start == 1 for start, end in ranges)
        if not crossed or is_in_boxes or not _is_made_of_figures(text, span, ranges):
            yield span


def _is_made_of_figures(text: str, span: Span, ranges: Sequence[Range]) -> bool:
    """Return whether a number is only figures or dates side by side, which nothing announces.

    A check digit proves nothing here, since one row of figures in ten has the right one.
    """
    if labelled.before(text, span.start) or labelled.named_before(text, span.start):
        return False
    values = [text[start:end] for start, end in ranges]
    if not all(_FIGURE.fullmatch(value) or _DATE.fullmatch(value) for value in values):
        return False
    # People do write a telephone number in short groups, but never with a date among them.
    return span.category is not Category.PHONE or any(map(_DATE.fullmatch, values))

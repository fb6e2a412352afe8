"""What detection may claim of a scanned page, whose words can be misread."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from services.redaction.domain.overlap import PEOPLE, READ_BY_SOME, moved
from services.redaction.domain.reading import PageSource, Reading
from services.redaction.domain.recognised import overlaps
from services.redaction.domain.spans import Category, Span
from services.redaction.readers.marks.mark import OPTIONS

UNCLEAR = "unclear word"
_WORD = re.compile(r"[^\W\d_]{3,}")
_FIGURES = re.compile(r"[(+]?\d[\dOoIlS()-]*(?: [\d(][\dOoIlS()-]*){1,4}(?![\w/:])(?![.,]\d)")
_WHOLE = 10  # figures of a whole telephone or NHS number
_DIGITS = (7, 13)  # of a telephone number, or of one that is like it


def allow_for_misreading(reading: Reading, spans: Sequence[Span]) -> list[Span]:
    """The spans, with no person made of a doubtful word and no number taken only in part."""
    judged = [one for span in spans for one in _judge_person(reading, span)]
    for page in (page for page in reading.pages if page.source is PageSource.OCR):
        for number in _FIGURES.finditer(reading.text, page.start, page.end):
            if _DIGITS[0] <= sum(map(str.isdigit, number[0])) <= _DIGITS[1]:
                _take_whole(reading.text, judged, *number.span())
    return judged


def _judge_person(reading: Reading, span: Span) -> Iterator[Span]:
    """A stranger needs one word that was surely read. Other words still go, as what they are."""
    stranger = not span.entry and span.category in PEOPLE
    if not stranger or not overlaps(reading.doubtful, span.start, span.end):
        yield span
        return
    words = list(_WORD.finditer(reading.text, span.start, span.end))
    if any(not overlaps(reading.doubtful, *word.span()) for word in words):
        yield span
    elif reading.text[span.start : span.end].casefold() not in OPTIONS:  # else a ticked answer
        yield span._replace(category=Category.OTHER, label=UNCLEAR)


def _take_whole(text: str, spans: list[Span], start: int, end: int) -> None:
    """Widen the spans that take a part of a range until they have all of it between them."""
    touching = [at for at, span in enumerate(spans) if span.start < end and start < span.end]
    if any(spans[at].category in {*READ_BY_SOME, Category.DATE_OF_BIRTH} for at in touching):
        return  # a date beside a figure
    taken = "".join(text[max(spans[at].start, start) : spans[at].end] for at in touching)
    if sum(map(str.isdigit, taken)) >= _WHOLE:
        return  # what is left is another figure, perhaps a dose
    for at in touching:
        span = spans[at]
        first = min(span.start, start) if at == touching[0] else span.start
        last = max(span.end, end) if at == touching[-1] else spans[at + 1].start
        spans[at] = moved(span, first, last)

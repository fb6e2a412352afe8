"""Detection on the sender's own words, without the notes that readers put between them.

"Born [highlighted: 9 March 2017]" is a date of birth, and "Surname [red]" heads a column of names.
What is written twice because a part of it is crossed out is searched once in each form.
"""

from bisect import bisect_right, insort
from collections.abc import Iterator, Sequence
from itertools import groupby

from services.redaction.detectors.cells.rows import with_cells
from services.redaction.detectors.registered.naming import NAME as BY_REGISTER
from services.redaction.domain.ranges import merge_ranges
from services.redaction.domain.reading.crossed_out import WrittenTwice, list_written_twice
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import Range, list_notes
from services.redaction.domain.reading.senders_words import SendersWords
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Detect, Findings, Span
from services.redaction.engine.detection.guessed_words import _mend_dates, allow_for_misreading


def detect_past_notes(detect: Detect, reading: Reading, register: Register) -> list[Span]:
    """The spans that ``detect`` finds without the notes, at their places in the reading.

    They are ``Findings``.
    """
    mended = _mend_dates(reading)

    def detect_without(more: Sequence[Range]) -> Findings:
        notes = list_notes(reading)
        own = SendersWords(mended, merge_ranges([*notes, *more]) if more else notes)
        found = Findings.of(detect(with_cells(own.make_reading()), register))
        if not (own.cuts or own.headings):
            return found
        spans, listed = (restore_spans(some, own, reading.text) for some in (found, found.listed))
        return found.with_spans(spans, listed)

    twice = list(list_written_twice(reading))
    spans = detect_without([one.stands for one in twice])
    if twice:
        starts = [one.stands[0] for one in twice]
        for span in detect_without([one.was for one in twice]):
            first, last = twice[max(0, bisect_right(starts, span.end - 1) - 1)].stands
            if span.start < last and first < span.end:
                insort(spans, span._replace(start=max(span.start, first)))
        _take_twins(spans, twice)
    judged = allow_for_misreading(reading, spans, register) if reading.pages else spans
    return spans.with_spans(judged)


def restore_spans(spans: Sequence[Span], own: SendersWords, text: str) -> Iterator[Span]:
    """Spans in the reading, cut around the reader's own words: a label must not swallow those.

    A heading that is also a registered name stays proposed, since the verifier would stop it.
    """
    for span in spans:
        list_parts = own.list_between if span.detector == BY_REGISTER else own.list_outside_headings
        for start, end in list_parts(*own.restore(span.start, span.end)):
            if words := text[start:end].strip():
                first = text.index(words, start)
                yield span._replace(start=first, end=first + len(words))


def _take_twins(spans: list[Span], twice: Sequence[WrittenTwice]) -> None:
    """A word that is taken out in one form is taken out in the other."""

    def find_span(start: int, end: int) -> Span | None:
        at = bisect_right(spans, end - 1, key=lambda one: one.start) - 1
        return spans[at] if at >= 0 and spans[at].end > start else None

    for twins in (one.twins for one in twice):
        for pairs in (twins, [pair[::-1] for pair in twins]):
            free = [(word, None if find_span(*word) else find_span(*twin)) for word, twin in pairs]
            for span, run in groupby(free, lambda one: one[1]):
                if span:
                    words = [word for word, _ in run]
                    insort(spans, span._replace(start=words[0][0], end=words[-1][1]))

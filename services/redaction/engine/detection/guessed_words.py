"""What detection may claim of a scanned page, whose words can be misread."""

import re
from bisect import bisect_left, insort
from collections.abc import Iterator, Sequence
from dataclasses import replace

from rapidfuzz.distance import Levenshtein

from services.redaction.detectors.ner.words import is_everyday, is_listed_name
from services.redaction.detectors.structured.identifiers import labelled_values
from services.redaction.domain.detection.overlap import PEOPLE, READ_BY_SOME, moved
from services.redaction.domain.reading.model import Page, PageSource, Reading, SpotKind
from services.redaction.domain.reading.recognised import list_guesses, overlaps
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.readers.marks.mark import OPTIONS, is_within

UNCLEAR, UNCLEAR_NUMBER = "unclear word", "unclear number"
_SIGNATURE = "signature"
_LONE_WORDS = re.compile(r"[.,!]\n([A-Z][a-z]*(?:\.? [A-Z][a-z]*){0,2})(?=\.?$)", re.MULTILINE)
_NAMED = PEOPLE | {Category.ORGANISATION}
_MISREAD_DATE = re.compile(
    r"(?<![\w/.-])(0[1-9]|[12]\d|3[01])[1/](0[1-9]|1[0-2])[1/]((?:19|20)?\d\d)(?![\w/-])"
)
_ASKS_FOR_DATE = re.compile(r"(?i)\b(?:dated?|d\.?o\.?b|born)\b")
_FORM = 200  # characters within which a field or a column has its name
_WORD = re.compile(r"[^\W\d_]{3,}(?:['\u2019]\w+)?")
_FIGURES = re.compile(
    r"(?<![\d:./])[(+]?\d[\dOoIlS()-]*(?: [\d(][\dOoIlS()-]*){0,4}(?![\w/:])(?![.,]\d)"
)
_WHOLE = 10  # figures of a whole telephone or NHS number
_LONG, _SLIPS = 9, 2  # figures of a number that is no date, and those that may be misread
_SPACES = 2  # in one number; more make a row of readings
_DIGITS = (7, 13)  # of a telephone number, or of one that is like it


def allow_for_misreading(reading: Reading, spans: Sequence[Span], register: Register) -> list[Span]:
    """The spans, with no person made of a doubtful word and no number taken only in part."""
    judged: list[Span] = []
    guesses = list_guesses(reading)
    starts, done = [span.start for span in spans], 0
    for page in (page for page in reading.pages if page.source is PageSource.OCR):
        first, end = bisect_left(starts, page.start), bisect_left(starts, page.end)
        own = [kept for span in spans[first:end] for kept in _judge_name(reading, span)]
        for number in _FIGURES.finditer(reading.text, page.start, page.end):
            if not _DIGITS[0] <= len(_keep_digits(number[0])) <= _DIGITS[1]:
                continue
            if any(span.start < number.end() and number.start() < span.end for span in own):
                _take_whole(reading.text, own, *number.span())
            elif found := _judge_number(
                number[0],
                number.start(),
                guessed=overlaps(guesses, *number.span()),
                register=register,
            ):
                insort(own, found)
        for start, last in _find_lone_signatures(reading, page):
            if not any(span.start < last and start < span.end for span in own):
                insort(own, _propose(start, last, _SIGNATURE))
        judged += [*spans[done:first], *own]
        done = end
    judged += spans[done:]
    for unknown in list(_find_unknown_stamped(reading, judged)):
        insort(judged, unknown)
    return judged


def _find_unknown_stamped(reading: Reading, spans: Sequence[Span]) -> Iterator[Span]:
    """Yield the words of stamps that are no everyday words, and that nothing else has found.

    Print hides parts of a stamp's letters, so a name may be misread although recognition is sure.
    """
    offered = [spot for spot in reading.spots if spot.kind is SpotKind.STAMP]
    for stamp in reading.stamps:
        boxes = [
            (spot.x0, spot.y0, spot.x1, spot.y1) for spot in offered if spot.page == stamp.page
        ]
        if all(is_within(box, boxes) for box in stamp.boxes):
            continue  # a person looks at it on its page
        own = [span for span in spans if span.start < stamp.end and stamp.start < span.end]
        for word in _WORD.finditer(reading.text, stamp.start, stamp.end):
            start, end = word.span()
            is_found = any(span.start < end and start < span.end for span in own)
            if not is_found and not is_everyday(word[0].casefold()):
                yield _propose(start, end, UNCLEAR)


def _find_lone_signatures(reading: Reading, page: Page) -> Iterator[tuple[int, int]]:
    """Yield the handwriting that stands alone under a printed sentence and can be a name.

    Detection passes over a surname that is an everyday word, since nothing announces it there.
    """
    for line in _LONE_WORDS.finditer(reading.text, page.start, page.end):
        start, end = line.span(1)
        follows_print = not overlaps(reading.handwritten, line.start(), start)
        if not follows_print or not overlaps(reading.handwritten, start, end):
            continue
        words = line[1].casefold().split()
        if any(is_listed_name(word) and word not in OPTIONS for word in words):
            yield start, end


def _propose(start: int, end: int, label: str) -> Span:
    return Span(start, end, Category.OTHER, label, Reason.DIRECT_ID, "recognition", 0.5)


def _judge_name(reading: Reading, span: Span) -> Iterator[Span]:
    """A stranger's name needs one word that was surely read.

    Other words still go, as what they are, unless they are a ticked answer.
    """
    if span.entry or span.category not in _NAMED:
        yield span
        return
    words = _WORD.finditer(reading.text, span.start, span.end)
    sure = any(not overlaps(reading.doubtful, *word.span()) for word in words)
    if sure or not overlaps(reading.doubtful, span.start, span.end):
        yield span
    elif reading.text[span.start : span.end].casefold() not in OPTIONS:
        yield span._replace(category=Category.OTHER, label=UNCLEAR)


def _mend_dates(reading: Reading) -> Reading:
    """Return the reading for detection, with the strokes of dates that were read as ones.

    "08105/25" has the shape of a court's number. As "08/05/25" it is judged like any date, and so
    is still hidden if it is a birth. A number that a word announces is left as it was read.
    """
    guesses = list_guesses(reading)

    def mend(found: re.Match[str]) -> str:
        start, end = found.span()
        is_asked_for = _ASKS_FOR_DATE.search(reading.text, max(0, start - _FORM), start)
        if not is_asked_for or labelled_values.before(reading.text, start):
            return found[0]
        is_guessed = overlaps(guesses, start, end)
        return "/".join(found.groups()) if is_guessed and "/" in found[0] else found[0]

    text = _MISREAD_DATE.sub(mend, reading.text) if guesses else reading.text
    return reading if text == reading.text else replace(reading, text=text)


def _judge_number(text: str, start: int, *, guessed: bool, register: Register) -> Span | None:
    """A number that nothing found, if it is nearly a registered one, or long and only guessed."""
    digits, end = _keep_digits(text), start + len(text)
    for entry in register.entries:
        for value in (*entry.phones, *(one.value for one in entry.identifiers)):
            own = _keep_digits(value)
            if len(own) >= _LONG and Levenshtein.distance(digits, own) <= _SLIPS:
                guessed = True
    if not guessed or len(digits) < _LONG or text.count(" ") > _SPACES:
        return None
    return _propose(start, end, UNCLEAR_NUMBER)


def _keep_digits(text: str) -> str:
    return "".join(filter(str.isdigit, text))


def _take_whole(text: str, spans: list[Span], start: int, end: int) -> None:
    """Widen the spans that take a part of a range until they have all of it between them."""
    touching = [at for at, span in enumerate(spans) if span.start < end and start < span.end]
    if any(spans[at].category in {*READ_BY_SOME, Category.DATE_OF_BIRTH} for at in touching):
        return  # a date beside a figure
    taken = "".join(text[max(spans[at].start, start) : spans[at].end] for at in touching)
    if len(_keep_digits(taken)) >= _WHOLE:
        return  # what is left is another figure, perhaps a dose
    for at in touching:
        span = spans[at]
        first = min(span.start, start) if at == touching[0] else span.start
        last = max(span.end, end) if at == touching[-1] else spans[at + 1].start
        spans[at] = moved(span, first, last)

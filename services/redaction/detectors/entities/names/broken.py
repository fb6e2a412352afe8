"""The rest of a name or a value that an apostrophe, a hyphen or a line's number has cut off."""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterable, Sequence

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.layout import NOTHING
from services.redaction.detectors.text.rescan import again
from services.redaction.domain.detection.overlap import PEOPLE, READ_BY_SOME, moved
from services.redaction.domain.names.torn_words import SPEAKER, find_line_numbers, find_tears
from services.redaction.domain.spans import Span, stamped

_PREFIX = re.compile(r"(?<![\w'\u2019])[OoDd]['\u2019]\Z")
_PREFIX_LENGTH = len("o'")
_TORN_END = re.compile(r"-[ \t]*\n\s*(?:\d{1,4}[.):]?[ \t]+)?(?!(?:and|or|to)\b)[a-z]+")
_PLAIN_TEAR = re.compile(r"-[ \t]*\n[ \t]*[a-z]+")
_AFTER_PREFIX = re.compile(
    rf"(?<![\w'\u2019\u2018])[OD]['\u2019]([ \r]?[ \n] *{NOTHING}*)([A-Z]\w+)"
)
_OPEN_QUOTE = re.compile(r"(?<!\w)['\u2018]\w[^'\u2019\n]*\Z")
_QUOTED = 40  # characters


def close_tears(text: str) -> str:
    """Return the text, as long as it was, without what parts the pieces of a word.

    That is the number of a line, and the gap after the "O'" of a surname.
    """
    pieces, done = [], 0
    for start, end in find_tears(text, 0, len(text)):
        pieces += [text[done:start], "\n".ljust(end - start, NOTHING)]
        done = end
    return _AFTER_PREFIX.sub(_join_prefix, "".join([*pieces, text[done:]]))


def read_over_line_numbers(
    text: str, found: list[Span], read: Callable[[str], list[Span]]
) -> list[Span]:
    """Return ``found``, and what ``read`` finds once the numbers of the lines are out of the way.

    The second reading only adds, since "12 Mill Lane" and "13 Mill Lane" count up as lines do.
    """
    numbers = find_line_numbers(text, 0, len(text))
    if not numbers:
        return found
    registered = [span for span in found if span.entry and span.category in PEOPLE]
    first = {span.start: span.entry for span in registered}
    last = {span.end: span.entry for span in registered}

    inside = {at for span in registered for at in range(span.start + 1, span.end)}

    def joins_two_people(span: Span) -> bool:
        if span.category in PEOPLE and span.start in inside:
            return True  # "Darren Hartley", and "Kayden" on the next line
        people = {first.get(span.start), last.get(span.end)}
        return not span.entry and None not in people and len(people) > 1

    added = [
        span
        for span in again(text, _drop_numbers(text, numbers), read)
        if span.category not in READ_BY_SOME
        and _is_at_line_number(span, numbers)
        and not joins_two_people(span)
    ]
    return [_end_before_number(text, span, numbers) for span in found] + stamped("lines", added)


def _drop_numbers(text: str, numbers: Sequence[tuple[int, int]]) -> str:
    """Return the text, as long as it was, with a space for each number inside a sentence."""
    pieces, done = [], 0
    for start, end in numbers:
        goes_on = text[start - 1].isalnum() and not SPEAKER.match(text, end)
        pieces += [text[done:start], (" " if goes_on else "\n").ljust(end - start, NOTHING)]
        done = end
    return "".join([*pieces, text[done:]])


def _find_last_number(span: Span, numbers: Sequence[tuple[int, int]]) -> tuple[int, int]:
    """Return the last line number that begins before a span's end, or an empty range."""
    index = bisect_right(numbers, (span.end, 0))
    return numbers[index - 1] if index else (-1, -1)


def _is_at_line_number(span: Span, numbers: Sequence[tuple[int, int]]) -> bool:
    """Return whether a span runs over a line number, or follows the one that hid its cue."""
    start, end = _find_last_number(span, numbers)
    return span.start < start or span.start == end


def _end_before_number(text: str, span: Span, numbers: Sequence[tuple[int, int]]) -> Span:
    """Return a span without the number of the next line, which it took for its last figures."""
    start, end = _find_last_number(span, numbers)
    if span.start < start and span.end <= end:
        return moved(span, span.start, span.start + len(text[span.start : start].rstrip(".,")))
    return span


def _join_prefix(found: re.Match[str]) -> str:
    """Return "O' Rourke" as one word, and the end of "'Plan D' Craig said" as it is."""
    start, (gap, word) = found.start(), found.groups()
    closes_quote = _OPEN_QUOTE.search(found.string, max(0, start - _QUOTED), start)
    if closes_quote and (found[0][0] == "D" or ordinary(word.lower())):
        return found[0]
    return found[0].replace(gap, NOTHING * len(gap), 1)


def complete_broken_names(text: str, spans: Iterable[Span]) -> list[Span]:
    """Return the spans, each name with the "o'" before it and the "-bottom" on its next line."""
    return [_complete(text, span) if span.category in PEOPLE else span for span in spans]


def _complete(text: str, name: Span) -> Span:
    if prefix := _PREFIX.search(text, max(0, name.start - _PREFIX_LENGTH), name.start):
        name = name._replace(start=prefix.start())
    # The register knows where its names end, so "Okafor-" and "led" are two words.
    if name.detector != "register" and (rest := _TORN_END.match(text, name.end)):
        is_numbered = any(find_tears(text, *rest.span()))
        if is_numbered or _PLAIN_TEAR.fullmatch(rest[0]):
            name = name._replace(end=rest.end())
    return name

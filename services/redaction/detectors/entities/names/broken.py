"""The rest of a name that an apostrophe, or a hyphen at the end of a line, has cut off."""

import re
from collections.abc import Callable, Iterable, Iterator

from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.layout import NOTHING
from services.redaction.domain.detection.overlap import PEOPLE, READ_BY_SOME, moved
from services.redaction.domain.names.torn_words import find_line_numbers
from services.redaction.domain.spans import Span

_PREFIX = re.compile(r"(?<![\w'\u2019])[OoDd]['\u2019]\Z")
_PREFIX_LENGTH = len("o'")
_TORN_END = re.compile(r"-[ \t]*\n\s*(?:\d{1,4}[.):]?[ \t]+)?(?!(?:and|or|to)\b)[a-z]+")
_PLAIN_TEAR = re.compile(r"-[ \t]*\n[ \t]*[a-z]+")
_AFTER_PREFIX = re.compile(
    rf"(?<![\w'\u2019\u2018])[OD]['\u2019]([ \r]?[ \n] *{NOTHING}*)([A-Z]\w+)"
)
_OPEN_QUOTE = re.compile(r"(?<!\w)['\u2018]\w[^'\u2019\n]*\Z")
_AROUND = 140  # characters; the number of the line before must be among them
_QUOTED = 40  # characters


def close_tears(text: str) -> str:
    """Return the text, as long as it was, without what parts the pieces of a word.

    That is the number of a line, and the gap after the "O'" of a surname.
    """
    pieces, done = [], 0
    for start, end in find_line_numbers(text, 0, len(text)):
        pieces += [text[done:start], "\n".ljust(end - start, NOTHING)]
        done = end
    return _AFTER_PREFIX.sub(_join_prefix, "".join([*pieces, text[done:]]))


def find_torn_values(text: str, read: Callable[[str], list[Span]]) -> Iterator[Span]:
    """Yield what ``read`` finds over a line number, which a table's rows and cells would cut."""
    for start, end in find_line_numbers(text, 0, len(text)):
        first = max(0, start - _AROUND)
        for span in read(text[first : end + _AROUND]):
            if span.category not in READ_BY_SOME and span.start < start - first < span.end:
                yield moved(span, first + span.start, first + span.end)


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
        is_numbered = any(find_line_numbers(text, *rest.span()))
        if is_numbered or _PLAIN_TEAR.fullmatch(rest[0]):
            name = name._replace(end=rest.end())
    return name

"""The rest of a name that an apostrophe, or a hyphen at the end of a line, has cut off."""

import re
from collections.abc import Iterable

from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.spans import Span

_PREFIX = re.compile(r"(?<![\w'\u2019])[OoDd]['\u2019]\Z")
_PREFIX_LENGTH = len("o'")
_TORN_END = re.compile(r"-[ \t]*\n[ \t]*(?!(?:and|or|to)\b)[a-z]+")


def complete_broken_names(text: str, spans: Iterable[Span]) -> list[Span]:
    """Return the spans, each name with the "o'" before it and the "-bottom" on its next line."""
    return [_complete(text, span) if span.category in PEOPLE else span for span in spans]


def _complete(text: str, name: Span) -> Span:
    if prefix := _PREFIX.search(text, max(0, name.start - _PREFIX_LENGTH), name.start):
        name = name._replace(start=prefix.start())
    # The register knows where its names end, so "Okafor-" and "led" are two words.
    if name.detector != "register" and (rest := _TORN_END.match(text, name.end)):
        name = name._replace(end=rest.end())
    return name

"""Figures that look like a reference and are a measurement, a score or a time stamp."""

import re

from services.redaction.detectors.structured.identifiers import labelled_values
from services.redaction.domain.spans import Span

_REACH = 40  # characters to either side
_PRESSURE = r"(?:[4-9]\d|[12]\d\d)/(?:[2-9]\d|1[0-5]\d)(?![\d/])"
_NAMED_PRESSURE = re.compile(
    rf"(?i:\b(?:b[./]?p|blood pressure)\b)[ \t:=.-]{{0,3}}(?:(?:was|is|of) )?"
    rf"(?P<value>{_PRESSURE}(?: ?[A-Z]\b| ?(?i:mmHg))?)"
)
# The letter begins the next observation, such as the pulse in "104/62 P 96".
_PRESSURE_IN_A_ROW = re.compile(rf"(?<![\w/])(?P<value>{_PRESSURE} [PRT])[ :=]{{1,2}}\d\d")
_TIME_STAMP = re.compile(
    r"(?<=\d{4}-\d\d-\d\d)(?P<value>[T ][0-2]\d:[0-5]\d(?::[0-5]\d(?:[.,]\d{1,9})?)?"
    r"(?:Z|[+-][01]\d:?[0-5]\d)?)(?!\w)"
)
# A guess may have taken in the word before them, and a paragraph's number before that.
_NUMBERED = r"(?:(?<![^\n])[A-Z]?\d\d?\.? )?"
_WEIGHTS = re.compile(
    rf"(?P<value>{_NUMBERED}(?i:\bweigh(?:ts?|ed|ing|s)\b)[ :]{{1,2}}(?:(?:were|of) )?"
    r"[1-9]\d{2,3}(?:,? [1-9]\d{2,3})+(?: ?g\b)?)(?!\w)"
)
_WITH_A_UNIT = re.compile(
    r"(?<![\w/.+-])(?<!\d )(?P<value>[1-9]\d{1,3}(?: [1-9]\d{1,3})+ ?(?:[km]?g|ml|[cm]m))\b"
)
_SCORES = re.compile(
    rf"(?P<value>{_NUMBERED}(?i:\bscor(?:es?|ed|ing)\b)[ :]{{1,2}}(?:(?:were|of) )?"
    r"\d\d?(?:,? \d\d?)+)(?! ?\d)"
)
_SURE = (_NAMED_PRESSURE, _TIME_STAMP, _WEIGHTS, _SCORES)
_UNLESS_LABELLED = (_PRESSURE_IN_A_ROW, _WITH_A_UNIT)


def is_measurement(text: str, span: Span) -> bool:
    """Return whether all of a span lies in measurements, scores or a time stamp's time of day."""
    if any(_lies_in(pattern, text, span) for pattern in _SURE):
        return True
    is_likely = any(_lies_in(pattern, text, span) for pattern in _UNLESS_LABELLED)
    return is_likely and not labelled_values.before(text, span.start)


def _lies_in(pattern: re.Pattern[str], text: str, span: Span) -> bool:
    near = pattern.finditer(text, max(0, span.start - _REACH), span.end + _REACH)
    return any(
        found.start("value") <= span.start and span.end <= found.end("value") for found in near
    )

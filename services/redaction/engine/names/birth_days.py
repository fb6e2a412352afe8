"""Finds the ordinary dates that fall on a day which a case's file gives as a birth.

Such a day spreads through a case as a name does, by its key. This module does no I/O.
"""

from collections.abc import Collection, Iterable, Iterator

from services.redaction.domain.dates.birth_dates import (
    AFTER_A_NAME,
    BIRTH,
    QUESTIONS,
    SAME_DAY,
    name_days,
)
from services.redaction.domain.detection.found_names import BY_CASE, derive_day_key
from services.redaction.domain.spans import BY_HAND, UNSURE, Category, Reason, Span

_OF_BIRTHS = QUESTIONS | {BIRTH, AFTER_A_NAME}


def list_births(text: str, spans: Iterable[Span], salt: bytes) -> Iterator[tuple[int, Span]]:
    """Yield the key and the span of each day that is, or may be, an unregistered birth."""
    births = (span for span in spans if span.label in _OF_BIRTHS and not span.entry)
    return _list_day_keys(text, births, salt)


def list_ordinary_days(text: str, spans: Iterable[Span], salt: bytes) -> Iterator[tuple[int, Span]]:
    """Yield the key and the span of each day that some recipients read as it is written."""
    dates = (span for span in spans if span.category is Category.DATE and span.detector != BY_HAND)
    return _list_day_keys(text, dates, salt)


def find_same_days(
    text: str, spans: Iterable[Span], births: Collection[int], salt: bytes
) -> dict[Span, int]:
    """Return a doubtful span for each ordinary date that is one of the ``births``, with its key."""
    found = {}
    for key, date in list_ordinary_days(text, spans, salt) if births else ():
        if key in births:
            kind = Category.DATE_OF_BIRTH, SAME_DAY, Reason.DIRECT_ID
            found[Span(date.start, date.end, *kind, BY_CASE, UNSURE)] = key
    return found


def _list_day_keys(text: str, spans: Iterable[Span], salt: bytes) -> Iterator[tuple[int, Span]]:
    for span in spans:
        for day in name_days(text[span.start : span.end]):
            yield derive_day_key(salt, day), span

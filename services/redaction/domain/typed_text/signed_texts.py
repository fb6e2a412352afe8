"""What must not stand in a text that goes to the Panel word for word."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Any

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import replacements
from services.redaction.domain.register.entries import Register
from services.redaction.domain.register.generic_words import GENERIC
from services.redaction.domain.second_reading.residual import has_fine_age
from services.redaction.domain.spans import Span
from shared.contracts.envelope import canonical
from shared.contracts.marks import REGISTERED, Mark
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.ids import is_id

PANEL = Audience(AudienceKind.PANEL)
_LIKELY = 0.6
"""From here on a match with the register is the register's value; below, a reader may judge."""
_IDS = frozenset(("case", "annexes", "review_document"))
_CHOICES = frozenset(("format", "outcome", "national_view", "criterion"))
_CODE = re.compile(r"[a-z-]+(?:/\d+)?")
_COUNTED = re.compile(r"\b(\w+) (?:[A-Z]|\d{1,2})\b")


@dataclass(frozen=True, slots=True)
class Finding:
    """Marked words. ``setting`` is what a second reader passes: the words in their context."""

    mark: Mark
    setting: bytes
    is_like_register: bool = False


def written(value: Any, way: tuple[str, ...] = ()) -> Iterator[tuple[str, str]]:
    """Every string and number in a JSON value, by field, but for ids and the codes of choices.

    An id may spell a name by chance ("case-01marge7…"), and no author could put it in other words.
    """
    if isinstance(value, dict):
        for key in sorted(value):
            yield from (one for one in written(value[key], (*way, key)) if _typed(key, one[1]))
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from written(item, (*way, str(index)))
    elif isinstance(value, str | int | float) and not isinstance(value, bool):
        yield "-".join(way), str(value)


def _typed(key: str, text: str) -> bool:
    return not ((key in _IDS and is_id(text)) or (key in _CHOICES and _CODE.fullmatch(text)))


def findings(
    field: str, text: str, spans: Iterable[Span], register: Register, audience: Audience = PANEL
) -> list[Finding]:
    """The spans that the audience's copy of a document would not keep, but for labels."""
    labels = list(_labels(text, register))
    if register.exact_dates_for and has_fine_age(text, spans := list(spans)):
        # No second reader is asked whether a day gives a birth away, as she is in a document.
        register = replace(register, exact_dates_for=frozenset())
    return [
        _finding(field, text, span)
        for span in spans
        if not any(start <= span.start and span.end <= end for start, end in labels)
        and replacements(text, [span], audience, register, Labeller())
    ]


def _labels(text: str, register: Register) -> Iterator[tuple[int, int]]:
    """Where the register's labels stand, and others of their kind: "Child B", "Nurse 2"."""
    for entry in register.entries:
        yield from (one.span() for one in re.finditer(rf"\b{re.escape(entry.label)}\b", text))
    yield from (one.span() for one in _COUNTED.finditer(text) if one[1].lower() in GENERIC)


def _finding(field: str, text: str, span: Span) -> Finding:
    registered = span.entry and span.confidence >= _LIKELY
    category = REGISTERED if registered else span.category.value
    finding = make_finding(Mark(field, span.start, span.end, category), text, span.label)
    return replace(finding, is_like_register=bool(span.entry) and not registered)


def make_finding(mark: Mark, text: str, label: str = "") -> Finding:
    """A mark with the setting by which a second reader passes it."""
    return Finding(mark, canonical({"words": mark.in_context(text), "as": [mark.category, label]}))


def get_passed_words(setting: bytes) -> tuple[str, ...]:
    """Return the words of a setting with their context, whatever they were taken for."""
    return tuple(json.loads(setting)["words"])


def without(texts: Iterable[tuple[str, str]], marks: Iterable[Mark]) -> str:
    """The texts a line each, with a sign that names nobody in the place of each mark."""
    last_first = sorted(marks, reverse=True)
    lines = []
    for field, text in texts:
        line, limit = text, len(text)
        for mark in (one for one in last_first if one.field == field):
            line = f"{line[: mark.start]}[X]{line[min(mark.end, limit) :]}"
            limit = mark.start  # marks may overlap
        lines.append(line)
    return "\n".join(lines)

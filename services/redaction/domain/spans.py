"""Spans: what a detector found, where, and why.

A span names a half-open character range of one text. Detectors make them, people decide on them,
editions replace them; this module holds the shapes and the pure rules for combining them.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, NamedTuple

from services.redaction.domain.register import Register


class Category(StrEnum):
    """What kind of thing a span is; the policy table decides per category and audience."""

    PERSON = "person"
    DATE_OF_BIRTH = "date-of-birth"
    DATE = "date"
    AGE = "age"
    ADDRESS = "address"
    POSTCODE = "postcode"
    PLACE = "place"
    PHONE = "phone"
    EMAIL = "email"
    HANDLE = "handle"
    URL = "url"
    HEALTH_NUMBER = "health-number"
    EDUCATION_NUMBER = "education-number"
    STATE_NUMBER = "state-number"
    CASE_NUMBER = "case-number"
    POLICE_NUMBER = "police-number"
    COURT_NUMBER = "court-number"
    STAFF_NUMBER = "staff-number"
    FINANCIAL = "financial"
    VEHICLE = "vehicle"
    DEVICE = "device"
    ORGANISATION = "organisation"
    SCHOOL = "school"
    HEALTH_PROVIDER = "health-provider"
    PLACEMENT = "placement"
    STAFF = "staff"
    RELATIONSHIP = "relationship"
    TRAIT = "trait"
    EVENT = "event"


class Reason(StrEnum):
    """Why something is taken out, in the words of the field."""

    DIRECT_ID = "DIRECT-ID"
    QUASI_ID = "QUASI-ID"
    THIRD_PARTY = "THIRD-PARTY"
    HARM = "HARM"
    LEGAL_PRIV = "LEGAL-PRIV"
    POLICE_SENS = "POLICE-SENS"
    COURT_RESTRICT = "COURT-RESTRICT"
    NOT_RELEVANT = "NOT-RELEVANT"
    STAFF = "STAFF"


BY_HAND = "person"
"""The detector of what a person added."""


def _compared(compare: Callable[[Any, Any], bool], span: Span, other: object) -> Any:
    if not isinstance(other, tuple):
        return NotImplemented
    return compare(span[:-1], other[:-1] if isinstance(other, Span) else other)


class Span(NamedTuple):
    """A proposal: range, category, the label to show, reason, detector, confidence 0 to 1.

    ``entry`` is the register label the span belongs to ("Child A"), empty when unregistered.
    ``label`` is what stands in its place when labelled: the register label for a person, else a
    plain description such as "NHS number". A named tuple, since detectors make very many.

    ``rule`` names the rule that made it, for whoever looks into a wrong proposal. It is not stored
    and takes no part in comparison, hash or ``repr``, of which certificates hold a digest.
    """

    start: int
    end: int
    category: Category
    label: str
    reason: Reason
    detector: str
    confidence: float
    entry: str = ""
    rule: str = ""

    def __eq__(self, other: object) -> Any:
        """Without the rule."""
        return _compared(operator.eq, self, other)

    def __ne__(self, other: object) -> Any:
        """Without the rule."""
        return _compared(operator.ne, self, other)

    def __lt__(self, other: object) -> Any:
        """Without the rule."""
        return _compared(operator.lt, self, other)

    def __le__(self, other: object) -> Any:
        """Without the rule."""
        return _compared(operator.le, self, other)

    def __gt__(self, other: object) -> Any:
        """Without the rule."""
        return _compared(operator.gt, self, other)

    def __ge__(self, other: object) -> Any:
        """Without the rule."""
        return _compared(operator.ge, self, other)

    def __hash__(self) -> int:
        """Of everything but the rule."""
        return hash(self[:-1])

    def __repr__(self) -> str:
        """Everything but the rule."""
        fields = zip(self._fields, self[:-1], strict=False)
        return f"Span({', '.join(f'{name}={value!r}' for name, value in fields)})"


def stamped(rule: str, spans: Iterable[Span]) -> list[Span]:
    """The spans, with ``rule`` on each that names no rule yet."""
    return [span if span.rule else Span._make((*span[:-1], rule)) for span in spans]


Detect = Callable[[str, Register], list[Span]]
"""Every proposal for a text: sorted, not overlapping, in its offsets."""


@dataclass(frozen=True, slots=True, order=True)
class Replacement:
    """What an edition writes instead of ``text[start:end]``; an empty ``text`` removes it.

    Replacements given to an edition are sorted and do not overlap. ``text`` never depends on the
    length of what it replaces.
    """

    start: int
    end: int
    text: str

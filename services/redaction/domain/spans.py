"""Spans: what a detector found, where, and why.

A span names a half-open character range of one text. Detectors make them, people decide on them,
editions replace them; this module holds the shapes and the pure rules for combining them.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum
from functools import cache
from typing import Any, NamedTuple

from services.redaction.domain.register.entries import Register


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
    POSSIBLE_NAME = "possible-name"
    OTHER = "other"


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
UNSURE = 0.5
"""The confidence of a place that a person should look at by itself."""
BY_SENDER = "sender"
"""The detector of what the sender of a file blacked out or hid."""
BY_VERIFIER = "verifier"
"""The detector of what only the verifier read on a scanned page."""
BY_TAKEN = "taken-out-elsewhere"
"""The detector of words that a person took out in another place of the case."""
BY_EVERYDAY = "everyday-words-taken-out-elsewhere"
"""The same where they may be everyday words here."""
BY_RESOLVER = "resolver"
"""The detector of an unregistered name that has a whole label, since it fits several people."""
BY_NUMBER = "same-number"
"""The detector of a number that another place of its file shows to be an identifier."""
BY_FORMER_ENTRY = "former-entry"
"""The detector of words that were taken out as a match of the register, which has them no more."""
BY_REGISTERED_WORD = "registered-word"
"""The detector of a registered name in small letters, where nothing shows that it is the name."""
SPREAD = (BY_TAKEN, BY_EVERYDAY)


class Span(NamedTuple):
    """A proposal: range, category, the label to show, reason, detector, confidence 0 to 1.

    ``entry`` is the register label the span belongs to ("Child A"), empty when unregistered.
    ``label`` is what stands in its place when labelled: the register label for a person, else a
    plain description such as "NHS number". A named tuple, since detectors make very many.
    """

    start: int
    end: int
    category: Category
    label: str
    reason: Reason
    detector: str
    confidence: float
    entry: str = ""

    @property
    def rule(self) -> str:
        """The rule that made it. It is not stored, and no field: equal spans may differ in it."""
        return ""


@cache
def made_by(rule: str) -> type[Span]:
    """The class of the spans that one rule makes; ``_replace`` keeps it."""

    def pickled(span: Span) -> tuple[Any, ...]:
        return _unpickled, (rule, *span)

    return type("Span", (Span,), {"__slots__": (), "rule": rule, "__reduce__": pickled})


def _unpickled(rule: str, *fields: Any) -> Span:
    return made_by(rule)(*fields)


def stamped(rule: str, spans: Iterable[Span]) -> list[Span]:
    """The spans, with ``rule`` on each that names no rule yet."""
    make = made_by(rule)._make
    return [span if span.rule else make(span) for span in spans]


Detect = Callable[[str, Register], list[Span]]
"""Every proposal for a text: sorted, not overlapping, in its offsets."""


class Findings(list[Span]):
    """What a ``Detect`` answers, where it knows more than the proposals.

    ``listed`` are words that may be names, but are not proposed. ``names`` are the words, folded,
    of the people who were firmly found and are to be sought in the rest of the case. Unless
    ``by_model``, the rules worked alone. ``likelihoods`` has the judge's score for each folded word
    that the model read.
    """

    def __init__(
        self,
        spans: Iterable[Span] = (),
        listed: Iterable[Span] = (),
        names: Iterable[str] = (),
        *,
        by_model: bool = False,
        likelihoods: Mapping[str, float] | None = None,
    ) -> None:
        super().__init__(spans)
        self.listed, self.names, self.by_model = list(listed), frozenset(names), by_model
        self.likelihoods = likelihoods or {}

    def with_spans(self, spans: Iterable[Span], listed: Iterable[Span] | None = None) -> Findings:
        """The same findings with other proposals, and with other listed words if given."""
        others = self.listed if listed is None else listed
        return Findings(
            spans, others, self.names, by_model=self.by_model, likelihoods=self.likelihoods
        )

    @classmethod
    def of(cls, spans: list[Span]) -> Findings:
        """Any answer of a ``Detect`` as findings."""
        return spans if isinstance(spans, Findings) else cls(spans)


@dataclass(frozen=True, slots=True, order=True)
class Replacement:
    """What an edition writes instead of ``text[start:end]``; an empty ``text`` removes it.

    Replacements given to an edition are sorted and do not overlap. ``text`` never depends on the
    length of what it replaces.
    """

    start: int
    end: int
    text: str

"""A case: an opaque reference and the rules it is run by. No child's name anywhere.

The facts (awareness, notification, and so on) are ClockFact records; this holds what does not
change and where the case stands.
"""

import hashlib
import re
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from services.intake.domain.deadlines.due_dates import RuleSet
from shared.domain.errors import Invalid
from shared.domain.ids import NATIONAL

MAX_TEXT = 20_000
MAX_KEY = 200
HASHED = "sha256:"
NOTHING_DUE = date.max
NEVER = date.min
EXACT_DATES_BY_DEFAULT = True
"""Whether the Panel and the partners of a new local case read dates and ages as written.

They know the day of the incident, so counting days from it would hide nothing from them.
"""
_REFERENCE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,79}")


class Guidance(StrEnum):
    """The edition of Working Together a case is run under; pinned when it is opened."""

    WT2026 = "WT2026"
    WT2023 = "WT2023"
    WT2018 = "WT2018"

    @property
    def rule_set(self) -> RuleSet:
        """The rapid review rule-set that goes with this edition."""
        return RuleSet.FROM_AWARENESS if self is Guidance.WT2018 else RuleSet.FROM_NOTIFICATION


class CaseState(StrEnum):
    """Whether work on the case goes on, or its records were destroyed."""

    OPEN = "open"
    DESTROYED = "destroyed"


@dataclass(frozen=True, slots=True)
class Case:
    """One case. ``reference`` is what people call it, for example ``CSPR-2026-0001``.

    ``urgent_on`` is the nearest due date of an open clock, which orders the board; ``reckoned_on``
    the London day its clocks were last reckoned for. ``idempotency_key`` is None for a case opened
    before it was kept.
    """

    id: str
    reference: str
    opened_at: datetime
    opened_by: str
    guidance_version: Guidance
    rule_set: RuleSet
    state: CaseState = CaseState.OPEN
    urgent_on: date = NOTHING_DUE
    reckoned_on: date = NEVER
    idempotency_key: str | None = None
    revision: int = 0
    texts_submitted: bool = True
    """False until the text that an earlier release stored is sealed and sent to be checked."""


PUBLICATIONS = "published"
"""With a year, the ``YearCount`` of the publication numbers that a restore skipped."""


@dataclass(frozen=True, slots=True)
class YearCount:
    """How many cases were opened in a year; makes references without doubles.

    ``id`` is the year; national reviews are counted apart, as ``NR-`` and the year.
    """

    id: str
    opened: int
    revision: int = 0

    @property
    def reference(self) -> str:
        """The reference of the last case opened."""
        series = self.id if self.id.startswith(NATIONAL) else f"CSPR-{self.id}"
        return f"{series}-{self.opened:04d}"


@dataclass(frozen=True, slots=True)
class Threshold:
    """A reasoned threshold decision; a new one is added, never edited. ``sealed`` is its text.

    The two limbs (abuse or neglect known or suspected; died or seriously harmed), the partners'
    views and the local authority's reasons are judgement, so they are words and not a score.
    """

    id: str
    case: str
    recorded_at: datetime
    recorded_by: str
    met: bool
    sealed: bytes


@dataclass(frozen=True, slots=True)
class ProclaimedHoliday:
    """A one-off bank holiday announced after the published list; counted from then on."""

    id: str
    on: date
    name: str
    recorded_at: datetime
    recorded_by: str


def check_sin_reference(text: str) -> str:
    """The reference as kept; raises Invalid ``sin-reference`` for one that cannot be real."""
    found = text.strip()
    if not _REFERENCE.fullmatch(found):
        raise Invalid(
            "sin-reference",
            "Enter the reference of the notification: letters, digits, dots and hyphens.",
        )
    return found


def check_key(key: str) -> None:
    """Raises Invalid ``idempotency-key`` for one that is empty or too long."""
    if not 0 < len(key) <= MAX_KEY:
        raise Invalid("idempotency-key", f"Send an idempotency key of 1 to {MAX_KEY} characters.")


def hash_key(key: str) -> str:
    """An idempotency key as it is stored: its sender chose it, so it may hold a name."""
    return HASHED + hashlib.sha256(key.encode()).hexdigest()


def check_text(text: str, code: str, what: str, *, required: bool = True) -> str:
    """A person's free text without the white space around it, bounded; raises Invalid ``code``."""
    found = text.strip()
    if required and not found:
        raise Invalid(code, f"Enter {what}.")
    if len(found) > MAX_TEXT:
        raise Invalid(code, f"Shorten {what} to {MAX_TEXT} characters.", limit=MAX_TEXT)
    return found

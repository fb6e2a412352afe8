"""The question that storage asks intake before a case is ended or destroyed.

It is asked at the moment of need, so the answer is never a stale copy. If intake does not answer,
nothing is recorded and nothing is destroyed.
"""

from collections.abc import Callable
from dataclasses import asdict, dataclass
from datetime import date
from enum import StrEnum
from typing import Any


class HoldCode(StrEnum):
    """What holds a case."""

    PROCEEDINGS = "proceedings"
    NOT_TOLD = "not-told"
    RESTORED = "restored"
    UNDECIDED = "undecided"
    """No decision of the partners to review stands."""
    CASE_OPEN = "case-open"
    """The case has not ended, but the Panel has heard nothing of it."""
    REVIEW_RUNNING = "review-running"
    PUBLIC = "public"
    INFORMATION_REQUEST = "information-request"
    """A request for information is open."""


FIRM_HOLDS = (HoldCode.INFORMATION_REQUEST, HoldCode.RESTORED)
"""No answer lets a destruction pass these."""


@dataclass(frozen=True, slots=True)
class CaseHold:
    """One hold. ``words`` are for staff, and never quote what somebody typed."""

    id: str
    code: HoldCode
    words: str


@dataclass(frozen=True, slots=True)
class DatedStep:
    """A step of a case, as its History calls it, and its day."""

    called: str
    day: date


@dataclass(frozen=True, slots=True)
class CaseStanding:
    """What holds a case's destruction, and the days that its end must follow.

    ``last_step`` leaves out the closing, because a case is closed after its report is published.
    """

    holds: tuple[CaseHold, ...]
    began_on: date
    last_step: DatedStep
    closing: DatedStep | None = None
    has_unsent_takedown: bool = False
    """Whether a national body is still to get its notice that the review was taken down."""

    def has_hold(self, *codes: HoldCode) -> bool:
        """Return whether the case has a hold with one of these codes."""
        return any(hold.code in codes for hold in self.holds)

    @property
    def goes_on(self) -> bool:
        """Whether the case's History shows neither a finished review nor a closing."""
        return self.has_hold(HoldCode.CASE_OPEN, HoldCode.REVIEW_RUNNING)

    def to_json(self) -> dict[str, Any]:
        """Return it as it travels between services that run apart."""
        fields: dict[str, Any] = asdict(self) | {"began_on": self.began_on.isoformat()}
        for step in filter(None, (fields["last_step"], fields["closing"])):
            step["day"] = step["day"].isoformat()
        return fields


FindStanding = Callable[[str], CaseStanding]
"""Asks intake about a case. Raises Unavailable if intake is away."""

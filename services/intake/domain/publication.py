"""What is kept of a review's publication. None of it is sealed: it holds ids, codes and days."""

from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from shared.domain.document_names import IMPROVEMENTS, REPORT


class Outcome(StrEnum):
    """What the public gets of a review."""

    REPORT = "report"
    LEARNING = "learning"
    NOT_PUBLISHED = "not-published"


PUBLISHED_AS = {Outcome.REPORT: REPORT, Outcome.LEARNING: IMPROVEMENTS}
"""The purpose of the document that an outcome publishes. No other document can be published."""


@dataclass(frozen=True, slots=True)
class Publication:
    """A review that was published; ``id`` is the case's, which the public never sees.

    ``number`` (``2027-1``) is its public address and stays through every version. ``down_at`` is
    since when it is no longer public, ``down_reason`` a code.
    """

    id: str
    number: str
    year: int
    national: bool
    outcome: Outcome
    edition: str
    published_on: date
    keep_until: date
    revised_on: date | None = None
    down_at: datetime | None = None
    down_reason: str = ""
    revision: int = 0

    @property
    def title(self) -> str:
        """Built from codes alone, so that it identifies nobody."""
        level = "national" if self.national else "local"
        review = f"{level} child safeguarding practice review {self.number}"
        return (
            f"Learning from {review}" if self.outcome is Outcome.LEARNING else review.capitalize()
        )

    @property
    def path(self) -> str:
        """Its public page."""
        return f"/public/reviews/{self.number}"

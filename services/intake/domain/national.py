"""What national reviews keep beside their case: the cases they link, and the pool of reviewers."""

from dataclasses import dataclass
from datetime import date, datetime


@dataclass(frozen=True, slots=True)
class LinkedCase:
    """The national review ``review``, itself a case, is about ``case``; ``number`` counts them."""

    id: str
    review: str
    case: str
    number: int


@dataclass(frozen=True, slots=True)
class PoolReviewer:
    """Somebody in the Panel's pool. Name and expertise are stored ``sealed``."""

    id: str
    name: str
    expertise: str
    effective_from: date
    effective_until: date | None
    added_by: str
    added_at: datetime
    removed_at: datetime | None = None
    revision: int = 0
    sealed: bytes | None = None

    def in_pool(self, today: date) -> bool:
        """Whether they are in the pool on this day; the first and the last day count."""
        within = self.effective_from <= today <= (self.effective_until or date.max)
        return within and self.removed_at is None

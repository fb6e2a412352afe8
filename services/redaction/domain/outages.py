"""What a worker last found missing, for the pages and for the administrators' email."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from shared.ports.records import Record

_STALE_AFTER = timedelta(minutes=5)


@dataclass(frozen=True, slots=True)
class SafeguardOutage:
    """A safeguard that a worker lacked at ``seen_at``. ``id`` is the safeguard's name.

    No worker ends an outage, because another may still lack the safeguard. It is over when none
    has reported it for some minutes.
    """

    id: str
    seen_at: datetime
    emailed_at: datetime

    def lasts(self, now: datetime) -> bool:
        """Return whether the safeguard is still missing."""
        return now - self.seen_at < _STALE_AFTER


RECORDS = (Record(SafeguardOutage, "safeguard_outage"),)

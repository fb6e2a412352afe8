"""What a worker last found missing, for the pages and for the administrators' email."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from shared.ports.records import Record

WATCH_SECONDS = 20.0
_SHOWN_FOR = timedelta(seconds=3 * WATCH_SECONDS)
_STALE_AFTER = timedelta(minutes=5)
"""Longer, so that a worker which reports late causes no second email."""


@dataclass(frozen=True, slots=True)
class SafeguardOutage:
    """A safeguard that a worker lacked at ``seen_at``. ``id`` is the safeguard's name.

    No worker ends an outage, because another may still lack the safeguard. It is over when none
    has reported it lately.
    """

    id: str
    seen_at: datetime
    emailed_at: datetime

    def lasts(self, now: datetime) -> bool:
        """Return whether a report at this time is of the same outage."""
        return now - self.seen_at < _STALE_AFTER

    def is_shown(self, now: datetime) -> bool:
        """Return whether the pages still say that work waits."""
        return now - self.seen_at < _SHOWN_FOR


RECORDS = (Record(SafeguardOutage, "safeguard_outage"),)

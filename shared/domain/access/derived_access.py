"""Access that is derived from other access is never wider or longer than its source.

An advocate's derives from the relative's, a reader's role on a case from their release, and a
guest's link from the case. The result is computed for each request and never stored.
"""

from dataclasses import dataclass
from datetime import UTC, datetime

_NO_END = datetime.max.replace(tzinfo=UTC)


@dataclass(frozen=True, slots=True)
class Access:
    """Whether somebody has access, until when, and to which editions."""

    open: bool = True
    until: datetime = _NO_END
    downloads: bool = False
    editions: frozenset[str] = frozenset()

    def holds_at(self, now: datetime) -> bool:
        """Whether it is neither closed nor expired."""
        return self.open and now < self.until


def limit_to_source(own: Access, source: Access) -> Access:
    """What both allow."""
    return Access(
        open=own.open and source.open,
        until=min(own.until, source.until),
        downloads=own.downloads and source.downloads,
        editions=own.editions & source.editions,
    )

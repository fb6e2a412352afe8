"""Which documents wait for a health professional's opinion before a requester gets them.

The rule is that of the Data Protection Act 2018, Schedule 3, Part 2. Intake shows it to the manager
and storage applies it to releases.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from shared.domain.calendar import local_date

HEALTH_PURPOSES = frozenset({"health", "integrated-care-board"})


@dataclass(frozen=True, slots=True)
class HealthRule:
    """The rule for one subject access request, which was recorded at ``since``.

    While it is ``open``, every document from a health agency waits. ``waiting`` and ``harmful``
    hold references, which a new version keeps. ``cleared`` has, by a document's id, the last ISO
    day on which it may be given, or an empty text for no limit.
    """

    since: datetime
    open: bool
    waiting: frozenset[str]
    harmful: frozenset[str]
    cleared: Mapping[str, str]

    def keeps_back(self, document: str, reference: str, purpose: str, given_at: datetime) -> bool:
        """Whether a copy that was, or would be, given at that time must be kept from the requester.

        Without a ``purpose`` the sender is not known, and the document waits.
        """
        if reference in self.harmful:
            return True
        is_health = self.open and (not purpose or purpose in HEALTH_PURPOSES)
        if given_at < self.since or not (is_health or reference in self.waiting):
            return False
        until = self.cleared.get(document)
        return until is None or "" < until < local_date(given_at).isoformat()

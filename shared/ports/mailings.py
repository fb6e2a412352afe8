"""What notification asks intake for Correspondence: a case's notices to national bodies."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime

from shared.domain.errors import Unavailable
from shared.domain.organisations.bodies import Body


@dataclass(frozen=True, slots=True)
class Addressee:
    """Where a notice stands with one body. ``delivery`` is its id in both services."""

    delivery: str
    body: Body
    state: str
    reason: str
    sent_at: datetime | None


@dataclass(frozen=True, slots=True)
class ShownMailing:
    """One notice to one or more bodies. In ``text``, ``bodies.SITE`` stands for the site."""

    title: str
    created_at: datetime
    subject: str = field(repr=False)
    text: str = field(repr=False)
    file_count: int
    hashes: tuple[str, ...]
    addressees: tuple[Addressee, ...]


ReadMailings = Callable[[str, str], list[ShownMailing]]
"""Given a case and the person who reads, it returns the notices, oldest first.

It logs the reading under that person, and raises Unavailable. The caller asks the policy first.
"""


def refuse_mailings(_case: str, _person: str) -> list[ShownMailing]:
    """Raise Unavailable, for a service that was not told where intake is."""
    raise Unavailable("intake-unavailable", "This service does not know the address of intake.")

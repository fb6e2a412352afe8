"""A notice to a national body: its words, and what is kept of each one that is sent.

A notice holds references, codes, dates and the reviewer's name, and nothing else that was typed.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from enum import StrEnum

from shared.domain.errors import Invalid
from shared.domain.organisations.bodies import SITE, Body


class DispatchState(StrEnum):
    """Where a notice stands. STUCK: Lockgate cannot send it. STOPPED: it must not go any more."""

    WAITING = "waiting"
    STUCK = "stuck"
    SENT = "sent"
    REHEARSED = "rehearsed"
    OTHER_WAY = "other-way"
    STOPPED = "stopped"


UNSENT = (DispatchState.WAITING, DispatchState.STUCK)


@dataclass(frozen=True, slots=True)
class Dispatch:
    """One notice to one body; those made together share a ``mailing``. Its words are ``sealed``.

    ``hashes`` are the SHA-256 of its ``editions``, once notification has told them. ``fact`` is
    recorded when the whole mailing has gone. ``sequence`` is that of the last report heard.
    """

    id: str
    case: str
    mailing: str
    about: str
    notice: str
    body: Body
    sealed: bytes
    editions: tuple[str, ...]
    fact: str
    created_at: datetime
    created_by: str
    state: DispatchState = DispatchState.WAITING
    reason: str = ""
    sent_at: datetime | None = None
    hashes: tuple[str, ...] = ()
    sequence: int = 0
    revision: int = 0

    @property
    def gone(self) -> bool:
        """Whether it was sent, by Lockgate or by a person."""
        return self.sent_at is not None

    @property
    def title(self) -> str:
        """What the notice is called."""
        return NOTICES[self.notice][0]


@dataclass(frozen=True, slots=True)
class Mailing:
    """The words of a notice, and where it stands with each body."""

    subject: str
    text: str
    dispatches: Sequence[Dispatch]

    @property
    def hashes(self) -> tuple[str, ...]:
        """Those of its files, once they are known."""
        return max(one.hashes for one in self.dispatches)


NOTICES = {
    "reviewer-appointed": (
        "Reviewer appointed",
        "We have commissioned a child safeguarding practice review and appointed its reviewer.",
    ),
    "reviewer-removed": (
        "Reviewer removed",
        (
            "We have removed the reviewer of this child safeguarding practice review. We will tell "
            "you who takes their place."
        ),
    ),
    "delay-notice": (
        "Delay notice",
        (
            "We do not expect to publish this child safeguarding practice review within six months "
            "of the decision to commission it. Please send us any comments."
        ),
    ),
    "copy-before-publication": (
        "Copy before publication",
        (
            "Here is your copy of what we plan to publish about this child safeguarding practice "
            "review. Please keep it confidential until then, and send us any comments first."
        ),
    ),
    "not-published": (
        "Decision not to publish",
        (
            "We have decided not to publish the report of this child safeguarding practice review. "
            "We will have regard to your comments."
        ),
    ),
    "published": (
        "Review published",
        (
            "We have published this child safeguarding practice review. Please add it to the "
            "national collection of case reviews. The attached copy is the one that we published."
        ),
    ),
    "taken-down": (
        "Review taken down",
        (
            "We have taken down this published child safeguarding practice review. Please stop "
            "sharing any copy that you hold, and take it out of any public collection. We will "
            "tell you if we publish a revised version."
        ),
    ),
    "national-review": (
        "National review",
        "The Panel has decided to commission a national child safeguarding practice review.",
    ),
}
"""By name, a notice's title and its opening."""

_LABELS = {
    "reviewer": "Reviewer",
    "outcome": "What is published",
    "reason": "Reason",
    "scope": "Scope",
    "themes": "Themes",
    "path": "Public page",
    "sha256": "SHA-256",
    "decided_on": "Date of the decision",
    "appointed_on": "Appointed on",
    "removed_on": "Removed on",
    "due_on": "Due by",
    "forecast_on": "Now expected by",
    "planned_on": "Planned day of publication",
    "published_on": "Published on",
    "available_on": "Available until at least",
    "taken_down_on": "Taken down on",
}
_CODES = re.compile(r"[a-z0-9-]{1,64}(,[a-z0-9-]{1,64})*")
_PATH = re.compile(r"/public/[A-Za-z0-9/._-]{1,200}")


def detail_in_words(name: str, value: str) -> str:
    """``criminal-proceedings`` as ``Criminal proceedings``, a day as ``2 March 2026``.

    Raises Invalid ``notice-detail`` for anything but a known detail in its form.
    """
    if name == "reviewer":
        return " ".join(value.split())
    if name == "path" and _PATH.fullmatch(value):
        return SITE + value
    if name in _LABELS and name.endswith("_on"):
        day = date.fromisoformat(value)
        return f"{day.day} {day:%B %Y}"
    if name in _LABELS and _CODES.fullmatch(value):
        words = value.replace("-", " ").replace(",", ", ")
        return value if name == "sha256" else words.capitalize()
    raise Invalid("notice-detail", "A notice holds only codes and dates.", detail=name)


def written(
    notice: str, details: Mapping[str, str], *, sender: str, references: Mapping[str, str]
) -> tuple[str, str]:
    """The subject and text of a notice; empty details are left out."""
    title, opening = NOTICES[notice]
    words = {name: detail_in_words(name, value) for name, value in details.items() if value}
    heading = "".join(f"{label}: {value}\n" for label, value in references.items() if value)
    listed = "".join(
        f"{label}: {words[name]}\n" for name, label in _LABELS.items() if name in words
    )
    subject = f"{title}: {next(iter(references.values()))}"
    return subject, f"From: {sender}\n{heading}\n{opening}\n" + (f"\n{listed}" if listed else "")

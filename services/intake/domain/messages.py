"""A comment or question from somebody who reads a case's documents, and the answer to it."""

from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from services.intake.domain.case_records import WrongFields
from shared.contracts.marks import Mark

MAX_MESSAGE = 5000
MOST_A_DAY = 30


class MessageState(StrEnum):
    """Only an ANSWERED message shows its answer. CLOSED: it was answered another way.

    FORWARDED: a request has passed it on to an agency.
    """

    OPEN = "open"
    CHECKING = "checking"
    STOPPED = "stopped"
    ANSWERED = "answered"
    CLOSED = "closed"
    FORWARDED = "forwarded"


UNANSWERED = (MessageState.OPEN, MessageState.CHECKING, MessageState.STOPPED)


@dataclass(frozen=True, slots=True)
class Message:
    """One message, about the case or a ``document`` and ``page`` of it (else empty and 0).

    Redaction checks the answer, as ``answer_object``, for ``audience``: ``marks`` is what it found
    under ``register_version``, ``passed`` those of them that a manager sent all the same. ``told``
    says that the sender has had an email about this answer.

    One with a ``passage`` is for the agency that wrote it, and its ``page`` is the original's.
    ``sealed_passage`` is the ``CitedPassage``. To answer it is to decline it.
    """

    id: str
    case: str
    person: str
    audience: str
    document: str
    page: int
    sealed: bytes
    sent_at: datetime
    state: MessageState = MessageState.OPEN
    sealed_answer: bytes = b""
    answer_object: str = ""
    answered_by: str = ""
    answered_at: datetime | None = None
    marks: tuple[str, ...] = ()
    passed: tuple[str, ...] = ()
    register_version: int = 0
    told: bool = False
    revision: int = 0
    secret_changes: int = 0
    passage: str = ""
    citation: str = ""
    sealed_passage: str = ""

    @property
    def found(self) -> list[Mark]:
        """What holds the answer back."""
        return sorted(Mark.parse(one) for one in self.marks if one not in self.passed)

    @property
    def passable(self) -> bool:
        """Whether the answer is held back, and only by doubts that a manager can pass."""
        doubts = (one.passable_by_manager for one in self.found)
        return self.state is MessageState.STOPPED and all(doubts)


def clean_text(field: str, untrusted: str) -> str:
    """A message or an answer as it is kept; raises WrongFields."""
    text = untrusted.replace("\r\n", "\n").strip()
    if not text:
        raise WrongFields({field: f"Enter your {field}"})
    if len(text) > MAX_MESSAGE:
        raise WrongFields({field: f"Shorten your {field} to {MAX_MESSAGE:,} characters"})
    return text

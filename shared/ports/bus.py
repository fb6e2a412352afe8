"""The bus port: at-least-once messages between services, as rude as a real broker.

A consumer may see a message twice, late, or out of order; the inbox makes that harmless. A message
that keeps failing ends as a dead letter that a person can see, and replay or discard.
"""

import threading
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Protocol


@dataclass(frozen=True, slots=True)
class Message:
    """What travels: the event's id and type (for routing), its case (for order), its bytes."""

    id: str
    type: str
    case: str
    payload: bytes


@dataclass(frozen=True, slots=True)
class Received:
    """A message on one queue. ``attempt`` counts deliveries from 1.

    ``defects`` counts those right before this one that ended in a defect; a bus may count with them
    what was in hand when its consumer died.
    """

    message: Message
    queue: str
    attempt: int
    defects: int = 0


class Verdict(StrEnum):
    """What the consumer made of it: done, again later, or never."""

    DONE = "done"
    RETRY = "retry"
    DEAD = "dead"


@dataclass(frozen=True, slots=True)
class Outcome:
    """The verdict; ``reason`` is a stable code.

    ``delay`` in seconds applies to RETRY, and ``defect``: the next delivery is told of it.
    """

    verdict: Verdict
    reason: str = ""
    delay: float = 0.0
    defect: bool = False


@dataclass(frozen=True, slots=True)
class DeadLetter:
    """A message that was given up, where, why, and when (aware UTC)."""

    queue: str
    message: Message
    reason: str
    attempts: int
    died_at: datetime


Handle = Callable[[Received], Outcome]
Together = Callable[[Sequence[Received]], bool]
"""Handles several messages, those of a case in their order: True if all are done, else none is."""


class Bus(Protocol):
    """Queues are those of the routing table, declared by ``declare``.

    Every method raises Unavailable when the bus does not answer within its own time limit.
    """

    def declare(self) -> None:
        """Make every queue of the routing table; idempotent."""
        ...

    def check(self, queues: Sequence[str]) -> str:
        """Empty when each of these queues takes and gives messages now, else a code."""
        ...

    def forgot(self, producer: str) -> bool:
        """Whether something that ``producer`` sent before its last ``mark`` may be gone."""
        ...

    def mark(self, producer: str) -> None:
        """Note that nothing of ``producer`` is missing: what was, is being sent again."""
        ...

    def publish(self, messages: Sequence[Message]) -> None:
        """Route each to all its queues; returns only when all are durably accepted.

        Raises Invalid ``event-unknown`` for a type without a route; Unavailable when unsure
        (the caller sends again, consumers are deduplicated).
        """
        ...

    def consume(
        self, queue: str, handle: Handle, stop: threading.Event, together: Together | None = None
    ) -> None:
        """Hand over messages one at a time until ``stop`` is set.

        ``handle`` runs to its end before the next message; if it raises, or the process dies, the
        message comes again. After the delivery limit it becomes a dead letter. Before that, slow
        work that was in hand at several deaths is the only slow work of this bus's consumers.

        A bus may hand over one message of the types that keep no order beside one of the others,
        from another thread.

        A bus may hand several that never failed to ``together`` first; what that does not do is
        handed to ``handle``, one at a time.
        """
        ...

    def depth(self, queue: str) -> int:
        """Messages waiting or in hand (dead letters not counted)."""
        ...

    def dead_count(self, queue: str) -> int:
        """How many dead letters a queue has."""
        ...

    def dead_letters(self, queue: str) -> list[DeadLetter]:
        """All dead letters of a queue, oldest first, left where they are."""
        ...

    def replay(self, queue: str, message_id: str) -> bool:
        """Put a dead letter back on its queue with a fresh count; False when not found."""
        ...

    def discard(self, letter: DeadLetter) -> bool:
        """Remove one dead letter with this message and reason for good; False when not found."""
        ...

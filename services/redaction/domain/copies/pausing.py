"""Decides whether a copy that need not close must be paused.

Nobody can read, search, download or send a paused copy. Unlike a closed one, it comes back by
itself when the cause ends, without a new approval. Nothing here does I/O.
"""

from enum import StrEnum

from services.redaction.domain.copies.closing import LiveCopy, Question, list_new_questions
from shared.domain.copies.audience import AudienceKind


class Pause(StrEnum):
    """Why a copy is paused. Its reader is never told which."""

    QUESTION = "question"
    UNASKED = "unasked"
    """An earlier release gave a relative a passage that nobody was asked about."""
    UPGRADE = "upgrade"
    """A relative's copy is from an earlier release, and its document is being searched again."""


def list_pausing_questions(copy: LiveCopy) -> list[Question]:
    """Return the questions that arose after the approval, have no answer, and pause a copy."""
    kind = copy.audience.kind
    if kind is AudienceKind.PUBLIC:
        # Only the manager takes a report down. One that is not published yet waits for any answer.
        return []
    unanswered = [question for question in list_new_questions(copy) if not question.is_answered]
    if kind is AudienceKind.FAMILY:
        return unanswered
    # A guess must not stop a professional's work, or hold up the Panel's pack.
    return [question for question in unanswered if question.is_hidden_elsewhere]

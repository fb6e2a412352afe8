"""A notification that may be another case's meets no deadline, but starts those that follow it.

Whichever way the manager answers, no deadline then turns out to be earlier than it was shown.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.intake.domain.deadlines.facts import ClockFact, FactKind, Timeline


@dataclass(frozen=True, slots=True)
class Doubt:
    """Since ``asked_at``, the manager of a case is asked whether a fact belongs to it."""

    case: str
    fact: str
    asked_at: datetime


def without_doubted(facts: Sequence[ClockFact], doubts: Collection[Doubt]) -> Timeline:
    """Return what would hold without the doubted notifications."""
    doubted = {doubt.fact for doubt in doubts}
    return Timeline.of(
        fact for fact in facts if fact.kind is not FactKind.SIN_SENT or fact.id not in doubted
    )


def from_doubted(facts: Sequence[ClockFact], doubts: Collection[Doubt]) -> Timeline:
    """Return what holds, if a notification recorded since the question gives no more time."""
    times = Timeline.of(facts)
    sent = times.fact(FactKind.SIN_SENT)
    if sent is None:
        return times
    for doubt in doubts:
        as_asked = Timeline.of(fact for fact in facts if not _is_notified_since(fact, doubt))
        doubted = as_asked.fact(FactKind.SIN_SENT)
        if doubted and doubted.id == doubt.fact and not as_asked.withdrawal():
            return as_asked if doubted.happened_at < sent.happened_at else times
    return times


def _is_notified_since(fact: ClockFact, doubt: Doubt) -> bool:
    is_another = fact.kind is FactKind.SIN_SENT and fact.id != doubt.fact
    return is_another and fact.recorded_at >= doubt.asked_at

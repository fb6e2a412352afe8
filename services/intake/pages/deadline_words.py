"""What the pages say of a deadline, where the API's words would mislead a person.

Programs may match the API's titles and sentences, so those stay as they were released.
"""

from services.intake.domain.deadlines.clocks import ClockView, explain
from shared.domain.calendar import in_words

_NAMES = {
    # Beside "Overdue", a name that reads as a statement says the opposite of what is so.
    "Local review published": "Publication of the local review",
    "National review published": "Publication of the national review",
    "Partners sign": "Signing by the partners",
    "The Panel answers": "Answer from the Panel",
}


def name_deadline(title: str) -> str:
    """Return what the pages call the deadline with this title."""
    return _NAMES.get(title, title)


def explain_deadline(clock: ClockView) -> list[str]:
    """Return how a deadline was counted. On the pages, Day 0 is only the day of the incident."""
    sentences = list(explain(clock).sentences)
    if clock.due and sentences[0].startswith("Day 0"):
        start = in_words(clock.due.day0)
        sentences[0] = f"Counted from {start}: the last day is {clock.due.rule} after that date."
    return sentences

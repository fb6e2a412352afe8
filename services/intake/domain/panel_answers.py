"""Where the exchange with the Panel about a rapid review stands, from records that need no key."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from services.intake.domain.case_records import CaseRecord

ANSWER, QUERY, REPLY = KINDS = ("panel-answer", "panel-query", "panel-reply")
AGREE, LOCAL, NATIONAL = "agree", "local-review", "national-review"
ANSWERS = {
    AGREE: "The Panel agrees with the partners' decision",
    LOCAL: "The Panel suggests a local review",
    NATIONAL: "The Panel will commission a national review",
}


@dataclass(frozen=True, slots=True)
class Exchange:
    """The last answer and when it was recorded; how many queries there are, and without a reply."""

    answer: str = ""
    answered_at: datetime | None = None
    queries: int = 0
    open_queries: int = 0

    @classmethod
    def of(cls, records: Sequence[CaseRecord]) -> Exchange:
        """From the records of one case that hold, oldest first."""
        last = next((one for one in reversed(records) if one.record_kind == ANSWER), None)
        queries = {one.id for one in records if one.record_kind == QUERY}
        replied = {one.about for one in records if one.record_kind == REPLY}
        answer, at = (last.outcome, last.recorded_at) if last else ("", None)
        return cls(answer, at, len(queries), len(queries - replied))

    @property
    def in_words(self) -> str:
        """For the secretariat's list."""
        if self.open_queries:
            return "The partnership needs to reply to a query"
        waits = "The partnership has replied" if self.queries else "No answer yet"
        return ANSWERS.get(self.answer, waits)

"""The next deadline of a case, as far as the front desk has told it."""

from datetime import date

from services.redaction.domain.second_reading.records import Deadline
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest

SUBJECT_ACCESS, FOI = "C13", "C14"
DUTIES = {
    "C5": "Rapid review to the Panel",
    "C10": "Publication of the local review",
    SUBJECT_ACCESS: "Subject access request",
    FOI: "Freedom of information request",
}
"""The clocks that wait for redacted documents, by code."""


def on_deadline_changed(event: Event, uow: UnitOfWork) -> None:
    """Keep the newest that was heard of a clock, in whatever order it is heard."""
    body = event.body
    due_on = date.fromisoformat(body["due_on"]) if body["due_on"] else None
    heard = Deadline(body["clock"], event.case, body["code"], due_on, event.sequence)
    keep_newest(heard, uow)


def is_running(case: str, uow: UnitOfWork, *codes: str) -> bool:
    """Whether a clock with one of these codes is running."""
    return any(one.due_on for one in uow.find(Deadline, case=case, code=codes))


def next_deadline(case: str, uow: UnitOfWork) -> tuple[date, str] | None:
    """The earliest day on which something is due, and what."""
    clocks = uow.find(Deadline, case=case)
    due = [(one.due_on, DUTIES.get(one.code, "Deadline")) for one in clocks if one.due_on]
    return min(due, default=None)

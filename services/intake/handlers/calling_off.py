"""Closes a notice that Lockgate is not to send. It stands apart because holds call notices off."""

from dataclasses import replace

from services.intake.domain.dispatch import UNSENT, Dispatch, DispatchState
from services.intake.handlers.case_records import Recording
from services.intake.log_entries import log_made_again

OUT_OF_DATE = "out-of-date"


def call_off(about: str, at: Recording) -> None:
    """What is unsent about something is out of date, and never goes."""
    for notice in at.uow.find(Dispatch, about=about, state=UNSENT):
        close_notice(replace(notice, state=DispatchState.STOPPED, reason=OUT_OF_DATE), at)


def close_notice(closed: Dispatch, at: Recording) -> None:
    """Keep the notice as it is given, and tell notification not to send it."""
    at.uow.save(closed)
    body = {"dispatch": closed.id, "reason": closed.reason}
    at.uow.emit("dispatch.closed", case=closed.case, aggregate=closed.id, body=body)
    facts = {"actor": at.by, **body}
    log_made_again(closed.id, "notice-closed", closed.case, facts, at.desk.vault)

"""Tells a case's staff of relatives' copies with a passage that nobody was asked about."""

from dataclasses import replace

from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.approving.board.told_work import tell_intake, tell_officers
from services.redaction.handlers.approving.board.work_queue import list_case_work
from services.redaction.handlers.approving.passages.unasked_copies import list_unasked_copies
from shared.ports.unit_of_work import UnitOfWork


def announce_unasked_copies(case: str, uow: UnitOfWork) -> None:
    """Tell the staff of a case of 0.5.0 or earlier what waits for them now, once."""
    record = uow.get(CaseRegister, case)
    if record.passages_checked:
        return
    if copies := list_unasked_copies(case, uow):
        body = {"copies": len(copies)}
        uow.emit("copies.unasked", case=case, aggregate=f"{case}.copies", body=body)
    # These waited for a second reader, who can do nothing now until an officer has chosen.
    waiting = [work for work in list_case_work(case, uow) if work.awaiting_choice]
    for work in waiting:
        tell_intake(work, uow)
    tell_officers(waiting, uow)
    uow.save(replace(record, passages_checked=True))

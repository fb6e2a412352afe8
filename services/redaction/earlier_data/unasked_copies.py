"""Tells a case's staff of relatives' copies with a passage that nobody was asked about."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.approving.board.told_work import tell_intake, tell_officers
from services.redaction.handlers.approving.board.work_queue import list_case_work
from services.redaction.handlers.approving.passages.unasked_copies import list_unasked_copies
from services.redaction.handlers.rules.copies.closing import list_copies, name_copies
from services.redaction.handlers.rules.copies.records import list_unrecorded, record_older_copies
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault


def announce_older_cases(units: UnitOfWorkFactory) -> None:
    """Tell the staff of each case of an earlier release what waits for them now, once.

    A case is left for the next call until ``check_older_cases`` is through with it.
    """
    uow = units()
    for record in commit_with_retry(partial(_list_older_cases, uow), uow):
        commit_with_retry(partial(_announce_case, record.id, uow), uow)


def _list_older_cases(uow: UnitOfWork) -> list[CaseRegister]:
    return uow.find(CaseRegister, passages_checked=None, order_by="id")


def _announce_case(case: str, uow: UnitOfWork) -> None:
    record = uow.get(CaseRegister, case)
    if record.passages_checked or not record.rules_checked or list_unrecorded(case, uow):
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


def name_unasked_copies(units: UnitOfWorkFactory, vault: Vault) -> Iterator[tuple[str, str]]:
    """Yield the reference of each older case with such copies, and the copies. Nothing changes."""
    with units() as uow:
        cases = _list_older_cases(uow)
    for record in cases:
        with units() as uow:  # never committed
            record_older_copies(record.id, uow, vault)
            copies = list_unasked_copies(record.id, uow)
            editions = [edition.id for copy in copies for edition in copy.editions]
            if editions:
                yield record.reference, name_copies(list_copies(record.id, editions, uow))

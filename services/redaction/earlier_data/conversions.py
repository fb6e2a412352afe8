"""Converts each case that an earlier release stored, once.

A conversion is a row of short transactions, so that other cases go on between them. Each is safe to
repeat, and only the last marks the case as converted. After a crash it therefore begins again, and
passes over what is done.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from functools import partial

from services.redaction.domain.records import CaseRegister, Item
from services.redaction.domain.register.linked import LinkedRegister
from services.redaction.earlier_data import (
    answered_passages,
    copy_records,
    outdated_copies,
    passages,
    registers,
    relatives_copies,
    resolved_names,
    unasked_copies,
    wrong_files,
)
from services.redaction.handlers.approving.questions.clearance import list_questioned
from services.redaction.handlers.rules.reconciling import ask_worker
from shared.domain.errors import Conflict, LockgateError, Unavailable
from shared.ports.clock import Clock
from shared.ports.retry import COMMIT_RACES, is_lost_race, retry_transaction
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.service import Tick, run_for_each
from shared.version import __version__

SECONDS = 60.0
PATIENCE = timedelta(minutes=5)
"""A server that starts after this service, or restarts, is there within this time."""
UNFINISHED = "conversion-unfinished"
"""The failure of a conversion that has been tried for longer than that, and gave no reason."""
DEFECT = "conversion-defect"


def make_timer(units: UnitOfWorkFactory, vault: Vault, clock: Clock) -> Tick:
    """Return the timer that converts. It first runs when the service starts."""
    return Tick("redaction.convert-cases", SECONDS, partial(convert_cases, units, vault, clock))


def list_unconverted(uow: UnitOfWork) -> list[CaseRegister]:
    """Return the cases that wait to be converted."""
    releases = uow.tally(CaseRegister, ("id", "release"))
    return uow.find(CaseRegister, id=[case for case, release in releases if release != __version__])


def convert_cases(units: UnitOfWorkFactory, vault: Vault, clock: Clock) -> None:
    """Convert every case that waits. One that fails stops no other."""

    def try_case(case: str) -> None:
        try:
            _commit(partial(_note_attempt, case, clock), units)
            _convert_case(case, units, vault)
        except Exception as error:
            _commit(partial(_note_error, case, error), units)
            raise

    with units() as uow:
        cases = _put_in_order(list_unconverted(uow), uow)
    run_for_each(cases, try_case)


def _put_in_order(records: list[CaseRegister], uow: UnitOfWork) -> list[str]:
    """Return the cases' ids, in the order in which each holds up the others least."""
    cases = [record.id for record in records]
    files = uow.tally(Item, ("case",), case=cases)
    national_reviews = uow.tally(LinkedRegister, ("review",), review=cases)

    def place(record: CaseRegister) -> tuple[bool, bool, int]:
        # A case that was tried before may be what ended the process.
        was_tried = record.converting_since is not None
        return was_tried, (record.id,) in national_reviews, files.get((record.id,), 0)

    return [record.id for record in sorted(records, key=place)]


def _convert_case(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    def commit(step: Callable[[str, UnitOfWork, Vault], object]) -> None:
        _commit(lambda uow: step(case, uow, vault), units)

    with units() as uow:
        if uow.get(CaseRegister, case).is_converted:
            return  # Another process was quicker.
        _require_linked_cases(case, uow)
        unrecorded = copy_records.list_unrecorded(case, uow)

    # 1. What the copies are described with.
    commit(registers.list_older_people)
    commit(registers.copy_older_incidents)
    commit(passages.seal_older_passages)
    _commit(partial(passages.announce_older_secrets, case), units)

    # 2. What each copy hides, before anything below changes a decision.
    for document in sorted({edition.document for edition in unrecorded}):
        commit(partial(copy_records.record_older_copies, document=document))

    # 3. Answers that chose a relative's passages become an officer's first choices.
    with units() as uow:
        answered = answered_passages.list_documents(case, uow)
    for document in answered:
        commit(partial(answered_passages.count_answers_as_chosen, document=document))

    # 4. Decisions of 0.4.0 and earlier become today's, and may close copies.
    outdated_copies.check_older_case(case, units, vault)

    # 5. What releases up to 0.6.0 printed, and no decision or search would find.
    commit(relatives_copies.close_copies_with_comments)

    # 6. Names that were resolved stay so until somebody new is named.
    commit(resolved_names.adopt_resolved_files)

    commit(_finish)


def _require_linked_cases(case: str, uow: UnitOfWork) -> None:
    """Raise for a national review whose cases wait, since their rules apply to it."""
    linked = [link.case for link in uow.find(LinkedRegister, review=case)]
    waiting = [record for record in uow.find(CaseRegister, id=linked) if not record.is_converted]
    said = "A linked case must be converted first."
    if any(record.conversion_failure for record in waiting):
        raise Conflict("linked-case-unconverted", said)
    if waiting:
        raise Unavailable("linked-case-unconverted", said)


def _finish(case: str, uow: UnitOfWork, vault: Vault) -> None:
    if uow.get(CaseRegister, case).is_converted:
        return
    passages.remove_older_wordings(case, uow)
    unasked_copies.announce_unasked_copies(case, uow)
    answered_passages.announce_unchosen(case, uow)
    registers.announce_unpicked_names(case, uow, vault)
    # In this transaction, so that a linked case's change is either copied here or copies itself.
    registers.copy_changed_registers(case, uow, vault)
    wrong_files.unpack_wrong_files(case, uow)
    relatives_copies.pause_relatives_copies(case, uow, vault)
    # A question that was open under the earlier release may pause a professional's copy today.
    ask_worker(case, list_questioned(case, uow), uow)
    record = uow.get(CaseRegister, case)
    if record.conversion_failure:
        uow.emit("conversion.finished", case=case, aggregate=f"{case}.conversion", body={})
    uow.save(replace(record, release=__version__, converting_since=None, conversion_failure=None))


def _note_attempt(case: str, clock: Clock, uow: UnitOfWork) -> None:
    """Note the first attempt, so that a conversion which never ends is reported too."""
    record = uow.get(CaseRegister, case)
    if record.is_converted or record.conversion_failure:
        return
    if record.converting_since is None:
        uow.save(replace(record, converting_since=clock.now()))
    elif clock.now() - record.converting_since >= PATIENCE:
        _note_failure(case, UNFINISHED, uow)


def _note_error(case: str, error: Exception, uow: UnitOfWork) -> None:
    if not isinstance(error, LockgateError):
        _note_failure(case, DEFECT, uow)
        return
    # What may pass by itself is reported by ``_note_attempt``, if it lasts.
    may_pass = isinstance(error, Unavailable) or is_lost_race(error)
    if not may_pass or uow.get(CaseRegister, case).conversion_failure:
        _note_failure(case, error.code, uow)


def _note_failure(case: str, reason: str, uow: UnitOfWork) -> None:
    """Keep the newest reason. The first makes the case's copies wait, and tells administrators."""
    record = uow.get(CaseRegister, case)
    if record.is_converted or record.conversion_failure == reason:
        return
    if not record.conversion_failure:
        uow.emit("conversion.failed", case=case, aggregate=f"{case}.conversion", body={})
    uow.save(replace(record, conversion_failure=reason))


def _commit(step: Callable[[UnitOfWork], object], units: UnitOfWorkFactory) -> None:
    """Run a step in a transaction of its own. Another process may be taking the same step."""

    def attempt() -> None:
        with units() as uow:
            step(uow)
            uow.commit()

    retry_transaction(attempt, races=COMMIT_RACES, pause=0.01, is_race=is_lost_race)

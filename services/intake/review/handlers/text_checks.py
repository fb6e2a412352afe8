"""A record's typed text is checked as an answer to a reader is, and again with each register."""

from __future__ import annotations

from dataclasses import replace

from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.review.domain.case_records import CaseRecord
from services.intake.review.domain.text_checks import TextCheck
from services.intake.review.handlers.deadlines import open_case_record
from services.intake.review.handlers.notices import send_notice
from shared.contracts.envelope import Event
from shared.domain.audience import Audience
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.policy import Role
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry, ObjectContext

PREFIX = "chk"


def begin(record: CaseRecord, text: str, audience: str, uow: UnitOfWork, desk: Desk) -> None:
    """Have the text of a new record checked for one audience."""
    sealed, reader = new_id("ans") if text else "", str(Audience.parse(audience))
    check = TextCheck(new_id(PREFIX), record.case, record.id, reader, sealed, waiting=bool(text))
    uow.add(check)
    if text:
        context = ObjectContext(record.case, check.id, 1, "answer")
        desk.vault.seal(sealed, context, [text.encode()], Actor(record.recorded_by, "check-record"))
        _ask(check, uow)


def _ask(check: TextCheck, uow: UnitOfWork) -> None:
    body = {"message": check.id, "object": check.text_object, "audience": check.audience}
    uow.emit("answer.written", case=check.case, aggregate=check.id, body=body)


def on_checked(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``answer.checked``: show the record, or tell its writer and the managers that it is held."""
    check, version = uow.get(TextCheck, event.body["message"]), event.body["register_version"]
    if not check.waiting:
        return
    if any(version < note.version for note in uow.find(RegisterNote, id=check.case)):
        _ask(check, uow)
        return
    marks = tuple(event.body["marks"])
    check = replace(check, waiting=False, marks=marks, register_version=version)
    uow.save(check)
    _log("record-checked", check, SERVICE, desk, register=version, places=len(check.found))
    record = uow.get(CaseRecord, check.record)
    if check.found and record.holds:
        writer = [record.recorded_by] if record.recorded_by.startswith("per-") else []
        send_notice(
            "record-held-back", check.case, check.id, uow, roles=[Role.MANAGER], people=writer
        )


def check_again(case: str, version: int, uow: UnitOfWork) -> None:
    """Hide each text that was clear until it is checked against this version of the register."""
    for check in uow.find(TextCheck, case=case):
        if check.clear and check.text_object and check.register_version < version:
            uow.save(replace(check, waiting=True))
            _ask(check, uow)


def pass_words(case: str, check_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Pass the marked words, and have the text checked again.

    Raises Conflict ``words-not-passable``, also while a value of the register is among them.
    """
    open_case_record(case, uow)
    check = next(iter(uow.find(TextCheck, id=check_id, case=case)), None)
    if check is None or not check.passable:
        raise Conflict("words-not-passable", "These words cannot be passed. Read the entry again.")
    _log("record-words-passed", check, by, desk, marks=",".join(check.marks))
    uow.save(replace(check, passed=check.marks, waiting=True))
    _ask(check, uow)


def _log(kind: str, check: TextCheck, by: str, desk: Desk, **facts: str | int) -> None:
    said = {"actor": by, "record": check.record, "audience": check.audience.partition(":")[0]}
    desk.vault.log(LogEntry(new_id("fact"), kind, check.case, said | facts))

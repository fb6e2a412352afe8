"""The gate for typed text: checked for its readers, and again when register or secrets change."""

from collections.abc import Sequence
from dataclasses import replace

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.register_people import RegisterNote
from services.intake.domain.text_checks import SecretsNote, TextCheck
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import SERVICE, Desk
from services.intake.handlers.national import is_national
from services.intake.notices import send_notice
from shared.contracts.envelope import Event
from shared.contracts.marks import LIKE_REGISTERED, LIKE_WITHHELD, WITHHELD, Mark
from shared.domain.access.policy import Role
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.domain.typed_text import (
    AGENCY,
    BY_NAME,
    FAMILY_TELEPHONE,
    FOR_PARTNERS,
    POOL_ENTRY,
    POOL_NAME,
    TypedText,
)
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, LogEntry, ObjectContext

PREFIX = "chk"


def begin(record: CaseRecord, text: str, audience: str, uow: UnitOfWork, desk: Desk) -> None:
    """Have the text of a new record checked for one audience."""
    check = TextCheck(new_id(PREFIX), record.case, record.id, str(Audience.parse(audience)), "")
    _start(check, text, record.recorded_by, uow, desk)


def submit_text(
    typed: TypedText,
    case: str,
    about: str,
    text: str,
    *,
    by: str,
    uow: UnitOfWork,
    desk: Desk,
    shown: bool = False,
) -> None:
    """Have a text checked for its declared readers, in place of the earlier one about the same.

    One that is ``shown`` already stays so until the check finds something.
    """
    for earlier in uow.find(TextCheck, case=case, record=about, typed=typed.name):
        uow.remove(TextCheck, earlier.id)
    check = TextCheck(
        new_id(PREFIX), case, about, typed.audience, "", typed=typed.name, result_stands=shown
    )
    _start(check, text, by, uow, desk)


def begin_anew(check: TextCheck, uow: UnitOfWork, desk: Desk) -> None:
    """Ask again for a check that got no answer.

    It gets a new id, so that a late answer to the first request cannot pass for a newer one.
    """
    text = read_text(check, SERVICE, desk)
    uow.remove(TextCheck, check.id)
    _start(replace(check, id=new_id(PREFIX), waiting=False, revision=0), text, SERVICE, uow, desk)


def is_clear(typed: TypedText, case: str, about: str, uow: UnitOfWork) -> bool:
    """Whether the declared readers may have the text that was last submitted about this."""
    for check in uow.find(TextCheck, case=case, record=about, typed=typed.name):
        return check.clear
    return not can_find_anything(case, typed.audience, typed.name, uow)


def can_find_anything(case: str, audience: str, typed: str, uow: UnitOfWork) -> bool:
    """False while the case has nothing that could hold such a text back."""
    if count_secret_changes(case, uow) or is_national(case, uow):
        return True
    if _may_name(audience, typed):
        return False
    return not _is_identifier(typed) or uow.count(RegisterNote, id=case) > 0


def count_secret_changes(case: str, uow: UnitOfWork) -> int:
    """How often redaction has said that the case's secrets changed."""
    return sum(note.changes for note in uow.find(SecretsNote, id=case))


def is_outdated(case: str, register_version: int, secret_changes: int, uow: UnitOfWork) -> bool:
    """Whether the register or the secrets have changed since a check was made with these."""
    newer = any(register_version < note.version for note in uow.find(RegisterNote, id=case))
    return newer or secret_changes < count_secret_changes(case, uow)


def read_text(check: TextCheck, by: str, desk: Desk) -> str:
    """The text that a check's marks point into; the opening is logged."""
    return desk.vault.read(check.text_object, _context(check), Actor(by, "check-record")).decode()


def _may_name(audience: str, typed: str) -> bool:
    return audience == AGENCY or typed == FOR_PARTNERS.name


def _is_identifier(typed: str) -> bool:
    return bool(typed) and BY_NAME[typed].is_identifier


def _context(check: TextCheck) -> ObjectContext:
    return ObjectContext(check.case, check.id, 1, "answer")


def _start(check: TextCheck, text: str, by: str, uow: UnitOfWork, desk: Desk) -> None:
    if text:
        check = replace(check, text_object=new_id("ans"))
        desk.vault.seal(
            check.text_object, _context(check), [text.encode()], Actor(by, "check-record")
        )
        if can_find_anything(check.case, check.audience, check.typed, uow):
            check = _ask(check, uow)
    uow.add(check)


def _ask(check: TextCheck, uow: UnitOfWork) -> TextCheck:
    body = {"message": check.id, "object": check.text_object, "audience": check.audience}
    uow.emit("answer.written", case=check.case, aggregate=check.id, body=body)
    return replace(check, waiting=True, secret_changes=count_secret_changes(check.case, uow))


def on_checked(event: Event, uow: UnitOfWork, desk: Desk) -> None:
    """``answer.checked``: show the text, or tell its writer and the managers that it is held."""
    version = event.body["register_version"]
    for asked in uow.find(TextCheck, id=event.body["message"], waiting=True):
        if is_outdated(asked.case, version, asked.secret_changes, uow):
            uow.save(_ask(asked, uow))
            return
        marks = _select_marks(asked, event.body["marks"])
        check = replace(
            asked,
            waiting=False,
            marks=marks,
            register_version=version,
            result_stands=_is_identifier(asked.typed),
        )
        uow.save(check)
        _log("record-checked", check, SERVICE, desk, register=version, places=len(check.found))
        if check.found and not asked.found:
            _tell_writer(check, uow)


def _select_marks(check: TextCheck, found: Sequence[str]) -> tuple[str, ...]:
    marks = [Mark.parse(one) for one in found]
    if _is_identifier(check.typed):
        marks = [mark for mark in marks if _holds_identifier(mark, check.typed)]
    if check.typed == FOR_PARTNERS.name:
        marks = [one for one in marks if one.category == WITHHELD]
    if check.typed == POOL_NAME.name:
        # The verifier's mark has no place. It objects to a forename or surname alone, which most
        # reviewers share with somebody in some case.
        marks = [one for one in marks if one.end]
    return tuple(map(str, marks))


def _holds_identifier(mark: Mark, typed: str) -> bool:
    """Whether a mark holds back a text that is meant to be a name or a number."""
    if mark.category in {LIKE_REGISTERED, LIKE_WITHHELD}:
        # Nobody could settle a doubt about the pool, since its writer may not learn of the case.
        return typed not in {POOL_NAME.name, POOL_ENTRY.name}
    return not mark.passable or (mark.needs_second_reader and typed == FAMILY_TELEPHONE.name)


def _tell_writer(check: TextCheck, uow: UnitOfWork) -> None:
    if check.typed in {POOL_NAME.name, POOL_ENTRY.name}:  # an email would give the case away
        return
    call_second_reader(check.case, check.id, check.found, uow)
    if check.typed:
        send_notice("text-held-back", check.case, check.id, uow, roles=[Role.MANAGER])
    for record in uow.find(CaseRecord, id=check.record, holds=True):
        writer = [record.recorded_by] if record.recorded_by.startswith("per-") else []
        send_notice(
            "record-held-back", check.case, check.id, uow, roles=[Role.MANAGER], people=writer
        )


def call_second_reader(case: str, about: str, found: Sequence[Mark], uow: UnitOfWork) -> None:
    """Email the case's second readers if a text waits for one of them."""
    if select_for_second_reader(found):
        send_notice("words-to-read", case, about, uow, roles=[Role.REDACTION_APPROVER])


def select_for_second_reader(found: Sequence[Mark]) -> list[Mark]:
    """The marks that only a second reader can pass; none if the text must be changed anyway."""
    can_leave = all(one.passable for one in found)
    return [one for one in found if can_leave and one.needs_second_reader]


def check_again(case: str, version: int, uow: UnitOfWork) -> None:
    """Check each text whose result is older than the secrets, or this version of the register."""
    changes = count_secret_changes(case, uow)
    for check in uow.find(TextCheck, case=case, waiting=False):
        new_names = check.register_version < version and not _may_name(check.audience, check.typed)
        if check.text_object and (new_names or check.secret_changes < changes):
            uow.save(_ask(check, uow))


def pass_words(case: str, check_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> None:
    """Pass the marked words, and have the text checked again.

    Raises Conflict ``words-not-passable``, also while a value of the register is among them.
    """
    open_case_record(case, uow)
    check = next(iter(uow.find(TextCheck, id=check_id, case=case)), None)
    if check is None or not check.passable:
        raise Conflict("words-not-passable", "You cannot pass these words. Check the entry again.")
    record_passed(check, [str(one) for one in check.found], by, uow, desk)


def record_passed(
    check: TextCheck, marks: Sequence[str], by: str, uow: UnitOfWork, desk: Desk
) -> None:
    """Log who passed these marks, and have the text checked again."""
    _log("record-words-passed", check, by, desk, marks=",".join(marks))
    uow.save(_ask(replace(check, passed=(*check.passed, *marks)), uow))


def _log(kind: str, check: TextCheck, by: str, desk: Desk, **facts: str | int) -> None:
    said = {"actor": by, "record": check.record, "audience": check.audience.partition(":")[0]}
    desk.vault.log(LogEntry(new_id("fact"), kind, check.case, said | facts))

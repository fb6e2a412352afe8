"""A professional's name or work number in typed text, which a second reader can pass there."""

from collections.abc import Sequence

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.messages import Message, MessageState
from services.intake.domain.text_checks import TextCheck
from services.intake.handlers import text_checks
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.messages import answers
from shared.domain.typed_text import POOL_ENTRY, POOL_NAME
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext


def find_held_texts(case: str, uow: UnitOfWork) -> dict[str, TextCheck | Message]:
    """The forms, letters and answers that wait for a second reader, by their sealed text."""
    held: dict[str, TextCheck | Message] = {
        one.text_object: one
        for one in uow.find(TextCheck, case=case, waiting=False)
        if one.marks
        and one.typed not in {POOL_NAME.name, POOL_ENTRY.name}
        and (one.typed or uow.count(CaseRecord, id=one.record, holds=True))
    }
    stopped = uow.find(Message, case=case, state=MessageState.STOPPED)
    held |= {one.answer_object: one for one in stopped}
    return {k: one for k, one in held.items() if text_checks.select_for_second_reader(one.found)}


def read_held_text(key: str, held: TextCheck | Message, by: str, desk: Desk) -> str:
    """The text that its marks point into; the opening is logged."""
    context = ObjectContext(held.case, held.id, 1, "answer")
    return desk.vault.read(key, context, Actor(by, "second-reading")).decode()


def list_writers(held: TextCheck | Message, uow: UnitOfWork, desk: Desk) -> Sequence[str]:
    """Who wrote a text; where that is not recorded, every manager of its case."""
    if isinstance(held, Message):
        return [held.answered_by]
    known = [one.recorded_by for one in uow.find(CaseRecord, id=held.record)]
    return known or desk.staff.managers(held.case, uow)


def pass_held_words(
    held: TextCheck | Message, marks: Sequence[str], by: str, uow: UnitOfWork, desk: Desk
) -> None:
    """Pass these marks in this one text."""
    if isinstance(held, Message):
        answers.record_passed(held, marks, by, uow, desk)
    else:
        text_checks.record_passed(held, marks, by, uow, desk)

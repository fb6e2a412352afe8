"""A manager answers a reader's message. The answer shows only while redaction's check stands."""

from collections.abc import Sequence
from dataclasses import replace

from services.intake.domain.messages import UNANSWERED, Message, MessageState, clean_text
from services.intake.handlers import text_checks
from services.intake.handlers.deadlines import open_case_record
from services.intake.handlers.desk import Desk
from services.intake.review.handlers.messages.from_readers import PURPOSE, log_step
from shared.domain.errors import Conflict
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, ObjectContext


def answer(message_id: str, untrusted: str, *, by: str, uow: UnitOfWork, desk: Desk) -> Message:
    """Have an answer checked, in the place of any earlier one.

    Raises WrongFields; Conflict ``case-destroyed``, or ``question-forwarded``.
    """
    message = uow.get(Message, message_id)
    open_case_record(message.case, uow)
    if message.state is MessageState.FORWARDED:
        said = "This question was passed on. Withdraw the request before you decline it."
        raise Conflict("question-forwarded", said)
    text, sealed = clean_text("answer", untrusted), new_id("ans")
    context = ObjectContext(message.case, message.id, 1, "answer")
    desk.vault.seal(sealed, context, [text.encode()], Actor(by, "answer-message"))
    written = replace(
        message,
        sealed_answer=desk.seal_text(message.case, PURPOSE, text),
        answer_object=sealed,
        answered_by=by,
        answered_at=desk.clock.now(),
        marks=(),
        passed=(),
        register_version=0,
        told=False,
    )
    return ask_for_check(written, uow)


def send_anyway(message_id: str, seen: str, *, by: str, uow: UnitOfWork, desk: Desk) -> Message:
    """Pass the marked words of the answer ``seen`` (its object), and have it checked again.

    Raises Conflict ``answer-changed``, also while a value of the register is among them.
    """
    message = uow.get(Message, message_id)
    open_case_record(message.case, uow)
    if message.answer_object != seen or not message.passable:
        raise Conflict("answer-changed", "This answer cannot be sent as it is. Read it again.")
    return record_passed(message, [str(one) for one in message.found], by, uow, desk)


def record_passed(
    message: Message, marks: Sequence[str], by: str, uow: UnitOfWork, desk: Desk
) -> Message:
    """Log who passed these marks of an answer, and have it checked again."""
    facts = {"object": message.answer_object, "marks": ",".join(marks)}
    log_step("answer-words-passed", message, by, desk, **facts)
    return ask_for_check(replace(message, passed=(*message.passed, *marks)), uow)


def close(message_id: str, *, by: str, uow: UnitOfWork, desk: Desk) -> Message:
    """Record that a message was answered another way; raises Conflict ``answer-changed``."""
    message = uow.get(Message, message_id)
    open_case_record(message.case, uow)
    if message.state not in UNANSWERED:
        raise Conflict("answer-changed", "Somebody has already answered this message.")
    closed = replace(
        message, state=MessageState.CLOSED, answered_by=by, answered_at=desk.clock.now()
    )
    uow.save(closed)
    log_step("message-closed", message, by, desk)
    return closed


def ask_for_check(message: Message, uow: UnitOfWork) -> Message:
    """Hide an answer, and ask redaction to check it."""
    changes = text_checks.count_secret_changes(message.case, uow)
    checking = replace(message, state=MessageState.CHECKING, secret_changes=changes)
    uow.save(checking)
    body = {"message": message.id, "object": message.answer_object, "audience": message.audience}
    uow.emit("answer.written", case=message.case, aggregate=message.id, body=body)
    return checking

"""The partnership's answer to a reader leaves word for word, so it is checked, not changed."""

from __future__ import annotations

from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register import Register
from services.redaction.domain.signed_texts import findings, without
from services.redaction.domain.spans import Detect
from services.redaction.handlers.editions import Prove
from services.redaction.handlers.registers import linked_part, open_register
from shared.contracts.envelope import Event
from shared.contracts.marks import MAX_MARKS, REGISTERED, Mark
from shared.domain.audience import Audience
from shared.domain.errors import Unavailable
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, ObjectContext, Vault

_CHECKER = Actor("redaction", "check-answer")
_FIELD = "answer"


def on_answer_written(
    event: Event,
    uow: UnitOfWork,
    *,
    units: UnitOfWorkFactory,
    vault: Vault,
    detect: Detect,
    prove: Prove,
) -> None:
    """``answer.written``: say where it holds what its reader's copy of a document would lose."""
    body = event.body
    with units() as early:
        known = early.find(CaseRegister, id=event.case)
    if not known:
        raise Unavailable("register-missing", "Nothing has been heard of this case yet.")
    register = open_register(known[0], vault, _CHECKER).register
    context = ObjectContext(event.case, body["message"], 1, "answer")
    text = vault.read(body["object"], context, _CHECKER).decode()
    audience = Audience.parse(body["audience"])
    marks = _marks(text, audience, register, detect, prove)
    if linked := linked_part(known[0], register, audience):
        theirs = _marks(text, audience, linked, detect, prove)
        marks = theirs if any(not one.passable for one in theirs) else marks
    uow.emit(
        "answer.checked",
        case=event.case,
        aggregate=body["message"],
        body={
            "message": body["message"],
            "object": body["object"],
            "register_version": known[0].version,
            "marks": [str(one) for one in marks],
        },
    )


def _marks(
    text: str, audience: Audience, register: Register, detect: Detect, prove: Prove
) -> list[Mark]:
    """What the detectors find, and one mark that nobody can pass for whatever else is wrong.

    The verifier reads the words that a manager could pass, too.
    """
    marks = [one.mark for one in findings(_FIELD, text, detect(text, register), register, audience)]
    rest = without([(_FIELD, text)], [one for one in marks if not one.passable])
    if len(marks) >= MAX_MARKS or prove("text.txt", rest.encode(), register, audience).findings:
        return [Mark(_FIELD, 0, 0, REGISTERED), *marks[: MAX_MARKS - 1]]
    return marks

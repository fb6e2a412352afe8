"""Intake asks for an answer or another typed text to be checked for one audience."""

from services.redaction.domain.spans import Detect
from services.redaction.handlers.approving.typed_text.text_checker import Prove, open_checker
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience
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
    audience = Audience.parse(body["audience"])
    checker = open_checker(
        event.case, audience, _CHECKER, units=units, vault=vault, detect=detect, prove=prove
    )
    context = ObjectContext(event.case, body["message"], 1, "answer")
    texts = [(_FIELD, vault.read(body["object"], context, _CHECKER).decode())]
    marks = checker.list_marks(texts, checker.find_words(texts))
    uow.emit(
        "answer.checked",
        case=event.case,
        aggregate=body["message"],
        body={
            "message": body["message"],
            "object": body["object"],
            "register_version": checker.record.version,
            "marks": [str(one) for one in marks],
        },
    )

"""Intake asks for an answer or another typed text to be checked for one audience."""

from dataclasses import replace

from services.redaction.domain.spans import Detect
from services.redaction.handlers.approving.typed_text.text_checker import Prove, open_checker
from shared.contracts.envelope import Event
from shared.contracts.marks import LIKE_REGISTERED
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
    found = checker.find_words(texts)
    # Intake must tell these from mere guesses, which do not hold back a name or a number.
    doubtful = {finding.mark for finding in found if finding.is_like_register}
    marks = [
        replace(mark, category=LIKE_REGISTERED) if mark in doubtful else mark
        for mark in checker.list_marks(texts, found)
    ]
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

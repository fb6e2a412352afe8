"""Keeps what belongs to a relative with that person, when the register's labels change.

An account, a request, a copy and a leave to read a passage all name a relative by their label.
"""

from collections.abc import Collection
from dataclasses import replace

from services.redaction.domain.copies.same_person import is_same_person
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.selections import SHOWN, parse_choices, write_choices
from services.redaction.domain.records import RiskAnswer
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.withholding.withheld import LiftedPassage, Passage
from services.redaction.handlers.documents.recipients.relatives import list_invited
from services.redaction.handlers.documents.recipients.requesters import list_requesters
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork


def list_labels_passed_on(
    case: str, before: Register, after: Register, uow: UnitOfWork
) -> list[str]:
    """As audiences, the labels that cease to be their bearer's.

    Raises Invalid ``register-label-account`` if somebody has access or an open request under one.
    """
    taken, found = list_invited(case, uow) | list_requesters(case, uow), []
    for entry in before.entries:
        if entry.kind is not EntryKind.PERSON or is_same_person(entry, before, after):
            continue
        if (audience := Audience(AudienceKind.FAMILY, entry.label)) in taken:
            raise Invalid(
                "register-label-account",
                f"{entry.label} has access to this case or an open request, so the label must stay "
                "with that person. To change or remove it, ask the manager to end that first.",
            )
        found.append(str(audience))
    return found


def end_labels(case: str, audiences: Collection[str], uow: UnitOfWork) -> None:
    """Let whoever gets one of these labels inherit no answer, choice or leave to read a passage."""
    if not audiences:
        return
    for (key,) in uow.tally(RiskAnswer, ("id",), case=case, audience=audiences):
        uow.remove(RiskAnswer, key)
    for selection in uow.find(Selection, case=case, audience=audiences):
        # What was left out stays out of the public's copy.
        left_out = [
            choice for choice in parse_choices(selection.choices) if choice.verdict != SHOWN
        ]
        emptied = replace(
            selection,
            state=SelectionState.CHOOSING,
            choices=write_choices(left_out),
            was_submitted=False,
            choices_before=None,
            confirmed=(),
        )
        uow.save(emptied)
    for one in (*uow.find(Passage, case=case), *uow.find(LiftedPassage, case=case)):
        shown_to = one.shown_to and tuple(to for to in one.shown_to if to not in audiences)
        lifted = one.lifted and {to: by for to, by in one.lifted.items() if to not in audiences}
        if (shown_to, lifted) != (one.shown_to, one.lifted):
            uow.save(replace(one, shown_to=shown_to, lifted=lifted))

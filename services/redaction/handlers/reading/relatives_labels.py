"""Keeps what belongs to a relative with that person, when the register's labels change.

An account, a request, a copy and a leave to read a passage all name a relative by their label.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from itertools import product

from rapidfuzz import fuzz

from services.redaction.domain.boxes import follow_entry
from services.redaction.domain.labels import normal
from services.redaction.domain.passages import LiftedPassage, Passage
from services.redaction.domain.records import Edition, RiskAnswer
from services.redaction.domain.register import Entry, EntryKind, Register
from services.redaction.handlers.documents.relatives import list_invited
from services.redaction.handlers.documents.requesters import list_requesters
from services.redaction.handlers.documents.withdrawals import LIVE, withdraw_for_approval
from shared.domain.audience import Audience, AudienceKind
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork

_ALIKE = 85  # of 100


def list_labels_passed_on(
    case: str, before: Register, after: Register, uow: UnitOfWork
) -> list[str]:
    """As audiences, the labels that cease to be their bearer's.

    Raises Invalid ``register-label-account`` if somebody has access or an open request under one.
    """
    taken, found = list_invited(case, uow) | list_requesters(case, uow), []
    now = {one.label: one for one in after.entries}
    for entry in before.entries:
        if entry.kind is not EntryKind.PERSON or _is_same(
            entry, now.get(entry.label), before, after
        ):
            continue
        if (audience := Audience(AudienceKind.FAMILY, entry.label)) in taken:
            raise Invalid(
                "register-label-account",
                f"{entry.label} has access to this case or an open request, so the label must stay "
                "with that person. To change or remove it, ask the manager to end that first.",
            )
        found.append(str(audience))
    return found


def _is_same(old: Entry, new: Entry | None, before: Register, after: Register) -> bool:
    """A name may be added or its spelling mended, but all names cannot become another's."""
    if new is None:
        return False
    if not old.names or not new.names or old.names == new.names:
        return True
    pairs = product(map(normal, old.names), map(normal, new.names))
    alike = any(fuzz.token_set_ratio(*pair) >= _ALIKE for pair in pairs)
    return alike and follow_entry(old.label, before, after) == old.label


def end_labels(case: str, audiences: Collection[str], uow: UnitOfWork) -> None:
    """Let whoever gets one of these labels inherit no copy, answer or leave to read a passage."""
    if not audiences:
        return
    withdraw_for_approval(uow.find(Edition, case=case, audience=audiences, state=LIVE), uow)
    for (key,) in uow.tally(RiskAnswer, ("id",), case=case, audience=audiences):
        uow.remove(RiskAnswer, key)
    for one in (*uow.find(Passage, case=case), *uow.find(LiftedPassage, case=case)):
        shown_to = one.shown_to and tuple(to for to in one.shown_to if to not in audiences)
        lifted = one.lifted and {to: by for to, by in one.lifted.items() if to not in audiences}
        if (shown_to, lifted) != (one.shown_to, one.lifted):
            uow.save(replace(one, shown_to=shown_to, lifted=lifted))

"""Decisions "everywhere" for programs that bring their own transaction. No route calls these.

What they store is taken over by ``rules.older_decisions`` before the case's rules are next used.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from services.redaction.domain.marks.decisions import by_hand, places_of
from services.redaction.domain.marks.term_records import TermDecision
from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
)
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.older_decisions import WORDS
from services.redaction.handlers.rules.reconciling import reconcile_change
from services.redaction.handlers.rules.withholding.secret_origins import announce_secrets
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def applied(case: str, fresh: Sequence[Proposal], uow: UnitOfWork) -> list[Proposal]:
    """New proposals, those that are open taken out if ``remember`` was told so of their values."""
    known: dict[str, TermDecision | CaseDecision] = {}
    known |= {one.change: one for one in uow.find(TermDecision, case=case, take_out=True)}
    known |= {one.id: one for one in uow.find(CaseDecision, case=case, take_out=True)}
    return [
        _take_out(p, made.decided_by, made.decided_at)
        if p.state is ProposalState.OPEN and (made := known.get(f"{case}.{p.fingerprint}"))
        else p
        for p in fresh
    ]


def _take_out(proposal: Proposal, by: str, at: datetime | None) -> Proposal:
    return replace(proposal, state=ProposalState.ACCEPTED, decided_by=by, decided_at=at)


def whole_words(text: str, words: str) -> list[tuple[int, int]]:
    """Return the places where some words stand, and are no piece of a longer word."""
    return [
        (start, end)
        for start, end in places_of(text, words)
        if not any(at and _WITHIN.match(text, at - 1) for at in (start, end))
    ]


def selected_words(
    case: str, texts: Sequence[tuple[Item, str]], salt: bytes, *, uow: UnitOfWork, vault: Vault
) -> Iterator[Proposal]:
    """Proposals for the words that people selected everywhere, decided as they decided them."""
    reconcile_change(case, (), uow, vault, uow.get(CaseRegister, case).changed_at)
    for one in (one for one in load_word_rules(case, uow, vault).binding if one.like.entry):
        for item, text in texts:
            places = whole_words(text, one.words)
            for made in by_hand(item, text, places, one.like.category, one.like.label, salt):
                yield _take_out(made, one.decided_by, one.binds_since)


def remember_words(example: Proposal, words: str, *, uow: UnitOfWork, vault: Vault) -> None:
    """Have the words that a person took out as ``example`` sought in later documents."""
    assert example.decided_at is not None
    key = f"{example.case}.{example.fingerprint}"
    uow.remove(CaseDecision, key)
    uow.add(
        CaseDecision(
            id=key,
            case=example.case,
            fingerprint=example.fingerprint,
            take_out=True,
            decided_by=example.decided_by,
            decided_at=example.decided_at,
            sealed_words=vault.seal_value(example.case, WORDS, words.encode()),
            category=example.category,
            label=example.label,
        )
    )
    announce_secrets(example.case, uow)


def remember(
    case: str,
    fingerprints: Iterable[str],
    state: ProposalState,
    *,
    person: str,
    at: datetime,
    uow: UnitOfWork,
) -> None:
    """Let a decision on these values hold for later documents; OPEN forgets it."""
    for value in fingerprints:
        key = f"{case}.{value}"
        if state is ProposalState.ACCEPTED and uow.count(CaseDecision, id=key, take_out=True):
            continue
        uow.remove(CaseDecision, key)
        if state is not ProposalState.ACCEPTED:
            for one in uow.find(TermDecision, case=case, change=key, confirmed=None):
                uow.remove(TermDecision, one.id)
        if state is not ProposalState.OPEN:
            uow.add(CaseDecision(key, case, value, state is ProposalState.ACCEPTED, person, at))
    announce_secrets(case, uow)


_WITHIN = re.compile(r"[^\W_]{2}")

"""Decisions made "everywhere": kept for the case, and applied to the documents that come later."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from services.redaction.domain.decisions import by_hand, reaches, whole_words
from services.redaction.domain.records import Item, Proposal, ProposalState
from services.redaction.domain.spans import Category
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.handlers.deciding.secret_origins import announce_secrets
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

WORDS = "redaction-selected-words"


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
    take_out = state is ProposalState.ACCEPTED
    changed = False
    for value in fingerprints:
        key = f"{case}.{value}"
        known = uow.find(CaseDecision, id=key)
        if known and known[0].take_out and take_out:
            continue
        changed |= take_out or any(one.take_out for one in known)
        if known:
            uow.remove(CaseDecision, key)
        if state is not ProposalState.OPEN:
            uow.add(CaseDecision(key, case, value, take_out, person, at))
    if changed:
        announce_secrets(case, uow)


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


def selected_words(
    case: str, texts: Sequence[tuple[Item, str]], salt: bytes, *, uow: UnitOfWork, vault: Vault
) -> Iterator[Proposal]:
    """Proposals for the words that people selected everywhere, decided as they decided them."""
    selected = [one for one in uow.find(CaseDecision, case=case) if one.sealed_words]
    sealed = [one.sealed_words for one in selected]
    opened = vault.open_values(case, WORDS, sealed) if sealed else []
    for one, words in zip(selected, opened, strict=True):
        for item, text in texts:
            places = whole_words(text, words.decode())
            for made in by_hand(item, text, places, Category(one.category), one.label, salt):
                yield _decided(made, one)


def applied(case: str, fresh: Sequence[Proposal], uow: UnitOfWork) -> list[Proposal]:
    """New proposals, those that are open decided as their values were for the whole case."""
    known = {one.fingerprint: one for one in uow.find(CaseDecision, case=case)}
    return [
        _decided(p, known[p.fingerprint])
        if p.state is ProposalState.OPEN and p.fingerprint in known
        else p
        for p in fresh
    ]


def _decided(proposal: Proposal, decision: CaseDecision) -> Proposal:
    state = ProposalState.ACCEPTED if decision.take_out else ProposalState.REJECTED
    if not reaches(state, proposal):
        return proposal
    return replace(
        proposal, state=state, decided_by=decision.decided_by, decided_at=decision.decided_at
    )

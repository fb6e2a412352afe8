"""Takes over the decisions that releases up to 0.4.0 stored, or their functions store."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from services.redaction.domain.case_table import RowState
from services.redaction.domain.records import CaseRegister, Edition, Item
from services.redaction.domain.secret_records import Secret, SecretKind
from services.redaction.domain.spans import BY_HAND, Category
from services.redaction.domain.term_records import WORD_PURPOSE, TermDecision, WordDecision
from services.redaction.domain.terms import MarkKey, Term
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.labels import REMOVED
from services.redaction.handlers.documents.stored_register import open_stored
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.documents.withdrawals import LIVE
from services.redaction.handlers.rules.case_secrets import name_words, open_wordings
from services.redaction.handlers.rules.case_terms import CaseTerms, load_terms
from services.redaction.handlers.rules.confirmations import confirm_row
from services.redaction.handlers.rules.taken_words import add_chosen_words
from shared.domain.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

WORDS = "redaction-selected-words"


def has_older_decisions(case: str, uow: UnitOfWork) -> bool:
    """Whether there is anything to take over."""
    return bool(
        uow.count(CaseRegister, id=case, rules_checked=None) or uow.count(CaseDecision, case=case)
    )


def adopt_older_decisions(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Make decisions on terms of them. Confirmed rows bind, and a Keep "everywhere" waits."""
    if (record := uow.get(CaseRegister, case)).rules_checked is None:
        uow.save(replace(record, rules_checked=False))
        entries = [one.label for one in open_stored(record, vault, SEARCHER).register.entries]
        _adopt_confirmations(load_terms(case, uow, vault, entries=entries), uow)
    loaded = load_terms(case, uow, vault)
    for word in (one for one in uow.find(WordDecision, case=case) if one.sealed_word):
        said = CaseDecision(
            word.id, case, word.fingerprint, word.take_out, word.decided_by, word.decided_at,
            category=Category.PERSON, label=word.label,
        )  # fmt: skip
        words = vault.open_value(case, WORD_PURPOSE, word.sealed_word).decode()
        _adopt(said, _add_words(said, words, uow, vault), uow)
        uow.save(replace(word, fingerprint="", label="", sealed_word=b""))
    for said in uow.find(CaseDecision, case=case):
        terms = [
            t
            for t in loaded.terms.list_all()
            if any(m.key.fingerprint == said.fingerprint for m in t.marks)
        ]
        if said.take_out and (said.sealed_words or not terms):
            terms += _add_words(said, _open_words(said, uow, vault), uow, vault)
        _adopt(said, [one for one in terms if said.take_out or not one.registered], uow)
        uow.remove(CaseDecision, said.id)


def _adopt_confirmations(loaded: CaseTerms, uow: UnitOfWork) -> None:
    """An agreed Keep covers the sentences that a relative or the public was given."""
    live = uow.tally(Edition, ("item", "audience"), case=loaded.record.id, state=LIVE)
    given = {
        item for item, whom in live if whom.startswith((AudienceKind.FAMILY, AudienceKind.PUBLIC))
    }
    for row in loaded.rows:
        if (said := row.confirmation) and said.agreed and row.state is RowState.TAKEN_OUT:
            confirm_row(row, said, uow)
        for term in filter(loaded.decisions.is_agreed_keep, row.terms):
            read = {key for key, (item, *_) in loaded.list_sentences(term) if item.id in given}
            uow.save(replace(loaded.decisions.said[term.id], sentences=tuple(sorted(read))))


def _open_words(said: CaseDecision, uow: UnitOfWork, vault: Vault) -> str:
    """As they were selected, or else sealed as a secret."""
    if said.sealed_words:
        return vault.open_value(said.case, WORDS, said.sealed_words).decode()
    key = name_words(said.case, said.fingerprint)
    secret = Secret(key, said.case, SecretKind.WORDS, "", "", (), "", "", said.decided_at)
    return open_wordings([secret], join_transaction(uow), vault)[key].text


def _add_words(said: CaseDecision, words: str, uow: UnitOfWork, vault: Vault) -> list[Term]:
    label, kind = said.label or REMOVED, said.category or Category.OTHER
    key = MarkKey("", said.fingerprint, str(kind), label, label, BY_HAND, 1.0, -1)
    items = uow.find(Item, case=said.case, limit=1) if words else []
    return [add_chosen_words(item, key, words, uow, vault) for item in items]


def _adopt(said: CaseDecision, terms: Iterable[Term], uow: UnitOfWork) -> None:
    for term in terms:
        known = uow.find(TermDecision, id=term.id)
        made = TermDecision(
            term.id, said.case, said.take_out, said.id, said.decided_by, said.decided_at
        )
        if known and (
            known[0].take_out or known[0].decided_at > said.decided_at or not said.take_out
        ):
            made = known[0]
        if said.take_out:
            made = replace(made, binds_since=made.binds_since or said.decided_at, from_all=True)
        (uow.save if known else uow.add)(made)

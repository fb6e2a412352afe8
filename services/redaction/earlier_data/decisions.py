"""Converts the decisions that releases up to 0.4.0 stored into decisions on terms."""

from dataclasses import replace

from services.redaction.domain.case_table.rows import RowState
from services.redaction.domain.case_table.terms import MarkKey, Term
from services.redaction.domain.marks.term_records import WORD_PURPOSE, TermDecision, WordDecision
from services.redaction.domain.marks.workbench_records import CaseDecision
from services.redaction.domain.records import CaseRegister, Edition, Item
from services.redaction.domain.spans import BY_HAND, Category
from services.redaction.domain.withholding.secret_records import Secret, SecretKind
from services.redaction.earlier_data.passages import open_older_wordings
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.labels import REMOVED
from services.redaction.handlers.documents.register.stored_register import open_stored
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms, load_terms
from services.redaction.handlers.rules.case_table.confirmations import confirm_row
from services.redaction.handlers.rules.case_table.taken_words import add_chosen_words
from services.redaction.handlers.rules.withholding.case_secrets import name_words, open_wordings
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

WORDS = "redaction-selected-words"


def has_older_decisions(case: str, uow: UnitOfWork) -> bool:
    """Return whether the case has anything to convert."""
    if uow.count(CaseRegister, id=case, rules_checked=None):
        return True
    return uow.count(CaseDecision, case=case) > 0


def adopt_older_decisions(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Convert the case's older decisions.

    A confirmed row then holds for the whole case. A Keep "everywhere" waits for a second reader.
    """
    record = uow.get(CaseRegister, case)
    if record.rules_checked is None:
        uow.save(replace(record, rules_checked=False))
        register = open_stored(record, vault, SEARCHER).register
        labels = [entry.label for entry in register.entries]
        _adopt_confirmations(load_terms(case, uow, vault, entries=labels), uow)

    loaded = load_terms(case, uow, vault)
    for word in uow.find(WordDecision, case=case):
        if word.sealed_word:  # only release 0.4.0 kept the word here
            _adopt_listed_word(word, uow, vault)
    for older in uow.find(CaseDecision, case=case):
        _adopt_case_decision(older, loaded, uow, vault)


def _adopt_confirmations(loaded: CaseTerms, uow: UnitOfWork) -> None:
    """Make confirmed rows hold for the case, and say which sentences each agreed Keep covers.

    Those are the sentences of the files that a relative or the public was given.
    """
    given_files = set()
    live = uow.tally(Edition, ("item", "audience"), case=loaded.record.id, state=LIVE)
    for item_id, audience in live:
        if audience.startswith((AudienceKind.FAMILY, AudienceKind.PUBLIC)):
            given_files.add(item_id)

    for row in loaded.rows:
        answer = row.confirmation
        if answer and answer.agreed and row.state is RowState.TAKEN_OUT:
            confirm_row(row, answer, uow)
        for term in row.terms:
            if not loaded.decisions.is_agreed_keep(term):
                continue
            sentences = set()
            for sentence, (item, _start, _end) in loaded.list_sentences(term):
                if item.id in given_files:
                    sentences.add(sentence)
            uow.save(replace(loaded.decisions.said[term.id], sentences=tuple(sorted(sentences))))


def _adopt_listed_word(word: WordDecision, uow: UnitOfWork, vault: Vault) -> None:
    """Convert a decision that was made on the list of words that could be names."""
    older = CaseDecision(
        word.id,
        word.case,
        word.fingerprint,
        word.take_out,
        word.decided_by,
        word.decided_at,
        category=Category.PERSON,
        label=word.label,
    )
    words = vault.open_value(word.case, WORD_PURPOSE, word.sealed_word).decode()
    for term in _store_words(older, words, uow, vault):
        _decide_term(term, older, uow)
    uow.save(replace(word, fingerprint="", label="", sealed_word=b""))


def _adopt_case_decision(
    older: CaseDecision, loaded: CaseTerms, uow: UnitOfWork, vault: Vault
) -> None:
    """Convert a decision on one value into one on each term that is written so."""
    terms = [term for term in loaded.terms.list_all() if _has_value(term, older.fingerprint)]
    if older.take_out and (older.sealed_words or not terms):
        terms += _store_words(older, _open_words(older, uow, vault), uow, vault)

    for term in terms:
        # What the register matches is never kept as a term.
        if older.take_out or not term.registered:
            _decide_term(term, older, uow)
    uow.remove(CaseDecision, older.id)


def _has_value(term: Term, fingerprint: str) -> bool:
    return any(marks.key.fingerprint == fingerprint for marks in term.marks)


def _open_words(older: CaseDecision, uow: UnitOfWork, vault: Vault) -> str:
    """Return a decision's words. Selected words are sealed in it, and others as a secret."""
    if older.sealed_words:
        return vault.open_value(older.case, WORDS, older.sealed_words).decode()
    secret_id = name_words(older.case, older.fingerprint)
    if wordings := open_older_wordings(older.case, [secret_id], uow, vault):
        return wordings[secret_id].text
    secret = Secret(secret_id, older.case, SecretKind.WORDS, "", "", (), "", "", older.decided_at)
    return open_wordings([secret], join_transaction(uow), vault)[secret_id].text


def _store_words(older: CaseDecision, words: str, uow: UnitOfWork, vault: Vault) -> list[Term]:
    """Store the words with any file of the case. Return their term, or none if that cannot be."""
    if not words:
        return []
    label = older.label or REMOVED
    key = MarkKey(
        item="",
        fingerprint=older.fingerprint,
        category=str(older.category or Category.OTHER),
        label=label,
        entry=label,
        detector=BY_HAND,
        confidence=1.0,
        start=-1,
    )
    items = uow.find(Item, case=older.case, limit=1)
    return [add_chosen_words(item, key, words, uow, vault) for item in items]


def _decide_term(term: Term, older: CaseDecision, uow: UnitOfWork) -> None:
    """Store an older decision for a term. It replaces no decision but an earlier Keep."""
    stored = next(iter(uow.find(TermDecision, id=term.id)), None)
    if stored and not _ends_keep(older, stored):
        decision = stored
    else:
        decision = TermDecision(
            id=term.id,
            case=older.case,
            take_out=older.take_out,
            change=older.id,
            decided_by=older.decided_by,
            decided_at=older.decided_at,
        )
    if older.take_out:
        binds_since = decision.binds_since or older.decided_at
        decision = replace(decision, binds_since=binds_since, from_all=True)
    if stored:
        uow.save(decision)
    else:
        uow.add(decision)


def _ends_keep(older: CaseDecision, stored: TermDecision) -> bool:
    return older.take_out and not stored.take_out and stored.decided_at <= older.decided_at

"""Stores the words that were taken out in a case, and the key of its files' indexes."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from functools import partial
from secrets import token_bytes

from services.redaction.domain.found_names import INDEX_PURPOSE, IndexKey
from services.redaction.domain.hidden_words import HiddenWords
from services.redaction.domain.records import CaseRegister, Item
from services.redaction.domain.term_records import SealedWords
from services.redaction.domain.terms import MarkKey, Term, Terms
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.sealed_pieces import open_pieces, seal_pieces
from services.redaction.handlers.documents.stored_register import open_salt
from shared.domain.document_names import SOURCE_KEYS
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key

PURPOSE = "redaction-hidden-words"

WordsByFile = Mapping[str, tuple[HiddenWords, ...]]


def load_hidden_words(case: str, salt: bytes, uow: UnitOfWork, vault: Vault) -> WordsByFile:
    """Those of every file that the case ever had; the same object until one of them changes.

    What is in memory is found by the case's ``salt``, so not once the vault has destroyed that.
    """

    def load(documents: Sequence[str]) -> dict[str, dict[str, tuple[HiddenWords, ...]]]:
        rows = uow.find(SealedWords, document=documents, order_by="piece")
        opened = open_pieces(case, PURPOSE, rows, vault)
        found: dict[str, dict[str, tuple[HiddenWords, ...]]] = defaultdict(dict)
        for document, item in sorted({(one.document, one.item) for one in rows}):
            found[document][item] = tuple(map(HiddenWords._make, opened[item]))
        return found

    def join(by_document: Mapping[str, WordsByFile]) -> WordsByFile:
        return {item: words for its in by_document.values() for item, words in its.items()}

    return derive_from_documents(case, uow, ("hidden", salt), load, join)


def store_hidden_words(
    item: Item, words: Collection[HiddenWords], uow: UnitOfWork, vault: Vault
) -> None:
    """Put these in place of a file's."""
    for (key,) in uow.tally(SealedWords, ("id",), document=item.document, item=item.id):
        uow.remove(SealedWords, key)
    for at, one in enumerate(
        seal_pieces(item.case, PURPOSE, sorted(words), vault) if words else ()
    ):
        uow.add(SealedWords(f"{item.id}.{at}", item.case, item.document, item.id, at, one))


def add_chosen_words(item: Item, key: MarkKey, words: str, uow: UnitOfWork, vault: Vault) -> Term:
    """Store words that have no row, as if a file had a mark on them; gives the term to decide."""
    salt, record = open_salt(item.case, uow, vault), uow.get(CaseRegister, item.case)
    term = Terms(salt, open_labels(record, vault)).meet_value(key, words)
    new = HiddenWords.of(term, key, " ".join(words.split()))._replace(chosen=True)
    known = load_hidden_words(item.case, salt, uow, vault).get(item.id, ())
    store_hidden_words(item, [new, *(one for one in known if one[:2] != new[:2])], uow, vault)
    return term


def open_index_key(case: str, units: UnitOfWorkFactory, vault: Vault) -> bytes:
    """``find_index_key`` in a transaction of its own."""
    return commit_with_retry(partial(find_index_key, case, uow := units(), vault), uow)


def find_index_key(case: str, uow: UnitOfWork, vault: Vault, *, make: bool = True) -> bytes:
    """The key of a case's word indexes, made when first needed; empty once it is destroyed."""
    keys = case + SOURCE_KEYS
    with ignore_destroyed_key():
        for known in uow.find(IndexKey, id=case):
            return vault.open_value(keys, INDEX_PURPOSE, known.sealed)
        if make:
            uow.add(IndexKey(case, vault.seal_value(keys, INDEX_PURPOSE, key := token_bytes(32))))
            return key
    return b""

"""Stores the words that were taken out in a case, and the key of its files' indexes."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from functools import partial
from secrets import token_bytes

from services.redaction.domain.case_table.hidden_words import HiddenWords
from services.redaction.domain.case_table.terms import MarkKey, Term, Terms
from services.redaction.domain.detection.found_names import INDEX_PURPOSE, IndexKey
from services.redaction.domain.marks.term_records import SealedWords
from services.redaction.domain.records import CaseRegister, Item
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.sealed_pieces import open_pieces, seal_pieces
from shared.domain.document_names import SOURCE_KEYS
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

PURPOSE = "redaction-hidden-words"

WordsByFile = Mapping[str, tuple[HiddenWords, ...]]


def load_hidden_words(case: str, salt: bytes, uow: UnitOfWork, vault: Vault) -> WordsByFile:
    """Return the stored words of every file that the case ever had, by file id.

    The result is the same object until one of them changes. It is cached under the case's
    ``salt``, so it cannot be reached once the vault has destroyed that.
    """

    def load(documents: Sequence[str]) -> dict[str, dict[str, tuple[HiddenWords, ...]]]:
        pieces = uow.find(SealedWords, document=documents, order_by="piece")
        opened = open_pieces(case, PURPOSE, pieces, vault)
        by_document: dict[str, dict[str, tuple[HiddenWords, ...]]] = defaultdict(dict)
        for document, item_id in sorted({(piece.document, piece.item) for piece in pieces}):
            file_words = [HiddenWords(*fields) for fields in opened[item_id]]
            by_document[document][item_id] = tuple(file_words)
        return by_document

    def join(by_document: Mapping[str, WordsByFile]) -> WordsByFile:
        by_file: dict[str, tuple[HiddenWords, ...]] = {}
        for document_words in by_document.values():
            by_file.update(document_words)
        return by_file

    return derive_from_documents(case, uow, ("hidden", salt), load, join)


def store_hidden_words(
    item: Item, words: Collection[HiddenWords], uow: UnitOfWork, vault: Vault
) -> None:
    """Replace the stored words of a file with these."""
    for (piece_id,) in uow.tally(SealedWords, ("id",), document=item.document, item=item.id):
        uow.remove(SealedWords, piece_id)
    if not words:
        return
    for number, sealed in enumerate(seal_pieces(item.case, PURPOSE, sorted(words), vault)):
        piece_id = f"{item.id}.{number}"
        uow.add(SealedWords(piece_id, item.case, item.document, item.id, number, sealed))


def add_chosen_words(item: Item, key: MarkKey, words: str, uow: UnitOfWork, vault: Vault) -> Term:
    """Store words that have no row, as if a file had a mark on them. Return the term to decide."""
    salt = open_salt(item.case, uow, vault)
    labeller = open_labels(uow.get(CaseRegister, item.case), vault)
    term = Terms(salt, labeller).meet_value(key, words)
    single_spaced = " ".join(words.split())
    chosen = HiddenWords.of(term, key, single_spaced)._replace(chosen=True)

    stored = load_hidden_words(item.case, salt, uow, vault).get(item.id, ())
    others = [other for other in stored if other.id != chosen.id]
    store_hidden_words(item, [chosen, *others], uow, vault)
    return term


def open_index_key(case: str, units: UnitOfWorkFactory, vault: Vault) -> bytes:
    """Call ``find_index_key`` in a transaction of its own."""
    uow = units()
    return commit_with_retry(partial(find_index_key, case, uow, vault), uow)


def find_index_key(case: str, uow: UnitOfWork, vault: Vault, *, make: bool = True) -> bytes:
    """Return the key of a case's word indexes. If there is none yet, ``make`` has one made.

    The key is destroyed with the source documents, and the result is then empty.
    """
    key_set = case + SOURCE_KEYS
    with ignore_destroyed_key():
        stored = uow.find(IndexKey, id=case)
        if stored:
            return vault.open_value(key_set, INDEX_PURPOSE, stored[0].sealed)
        if make:
            key = token_bytes(32)
            uow.add(IndexKey(case, vault.seal_value(key_set, INDEX_PURPOSE, key)))
            return key
    return b""

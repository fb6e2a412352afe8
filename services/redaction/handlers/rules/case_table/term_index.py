"""Says in which documents marks have a decision to follow, without loading any mark.

Each document has an index of keyed hashes: of its terms, of their rows and of their words. With it
is stored what had been decided about those when its marks last followed. So a redaction, a Keep and
an Undo all find their documents alike, and nothing has to be told what a change was.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from functools import lru_cache
from hashlib import sha256
from itertools import repeat
from weakref import WeakKeyDictionary

from services.redaction.domain.case_table.hidden_words import RowName
from services.redaction.domain.case_table.terms import Term, derive_id
from services.redaction.domain.detection.found_names import (
    derive_key,
    pack_numbers,
    shorten_fingerprint,
    unpack_numbers,
)
from services.redaction.domain.marks.term_records import TermIndex
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import CaseRegister, Review, ReviewState
from services.redaction.handlers.documents.by_document import load_tokens
from services.redaction.handlers.documents.labels import open_assigned
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms
from services.redaction.handlers.rules.case_table.word_rules import WordRules
from shared.ports.records import ChangeToken
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.text.folding import fold_letters

_Decided = Mapping[int, int]
"""A hash of what is decided about a term, a row or some words, under their key."""
_DECIDED: WeakKeyDictionary[WordRules, _Decided] = WeakKeyDictionary()


def list_unfollowed(rules: WordRules, uow: UnitOfWork, vault: Vault) -> set[str]:
    """Return the documents about whose terms something was decided since their marks followed.

    The caller must make them follow in this transaction: until the rules change again, no later
    call lists them.
    """
    case = rules.case
    decided = _hash_decided(rules, uow, vault)
    labels_version = uow.get(CaseRegister, case).labels_version or 0
    of_case = TermIndex(case, case, str(labels_version), b"", _digest_all(decided))
    if uow.find(TermIndex, id=case) == [of_case]:
        return set()
    uow.remove(TermIndex, case)
    uow.add(of_case)

    indexes = {index.id: index for index in uow.find(TermIndex, case=case)}
    # What an open paper may show rests on all the case's words, and not only on its own terms.
    papers = uow.tally(Review, ("id",), case=case, agency=PARTNERSHIP, state=ReviewState.PROPOSED)
    unfollowed = {paper for (paper,) in papers}
    for document, token in load_tokens(case, uow).items():
        index = indexes.get(document)
        if index is None or index.stamp != _stamp(token, labels_version):
            unfollowed.add(document)  # Its terms are not known.
        elif index.followed != _digest_some(decided, index.term_keys):
            unfollowed.add(document)
    return unfollowed


def note_followed(
    documents: Collection[str], loaded: CaseTerms, rules: WordRules, uow: UnitOfWork, vault: Vault
) -> None:
    """Store the index of each of these documents, whose ``loaded`` terms follow the rules now."""
    case = rules.case
    record = uow.get(CaseRegister, case)
    stored = {index.id: index for index in uow.find(TermIndex, id=tuple(documents))}
    if loaded.terms.labeller.assigned != open_assigned(record, vault):
        # A row is known by its label, and one that is not stored yet may still go to another.
        for document in stored:
            uow.remove(TermIndex, document)
        return

    salt = open_salt(case, uow, vault)
    keys: dict[str, set[int]] = defaultdict(set)
    for term in loaded.terms.list_all():
        term_keys = set(_list_keys(term, salt))
        for item_id in {marks.key.item for marks in term.marks}:
            review, _item = loaded.files[item_id]
            keys[review.id] |= term_keys

    decided = _hash_decided(rules, uow, vault)
    tokens = dict(uow.tally(ChangeToken, ("id", "token"), id=tuple(documents)).keys())
    new_indexes = []
    for document in sorted(documents):
        packed = pack_numbers(sorted(keys[document]))
        stamp = _stamp(tokens.get(document, ""), record.labels_version or 0)
        index = TermIndex(document, case, stamp, packed, _digest_some(decided, packed))
        if document not in stored:
            new_indexes.append(index)
        elif index != stored[document]:
            uow.save(index)
    uow.add_all(new_indexes)


def _stamp(token: str, labels_version: int) -> str:
    return f"{token}.{labels_version}"


def _list_keys(term: Term, salt: bytes) -> Iterator[int]:
    """Yield the keys of all that ``following`` looks up to choose the state of a term's marks."""
    yield shorten_fingerprint(term.id)
    yield _derive_row_key((term.row.name, term.row.doubt), salt)
    if term.same_day:
        yield shorten_fingerprint(term.same_day)
    if not term.registered:
        for spelling in term.written:
            yield derive_key(salt, fold_letters(spelling))
        for fingerprint in {marks.key.fingerprint for marks in term.marks}:
            yield derive_key(salt, fingerprint)


def _derive_row_key(row: RowName, salt: bytes) -> int:
    return derive_key(salt, repr(row))


def _hash_decided(rules: WordRules, uow: UnitOfWork, vault: Vault) -> _Decided:
    """Return what these rules decide, under the keys of ``_list_keys``."""
    if rules in _DECIDED:
        return _DECIDED[rules]
    salt = open_salt(rules.case, uow, vault)
    made, said = rules.decisions.made, rules.decisions.said
    decided = {}
    for term in made.keys() | said.keys():
        decision = made.get(term)
        facts = decision and (decision.change, decision.take_out, decision.binds_since)
        decided[shorten_fingerprint(term)] = _hash_facts(facts, said.get(term))
    for row in rules.rows:
        decided[_derive_row_key(row, salt)] = _hash_facts("taken out")
    for value, taken in rules.binding_by_value.items():
        facts_of_words = (taken.binds_since, taken.from_all, taken.is_everyday)
        decided[derive_key(salt, value)] = _hash_facts(facts_of_words)
    _DECIDED[rules] = decided
    return decided


@lru_cache(1 << 14)
def _hash_facts(*facts: object) -> int:
    """One change decides many terms alike, so most answers are known."""
    return shorten_fingerprint(derive_id(*facts))


def _digest_some(decided: _Decided, packed_keys: bytes) -> str:
    hashes = map(decided.get, unpack_numbers(packed_keys), repeat(0))
    return sha256(pack_numbers(hashes)).hexdigest()[:32]


def _digest_all(decided: _Decided) -> str:
    keys = pack_numbers(sorted(decided))
    return derive_id(sha256(keys).hexdigest(), _digest_some(decided, keys))

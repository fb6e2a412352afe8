"""What people took out in a case, derived from the marks and the list of words as they stand."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain
from operator import itemgetter
from secrets import token_bytes

from services.redaction.domain.decisions import is_given, is_unsure
from services.redaction.domain.found_names import INDEX_PURPOSE, IndexKey, shorten_fingerprint
from services.redaction.domain.groups import NAMED
from services.redaction.domain.records import Proposal, ProposalState, Review
from services.redaction.domain.spans import (
    BY_EVERYDAY,
    BY_HAND,
    BY_TAKEN,
    SPREAD,
    Category,
    Reason,
    Span,
)
from services.redaction.domain.term_records import FOR_CASE, WORD_PURPOSE, WordDecision
from services.redaction.domain.terms import IN_PLACE, SOUGHT, FileWords, MarkKey
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.engine.taken_words import UNSURE, Taken, TakenWords
from services.redaction.handlers.deciding.case_terms import open_words
from services.redaction.handlers.deciding.secret_search import find_files
from services.redaction.handlers.reading.by_document import derive_from_documents
from shared.domain.document_names import SOURCE_KEYS
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key

_FIRM = 0.7
_COLUMNS = (*MarkKey._fields[:-1], "reason", "decided_by")
_Merged = dict[tuple[str, ...], Taken]
"""By their parts, words that were taken out."""


def load_taken(case: str, units: UnitOfWorkFactory, vault: Vault) -> TakenWords:
    """The words to be proposed wherever they stand; none once the case's key is destroyed.

    The register's matches and the case's secrets are not among them: each has its own search.
    """
    with ignore_destroyed_key():
        index_key = open_index_key(case, units, vault)
        return commit_with_retry(partial(_load, case, index_key, uow := units(), vault), uow)
    return TakenWords((), b"")


def open_index_key(case: str, units: UnitOfWorkFactory, vault: Vault) -> bytes:
    """The key of a case's word indexes, made when first needed; empty once it is destroyed."""
    keys = case + SOURCE_KEYS

    def find_sealed() -> bytes:
        for known in uow.find(IndexKey, id=case):
            return known.sealed
        uow.add(made := IndexKey(case, vault.seal_value(keys, INDEX_PURPOSE, token_bytes(32))))
        return made.sealed

    with ignore_destroyed_key():
        return vault.open_value(keys, INDEX_PURPOSE, commit_with_retry(find_sealed, uow := units()))
    return b""


def _load(case: str, index_key: bytes, uow: UnitOfWork, vault: Vault) -> TakenWords:
    """What is cached is found by the ``index_key``, so not once the vault has destroyed that."""
    chosen = tuple(uow.find(WordDecision, case=case, take_out=True))
    decided = uow.tally(CaseDecision, ("fingerprint",), case=case, take_out=True)
    secrets = frozenset(value for (value,) in decided)

    def join(by_document: Mapping[str, tuple[int, _Merged]]) -> TakenWords:
        listed = ((one.parts, one) for one in _list_chosen(case, chosen, vault))
        marked = (merged.items() for _, merged in sorted(by_document.values(), key=itemgetter(0)))
        taken = _merge(chain(listed, *marked))
        return TakenWords(taken.values(), index_key if taken else b"")

    load = partial(_load_marked, case, secrets, uow, vault)
    if not index_key:
        return join(load([key for (key,) in sorted(uow.tally(Review, ("id",), case=case))]))
    return derive_from_documents(case, uow, ("taken", index_key, chosen, secrets), load, join)


def _merge(every: Iterable[tuple[tuple[str, ...], Taken]]) -> _Merged:
    alike = defaultdict(list)
    for parts, one in every:
        alike[parts].append(one)
    return {parts: _choose(its) if its[1:] else its[0] for parts, its in alike.items() if parts}


def _choose(alike: list[Taken]) -> Taken:
    """The one whose label a person gave, else the surest, else the first."""
    best = max(
        alike, key=lambda one: (bool(one.written), bool(one.like.entry), one.like.confidence)
    )
    written = best.written.union(*(one.written for one in alike))
    return best if written == best.written else replace(best, written=written)


def _list_chosen(case: str, chosen: Sequence[WordDecision], vault: Vault) -> Iterator[Taken]:
    sealed = [one.sealed_word for one in chosen]
    opened = vault.open_values(case, WORD_PURPOSE, sealed) if sealed else []
    for one, word in zip(chosen, map(bytes.decode, opened), strict=True):
        like = Span(0, 0, Category.PERSON, one.label, Reason.DIRECT_ID, BY_TAKEN, _FIRM, one.label)
        key = shorten_fingerprint(one.fingerprint)
        yield Taken(key, word, like, frozenset([word]), from_list=True)


def _load_marked(
    case: str, secrets: Collection[str], uow: UnitOfWork, vault: Vault, documents: Sequence[str]
) -> dict[str, tuple[int, _Merged]]:
    """By document, its number and the words that people took out in it."""
    files, marks = find_files(documents, uow), defaultdict(list)
    rows = uow.tally(
        Proposal, _COLUMNS, document=tuple(files), state=ProposalState.ACCEPTED, category=SOUGHT
    )
    for *row, reason, by in sorted(rows):
        key = MarkKey._make((*row, -1))
        if _is_source(key, by) and key.fingerprint not in secrets:
            marks[key.item].append((key, Reason(reason)))
    items = [item for its in files.values() for _, item in its if item.id in marks]
    noted = open_words(case, {one: [key for key, _ in marks[one.id]] for one in items}, uow, vault)
    found = {}
    for document, its in files.items():
        if read := [item.id for _, item in its if item.id in noted]:
            every = ((_describe(k, why, noted[one]), k) for one in read for k, why in marks[one])
            taken = (one for one, key in every if not _is_piece(one, key))
            found[document] = its[0][0].number, _merge((one.parts, one) for one in taken)
    return found


def _describe(key: MarkKey, reason: Reason, noted: FileWords) -> Taken:
    words, everyday = noted.get_words(key), key.detector == BY_EVERYDAY
    like = Span(
        0, 0, Category(key.category), key.label, reason,
        BY_EVERYDAY if everyday else BY_TAKEN,
        UNSURE if is_unsure(key.detector, key.confidence) else _FIRM,
        key.label if is_given(key.detector, key.entry) else "",
    )  # fmt: skip
    written = frozenset(() if everyday else [words])
    return Taken(shorten_fingerprint(key.fingerprint), words, like, written)


def _is_piece(taken: Taken, key: MarkKey) -> bool:
    """Whether a detector's mark is a lower-case everyday word and no name: the end of a link."""
    lone = taken.words.isalpha() and taken.words.islower() and key.category not in NAMED
    return lone and key.detector != BY_HAND and taken.is_everyday


def _is_source(key: MarkKey, decided_by: str) -> bool:
    """A mark that only follows other words vouches for nothing, or no Undo could take it back."""
    if key.detector in SPREAD:
        return decided_by not in {"", FOR_CASE}
    if key.detector == BY_HAND:
        return key.confidence == 1  # less: a match of the register under another label
    return bool(decided_by) and not key.entry and key.detector not in {"register", *IN_PLACE}

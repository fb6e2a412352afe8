"""What people took out in a case, derived from the marks and the list of words as they stand."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from secrets import token_bytes

from services.redaction.domain.decisions import is_given, is_unsure
from services.redaction.domain.found_names import IndexKey, shorten_fingerprint
from services.redaction.domain.records import Proposal, ProposalState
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
from services.redaction.domain.terms import IN_PLACE, SOUGHT, MarkKey
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.engine.taken_words import UNSURE, Taken, TakenWords, split_parts
from services.redaction.handlers.deciding.case_terms import open_words
from services.redaction.handlers.deciding.secret_search import list_files_with_reviews
from shared.domain.document_names import SOURCE_KEYS
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key

_FIRM = 0.7
_INDEX_KEY = "redaction-index-key"
_COLUMNS = (*MarkKey._fields[:-1], "reason", "decided_by")


def load_taken(case: str, units: UnitOfWorkFactory, vault: Vault) -> TakenWords:
    """The words to be proposed wherever they stand; none once the case's key is destroyed.

    The register's matches and the case's secrets are not among them: each has its own search.
    """
    with ignore_destroyed_key():
        taken = commit_with_retry(partial(_load, case, uow := units(), vault), uow)
        return TakenWords(taken, open_index_key(case, units, vault) if taken else b"")
    return TakenWords((), b"")


def open_index_key(case: str, units: UnitOfWorkFactory, vault: Vault) -> bytes:
    """The key of a case's word indexes, made when first needed; empty once it is destroyed."""
    keys = case + SOURCE_KEYS

    def find_sealed() -> bytes:
        for known in uow.find(IndexKey, id=case):
            return known.sealed
        uow.add(made := IndexKey(case, vault.seal_value(keys, _INDEX_KEY, token_bytes(32))))
        return made.sealed

    with ignore_destroyed_key():
        return vault.open_value(keys, _INDEX_KEY, commit_with_retry(find_sealed, uow := units()))
    return b""


def _load(case: str, uow: UnitOfWork, vault: Vault) -> list[Taken]:
    alike = defaultdict(list)
    for one in (*_list_chosen(case, uow, vault), *_list_marked(case, uow, vault)):
        alike[split_parts(one.words)].append(one)
    alike.pop((), None)
    return list(map(_choose, alike.values()))


def _choose(alike: list[Taken]) -> Taken:
    """The one whose label a person gave, else the surest, else the first."""
    best = max(
        alike, key=lambda one: (bool(one.written), bool(one.like.entry), one.like.confidence)
    )
    return replace(best, written=frozenset().union(*(one.written for one in alike)))


def _list_chosen(case: str, uow: UnitOfWork, vault: Vault) -> Iterator[Taken]:
    chosen = uow.find(WordDecision, case=case, take_out=True)
    sealed = [one.sealed_word for one in chosen]
    opened = vault.open_values(case, WORD_PURPOSE, sealed) if sealed else []
    for one, word in zip(chosen, map(bytes.decode, opened), strict=True):
        like = Span(0, 0, Category.PERSON, one.label, Reason.DIRECT_ID, BY_TAKEN, _FIRM, one.label)
        key = shorten_fingerprint(one.fingerprint)
        yield Taken(key, word, like, frozenset([word]), from_list=True)


def _list_marked(case: str, uow: UnitOfWork, vault: Vault) -> Iterator[Taken]:
    secrets = uow.tally(CaseDecision, ("fingerprint",), case=case, take_out=True)
    marks = defaultdict(list)
    for *row, reason, by in sorted(
        uow.tally(Proposal, _COLUMNS, case=case, state=ProposalState.ACCEPTED, category=SOUGHT)
    ):
        key = MarkKey._make((*row, -1))
        if _is_source(key, by) and (key.fingerprint,) not in secrets:
            marks[key.item].append((key, Reason(reason)))
    files = (
        [one for _, one in list_files_with_reviews(case, uow) if one.id in marks] if marks else []
    )
    wanted = {item: [key for key, _ in marks[item.id]] for item in files}
    noted = open_words(case, wanted, uow, vault)
    for item in (one.id for one in files if one.id in noted):
        for key, reason in marks[item]:
            words, everyday = noted[item].get_words(key), key.detector == BY_EVERYDAY
            like = Span(
                0, 0, Category(key.category), key.label, reason,
                BY_EVERYDAY if everyday else BY_TAKEN,
                UNSURE if is_unsure(key.detector, key.confidence) else _FIRM,
                key.label if is_given(key.detector, key.entry) else "",
            )  # fmt: skip
            written = frozenset(() if everyday else [words])
            yield Taken(shorten_fingerprint(key.fingerprint), words, like, written)


def _is_source(key: MarkKey, decided_by: str) -> bool:
    """A mark that only follows other words vouches for nothing, or no Undo could take it back."""
    if key.detector in SPREAD:
        return decided_by not in {"", FOR_CASE}
    if key.detector == BY_HAND:
        return key.confidence == 1  # less: a match of the register under another label
    return bool(decided_by) and not key.entry and key.detector not in {"register", *IN_PLACE}

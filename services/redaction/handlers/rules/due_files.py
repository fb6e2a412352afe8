"""Which files must be searched again for the case's names and words, known without opening one."""

from __future__ import annotations

import hmac
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import chain
from typing import NamedTuple

from services.redaction._cache import MINUTE, Cache
from services.redaction.domain.found_names import (
    BY_CASE,
    FileFindings,
    pack_numbers,
    unpack_numbers,
)
from services.redaction.domain.records import Item, Proposal, ProposalState, Review, ReviewState
from services.redaction.domain.spans import BY_HAND, SPREAD
from services.redaction.domain.term_records import FOR_CASE
from services.redaction.engine.taken_words import Taken, TakenWords
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.case_files import find_files, is_source
from services.redaction.handlers.rules.found_names import CaseNames
from services.redaction.handlers.rules.word_rules import WordRules
from shared.ports.unit_of_work import UnitOfWork

_ADDED = (BY_HAND, *SPREAD)


class _File(NamedTuple):
    """A file with its findings, and the ids of the marks that its last search depends on."""

    review: Review
    item: Item
    row: FileFindings | None
    own: frozenset[str]
    has_kept: bool


class _Checked(NamedTuple):
    """The files that were up to date with these words, by their descriptions, and these names."""

    words: Mapping[str, Taken]
    names: frozenset[tuple[int, bool]]
    files: Mapping[str, _File]


_CHECKED: Cache[list[_Checked]] = Cache(None, 2 * MINUTE, 16, sliding=True)


def is_derived(detector: str, state: ProposalState, decided_by: str) -> bool:
    """Whether a mark is only there while a search finds it."""
    if state is ProposalState.OPEN:
        return detector in {BY_CASE, *SPREAD}
    return detector in SPREAD and decided_by == FOR_CASE and state is ProposalState.ACCEPTED


def is_own_mark(detector: str, state: ProposalState) -> bool:
    """Whether a file's index does not know of a mark, or wrongly takes it to hide its words."""
    return detector in _ADDED or state is ProposalState.REJECTED


def hash_search(taken: Sequence[Taken], own: Iterable[str], salt: bytes) -> str:
    """What a search depends on: the words, and the file's ``own`` marks that may cover some."""
    said = repr(([one.description for one in taken], sorted(own)))
    return hmac.digest(salt, said.encode(), "sha256").hex()[:32] if taken else ""


def list_due_files(
    documents: Collection[str] | None,
    names: CaseNames,
    rules: WordRules,
    salt: bytes,
    uow: UnitOfWork,
) -> list[tuple[Review, Item]]:
    """Those of some documents, or of all. One without findings is due; a destroyed one is not."""

    def is_due(file: _File) -> bool:
        if (row := file.row) is None:
            return True
        if not rules.index_key and not row.words and is_source(file.item):
            return False
        taken = rules.taken.select_for(row.word_index, under_marks=file.has_kept)
        return (
            (row.waiting and file.review.state is ReviewState.PROPOSED)
            or names.select_for(row.id, unpack_numbers(row.words)) != {*unpack_numbers(row.sought)}
            or hash_search(taken, file.own, salt) != row.taken
        )

    if documents is not None:
        return [one[:2] for one in _join(_load(uow, sorted(documents))) if is_due(one)]
    files = derive_from_documents(rules.case, uow, "searched", partial(_load, uow), _join)
    latest = _CHECKED.get((rules.case, salt), lambda: [_Checked({}, frozenset(), {})])
    now = _Checked({one.description: one for one in rules.taken.every}, names.list_keys(), {})
    due = {one.item.id: one for one in _list_touched(files, latest[0], now, rules) if is_due(one)}
    latest[0] = now._replace(files={one.item.id: one for one in files if one.item.id not in due})
    return [one[:2] for one in due.values()]


def _list_touched(
    files: Sequence[_File], before: _Checked, now: _Checked, rules: WordRules
) -> Iterator[_File]:
    """The files that changed since, or may hold a name or words that did."""
    differing = before.words.keys() ^ now.words.keys()
    words = TakenWords(
        (now.words.get(one) or before.words[one] for one in differing), rules.index_key
    )
    names = [pack_numbers([key]) for key, _ in before.names ^ now.names]
    for one in files:
        if (
            one.row is None
            or before.files.get(one.item.id) is not one
            or any(key in one.row.words for key in names)
            or (differing and words.select_for(one.row.word_index, under_marks=one.has_kept))
        ):
            yield one


def _load(uow: UnitOfWork, documents: Sequence[str]) -> dict[str, list[_File]]:
    own, columns = defaultdict(set), ("item", "id", "detector", "state", "decided_by")
    kept = uow.tally(Proposal, columns, document=documents, state=ProposalState.REJECTED)
    for item, key, *how in kept | uow.tally(Proposal, columns, document=documents, detector=_ADDED):
        if not is_derived(*how):
            own[item].add(key)
    rows, with_kept = (
        {r.id: r for r in uow.find(FileFindings, document=documents)},
        {one[0] for one in kept},
    )
    return {
        document: [
            _File(review, item, rows.get(item.id), frozenset(own[item.id]), item.id in with_kept)
            for review, item in its
        ]
        for document, its in find_files(documents, uow).items()
    }


def _join(by_document: Mapping[str, list[_File]]) -> list[_File]:
    return sorted(chain.from_iterable(by_document.values()), key=lambda one: one.review.number)

"""Says which files must be searched again for the case's names and words, without opening one.

A file's findings record what its last search looked for. The file is *due* if a search would look
for anything else today.
"""

import hmac
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import chain
from typing import NamedTuple

from services.redaction.domain.detection.found_names import (
    BY_CASE,
    FileFindings,
    pack_numbers,
    unpack_numbers,
)
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.records import Item, Proposal, ProposalState, Review, ReviewState
from services.redaction.domain.spans import BY_HAND, SPREAD
from services.redaction.engine.case_table.taken_words import Taken, TakenWords
from services.redaction.handlers.documents.by_document import (
    derive_from_documents,
    derive_from_some,
    keep_with_case,
)
from services.redaction.handlers.documents.case_files import find_kept_files, is_source
from services.redaction.handlers.rules.case_table.word_rules import WordRules
from services.redaction.handlers.rules.found_names import CaseNames
from shared.ports.unit_of_work import UnitOfWork

_ADDED_LATER = (BY_HAND, *SPREAD)
"""The detectors of marks that are added after a file's index was made."""


class _File(NamedTuple):
    """A file with its findings, and the ids of the marks that its last search depends on."""

    review: Review
    item: Item
    findings: FileFindings | None
    own_marks: frozenset[str]
    has_kept_marks: bool


class _Check(NamedTuple):
    """The words (by description) and names of one check, and the files that were up to date."""

    words: Mapping[str, Taken]
    names: frozenset[tuple[int, bool]]
    files: Mapping[str, _File]


def is_derived(detector: str, state: ProposalState, decided_by: str) -> bool:
    """Return whether a mark exists only for as long as a search finds its words."""
    if state is ProposalState.OPEN:
        return detector in {BY_CASE, *SPREAD}
    return detector in SPREAD and decided_by == FOR_CASE and state is ProposalState.ACCEPTED


def is_own_mark(detector: str, state: ProposalState) -> bool:
    """Return whether a file's index is wrong about a mark.

    The index does not know of a mark that was added later, and takes a kept one to hide its words.
    """
    return detector in _ADDED_LATER or state is ProposalState.REJECTED


def hash_search(taken: Sequence[Taken], own: Iterable[str], salt: bytes) -> str:
    """Return a keyed hash of what a search depends on, or "" if there are no words to seek.

    It depends on the words, and on the ids of the file's ``own`` marks, which may cover some.
    """
    if not taken:
        return ""
    descriptions = [words.description for words in taken]
    inputs = repr((descriptions, sorted(own)))
    return hmac.digest(salt, inputs.encode(), "sha256").hex()[:32]


def list_due_files(
    documents: Collection[str], names: CaseNames, rules: WordRules, salt: bytes, uow: UnitOfWork
) -> list[tuple[Review, Item]]:
    """Return the files of these documents that are due."""
    if len(documents) == 1:
        load = partial(_load_files, rules.case, uow)
        files = _join_files(derive_from_some(rules.case, documents, uow, "searched", load))
        due = [file for file in files if _is_due(file, names, rules, salt)]
    else:
        files = [file for file in _list_files(rules.case, uow) if file.review.id in documents]
        due = _select_due(files, names, rules, salt)
    return [(file.review, file.item) for file in due]


def list_unindexed(case: str, uow: UnitOfWork) -> set[str]:
    """Return the documents with a file that was damaged when its names were to be noted."""
    return {file.review.id for file in _list_files(case, uow) if file.findings is None}


def list_with_secret_words(rules: WordRules, uow: UnitOfWork) -> set[str]:
    """Return the documents that may hold words which are hidden from everybody."""
    secret = TakenWords([taken for taken in rules.binding if taken.from_all], rules.index_key)
    files = _list_files(rules.case, uow)
    return {
        file.review.id
        for file in files
        if file.findings and secret.select_for(file.findings.word_index)
    }


def list_with_names_of(papers: Collection[str], case: str, uow: UnitOfWork) -> set[str]:
    """Return the documents that may hold, without a mark, a name that one of some papers gives."""
    keys: set[int] = set()
    for (names,) in uow.tally(FileFindings, ("names",), document=tuple(papers)):
        keys.update(unpack_numbers(names)[::2])
    if not keys:
        return set()
    unmarked = uow.tally(FileFindings, ("document", "words"), case=case)
    return {document for document, words in unmarked if not keys.isdisjoint(unpack_numbers(words))}


def _is_due(file: _File, names: CaseNames, rules: WordRules, salt: bytes) -> bool:
    findings = file.findings
    if findings is None:
        return True  # it has never been searched
    is_destroyed = not rules.index_key and not findings.words and is_source(file.item)
    if is_destroyed:
        return False
    if findings.waiting and file.review.state is ReviewState.PROPOSED:
        return True  # a change passed it by while it was sent on, and it is open again

    names_to_seek = names.select_for(findings.id, unpack_numbers(findings.words))
    if names_to_seek != set(unpack_numbers(findings.sought)):
        return True
    words_to_seek = rules.taken.select_for(findings.word_index, under_marks=file.has_kept_marks)
    return hash_search(words_to_seek, file.own_marks, salt) != findings.taken


def _select_due(
    files: Sequence[_File], names: CaseNames, rules: WordRules, salt: bytes
) -> list[_File]:
    """Return the due files. Only those affected by a change since the last check can be."""
    # It is a list of one, so that it can be replaced.
    last_check = keep_with_case(
        rules.case, ("last-check", salt), lambda: [_Check({}, frozenset(), {})]
    )
    this_check = _Check(
        words={words.description: words for words in rules.taken.every},
        names=names.list_keys(),
        files={},
    )

    affected = _list_affected(files, last_check[0], this_check, rules.index_key)
    due = [file for file in affected if _is_due(file, names, rules, salt)]

    due_ids = {file.item.id for file in due}
    up_to_date = {file.item.id: file for file in files if file.item.id not in due_ids}
    last_check[0] = this_check._replace(files=up_to_date)
    return due


def _list_affected(
    files: Sequence[_File], before: _Check, now: _Check, index_key: bytes
) -> Iterator[_File]:
    """Yield the files that changed between two checks, or may hold a name or words that did."""
    descriptions = before.words.keys() ^ now.words.keys()
    changed_words = TakenWords(
        [now.words.get(description) or before.words[description] for description in descriptions],
        index_key,
    )
    changed_names = [pack_numbers([name_key]) for name_key, _ in before.names ^ now.names]

    def may_hold_a_change(findings: FileFindings, *, under_marks: bool) -> bool:
        if any(name_key in findings.words for name_key in changed_names):
            return True
        if not descriptions:
            return False
        return bool(changed_words.select_for(findings.word_index, under_marks=under_marks))

    for file in files:
        # A file is the same object for as long as its document is unchanged.
        was_up_to_date = before.files.get(file.item.id) is file
        if (
            not was_up_to_date
            or file.findings is None
            or may_hold_a_change(file.findings, under_marks=file.has_kept_marks)
        ):
            yield file


def _list_files(case: str, uow: UnitOfWork) -> list[_File]:
    load = partial(_load_files, case, uow)
    return derive_from_documents(case, uow, "searched", load, _join_files)


def _load_files(case: str, uow: UnitOfWork, documents: Sequence[str]) -> dict[str, list[_File]]:
    """Load the files of these documents, by document id."""
    columns = ("item", "id", "detector", "state", "decided_by")
    kept = uow.tally(Proposal, columns, document=documents, state=ProposalState.REJECTED)
    added = uow.tally(Proposal, columns, document=documents, detector=_ADDED_LATER)
    own_marks = defaultdict(set)
    for item_id, mark_id, detector, state, decided_by in chain(kept, added):
        if not is_derived(detector, state, decided_by):
            own_marks[item_id].add(mark_id)
    with_kept_marks = {item_id for item_id, *_ in kept}
    findings_by_file = {found.id: found for found in uow.find(FileFindings, document=documents)}

    by_document = {}
    for document, files in find_kept_files(case, documents, uow).items():
        by_document[document] = [
            _File(
                review=review,
                item=item,
                findings=findings_by_file.get(item.id),
                own_marks=frozenset(own_marks[item.id]),
                has_kept_marks=item.id in with_kept_marks,
            )
            for review, item in files
        ]
    return by_document


def _join_files(by_document: Mapping[str, list[_File]]) -> list[_File]:
    files = chain.from_iterable(by_document.values())
    return sorted(files, key=lambda file: file.review.number)

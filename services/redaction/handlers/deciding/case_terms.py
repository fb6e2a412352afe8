"""Loads the terms of a case, or of some of its files, with what was decided about them."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from itertools import chain, filterfalse
from typing import NamedTuple

from services.redaction.domain.case_table import Decisions, Row, derive_kind_id, list_rows
from services.redaction.domain.found_names import INDEX_PURPOSE, IndexKey
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.pictures import MARK_STATES, PICTURE
from services.redaction.domain.records import CaseRegister, Item, Proposal, Review, Spot
from services.redaction.domain.term_records import FileTerms, TermConfirmation, TermDecision
from services.redaction.domain.terms import (
    IN_PLACE,
    LISTED,
    FileWords,
    MarkKey,
    Marks,
    Owner,
    Terms,
    gather_terms,
    is_settled_alone,
    is_stranger,
    note_words,
)
from services.redaction.handlers.deciding.case_secrets import open_text
from services.redaction.handlers.deciding.labels import open_labels
from services.redaction.handlers.deciding.secret_search import find_files
from services.redaction.handlers.reading.by_document import derive_from_documents
from services.redaction.handlers.reading.registers import SALT
from shared.domain.document_names import SOURCE_KEYS, name_key_set
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed_text import ignore_destroyed_key

_PURPOSE = "redaction-file-terms"
_PIECE = 24_000  # bytes: a hundred sealed values are opened in one request
_MOST_ASKED = 500  # ids in one query
_LISTER = Actor("redaction", "list-terms")
_COLUMNS = (*MarkKey._fields[:-1], "state", "decided_by")
_SPOT_COLUMNS = ("item", "picture", "kind", "state", "decided_by")
ReadText = Callable[[Item], str]


class _File(NamedTuple):
    """A file's marks; their ``words`` are None if it has none, or was destroyed."""

    review: Review
    item: Item
    marks: Sequence[Marks]
    unsettled: Sequence[Marks]
    words: FileWords | None


@dataclass(frozen=True)
class CaseTerms:
    """The terms of ``files``, which are by id, each with its document."""

    record: CaseRegister
    files: Mapping[str, tuple[Review, Item]]
    terms: Terms
    decisions: Decisions

    @cached_property
    def rows(self) -> list[Row]:
        """Whole only if all files of the case were loaded."""
        return list_rows(self.record.id, self.terms.list_all(), self.decisions)


def load_decisions(case: str, uow: UnitOfWork) -> Decisions:
    """What was decided and confirmed for the whole case."""
    return Decisions(
        {one.id: one for one in uow.find(TermDecision, case=case)},
        {one.id: one for one in uow.find(TermConfirmation, case=case)},
    )


def load_terms(
    case: str,
    uow: UnitOfWork,
    vault: Vault,
    *,
    document: str = "",
    entries: Collection[str] = (),
    read_text: ReadText | None = None,
    to_follow: bool = False,
) -> CaseTerms:
    """The terms of a case, or of one ``document``; ``entries`` are the register's labels.

    A file with marks whose words are not noted yet is opened, and they are noted in ``uow``. One
    whose key was destroyed has no terms. Terms that are loaded only ``to_follow`` the decisions
    lack the marks that ``is_settled_alone``, and the decisions on terms that are not there.
    """
    record = uow.get(CaseRegister, case)
    load = partial(_load_files, case, uow, vault, read_text)
    if not document and (index_key := _open_index_key(case, uow, vault)):
        loaded = derive_from_documents(case, uow, ("terms", index_key), load, _join_files)
    else:
        documents = (
            [document] if document else [one for (one,) in uow.tally(Review, ("id",), case=case)]
        )
        loaded = _join_files(load(documents))
    files = {one.item.id: (one.review, one.item) for one in loaded}
    marks = {one.item.id: one.unsettled if to_follow else one.marks for one in loaded if one.marks}
    noted = {one.item.id: one.words for one in loaded if one.words}
    where = {"document": document} if document else {"case": case}
    salt = vault.open_value(case, SALT, record.sealed_salt)
    terms = gather_terms(marks, noted, salt, open_labels(record, vault), entries)
    for (item, picture, kind, state, by), many in uow.tally(Spot, _SPOT_COLUMNS, **where).items():
        if picture and item in files:
            key = MarkKey(item, picture, PICTURE, kind, "", PICTURE, 1.0, -1)
            terms.add_marks(Marks(key, MARK_STATES[state], by, many), kind.capitalize())
    decisions = _load_decisions_on(case, terms, uow) if to_follow else load_decisions(case, uow)
    return CaseTerms(record, files, terms, decisions)


def _load_decisions_on(case: str, terms: Terms, uow: UnitOfWork) -> Decisions:
    kinds = {one.row for one in terms.list_all() if one.row.owner is Owner.KIND}
    ids = [*(one.id for one in terms.list_all()), *(derive_kind_id(case, one) for one in kinds)]
    some = [ids[at : at + _MOST_ASKED] for at in range(0, len(ids), _MOST_ASKED)]
    return Decisions(
        {one.id: one for its in some for one in uow.find(TermDecision, id=its) if one.case == case},
        {
            one.id: one
            for its in some
            for one in uow.find(TermConfirmation, id=its)
            if one.case == case
        },
    )


def _open_index_key(case: str, uow: UnitOfWork, vault: Vault) -> bytes:
    """Words in memory are found by it, so not once it is destroyed with the source documents."""
    with ignore_destroyed_key():
        for known in uow.find(IndexKey, id=case):
            return vault.open_value(case + SOURCE_KEYS, INDEX_PURPOSE, known.sealed)
    return b""


def _load_files(
    case: str, uow: UnitOfWork, vault: Vault, read_text: ReadText | None, documents: Sequence[str]
) -> dict[str, list[_File]]:
    found = find_files(documents, uow)
    items = {item.id: item for its in found.values() for _, item in its if item.case == case}
    marks = _count_marks(items, tuple(found), uow)
    wanted = {items[item]: [one.key for one in its] for item, its in marks.items()}
    noted = open_words(case, wanted, uow, vault, read_text)
    files = defaultdict(list)
    for review, item in chain.from_iterable(found.values()):
        if item.id in items:
            own = marks.get(item.id, ())
            unsettled = list(filterfalse(is_settled_alone, own))
            files[review.id].append(_File(review, item, own, unsettled, noted.get(item.id)))
    return files


def _join_files(by_document: Mapping[str, list[_File]]) -> list[_File]:
    files = chain.from_iterable(by_document.values())
    return sorted(files, key=lambda one: (one.review.number, one.item.path, one.item.id))


def open_words(
    case: str,
    marks: Mapping[Item, Sequence[MarkKey]],
    uow: UnitOfWork,
    vault: Vault,
    read_text: ReadText | None = None,
) -> dict[str, FileWords]:
    """By id, the words of these files, noted anew in ``uow`` where one of the marks is missing."""
    noted = _open_noted(case, list(marks), uow, vault)
    for item, its in marks.items():
        if item.id not in noted or not all(map(noted[item.id].has, its)):
            noted.pop(item.id, None)
            if text := read_text(item) if read_text else open_text(item, vault, _LISTER):
                noted[item.id] = store_words(item, text, uow, vault)
    return noted


def store_words(item: Item, text: str, uow: UnitOfWork, vault: Vault) -> FileWords:
    """Note the words of a file's present marks."""
    noted = note_words(text, uow.find(Proposal, item=item.id))
    data, keys = json.dumps(noted).encode(), name_key_set(item.case, item.document)
    for (key,) in uow.tally(FileTerms, ("id",), item=item.id):
        uow.remove(FileTerms, key)
    for at in range(0, len(data), _PIECE):
        sealed = vault.seal_value(keys, _PURPOSE, data[at : at + _PIECE])
        uow.add(FileTerms(f"{item.id}.{at}", item.case, item.id, at // _PIECE, sealed))
    return noted


def _count_marks(
    files: Collection[str], documents: Sequence[str], uow: UnitOfWork
) -> dict[str, list[Marks]]:
    """By file, in the order of the files."""
    found: dict[str, list[Marks]] = {item: [] for item in files}
    people = uow.tally(
        Proposal, (*_COLUMNS, "start"), category=tuple(PEOPLE), entry="", document=documents
    )
    every = uow.tally(Proposal, _COLUMNS, category=LISTED, document=documents)
    for row, many in chain(people.items(), every.items()):
        item, value, kind, label, entry, detector, confidence, state, by, *start = row
        named = is_stranger(kind, entry, detector)
        if named is bool(start) and item in found and detector not in IN_PLACE:
            at = start[0] if named else -1
            key = MarkKey(item, value, kind, label, entry, detector, confidence, at)
            found[item].append(Marks(key, state, by, many))
    return {item: its for item, its in found.items() if its}


def _open_noted(
    case: str, items: Sequence[Item], uow: UnitOfWork, vault: Vault
) -> dict[str, FileWords]:
    key_sets = {one.id: name_key_set(case, one.document) for one in items}
    rows = uow.find(FileTerms, item=tuple(key_sets), order_by="piece")
    data: dict[str, bytes] = {}
    for keys in set(key_sets.values()):
        some = [one for one in rows if key_sets[one.item] == keys]
        with ignore_destroyed_key():
            opened = vault.open_values(keys, _PURPOSE, [one.sealed for one in some]) if some else []
            for one, piece in zip(some, opened, strict=True):
                data[one.item] = data.get(one.item, b"") + piece
    return {item: FileWords(*json.loads(its)) for item, its in data.items()}

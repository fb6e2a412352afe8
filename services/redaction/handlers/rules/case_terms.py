"""Loads the terms of a case, or of some of its files, with what was decided about them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from itertools import chain, filterfalse
from typing import Any, NamedTuple

from services.redaction.domain.birth_dates import QUESTIONS
from services.redaction.domain.case_table import Decisions, Row, RowState, list_rows
from services.redaction.domain.decisions import fingerprint, span_of
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.pictures import MARK_STATES, PICTURE
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.domain.term_records import FileTerms
from services.redaction.domain.terms import (
    IN_PLACE,
    LISTED,
    FileWords,
    MarkKey,
    Marks,
    Owner,
    RowKey,
    Term,
    Terms,
    gather_terms,
    is_settled_alone,
    is_stranger,
    note_words,
)
from services.redaction.engine.identifying import list_named
from services.redaction.engine.secret_matching import widen_to_sentence
from services.redaction.handlers.documents.by_document import (
    derive_from_documents,
    derive_from_some,
)
from services.redaction.handlers.documents.case_files import find_files, list_documents, open_text
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.sealed_pieces import open_pieces, seal_pieces
from services.redaction.handlers.documents.stored_register import SALT, open_salt
from services.redaction.handlers.rules.taken_words import find_index_key
from services.redaction.handlers.rules.word_rules import WordRules, load_decisions, load_word_rules
from shared.domain.document_names import name_key_set
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed_text import ignore_destroyed_key
from shared.text.sentences import Layout

_PURPOSE = "redaction-file-terms"
_SENTENCE_KEY = 20  # characters
_REACH, _AROUND = 400, 60  # characters of a sentence on either side, and where there is none
_LISTER = Actor("redaction", "list-terms")
_COLUMNS = (*MarkKey._fields[:-1], "state", "decided_by")
_SPOT_COLUMNS = ("item", "picture", "kind", "state", "decided_by")
ReadText = Callable[[Item], str]


class NotedFile(NamedTuple):
    """A file's marks; their ``words`` are None if it has none, or was destroyed."""

    review: Review
    item: Item
    marks: Sequence[Marks]
    words: FileWords | None


@dataclass(frozen=True)
class CaseTerms:
    """The terms of ``files``, which are by id, each with its document."""

    record: CaseRegister
    files: Mapping[str, tuple[Review, Item]]
    terms: Terms
    decisions: Decisions
    words: Mapping[str, FileWords] = field(default_factory=dict)

    @cached_property
    def rows(self) -> list[Row]:
        """Whole only if all files of the case were loaded."""
        return list_rows(self.record.id, self.terms.list_all(), self.decisions)

    def list_sentences(self, term: Term) -> Iterator[tuple[str, tuple[Item, int, int]]]:
        """The key of each sentence in which a term stands, with its place there."""
        for key in dict.fromkeys(one.key for one in term.marks if one.key.item in self.words):
            for start, end, sentence in self.words[key.item].list_sentences(key):
                yield sentence, (self.files[key.item][1], start, end)

    def list_unread_sentences(self, row: Row) -> dict[str, tuple[Item, int, int]]:
        """The same for a row that is to be kept, without those that an agreement covers."""
        found: dict[str, tuple[Item, int, int]] = {}
        for term in row.terms if row.state is RowState.KEPT else ():
            read = set(self.decisions.list_read_sentences(term))
            for key, place in self.list_sentences(term):
                if key not in read:
                    found.setdefault(key, place)
        return found


def load_terms(
    case: str,
    uow: UnitOfWork,
    vault: Vault,
    *,
    document: str | Collection[str] = "",
    entries: Collection[str] = (),
    read_text: ReadText | None = None,
    to_follow: bool = False,
) -> CaseTerms:
    """The terms of a case, or of one or more ``document``; ``entries`` are the register's labels.

    A file with marks whose words are not noted yet is opened, and they are noted in ``uow``. A
    whole case also has the terms that still bind although their files are gone. Terms that are
    loaded only ``to_follow`` lack those, and the marks that ``is_settled_alone``.
    """
    record = uow.get(CaseRegister, case)
    some = ({document} if document else None) if isinstance(document, str) else set(document)
    loaded = load_files(case, some, uow, vault, read_text)
    files = {one.item.id: (one.review, one.item) for one in loaded}
    marks = {one.item.id: one.marks for one in loaded if one.marks}
    if to_follow:
        marks = {item: [*filterfalse(is_settled_alone, its)] for item, its in marks.items()}
    noted = {one.item.id: one.words for one in loaded if one.words}
    where = {"case": case} if some is None else {"document": some}
    salt = vault.open_value(case, SALT, record.sealed_salt)
    terms = gather_terms(marks, noted, salt, open_labels(record, vault), entries)
    for (item, picture, kind, state, by), many in uow.tally(Spot, _SPOT_COLUMNS, **where).items():
        if picture and item in files:
            key = MarkKey(item, picture, PICTURE, kind, "", PICTURE, 1.0, -1)
            terms.add_marks(Marks(key, MARK_STATES[state], by, many), kind.capitalize())
    if some is None and not to_follow:
        _add_lasting_terms(terms, load_word_rules(case, uow, vault), uow)
    return CaseTerms(record, files, terms, load_decisions(case, uow), noted)


def load_files(
    case: str,
    some: set[str] | None,
    uow: UnitOfWork,
    vault: Vault,
    read_text: ReadText | None = None,
) -> list[NotedFile]:
    """The files of some documents or of all, in order. One that is unchanged is the same object."""
    load = partial(_load_files, case, uow, vault, read_text)
    # Words in memory are found by the index key, so not once the sources are destroyed.
    index_key = find_index_key(case, uow, vault, make=False)
    if not index_key:
        loaded = _join_files(load(list_documents(case, uow) if some is None else sorted(some)))
    elif some is None:
        loaded = derive_from_documents(case, uow, ("terms", index_key), load, _join_files)
    else:
        loaded = _join_files(derive_from_some(case, some, uow, ("terms", index_key), load))
    return loaded


def _add_lasting_terms(terms: Terms, rules: WordRules, uow: UnitOfWork) -> None:
    """Add what binds without a mark, so that it can be lifted; and destroyed files' confirmed rows.

    What only followed its row in a withdrawn file is not shown: that may be another child's.
    """
    live, decisions = terms.list_all(), rules.decisions
    shown = {one.id for one in live}
    shown |= {marks.key.fingerprint for one in live if one.registered for marks in one.marks}
    gone = uow.tally(Review, ("id",), case=rules.case, state=ReviewState.WITHDRAWN)
    withdrawn = uow.tally(Item, ("id",), document=[key for (key,) in gone])
    for item, its in rules.stored.items():
        for one in (one for one in its if shown.isdisjoint(one[:2])):
            if not one.words:
                lasts = not rules.index_key and one.term in decisions.said
            elif (item,) in withdrawn:
                lasts = decisions.find_binding(one.term) is not None
            else:
                lasts = rules.find_binding(one) is not None
            if lasts:
                row = RowKey(Owner(one.owner), *one.name_row(terms.labeller))
                term = terms.add_term(Term(one.term, row, one.category, not one.words, one.form))
                term.written.setdefault(one.words or one.label, 0)


def _load_files(
    case: str, uow: UnitOfWork, vault: Vault, read_text: ReadText | None, documents: Sequence[str]
) -> dict[str, list[NotedFile]]:
    found = find_files(documents, uow)
    items = {item.id: item for its in found.values() for _, item in its if item.case == case}
    marks = _count_marks(items, tuple(found), uow)
    wanted = {items[item]: [one.key for one in its] for item, its in marks.items()}
    noted = open_words(case, wanted, uow, vault, read_text)
    files = defaultdict(list)
    for review, item in chain.from_iterable(found.values()):
        if item.id in items:
            files[review.id].append(
                NotedFile(review, item, marks.get(item.id, ()), noted.get(item.id))
            )
    return files


def _join_files(by_document: Mapping[str, list[NotedFile]]) -> list[NotedFile]:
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
    salt, keys = open_salt(item.case, uow, vault), name_key_set(item.case, item.document)
    labeller = open_labels(uow.get(CaseRegister, item.case), vault)
    # An agreed Keep names its sentences by their keys, so a mark keeps the key that it was first
    # given, even by a release that ended the sentence elsewhere.
    before = _open_noted(item.case, [item], uow, vault).get(item.id)
    sentences = chain.from_iterable((before.sentences or {}).values()) if before else ()
    known = {(start, end): key for start, end, key in sentences}

    def hash_sentence(start: int, end: int) -> str:
        if (start, end) in known:
            return known[start, end]
        return fingerprint(salt, text[slice(*widen_to_quotation(text, start, end))])[:_SENTENCE_KEY]

    marks = uow.find(Proposal, item=item.id)
    people = list_named(text, map(span_of, marks), labeller)
    noted = note_words(text, marks, hash_sentence, labeller)._replace(people=people)
    for (key,) in uow.tally(FileTerms, ("id",), item=item.id):
        uow.remove(FileTerms, key)
    for at, sealed in enumerate(seal_pieces(keys, _PURPOSE, noted, vault)):
        uow.add(FileTerms(f"{item.id}.{at}", item.case, item.id, at, sealed))
    return noted


def widen_to_quotation(text: str, start: int, end: int, *, whole: bool = True) -> tuple[int, int]:
    """What a reader is shown of a place: its sentence, or what is around if it stands alone.

    A ``whole`` sentence, as a Keep covers it, runs on over line breaks.
    """
    if whole:
        first, last = widen_to_sentence(text, start, end, _REACH, layout=Layout.WRAPPED)
    else:
        first, last = widen_to_sentence(text, start, end)
    if first >= start and last <= end:
        return max(0, start - _AROUND), end + _AROUND
    return first, last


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
        has_row = detector not in IN_PLACE and label not in QUESTIONS
        if named is bool(start) and item in found and has_row:
            at = start[0] if named else -1
            key = MarkKey(item, value, kind, label, entry, detector, confidence, at)
            found[item].append(Marks(key, state, by, many))
    return {item: its for item, its in found.items() if its}


def _open_noted(
    case: str, items: Sequence[Item], uow: UnitOfWork, vault: Vault
) -> dict[str, FileWords]:
    key_sets = {one.id: name_key_set(case, one.document) for one in items}
    rows = uow.find(FileTerms, item=tuple(key_sets), order_by="piece")
    found: dict[str, Any] = {}
    for keys in set(key_sets.values()):
        with ignore_destroyed_key():
            found |= open_pieces(
                keys, _PURPOSE, [r for r in rows if key_sets[r.item] == keys], vault
            )
    noted = {item: FileWords(*its) for item, its in found.items()}
    return {item: its for item, its in noted.items() if its.people is not None}

"""Loads the terms of a case, or of some of its files, with what was decided about them.

A term is one value, or one form of one person's name. A mark holds only a fingerprint, so the words
of each file's marks are *noted*: sealed beside the file, which then need not be opened again.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from itertools import chain
from typing import Any, NamedTuple

from services.redaction.domain.case_table.hidden_words import HiddenWords
from services.redaction.domain.case_table.rows import Decisions, Row, RowState, list_rows
from services.redaction.domain.case_table.terms import (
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
from services.redaction.domain.dates.birth_dates import QUESTIONS
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import fingerprint, span_of
from services.redaction.domain.marks.pictures import MARK_STATES, PICTURE
from services.redaction.domain.marks.term_records import FileTerms
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.papers.selected_words import is_selection
from services.redaction.domain.records import (
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
    Spot,
)
from services.redaction.engine.names.identifying import list_named
from services.redaction.engine.withholding.secret_matching import widen_to_sentence
from services.redaction.handlers.documents.by_document import (
    derive_from_documents,
    derive_from_some,
    keep_with_case,
)
from services.redaction.handlers.documents.case_files import (
    find_kept_files,
    list_documents,
    open_text,
)
from services.redaction.handlers.documents.labels import open_assigned, open_labels
from services.redaction.handlers.documents.papers.own_papers import is_paper_file
from services.redaction.handlers.documents.register.stored_register import SALT, open_salt
from services.redaction.handlers.documents.sealed_pieces import open_pieces, seal_pieces
from services.redaction.handlers.documents.wrong_child import list_twin_items
from services.redaction.handlers.rules.case_table.taken_words import find_index_key
from services.redaction.handlers.rules.case_table.word_rules import (
    WordRules,
    load_decisions,
    load_word_rules,
)
from shared.domain.document_names import name_key_set
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.text.sentences import Layout

_PURPOSE = "redaction-file-terms"
_SENTENCE_KEY_LENGTH = 20
_SENTENCE_REACH = 400  # characters of a sentence on either side of a place
_CONTEXT = 60  # characters on either side of a place that is a sentence by itself
_SPOT_COLUMNS = ("item", "picture", "kind", "state", "decided_by")
_LISTER = Actor("redaction", "list-terms")
ReadText = Callable[[Item], str]


class NotedFile(NamedTuple):
    """A file with its marks. Their ``words`` are None if it has no marks, or was destroyed."""

    review: Review
    item: Item
    marks: Sequence[Marks]
    words: FileWords | None


class _MarkColumns(NamedTuple):
    """The columns by which proposals are counted. Only unregistered people need the ``start``."""

    item: str
    fingerprint: str
    category: str
    label: str
    entry: str
    detector: str
    confidence: float
    state: ProposalState
    decided_by: str
    start: int = -1


@dataclass(frozen=True)
class CaseTerms:
    """The terms of some files. ``files`` and their noted ``words`` are by file id."""

    record: CaseRegister
    files: Mapping[str, tuple[Review, Item]]
    terms: Terms
    decisions: Decisions
    words: Mapping[str, FileWords] = field(default_factory=dict)

    @cached_property
    def rows(self) -> list[Row]:
        """The rows of the table. They are whole only if all files of the case were loaded."""
        return list_rows(self.record.id, self.terms.list_all(), self.decisions)

    def list_sentences(self, term: Term) -> Iterator[tuple[str, tuple[Item, int, int]]]:
        """Yield the key of each sentence that holds a term, with the term's file, start and end."""
        distinct_keys = dict.fromkeys(marks.key for marks in term.marks)
        for key in distinct_keys:
            if key.item not in self.words:
                continue
            _review, item = self.files[key.item]
            for start, end, sentence in self.words[key.item].list_sentences(key):
                yield sentence, (item, start, end)

    def list_unread_sentences(self, row: Row) -> dict[str, tuple[Item, int, int]]:
        """Return the sentences of a kept row that no agreement covers, with their first places."""
        if row.state is not RowState.KEPT:
            return {}
        unread: dict[str, tuple[Item, int, int]] = {}
        for term in row.terms:
            read = set(self.decisions.list_read_sentences(term))
            for sentence, place in self.list_sentences(term):
                if sentence not in read:
                    unread.setdefault(sentence, place)
        return unread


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
    """Load the terms of a whole case, or of the one or more documents in ``document``.

    ``entries`` are the register's labels. A file with marks whose words are not noted yet is
    opened, and they are noted in ``uow``. A whole case also has the terms that still hold for it
    although their files are gone. Terms that are loaded only ``to_follow`` lack those, and lack
    the marks for which ``is_settled_alone`` is true.
    """
    record = uow.get(CaseRegister, case)
    documents = _select_documents(document)
    files = {}
    marks_by_file = {}
    words_by_file = {}
    for file in load_files(case, documents, uow, vault, read_text):
        files[file.item.id] = (file.review, file.item)
        if file.marks and to_follow:
            marks_by_file[file.item.id] = _drop_settled(file.marks)
        elif file.marks:
            marks_by_file[file.item.id] = file.marks
        if file.words:
            words_by_file[file.item.id] = file.words

    salt = vault.open_value(case, SALT, record.sealed_salt)
    terms = gather_terms(marks_by_file, words_by_file, salt, open_labels(record, vault), entries)
    _add_pictures(terms, case, documents, files, uow)
    if documents is None and not to_follow:
        _add_lasting_terms(terms, load_word_rules(case, uow, vault), uow)
    return CaseTerms(record, files, terms, load_decisions(case, uow), words_by_file)


class _Gathered(NamedTuple):
    """The terms of a whole case, with all that they were gathered from."""

    files: list[NotedFile]
    rules: WordRules
    rest: tuple[object, ...]
    loaded: CaseTerms


def recall_case_terms(
    case: str, entries: Collection[str], uow: UnitOfWork, vault: Vault
) -> CaseTerms:
    """Return what ``load_terms`` does for a whole case: the same object until any of it changes.

    It is shared, so no term may be added to it, and no label changed.
    """
    rules = load_word_rules(case, uow, vault)
    if not rules.index_key:
        return load_terms(case, uow, vault, entries=entries)  # As ``load_files`` keeps nothing.

    files = load_files(case, None, uow, vault)
    rest = (
        uow.get(CaseRegister, case),
        set(entries),
        uow.tally(Spot, _SPOT_COLUMNS, case=case),
        _list_withdrawn_files(case, uow),
    )
    # It is a list of at most one, so that it can be replaced.
    latest: list[_Gathered] = keep_with_case(case, ("gathered", rules.index_key), list)
    for known in latest:
        if known.files is files and known.rules is rules and known.rest == rest:
            return known.loaded

    loaded = load_terms(case, uow, vault, entries=entries)
    # A label that is not stored yet may still go to somebody else.
    if loaded.terms.labeller.assigned == open_assigned(loaded.record, vault):
        latest[:] = [_Gathered(files, rules, rest, loaded)]
    return loaded


def _select_documents(document: str | Collection[str]) -> set[str] | None:
    """Return the ids of the documents to load, or None for all. An empty collection is none."""
    if not isinstance(document, str):
        return set(document)
    return {document} if document else None


def _drop_settled(file_marks: Sequence[Marks]) -> Sequence[Marks]:
    return [marks for marks in file_marks if not is_settled_alone(marks)]


def _add_pictures(
    terms: Terms, case: str, documents: set[str] | None, item_ids: Collection[str], uow: UnitOfWork
) -> None:
    """Add the pictures of these files as marks. Equal pictures are one term."""
    where = {"case": case} if documents is None else {"document": documents}
    counts = uow.tally(Spot, _SPOT_COLUMNS, **where)
    for (item_id, picture, kind, state, decided_by), count in counts.items():
        if not picture or item_id not in item_ids:
            continue
        key = MarkKey(
            item=item_id,
            fingerprint=picture,
            category=PICTURE,
            label=kind,
            entry="",
            detector=PICTURE,
            confidence=1.0,
            start=-1,
        )
        terms.add_marks(Marks(key, MARK_STATES[state], decided_by, count), kind.capitalize())


def _add_lasting_terms(terms: Terms, rules: WordRules, uow: UnitOfWork) -> None:
    """Add the terms that outlast their marks, so that the table shows them and can lift them."""
    shown_terms = set()
    registered_fingerprints: set[str] = set()
    for term in terms.list_all():
        shown_terms.add(term.id)
        if term.registered:
            registered_fingerprints.update(marks.key.fingerprint for marks in term.marks)
    withdrawn_files = _list_withdrawn_files(rules.case, uow)

    for item_id, file_words in rules.stored.items():
        for words in file_words:
            if words.term in shown_terms or words.fingerprint in registered_fingerprints:
                continue
            if not _outlasts_marks(words, rules, is_withdrawn=item_id in withdrawn_files):
                continue
            row_name, doubt = words.name_row(terms.labeller)
            lasting = Term(
                id=words.term,
                row=RowKey(Owner(words.owner), row_name, doubt),
                category=words.category,
                registered=not words.words,
                form=words.form,
            )
            terms.add_term(lasting).written.setdefault(words.words or words.label, 0)


def _list_withdrawn_files(case: str, uow: UnitOfWork) -> set[str]:
    """Return the files of withdrawn documents, and those closed as twins of a wrong child's."""
    withdrawn = uow.tally(Review, ("id",), case=case, state=ReviewState.WITHDRAWN)
    documents = [document for (document,) in withdrawn]
    files = {item_id for (item_id,) in uow.tally(Item, ("id",), document=documents)}
    return files | list_twin_items(case, uow)


def _outlasts_marks(words: HiddenWords, rules: WordRules, *, is_withdrawn: bool) -> bool:
    """Return whether the table shows stored words that have no mark."""
    if not words.words:
        # The register has these words. Their confirmed row stays when the sources are destroyed.
        sources_are_destroyed = not rules.index_key
        return sources_are_destroyed and words.term in rules.decisions.said
    if is_withdrawn:
        # Words that only followed their row are not shown: the file may be another child's.
        return rules.decisions.find_binding(words.term) is not None
    return rules.find_binding(words) is not None


def load_files(
    case: str,
    some: set[str] | None,
    uow: UnitOfWork,
    vault: Vault,
    read_text: ReadText | None = None,
) -> list[NotedFile]:
    """Load the files of ``some`` documents or, for None, of all, in the order of the documents.

    A file is the same object for as long as its document is unchanged.
    """
    load = partial(_load_files, case, uow, vault, read_text)
    index_key = find_index_key(case, uow, vault, make=False)
    if not index_key:
        # Words are cached under the index key, so that they are out of reach once that is
        # destroyed with the sources. Without the key, nothing is cached.
        documents = list_documents(case, uow) if some is None else sorted(some)
        return _join_files(load(documents))
    cache_key = ("terms", index_key)
    if some is None:
        return derive_from_documents(case, uow, cache_key, load, _join_files)
    return _join_files(derive_from_some(case, some, uow, cache_key, load))


def _load_files(
    case: str, uow: UnitOfWork, vault: Vault, read_text: ReadText | None, documents: Sequence[str]
) -> dict[str, list[NotedFile]]:
    """Load the files of these documents, by document id. Those of another case are left out."""
    found = find_kept_files(case, documents, uow)
    files = [(review, item) for review, item in chain(*found.values()) if item.case == case]
    items = {item.id: item for _review, item in files}
    marks_by_file = _count_marks(items, tuple(found), uow)
    for review, item in files:
        if review.agency == PARTNERSHIP and item.id in marks_by_file and is_paper_file(item, uow):
            # A paper's own names for people, and its ordinary words, need no row.
            marks_by_file[item.id] = list(filter(_is_line, marks_by_file[item.id]))
    marks_by_file = {item_id: marks for item_id, marks in marks_by_file.items() if marks}
    keys_by_file = {}
    for item_id, file_marks in marks_by_file.items():
        keys_by_file[items[item_id]] = [marks.key for marks in file_marks]
    words_by_file = open_words(case, keys_by_file, uow, vault, read_text)

    by_document = defaultdict(list)
    for review, item in files:
        file = NotedFile(review, item, marks_by_file.get(item.id, ()), words_by_file.get(item.id))
        by_document[review.id].append(file)
    return by_document


def _is_line(marks: Marks) -> bool:
    if is_selection(marks.key):
        return False  # It holds in one place. With a row, its words would be sought in every file.
    return marks.state is not ProposalState.REJECTED or bool(marks.decided_by)


def _join_files(by_document: Mapping[str, list[NotedFile]]) -> list[NotedFile]:
    files = chain.from_iterable(by_document.values())
    return sorted(files, key=lambda file: (file.review.number, file.item.path, file.item.id))


def _count_marks(
    item_ids: Collection[str], documents: Sequence[str], uow: UnitOfWork
) -> dict[str, list[Marks]]:
    """Return the marks that have a row, by file id and in the order of ``item_ids``.

    Equal marks are counted together. But who an unregistered name means depends on the names
    around it, so each of those is kept apart, with its start.
    """
    with_start = _MarkColumns._fields
    without_start = tuple(name for name in with_start if name != "start")
    people = uow.tally(Proposal, with_start, category=tuple(PEOPLE), entry="", document=documents)
    every_kind = uow.tally(Proposal, without_start, category=LISTED, document=documents)

    by_file: dict[str, list[Marks]] = {item_id: [] for item_id in item_ids}
    for values, count in chain(people.items(), every_kind.items()):
        mark = _MarkColumns(*values)
        needs_start = is_stranger(mark.category, mark.entry, mark.detector)
        has_start = mark.start >= 0
        if needs_start != has_start:
            continue  # the other query has this mark in the form that is needed
        has_row = mark.detector not in IN_PLACE and mark.label not in QUESTIONS
        if not has_row or mark.item not in by_file:
            continue
        key = MarkKey(
            item=mark.item,
            fingerprint=mark.fingerprint,
            category=mark.category,
            label=mark.label,
            entry=mark.entry,
            detector=mark.detector,
            confidence=mark.confidence,
            start=mark.start,
        )
        by_file[mark.item].append(Marks(key, mark.state, mark.decided_by, count))
    return {item_id: file_marks for item_id, file_marks in by_file.items() if file_marks}


def open_words(
    case: str,
    marks: Mapping[Item, Sequence[MarkKey]],
    uow: UnitOfWork,
    vault: Vault,
    read_text: ReadText | None = None,
) -> dict[str, FileWords]:
    """Return the noted words of these files, by file id.

    If those of one of a file's ``marks`` are missing, its words are noted anew in ``uow``. A file
    that cannot be read for that is left out.
    """
    by_file = _open_noted(case, list(marks), uow, vault)
    for item, keys in marks.items():
        noted = by_file.get(item.id)
        if noted is not None and all(noted.has(key) for key in keys):
            continue
        by_file.pop(item.id, None)
        text = read_text(item) if read_text else open_text(item, vault, _LISTER)
        if text:
            by_file[item.id] = store_words(item, text, uow, vault)
    return by_file


def store_words(item: Item, text: str, uow: UnitOfWork, vault: Vault) -> FileWords:
    """Note the words of a file's present marks, and return them."""
    salt = open_salt(item.case, uow, vault)
    labeller = open_labels(uow.get(CaseRegister, item.case), vault)
    earlier_keys = _open_sentence_keys(item, uow, vault)

    def hash_sentence(start: int, end: int) -> str:
        # An agreed Keep names its sentences by their keys, so a mark keeps the key that it was
        # first given, even by a release that ended the sentence elsewhere.
        if (start, end) in earlier_keys:
            return earlier_keys[start, end]
        first, last = widen_to_quotation(text, start, end)
        return fingerprint(salt, text[first:last])[:_SENTENCE_KEY_LENGTH]

    marks = uow.find(Proposal, item=item.id)
    people = list_named(text, map(span_of, marks), labeller)
    noted = note_words(text, marks, hash_sentence, labeller)._replace(people=people)

    for (piece_id,) in uow.tally(FileTerms, ("id",), item=item.id):
        uow.remove(FileTerms, piece_id)
    key_set = name_key_set(item.case, item.document)
    for number, sealed in enumerate(seal_pieces(key_set, _PURPOSE, noted, vault)):
        uow.add(FileTerms(f"{item.id}.{number}", item.case, item.id, number, sealed))
    return noted


def _open_sentence_keys(item: Item, uow: UnitOfWork, vault: Vault) -> dict[tuple[int, int], str]:
    """Return the sentence keys that are noted for a file, by the start and end of their mark."""
    noted = _open_noted(item.case, [item], uow, vault).get(item.id)
    if noted is None or not noted.sentences:
        return {}
    sentences = chain.from_iterable(noted.sentences.values())
    return {(start, end): key for start, end, key in sentences}


def _open_noted(
    case: str, items: Sequence[Item], uow: UnitOfWork, vault: Vault
) -> dict[str, FileWords]:
    """Return what is noted of these files, by file id, unless it is destroyed or incomplete."""
    key_set_by_file = {item.id: name_key_set(case, item.document) for item in items}
    pieces = uow.find(FileTerms, item=tuple(key_set_by_file), order_by="piece")
    opened: dict[str, Any] = {}
    for key_set in set(key_set_by_file.values()):
        sealed_under_it = [piece for piece in pieces if key_set_by_file[piece.item] == key_set]
        with ignore_destroyed_key():
            opened |= open_pieces(key_set, _PURPOSE, sealed_under_it, vault)

    by_file = {}
    for item_id, fields in opened.items():
        noted = FileWords(*fields)
        if noted.people is not None:  # an earlier release noted none, so the file is noted anew
            by_file[item_id] = noted
    return by_file


def widen_to_quotation(text: str, start: int, end: int, *, whole: bool = True) -> tuple[int, int]:
    """Return the range that a reader is shown of a place.

    That is its sentence, or the text around it if it is a sentence by itself. A ``whole``
    sentence, as a Keep covers it, runs on over line breaks.
    """
    if whole:
        first, last = widen_to_sentence(text, start, end, _SENTENCE_REACH, layout=Layout.WRAPPED)
    else:
        first, last = widen_to_sentence(text, start, end)
    if first >= start and last <= end:
        return max(0, start - _CONTEXT), end + _CONTEXT
    return first, last

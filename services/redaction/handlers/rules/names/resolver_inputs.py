"""Hashes what the resolver is given for a file, without opening the file.

That is the file's own names, the people who are connected with them, the labels that officers gave
those people, and what officers answered about the same names elsewhere. The register is left out:
a file that is read against a new one forgets its hash.

Whatever ``identify_proposals`` comes to depend on must be in the hash. The test that plays a case
at random resolves every file afresh, and fails if the hash missed a change.
"""

import hmac
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import chain
from typing import NamedTuple

from services.redaction.detectors.people.everybody import Strangers, list_keys
from services.redaction.detectors.registered.name_fit import Person, split_name
from services.redaction.detectors.registered.titled import shorten_title
from services.redaction.domain.case_table.terms import FileWords, derive_id
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.names.name_forms import NameForm
from services.redaction.domain.names.person_labels import is_resolved, list_chosen_labels
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.records import CaseRegister, Proposal, ProposalState
from services.redaction.handlers.documents.by_document import derive_from_some, keep_with_case
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.case_table.case_terms import NotedFile, load_files
from services.redaction.handlers.rules.case_table.taken_words import find_index_key
from services.redaction.handlers.rules.names.named_people import load_people
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_DIGEST_LENGTH = 32  # hexadecimal characters
_Name = tuple[str, ...]


class HashedFile(NamedTuple):
    """A file with the hash that was stored when it was last resolved, and with today's."""

    item_id: str
    stored: str | None
    today: str


@dataclass(frozen=True, slots=True)
class _FileNames:
    """What one file gives the resolver. It changes only with its document."""

    item_id: str
    stored_hash: str | None
    marks_hash: str
    names: frozenset[_Name]
    has_whole_labels: bool
    """Whether a mark holds somebody's label, which does not follow when an officer changes it."""
    questions: frozenset[str]
    """The fingerprints of the names for which an answer may narrow down one of its open doubts."""


class _Connected(NamedTuple):
    """A hash of the people connected with some names, and the words under which they are found."""

    people_hash: str
    words: frozenset[str]


def hash_files(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault
) -> list[HashedFile]:
    """Return those files of some documents that have names, and are not destroyed."""
    index_key = find_index_key(case, uow, vault, make=False)
    files = _load_names(case, documents, index_key, uow, vault)
    if not files:
        return []
    connections = _find_connections(case, index_key, uow, vault)
    labels_by_word = _load_chosen_labels(case, uow, vault)
    answers = _load_answers(case, files, uow)
    salt = open_salt(case, uow, vault)

    hashed = []
    for file in files:
        connected = connections.find(file.names)
        labels = []
        if file.has_whole_labels:
            labels = [labels_by_word[word] for word in labels_by_word.keys() & connected.words]
        own_answers = [answer for answer in answers if answer[0] in file.questions]
        # The hash is stored, so any change to this text has every file resolved again.
        inputs = repr((file.marks_hash, connected.people_hash, sorted(labels), own_answers))
        digest = hmac.digest(salt, inputs.encode(), "sha256").hex()[:_DIGEST_LENGTH]
        hashed.append(HashedFile(file.item_id, file.stored_hash, digest))
    return hashed


class _Connections:
    """Who is connected with each file's names, among one set of people."""

    def __init__(self, people: frozenset[Person], earlier: _Connections | None = None) -> None:
        self.people = people
        self._strangers = Strangers(people)
        self.by_names: dict[frozenset[_Name], _Connected] = {}
        if earlier:
            # Somebody who shares no word with a file's names or its people changes nothing for it.
            changed = _list_words(people ^ earlier.people)
            for names, connected in earlier.by_names.copy().items():
                if connected.words.isdisjoint(changed):
                    self.by_names[names] = connected

    def find(self, names: frozenset[_Name]) -> _Connected:
        if names not in self.by_names:
            people = self._strangers.select_connected(names)
            words = _list_words(people).union(*map(list_keys, names))
            self.by_names[names] = _Connected(derive_id(sorted(people)), frozenset(words))
        return self.by_names[names]


def _list_words(people: Iterable[Person]) -> set[str]:
    """Return every word by which some people are found, or by which they find others."""
    words: set[str] = set()
    for person in people:
        words.update(person.list_words(), *map(list_keys, person.names))
    return words


def _find_connections(case: str, index_key: bytes, uow: UnitOfWork, vault: Vault) -> _Connections:
    people = load_people(case, uow, vault).of_case
    if not index_key:
        return _Connections(people)
    # It is a list of one, so that it can be replaced.
    latest = keep_with_case(case, ("connections", index_key), lambda: [_Connections(people)])
    connections = latest[0]
    if connections.people is not people and connections.people != people:
        connections = latest[0] = _Connections(people, connections)
    return connections


def _load_chosen_labels(
    case: str, uow: UnitOfWork, vault: Vault
) -> Mapping[str, list[tuple[str, str]]]:
    """Return the forms of names that an officer has labelled, with their labels, by word."""
    record = uow.get(CaseRegister, case)
    if not record.labels_version:
        return {}
    by_word = defaultdict(list)
    for form, label in sorted(list_chosen_labels(open_labels(record, vault))):
        for word in NameForm.from_key(form).pieces:
            by_word[word].append((form, label))
    return by_word


def _load_answers(case: str, files: Iterable[_FileNames], uow: UnitOfWork) -> list[tuple[str, str]]:
    """Return the fingerprint and label of each answer to these files' questions, in order."""
    questions = frozenset[str]().union(*(file.questions for file in files))
    if not questions:
        return []
    columns = ("fingerprint", "label", "candidates")
    marks = uow.tally(
        Proposal, columns, case=case, fingerprint=sorted(questions), state=ProposalState.ACCEPTED
    )
    return sorted({(name, label) for name, label, candidates in marks if label in candidates})


def _load_names(
    case: str, documents: Collection[str], index_key: bytes, uow: UnitOfWork, vault: Vault
) -> list[_FileNames]:
    load = partial(_load_by_document, case, uow, vault)
    # As in ``load_files``, names are cached only under the key that is destroyed with the sources.
    if index_key:
        by_document = derive_from_some(case, documents, uow, ("names", index_key), load)
    else:
        by_document = load(sorted(documents))
    return list(chain.from_iterable(by_document.values()))


def _load_by_document(
    case: str, uow: UnitOfWork, vault: Vault, documents: Sequence[str]
) -> dict[str, list[_FileNames]]:
    stored_hashes = dict(uow.tally(FileFindings, ("id", "namesakes"), document=documents).keys())
    by_document: dict[str, list[_FileNames]] = {document: [] for document in documents}
    for file in load_files(case, set(documents), uow, vault):
        if file.words and file.item.id in stored_hashes:
            described = _describe_names(file, file.words, stored_hashes[file.item.id])
            if described.names:
                by_document[file.item.document].append(described)
    return by_document


def _describe_names(file: NotedFile, noted: FileWords, stored_hash: str | None) -> _FileNames:
    counts: Counter[tuple[object, ...]] = Counter()
    names: set[_Name] = set()
    full_names = set()
    has_whole_labels = has_open_doubts = False
    for marks in file.marks:
        key = marks.key
        if key.category not in PEOPLE:
            continue
        written = noted.get_words(key)
        _title, words = split_name(written)
        # The resolver reads "Nurse Rao" as "Rao" if the register has her.
        _title, untitled_words = split_name(shorten_title(written))
        names.update((words, untitled_words))
        if marks.state is ProposalState.REJECTED:
            continue

        # A full name's label says whether it is a stranger's, and gives their post. A short one's
        # says nothing about other names, so answering for it leaves the hash as it is.
        label = ""
        if len(words) > 1:
            label = key.label
            full_names.add(key.fingerprint)
        counts[key.fingerprint, key.start, key.detector, label] += marks.many
        has_whole_labels |= is_resolved(key.category, key.entry, key.detector)
        has_open_doubts |= marks.state is ProposalState.OPEN and is_uncertain(key.label)

    # The halves of a name in a form's fields are two marks, and only its person has both.
    for (_entry, _form, whole_names, _cues, _post), _starts in noted.people or ():
        names.update(map(tuple, whole_names))
    return _FileNames(
        item_id=file.item.id,
        stored_hash=stored_hash,
        marks_hash=derive_id(sorted(counts.items())),
        names=frozenset(filter(None, names)),
        has_whole_labels=has_whole_labels,
        questions=frozenset(full_names if has_open_doubts else ()),
    )

"""The unregistered people whom a case's files name in full. No mark is loaded for them."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import partial
from itertools import chain
from typing import NamedTuple

from services.redaction.detectors.people.everybody import ALSO_KNOWN
from services.redaction.detectors.registered.name_fit import Person
from services.redaction.domain.case_table.terms import FileWords
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.handlers.documents.by_document import derive_from_documents
from services.redaction.handlers.documents.case_files import find_kept_files, list_documents
from services.redaction.handlers.rules.case_table.case_terms import open_words
from services.redaction.handlers.rules.case_table.taken_words import find_index_key
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_ByFile = dict[str, frozenset[Person]]


class NamedPeople(NamedTuple):
    """The people of a case, and those of each file by its id."""

    of_case: frozenset[Person]
    by_file: Mapping[str, frozenset[Person]]


def load_people(case: str, uow: UnitOfWork, vault: Vault) -> NamedPeople:
    """Return the people of the documents under review."""
    load = partial(_load_by_document, case, uow, vault)
    # As in ``load_files``, names are cached only under the key that is destroyed with the sources.
    index_key = find_index_key(case, uow, vault, make=False)
    if not index_key:
        return _join(load(list_documents(case, uow)))
    return derive_from_documents(case, uow, ("people", index_key), load, _join)


def list_people_elsewhere(
    case: str, items: Collection[str], uow: UnitOfWork, vault: Vault
) -> set[Person]:
    """Return the people who are named in full in the files of a case other than ``items``."""
    by_file = load_people(case, uow, vault).by_file
    return set[Person]().union(*(by_file[item] for item in by_file if item not in items))


def read_people(words: FileWords, kept_starts: Collection[int]) -> Iterator[tuple[Person, bool]]:
    """Yield each person whom a file names in full, and whether an officer kept every mention."""
    for (entry, form, names, cues, post), starts in words.people or ():
        person = Person(entry, form, tuple(map(tuple, names)), tuple(cues), post)
        yield person, all(start in kept_starts for start in starts)


def _may_be_meant(person: Person, *, is_kept: bool) -> bool:
    """Return whether a short name elsewhere may mean somebody.

    A kept "Harry Potter" may be nobody. But a title or a post shows that "Mrs Joan Tate" is a
    person, and without her every "Mrs Tate" would be taken for her namesake.
    """
    return not is_kept or bool(person.post or set(person.cues) - {ALSO_KNOWN})


def _load_by_document(
    case: str, uow: UnitOfWork, vault: Vault, documents: Sequence[str]
) -> dict[str, _ByFile]:
    names = {"document": documents, "category": tuple(PEOPLE)}
    with_names = uow.tally(Proposal, ("item",), **names)
    kept_starts = defaultdict(set)
    for item_id, start in uow.tally(
        Proposal, ("item", "start"), state=ProposalState.REJECTED, **names
    ):
        kept_starts[item_id].add(start)

    files = chain.from_iterable(find_kept_files(case, documents, uow).values())
    items = {item.id: item for _review, item in files if (item.id,) in with_names}
    words_by_file = open_words(case, dict.fromkeys(items.values(), ()), uow, vault)

    by_document: dict[str, _ByFile] = defaultdict(dict)
    for item_id, words in words_by_file.items():
        named = read_people(words, kept_starts[item_id])
        people = frozenset(person for person, kept in named if _may_be_meant(person, is_kept=kept))
        by_document[items[item_id].document][item_id] = people
    return by_document


def _join(by_document: Mapping[str, _ByFile]) -> NamedPeople:
    by_file: _ByFile = {}
    for files in by_document.values():
        by_file |= files
    return NamedPeople(frozenset[Person]().union(*by_file.values()), by_file)

"""Gives today's hash of namesakes to the files whose names an earlier release left resolved.

Without it each would be resolved again, and a newer resolver would reopen documents and close
copies although nobody new is named. A file that was due under that release stays due.
"""

import hmac
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress

from services.redaction.detectors.people.everybody import ALSO_KNOWN, list_keys
from services.redaction.detectors.registered.name_fit import Person, describe_entry, split_name
from services.redaction.detectors.registered.naming import NAME
from services.redaction.domain.case_table.terms import MarkKey, is_stranger
from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.records import (
    CaseRegister,
    ProposalState,
)
from services.redaction.handlers.documents.case_files import is_source
from services.redaction.handlers.documents.register.stored_register import open_register, open_salt
from services.redaction.handlers.rules.case_table.case_terms import (
    NotedFile,
    load_files,
)
from services.redaction.handlers.rules.names.named_people import read_people
from services.redaction.handlers.rules.names.namesakes import note_resolved
from services.redaction.handlers.rules.names.search import SEARCHER
from shared.domain.errors import Corrupt
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_FIRST_AND_LAST = 2  # words


def adopt_resolved_files(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """It is safe to repeat, since no hash of today's equals an earlier one."""
    # A damaged file must not keep its case from being converted. All files then stay due.
    with ignore_destroyed_key(), suppress(Corrupt):
        files = load_files(case, None, uow, vault)
        bearers = _list_bearers(files)
        salt = open_salt(case, uow, vault)
        stored = dict(uow.tally(FileFindings, ("id", "namesakes"), case=case).keys())
        resolved = [
            file.item
            for file in files
            if stored.get(file.item.id) == _hash_as_before(file, bearers, salt)
            and not _may_hide_namesake(file, uow, vault)
        ]
        note_resolved(case, resolved, uow, vault)


def _list_bearers(files: Sequence[NotedFile]) -> dict[str, list[Person]]:
    """Return, by word and in order, the people of a case who have that word in their name."""
    people: set[Person] = set()
    for file in files:
        kept = {marks.key.start for marks in file.marks if marks.state is ProposalState.REJECTED}
        if file.words:
            named = read_people(file.words, kept)
            people.update(person for person, is_kept in named if not is_kept)
    bearers = defaultdict(list)
    for person in sorted(people):
        for word in person.list_words():
            bearers[word].append(person)
    return dict(bearers)


def _hash_as_before(
    file: NotedFile, bearers: Mapping[str, list[Person]], salt: bytes
) -> str | None:
    """Return the hash that releases up to 0.7.0 stored for a file that was up to date."""
    hashed = set()
    for key, words in _list_names(file):
        without_initials = [word for word in words if len(word) > 1]
        if len(without_initials) > 1:
            for word in bearers.keys() & without_initials:
                if any(ALSO_KNOWN in person.cues for person in bearers[word]):
                    hashed.add(word)
            continue
        for word in bearers.keys() & list_keys(words):
            is_shared = len({person.names for person in bearers[word]}) > 1
            if is_shared or not is_stranger(key.category, key.entry, key.detector):
                hashed.add(word)
    if not hashed:
        return None
    described = repr([(word, bearers[word]) for word in sorted(hashed)])
    return hmac.digest(salt, described.encode(), "sha256").hex()[:32]


def _may_hide_namesake(file: NotedFile, uow: UnitOfWork, vault: Vault) -> bool:
    """Return whether a record gives a registered person's label to a name with a further word.

    Releases up to 0.7.0 never asked whether "Owen John Doyle" is the registered Owen Doyle.
    """
    matches = [(key, words) for key, words in _list_names(file) if key.detector == NAME]
    long_matches = [(key, words) for key, words in matches if len(words) > _FIRST_AND_LAST]
    long_matches = [(key, words) for key, words in long_matches if not _runs_on(file, key)]
    if not long_matches or not is_source(file.item):
        return False
    register = open_register(uow.get(CaseRegister, file.item.case), vault, SEARCHER).register
    for key, words in long_matches:
        entry = register.entry(key.label)
        if entry and describe_entry(entry).may_be_namesake(words):
            return True
    return False


def _runs_on(file: NotedFile, key: MarkKey) -> bool:
    """Return whether an early release's mark took in the word after a name: "Liam Doyle will"."""
    assert file.words is not None
    written = file.words.get_words(key)
    return written[0].isupper() and written.split()[-1].islower()


def _list_names(file: NotedFile) -> Iterator[tuple[MarkKey, tuple[str, ...]]]:
    for marks in file.marks:
        if file.words and marks.key.category in PEOPLE:
            _title, words = split_name(file.words.get_words(marks.key))
            yield marks.key, words

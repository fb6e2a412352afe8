"""Seals and opens the wording of a case's withheld passages."""

import hashlib
import re
from collections.abc import Sequence
from typing import NamedTuple

from services.redaction.detectors.word_lists import cues
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.reading.reader_notes import blank_pictures
from services.redaction.domain.records import Item, Proposal
from services.redaction.domain.spans import Category
from services.redaction.domain.withholding.secret_records import (
    SealedPassage,
    Secret,
    SecretKind,
    SecretsVersion,
    Wording,
)
from services.redaction.domain.withholding.withheld import TO_THE_END, Passage
from services.redaction.engine.case_table.taken_words import Taken
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.case_table.word_rules import load_word_rules
from services.redaction.handlers.rules.withholding import sealed_passages
from services.redaction.handlers.rules.withholding.secret_origins import find_origins, list_withheld
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import name_key_set
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

EVERYBODY = tuple(str(kind) for kind in AudienceKind if kind is not AudienceKind.OWN)
_NAME_PART = re.compile(r"[^\W\d_]{3,}")


class _Person(NamedTuple):
    """A mark on a person in a file. Its fields are named after the columns of ``Proposal``."""

    start: int
    end: int
    category: str
    entry: str
    detector: str


def get_version(case: str, uow: UnitOfWork) -> int:
    """Return a number that grows with each change to the secrets of a case or its linked cases."""
    stored = uow.find(SecretsVersion, id=case)
    if not stored:
        return 0
    return stored[0].version


def open_wordings(
    secrets: Sequence[Secret], units: UnitOfWorkFactory, vault: Vault
) -> dict[str, Wording]:
    """Return the wording of each secret, by the secret's id.

    A passage whose source was destroyed has only hashes. The wording is empty for a destroyed
    whole file, and once the case itself is destroyed.
    """
    wordings = {secret.id: Wording("") for secret in secrets}
    for case in {secret.case for secret in secrets}:
        of_case = [secret for secret in secrets if secret.case == case]
        with ignore_destroyed_key():
            wordings.update(_open_wordings_of_case(case, of_case, units, vault))
    # Lockgate's own note about a picture is no part of a secret.
    return {
        secret_id: wording._replace(text=blank_pictures(wording.text))
        for secret_id, wording in wordings.items()
    }


def _open_wordings_of_case(
    case: str, secrets: Sequence[Secret], units: UnitOfWorkFactory, vault: Vault
) -> dict[str, Wording]:
    """Take each wording from its sealed row, or else from its source, or else take its hashes."""
    wanted = {secret.id for secret in secrets}
    with units() as uow:
        rows = {row.id: row for row in uow.find(SealedPassage, case=case) if row.id in wanted}
    wordings = sealed_passages.open_words(case, list(rows.values()), vault)

    destroyed = []
    for secret in secrets:
        if secret.id in wordings:
            continue
        # The review's own papers outlast the sources, so their passages can still be read.
        is_in_paper = name_key_set(case, secret.document) == case
        if secret.kind is SecretKind.WORDS:
            wordings[secret.id] = _read_words(secret, units, vault)
        elif secret.id in rows and not is_in_paper:
            destroyed.append(rows[secret.id])
        else:
            wordings[secret.id] = _read_passage(secret, units, vault)
    wordings.update(sealed_passages.open_hashes(case, destroyed, vault))
    return wordings


def store_wordings(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Seal the wording and hashes of a case's new passages, and forget those that have ended."""
    passages = list_passages_to_seal(case, uow)
    sealed_ids = {secret_id for (secret_id,) in uow.tally(SealedPassage, ("id",), case=case)}
    unsealed = [secret for secret in passages if secret.id not in sealed_ids]
    wordings = open_wordings(unsealed, join_transaction(uow), vault)
    readable = {secret_id: wording for secret_id, wording in wordings.items() if wording.text}
    if readable:
        salt = open_salt(case, uow, vault)
        for secret_id, wording in readable.items():
            uow.add(sealed_passages.seal_passage(secret_id, case, wording, salt, vault))
    for secret_id in sealed_ids - {secret.id for secret in passages}:
        uow.remove(SealedPassage, secret_id)


def list_passages_to_seal(case: str, uow: UnitOfWork) -> list[Secret]:
    """Return the case's own secrets but for whole files, which are neither copied nor hashed."""
    secrets = [secret for secret in list_withheld(case, uow) if secret.case == case]
    long_ones = [secret.origin for secret in secrets if secret.kind is SecretKind.FILE]
    if not long_ones:
        return secrets
    whole_files = {origin.id for origin in find_origins(long_ones, uow) if origin.takes_file}
    return [secret for secret in secrets if secret.origin not in whole_files]


def describe_words(case: str, taken: Taken) -> Secret:
    """Return words that are hidden in the whole case as a secret, which a question can name."""
    assert taken.binds_since is not None
    return Secret(
        id=name_words(case, taken.fingerprint),
        case=case,
        kind=SecretKind.WORDS,
        origin=taken.fingerprint,
        document="",
        audiences=EVERYBODY,
        reason=str(taken.like.category),
        added_by=taken.decided_by,
        added_at=taken.binds_since,
    )


def name_words(case: str, value: str) -> str:
    """Return the id of the secret for the words whose fingerprint is ``value``."""
    return "words-" + hashlib.sha256(f"{case}.{value}".encode()).hexdigest()[:24]


def _read_words(secret: Secret, units: UnitOfWorkFactory, vault: Vault) -> Wording:
    """Return the stored words whose term or fingerprint is the secret's origin."""
    with units() as uow:
        words_by_file = load_word_rules(secret.case, uow, vault).stored
    for words_of_file in words_by_file.values():
        for hidden in words_of_file:
            if secret.origin in (hidden.term, hidden.fingerprint):
                return Wording(hidden.words)
    return Wording("")


def _read_passage(secret: Secret, units: UnitOfWorkFactory, vault: Vault) -> Wording:
    """Return a passage's text, and the people in it, from the file in which it was withheld."""
    with units() as uow:
        origins = find_origins([secret.origin], uow)
        if not origins:  # It was undone a moment ago.
            return Wording("")
        passage = origins[0]
        marks = uow.tally(Proposal, _Person._fields, item=passage.item, category=tuple(PEOPLE))
        earlier = _list_earlier_versions(passage, uow)

    text = _read_text(passage, units, vault)
    start, end = (0, TO_THE_END) if passage.whole else (passage.start, passage.end)
    # A correction may leave out some of what was withheld with the whole document.
    earlier_texts = {_read_text(version, units, vault) for version in earlier} - {text, ""}

    people = [_Person(*mark) for mark in marks]
    people_inside = [person for person in people if start < person.end and person.start < end]
    names: set[str] = set()
    if secret.kind is SecretKind.PASSAGE:
        names = {text[person.start : person.end] for person in people_inside} - {""}
    wording = Wording(
        text[start:end],
        names=tuple(sorted(names)),
        earlier=tuple(sorted(map(blank_pictures, earlier_texts))),
    )
    if secret.reason != "informant":
        return wording

    # Any other mention of these people may give the informant away, and is asked about.
    entries = {
        person.entry
        for person in people_inside
        if person.entry and person.category == Category.PERSON
    }
    name_parts = _list_unregistered_name_parts(text, people, people_inside)
    return wording._replace(strangers=tuple(sorted(name_parts)), entries=tuple(sorted(entries)))


def _list_earlier_versions(passage: Passage, uow: UnitOfWork) -> list[Passage]:
    """Return the withholding of a whole document in the versions from which it was carried."""
    if not passage.whole or not passage.secret:
        return []
    carried = uow.find(Passage, case=passage.case, secret=passage.secret, whole=True, lost=False)
    versions = [*find_origins([passage.secret], uow), *carried]
    return [version for version in versions if version.id != passage.id]


def _read_text(passage: Passage, units: UnitOfWorkFactory, vault: Vault) -> str:
    """Return the text of a passage's file, or of all files if it takes the whole document."""
    with units() as uow:
        items = uow.find(Item, document=passage.document, version=passage.version, order_by="path")
    if not passage.whole:
        items = [item for item in items if item.id == passage.item]
    return "\n".join(open_text(item, vault) for item in items if item.reading)


def _list_unregistered_name_parts(
    text: str, people: Sequence[_Person], people_inside: Sequence[_Person]
) -> set[str]:
    """Return the words that name a passage's unregistered people, in small letters.

    "Edith" in the passage is also the "Crabtree" of "Edith Crabtree" elsewhere in the file.
    """
    parts_by_person = {
        person: _split_name(text[person.start : person.end])
        for person in people
        if person.category == Category.PERSON and person.detector != "register"
    }
    parts_inside: set[str] = set()
    for person in people_inside:
        parts_inside.update(parts_by_person.get(person, ()))
    all_parts = set(parts_inside)
    for parts in parts_by_person.values():
        if parts & parts_inside:
            all_parts.update(parts)
    return all_parts


def _split_name(name: str) -> set[str]:
    return set(_NAME_PART.findall(name.lower())) - cues.TITLES - cues.KIN

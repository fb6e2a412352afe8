"""Seals and opens the wording of a case's withheld passages."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Sequence
from typing import NamedTuple

from services.redaction.detectors.tables import cues
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.passages import TO_THE_END
from services.redaction.domain.reader_notes import blank_pictures
from services.redaction.domain.records import Item, Proposal
from services.redaction.domain.secret_records import (
    SealedSecret,
    Secret,
    SecretKind,
    SecretsVersion,
    Wording,
)
from services.redaction.domain.spans import Category
from services.redaction.engine.taken_words import Taken
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.transactions import join_transaction
from services.redaction.handlers.rules.secret_origins import find_origins, list_withheld
from services.redaction.handlers.rules.word_rules import load_word_rules
from shared.domain.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.sealed_text import ignore_destroyed_key

_PURPOSE = "redaction-secret"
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

    It is the sealed wording if there is one, and is otherwise read from the secret's source. It
    is empty if the key was destroyed.
    """
    wordings = {secret.id: Wording("") for secret in secrets}
    for case in {secret.case for secret in secrets}:
        with units() as uow:
            rows = [row for row in uow.find(SealedSecret, case=case) if row.id in wordings]
        with ignore_destroyed_key():
            sealed = _open_rows(case, rows, vault)
            wordings.update(sealed)
            for secret in secrets:
                if secret.case != case or secret.id in sealed:
                    continue
                if secret.kind is SecretKind.WORDS:
                    wordings[secret.id] = _read_words(secret, units, vault)
                else:
                    wordings[secret.id] = _read_passage(secret, units, vault)
    # Lockgate's own note about a picture is no part of a secret.
    return {
        secret_id: wording._replace(text=blank_pictures(wording.text))
        for secret_id, wording in wordings.items()
    }


def _open_rows(case: str, rows: Sequence[SealedSecret], vault: Vault) -> dict[str, Wording]:
    if not rows:
        return {}
    wordings = {}
    values = vault.open_values(case, _PURPOSE, [row.sealed for row in rows])
    for row, value in zip(rows, values, strict=True):
        text, *lists_of_people = json.loads(value)
        wordings[row.id] = Wording(text, *map(tuple, lists_of_people))
    return wordings


def store_wordings(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Seal the wording of a case's new passages, and forget that of those which were undone.

    Whole files are not copied: that would keep them after the source documents are destroyed.
    """
    passages = [
        secret
        for secret in list_withheld(case, uow)
        if secret.case == case and secret.kind is not SecretKind.FILE
    ]
    sealed_ids = {secret_id for (secret_id,) in uow.tally(SealedSecret, ("id",), case=case)}
    unsealed = [secret for secret in passages if secret.id not in sealed_ids]
    for secret_id, wording in open_wordings(unsealed, join_transaction(uow), vault).items():
        if wording.text:
            sealed = vault.seal_value(case, _PURPOSE, json.dumps(wording).encode())
            uow.add(SealedSecret(secret_id, case, sealed))
    for secret_id in sealed_ids - {secret.id for secret in passages}:
        uow.remove(SealedSecret, secret_id)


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
        items = uow.find(Item, document=passage.document, version=passage.version, order_by="path")
        marks = uow.tally(Proposal, _Person._fields, item=passage.item, category=tuple(PEOPLE))

    if passage.whole:
        start, end = 0, TO_THE_END
    else:
        start, end = passage.start, passage.end
        items = [item for item in items if item.id == passage.item]
    text = "\n".join(open_text(item, vault) for item in items if item.reading)

    people = [_Person(*mark) for mark in marks]
    people_inside = [person for person in people if start < person.end and person.start < end]
    names: set[str] = set()
    if secret.kind is SecretKind.PASSAGE:
        names = {text[person.start : person.end] for person in people_inside} - {""}
    wording = Wording(text[start:end], names=tuple(sorted(names)))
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

"""Seals and opens the wording of a case's withheld passages."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Sequence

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
EVERYBODY = tuple(str(one) for one in AudienceKind if one is not AudienceKind.OWN)
_NAME_PART = re.compile(r"[^\W\d_]{3,}")


def get_version(case: str, uow: UnitOfWork) -> int:
    """A number that grows with each change to the secrets of a case or of a case that it links."""
    return next((one.version for one in uow.find(SecretsVersion, id=case)), 0)


def open_wordings(
    secrets: Sequence[Secret], units: UnitOfWorkFactory, vault: Vault
) -> dict[str, Wording]:
    """The wording of each secret, by id: as sealed, else from its source; empty if destroyed."""
    found = {one.id: Wording("") for one in secrets}
    for case in {one.case for one in secrets}:
        with units() as uow:
            rows = {
                one.id: one.sealed for one in uow.find(SealedSecret, case=case) if one.id in found
            }
        with ignore_destroyed_key():
            opened = vault.open_values(case, _PURPOSE, list(rows.values())) if rows else []
            for key, (text, *people) in zip(rows, map(json.loads, opened), strict=True):
                found[key] = Wording(text, *map(tuple, people))
            for one in secrets:
                if one.case == case and one.id not in rows:
                    read = _read_words if one.kind is SecretKind.WORDS else _read_passage
                    found[one.id] = read(one, units, vault)
    return {key: one._replace(text=blank_pictures(one.text)) for key, one in found.items()}


def store_wordings(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Seal the wording of a case's new passages, and forget that of those which were undone.

    Whole files are not copied: that would keep them after the source documents are destroyed.
    """
    own = [s for s in list_withheld(case, uow) if s.case == case and s.kind is not SecretKind.FILE]
    sealed = {key for (key,) in uow.tally(SealedSecret, ("id",), case=case)}
    new = [one for one in own if one.id not in sealed]
    for key, one in open_wordings(new, join_transaction(uow), vault).items():
        if one.text:
            uow.add(
                SealedSecret(key, case, vault.seal_value(case, _PURPOSE, json.dumps(one).encode()))
            )
    for key in sealed - {one.id for one in own}:
        uow.remove(SealedSecret, key)


def describe_words(case: str, taken: Taken) -> Secret:
    """Words that bind, as a secret that questions and lists of places can name."""
    assert taken.binds_since is not None
    return Secret(
        name_words(case, taken.fingerprint), case, SecretKind.WORDS, taken.fingerprint, "",
        EVERYBODY, str(taken.like.category), taken.decided_by, taken.binds_since,
    )  # fmt: skip


def name_words(case: str, value: str) -> str:
    """The id of that secret, by the fingerprint of its words."""
    return "words-" + hashlib.sha256(f"{case}.{value}".encode()).hexdigest()[:24]


def _read_words(secret: Secret, units: UnitOfWorkFactory, vault: Vault) -> Wording:
    with units() as uow:
        stored = load_word_rules(secret.case, uow, vault).stored
    named = (one.words for its in stored.values() for one in its if secret.origin in one[:2])
    return Wording(next(named, ""))


def _read_passage(secret: Secret, units: UnitOfWorkFactory, vault: Vault) -> Wording:
    with units() as uow:
        passage = next(iter(find_origins([secret.origin], uow)), None)
        if passage is None:  # undone a moment ago
            return Wording("")
        items = uow.find(Item, document=passage.document, version=passage.version, order_by="path")
        columns = ("start", "end", "category", "entry", "detector")
        people = uow.tally(Proposal, columns, item=passage.item, category=tuple(PEOPLE))
    chosen = [one for one in items if one.reading and (passage.whole or one.id == passage.item)]
    text = "\n".join(open_text(one, vault) for one in chosen)
    first, last = (0, TO_THE_END) if passage.whole else (passage.start, passage.end)
    inside = [one for one in people if first < one[1] and one[0] < last]
    names = {text[start:end] for start, end, *_ in inside if secret.kind is SecretKind.PASSAGE}
    wording = Wording(text[first:last], tuple(sorted(names - {""})))
    if secret.reason != "informant":
        return wording
    unregistered = {
        one: _split_name(text[one[0] : one[1]])
        for one in people
        if one[2] == Category.PERSON and one[4] != "register"
    }
    parts = {part for one in inside for part in unregistered.get(one, ())}
    # "Edith" in the passage is also the "Crabtree" of "Edith Crabtree" elsewhere in the file.
    parts = parts.union(*(name for name in unregistered.values() if name & parts))
    entries = {
        entry for _, _, category, entry, _ in inside if entry and category == Category.PERSON
    }
    return wording._replace(strangers=tuple(sorted(parts)), entries=tuple(sorted(entries)))


def _split_name(name: str) -> set[str]:
    return set(_NAME_PART.findall(name.lower())) - cues.TITLES - cues.KIN

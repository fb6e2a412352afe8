"""Opens the words of a case's secrets, and finds them in text that a person typed."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Sequence

from services.redaction.detectors.tables import cues
from services.redaction.domain.overlap import PEOPLE
from services.redaction.domain.passages import TO_THE_END, Passage, concerns
from services.redaction.domain.reader_notes import Range, blank_pictures
from services.redaction.domain.reading_json import extract_notes, extract_text
from services.redaction.domain.records import CaseRegister, Item, Proposal
from services.redaction.domain.secret_records import (
    SealedSecret,
    Secret,
    SecretKind,
    SecretPlace,
    SecretsVersion,
    Wording,
)
from services.redaction.domain.spans import Category
from services.redaction.domain.workbench_records import CaseDecision
from services.redaction.engine.secret_matching import FoldedText, SecretMatcher
from services.redaction.handlers.deciding.case_decisions import WORDS
from services.redaction.handlers.deciding.secret_origins import list_secrets
from services.redaction.handlers.reading.registers import open_register
from services.redaction.handlers.reading.reviews import reading_context
from shared.domain.audience import Audience, AudienceKind
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault
from shared.sealed_text import ignore_destroyed_key

SEARCHER = Actor("redaction", "find-secrets")
_PURPOSE = "redaction-secret"
_NAME_PART = re.compile(r"[^\W\d_]{3,}")
_OF_ANOTHER_CASE = frozenset({AudienceKind.PARTNER, AudienceKind.FAMILY})
"""Readers of a national review who may belong to only one of its cases."""


def get_version(case: str, uow: UnitOfWork) -> int:
    """A number that grows with each change to the secrets of a case or of a case that it links."""
    return next((one.version for one in uow.find(SecretsVersion, id=case)), 0)


def find_in_typed_text(
    case: str, text: str, audience: Audience, *, units: UnitOfWorkFactory, vault: Vault
) -> list[SecretPlace]:
    """Where a text holds, or resembles, a secret that is kept from its reader."""
    return open_secret_finder(case, audience, units=units, vault=vault)(text)


def open_secret_finder(
    case: str, audience: Audience, *, units: UnitOfWorkFactory, vault: Vault
) -> Callable[[str], list[SecretPlace]]:
    """``find_in_typed_text`` for many texts, with the secrets opened once."""
    with units() as uow:
        secrets = list_secrets(case, uow)
        if not secrets:
            return lambda _text: []
        record = uow.get(CaseRegister, case)
    register = open_register(record, vault, SEARCHER).register
    theirs = [
        one
        for one in secrets
        if concerns(one, audience, register)
        or (one.case != case and audience.kind in _OF_ANOTHER_CASE)
    ]
    wordings = open_wordings(theirs, units, vault)
    matchers = [SecretMatcher(one.kind, wordings[one.id]) for one in theirs]

    def find_places(text: str) -> list[SecretPlace]:
        within = FoldedText(text)
        return sorted({place for one in matchers for place in one.find_places(within)})

    return find_places


def refuse_secret_labels(
    case: str, labels: Sequence[str], code: str, units: UnitOfWorkFactory, vault: Vault
) -> None:
    """Raise Invalid ``code`` if a label holds a secret: anybody may come to read a label."""
    public = Audience(AudienceKind.PUBLIC)
    places = find_in_typed_text(case, "\n".join(labels), public, units=units, vault=vault)
    if any(one.certain for one in places):
        raise Invalid(code, "A label holds words that are taken out or withheld. Choose others.")


def open_text(item: Item, vault: Vault, actor: Actor = SEARCHER) -> str:
    """A file's text without its layout, or nothing if it was destroyed. The opening is logged."""
    with ignore_destroyed_key():
        return extract_text(vault.read(item.reading, reading_context(item), actor))
    return ""


def open_noted_text(item: Item, vault: Vault, actor: Actor) -> tuple[str, Sequence[Range]]:
    """The same with the ranges of its reader's notes, where they are recorded."""
    with ignore_destroyed_key():
        data = vault.read(item.reading, reading_context(item), actor)
        return extract_text(data), extract_notes(data)
    return "", ()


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


def seal_wordings(case: str, units: UnitOfWorkFactory, vault: Vault) -> None:
    """Seal the wording of a case's new secrets, and forget that of secrets which were undone.

    Whole files are not copied: that would keep them after the source documents are destroyed.
    """

    def compare(uow: UnitOfWork) -> tuple[list[Secret], set[str]]:
        own = [
            s for s in list_secrets(case, uow) if s.case == case and s.kind is not SecretKind.FILE
        ]
        sealed = {key for (key,) in uow.tally(SealedSecret, ("id",), case=case)}
        return [one for one in own if one.id not in sealed], sealed - {one.id for one in own}

    with units() as uow:
        new, undone = compare(uow)
    rows = {
        key: SealedSecret(key, case, vault.seal_value(case, _PURPOSE, json.dumps(one).encode()))
        for key, one in open_wordings(new, units, vault).items()
        if one.text
    }
    if not rows and not undone:
        return
    with units() as uow:
        new, undone = compare(uow)
        uow.add_all([rows[one.id] for one in new if one.id in rows])
        for key in undone:
            uow.remove(SealedSecret, key)
        uow.commit()


def _read_words(secret: Secret, units: UnitOfWorkFactory, vault: Vault) -> Wording:
    with units() as uow:
        decisions = uow.find(CaseDecision, id=secret.origin)
        values = tuple(one.fingerprint for one in decisions)
        marks = uow.find(Proposal, case=secret.case, fingerprint=values, limit=1)
        places = [(uow.get(Item, one.item), slice(one.start, one.end)) for one in marks]
    if decisions and decisions[0].sealed_words:
        return Wording(vault.open_value(secret.case, WORDS, decisions[0].sealed_words).decode())
    return Wording("".join(open_text(item, vault)[place] for item, place in places))


def _read_passage(secret: Secret, units: UnitOfWorkFactory, vault: Vault) -> Wording:
    with units() as uow:
        passage = next(iter(uow.find(Passage, id=secret.origin)), None)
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

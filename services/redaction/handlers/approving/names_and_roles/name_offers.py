"""Works out whose names a reviewer could be given today, and which of them she may read."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from services.redaction.domain.case_table.rows import Row, RowState
from services.redaction.domain.case_table.terms import Owner, derive_id
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import fingerprint
from services.redaction.domain.names.person_labels import split_words
from services.redaction.domain.names.uncertain_labels import SURNAME, is_uncertain
from services.redaction.domain.recipients.name_choices import NameChoice
from services.redaction.domain.register.entries import EntryKind, Register
from services.redaction.domain.register_changes.rows import ROLES
from services.redaction.domain.spans import Category
from services.redaction.domain.withholding.withheld import REASONS
from services.redaction.handlers.approving.names_and_roles.passage_people import (
    find_named_in_passages,
)
from services.redaction.handlers.documents.labels import REMOVED
from services.redaction.handlers.documents.register.stored_register import open_salt
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms
from services.redaction.handlers.rules.case_table.word_rules import WordRules, load_word_rules
from services.redaction.handlers.rules.name_changes import (
    list_hidden_from_all,
    list_reviewers,
    list_reviewers_secrets,
)
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault

_PROFESSIONAL = "professional"
_WITH_COLLAR_NUMBER = re.compile(r"\S+\s+\d{3,5}\s+(\D+)|(\D+?)\s+\d{3,5}")


@dataclass(frozen=True, slots=True)
class Offer:
    """A person who can be ticked. ``names`` are by their ``NameChoice.name_key``.

    ``withheld_for`` are the reasons, in words, of the withheld passages that name the person.
    """

    label: str
    role: str
    names: Mapping[str, str]
    is_registered: bool
    withheld_for: tuple[str, ...]

    @property
    def is_professional(self) -> bool:
        """Whether the register says so, or the person was found as a member of staff."""
        return self.role == ROLES[_PROFESSIONAL]


class _Person(NamedTuple):
    """``identity`` changes when the label comes to stand for anybody else, or for more people."""

    label: str
    role: str
    names: Sequence[str]
    identity: str
    is_registered: bool


def list_offers(
    register: Register, loaded: CaseTerms, uow: UnitOfWork, vault: Vault
) -> list[Offer]:
    """Return the people of the register, and then those who are confirmed in the case's table.

    Nobody is offered once the source documents are destroyed.
    """
    case = loaded.record.id
    rules = load_word_rules(case, uow, vault)
    if not rules.index_key:
        return []
    hidden = _HiddenFromAll(loaded, rules, open_salt(case, uow, vault))
    reasons = _list_reasons(loaded, rules, uow)
    people = [*_list_registered(register), *_list_confirmed(loaded, register)]
    in_secrets = [person for person in people if person.names and reasons[person.label]]
    offers = []
    for person in people:
        names = {}
        for name in _list_bare_names(person):
            if not hidden.covers(person.label, name):
                name_key = fingerprint(rules.index_key, derive_id(person.identity, name))
                names[name_key] = name
        if names:
            labels = [other.label for other in in_secrets if _may_be_the_same(person, other)]
            withheld_for = tuple(sorted({reason for label in labels for reason in reasons[label]}))
            offers.append(
                Offer(person.label, person.role, names, person.is_registered, withheld_for)
            )
    return offers


def list_agreed_names(
    register: Register, loaded: CaseTerms, uow: UnitOfWork, vault: Vault
) -> dict[str, dict[str, str]]:
    """Return the names that each reviewer may read today, by her person's id and then by label."""
    case = loaded.record.id
    agreed = [choice for choice in uow.find(NameChoice, case=case) if choice.agreed_by]
    if not agreed:
        return {}
    reviewers = list_reviewers(case, uow)
    secrets = list_reviewers_secrets(case, uow)
    offered = index_names(list_offers(register, loaded, uow, vault))
    by_reviewer: dict[str, dict[str, str]] = defaultdict(dict)
    for choice in agreed:
        holds = choice.membership in reviewers and secrets.issubset(choice.known_secrets)
        if holds and (offer := offered.get(choice.name_key)):
            by_reviewer[reviewers[choice.membership]][offer.label] = offer.names[choice.name_key]
    return dict(by_reviewer)


def index_names(offers: Sequence[Offer]) -> dict[str, Offer]:
    """Return the offers by the key of each of their names."""
    return {name_key: offer for offer in offers for name_key in offer.names}


def _list_registered(register: Register) -> Iterator[_Person]:
    for entry in register.entries:
        if entry.kind is EntryKind.PERSON:
            # Two entries can swap labels, and a father and his son can have the same name.
            identity = derive_id(entry.label, sorted(entry.names), str(entry.dob))
            role = ROLES.get(entry.role, "")
            yield _Person(entry.label, role, entry.names, identity, is_registered=True)


def _list_confirmed(loaded: CaseTerms, register: Register) -> Iterator[_Person]:
    """Yield the unregistered people, with the spellings that a second reader confirmed.

    A spelling counts only while a document under review has it. A form that was met since the
    confirmation is only guessed to be the same person's, so it is neither offered nor a change.
    """
    decisions = loaded.decisions
    decided_terms = {*decisions.made, *decisions.said}
    for row in loaded.rows:
        if not _is_confirmed_person(row) or register.entry(row.label):
            continue
        terms = [term for term in row.terms if term.category in PEOPLE]
        decided = decided_terms.intersection(term.id for term in terms)
        spellings: set[str] = set()
        for term in terms:
            said = decisions.said.get(term.id)
            if said and said.agreed and said.saw == row.describe(term):
                spellings.update(words for words, places in term.written.items() if places)
        fullest_first = sorted(spellings, key=lambda name: (-len(name), name))
        role = ROLES[_PROFESSIONAL] if row.category == Category.STAFF else ""
        identity = derive_id(row.label, sorted(decided))
        yield _Person(row.label, role, fullest_first, identity, is_registered=False)


def _is_confirmed_person(row: Row) -> bool:
    if row.key.owner is not Owner.LABEL or row.category not in PEOPLE:
        return False
    if row.key.doubt or is_uncertain(row.label) or row.label in {REMOVED, SURNAME}:
        return False
    confirmation = row.confirmation
    return row.state is RowState.TAKEN_OUT and confirmation is not None and confirmation.agreed


def _list_bare_names(person: _Person) -> list[str]:
    """Return a person's names that hold no other detail, and an officer's without her number."""
    names = list(filter(_is_only_a_name, person.names))
    for written in person.names if person.role == ROLES[_PROFESSIONAL] else ():
        match = _WITH_COLLAR_NUMBER.fullmatch(written)
        name = (match[1] or match[2]) if match else ""
        if name and _is_only_a_name(name) and not any(_is_part(name, other) for other in names):
            names.append(name)
    return names


def _may_be_the_same(first: _Person, second: _Person) -> bool:
    """Return whether either has only names that are part of the other's: "Jo" and "Jo Hill"."""
    return any(
        all(any(_is_part(name, full) for full in longer.names) for name in shorter.names)
        for shorter, longer in ((first, second), (second, first))
    )


def _is_part(name: str, longer: str) -> bool:
    return set(split_words(name)) <= set(split_words(longer))


def _is_only_a_name(name: str) -> bool:
    """Return False for a name that was taken out along with a number or an email address."""
    return not any(character.isdigit() or character == "@" for character in name)


class _HiddenFromAll:
    """The people and the words on which an officer pressed "Hide from everybody"."""

    def __init__(self, loaded: CaseTerms, rules: WordRules, salt: bytes) -> None:
        terms = {decision.id for decision in list_hidden_from_all(loaded.decisions)}
        stored = [
            words
            for file_words in rules.stored.values()
            for words in file_words
            if words.term in terms
        ]
        self._salt = salt
        self._fingerprints = {words.fingerprint for words in stored}
        self._phrases = [set(split_words(words.words)) for words in stored]
        self._labels = {words.name_row(rules.labeller)[0] for words in stored}
        for row in loaded.rows:
            if any(term.id in terms for term in row.terms):
                self._labels.add(row.label)

    def covers(self, label: str, name: str) -> bool:
        """Return whether a name is that of such a person, holds such words or is part of them."""
        if label in self._labels or fingerprint(self._salt, name) in self._fingerprints:
            return True
        words = set(split_words(name))
        return any(phrase <= words or words <= phrase for phrase in self._phrases if phrase)


def _list_reasons(loaded: CaseTerms, rules: WordRules, uow: UnitOfWork) -> dict[str, set[str]]:
    """Return, by label, why the passages that name a person are withheld, from whomever."""
    reasons: dict[str, set[str]] = defaultdict(set)
    for passage, labels in find_named_in_passages(loaded, rules, uow):
        if passage.ended:
            continue
        for label in labels:
            # An uncertain name may be that of any of its candidates.
            for candidate in {label, *label.removesuffix("?").split(" or ")}:
                reasons[candidate].add(REASONS.get(passage.reason, passage.reason))
    return reasons

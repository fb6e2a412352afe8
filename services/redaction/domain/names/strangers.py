"""People whom nobody registered, gathered over the documents of a case.

A stranger is whoever has one label in the editions (see ``person_labels``).
Values are read from the documents and stay with the caller; this module does no I/O.
"""

import hashlib
import hmac
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from services.redaction.domain.names.labels import Labeller, normal, without_number
from services.redaction.domain.names.name_forms import NameForm, name_form
from services.redaction.domain.names.person_labels import Mention, is_dismissed, label_people
from services.redaction.domain.names.uncertain_labels import is_uncertain
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category
from shared.text.words import LETTER_WORD

_PEOPLE = frozenset({Category.PERSON, Category.STAFF})
_LABEL = re.compile(r"[A-Z][A-Za-z ]{0,30}")


@dataclass(frozen=True, slots=True)
class Named:
    """An unregistered person's proposal with its words, and the words just before it."""

    proposal: Proposal
    value: str
    before: str = ""
    label: str = ""
    """What editions write for it, where that is known."""
    form: NameForm | None = None


@dataclass(frozen=True, slots=True)
class Stranger:
    """One unregistered person: ``names`` as written, the fullest first; where they are named.

    ``base`` is what a label for them would begin with, for example "Social Worker", and ``label``
    the one that editions write. ``forms`` has each name with the key of a form that it is.
    """

    id: str
    names: tuple[str, ...]
    staff: bool
    base: str
    mentions: int
    documents: tuple[str, ...]
    proposals: tuple[str, ...] = field(repr=False, default=())
    label: str = ""
    forms: tuple[tuple[str, str], ...] = field(repr=False, default=())
    dismissed: bool = False
    may_be: tuple[str, ...] = ()
    """The labels of people with a fuller name who may be the same person."""


def is_stranger(proposal: Proposal) -> bool:
    """Whether a proposal names a person whom nobody registered and nobody decided to keep."""
    return (
        not proposal.entry
        and proposal.detector != "register"
        and not is_uncertain(proposal.label)
        and Category(proposal.category) in _PEOPLE
        and proposal.state is not ProposalState.REJECTED
    )


def strangers(
    found: Iterable[Named], salt: bytes, labeller: Labeller | None = None
) -> list[Stranger]:
    """The people among these mentions, those mentioned most first.

    Mentions that come without a label are given theirs by ``labeller``, file by file.
    """
    labeller = labeller or Labeller()
    groups: dict[str, list[Named]] = {}
    unlabelled: dict[str, list[Named]] = {}
    for one in found:
        if not LETTER_WORD.search(normal(one.value)):
            continue
        if one.label:
            groups.setdefault(one.label, []).append(one)
        else:
            unlabelled.setdefault(one.proposal.item, []).append(one)
    for named in unlabelled.values():
        mentions = [Mention(_form(one), one.proposal.label) for one in named]
        for one, label in zip(named, label_people(mentions, labeller), strict=True):
            groups.setdefault(label, []).append(one)
    made: dict[str, Stranger] = {}
    for label, members in sorted(groups.items()):
        person = _stranger(label, members, salt, labeller)
        if person.id in made:  # "Sam" of one label, and "Sam" of another
            person = replace(person, id=_id(salt, label))
        made[person.id] = person
    return sorted(made.values(), key=lambda one: (-one.mentions, one.names))


def _id(salt: bytes, key: str) -> str:
    return hmac.new(salt, b"stranger\0" + key.encode(), hashlib.sha256).hexdigest()[:24]


def _form(one: Named) -> NameForm:
    return one.form or name_form(one.value, one.before)


def _stranger(label: str, members: Sequence[Named], salt: bytes, labeller: Labeller) -> Stranger:
    forms = sorted({(_plain(one.value), _form(one).key) for one in members})
    names = sorted(
        {name for name, _ in forms},
        key=lambda name: (-name_form(name).fullness[0], "," in name, -len(name), name),
    )
    fullest = max((_form(one) for one in members), key=lambda form: (form.fullness, form))
    key = f"{' '.join(fullest.words)}|{fullest.sex if len(fullest.words) == 1 else ''}"
    base = without_number(label)
    return Stranger(
        id=_id(salt, key),
        names=tuple(names),
        base=base if _LABEL.fullmatch(base) else "Person",
        staff=any(one.proposal.category == Category.STAFF for one in members),
        mentions=len(members),
        documents=tuple(sorted({one.proposal.document for one in members})),
        proposals=tuple(one.proposal.id for one in members),
        label=label,
        forms=tuple(forms),
        dismissed=is_dismissed(labeller, label),
    )


def _plain(value: str) -> str:
    """A name on one line, without the possessive."""
    return re.sub(r"['’]s?$", "", " ".join(value.split()))  # noqa: RUF001 - a typed apostrophe


def next_label(register: Register, base: str) -> str:
    """A label that no entry has: "Adult 1", or the next number."""
    taken = {entry.label.casefold() for entry in register.entries}
    number = 1
    while f"{base} {number}".casefold() in taken:
        number += 1
    return f"{base} {number}"

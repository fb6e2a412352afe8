"""People whom nobody registered, over all documents of a case, and their way onto the register.

Adding one is a change of the register like any other: every document is then read against it
again. Under the label that they have already, that changes no edition.
"""

import json
from collections.abc import Sequence
from dataclasses import replace

from services.redaction.detectors.word_lists.nicknames import NICKNAMES
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.person_labels import forms_in, suggest_people
from services.redaction.domain.names.strangers import Named, Stranger, is_stranger, strangers
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
)
from services.redaction.domain.register.entries import EntryKind, Register, dump_register
from services.redaction.handlers.documents.case_files import open_text
from services.redaction.handlers.documents.labels import check_label, proposal_labels, reserving
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import (
    current_items,
    current_proposals,
)
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Actor, Vault


def case_strangers(
    case: str, *, units: UnitOfWorkFactory, vault: Vault, actor: Actor
) -> list[Stranger]:
    """Everybody who is named in the case's documents and is not on its register."""
    with units() as uow:
        record = uow.get(CaseRegister, case)
        found = _unregistered(case, uow)
    secrets = open_register(record, vault, actor)
    texts = [(text, marks) for item, marks in found if (text := open_text(item, vault, actor))]

    def gather(labeller: Labeller) -> list[Stranger]:
        named: list[Named] = []
        for text, proposals in texts:
            labels = proposal_labels(text, proposals, secrets.register, labeller)
            people = list(filter(is_stranger, proposals))
            forms = forms_in(text, [(one.start, one.end) for one in people], labeller)
            named += [
                Named(one, text[one.start : one.end], label=labels[one.id], form=form)
                for one, form in zip(people, forms, strict=True)
            ]
        may_be = suggest_people(labeller, NICKNAMES)
        return [
            replace(one, may_be=tuple(may_be.get(one.label, ())))
            for one in strangers(named, secrets.salt, labeller)
        ]

    return reserving(case, gather, units=units, vault=vault)


def _unregistered(case: str, uow: UnitOfWork) -> list[tuple[Item, list[Proposal]]]:
    """The files that name such a person, each with all that is not kept in it."""
    found = []
    for review in uow.find(Review, case=case, state=UNDER_REVIEW, order_by="number"):
        by_item: dict[str, list[Proposal]] = {}
        for proposal in current_proposals(review, uow):
            if proposal.state is not ProposalState.REJECTED:
                by_item.setdefault(proposal.item, []).append(proposal)
        found += [
            (item, by_item[item.id])
            for item in current_items(review, uow)
            if any(map(is_stranger, by_item.get(item.id, ())))
        ]
    return found


def with_names(register: Register, label: str, stranger: Stranger) -> str:
    """The register with a stranger's names on the person with this label, as JSON.

    Raises Invalid ``entry-missing``.
    """
    entry = register.entry(label)
    if entry is None or entry.kind is not EntryKind.PERSON:
        raise Invalid("entry-missing", "There is no such person on the register.")
    named = replace(entry, names=tuple(dict.fromkeys((*entry.names, *stranger.names))))
    entries = tuple(named if one is entry else one for one in register.entries)
    return dump_register(replace(register, entries=entries))


def with_stranger(
    register: Register, stranger: Stranger, *, label: str, role: str, names: Sequence[str]
) -> str:
    """The register with one more entry, as JSON to be checked and saved as usual.

    Raises Invalid ``stranger-names`` for no name at all, or one that is not theirs.
    """
    if not names or not set(names) <= set(stranger.names):
        raise Invalid("stranger-names", "Choose at least one of the names this person goes by.")
    check_label(label, register)
    raw = json.loads(dump_register(register))
    raw["entries"].append(
        {"label": label, "kind": "person", "role": role, "names": list(dict.fromkeys(names))}
    )
    return json.dumps(raw, ensure_ascii=False)


def stranger_of(found: Sequence[Stranger], wanted: str) -> Stranger:
    """The one with this id; raises Invalid ``stranger-missing``."""
    for one in found:
        if one.id == wanted:
            return one
    raise Invalid("stranger-missing", "This person is not waiting to be added to the register.")

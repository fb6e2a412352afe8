"""The case's labels for what nobody registered: kept sealed, and the same wherever they are shown.

A label is kept when it is first shown to anybody, so the workbench, a preview and every edition
agree, and two that are made side by side never give one label to two people.
"""

import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from services.redaction.detectors.base import detect
from services.redaction.detectors.registered.matcher import REGISTERED
from services.redaction.domain.marks.decisions import span_of
from services.redaction.domain.marks.groups import NAMED
from services.redaction.domain.names.labels import (
    EARLIER,
    EARLIER_READING,
    NO_LABEL,
    Labeller,
    has_name,
    note_earlier_names,
)
from services.redaction.domain.names.person_labels import in_use
from services.redaction.domain.recipients.policy import labelled
from services.redaction.domain.records import CaseRegister, Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_RESOLVER
from services.redaction.engine.detection.verifier_matches import with_disputed
from shared.domain.errors import Invalid
from shared.ports.retry import COMMIT_RACES, is_write_conflict, retry_transaction
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Vault

LABELS = "redaction-labels"
REMOVED = "Removed"
"""The neutral label. It stands for no one person or place, so it is never renamed in the case."""
_SPELLINGS_NOTED = EARLIER
"""A stored key without a name. It shows that earlier spellings, if any, are noted beside it."""
_READINGS_NOTED = EARLIER_READING
"""The same for the names that earlier releases parsed."""
_FIND_REGISTERED = with_disputed(partial(detect, detectors=(REGISTERED,)))


def check_label(label: str, register: Register) -> None:
    """Raise Invalid ``label-identifies`` if a typed label holds a value of the register."""
    found = () if register.entry(label) else _FIND_REGISTERED(label, register)
    if any(span.detector == REGISTERED.name for span in found):
        raise Invalid(
            "label-identifies",
            "This label includes a name or detail from the register, and recipients would read it. "
            "Use a role, for example Neighbour 1.",
        )


def has_case_label(mark: Proposal, register: Register) -> bool:
    """Whether a mark names a person or place whose label the case keeps, not the register."""
    return (
        mark.category in NAMED
        and mark.label != REMOVED
        and mark.detector not in {REGISTERED.name, BY_RESOLVER}
        and not register.entry(mark.entry)
    )


def rename_candidates(mark: Proposal, register: Register, labeller: Labeller) -> Proposal:
    """A mark whose candidates have the labels that they were given since."""
    now = (one if register.entry(one) else in_use(labeller, one) for one in mark.candidates)
    return replace(mark, candidates=tuple(dict.fromkeys(now)))


def open_labels(record: CaseRegister, vault: Vault) -> Labeller:
    """The labels that the case has handed out."""
    return Labeller(open_assigned(record, vault))


def open_assigned(record: CaseRegister, vault: Vault) -> dict[str, str]:
    """Their ``Labeller.assigned``."""
    if not record.sealed_labels:
        return {}
    stored = dict(json.loads(vault.open_value(record.id, LABELS, record.sealed_labels)))
    if stored.pop(_SPELLINGS_NOTED, None) is None:  # a release up to 0.5.0 spelt every name
        stored |= {_name_spelling(key): NO_LABEL for key in stored if has_name(key)}
    if stored.pop(_READINGS_NOTED, None) is None:  # a release up to 0.6.0 parsed every name
        stored |= note_earlier_names(stored)
    return stored


def _name_spelling(key: str) -> str:
    """Return the key by which a labeller knows that an earlier release stored this key's name."""
    return EARLIER + key.split("|")[1]


def open_successors(record: CaseRegister, vault: Vault) -> Labeller:
    """Only which labels gave way to which, for ``in_use``. That seldom changes."""
    return Labeller(
        {key: one for key, one in open_assigned(record, vault).items() if key[:2] == ">|"}
    )


def with_labels(record: CaseRegister, labeller: Labeller, vault: Vault) -> CaseRegister:
    """The record with these labels, to be saved."""
    stored = {key: label for key, label in labeller.assigned.items() if not key.startswith(EARLIER)}
    # A name that the case has forgotten must not last as a spelling or a reading.
    spellings = {_name_spelling(key) for key in stored if has_name(key)} & labeller.assigned.keys()
    readings = note_earlier_names(stored).keys() & labeller.assigned.keys()
    stored |= dict.fromkeys([*spellings, *readings, _SPELLINGS_NOTED, _READINGS_NOTED], NO_LABEL)
    text = json.dumps(stored, sort_keys=True, ensure_ascii=False)
    record = _count_change(record, labeller, vault)
    return replace(record, sealed_labels=vault.seal_value(record.id, LABELS, text.encode()))


def _count_change(record: CaseRegister, labeller: Labeller, vault: Vault) -> CaseRegister:
    """Return the record with a new ``labels_version``, if a copy may have a label that changed."""
    if not may_change_copies(open_assigned(record, vault), labeller.assigned):
        return record
    return replace(record, labels_version=(record.labels_version or 0) + 1)


def may_change_copies(before: Mapping[str, str], after: Mapping[str, str]) -> bool:
    """Return whether a name has another label. A first label for a new name changes no copy."""
    lost = before.items() - after.items()
    added = after.keys() - before.keys()
    has_changed_label = any(not key.startswith(EARLIER) for key, _ in lost)
    has_new_successor = any(key.startswith(">|") for key in added)
    has_parted_name = any(key.startswith("=") for key in added)
    return has_changed_label or has_new_successor or has_parted_name


def reserving[T](
    case: str, use: Callable[[Labeller], T], *, units: UnitOfWorkFactory, vault: Vault
) -> T:
    """What ``use`` makes with the case's labels; those that it needed anew are kept first.

    Raises Conflict when others kept changing them meanwhile.
    """

    def attempt() -> T:
        with units() as uow:
            record = uow.get(CaseRegister, case)
        labeller = open_labels(record, vault)
        before = dict(labeller.assigned)
        made = use(labeller)
        if labeller.assigned != before:
            changed = with_labels(record, labeller, vault)
            with units() as uow:
                uow.save(changed)
                uow.commit()
        return made

    return retry_transaction(attempt, races=COMMIT_RACES, is_race=is_write_conflict)


def proposal_labels(
    text: str, proposals: Sequence[Proposal], register: Register, labeller: Labeller
) -> dict[str, str]:
    """By id, the label that editions write for each proposal of one file, once it is taken out."""
    ordered = sorted(proposals, key=lambda one: (one.start, one.end))
    out = [one for one in ordered if one.state is not ProposalState.REJECTED]
    labels = _labels(text, out, register, labeller)
    if len(out) == len(ordered):
        return labels
    # What is kept uses up no number.
    known = set(labeller.assigned.values())
    would = _labels(text, ordered, register, Labeller(labeller.assigned))
    return {p.id: would[p.id] if would[p.id] in known else p.label for p in ordered} | labels


def _labels(
    text: str, proposals: Sequence[Proposal], register: Register, labeller: Labeller
) -> dict[str, str]:
    spans = labelled(text, [span_of(one) for one in proposals], register, labeller)
    return {one.id: span.label for one, span in zip(proposals, spans, strict=True)}

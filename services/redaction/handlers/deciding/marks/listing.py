"""A document's proposals as the workbench's marks and groups.

Labelling and grouping thousands takes a second, and most decisions change neither. So both are kept
in memory under all that they depend on, and only the states are read each time.
"""

from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from services.redaction.cache import MINUTE, Cache
from services.redaction.detectors.word_lists.nicknames import NICKNAMES
from services.redaction.domain.copies.boxes import is_handwritten
from services.redaction.domain.dates.birth_dates import QUESTIONS, is_confirmed
from services.redaction.domain.marks.decisions import in_doubt
from services.redaction.domain.marks.groups import NAMED, Group, grouped
from services.redaction.domain.marks.term_records import FOR_CASE
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.names.person_labels import in_use, list_labelled, suggest_people
from services.redaction.domain.records import CaseRegister, Proposal, ProposalState, Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import BY_HAND, BY_RESOLVER, BY_SENDER
from services.redaction.engine.copies.kept_values import select_registered
from services.redaction.handlers.documents.labels import (
    has_case_label,
    open_labels,
    proposal_labels,
    rename_candidates,
    reserving,
)
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.reading.open_files import OpenFile
from services.redaction.handlers.rules.case_rules import list_kept_marks
from services.redaction.handlers.rules.found_names import describe_origins
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

Json = dict[str, Any]
_MARKS_KEPT = 40_000
_DECIDED = (ProposalState.ACCEPTED, ProposalState.REJECTED)


@dataclass(frozen=True, slots=True)
class _Layout:
    """Marks without their states, and the register's record that holds their labels."""

    marks: list[Json]
    groups: list[Json]
    labels: list[str]
    strangers: list[str]
    record: CaseRegister
    inputs: Hashable


class Marks:
    """Makes the marks of documents."""

    def __init__(self, units: UnitOfWorkFactory, vault: Vault, clock: Clock) -> None:
        self._units, self._vault = units, vault
        self._layouts: Cache[_Layout] = Cache(
            clock, 15 * MINUTE, _MARKS_KEPT, lambda one: len(one.marks) + 1
        )

    def of(
        self,
        review: Review,
        record: CaseRegister,
        register: Register,
        files: Mapping[str, OpenFile],
        person: str,
    ) -> tuple[Json, CaseRegister]:
        """``marks``, ``groups`` and ``labels``; and the record, newer if labels were handed out."""
        items = tuple(files)
        with self._units() as uow:
            decided = uow.tally(Proposal, ("id", "state", "decided_by"), item=items, state=_DECIDED)
            inputs = _inputs(review, items, uow)
            _, waiting = list_kept_marks(review, uow, self._vault)
        known = (inputs, record.revision)
        layout = self._layouts.get(known, lambda: self._lay_out(review, record, register, files))
        if (layout.inputs, layout.record.revision) != known:  # changed while it was made
            self._layouts.forget(known)
            self._layouts.get((layout.inputs, layout.record.revision), lambda: layout)
        states = {key: {"state": state, "mine": by == person} for key, state, by in decided}
        undecided = {"state": ProposalState.OPEN, "mine": False}
        for key, _, by in decided:
            if by == FOR_CASE:
                states[key]["by_case"] = True
        for key in waiting:
            states[key] = states.get(key, undecided) | {"keep_waits": True}
        marks = [mark | states.get(mark["id"], undecided) for mark in layout.marks]
        known_as = {"labels": layout.labels, "strangers": layout.strangers}
        return {"marks": marks, "groups": layout.groups, **known_as}, layout.record

    def _lay_out(
        self,
        review: Review,
        record: CaseRegister,
        register: Register,
        files: Mapping[str, OpenFile],
    ) -> _Layout:
        with self._units() as uow:
            found = {item: uow.find(Proposal, item=item, order_by="start") for item in files}
            inputs = _inputs(review, tuple(files), uow)
            given = uow.tally(Proposal, ("label",), case=record.id, detector=BY_HAND)
            origins = describe_origins(
                (one for item in files for one in found[item]),
                partial(name_documents, record.id, uow),
                uow,
            )
        labels, labeller = reserving(
            record.id,
            lambda labeller: (_labels(found, files, register, labeller), labeller),
            units=self._units,
            vault=self._vault,
        )
        with self._units() as uow:
            now = uow.get(CaseRegister, record.id)
        same = open_labels(now, self._vault).assigned == labeller.assigned
        every = [(one, files[item]) for item in files for one in found[item]]
        worded = ((p, file.reading.text[p.start : p.end], labels[p.id]) for p, file in every)
        known = {label for (label,) in given}.union(labeller.assigned.values())
        registered = {entry.label for entry in register.entries}
        may_be = suggest_people(labeller, NICKNAMES)
        may_be = {label: may_be[label] for label in may_be.keys() - registered}
        marks = {one.id: _mark(one, labels[one.id], file, register, may_be) for one, file in every}
        for one in (one for one, _ in every if one.candidates):
            marks[one.id]["candidates"] = rename_candidates(one, register, labeller).candidates
        for key, origin in origins.items():
            marks[key]["found_in"] = origin
        for item, file in files.items():
            for key in select_registered(file.reading.text, found[item], register):
                marks[key]["registered"] = True
        return _Layout(
            marks=list(marks.values()),
            groups=[_group(one) for one in grouped(worded, may_be)],
            labels=sorted(registered | {in_use(labeller, label) for label in known}),
            strangers=sorted(list_labelled(labeller).keys() - registered),
            record=now if same and now.version == record.version else record,
            inputs=inputs,
        )


def _inputs(review: Review, items: tuple[str, ...], uow: UnitOfWork) -> Hashable:
    """What a layout depends on beside the register: a kept name uses up no label."""
    chosen = uow.tally(Proposal, ("id", "label"), item=items, detector=BY_HAND)
    kept = uow.tally(
        Proposal, ("id",), item=items, state=ProposalState.REJECTED, entry="", category=tuple(NAMED)
    )
    whose = uow.tally(Proposal, ("id", "label"), item=items, detector=("register", BY_RESOLVER))
    asked = uow.tally(Proposal, ("id", "label"), item=items, label=tuple(QUESTIONS))
    return review.id, review.revision, *map(frozenset, (chosen, kept, whose, asked))


def _labels(
    found: Mapping[str, Sequence[Proposal]],
    files: Mapping[str, OpenFile],
    register: Register,
    labeller: Labeller,
) -> dict[str, str]:
    labels: dict[str, str] = {}
    for item, proposals in found.items():
        labels |= proposal_labels(files[item].reading.text, proposals, register, labeller)
    return labels


def _mark(
    proposal: Proposal,
    label: str,
    file: OpenFile,
    register: Register,
    may_be: Mapping[str, Mapping[str, str]],
) -> Json:
    mark: Json = {
        "id": proposal.id,
        "item": file.item.id,
        "page": file.pagination.number_at(proposal.start),
        "start": proposal.start,
        "end": proposal.end,
        "category": proposal.category,
        "label": label,
        "doubt": in_doubt(proposal) or label in may_be,
        "case_label": has_case_label(proposal, register),
    }
    if proposal.detector in {BY_HAND, BY_SENDER}:
        mark["added_by"] = proposal.detector
    if is_handwritten(proposal, file.reading):
        mark["handwritten"] = True
    if proposal.label in QUESTIONS:
        mark |= {"may_be_birth": True, "is_birth": is_confirmed(proposal.label)}
    if label in may_be:
        mark["may_be"] = [{"label": other, "name": name} for other, name in may_be[label].items()]
    return mark


def _group(group: Group) -> Json:
    values = [{"id": one.id, "text": one.text, "marks": one.marks} for one in group.values.values()]
    said = {"id": group.id, "label": group.label, "kind": group.kind, "doubt": group.doubt}
    return {**said, "values": values}

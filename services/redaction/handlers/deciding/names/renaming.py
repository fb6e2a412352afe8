"""Giving an unregistered person or place another label in the whole case, and undoing that.

Editions that would read otherwise are withdrawn and wait for the approver; the rest stay.
"""

import json
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from services.redaction.domain.copies.boxes import get_label
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.names import person_labels
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    Item,
    Proposal,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.deciding.names.label_changes import (
    LabelChange,
    LabelsAhead,
    put_in_force,
)
from services.redaction.handlers.deciding.names.relabelling import log_relabelling
from services.redaction.handlers.deciding.undo_log import Image
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.labels import open_labels, proposal_labels
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.reading.open_files import OpenFile
from services.redaction.handlers.rules.copies.closing import Closings
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

UNDO_KIND = "Labels"
_UNDO = "redaction-labels-undo"
_LABEL_WITHDRAWS = "label-withdraws"


@dataclass(frozen=True, slots=True)
class Renamed:
    """What the log is to say of a change of labels. ``record`` is as it was before."""

    record: CaseRegister
    person: str
    withdrawn: int

    def log(self, vault: Vault) -> None:
        """Put it on the log, which has no undo."""
        facts: dict[str, str | int] = {"by": self.person, "withdrawn": self.withdrawn}
        log_relabelling(self.record, "label-changed", facts, vault)


def ask_then_log(
    change: Mapping[str, Any], closings: Closings, unlogged: Sequence[Renamed], vault: Vault
) -> None:
    """Ask about all that a whole change closes, if it wants that. Then log the labels it changed.

    Raises WouldWithdraw, whose code tells programs whether a new label is the cause.
    """
    if change.get("ask_first"):
        is_for_label = change["op"] != "undo" and any(renamed.withdrawn for renamed in unlogged)
        code = _LABEL_WITHDRAWS if is_for_label else "change-withdraws"
        closings.refuse_any(change.get("shown_copies", ""), code)
    for renamed in unlogged:
        renamed.log(vault)


@dataclass(frozen=True, slots=True)
class Renaming:
    """One officer's change to the labels of a case, inside one transaction."""

    record: CaseRegister
    register: Register
    person: str
    open: Callable[[Item], OpenFile]
    uow: UnitOfWork
    vault: Vault
    ahead: LabelsAhead | None = None
    unlogged: list[Renamed] | None = None
    """If given, changes are put here for ``ask_then_log``, and are not logged at once."""

    def rename(
        self, marks: Sequence[Proposal], label: str, was: str, *, ask: bool = False
    ) -> list[Image]:
        """Give ``label`` to all that share a label with these marks; return the undo entries.

        Raises Conflict ``labels-changed`` unless one is labelled ``was`` (if given), with ``ask``
        Conflict ``label-withdraws`` in place of withdrawing, and Invalid ``label-given-up``.
        """
        before = open_labels(self.record, self.vault)
        shown: dict[str, str] = {}
        for item in self.uow.find(Item, id=tuple({one.item for one in marks})):
            shown |= self._read_labels(item, before, self.uow)
            text = self.open(item).reading.text
            for mark in marks:
                if mark.item == item.id and mark.category not in PEOPLE:
                    # A place is looked up under its mark's label, which is about to be the new one.
                    name = before.normal(text[mark.start : mark.end])
                    before.keep(f"{label}|{name}", shown[mark.id])
        old = {shown[one.id] for one in marks}
        if was and old.isdisjoint({was, label}):
            raise Conflict(
                "labels-changed", "Somebody has just changed this label. Check it again."
            )
        if person_labels.in_use(before, label) not in {label, *old}:
            raise Invalid(
                "label-given-up", "This label was used for somebody else. Choose another."
            )
        after = Labeller(before.assigned)
        for one in sorted(old - {label}):
            person_labels.join(after, one, label)
        entries = self._save(before, after, ask=ask)
        if entries:
            for mark in self.uow.find(Proposal, id=tuple(one.id for one in marks)):
                self.uow.save(replace(mark, label=label, entry=mark.entry and label))
        return entries

    def alter(
        self, before: Labeller, change: Callable[[Labeller], object], *, ask: bool = False
    ) -> list[Image]:
        """Make any change to the case's labels; return the undo entries. Raises as ``rename``."""
        after = Labeller(before.assigned)
        after.avoid(entry.label for entry in self.register.entries)
        change(after)
        return self._save(before, after, ask=ask)

    def undo(self, entry: Image) -> list[Image]:
        """Take a renaming back; return the entries that redo it. Raises Conflict."""
        sealed = bytes.fromhex(entry["sealed"])
        before = open_labels(self.record, self.vault)
        assigned = dict(before.assigned)
        for key, was, now in json.loads(self.vault.open_value(self.record.id, _UNDO, sealed)):
            if assigned.pop(key, "") != now:
                raise Conflict(
                    "changed-since",
                    "Nothing was undone, because the label was changed since. Look at it again.",
                )
            if was:
                assigned[key] = was
        return self._save(before, Labeller(assigned))

    def _save(self, before: Labeller, after: Labeller, *, ask: bool = False) -> list[Image]:
        case, uow, vault = self.record.id, self.uow, self.vault
        keys = sorted({key for key, _ in before.assigned.items() ^ after.assigned.items()})
        changes = [(k, before.assigned.get(k, ""), after.assigned.get(k, "")) for k in keys]
        if not changes:
            return []
        closings = Closings(case, uow)
        change = LabelChange(self.record, after, partial(self._find_affected, before, after))
        put_in_force(change, uow, vault, self.ahead)
        if ask:
            closings.refuse_any(code=_LABEL_WITHDRAWS)
        renamed = Renamed(self.record, self.person, len(closings.list_ids()))
        if self.unlogged is None:
            renamed.log(vault)
        else:
            self.unlogged.append(renamed)
        sealed = vault.seal_value(case, _UNDO, json.dumps(changes).encode())  # the keys hold names
        return [{"kind": UNDO_KIND, "id": case, "sealed": sealed.hex()}]

    def _find_affected(
        self, before: Labeller, after: Labeller, documents: Collection[str], uow: UnitOfWork
    ) -> set[str]:
        """Return those of the documents in which some label differs; none that was destroyed."""
        shared = uow.tally(Edition, ("item",), document=sorted(documents), state=LIVE)
        items = set(uow.find(Item, id=[item for (item,) in shared]))
        for review in uow.find(Review, id=sorted(documents), state=ReviewState.SUBMITTED):
            items.update(current_items(review, uow))

        affected = set()
        for item in items:
            if item.state != "read":
                continue
            with ignore_destroyed_key():
                was = self._read_labels(item, Labeller(before.assigned), uow)
                now = self._read_labels(item, Labeller(after.assigned), uow)
                if was != now:
                    affected.add(item.document)
        return affected

    def _read_labels(self, item: Item, labeller: Labeller, uow: UnitOfWork) -> dict[str, str]:
        found = uow.find(Proposal, item=item.id)
        labels = proposal_labels(self.open(item).reading.text, found, self.register, labeller)
        boxes = uow.find(Region, item=item.id)
        return labels | {box.id: get_label(box, labeller) for box in boxes}

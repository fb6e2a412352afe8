"""Which editions a change of proposals, register or labels would write otherwise."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from services.redaction.domain.boxes import get_label
from services.redaction.domain.decisions import accepted_spans
from services.redaction.domain.labels import Labeller
from services.redaction.domain.passages import (
    Passage,
    concerns,
    is_everything,
    with_withheld,
    withheld_in,
)
from services.redaction.domain.policy import replacements
from services.redaction.domain.records import Edition, Item, Proposal, Region
from services.redaction.domain.register import Register
from services.redaction.domain.spans import Span
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.withdrawals import LIVE
from shared.domain.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Actor, Vault
from shared.sealed.sealed_text import ignore_destroyed_key


@dataclass(frozen=True, slots=True)
class SharedFile:
    """A file with the editions of it that were made or are being made, and what shaped them."""

    item: Item
    editions: Sequence[Edition]
    proposals: Sequence[Proposal]
    passages: Sequence[Passage]
    boxes: Sequence[Region] = ()

    def written_otherwise(
        self,
        text: str,
        register: Register,
        labels: Labeller,
        *,
        spans: Sequence[Span] | None = None,
        new_labels: Labeller | None = None,
    ) -> Iterator[Edition]:
        """The editions whose text is another with these ``spans`` out, or with ``new_labels``."""
        taken = accepted_spans(self.proposals)
        if spans == taken and new_labels is None:
            return
        relabelled = any(
            get_label(box, labels) != get_label(box, new_labels or labels) for box in self.boxes
        )
        for edition in self.editions:
            audience = Audience.parse(edition.audience)
            theirs = [
                one
                for one in self.passages
                if (one.whole or one.item == self.item.id) and concerns(one, audience)
            ]
            withheld = withheld_in(self.item.id, theirs, audience, {self.item.id: text})
            if is_everything(withheld):
                continue
            labeller = Labeller(labels.assigned)
            before = replacements(text, taken, audience, register, labeller)
            if new_labels:
                labeller = Labeller(new_labels.assigned)
            after = replacements(
                text, taken if spans is None else spans, audience, register, labeller
            )
            was, now = (with_withheld(text, made, withheld) for made in (before, after))
            if relabelled or was != now:
                yield edition


def shared_files(uow: UnitOfWork, **where: Any) -> list[SharedFile]:
    """The files of a ``case`` or of a ``document`` that have editions."""
    by_item: dict[str, list[Edition]] = {}
    for edition in uow.find(Edition, state=LIVE, order_by="approved_at", **where):
        by_item.setdefault(edition.item, []).append(edition)
    return [
        SharedFile(
            item,
            by_item[item.id],
            uow.find(Proposal, item=item.id),
            uow.find(Passage, document=item.document, version=item.version),
            uow.find(Region, item=item.id),
        )
        for item in (uow.get(Item, key) for key in by_item)
    ]


def labelled_otherwise(
    files: Iterable[SharedFile],
    register: Register,
    before: Labeller,
    after: Labeller,
    vault: Vault,
    actor: Actor,
) -> list[Edition]:
    """The editions that would write another label for somebody; each file's opening is logged."""
    if before.assigned == after.assigned:
        return []
    found: list[Edition] = []
    for file in files:
        with ignore_destroyed_key():
            text = open_reading(file.item, vault, actor).text
            found += file.written_otherwise(text, register, before, new_labels=after)
    return found

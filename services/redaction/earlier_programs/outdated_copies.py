"""Earlier ways to find and withdraw the copies that a change has outdated."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial
from typing import Any

from services.redaction.domain.copies.boxes import get_label
from services.redaction.domain.marks.decisions import accepted_spans
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.recipients.policy import (
    PACK_READERS,
    TABLE,
    Treatment,
    may_stay,
    outdates_dates,
    reads_as_written,
    replacements,
)
from services.redaction.domain.records import (
    Edition,
    EditionState,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.register.entries import (
    Register,
)
from services.redaction.domain.spans import Category, Span
from services.redaction.domain.withholding.withheld import (
    Passage,
    concerns,
    is_everything,
    with_withheld,
    withheld_in,
)
from services.redaction.handlers.documents.copies.withdrawals import (
    LIVE,
    SHOWS_LESS,
    _relabel_boxes,
    announce_submitted,
    withdraw_edition,
)
from services.redaction.handlers.documents.recipients.record_dates import apply_to_file
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.rules.case_table.case_terms import CaseTerms
from services.redaction.handlers.rules.case_table.word_rules import load_decisions
from services.redaction.handlers.rules.reconciling import compare_copies
from shared.domain.copies.audience import Audience, AudienceKind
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


def showing_more(
    case: str, before: Register, after: Register, uow: UnitOfWork, *, gone_too: bool = True
) -> list[Edition]:
    """The proved editions that show by one register what the other hides from their audience.

    That is what is no longer kept for it (``gone_too``: also of entries that are no more), and
    dates that are written coarser or counted from another day. With ``gone_too`` it is also a box
    whose label is no longer that person's.
    """

    @cache
    def hidden(audience: str) -> list[str]:
        lost = no_longer_kept(before, after, Audience.parse(audience))
        return sorted(label for label in lost if gone_too or after.entry(label))

    found = []
    relabelled = {box.item for box in _relabel_boxes(case, before, after, uow) if gone_too}
    for edition in uow.find(Edition, case=case, state=EditionState.PROVED):
        labels = hidden(edition.audience)
        too_exact = _list_too_exact(edition, before, after, uow)
        out = (ProposalState.ACCEPTED, ProposalState.OPEN)
        taken = partial(uow.count, Proposal, item=edition.item, state=out)
        if (
            edition.item in relabelled
            or (labels and taken(entry=labels))
            or (labels and uow.count(Region, item=edition.item, entry=labels))
            or (too_exact and taken(category=too_exact))
        ):
            found.append(edition)
    return found


def _list_too_exact(
    edition: Edition, before: Register, after: Register, uow: UnitOfWork
) -> list[str]:
    """Return the categories, of dates and ages, that an edition must not write as it did before."""
    reader = Audience.parse(edition.audience)
    if reader.kind in {AudienceKind.FAMILY, *PACK_READERS}:
        item = uow.get(Item, edition.item)
        before = apply_to_file(before, item, uow)
        after = apply_to_file(after, item, uow)
    if not outdates_dates(before, after, reader):
        return []
    if reads_as_written(reader, before) and TABLE[Category.AGE, reader.kind] is not Treatment.KEEP:
        # Their ages become bands together with their dates.
        return [str(Category.DATE), str(Category.AGE)]
    return [str(Category.DATE)]


def withdraw_outdated(case: str, before: Register, after: Register, uow: UnitOfWork) -> None:
    """Withdraw the editions that show their audience what the register now hides from it.

    Those that show less than they now might stay until the approver has them replaced, who is told
    where a relative is to read a child's name. An edition that is still to be built is stopped
    there, because the register changed.
    """
    withdrawn = showing_more(case, before, after, uow)
    for box in _relabel_boxes(case, before, after, uow):
        uow.save(box)
    gone = {edition.id for edition in withdrawn}
    behind = [
        one for one in showing_more(case, after, before, uow, gone_too=False) if one.id not in gone
    ]
    for edition in behind:
        uow.save(replace(edition, reason=SHOWS_LESS))
    named = {str(one) for entry in after.entries for one in entry.name_for}
    withdraw_for_approval(withdrawn, uow, {one.document for one in behind if one.audience in named})


def withdraw_for_approval(
    editions: Sequence[Edition], uow: UnitOfWork, also: Collection[str] = ()
) -> None:
    """Withdraw editions; their documents, and the documents ``also``, wait for the approver."""
    for edition in editions:
        withdraw_edition(edition, "register-changed", uow)
    for document in sorted({*also, *(edition.document for edition in editions)}):
        review = uow.get(Review, document)
        if review.state is ReviewState.SUBMITTED:
            announce_submitted(review, uow)


def withdraw_unasked(before: CaseTerms, uow: UnitOfWork) -> None:
    """Withdraw relatives' copies with a Keep that an agreement covered ``before``, and not now.

    The agreement spared the second reader their question about it.
    """
    now, items = load_decisions(before.record.id, uow), set[str]()
    for term in filter(before.decisions.is_agreed_keep, before.terms.list_all()):
        if not now.is_agreed_keep(term):
            items.update(one.key.item for one in term.marks if one.state is ProposalState.REJECTED)
        unread = {*before.decisions.list_read_sentences(term)} - {*now.list_read_sentences(term)}
        items.update(item.id for key, (item, *_) in before.list_sentences(term) if key in unread)
    live = uow.find(Edition, item=tuple(items), state=LIVE)
    withdraw_for_approval(
        [one for one in live if one.audience.startswith(AudienceKind.FAMILY)], uow
    )


def close_copies(
    documents: Collection[str],
    changed: Sequence[Proposal],
    uow: UnitOfWork,
    open_register: Callable[[], Register],  # noqa: ARG001 - only new decisions are compared
) -> None:
    """Withdraw these documents' copies that show what was hidden since their approval."""
    every = {*documents, *(mark.document for mark in changed)}
    for (case,) in uow.tally(Review, ("case",), id=sorted(every)):
        compare_copies(case, every, uow)


def no_longer_kept(before: Register, after: Register, audience: Audience) -> set[str]:
    """The labels of entries of which something might stay for this audience, and now must not.

    An entry that is gone is among them: it may come back without being kept for anybody.
    """
    lost = set()
    for entry in before.entries:
        for category in (Category.PERSON, Category.ADDRESS):
            if may_stay(entry, category, audience):
                now = after.entry(entry.label)
                if now is None or not may_stay(now, category, audience):
                    lost.add(entry.label)
    return lost

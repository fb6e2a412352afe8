"""Withdraws the copies that show what is hidden by now."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import datetime
from functools import cache

from services.redaction.domain import person_labels
from services.redaction.domain.decisions import span_of
from services.redaction.domain.labels import Labeller
from services.redaction.domain.person_labels import in_use
from services.redaction.domain.pictures import PICTURE
from services.redaction.domain.policy import Treatment, treatment
from services.redaction.domain.records import (
    CaseRegister,
    Edition,
    EditionState,
    Item,
    Proposal,
    ProposalState,
    Region,
    Review,
    ReviewState,
)
from services.redaction.domain.register import Register
from services.redaction.domain.spans import BY_HAND
from services.redaction.handlers.documents.by_document import find_proposals
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.decision_hashes import is_as_approved
from services.redaction.handlers.documents.labels import REMOVED, open_labels, with_labels
from services.redaction.handlers.documents.outdated import labelled_otherwise, shared_files
from services.redaction.handlers.documents.reviews import name_documents
from services.redaction.handlers.documents.withdrawals import (
    LIVE,
    withdraw_edition,
    withdraw_for_approval,
)
from services.redaction.handlers.rules.case_rules import CaseRules
from shared.domain.audience import Audience, name_audiences
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def close_copies(
    documents: Collection[str],
    changed: Collection[Proposal],
    uow: UnitOfWork,
    open_register: Callable[[], Register],
) -> None:
    """Withdraw the documents' copies from whose recipient more was hidden since their approval.

    ``changed`` are the marks that have just followed the case, whatever time they bear.
    """
    editions, outdated = uow.find(Edition, document=tuple(documents), state=LIVE), []
    ids = {one.id for one in changed}

    @cache
    def list_times(item: str) -> tuple[list[datetime], list[datetime]]:
        out = ProposalState.ACCEPTED
        marks = uow.tally(Proposal, ("decided_at", "decided_by"), item=item, state=out)
        return [at for at, by in marks if at and by], [
            one.drawn_at for one in uow.find(Region, item=item)
        ]

    def hides(mark: Proposal, edition: Edition) -> bool:
        is_new = mark.decided_by and mark.decided_at and mark.decided_at >= edition.approved_at
        if mark.state is not ProposalState.ACCEPTED or not (is_new or mark.id in ids):
            return False
        reader = Audience.parse(edition.audience)
        return treatment(span_of(mark), reader, open_register()) is not Treatment.KEEP

    followed, covered = (
        {one.item for one in changed},
        {one.item for one in changed if one.category == PICTURE},
    )
    for one in editions:
        marked, boxed = (any(at >= one.approved_at for at in its) for its in list_times(one.item))
        if not (marked or boxed or one.item in followed) or is_as_approved(one, uow):
            continue
        marks = find_proposals(uow.get(Item, one.item), uow)
        if one.state is EditionState.APPROVED:  # building would stop it, and open its document
            outdated += [one] * uow.count(Review, id=one.document, state=ReviewState.SUBMITTED)
        elif boxed or one.item in covered or any(hides(mark, one) for mark in marks):
            outdated.append(one)
    for one in outdated:
        withdraw_edition(one, "replaced", uow)
    withdraw_for_approval((), uow, {one.document for one in outdated})


def replace_telling_labels(rules: CaseRules, uow: UnitOfWork, vault: Vault) -> None:
    """Give a neutral label to whoever has a typed one that holds what is hidden by now.

    The copies that write it are withdrawn.
    """
    record = uow.get(CaseRegister, rules.case)
    before = open_labels(record, vault)
    typed = {one for key, one in before.assigned.items() if key.startswith(">|")}
    given = uow.tally(Proposal, ("label",), case=rules.case, detector=BY_HAND)
    typed |= {
        in_use(before, one) for (one,) in given | uow.tally(Region, ("label",), case=rules.case)
    }
    typed -= {REMOVED, "Withheld"}
    telling = [
        one for one in sorted(typed) if rules.is_telling(one) and not rules.register.entry(one)
    ]
    if not telling:
        return
    after = Labeller(before.assigned)
    after.avoid(one.label for one in rules.register.entries)
    for label in telling:
        person_labels.join(after, label, after.unused("Name"))
    files = shared_files(uow, case=rules.case)
    withdraw_for_approval(
        labelled_otherwise(files, rules.register, before, after, vault, SEARCHER), uow
    )
    uow.save(with_labels(record, after, vault))


class WouldWithdraw(Conflict):
    """A change was not made, because its officer wanted to hear first of these ``copies``."""

    def __init__(self, copies: Mapping[str, Sequence[str]]) -> None:
        said = "This withdraws these copies until the second reader approves them again"
        super().__init__("change-withdraws", f"{said}: {name_copies(copies)}.")
        self.copies = copies


class Closings:
    """Which copies of a case a transaction withdraws from now on."""

    def __init__(self, case: str, uow: UnitOfWork) -> None:
        self._case, self._uow = case, uow
        self._before = self._list_withdrawn()

    def _list_withdrawn(self) -> set[str]:
        found = self._uow.tally(Edition, ("id",), case=self._case, state=EditionState.WITHDRAWN)
        return {key for (key,) in found}

    def list_ids(self) -> tuple[str, ...]:
        """Those so far."""
        return tuple(sorted(self._list_withdrawn() - self._before))

    def refuse_any(self) -> None:
        """Raise WouldWithdraw if there are any, so that the change is undone."""
        if closed := self.list_ids():
            raise WouldWithdraw(list_copies(self._case, closed, self._uow))


def list_copies(case: str, editions: Sequence[str], uow: UnitOfWork) -> dict[str, list[str]]:
    """The audiences of these editions, by what their document is called."""
    names, readers = name_documents(case, uow), defaultdict(list)
    for document, audience in sorted(uow.tally(Edition, ("document", "audience"), id=editions)):
        readers[names[document]].append(audience)
    return readers


def name_copies(copies: Mapping[str, Sequence[str]]) -> str:
    """Such a list in words: "H-01 Health return (Father A)"."""
    return "; ".join(f"{name} ({name_audiences(its)})" for name, its in sorted(copies.items()))


def announce_closed(case: str, count: int, uow: UnitOfWork) -> None:
    """Have the manager told of copies that were withdrawn without anybody seeing it beforehand."""
    uow.emit("copies.closed", case=case, aggregate=f"{case}.copies", body={"copies": count})

"""When the register changes: every document of the case is searched once more.

What people decided stays; what is new is proposed, and editions that show it are withdrawn.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from services.redaction.domain.decisions import carry_forward
from services.redaction.domain.records import (
    UNDER_REVIEW,
    CaseRegister,
    Item,
    Proposal,
    ProposalState,
    Review,
    ReviewState,
)
from services.redaction.domain.spans import Detect
from services.redaction.handlers.readings import READER, ReadItem, propose
from services.redaction.handlers.registers import CaseSecrets, open_register
from services.redaction.handlers.reviews import (
    current_proposals,
    open_reading,
)
from services.redaction.handlers.withdrawals import announce_submitted, withdraw_editions
from shared.contracts.envelope import Event
from shared.domain.errors import Corrupt, Invalid, Unavailable
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault

_PASSING = "plug-in-failed"  # a model's own error: it may have been out of memory, or away


def read_again(event: Event, *, units: UnitOfWorkFactory, vault: Vault, detect: Detect) -> None:
    """Read every document of the case against the newest register again.

    Each is read first and then changed in a transaction of its own, so that nobody waits meanwhile;
    an attempt that is made again goes on with those that are left. Where a plug-in failed, the file
    is held back and the document is among them: Unavailable ``plug-in-failed`` after all others.
    """
    with units() as early:
        record = early.get(CaseRegister, event.case)
        stale = [
            review
            for review in early.find(Review, case=event.case, state=UNDER_REVIEW)
            if review.register_version < record.version
        ]
        items = {r.id: early.find(Item, document=r.id, version=r.version) for r in stale}
    secrets = open_register(record, vault, READER)
    failed = False
    for review in stale:
        looked_at, fresh = _search_again(items[review.id], secrets, vault, detect)
        changed = [item for item in looked_at if item not in items[review.id]]
        left = any(item.reason == _PASSING for item in looked_at)
        version = review.register_version if left else record.version
        with units() as uow:
            _propose_again(review, changed, fresh, version, uow)
            uow.commit()
        failed = failed or left
    if failed:
        raise Unavailable(
            _PASSING, "A recogniser failed. The files that it did not look at are held back."
        )


def _search_again(
    items: Sequence[Item], secrets: CaseSecrets, vault: Vault, detect: Detect
) -> tuple[list[Item], list[Proposal]]:
    """The files as they are now, held back or not, and what is proposed in those that are not.

    A file held back here keeps its reading, so that the next attempt finds it.
    """
    looked_at: list[Item] = []
    fresh: list[Proposal] = []
    for item in items:
        if not item.reading or item.state == "container":
            continue
        now = replace(item, state="read", reason="")
        try:
            entry = ReadItem(item, open_reading(item, vault, READER))
            fresh += propose(entry, secrets, detect)
        except (Invalid, Corrupt) as refusal:
            now = replace(item, state="quarantined", reason=refusal.code)
        looked_at.append(now)
    return looked_at, fresh


def _propose_again(
    review: Review,
    changed: Sequence[Item],
    fresh: Sequence[Proposal],
    register_version: int,
    uow: UnitOfWork,
) -> None:
    """Swap the proposals of a document, keeping what people decided to take out.

    What is still to be decided opens a submitted document again, and so does a file that is held
    back or comes back. Anything new to take out withdraws the editions that were made without it,
    and so does a value that is now another's; where nothing is to be decided the approver is told.
    """
    current = uow.get(Review, review.id)
    if current.version != review.version or current.state not in UNDER_REVIEW:
        return
    for item in changed:
        uow.save(item)
    known = current_proposals(review, uow)
    merged = {p.id: p for p in carry_forward(fresh, known)}
    merged |= {p.id: p for p in known if p.state is ProposalState.ACCEPTED and p.id not in merged}
    moved = any(_is_anothers(before, merged) for before in known)
    new = _swap(known, merged, uow) or bool(changed)
    open_again = bool(changed) or any(p.state is ProposalState.OPEN for p in merged.values())
    reopened = current.state is ReviewState.SUBMITTED and open_again
    uow.save(
        replace(
            current,
            state=ReviewState.PROPOSED if open_again else current.state,
            register_version=register_version,
            submitted_by="" if reopened else current.submitted_by,
            submitted_at=None if reopened else current.submitted_at,
        )
    )
    if new or moved:
        withdraw_editions(review.id, "register-changed", uow)
        if current.state is ReviewState.SUBMITTED and not open_again:
            announce_submitted(current, uow)
    if new:
        uow.emit(
            "document.proposed",
            case=review.case,
            aggregate=review.id,
            body={"document": review.id, "version": review.version, "proposals": len(merged)},
        )


def _swap(known: Sequence[Proposal], merged: Mapping[str, Proposal], uow: UnitOfWork) -> bool:
    """Store the merged proposals in place of those known.

    Answers whether any of them is new: unknown before, or kept by a person before and no longer.
    """
    stored = {p.id: p for p in known}
    for old in known:
        if old.id not in merged:
            uow.remove(Proposal, old.id)
    new = False
    for proposal in merged.values():
        before = stored.get(proposal.id)
        if before is None:
            uow.add(proposal)
        else:
            uow.save(replace(proposal, revision=before.revision))
        shown = before is None or before.state is ProposalState.REJECTED
        new = new or (shown and proposal.state is not ProposalState.REJECTED)
    return new


def _is_anothers(before: Proposal, merged: Mapping[str, Proposal]) -> bool:
    """Whether a value that was taken out under one entry's label stands for another entry now."""
    taken = before.state is ProposalState.ACCEPTED
    return taken and before.entry not in {"", merged[before.id].entry}

"""Choosing the recipients of many documents, and giving their work to a colleague.

Both are logged before the commit, with ids only.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from itertools import batched

from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.recipients.choices import RecipientChoice
from services.redaction.domain.records import Edition, Review, ReviewState
from services.redaction.handlers.approving.board.waiting_work import (
    announce_newly_waiting,
    announce_waiting,
)
from services.redaction.handlers.approving.board.work_queue import (
    STAGE_OF,
    find_assignments,
    list_case_work,
    list_work,
    list_work_on,
)
from services.redaction.handlers.documents.copies.withdrawals import LIVE, withdraw_edition
from services.redaction.handlers.documents.recipients.choices import (
    PROFESSIONALS,
    CaseRecipients,
    sort_audiences,
)
from shared.domain.access.policy import Role
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Facts, LogEntry, Vault

NOT_CHOSEN = "not-chosen"
"""The reason of an edition that was withdrawn because its audience is not to get the document."""
_CLOSED = frozenset({ReviewState.WITHDRAWN, ReviewState.SUPERSEDED})
_PER_LOG_ENTRY = 100


@dataclass(frozen=True, slots=True)
class Chosen:
    """What choosing did.

    ``skipped`` are documents that cannot go to one of the audiences, such as a letter to another
    relative. ``for_later`` are the audiences for whom it also holds for later returns.
    """

    skipped: tuple[str, ...]
    for_later: tuple[str, ...]


def list_twin_copies(
    case: str, documents: Collection[str], audiences: Collection[str], uow: UnitOfWork
) -> list[Edition]:
    """These recipients' editions of other documents that have a page of these, word for word."""
    pairs = uow.tally(PageCopy, ("document", "source_document"), case=case, same=True)
    twins = set(documents)
    while more := {key for pair in pairs if twins.intersection(pair) for key in pair} - twins:
        twins |= more
    return list_copies_held(case, twins.difference(documents), audiences, uow)


def list_copies_held(
    case: str, documents: Collection[str], audiences: Collection[str], uow: UnitOfWork
) -> list[Edition]:
    """The editions that taking these recipients off these documents withdraws."""
    return uow.find(
        Edition, case=case, document=tuple(documents), audience=tuple(audiences), state=LIVE
    )


def choose_recipients(
    case: str,
    documents: Collection[str],
    audiences: Collection[str],
    *,
    give: bool,
    person: str,
    uow: UnitOfWork,
    vault: Vault,
) -> Chosen:
    """Say that these audiences are to get these documents, or are not: their copies are withdrawn.

    Nothing leaves before a second reader approves it. What is said of a professional for every
    return also holds for later ones. Raises Invalid ``review-missing``, or ``audience-unknown``
    for somebody who can get none of them; Conflict ``review-closed``.
    """
    # What is said of a professional may be proposed for other documents too, but not of a relative.
    is_local = len(documents) == 1 and set(PROFESSIONALS).isdisjoint(audiences)
    before = list_work_on(case, documents, uow) if is_local else list_case_work(case, uow)
    reviews = _select([one.review for one in before], documents)
    recipients = CaseRecipients(case, uow, document=reviews[0].id if is_local else "")
    pairs = {
        whom: [one.id for one in reviews if not give or recipients.is_offered(one.id, whom)]
        for whom in sort_audiences(audiences)
    }
    if not all(pairs.values()):
        raise Invalid(
            "audience-unknown", "Choose recipients that these documents can be shared with"
        )
    for review in reviews:
        whom = {one for one, its in pairs.items() if review.id in its}
        recipients.save_choice(_amend(recipients.find_choice(review.id), whom, give=give))
    returns = {
        one.review.id
        for one in before
        if one.review.agency != PARTNERSHIP and one.review.state not in _CLOSED
    }
    for_later = {one for one in pairs if one in PROFESSIONALS and {*pairs[one]} >= returns > set()}
    if for_later:
        recipients.save_choice(_amend(recipients.find_choice(case), for_later, give=give))
    if not give:
        for edition in list_copies_held(case, documents, audiences, uow):
            withdraw_edition(edition, NOT_CHOSEN, uow)
    announce_newly_waiting(case, before, uow)
    kind = "recipient-chosen" if give else "recipient-removed"
    for audience, its in pairs.items():
        _log(kind, case, its, {"actor": person, "audience": audience}, vault)
    skipped = {one.id for one in reviews for its in pairs.values() if one.id not in its}
    return Chosen(tuple(sorted(skipped)), sort_audiences(for_later))


def _amend(choice: RecipientChoice, whom: set[str], *, give: bool) -> RecipientChoice:
    given, not_given = {*choice.given} - whom, {*choice.not_given} - whom
    (given if give else not_given).update(whom)
    return replace(choice, given=sort_audiences(given), not_given=sort_audiences(not_given))


def assign_work(
    case: str, documents: Collection[str], to: str, *, person: str, uow: UnitOfWork, vault: Vault
) -> None:
    """Give an officer the deciding of these documents, or a second reader their second reading.

    With ``to`` empty, both are given to nobody. Raises Invalid ``review-missing`` or
    ``colleague-unknown``; Conflict ``review-closed``.
    """
    reviews = _select(uow.find(Review, case=case), documents)
    recipients = CaseRecipients(case, uow)
    members = [one for one in recipients.members if one.person == to and one.role in STAGE_OF]
    if to and not members:
        raise Invalid("colleague-unknown", "Choose an officer or second reader of this case")
    for key, known in find_assignments([one.id for one in reviews], recipients, uow).items():
        now = replace(known, id=key)
        if not to or members[0].role == Role.REDACTION_OFFICER:
            now = replace(now, officer=to)
        if not to or members[0].role == Role.REDACTION_APPROVER:
            now = replace(now, second_reader=to)
        if known.id == key:
            uow.save(now)
        else:
            uow.add(now)
    if to not in {"", person} and any(
        work.waits_for(to, members[0].role) for work in list_work(reviews, recipients, uow)
    ):
        announce_waiting(members[0], uow)
    _log("work-assigned", case, [one.id for one in reviews], {"actor": person, "person": to}, vault)


def _select(reviews: Sequence[Review], documents: Collection[str]) -> list[Review]:
    wanted = set(documents)
    found = [one for one in reviews if one.id in wanted]
    if not found or len(found) < len(wanted):
        raise Invalid("review-missing", "Choose documents of this case")
    if any(one.state in _CLOSED for one in found):
        raise Conflict(
            "review-closed", "One of these documents was corrected or withdrawn. Choose again"
        )
    return found


def _log(kind: str, case: str, documents: Sequence[str], facts: Facts, vault: Vault) -> None:
    for batch in batched(documents, _PER_LOG_ENTRY, strict=False):
        listed = ",".join(batch)
        vault.log(LogEntry(new_id("change"), kind, case, {**facts, "documents": listed}))

"""Tells intake which documents wait, and notification for whom; it decides when to write."""

from __future__ import annotations

from collections.abc import Sequence

from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.approving.work_queue import (
    STAGE_OF,
    Work,
    list_case_work,
    work_on,
)
from services.redaction.handlers.documents.withdrawals import announce_submitted, announce_wanted
from shared.contracts.envelope import Event
from shared.domain.policy import Role
from shared.ports.unit_of_work import UnitOfWork
from shared.service import Consumer
from shared.web import projection
from shared.web.projection import MembershipFact


def announce_waiting(member: MembershipFact, uow: UnitOfWork) -> None:
    """Tell one officer or second reader that documents wait for them."""
    body = {"membership": member.id, "person": member.person}
    uow.emit("review.waiting", case=member.case, aggregate=member.case, body=body)


def announce_sent_back(review: Review, uow: UnitOfWork) -> None:
    """Tell the officer to whom a document was given, or else every officer, that it is back."""
    officer = work_on(review, uow).officer
    role = str(Role.REDACTION_OFFICER)
    for member in uow.find(MembershipFact, case=review.case, role=role, revoked=False):
        if officer in {"", member.person}:
            announce_waiting(member, uow)


def announce_newly_waiting(case: str, before: Sequence[Work], uow: UnitOfWork) -> None:
    """Tell intake which documents began or ceased to wait for a second reader since ``before``.

    If any began, the second readers are told too, once.
    """
    waited = {one.review.id for one in before if one.waits_for_approver}
    changed = [
        one
        for one in list_case_work(case, uow)
        if one.waits_for_approver != (one.review.id in waited)
    ]
    for one in changed:
        announce_wanted(one.review, uow, wanted=one.waits_for_approver)
    if newly := [one for one in changed if one.waits_for_approver]:
        announce_submitted(newly[0].review, uow)


def follow_recipients(consumer: Consumer) -> Consumer:
    """The consumer of an event that may change who gets a case's documents, announcing that."""

    def consume(event: Event, uow: UnitOfWork) -> None:
        # A document that is held back may have been sent on before, and be released now.
        states = (ReviewState.SUBMITTED, ReviewState.QUARANTINED)
        is_sent_on = uow.count(Review, case=event.case, state=states)
        before = list_case_work(event.case, uow) if is_sent_on else []
        consumer(event, uow)
        if before:
            announce_newly_waiting(event.case, before, uow)

    return consume


def on_membership_granted(event: Event, uow: UnitOfWork) -> None:
    """Note who joins a case. Staff hear of what waits already, or of what a recipient now lacks."""
    has_documents = bool(uow.count(Review, case=event.case))
    before = list_case_work(event.case, uow) if has_documents else []
    projection.on_membership_granted(event, uow)
    member = uow.get(MembershipFact, event.body["membership"])
    if any(one.waits_for(member.person, member.role) for one in before):
        announce_waiting(member, uow)
    elif has_documents and member.role not in STAGE_OF:
        announce_newly_waiting(event.case, before, uow)


def on_work_asked(event: Event, uow: UnitOfWork) -> None:
    """Answer how many documents of the case wait for a person now."""
    person = event.body["person"]
    roles = uow.tally(MembershipFact, ("role",), case=event.case, person=person, revoked=False)
    work = list_case_work(event.case, uow)
    count = sum(one.waits_for(person, role) for one in work for (role,) in roles)
    body = {"person": person, "documents": count}
    uow.emit("work.counted", case=event.case, aggregate=event.case, body=body)

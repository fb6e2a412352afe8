"""Tells intake which documents wait, and notification for whom; it decides when to write."""

from __future__ import annotations

from collections.abc import Sequence

from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.approving._told_work import tell_intake, tell_member, tell_officers
from services.redaction.handlers.approving.work_queue import (
    STAGE_OF,
    Work,
    list_case_work,
    work_on,
)
from services.redaction.handlers.documents.withdrawals import announce_submitted
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.service import Consumer
from shared.web import projection
from shared.web.projection import MembershipFact


def announce_waiting(member: MembershipFact, uow: UnitOfWork) -> None:
    """Tell one officer or second reader that documents wait for them."""
    tell_member(member, uow)


def announce_sent_back(review: Review, uow: UnitOfWork) -> None:
    """Tell the officer to whom a document was given, or else every officer, that it is back."""
    tell_officers([work_on(review, uow)], uow)


def announce_newly_waiting(case: str, before: Sequence[Work], uow: UnitOfWork) -> None:
    """Tell intake which documents began or ceased to wait for somebody since ``before``.

    That is a second reader, or an officer who is to choose passages. If any began to, those people
    are told too, once.
    """
    waited = {work.review.id for work in before if work.waits_for_approver}
    were_to_choose = {work.review.id: set(work.awaiting_choice) for work in before}
    for_approvers, for_officers = [], []
    for work in list_case_work(case, uow):
        had_waited = work.review.id in waited
        relatives_before = were_to_choose.get(work.review.id, set())
        relatives = set(work.awaiting_choice)
        has_changed = work.waits_for_approver != had_waited or relatives != relatives_before
        if has_changed and not work.waits_for_officer:
            tell_intake(work, uow)
        if work.waits_for_approver and not had_waited:
            for_approvers.append(work)
        if relatives - relatives_before:
            for_officers.append(work)
    if for_approvers:
        announce_submitted(for_approvers[0].review, uow)
    tell_officers(for_officers, uow)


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

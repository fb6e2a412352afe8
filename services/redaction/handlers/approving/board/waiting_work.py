"""Tells intake which documents wait, and notification for whom; it decides when to write."""

from collections.abc import Sequence

from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.approving.board.told_work import (
    tell_intake,
    tell_member,
    tell_officers,
)
from services.redaction.handlers.approving.board.work_queue import (
    STAGE_OF,
    Work,
    list_case_work,
    list_work_on,
    work_on,
)
from services.redaction.handlers.documents.copies.withdrawals import announce_submitted
from services.redaction.handlers.documents.recipients.choices import announce_needed
from shared.contracts.envelope import Event
from shared.ports.unit_of_work import UnitOfWork
from shared.service import Consumer
from shared.web.access import projection
from shared.web.access.projection import MembershipFact


def announce_waiting(member: MembershipFact, uow: UnitOfWork) -> None:
    """Tell one officer or second reader that documents wait for them."""
    tell_member(member, uow)


def announce_sent_back(review: Review, uow: UnitOfWork) -> None:
    """Tell the officer to whom a document was given, or else every officer, that it is back."""
    tell_officers([work_on(review, uow)], uow)


def announce_newly_waiting(case: str, before: Sequence[Work], uow: UnitOfWork) -> None:
    """Tell intake which documents of ``before`` began or ceased to wait for somebody since.

    That is a second reader, or an officer who is to redact one or choose passages. If any began
    to, those people are told too, once.
    """
    waited = {work.review.id for work in before if work.waits_for_approver}
    were_to_choose = {work.review.id: set(work.awaiting_choice) for work in before}
    were_needed = {work.review.id for work in before if work.is_needed}
    for_approvers, for_officers = [], []
    for work in list_work_on(case, [work.review.id for work in before], uow):
        was_needed = work.review.id in were_needed
        if work.is_needed != was_needed:
            announce_needed(work.review, uow, needed=work.is_needed)
        is_newly_to_redact = work.waits_for_officer and work.is_needed and not was_needed
        had_waited = work.review.id in waited
        relatives_before = were_to_choose.get(work.review.id, set())
        relatives = set(work.awaiting_choice)
        has_changed = work.waits_for_approver != had_waited or relatives != relatives_before
        if has_changed and not work.waits_for_officer:
            tell_intake(work, uow)
        if work.waits_for_approver and not had_waited:
            for_approvers.append(work)
        if is_newly_to_redact or relatives - relatives_before:
            for_officers.append(work)
    if for_approvers:
        announce_submitted(for_approvers[0].review, uow)
    tell_officers(for_officers, uow)


def follow_recipients(consumer: Consumer) -> Consumer:
    """The consumer of an event that may change who gets a case's documents, announcing that."""

    def consume(event: Event, uow: UnitOfWork) -> None:
        has_documents = bool(uow.count(Review, case=event.case))
        before = list_case_work(event.case, uow) if has_documents else []
        consumer(event, uow)
        if before:
            announce_newly_waiting(event.case, before, uow)

    return consume


def follow_document(consumer: Consumer) -> Consumer:
    """Return the consumer of an event that may say whom one document is for, announcing that.

    Such an event can be heard after the document was read.
    """

    def consume(event: Event, uow: UnitOfWork) -> None:
        is_read = uow.count(Review, id=event.body["document"], state=ReviewState.PROPOSED)
        if is_read:
            follow_recipients(consumer)(event, uow)
        else:
            consumer(event, uow)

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

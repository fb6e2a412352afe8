"""Tells intake and the officers where documents that were sent on stand."""

from collections.abc import Sequence

from services.redaction.handlers.approving.board.work_queue import Work
from services.redaction.handlers.documents.copies.withdrawals import announce_wanted
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import MembershipFact


def tell_intake(work: Work, uow: UnitOfWork) -> None:
    """Tell intake for whom a document that was sent on waits."""
    to_choose = len(work.awaiting_choice)
    announce_wanted(work.review, uow, wanted=work.waits_for_approver, to_choose=to_choose)


def tell_member(member: MembershipFact, uow: UnitOfWork) -> None:
    """Tell one officer or second reader that documents wait for them."""
    body = {"membership": member.id, "person": member.person}
    uow.emit("review.waiting", case=member.case, aggregate=member.case, body=body)


def tell_officers(waiting: Sequence[Work], uow: UnitOfWork) -> None:
    """Tell each officer once for whom any of these documents of one case waits."""
    if not waiting:
        return
    case, role = waiting[0].review.case, str(Role.REDACTION_OFFICER)
    for member in uow.find(MembershipFact, case=case, role=role, revoked=False):
        if any(work.officer in {"", member.person} for work in waiting):
            tell_member(member, uow)

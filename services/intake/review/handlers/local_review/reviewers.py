"""Who is appointed to carry out a review."""

from services.intake.domain.case_records import CaseRecord
from services.intake.handlers.case_records import holding
from services.intake.people.handlers.directory import members_of
from shared.domain.access.policy import Role
from shared.ports.unit_of_work import UnitOfWork

APPOINTED = "reviewer-appointed"
REMOVED = "reviewer-removed"


def appointed(case: str, uow: UnitOfWork) -> list[CaseRecord]:
    """The appointments of those who are reviewers now, oldest first; ``about`` is the person."""
    serving = {one.person for one in members_of(case, uow=uow, role=Role.REVIEWER.value)}
    return [one for one in holding(APPOINTED, case, uow) if one.about in serving]

"""The relatives and requesters who are on a case, known without opening its register."""

from services.redaction.domain.records import CaseRegister
from services.redaction.handlers.documents.recipients.requesters import list_requesters
from shared.domain.access.policy import Role
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import MembershipFact


def list_invited(case: str, uow: UnitOfWork) -> set[Audience]:
    """The family members who were given a place on a case."""
    members = uow.find(MembershipFact, case=case, role=str(Role.FAMILY), revoked=False)
    return {Audience.parse(one.audience) for one in members if one.audience}


def list_relatives(case: str, uow: UnitOfWork) -> list[str]:
    """As audiences: the register's relatives, those who were invited, and requesters."""
    registered = uow.get(CaseRegister, case).relatives or ()
    return sorted({*registered, *map(str, list_invited(case, uow) | list_requesters(case, uow))})

"""Whom a reader's pages name as their contact."""

from flask import Blueprint

from shared.domain.access.policy import Action, Role, Target
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.web.access.guard import may
from shared.web.access.projection import MembershipFact, PersonAccess


def blueprint(units: UnitOfWorkFactory) -> Blueprint:
    """Gives templates ``contact_of(case)``, the id of its first manager, and ``may_write``."""
    pages = Blueprint("contact", __name__)

    @pages.app_template_global()
    def contact_of(case: str) -> str:
        with units() as uow:
            held = uow.find(
                MembershipFact, case=case, role=Role.MANAGER.value, revoked=False, order_by="id"
            )
            people = [one.person for one in held]
            gone = {one.person for one in uow.find(PersonAccess, person=people, active=False)}
        return next((person for person in people if person not in gone), "")

    @pages.app_template_global()
    def may_write(case: str) -> bool:
        return may(Action.MESSAGE_SEND, Target(case=case))

    return pages

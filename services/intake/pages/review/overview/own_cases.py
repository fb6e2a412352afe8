"""The list of cases for a manager or partner who was invited to some, and sees no board."""

from flask import render_template

from services.intake.domain.cases import Case
from services.intake.front import Front
from services.intake.views.case_list import open_case_list
from shared.domain.access.policy import Action, Role
from shared.web.access.guard import require, subject


def page(front: Front) -> str:
    """The cases on which the person is a manager or partner; refused to whoever has none."""
    roles = {Role.MANAGER, Role.SIGNATORY}
    own = {held.case for held in subject().memberships if held.role in roles}
    if not own:
        require(Action.BOARD_SEE)
    with open_case_list(front) as listed:
        cases = listed.uow.find(Case, id=tuple(own), order_by="reference")
        titles = listed.load_titles(cases)
    return render_template("review/own_cases.html", cases=cases, titles=titles)

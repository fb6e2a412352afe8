"""Today: the page on which people land."""

from flask import Blueprint, render_template

from services.intake.front import Front
from services.intake.pages.review.overview.task_list import address_of
from services.intake.people.handlers.set_up import list_manager_steps
from services.intake.views.case_list import open_case_list
from services.intake.views.restore_holds import load_own_holds
from services.intake.views.today import list_duties
from shared.domain.access.policy import Action
from shared.records.restore_holds import HoldKind
from shared.web.access.guard import guarded, may


def add(pages: Blueprint, front: Front) -> None:
    """The page's route."""

    @pages.get("/today")
    @guarded(Action.OWN_ACCOUNT)
    def show_today() -> str:
        with open_case_list(front) as cases:
            found = list_duties(cases)
            titles = cases.load_titles(one.case for one in found if one.case)
            set_up = []
            if may(Action.CASE_OPEN):
                set_up = cases.snapshot.load("set-up", lambda: list_manager_steps(cases.uow))
            restored = load_own_holds(cases)
        return render_template(
            "review/today.html",
            own=[one for one in found if not one.waits],
            waiting=[one for one in found if one.waits],
            titles=titles,
            set_up=set_up,
            restored=[hold for hold in restored if hold.what is not HoldKind.LINK],
            address_of=address_of,
            today=front.desk.today(),
        )

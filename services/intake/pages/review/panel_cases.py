"""The secretariat's list of the rapid reviews that the Panel has."""

from flask import Blueprint, render_template

from services.intake.front import Front
from services.intake.review.handlers.panel.panel_cases import panel_cases
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded
from shared.web.pages.paging import page_number, pagination

ROWS = 50


def add(pages: Blueprint, front: Front) -> None:
    """The list."""

    @pages.get("/panel/cases")
    @guarded(Action.PACK_COLLECT)
    def rapid_reviews() -> str:
        with front.units() as uow:
            found = panel_cases(uow)
        count = max(1, -(-len(found) // ROWS))
        number = min(max(page_number(), 1), count)
        return render_template(
            "review/panel_cases.html",
            cases=found[(number - 1) * ROWS : number * ROWS],
            ways=pagination("/panel/cases", number, count) if count > 1 else None,
        )

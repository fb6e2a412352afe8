"""The help page that every page's footer leads to."""

from flask import Blueprint, render_template

from services.intake.front import Front
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


def add(pages: Blueprint, front: Front) -> None:
    """The one route; it is for those who cannot sign in, too."""

    @pages.get("/help")
    @guarded(Action.PUBLIC)
    def help_page() -> str:
        return render_template("intake/help.html", partnership=front.desk.partnership)

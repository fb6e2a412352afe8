"""The case's own address for its correspondence, which is a page of notification."""

from flask import Blueprint, get_flashed_messages, redirect
from werkzeug.wrappers import Response

from services.intake.front import Front
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


def add(pages: Blueprint, front: Front) -> None:
    """Add the route that leads to the page."""

    @pages.get("/cases/<case>/correspondence")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def correspondence(case: str) -> Response:
        # Another service cannot show intake's banners. Left waiting, they would turn up later on a
        # page that they are not about.
        get_flashed_messages()
        return redirect(f"/deliveries/cases/{case}", 303)

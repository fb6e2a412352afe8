"""The administrator's page of the store: what scrubbing read, and what it found."""

from flask import Blueprint, render_template

from services.storage.maintenance.scrubbing import Scrubber
from services.storage.web.words import FAULTS
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


def blueprint(scrubber: Scrubber) -> Blueprint:
    """The page; it only shows."""
    pages = Blueprint("store", __name__, template_folder="../templates")

    @pages.get("/store")
    @guarded(Action.STORE_SEE)
    def store() -> str:
        return render_template(
            "library/store.html",
            state=scrubber.state(),
            findings=scrubber.findings(),
            faults=FAULTS,
        )

    return pages

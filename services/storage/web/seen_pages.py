"""Who saw a document: one page and one download, for auditors and managers."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from flask import Blueprint, Response, render_template, request

from services.storage.handlers.seen import PERSON, Sought
from services.storage.web.downloads import download
from services.storage.web.schemas import SoughtSchema, to_sought
from services.storage.web.seen_desk import SeenDesk
from shared.domain.errors import Invalid
from shared.domain.policy import Action, Target
from shared.web.forms import read_form
from shared.web.guard import guarded, identity, may

MOST_SHOWN = 500


def blueprint(desk: SeenDesk, called: Callable[[str], str] = str) -> Blueprint:
    """The pages; ``called`` names people."""
    pages = Blueprint("seen", __name__, template_folder="templates")

    def target(args: Mapping[str, Any]) -> Target:
        return desk.case_target(args["case"])

    @pages.get("/seen")
    @guarded(Action.OWN_ACCOUNT)
    def cases() -> str:
        allowed = [one for one in desk.cases() if may(Action.SEEN_SEE, Target(case=one.id))]
        return render_template("library/seen_cases.html", cases=allowed)

    @pages.get("/cases/<case>/seen")
    @guarded(Action.SEEN_SEE, target)
    def page(case: str) -> str | tuple[str, int]:
        form = read_form(SoughtSchema(), request.args)
        documents, actors = desk.choices(case)
        errors = form.errors or _unknown(form.values, documents, actors)
        asked = not errors and form.values["document"]
        lines = desk.who_saw(to_sought(case, form.values)) if asked else []
        narrowed = asked and not lines
        others = desk.who_saw(Sought(case, form.values["document"])) if narrowed else []
        people = {one: called(one) for one in actors if one.startswith(PERSON)}
        shown = render_template(
            "library/seen.html",
            case=case,
            reference=desk.reference(case),
            documents=documents,
            people=sorted(people.items(), key=lambda one: (one[1].casefold(), one[0])),
            others=len(others),
            lines=lines[:MOST_SHOWN],
            count=len(lines),
            asked=asked,
            typed=form.typed,
            errors=errors,
        )
        return (shown, 422) if errors else shown

    @pages.post("/cases/<case>/seen/export")
    @guarded(Action.SEEN_SEE, target)
    def export(case: str) -> Response:
        form = read_form(SoughtSchema())
        if not form.ok or not form.values["document"] or _unknown(form.values, *desk.choices(case)):
            raise Invalid("seen-question", "The question cannot be read.")
        sought = to_sought(case, form.values)
        return download(desk.export(sought, identity().actor), "who-saw.zip")

    return pages


def _unknown(
    asked: Mapping[str, Any], documents: Mapping[str, str], actors: set[str]
) -> dict[str, str]:
    """By field, what is not of this case; asking for it would answer "nobody" wrongly."""
    errors = {}
    if (asked["document"] or asked["person"]) and asked["document"] not in documents:
        errors["document"] = "Choose a document from the list"
    if asked["person"] and asked["person"] not in actors:
        errors["person"] = "Choose a person from the list"
    return errors

"""The page "Who opened a document", and its signed download.

Auditors and managers search a case's openings. An agency sees those of its own file, but nothing
that tells with whom the case was shared.
"""

from collections.abc import Callable, Mapping
from typing import Any

from flask import Blueprint, Response, g, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.storage.domain.records import CaseFact
from services.storage.handlers.audit.seen import PERSON, Sought
from services.storage.web.audit.seen_desk import SeenDesk
from services.storage.web.releases.access import list_shared
from services.storage.web.schemas import SoughtSchema, to_sought
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Invalid
from shared.ports.page_facts import FindSender, ask_nobody
from shared.ports.vault import RELEASE_READ
from shared.web.access.guard import guarded, identity, may
from shared.web.downloads import download
from shared.web.pages.forms import read_form

MOST_SHOWN = 500


def blueprint(
    desk: SeenDesk, called: Callable[[str], str] = str, find_sender: FindSender = ask_nobody
) -> Blueprint:
    """The page's routes. ``called`` names people, and ``find_sender`` asks whose a document is."""
    pages = Blueprint("seen", __name__, template_folder="../templates")

    def target(args: Mapping[str, Any]) -> Target:
        return desk.case_target(args["case"])

    @pages.get("/seen")
    @guarded(Action.OWN_ACCOUNT)
    def cases() -> Redirect:
        allowed = [case.id for case in _list_allowed(desk)]
        if not allowed:
            return redirect("/", 303)
        chosen = request.args.get("case", "")
        newest = allowed[-1]
        return redirect(url_for("seen.page", case=chosen if chosen in allowed else newest), 303)

    @pages.get("/documents/<document>/seen")
    @guarded(Action.DOCUMENT_WITHDRAW, lambda args: find_sender(args["document"]))
    def document_page(document: str) -> str | Redirect:
        sender: Target = g.target
        if may(Action.SEEN_SEE, Target(case=sender.case)):
            return redirect(url_for("seen.page", case=sender.case, document=document), 303)
        return _render_for_agency(desk, document, sender)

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
        shows_access = asked and may(Action.RELEASE_MANAGE, Target(case=case))
        shown = render_template(
            "library/seen.html",
            searches=True,
            cases=_list_allowed(desk),
            shared_with=list_shared(desk.units, desk.clock, case, form.values["document"])
            if shows_access
            else [],
            back=f"/redaction/cases/{case}/board",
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
            raise Invalid(
                "seen-question", "Choose a document and check your search, then try again."
            )
        sought = to_sought(case, form.values)
        return download(desk.export(sought, identity().actor), "who-saw.zip")

    return pages


def _list_allowed(desk: SeenDesk) -> list[CaseFact]:
    return [case for case in desk.cases() if may(Action.SEEN_SEE, Target(case=case.id))]


def _render_for_agency(desk: SeenDesk, document: str, sender: Target) -> str:
    openings = desk.who_saw(Sought(sender.case, document, services=True))
    # A recipient's opening would tell the agency who takes part in the review.
    by_staff = [line for line in openings if line.facts.get("purpose") != RELEASE_READ]
    documents, _people = desk.choices(sender.case)
    return render_template(
        "library/seen.html",
        searches=False,
        reference=desk.reference(sender.case),
        document_name=documents.get(document, ""),
        lines=by_staff,
        count=len(by_staff),
        back=f"/requests/{sender.request}" if sender.request else "/requests",
    )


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

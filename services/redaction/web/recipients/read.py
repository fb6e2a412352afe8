"""A document as the manager and the partners of its case read it: rendered, never the file."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from flask import Blueprint, Response, render_template, request, url_for

from services.redaction.handlers.building import reader
from services.redaction.handlers.building.reader import Offer, View
from services.redaction.web.desk import Desk
from services.redaction.web.held_back import explain_held_back
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Invalid
from shared.reader.screens import Screen, number_in
from shared.sealed.sealed_text import ignore_destroyed_key
from shared.web.access.guard import guarded, identity

VIEWS = {
    View.NAMES: "With names",
    View.PARTNERS: "Redacted for the partners",
    View.PANEL: "As the Panel will get it",
}
NOT_SHOWN = {
    "images-left-out": "The file has pictures that are not shown here.",
    "sheet-cut-out": "The sheet was cut out of a photograph, and only the sheet is shown here.",
    "tracked-changes": "The file has tracked changes.",
    "formulas-without-values": "Some formulas have no stored result, so their cells are empty.",
}
"""The readers' warnings that matter to somebody who only reads."""


def add(pages: Blueprint, desk: Desk) -> None:
    """The routes of the page and of its pictures."""

    def target(args: Mapping[str, Any]) -> Target:
        with desk.units() as uow:
            return Target(case=reader.case_of(args["document"], uow))

    @pages.get("/documents/<document>/read")
    @guarded(Action.RETURN_READ, target)
    def read_page(document: str) -> str:
        offered = _offer(desk, document, request.args.get("item", ""))
        item = offered.item.id if offered.item else None
        here: dict[str, Any] = {"document": document, "item": item, "as": str(offered.view)}
        return render_template(
            "redaction/read.html",
            offer=offered,
            screen=_screen(desk, offered),
            case=target({"document": document}).case,
            views={k: v for k, v in VIEWS.items() if offered.names_allowed or k is not View.NAMES},
            not_shown=NOT_SHOWN,
            refusal=explain_held_back,
            address=partial(_address, here),
            picture=lambda page: url_for("redaction.read_picture", page=page, **here),
        )

    @pages.get("/documents/<document>/read/<item>/pages/<int:page>.png")
    @guarded(Action.RETURN_READ, target)
    def read_picture(document: str, item: str, page: int) -> Response:
        offered, person = _offer(desk, document, item), identity().actor
        made = reader.open_picture(offered, page, person, vault=desk.vault, sandbox=desk.sandbox)
        return Response(made, mimetype="image/png")


def _address(here: Mapping[str, Any], part: int | None = None, **other: Any) -> str:
    return url_for("redaction.read_page", part=part, **{**here, **other})


def _offer(desk: Desk, document: str, item: str) -> Offer:
    """A view that is not known is not there: it never falls back to names."""
    try:
        view = View(request.args.get("as", View.NAMES))
    except ValueError as error:
        raise Invalid("view-missing", "Open the document again and choose a view.") from error
    with desk.units() as uow:
        return reader.offer(document, view, item, uow)


def _screen(desk: Desk, offered: Offer) -> Screen | None:
    """None where the document does not open, also once its keys are destroyed."""
    if not offered.opens:
        return None
    number, person = number_in(request.args.get("part", "")), identity().actor
    with ignore_destroyed_key():
        return reader.open_screen(offered, number, person, vault=desk.vault, sandbox=desk.sandbox)
    return None

"""The address of release 0.5.0's page of paragraphs, which leads to the page that replaced it."""

from flask import Blueprint, flash, redirect, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


def add(pages: Blueprint, desk: Desk) -> None:
    """The two routes."""

    def forward(document: str) -> ResponseReturnValue:
        audience = request.args.get("audience")
        return redirect(
            url_for("redaction.check_passages", document=document, audience=audience), 303
        )

    @pages.get("/documents/<document>/paragraphs")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def show_paragraphs(document: str) -> ResponseReturnValue:
        return forward(document)

    @pages.post("/documents/<document>/paragraphs")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def decide_paragraphs(document: str) -> ResponseReturnValue:
        flash("Nothing was saved. An officer chooses a relative's passages.", "warning")
        return forward(document)

"""The page on which an officer holds a document that seems to be about the wrong child."""

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.reading.twins import can_hold
from services.redaction.web.desk import Desk
from services.redaction.web.named import audience_named, documents_named
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import guarded, may


def add(pages: Blueprint, desk: Desk) -> None:
    """The route of the page and its form."""
    pages.add_app_template_global(can_hold)

    @pages.app_template_global()
    def holds_documents(case: str) -> bool:
        return may(Action.REDACTION_DECIDE, Target(case=case))

    @pages.route("/documents/<document>/hold", methods=["GET", "POST"])
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def hold_document(document: str) -> Redirect | str:
        if request.method == "POST":
            desk.hold(document)
            flash("The document is held. The manager is emailed, but ring her too.", "success")
            return redirect(url_for("redaction.index"), 303)
        sight = desk.sight(document)
        live = [edition for edition in sight.editions if edition.state in LIVE]
        return render_template(
            "redaction/hold.html",
            review=sight.review,
            called=documents_named(desk, sight.review.case),
            holders=sorted({audience_named(edition.audience) for edition in live}),
        )

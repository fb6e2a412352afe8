"""The page that says what reading a document again will do, and has it done."""

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response as Redirect

from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.reading.reading_requests import can_read_again
from services.redaction.web.desk import Desk
from services.redaction.web.named import audience_named, documents_named
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


def add(pages: Blueprint, desk: Desk) -> None:
    """The route of the page and its form."""

    @pages.route("/documents/<document>/read-again", methods=["GET", "POST"])
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def read_again(document: str) -> Redirect | str:
        if request.method == "POST":
            desk.read_again(document)
            flash("The document is being read again. It will come back to your queue.", "success")
            return redirect(url_for("redaction.index"), 303)
        sight = desk.sight(document)
        return render_template(
            "redaction/read_again.html",
            review=sight.review,
            called=documents_named(desk, sight.review.case),
            possible=can_read_again(sight.review, sight.items),
            holders=sorted({audience_named(e.audience) for e in sight.editions if e.state in LIVE}),
        )

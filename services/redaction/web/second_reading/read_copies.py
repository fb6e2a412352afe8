"""The page on which a second reader reads a record's copies themselves, and then approves them.

It is for the public. A paper, and a relative's passages, show their copies on their own pages.
"""

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.records import Review, ReviewState
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named
from services.redaction.web.second_reading import copy_pages
from services.redaction.web.second_reading.approval import describe_made, lead_on
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from shared.web.access.guard import guarded, identity

_PATH = "/documents/<document>/copies"
_MOST_RECIPIENTS = 50


def add(pages: Blueprint, desk: Desk) -> None:
    """The page and its form."""

    @pages.get(_PATH)
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def read_copies(document: str) -> str:
        review, audiences = _open(desk, document)
        is_own_work = identity().actor in desk.authors(document)
        may_approve = audiences and review.state is ReviewState.SUBMITTED and not is_own_work
        return render_template(
            "redaction/read_copies.html",
            review=review,
            called=documents_named(desk, review.case)[document],
            audiences=[str(audience) for audience in audiences],
            whom=copy_pages.name_recipients(audiences),
            to_read=copy_pages.describe_next_pages(desk, document, audiences)
            if may_approve
            else None,
        )

    @pages.post(_PATH)
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    def confirm_copies(document: str) -> ResponseReturnValue:
        _, audiences = _open(desk, document)
        chosen = [str(audience) for audience in audiences]
        try:
            if not audiences or copy_pages.confirm_shown(desk, document, audiences):
                if copy_pages.has_changed(desk, document, audiences):
                    flash("A copy changed after you opened the page. Read it again.", "warning")
                address = url_for("redaction.read_copies", document=document, audience=chosen)
                return redirect(address, 303)
            made = desk.approve(document, audiences)
        except Conflict as error:
            flash(f"The document is not approved yet. {error.message}", "warning")
            address = url_for("redaction.approval_page", document=document, ticked=chosen)
            return redirect(address, 303)
        return lead_on(desk, document, f"was approved. {describe_made(made)}")


def _open(desk: Desk, document: str) -> tuple[Review, list[Audience]]:
    """Return the document, and the recipients in the address."""
    with desk.units() as uow:
        review = uow.get(Review, document)
    asked = dict.fromkeys(request.args.getlist("audience")[:_MOST_RECIPIENTS])
    return review, [Audience.parse(text) for text in asked]

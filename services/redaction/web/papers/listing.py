"""The partnership's own papers: their list, and the addresses of older pages."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import UNDER_REVIEW, ProposalState, Review
from services.redaction.handlers.documents.papers.own_papers import is_paper, list_altered_papers
from services.redaction.handlers.documents.recipients.choices import list_written_for
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named, recipients_of
from shared.domain.access.policy import Action
from shared.domain.copies.audience import name_audiences
from shared.domain.errors import Invalid
from shared.web.access.guard import get_case_target, guarded
from shared.web.titles import titles_of


def add(pages: Blueprint, desk: Desk) -> None:
    """Add the routes."""

    @pages.app_template_global()
    def is_own_paper(review: Review) -> bool:
        with desk.units() as uow:
            return is_paper(review, uow)

    @pages.get("/cases/<case>/papers")
    @guarded(Action.RETURN_READ, get_case_target)
    def list_papers(case: str) -> str:
        with desk.units() as uow:
            own = uow.find(Review, case=case, agency=PARTNERSHIP, order_by="received_at")
            altered = list_altered_papers(case, uow)
            rows = [
                (one, name_audiences(altered[one]) if one in altered else "")
                for one in own
                if one in altered or (one.state in UNDER_REVIEW and is_paper(one, uow))
            ]
        called = documents_named(desk, case)
        return render_template("redaction/papers.html", case=case, rows=rows, called=called)

    @pages.get("/documents/<document>/dates")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def show_dates(document: str) -> ResponseReturnValue:
        return redirect(url_for("paper_check.show", document=document), 303)

    @pages.post("/documents/<document>/dates")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    def decide_dates(document: str) -> ResponseReturnValue:
        listed, changed = (request.form.getlist(name) for name in ("listed", "change"))
        for state, chosen in (
            (ProposalState.ACCEPTED, [one for one in listed if one in changed]),
            (ProposalState.REJECTED, [one for one in listed if one not in changed]),
        ):
            if chosen:
                desk.decide_marks(document, chosen, state, ProposalState.OPEN)
        flash("Your choices are saved.", "success")
        return redirect(url_for("redaction.document_page", document=document), 303)


def _describe_paper(desk: Desk, document: str) -> dict[str, Any]:
    """With the recipient that was asked for, or else whom it was written for, or the public."""
    with desk.units() as uow:
        review = uow.get(Review, document)
        if not is_paper(review, uow):
            raise Invalid("paper-missing", "This is not one of the partnership's own documents.")
        title = titles_of([document], uow)[document]
    offered = dict(recipients_of(desk, review))
    wanted = (request.args.get("audience"), *list_written_for(title), "PUBLIC", *offered)
    audience = next(one for one in wanted if one in offered)
    return {"review": review, "called": title.called, "audiences": offered, "audience": audience}

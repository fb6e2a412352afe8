"""The list of the partnership's own papers."""

from typing import Any

from flask import Blueprint, render_template, request

from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import UNDER_REVIEW, Review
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

"""The outline, the check of facts and the draft that an agency is asked to check, for programs."""

from typing import Any

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.front import Front, actor
from services.intake.handlers.case_records import recording
from services.intake.review.handlers.local_review import fact_checks, report_drafts
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, subject
from shared.web.downloads import download


class DraftReplySchema(Schema):
    """What one agency has said about the draft."""

    request = fields.String()
    agency = fields.String()
    comments = fields.Integer()
    confirmed = fields.Boolean()


class DraftCheckSchema(Schema):
    """``draft`` is the number of the draft to be checked; empty while nobody is asked."""

    draft = fields.String()
    due_on = fields.Date(allow_none=True)
    files = fields.Integer()
    replies = fields.List(fields.Nested(DraftReplySchema))


def add(api: Blueprint, front: Front) -> None:
    """The routes."""

    def standing(**address: str) -> dict[str, Any]:
        with front.units() as uow:
            at = recording(address, actor(), uow, front.desk, subject())
            check = fact_checks.fact_check(at)
            return {
                "draft": check.draft if check else "",
                "due_on": check.due_on if check else None,
                "files": len(check.files) if check else 0,
                "replies": fact_checks.replies(check, at) if check else [],
            }

    @api.get("/cases/<case>/drafts")
    @guarded(Action.REVIEW_SEE, target=front.of_case)
    @api.response(200, DraftCheckSchema)
    def see_fact_checks(case: str) -> Any:
        """Which agencies are asked to check a draft, and their replies."""
        return standing(case=case)

    @api.get("/requests/<request_id>/draft")
    @guarded(Action.REQUEST_SEE, target=front.of_request)
    @api.response(200, DraftCheckSchema)
    def see_fact_check(request_id: str) -> Any:
        """The draft that this agency is asked to check, and its own reply."""
        return standing(request_id=request_id)

    @api.get("/cases/<case>/report-outline")
    @guarded(Action.REVIEW_SEE, target=front.of_case, file=True)
    def get_outline(case: str) -> Response:  # noqa: ARG001 - for the guard
        """The outline of a report, as a Word file."""
        return download([report_drafts.outline_file()], "report-outline.docx")

    @api.get("/requests/<request_id>/draft/file")
    @guarded(Action.REQUEST_SEE, target=front.of_request, file=True)
    def get_draft(request_id: str) -> Response:
        """The redacted draft; ``?number=2`` is its second file."""
        with front.units() as uow:
            at = recording({"request_id": request_id}, actor(), uow, front.desk, subject())
            file, source = fact_checks.open_draft(request.args.get("number", 1, int), at)
        return download(source.chunks(), f"draft-report.{file.file_type}")

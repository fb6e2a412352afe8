"""The outline and where the check of facts stands; and an agency's page about the draft."""

from collections.abc import Iterator
from contextlib import contextmanager

from flask import Blueprint, Response, render_template, request

from services.intake.domain.report_outline import OUTLINE
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording, recording
from services.intake.review.handlers.local_review import fact_checks, report_drafts
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import guarded, may, subject
from shared.web.downloads import download


@contextmanager
def _on(front: Front, **address: str) -> Iterator[Recording]:
    with front.units() as uow:
        yield recording(address, actor(), uow, front.desk, subject())


def add(pages: Blueprint, front: Front) -> None:
    """The routes."""

    @pages.get("/cases/<case>/drafts")
    @guarded(Action.REVIEW_SEE, target=front.of_case)
    def drafts_page(case: str) -> str:
        with _on(front, case=case) as at:
            check = fact_checks.fact_check(at)
            return render_template(
                "review/report_drafts.html",
                case=case,
                reference=at.reference,
                outline=OUTLINE,
                number=report_drafts.standing_draft(case, at.uow)[0],
                check=check,
                replies=fact_checks.replies(check, at) if check else [],
                late=check is not None and check.due_on < at.desk.today(),
                waiting=len(fact_checks.waiting_comments(case, at.uow)),
                conducts=may(Action.REVIEW_CONDUCT, Target(case=case)),
                back=f"/cases/{case}/review",
            )

    @pages.get("/requests/<request_id>/draft")
    @guarded(Action.REQUEST_SEE, target=front.of_request)
    def draft_page(request_id: str) -> str:
        with _on(front, request_id=request_id) as at:
            check = fact_checks.fact_check(at)
            return render_template(
                "review/fact_check.html",
                check=check,
                reply=fact_checks.replies(check, at)[0] if check else None,
                back=f"/requests/{request_id}",
            )

    @pages.get("/cases/<case>/report-outline")
    @guarded(Action.REVIEW_SEE, target=front.of_case, file=True)
    def download_outline(case: str) -> Response:  # noqa: ARG001 - for the guard
        return download([report_drafts.outline_file()], "report-outline.docx")

    @pages.get("/requests/<request_id>/draft/file")
    @guarded(Action.REQUEST_SEE, target=front.of_request, file=True)
    def download_draft(request_id: str) -> Response:
        with _on(front, request_id=request_id) as at:
            file, source = fact_checks.open_draft(request.args.get("number", 1, int), at)
        return download(source.chunks(), f"draft-report.{file.file_type}")

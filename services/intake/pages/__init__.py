"""Intake's pages: requests, documents, and the steps of a review.

The files here are help, the privacy and other statements, and the parts that several pages use.
Start with ``ROOMS`` below, which lists the pages, and ``shown.py``.
"""

from typing import Any

from flask import Blueprint

from services.intake.front import Front
from services.intake.pages import help_page, statements
from services.intake.pages.documents import document_pages, file_passwords
from services.intake.pages.requests import (
    issuing,
    officer_links,
    partnership_form,
    sending,
    typed_answers,
)
from services.intake.pages.requests import one_request as requests
from services.intake.pages.review import (
    breaches,
    case_records,
    correspondence,
    information_requests,
    panel_cases,
    rapid_review,
    recommendations,
    restore_holds,
    taking_back,
)
from services.intake.pages.review.deadlines import facts, holidays
from services.intake.pages.review.decision import page as decision
from services.intake.pages.review.family import letters as family
from services.intake.pages.review.family import taking_part
from services.intake.pages.review.figures import dashboard
from services.intake.pages.review.local_review import report_drafts, shared_texts
from services.intake.pages.review.messages import answers
from services.intake.pages.review.messages import from_readers as messages
from services.intake.pages.review.national_review import pool
from services.intake.pages.review.national_review import reviews as national
from services.intake.pages.review.overview import board, case, review_tasks, today
from services.intake.pages.review.papers import author_lists
from services.intake.pages.review.publication import public_reviews
from services.intake.pages.review.start import (
    existing_cases,
    notification_pack,
    referrals,
    threshold,
)
from services.intake.pages.review.team import signatories, team_page
from services.intake.pages.shown import clock_tag, drawn, file_size
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import may

ROOMS = (
    existing_cases,
    correspondence,
    dashboard,
    review_tasks,
    national,
    pool,
    report_drafts,
    author_lists,
    taking_part,
    public_reviews,
    breaches,
    information_requests,
    panel_cases,
    help_page,
    statements,
    shared_texts,
    recommendations,
    officer_links,
    notification_pack,
    referrals,
    rapid_review,
    family,
    messages,
    answers,
    today,
    board,
    case,
    case_records,
    document_pages,
    facts,
    threshold,
    issuing,
    requests,
    sending,
    typed_answers,
    file_passwords,
    partnership_form,
    decision,
    signatories,
    team_page,
    holidays,
    restore_holds,
    taking_back,
)


def blueprint(front: Front) -> Blueprint:
    """Every page of the service but those of the front desk."""
    pages = Blueprint("intake", __name__, template_folder="../templates")
    pages.add_app_template_filter(file_size, "file_size")
    pages.add_app_template_global(clock_tag, "clock_tag")
    pages.add_app_template_global(drawn, "drawn")
    pages.app_context_processor(_given)
    for room in ROOMS:
        room.add(pages, front)
    return pages


def _given() -> dict[str, Any]:
    """What templates may ask: what this person can do."""
    return {
        "may_open": lambda: may(Action.CASE_OPEN),
        "sees": lambda case: may(Action.CASE_SEE, Target(case=case)),
        "may_manage": lambda case: may(Action.CASE_MANAGE, Target(case=case)),
        "sees_decision": lambda case: may(Action.DECISION_SEE, Target(case=case)),
        "edits": lambda case: may(Action.DECISION_EDIT, Target(case=case)),
        "signs": lambda case: may(Action.DECISION_SIGN, Target(case=case)),
        "sends": lambda target: may(Action.UPLOAD_MAKE, target),
        "withdraws": lambda target: may(Action.DOCUMENT_WITHDRAW, target),
    }

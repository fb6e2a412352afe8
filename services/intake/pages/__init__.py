"""Intake's pages: the board, the case, requests and uploads, the decision."""

from __future__ import annotations

from typing import Any

from flask import Blueprint

from services.intake.front import Front
from services.intake.pages import (
    agency_forms,
    documents,
    file_passwords,
    help_page,
    issuing,
    officer_links,
    requests,
    sending,
    statements,
    typed_answers,
)
from services.intake.pages._deadline_words import explain_deadline, name_deadline
from services.intake.pages.review import (
    _author_lists,
    answers,
    board,
    breaches,
    case,
    case_records,
    correspondence,
    decision,
    existing_cases,
    facts,
    family,
    figures,
    holidays,
    information_requests,
    messages,
    national,
    notification_pack,
    panel_cases,
    pool,
    publication,
    rapid_review,
    recommendations,
    referrals,
    report_drafts,
    restore_holds,
    review_tasks,
    shared_texts,
    signatories,
    taking_part,
    team,
    threshold,
    today,
)
from services.intake.pages.shown import clock_tag, drawn, file_size
from shared.domain.policy import Action, Target
from shared.web.guard import may

ROOMS = (
    existing_cases,
    correspondence,
    figures,
    review_tasks,
    national,
    pool,
    report_drafts,
    _author_lists,
    taking_part,
    publication,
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
    documents,
    facts,
    threshold,
    issuing,
    requests,
    sending,
    typed_answers,
    file_passwords,
    agency_forms,
    decision,
    signatories,
    team,
    holidays,
    restore_holds,
)


def blueprint(front: Front) -> Blueprint:
    """Every page of the service but those of the front desk."""
    pages = Blueprint("intake", __name__, template_folder="../templates")
    pages.add_app_template_filter(file_size, "file_size")
    pages.add_app_template_global(clock_tag, "clock_tag")
    pages.add_app_template_global(name_deadline, "name_deadline")
    pages.add_app_template_global(explain_deadline, "explain_deadline")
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

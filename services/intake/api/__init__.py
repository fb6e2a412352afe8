"""The intake API: requests, uploads, documents and guests, and the schemas of every route.

Cases, clocks and decisions are in ``review``. Start with ``requests.py``.
"""

from flask_smorest import Blueprint

from services.intake.api import guests, requests, uploads
from services.intake.api.review import (
    case_records,
    cases,
    correspondence,
    decisions,
    existing_cases,
    figures,
    messages,
    national,
    panel_cases,
    publication,
    recommendations,
    report_drafts,
    review_tasks,
    shared_texts,
    start,
    taking_part,
)
from services.intake.front import Front


def blueprint(front: Front) -> Blueprint:
    """Every API route of the service but those of the front desk."""
    api = Blueprint("intake_api", __name__, url_prefix="/api/v1")
    cases.add(api, front)
    start.add(api, front)
    existing_cases.add(api, front)
    case_records.add(api, front)
    review_tasks.add(api, front)
    requests.add(api, front)
    uploads.add(api, front)
    guests.add(api, front)
    decisions.add(api, front)
    messages.add(api, front)
    national.add(api, front)
    report_drafts.add(api, front)
    taking_part.add(api, front)
    shared_texts.add(api, front)
    recommendations.add(api, front)
    panel_cases.add(api, front)
    publication.add(api, front)
    figures.add(api, front)
    correspondence.add(api, front)
    return api

"""Gathers the API routes of registers, documents, decisions and approvals into one blueprint."""

from flask_smorest import Blueprint

from services.redaction.web import copies_api, documents_api
from services.redaction.web.desk import Desk
from services.redaction.web.marks import decisions_api
from services.redaction.web.names import strangers_api
from services.redaction.web.papers import changes_api
from services.redaction.web.passages import api as passages_api
from services.redaction.web.register import api as register_api
from services.redaction.web.second_reading import approval_api


def blueprint(desk: Desk) -> Blueprint:
    """Every API route of the service."""
    api = Blueprint("redaction_api", __name__, url_prefix="/api/v1")
    register_api.add(api, desk)
    documents_api.add(api, desk)
    decisions_api.add(api, desk)
    strangers_api.add(api, desk)
    approval_api.add_risks(api, desk)
    passages_api.add(api, desk)
    copies_api.add(api, desk)
    approval_api.add_approvals(api, desk)
    changes_api.add(api, desk)
    return api

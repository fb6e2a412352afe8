"""Gathers the API routes of reading, managing releases and the log into one blueprint."""

from flask_smorest import Blueprint

from services.storage.web.audit import api as audit_api
from services.storage.web.audit.seen_desk import SeenDesk
from services.storage.web.desk import Desk
from services.storage.web.reader import api as reader_api
from services.storage.web.reader import bundle_api, passages_api
from services.storage.web.reader.reading import Reader
from services.storage.web.releases import api as release_api


def blueprint(desk: Desk, seen: SeenDesk) -> Blueprint:
    """Every API route of the service."""
    api = Blueprint("library_api", __name__, url_prefix="/api/v1")
    bundle_api.add(api, desk)
    reader_api.add(api, Reader(desk))
    passages_api.add(api, Reader(desk))
    release_api.add(api, desk)
    audit_api.add_log(api, desk)
    audit_api.add_seen(api, seen)
    return api

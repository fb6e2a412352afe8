"""One OpenAPI document with just what an agency, a reviewer and the Panel's receiver need.

It is cut from the descriptions that intake and storage serve, each time it is asked for, so it
says what the running routes say. Only the operations' ids and their users are declared here. The
services' own descriptions get no ids: that would rename the functions of clients made from them.
"""

from collections.abc import Callable, Iterator
from copy import deepcopy
from dataclasses import dataclass
from typing import Any, NoReturn

import flask

from shared.contracts import panel_wire
from shared.domain.access.policy import Action
from shared.domain.errors import Unavailable
from shared.web.access.guard import guarded
from shared.web.descriptions import read_description

ADDRESS = "/api/openapi.json"
Description = dict[str, Any]
Describe = Callable[[], Description]
"""Gives another service's description. Raises Unavailable if that service does not answer."""


@dataclass(frozen=True, slots=True)
class Operation:
    """One route of a service, by its path below ``/api/v1``. Clients rely on the ``id``."""

    id: str
    method: str
    path: str


FOR_AGENCIES = (
    Operation("list_requests", "get", "/requests"),
    Operation("get_request", "get", "/requests/{request_id}"),
    Operation("get_identity_sheet", "get", "/requests/{request_id}/identity-sheet"),
    Operation("start_upload", "post", "/requests/{request_id}/uploads"),
    Operation("send_upload_bytes", "patch", "/uploads/{upload}"),
    Operation("get_upload", "get", "/uploads/{upload}"),
    Operation("complete_upload", "post", "/uploads/{upload}/complete"),
    Operation("unlock_upload", "post", "/uploads/{upload}/unlock"),
    Operation("cancel_upload", "delete", "/uploads/{upload}"),
    Operation("complete_return", "post", "/requests/{request_id}/complete"),
    Operation("sign_nil_return", "post", "/requests/{request_id}/nil-return"),
    Operation("list_documents", "get", "/requests/{request_id}/documents"),
    Operation("get_document", "get", "/documents/{document}"),
    Operation("get_receipt", "get", "/documents/{document}/receipt"),
    Operation("withdraw_document", "post", "/documents/{document}/withdraw"),
    Operation("make_referral", "post", "/referrals"),
    Operation("list_referrals", "get", "/referrals"),
)
FOR_REVIEWERS = (
    Operation("list_releases", "get", "/releases"),
    Operation("download_file", "get", "/releases/{release}/files/{item}"),
    Operation("download_bundle", "get", "/releases/{release}/bundle"),
    Operation("download_single_pdf", "get", "/releases/{release}/bundle.pdf"),
)
_TAGS = [
    {"name": "agency", "description": "With an agency's API token, which begins `lgt_`."},
    {"name": "reviewer", "description": "With a reviewer's token, which begins `lgr_`."},
    {"name": "panel", "description": "What Lockgate sends to the Panel's receiver."},
]
_BEARER = {
    "type": "http",
    "scheme": "bearer",
    "description": "An agency's or a reviewer's token, as it was shown when it was made.",
}


def describe_nothing() -> NoReturn:
    """Stand in for storage's description in an intake that was given nobody to ask."""
    raise Unavailable("service-not-connected", "This information is not available at the moment.")


def blueprint(describe_storage: Describe) -> flask.Blueprint:
    """Return the route that serves the document to anybody."""
    routes = flask.Blueprint("client_description", __name__)

    @routes.get(ADDRESS)
    @guarded(Action.PUBLIC)
    def serve_description() -> flask.Response:
        return flask.jsonify(combine(read_description(flask.current_app), describe_storage()))

    return routes


def combine(intake: Description, storage: Description) -> Description:
    """Return the clients' document. Its paths begin at the root of the site."""
    document: Description = {
        "openapi": intake["openapi"],
        "info": {
            "title": "Lockgate",
            "version": intake["info"]["version"],
            "description": "What an agency, a reviewer and the Panel's receiver need.",
        },
        "servers": [{"url": "/"}],
        "security": [{"token": []}],
        "tags": _TAGS,
        "paths": {},
        "webhooks": {"pack": panel_wire.RECEIVE_PACK},
        "components": {
            "securitySchemes": {"token": _BEARER},
            "schemas": dict(panel_wire.SCHEMAS),
        },
    }
    for operation in FOR_AGENCIES:
        _copy_operation(operation, "agency", intake, document)
    for operation in FOR_REVIEWERS:
        _copy_operation(operation, "reviewer", storage, document)
    return document


def _copy_operation(
    operation: Operation, user: str, source: Description, document: Description
) -> None:
    own_path = f"/api/v1{operation.path}"
    path_item = source["paths"][own_path]
    described = deepcopy(path_item[operation.method])
    described["operationId"] = operation.id
    described["tags"] = [user]
    described["parameters"] = [*path_item.get("parameters", ()), *described.get("parameters", ())]
    mount = source["servers"][0]["url"].rstrip("/")
    document["paths"].setdefault(mount + own_path, {})[operation.method] = described
    _copy_components(described, source, document)


def _copy_components(part: Any, source: Description, document: Description) -> None:
    """Copy every component that ``part`` refers to, and those that they refer to in turn."""
    for reference in _find_references(part):
        *_, section, name = reference.split("/")
        component = source["components"][section][name]
        copied = document["components"].setdefault(section, {})
        if name not in copied:
            copied[name] = component
            _copy_components(component, source, document)
        elif copied[name] != component:
            raise ValueError(f"two services describe different things as {reference}")


def _find_references(part: Any) -> Iterator[str]:
    if isinstance(part, dict):
        if "$ref" in part:
            yield part["$ref"]
        for member in part.values():
            yield from _find_references(member)
    elif isinstance(part, list):
        for member in part:
            yield from _find_references(member)

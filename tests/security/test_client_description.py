"""The one OpenAPI document for an agency, a reviewer and the Panel's receiver."""

import json
import re
from collections.abc import Iterator

import pytest
from openapi_spec_validator import validate

from services.intake.api.client_description import ADDRESS, combine
from services.intake.people.domain import TOKEN_SCOPES
from shared.web.access.guard import mark_of
from shared.web.descriptions import read_description
from tests.security.canary.programs import OPEN_TO_A_TOKEN
from tests.security.canary.site import Browser, Site, open_site

OPERATIONS = {
    "list_requests": ("GET", "/api/v1/requests"),
    "get_request": ("GET", "/api/v1/requests/{request_id}"),
    "get_identity_sheet": ("GET", "/api/v1/requests/{request_id}/identity-sheet"),
    "start_upload": ("POST", "/api/v1/requests/{request_id}/uploads"),
    "send_upload_bytes": ("PATCH", "/api/v1/uploads/{upload}"),
    "get_upload": ("GET", "/api/v1/uploads/{upload}"),
    "complete_upload": ("POST", "/api/v1/uploads/{upload}/complete"),
    "unlock_upload": ("POST", "/api/v1/uploads/{upload}/unlock"),
    "cancel_upload": ("DELETE", "/api/v1/uploads/{upload}"),
    "complete_return": ("POST", "/api/v1/requests/{request_id}/complete"),
    "sign_nil_return": ("POST", "/api/v1/requests/{request_id}/nil-return"),
    "list_documents": ("GET", "/api/v1/requests/{request_id}/documents"),
    "get_document": ("GET", "/api/v1/documents/{document}"),
    "get_receipt": ("GET", "/api/v1/documents/{document}/receipt"),
    "withdraw_document": ("POST", "/api/v1/documents/{document}/withdraw"),
    "make_referral": ("POST", "/api/v1/referrals"),
    "list_referrals": ("GET", "/api/v1/referrals"),
    "list_releases": ("GET", "/library/api/v1/releases"),
    "download_file": ("GET", "/library/api/v1/releases/{release}/files/{item}"),
    "download_bundle": ("GET", "/library/api/v1/releases/{release}/bundle"),
    "download_single_pdf": ("GET", "/library/api/v1/releases/{release}/bundle.pdf"),
}
"""The operation ids on which generated clients rely, each with its method and path."""


@pytest.fixture(scope="module")
def site(tmp_path_factory) -> Iterator[Site]:
    """The four services, without a case."""
    with open_site(tmp_path_factory.mktemp("description") / "data") as site:
        yield site


@pytest.fixture(scope="module")
def document(site: Site) -> dict:
    """The document as anybody gets it."""
    return Browser(site, "stranger").get(ADDRESS).json


def list_operations(document: dict) -> dict[str, tuple[str, str, dict]]:
    """The method, path and description of each operation, by its id."""
    return {
        operation["operationId"]: (method.upper(), path, operation)
        for path, methods in document["paths"].items()
        for method, operation in methods.items()
    }


def test_it_is_valid_and_holds_nothing_that_is_not_used(document):
    """A validator of another make accepts it, and something refers to every component."""
    validate(document)
    used = set(re.findall(r"#/components/schemas/(\w+)", json.dumps(document)))
    assert used == document["components"]["schemas"].keys()
    assert document["components"]["securitySchemes"]["token"]["scheme"] == "bearer"


def test_each_operation_is_a_route_that_its_users_token_may_call(site, document):
    """Paths begin at the site's root, and a reviewer's are all that her token reaches."""
    for_reviewers = set()
    for method, path, operation in list_operations(document).values():
        route, _ = site.match_route(re.sub(r"{\w+}", "1", path), method)
        if operation["tags"] == ["reviewer"]:
            for_reviewers.add(route.path)
        else:
            assert mark_of(route.view, method).action in TOKEN_SCOPES, path
    assert for_reviewers == OPEN_TO_A_TOKEN


def test_every_body_has_a_schema(document):
    """A generator leaves out an operation whose request or answer has none."""
    for name, (_, _, operation) in list_operations(document).items():
        status, success = min(operation["responses"].items())
        bodies = [] if status == "204" else [success]
        if "requestBody" in operation:
            bodies.append(operation["requestBody"])
        for body in bodies:
            assert body.get("content"), name
            assert all(media.get("schema") for media in body["content"].values()), name


def test_an_upload_declares_its_bytes_and_its_headers(document):
    """Without these a generated client cannot upload, resume or safely repeat."""
    operations = {name: found[2] for name, found in list_operations(document).items()}

    def list_headers(name: str) -> list[str]:
        return [one["name"] for one in operations[name]["parameters"] if one["in"] == "header"]

    assert list_headers("start_upload") == list_headers("make_referral") == ["Idempotency-Key"]
    assert list_headers("send_upload_bytes") == ["Upload-Offset"]
    sending = operations["send_upload_bytes"]
    assert "Upload-Offset" in sending["responses"]["204"]["headers"]
    for body in (sending["requestBody"], operations["download_bundle"]["responses"]["200"]):
        assert body["content"]["application/octet-stream"]["schema"]["format"] == "binary"


def test_every_operation_keeps_its_id(document):
    """Clients name their functions after these ids, so a changed one shows here."""
    described = {name: found[:2] for name, found in list_operations(document).items()}
    assert described == OPERATIONS


def test_two_different_schemas_of_one_name_are_not_merged(site):
    """One of them would be described wrongly."""
    described = {one.name: read_description(one.web) for one in site.parts.services}
    storage = json.loads(json.dumps(described["storage"]).replace('/Item"', '/Upload"'))
    storage["components"]["schemas"]["Upload"] = storage["components"]["schemas"]["Item"]
    with pytest.raises(ValueError, match="Upload"):
        combine(described["intake"], storage)

"""The workbench's API: a document's marks, its pages one at a time, search, and changes."""

import json
from functools import partial
from typing import Any

from flask import Response, request, url_for
from flask_smorest import Blueprint

from services.redaction.web.desk import Desk
from services.redaction.web.marks import schemas
from services.redaction.web.marks.workbench import Workbench
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded

_PAGE = "/items/<item>/pages/<int:page>"
_BODY = 2 << 20  # a decision on 30,000 marks


def blueprint(desk: Desk) -> Blueprint:
    """The workbench's routes. Answers are long and made as JSON; their schemas describe them."""
    api: Any = Blueprint("workbench_api", __name__, url_prefix="/api/v1/documents/<document>")
    bench = Workbench(desk)

    @api.get("/workbench")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(schemas.OutlineSchema, location="query")
    @api.response(200, schemas.WorkbenchSchema)
    @api.alt_response(304, description="Nothing changed since the ETag in If-None-Match.")
    def workbench(asked: dict[str, bool], document: str) -> Response:
        """A document's pages and marks, grouped by person and value."""
        known = request.if_none_match
        if known and known.contains_weak(tag := bench.tag(document)):
            return _tagged(Response(status=304), tag)
        shown, tag = bench.view(document, **asked)
        return _tagged(_json(shown), tag) if tag else _json(shown)

    @api.get(_PAGE)
    @guarded(Action.REDACTION_SEE, desk.find_item_target)
    @api.response(200, schemas.PageSchema)
    def see_page(document: str, item: str, page: int) -> Response:
        """One page: its text, and the words on its picture or else its blocks."""
        picture = url_for(".page_picture", document=document, item=item, page=page)
        return _json(bench.page(document, item, page, picture))

    @api.get(f"{_PAGE}/picture")
    @guarded(Action.REDACTION_SEE, desk.find_item_target)
    @api.arguments(schemas.PagePictureSchema, location="query")
    @api.response(200, {"type": "string", "format": "binary"}, content_type="image/png")
    def page_picture(asked: dict[str, Any], document: str, item: str, page: int) -> Response:
        """The upright page without marks, or the whole page as it was sent."""
        picture = bench.picture(document, item, page, asked["dpi"], whole=asked["whole"])
        return Response(picture, mimetype="image/png")

    _add_searches(api, desk, bench)
    _add_neighbours(api, desk, bench)

    @api.post("/changes")
    @guarded(Action.REDACTION_DECIDE, desk.find_target, max_body=_BODY)
    @api.arguments(schemas.ChangesSchema)
    @api.response(200, schemas.ResultsSchema)
    def change(body: dict[str, Any], document: str) -> Response:
        """Make changes in order, each at most once; one that fails does not stop the rest."""
        results = [
            bench.change(document, one.get("key"), partial(schemas.checked_change, one))
            for one in body["changes"]
        ]
        shown = None
        if body["workbench"]:
            shown, _tag = bench.view(document, wait_for_outcomes=body["wait_for_outcomes"])
        return _json({"results": results, "workbench": shown})

    made: Blueprint = api
    return made


def _add_searches(api: Any, desk: Desk, bench: Workbench) -> None:
    """The routes that list places."""

    @api.get("/search")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(schemas.SearchSchema, location="query")
    @api.response(200, schemas.HitsSchema)
    def search(asked: dict[str, str], document: str) -> Response:
        """Where some words stand in the document."""
        return _json(bench.search(document, asked["words"]))

    @api.post("/search")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(schemas.SearchSchema)
    @api.response(200, schemas.HitsSchema)
    def search_by_body(body: dict[str, str], document: str) -> Response:
        """The same with the words in the body, so that no proxy logs a name."""
        return _json(bench.search(document, body["words"]))

    @api.post("/case-search")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(schemas.SearchSchema)
    @api.response(200, schemas.CasePlacesSchema)
    def search_case(body: dict[str, str], document: str) -> Response:
        """Where some words occur in any document of the case."""
        return _json(bench.search_case(document, body["words"]))

    @api.post("/places")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(schemas.SecretsSchema)
    @api.response(200, schemas.CasePlacesSchema)
    def list_places(body: dict[str, list[str]], document: str) -> Response:
        """Where the case holds the secrets of a change's ``reach``, or this document's doubts."""
        return _json(bench.list_places(document, body["secrets"]))


def _add_neighbours(api: Any, desk: Desk, bench: Workbench) -> None:
    """The routes about other documents of the case."""

    @api.get("/differences")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.response(200, schemas.DifferencesSchema)
    def list_differences(document: str) -> Response:
        """What is hidden here and readable in a near copy, or the other way round."""
        return _json(bench.list_differences(document))

    @api.get("/next")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.response(200, schemas.NextDocumentSchema)
    def find_next(document: str) -> Response:
        """The document to decide after this one."""
        return _json(bench.find_next(document))


def _json(body: object) -> Response:
    """Without the sorting of keys, which is half the cost of many marks."""
    return Response(json.dumps(body, separators=(",", ":")), mimetype="application/json")


def _tagged(response: Response, tag: str) -> Response:
    response.set_etag(tag)
    return response

"""Storage's API: releases, their files, the log and its proofs."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from flask import Response, request
from flask_smorest import Blueprint

from services.storage.domain.records import Job
from services.storage.handlers.audit.logbook import Line
from services.storage.handlers.reader.reading import ReleaseView, is_recipient
from services.storage.web.audit.seen_desk import SeenDesk
from services.storage.web.desk import Desk
from services.storage.web.downloads.streaming import send
from services.storage.web.maintenance.key_desk import JobSchema, KeyDesk, KeysSchema, StartSchema
from services.storage.web.reader import api as reader_api
from services.storage.web.reader import passages_api
from services.storage.web.reader.reading import Reader
from services.storage.web.schemas import (
    DownloadsSchema,
    ExpirySchema,
    LineSchema,
    ProofQuery,
    ProofSchema,
    QuestionSchema,
    RecallSchema,
    ReleaseSchema,
    SoughtSchema,
    to_question,
    to_sought,
)
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, identity, subject
from shared.web.descriptions import BYTES

MOST_LINES = 1000
_XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_CONTENTS = {
    "name": "contents",
    "in": "query",
    "required": False,
    "description": "Begin the ZIP with a PDF of the contents and the key to the labels.",
    "schema": {"type": "string", "enum": ["yes"]},
}


def _describe_download(*media_types: str) -> dict[int, Any]:
    """Return the description of an answer that is a file of one of these types, or a package."""
    content = dict.fromkeys(("application/octet-stream", *media_types), BYTES)
    about = "The file. If the release is encrypted to your key, a package that holds it."
    return {200: {"description": about, "content": content}}


def blueprint(desk: Desk, seen: SeenDesk) -> Blueprint:
    """Every API route of the service."""
    api = Blueprint("library_api", __name__, url_prefix="/api/v1")
    _reading_routes(api, desk)
    reader_api.add(api, Reader(desk))
    passages_api.add(api, Reader(desk))
    _managing_routes(api, desk)
    _log_routes(api, desk)
    _seen_routes(api, seen)
    return api


def _reading_routes(api: Any, desk: Desk) -> None:
    @api.get("/releases")
    @guarded(Action.OWN_BUNDLES)
    @api.response(200, ReleaseSchema(many=True))
    def list_releases() -> list[ReleaseView]:
        """What was released to you, newest first."""
        who = subject()
        views = desk.releases_of(who.person, who.bound_to)
        if not who.token:
            return views
        # A token learns nothing of her other cases and roles, nor of her access once it has ended.
        return [view for view in views if view.readable and is_recipient(who, view.release)]

    @api.get("/releases/<release>/files/<item>")
    @guarded(Action.RELEASE_DOWNLOAD, lambda args: desk.release_target(args["release"]))
    @api.doc(responses=_describe_download("application/pdf", "text/plain", "text/csv", _XLSX))
    @api.response(200)
    def read_file(release: str, item: str) -> Response:
        """One file of a release to you. The opening is put on record first."""
        return send(desk.file(release, item, subject()))

    @api.get("/releases/<release>/bundle")
    @guarded(Action.RELEASE_DOWNLOAD, lambda args: desk.release_target(args["release"]))
    @api.doc(parameters=[_CONTENTS], responses=_describe_download("application/zip"))
    @api.response(200)
    def read_bundle(release: str) -> Response:
        """Everything in a release to you as a ZIP, with proofs and a manifest.

        With ``?contents=yes`` it opens with a PDF of the contents and the key, as on the page.
        """
        contents = request.args.get("contents") == "yes"
        return send(desk.everything(release, subject(), contents=contents))

    @api.get("/releases/<release>/bundle.pdf")
    @guarded(Action.RELEASE_DOWNLOAD, lambda args: desk.release_target(args["release"]))
    @api.doc(responses=_describe_download("application/pdf"))
    @api.response(200)
    def read_single_pdf(release: str) -> Response:
        """Its PDFs as one, with contents, bookmarks and running page numbers."""
        return send(desk.bind(release, subject()))


def _managing_routes(api: Any, desk: Desk) -> None:
    @api.get("/releases/<release>")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.response(200, ReleaseSchema)
    def see_release(release: str) -> ReleaseView:
        """One release of a case that you manage."""
        return desk.release(release)

    @api.post("/releases/<release>/recall")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(RecallSchema)
    @api.response(204)
    def recall_release(sent: dict[str, str], release: str) -> None:
        """Stop all reading of a release at once."""
        desk.recall(release, sent["reason"], identity().actor)

    @api.put("/releases/<release>/expiry")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(ExpirySchema)
    @api.response(204)
    def set_expiry(sent: dict[str, datetime], release: str) -> None:
        """Set when a release ends; one that has ended opens again."""
        desk.change_expiry(release, sent["expires_at"], identity().actor)

    @api.put("/releases/<release>/downloads")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(DownloadsSchema)
    @api.response(204)
    def set_downloads(sent: dict[str, bool], release: str) -> None:
        """Allow or stop downloading. Reading in the browser goes on."""
        desk.allow_downloads(release, identity().actor, allow=sent["allowed"])

    @api.post("/releases/<release>/reopen")
    @guarded(Action.RELEASE_MANAGE, lambda args: desk.release_target(args["release"]))
    @api.arguments(ExpirySchema)
    @api.response(204)
    def reopen_release(sent: dict[str, datetime], release: str) -> None:
        """Open a recalled release again."""
        desk.reopen(release, sent["expires_at"], identity().actor)


def _log_routes(api: Any, desk: Desk) -> None:
    @api.get("/log/entries")
    @guarded(Action.LOG_SEE)
    @api.arguments(QuestionSchema, location="query")
    @api.response(200, LineSchema(many=True))
    def list_entries(asked: dict[str, Any]) -> list[Line]:
        """Who opened what, and when: the newest thousand entries that match."""
        return desk.ask(to_question(asked), MOST_LINES)

    @api.get("/log/checkpoint")
    @guarded(Action.LOG_SEE)
    @api.response(200, content_type="text/plain")
    def see_checkpoint() -> Response:
        """The log's present signed checkpoint."""
        return Response(desk.checkpoint(), mimetype="text/plain")

    @api.get("/log/inclusion")
    @guarded(Action.LOG_SEE)
    @api.arguments(ProofQuery, location="query")
    @api.response(200, ProofSchema)
    def prove_inclusion(asked: dict[str, int]) -> dict[str, list[str]]:
        """That entry ``first`` stands in the log of ``size`` entries."""
        proof = desk.inclusion(asked["first"], asked["size"])
        return {"hashes": [one.hex() for one in proof]}

    @api.get("/log/consistency")
    @guarded(Action.LOG_SEE)
    @api.arguments(ProofQuery, location="query")
    @api.response(200, ProofSchema)
    def prove_consistency(asked: dict[str, int]) -> dict[str, list[str]]:
        """That the log of ``first`` entries begins the log of ``size`` entries."""
        proof = desk.consistency(asked["first"], asked["size"])
        return {"hashes": [one.hex() for one in proof]}


def keys_blueprint(desk: KeyDesk) -> Blueprint:
    """Every API route of the keys."""
    api = Blueprint("keys_api", __name__, url_prefix="/api/v1/keys")
    _key_routes(api, desk)
    return api


def _key_routes(api: Any, desk: KeyDesk) -> None:
    @api.get("")
    @guarded(Action.KEYS_MANAGE)
    @api.response(200, KeysSchema)
    def see_keys() -> dict[str, Any]:
        """The root key's id, the copies of the keyring, and every job."""
        return desk.state()

    @api.post("/jobs")
    @guarded(Action.KEYS_MANAGE)
    @api.arguments(StartSchema)
    @api.response(202, JobSchema)
    def start_job(sent: dict[str, str]) -> Job:
        """Begin a rotation or re-sealing, or see the one that runs already."""
        return desk.start(sent, identity().actor)


def _seen_routes(api: Any, seen: SeenDesk) -> None:
    @api.get("/cases/<case>/seen")
    @guarded(Action.SEEN_SEE, lambda args: seen.case_target(args["case"]))
    @api.arguments(SoughtSchema, location="query")
    @api.response(200, LineSchema(many=True))
    def who_saw(asked: dict[str, Any], case: str) -> list[Line]:
        """Who opened a document, or a page of it, newest first."""
        return seen.who_saw(to_sought(case, asked))

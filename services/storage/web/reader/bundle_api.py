"""The API with which a recipient lists and downloads what was released to her."""

from typing import Any

from flask import Response, request

from services.storage.handlers.reader.reading import ReleaseView, is_recipient
from services.storage.web.desk import Desk
from services.storage.web.downloads.streaming import send
from services.storage.web.schemas import (
    ReleaseSchema,
)
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, subject
from shared.web.descriptions import BYTES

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


def add(api: Any, desk: Desk) -> None:
    """Add the recipient's routes to the blueprint."""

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

"""Uploads: begin, ask how far, send on, finish. A cut connection goes on at the offset held.

POST  /requests/<request>/uploads   {"name", "size"}        201, Location, Upload-Offset
HEAD  /uploads/<upload>                                     200, Upload-Offset
PATCH /uploads/<upload>   Upload-Offset: n, bytes           204, Upload-Offset
POST  /uploads/<upload>/complete                            200
POST  /uploads/<upload>/unlock      {"passwords"}           200
"""

from collections.abc import Iterator
from typing import Any

from flask import Response, request
from flask_smorest import Blueprint

from services.intake.api import schemas
from services.intake.domain.documents.accepted import Document
from services.intake.domain.documents.uploads import MAX_SIZE, Channel, Upload, UploadState
from services.intake.front import Front, actor
from services.intake.handlers.documents import uploads
from services.intake.handlers.documents.file_passwords import unlock_upload
from services.intake.words import refusal_help
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.domain.ids import new_id
from shared.web.access.guard import guarded, subject
from shared.web.descriptions import BYTES, IDEMPOTENCY_KEY

OFFSET = "Upload-Offset"
_PIECE = 1 << 20
_OFFSET_PARAMETER = {
    "name": OFFSET,
    "in": "header",
    "required": True,
    "description": "Where these bytes belong in the file: what was received so far.",
    "schema": {"type": "integer", "minimum": 0},
}
_BYTES = {"required": True, "content": {"application/octet-stream": BYTES}}
_OFFSET_ANSWER = {
    OFFSET: {"description": "How many bytes of the file are held.", "schema": {"type": "integer"}}
}
_CHANNEL_PARAMETER = {
    "name": "channel",
    "in": "query",
    "required": False,
    "description": "Keep the request open until its return is said to be complete.",
    "schema": {"type": "string", "enum": [Channel.PAGE.value]},
}


def add(api: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""

    @api.post("/requests/<request_id>/uploads")
    @guarded(Action.UPLOAD_MAKE, target=front.of_request)
    @api.arguments(schemas.StartUploadSchema)
    @api.doc(parameters=[IDEMPOTENCY_KEY, _CHANNEL_PARAMETER])
    @api.response(201, schemas.UploadSchema, headers=_OFFSET_ANSWER)
    def start(sent: dict[str, Any], request_id: str) -> Any:
        """Announce a file; the same idempotency key answers the same upload.

        With ``?channel=page`` the request stays open until its return is said to be complete.
        """
        new = uploads.NewUpload(
            request_id,
            sent["name"],
            sent["size"],
            request.headers.get("Idempotency-Key") or new_id("key"),
            replaces=sent["replaces"] or request.args.get("replaces", ""),
            sha256=sent["sha256"],
            channel=Channel.PAGE if request.args.get("channel") == Channel.PAGE else None,
        )
        with front.units() as uow:
            made = uploads.start_upload(
                new, person=actor(), agency=subject().agency, uow=uow, desk=front.desk
            )
            uow.commit()
        headers = {"Location": f"/api/v1/uploads/{made.id}", **_offset(made)}
        return _describe(made, front), 201, headers

    @api.get("/uploads/<upload>")
    @guarded(Action.UPLOAD_SEE, target=front.of_upload)
    @api.response(200, schemas.UploadSchema, headers=_OFFSET_ANSWER)
    def see(upload: str) -> Any:
        """How far an upload is; HEAD gives the offset alone."""
        with front.units() as uow:
            found = uow.get(Upload, upload)
        return _describe(found, front), 200, _offset(found)

    @api.patch("/uploads/<upload>")
    @guarded(Action.UPLOAD_MAKE, target=front.of_upload, max_body=MAX_SIZE, streamed=True)
    @api.doc(parameters=[_OFFSET_PARAMETER], requestBody=_BYTES)
    @api.response(204, headers=_OFFSET_ANSWER)
    def append(upload: str) -> Response:
        """Send bytes from the offset held."""
        with front.units() as uow:
            done = uploads.append(upload, _sent_offset(), body(), uow=uow, desk=front.desk)
        return Response(status=204, headers=_offset(done))

    @api.post("/uploads/<upload>/complete")
    @guarded(Action.UPLOAD_MAKE, target=front.of_upload)
    @api.response(200, schemas.CompletedSchema)
    def complete(upload: str) -> Any:
        """Say that every byte was sent."""
        with front.units() as uow:
            done = uploads.finish(upload, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
        return {**_describe(done, front), "next": f"/requests/{done.request}"}

    @api.post("/uploads/<upload>/unlock")
    @guarded(Action.UPLOAD_MAKE, target=front.of_upload)
    @api.arguments(schemas.UnlockSchema)
    @api.response(200, schemas.UploadSchema)
    def unlock(sent: dict[str, Any], upload: str) -> Any:
        """Give a protected file's passwords: in place of ``complete``, or on ``needs_password``."""
        with front.units() as uow:
            done = unlock_upload(
                upload, sent["passwords"], by=actor(), uow=uow, desk=front.desk, unlock=front.unlock
            )
        return _describe(done, front)

    @api.delete("/uploads/<upload>")
    @guarded(Action.UPLOAD_MAKE, target=front.of_upload)
    @api.response(204)
    def cancel(upload: str) -> None:
        """Give up an upload that is not a document yet."""
        with front.units() as uow:
            uploads.cancel_upload(upload, by=actor(), uow=uow, desk=front.desk)
            uow.commit()


def shown(upload: Upload) -> dict[str, Any]:
    """An upload as the API shows it: never its file name.

    A locked one is shown as refused, so that a program without passwords does not wait for ever.
    """
    locked = upload.state is UploadState.LOCKED
    return {
        "id": upload.id,
        "request": upload.request,
        "state": UploadState.REFUSED if locked else upload.state,
        "received": upload.received,
        "declared_size": upload.declared_size,
        "document": upload.document,
        "reason": "file-encrypted" if locked else upload.reason,
        "needs_password": locked,
        "help": refusal_help(upload.reason) if upload.reason else "",
    }


def _describe(upload: Upload, front: Front) -> dict[str, Any]:
    """Return an upload with the state of its document, which may have been withdrawn since."""
    document_state = ""
    if upload.state is UploadState.ACCEPTED:
        with front.units() as uow:
            documents = uow.find(Document, id=upload.document)
        if documents:  # The partnership's form for agencies to fill in becomes no document.
            document_state = documents[0].state.value
    return {**shown(upload), "document_state": document_state}


def body() -> Iterator[bytes]:
    """The request's body as it arrives; raises when the connection is cut."""
    while piece := request.stream.read(_PIECE):
        yield piece


def _sent_offset() -> int:
    sent = request.headers.get(OFFSET, "")
    if not sent.isascii() or not sent.isdigit():
        raise Invalid("offset-header", "Send the offset of these bytes in Upload-Offset.")
    return int(sent)


def _offset(upload: Upload) -> dict[str, str]:
    return {OFFSET: str(upload.received)}

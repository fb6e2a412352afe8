"""Files that come by a plain form: an agency's own, and those that a manager got by email."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from flask import Blueprint, redirect, render_template, request

from services.intake.domain.documents.accepted import Document
from services.intake.domain.documents.uploads import MAX_NAME, MAX_SIZE, Channel, Upload
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.front import Front, actor
from services.intake.handlers.documents import uploads
from services.intake.handlers.documents.withdrawal import file_name
from services.intake.pages.multipart import FilePart, file_parts
from services.intake.pages.requests.one_request import request_page
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded

Start = Callable[[str, UnitOfWork], Upload]
"""Announces a file of this name."""

_OF_ONE_FILE = frozenset({"file-empty", "file-name", "upload-too-large"})


def add(pages: Blueprint, front: Front) -> None:
    """The routes that take a return's files."""

    @pages.post("/requests/<request_id>/upload")
    @guarded(Action.UPLOAD_MAKE, target=front.of_request, max_body=MAX_SIZE, streamed=True)
    def upload(request_id: str) -> Any:
        channel = Channel.PAGE if request.args.get("channel") == Channel.PAGE else None
        wrong = take_files(front, partial(_start, front, request_id, channel))
        if wrong:
            return _again(front, request_id, wrong), 422
        return redirect(f"/requests/{request_id}", 303)

    @pages.get("/requests/<request_id>/by-email")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def emailed_form(request_id: str) -> str:
        return _emailed(front, request_id, {})

    @pages.post("/requests/<request_id>/by-email")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request, max_body=MAX_SIZE, streamed=True)
    def add_emailed(request_id: str) -> Any:
        wrong = take_files(front, partial(_start, front, request_id, Channel.EMAIL))
        if wrong:
            return _emailed(front, request_id, {"file": wrong}), 422
        return redirect(f"/requests/{request_id}", 303)

    @pages.get("/documents/<document>/replace")
    @guarded(Action.UPLOAD_MAKE, target=front.of_document)
    def replace_form(document: str) -> str:
        with front.units() as uow:
            found = uow.get(Document, document)
        return _replacing(front, found, {})

    @pages.post("/uploads/<upload>/cancel")
    @guarded(Action.UPLOAD_MAKE, target=front.of_upload)
    def cancel_file(upload: str) -> Any:
        with front.units() as uow:
            place = uow.get(Upload, upload).request
            uploads.cancel_upload(upload, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
        return redirect(f"/requests/{place}", 303)


def take_files(front: Front, start: Start) -> str:
    """Take the present form's files as they stream in, never spooled to disk.

    Answers what is wrong, or nothing. A file that is refused is named, and stops no other.
    """
    taken, refused = 0, []
    try:
        for part in file_parts(request.stream, request.mimetype_params.get("boundary", "")):
            if part.name == "file" and part.file_name:
                try:
                    _take(front, start, part)
                    taken += 1
                except Invalid as error:
                    if error.code not in _OF_ONE_FILE:
                        raise
                    refused.append(f"{part.file_name[:MAX_NAME]}: {error.message}")
    except (Invalid, Conflict) as error:
        return " ".join([*refused, error.message])
    if refused and taken:
        refused.append("The other file arrived." if taken == 1 else "The other files arrived.")
    return " ".join(refused) if taken or refused else "Choose a file to send"


def _take(front: Front, start: Start, part: FilePart) -> None:
    with front.units() as uow:
        begun = start(part.file_name, uow)
        uow.commit()
    try:
        with front.units() as uow:
            uploads.append(begun.id, 0, part.chunks, uow=uow, desk=front.desk)
            uploads.finish(begun.id, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
    except Invalid:
        if begun.channel:  # a plain form cannot go on where it broke off
            with front.units() as uow:
                uploads.cancel_upload(begun.id, by=actor(), uow=uow, desk=front.desk)
                uow.commit()
        raise


def _start(
    front: Front, request_id: str, channel: Channel | None, name: str, uow: UnitOfWork
) -> Upload:
    replaces = request.args.get("replaces", "")
    new = uploads.NewUpload(request_id, name, None, new_id("key"), replaces, channel=channel)
    agency = uow.get(AgencyRequest, request_id).agency
    return uploads.start_upload(new, person=actor(), agency=agency, uow=uow, desk=front.desk)


def _again(front: Front, request_id: str, wrong: str) -> str:
    """The form that was sent, with what is wrong: a corrected version stays one."""
    errors = {"file": wrong}
    with front.units() as uow:
        visible = front.list_documents(request_id, uow)
    corrected = [document for document in visible if document.id == request.args.get("replaces")]
    if corrected:
        return _replacing(front, corrected[0], errors)
    return request_page(front, request_id, errors)


def _replacing(front: Front, document: Document, errors: Mapping[str, str]) -> str:
    return render_template(
        "intake/replace.html",
        document=document,
        name=file_name(document, front.desk),
        largest=front.desk.max_upload,
        errors=errors,
        back=f"/requests/{document.request}",
    )


def _emailed(front: Front, request_id: str, errors: Mapping[str, str]) -> str:
    with front.units() as uow:
        agency = front.staff.agency_name(uow.get(AgencyRequest, request_id).agency, uow)
    return render_template(
        "intake/by_email.html",
        agency=agency,
        largest=front.desk.max_upload,
        errors=errors,
        back=f"/requests/{request_id}",
    )

"""The page that takes a protected upload's password, from its agency or from the case's manager."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request
from marshmallow import Schema

from services.intake.domain.documents.uploads import LOCKED_INSIDE, Channel, Upload, UploadState
from services.intake.front import Front, actor
from services.intake.handlers.documents.file_passwords import (
    MAX_PASSWORD,
    leave_locked,
    unlock_upload,
)
from services.intake.handlers.documents.uploads import FILE_NAME
from services.intake.people.pages.secret_fields import make_secret_field
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form, read_form


class _FilePassword(Schema):
    file_password = make_secret_field("Enter the file's password", MAX_PASSWORD)


def add(pages: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""

    @pages.route("/uploads/<upload>/password", methods=["GET", "POST"])
    @guarded(Action.UPLOAD_MAKE, target=front.of_upload)
    def give_password(upload: str) -> Any:
        return _ask_password(front, upload)

    @pages.route("/uploads/<upload>/password-for-agency", methods=["GET", "POST"])
    @guarded(Action.REQUEST_ISSUE, target=front.of_upload)
    def give_password_for_agency(upload: str) -> Any:
        return _ask_password(front, upload)


def _ask_password(front: Front, upload_id: str) -> Any:
    errors = {}
    if request.method == "POST" and _get_upload(front, upload_id).state is UploadState.LOCKED:
        errors = _take_form(front, upload_id)
    upload = _get_upload(front, upload_id)
    is_brought_in = upload.channel is Channel.FOLDER
    back = f"/cases/{upload.case}/folder" if is_brought_in else f"/requests/{upload.request}"
    if upload.state is not UploadState.LOCKED:
        return redirect(back, 303)
    return render_template(
        "intake/file_password.html",
        name=front.desk.open_text(upload.case, FILE_NAME, upload.sealed_name),
        inside=upload.reason == LOCKED_INSIDE,
        last_day=upload.find_last_day(front.desk.today()),
        form=Form(errors=errors),
        errors=errors,
        back=back,
    ), 422 if errors else 200


def _get_upload(front: Front, upload_id: str) -> Upload:
    with front.units() as uow:
        return uow.get(Upload, upload_id)


def _take_form(front: Front, upload: str) -> dict[str, str]:
    """Do what the form asks, and return its errors."""
    form, desk = read_form(_FilePassword()), front.desk
    try:
        with front.units() as uow:
            if "leave_locked" in request.form:
                leave_locked(upload, by=actor(), uow=uow, desk=desk)
            elif form.ok:
                given = [form.values["file_password"]]
                unlock_upload(upload, given, by=actor(), uow=uow, desk=desk, unlock=front.unlock)
            else:
                return dict(form.errors)
            uow.commit()
    except Invalid as error:
        return {"file_password": error.message}
    flash("The file is being checked. This takes a moment.", "success")
    return {}

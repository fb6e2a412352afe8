"""The partnership's own form: the manager uploads it, the agencies asked download it."""

from collections.abc import Mapping
from typing import Any

from flask import Blueprint, Response, flash, redirect, render_template, request

from services.intake.domain.documents.uploads import MAX_SIZE, Channel, Upload
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.front import Front, actor
from services.intake.handlers.documents import uploads
from services.intake.handlers.documents.listing import shown_uploads
from services.intake.handlers.requests import agency_forms
from services.intake.pages.requests.sending import take_files
from shared.domain.access.policy import Action
from shared.domain.document_names import AGENCY_FORM
from shared.domain.ids import new_id
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded


def add(pages: Blueprint, front: Front) -> None:
    """The routes of a case's forms."""

    @pages.get("/cases/<case>/agency-forms")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    def forms_page(case: str) -> str:
        return _page(front, case, "intake/agency_forms.html", {})

    @pages.get("/cases/<case>/agency-forms/list")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    def forms_list(case: str) -> str:
        return _page(front, case, "intake/_agency_forms.html", {})

    @pages.post("/cases/<case>/agency-forms")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case, max_body=MAX_SIZE, streamed=True)
    def add_form(case: str) -> Any:
        def start(name: str, uow: UnitOfWork) -> Upload:
            new = uploads.NewUpload("", name, None, new_id("key"), channel=Channel.PAGE)
            return uploads.start_own_upload(
                case, new, AGENCY_FORM, person=actor(), uow=uow, desk=front.desk
            )

        wrong = take_files(front, start)
        if wrong:
            return _page(front, case, "intake/agency_forms.html", {"file": wrong}), 422
        flash("Received. The checks take a moment.", "success")
        return redirect(request.path, 303)

    @pages.get("/requests/<request_id>/form")
    @guarded(Action.REQUEST_SEE, target=front.of_request, file=True)
    def download_form(request_id: str) -> Response:
        return form_file(front, request_id)


def form_file(front: Front, request_id: str) -> Response:
    """The form that the query's ``number`` names, under a file name that names nobody."""
    number = request.args.get("number", 1, type=int)
    with front.units() as uow:
        asked = uow.get(AgencyRequest, request_id)
        form, source = agency_forms.open_form(asked, number, by=actor(), uow=uow, desk=front.desk)
    name = f"form-{number}.{form.ending}" if form.ending else f"form-{number}"
    return Response(
        source.chunks(),
        mimetype="application/octet-stream",
        headers={
            "Content-Disposition": f'attachment; filename="{name}"',
            "Content-Length": str(source.size),
        },
    )


def _page(front: Front, case: str, template: str, errors: Mapping[str, str]) -> str:
    with front.units() as uow:
        forms = agency_forms.forms_of(case, uow)
    return render_template(
        template,
        case=case,
        forms=shown_uploads(forms, front.desk),
        largest=front.desk.max_upload,
        errors=errors,
        back=f"/cases/{case}/requests/new",
    )

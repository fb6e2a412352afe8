"""Receipts, and taking a document back."""

from collections.abc import Mapping
from typing import Any

from flask import Blueprint, Response, flash, redirect, render_template, request

from services.intake.domain.cases import Case
from services.intake.domain.documents.accepted import Document, WithdrawReason
from services.intake.domain.requests.asking import NIL_STATEMENT, AgencyRequest, NilReturn
from services.intake.front import Front, actor
from services.intake.handlers.documents import listing
from services.intake.handlers.documents import withdrawal as documents
from services.intake.handlers.documents.receipts import receipt_of
from services.intake.handlers.requests import asking as requests
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, may, subject
from shared.web.pages.forms import Form

REASONS = tuple(
    (one.value, one.called) for one in WithdrawReason if one is not WithdrawReason.REPLACED
)


def add(pages: Blueprint, front: Front) -> None:
    """The routes of one document."""

    @pages.get("/documents/<document>/receipt")
    @guarded(Action.UPLOAD_SEE, target=front.of_document, file=True)
    def receipt(document: str) -> Response:
        with front.units() as uow:
            found = receipt_of(document, uow)
        return Response(
            found.body,
            mimetype="application/json",
            headers={"Content-Disposition": f'attachment; filename="{found.id}.json"'},
        )

    @pages.get("/requests/<request_id>/receipt")
    @guarded(Action.UPLOAD_SEE, target=front.of_request)
    def receipt_page(request_id: str) -> str:
        return _receipt(front, request_id)

    @pages.get("/documents/<document>/withdraw")
    @guarded(Action.DOCUMENT_WITHDRAW, target=front.of_document)
    def withdraw_form(document: str) -> str:
        return _question(front, document, {})

    @pages.post("/documents/<document>/withdraw")
    @guarded(Action.DOCUMENT_WITHDRAW, target=front.of_document)
    def withdraw(document: str) -> Any:
        return _withdraw(front, document)


def _name(shown: listing.ShownDocument) -> str:
    """The file's own name is for the agency that sent it."""
    own = subject().agency == shown.document.agency
    return f"{shown.name} ({shown.called})" if own else shown.called


def _place(document: Document) -> str:
    if document.request:
        return f"/requests/{document.request}"
    if document.is_brought_in:
        return f"/cases/{document.case}/folder"
    return f"/cases/{document.case}/rapid-review"


def _receipt(front: Front, request_id: str) -> str:
    with front.units() as uow:
        found = uow.get(AgencyRequest, request_id)
        files = listing.shown_documents(front.list_documents(request_id, uow), uow, front.desk)
        nils = uow.find(NilReturn, request=request_id, superseded_by="")
        people = {one.document.person for one in files} | {one.signed_by for one in nils}
        return render_template(
            "intake/receipt.html",
            request_=found,
            partnership=front.desk.partnership.name,
            reference=uow.get(Case, found.case).reference,
            agency=front.staff.agency_name(found.agency, uow),
            files=[(one, _name(one)) for one in files],
            nils=[(one, requests.nil_statement(one, front.desk)) for one in nils],
            statement=NIL_STATEMENT,
            names=front.staff.person_names(people, uow),
            back=f"/requests/{request_id}",
        )


def _question(front: Front, document: str, errors: Mapping[str, str]) -> str:
    with front.units() as uow:
        shown = listing.documents_of(id=document, uow=uow, desk=front.desk)[0]
    return render_template(
        "intake/withdraw.html",
        document=shown.document,
        name=_name(shown),
        reasons=REASONS,
        corrects=may(Action.UPLOAD_MAKE, front.of_document({"document": document})),
        form=Form({}, {}, dict(errors)),
        errors=errors,
        back=_place(shown.document),
    )


def _withdraw(front: Front, document: str) -> Any:
    reason = next((one for one in WithdrawReason if one == request.form.get("reason")), None)
    if reason is None:
        return _question(
            front, document, {"reason": "Choose why you are withdrawing the file"}
        ), 422
    with front.units() as uow:
        gone = documents.withdraw_document(document, reason, by=actor(), uow=uow, desk=front.desk)
        uow.commit()
    if gone.withdraw_reason == WithdrawReason.WRONG_CHILD:
        flash("The file is withdrawn. Nobody can open it or anything made from it.", "success")
    else:
        flash("The file is withdrawn. Its redacted copies are closed.", "success")
    return redirect(_place(gone), 303)

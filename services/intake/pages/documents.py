"""A document's receipt, who opened it, and taking it back."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from flask import Blueprint, Response, flash, redirect, render_template, request

from services.intake.domain.documents import Document, WithdrawReason
from services.intake.front import Front, actor
from services.intake.handlers import documents
from services.intake.handlers.receipts import receipt_of
from shared.domain.errors import Invalid
from shared.domain.policy import Action, Target
from shared.web.guard import guarded, may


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

    @pages.get("/documents/<document>/viewings")
    @guarded(Action.DOCUMENT_WITHDRAW, target=front.of_document)
    def viewings(document: str) -> str:
        return _viewings(front, document)

    @pages.post("/documents/<document>/withdraw")
    @guarded(Action.DOCUMENT_WITHDRAW, target=front.of_document)
    def withdraw(document: str) -> Any:
        return _withdraw(front, document)


def _viewings(front: Front, document: str) -> str:
    with front.units() as uow:
        found = uow.get(Document, document)
        # an agency learns nothing of the case's people
        recipients = may(Action.SEEN_SEE, Target(case=found.case))
        seen = (
            documents.who_saw(document, uow=uow, viewers=front.viewers, recipients=recipients)
            if front.viewers
            else None
        )
        people = _people(seen) if seen else set()
        names = front.staff.person_names(sorted(people), uow)
    return render_template(
        "intake/viewings.html",
        document=found,
        name=documents.file_name(found, front.desk),
        seen=seen,
        recipients=recipients,
        names=names,
        times={one.at: datetime.fromisoformat(one.at) for one in seen.openings} if seen else {},
        back=f"/requests/{found.request}",
    )


def _people(seen: documents.WhoSaw) -> set[str]:
    return {one.person for one in seen.openings} | {one.person for one in seen.releases}


def _withdraw(front: Front, document: str) -> Any:
    reason = _reason(request.form.get("reason", ""))
    with front.units() as uow:
        gone = documents.withdraw_document(document, reason, by=actor(), uow=uow, desk=front.desk)
        uow.commit()
    flash("The file is quarantined. Nobody can open it or anything made from it.", "success")
    return redirect(f"/requests/{gone.request}", 303)


def _reason(untrusted: str) -> WithdrawReason:
    found = next((one for one in WithdrawReason if one.value == untrusted), None)
    if found is None:
        raise Invalid("withdraw-reason", "Choose why the file is taken back.")
    return found

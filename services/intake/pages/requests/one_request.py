"""A request as its agency and its manager see it: what is asked, what came, and how it ends."""

from collections.abc import Mapping
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.documents.accepted import DocumentState
from services.intake.domain.documents.uploads import UploadState
from services.intake.domain.messages import Message
from services.intake.domain.requests.asking import (
    LEGAL_BASIS,
    NIL_STATEMENT,
    AgencyRequest,
    NilReturn,
    ReturnType,
)
from services.intake.front import Front, actor, own_agency
from services.intake.handlers.case_records import (
    Recording,
    holding,
    readable,
    values_of,
    within_reach,
)
from services.intake.handlers.documents import listing
from services.intake.handlers.requests import agency_forms
from services.intake.handlers.requests import asking as requests
from services.intake.handlers.requests.awaited import is_awaited
from services.intake.handlers.requests.details import IdentitySheet, open_identity_sheet
from services.intake.pages.requests.officer_links import describe_recipients
from services.intake.review.handlers.local_review.fact_checks import FactCheck, fact_check
from services.intake.review.handlers.messages.agency_questions import find_place
from services.intake.review.handlers.overview import board
from services.intake.review.kinds.chasing import CHASE, ESCALATION
from services.intake.review.kinds.questions import QUESTION, waited_for
from services.intake.views.held_texts import find_held_texts
from services.intake.views.own_requests import visible_requests
from services.intake.words import number_called, role_called
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.records.chronologies import chronologies_in
from shared.web.access.guard import guarded, may, subject
from shared.web.pages.forms import Form

_UNCHECKED = (UploadState.RECEIVED, UploadState.WAITING)


def add(pages: Blueprint, front: Front) -> None:
    """The routes of reading and answering."""
    pages.add_app_template_filter(role_called)
    pages.add_app_template_filter(number_called)
    pages.add_app_template_global(_reads_returns, "reads_returns")

    @pages.get("/requests")
    @guarded(Action.REQUEST_SEE, target=own_agency)
    def own_requests() -> str:
        found = visible_requests(front)
        with front.units() as uow:
            cases = uow.find(Case, id=tuple({one.request.case for one in found}))
            asked = {key: side for one in cases for key, side in waited_for(one.id, uow).items()}
            checks = {one.request.id: _fact_check(front, one.request, uow) for one in found}
        references = {one.id: one.reference for one in cases}
        return render_template(
            "intake/requests.html",
            requests=found,
            references=references,
            destroyed={case.id for case in cases if case.state is CaseState.DESTROYED},
            asked=asked,
            checks=checks,
        )

    @pages.get("/requests/<request_id>", endpoint="request_page")
    @guarded(Action.REQUEST_SEE, target=front.of_request)
    def see_request(request_id: str) -> str:
        return request_page(front, request_id, {})

    @pages.get("/requests/<request_id>/files")
    @guarded(Action.UPLOAD_SEE, target=front.of_request)
    def files(request_id: str) -> str:
        return render_template("intake/files_update.html", **_files(front, request_id))

    @pages.post("/requests/<request_id>/complete")
    @guarded(Action.UPLOAD_MAKE, target=front.of_request)
    def complete(request_id: str) -> Any:
        return _complete(front, request_id)

    @pages.post("/requests/<request_id>/complete-for-agency")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    def complete_for_agency(request_id: str) -> Any:
        return _complete(front, request_id)

    @pages.get("/requests/<request_id>/nil-return")
    @guarded(Action.NIL_RETURN_SIGN, target=front.of_request)
    def nil_form(request_id: str) -> str:
        return _nil(front, request_id, Form())

    @pages.post("/requests/<request_id>/nil-return")
    @guarded(Action.NIL_RETURN_SIGN, target=front.of_request)
    def sign_nil(request_id: str) -> Any:
        return _sign_nil(front, request_id)


def _fact_check(front: Front, found: AgencyRequest, uow: UnitOfWork) -> FactCheck | None:
    return fact_check(Recording(found.case, actor(), uow, front.desk, found.id))


def _reads_returns(case: str) -> bool:
    return may(Action.RETURN_READ, Target(case=case))


def request_page(front: Front, request_id: str, errors: Mapping[str, str]) -> str:
    """The whole page; while the request is open, this is an opening of its identity sheet."""
    files = _files(front, request_id)
    found: AgencyRequest = files["request_"]
    desk = front.desk
    with front.units() as uow:
        manages = may(Action.REQUEST_ISSUE, Target(case=found.case))
        asked, details = requests.read_letter(found, manages=manages, uow=uow, desk=desk)
        return render_template(
            "intake/question_request.html" if found.question else "intake/request.html",
            **files,
            shown=board.shown_request(found, uow=uow, desk=desk),
            reference=uow.get(Case, found.case).reference,
            partnership=desk.partnership.name,
            details=details,
            told=describe_recipients(front, found, uow) if manages and files["awaited"] else None,
            managers=front.staff.person_names(front.staff.managers(found.case, uow), uow),
            sheet=_sheet(front, found, uow),
            forms=agency_forms.attached_forms(found, uow),
            asked=asked,
            place=find_place(uow.get(Message, found.question), uow, desk)
            if found.question
            else None,
            check=_fact_check(front, found, uow),
            legal_basis=LEGAL_BASIS,
            returns=[ReturnType(kind).called for kind in found.return_types],
            nils=uow.find(NilReturn, request=request_id, superseded_by=""),
            **_correspondence(front, found, uow),
            largest=desk.max_upload,
            errors=errors,
            back=_back(found),
        )


def _back(found: AgencyRequest) -> str | None:
    if subject().bound_to:  # came by a link to this request, and has no list
        return None
    return "/requests" if subject().agency == found.agency else f"/cases/{found.case}"


def _sheet(front: Front, found: AgencyRequest, uow: UnitOfWork) -> IdentitySheet:
    if not is_awaited(found, uow):
        return IdentitySheet()
    return open_identity_sheet(found, by=actor(), uow=uow, desk=front.desk)


def _correspondence(front: Front, found: AgencyRequest, uow: UnitOfWork) -> dict[str, Any]:
    """The last message and, for a manager, every chase, escalation and held text."""
    kinds = (CHASE, ESCALATION) if may(Action.REQUEST_ISSUE, Target(case=found.case)) else ()
    chased = [one for kind in kinds for one in holding(kind.name, found.case, uow, about=found.id)]
    at = Recording(found.case, actor(), uow, front.desk, found.id, subject())
    messages = [message for message in within_reach(QUESTION, at) if message.holds]
    last = readable(QUESTION, messages, at)[-1:]
    return {
        "held": find_held_texts(at),
        "messages": len(messages),
        "last": list(zip(last, values_of(last, front.desk), strict=True)),
        "waited_for": waited_for(found.case, uow).get(found.id, "") if messages else "",
        "chased": sorted(chased, key=lambda one: one.recorded_at),
        "how": CHASE.fields[0],
        "names": front.staff.person_names({one.recorded_by for one in (*last, *chased)}, uow),
    }


def _files(front: Front, request_id: str) -> dict[str, Any]:
    with front.units() as uow:
        found = uow.get(AgencyRequest, request_id)
        documents = listing.shown_documents(front.list_documents(request_id, uow), uow, front.desk)
        begun = front.list_uploads(request_id, uow)
        awaited = is_awaited(found, uow)
        standing = [
            one.document.id for one in documents if one.document.state is DocumentState.ACCEPTED
        ]
        chronologies = chronologies_in(standing, uow)
    moving = [one for one in begun if one.state is not UploadState.ACCEPTED]
    sent = listing.shown_uploads(begun, front.desk)
    pending = [one for one in sent if one.upload.state is not UploadState.ACCEPTED]
    target = front.of_request({"request_id": request_id})
    mine = [one for one in sent if may(Action.UPLOAD_MAKE, target) or one.upload.person == actor()]
    lately = max(found.completed_at or found.issued_at, front.desk.clock.now() - listing.LATELY)
    return {
        "request_": found,
        "documents": documents,
        "accepted": len(standing),
        "chronologies": chronologies,
        "pending": pending,
        "busy": any(not one.is_settled for one in pending),
        "checking": any(one.state in requests.IN_THE_CHECKS for one in moving),
        "awaited": awaited,
        "refused": listing.select_refused(mine, found.issued_at if awaited else lately),
        "unchecked": sum(one.upload.state in _UNCHECKED for one in mine),
        "locked_out": sum(one.upload.state is UploadState.LOCKED for one in mine),
        "target": target,
    }


def _complete(front: Front, request_id: str) -> Any:
    try:
        with front.units() as uow:
            requests.complete_return(request_id, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
    except Conflict as error:
        return request_page(front, request_id, {"files": error.message}), 409
    flash("The return is complete.", "success")
    return redirect(f"/requests/{request_id}/receipt", 303)


def _nil(front: Front, request_id: str, form: Form) -> str:
    with front.units() as uow:
        found = requests.open_request(request_id, uow)
        sheet = _sheet(front, found, uow)
    return render_template(
        "intake/nil_return.html",
        sheet=sheet,
        statement=NIL_STATEMENT,
        form=form,
        errors=form.errors,
        back=f"/requests/{request_id}",
    )


def _sign_nil(front: Front, request_id: str) -> Any:
    sent = request.form
    typed = {**sent.to_dict(), "confirmed": sent.getlist("confirmed")}
    missing = {}
    if "searched_for" in sent and not sent["searched_for"].strip():
        missing["searched_for"] = "Enter who you searched for"
    if not sent.get("systems", "").strip():
        missing["systems"] = "Enter the systems you searched"
    if "yes" not in typed["confirmed"]:
        missing["confirmed"] = "Confirm the statement to sign it"
    if missing:
        return _nil(front, request_id, Form({}, typed, missing)), 422
    try:
        with front.units() as uow:
            requests.sign_nil_return(
                request_id,
                sent["systems"].splitlines(),
                confirmed=True,
                searched_for=sent.get("searched_for", ""),
                by=actor(),
                uow=uow,
                desk=front.desk,
            )
            uow.commit()
    except Invalid as error:
        wrong = {"searched_for" if error.code == "searched-for" else "systems": error.message}
        return _nil(front, request_id, Form({}, typed, wrong)), 422
    flash("Your nil return is signed and recorded.", "success")
    return redirect(f"/requests/{request_id}", 303)

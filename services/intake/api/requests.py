"""Requests to agencies, their answers, and the documents that came in."""

from dataclasses import asdict
from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api import schemas
from services.intake.domain.cases import Case
from services.intake.domain.requests.asking import LEGAL_BASIS, AgencyRequest
from services.intake.front import Front, actor, own_agency
from services.intake.handlers.documents import listing
from services.intake.handlers.documents import withdrawal as documents
from services.intake.handlers.documents.receipts import receipt_of
from services.intake.handlers.requests import asking as requests
from services.intake.handlers.requests.details import Details, open_identity_sheet
from services.intake.review.handlers.overview import board
from services.intake.views.own_requests import visible_requests
from shared.domain.access.policy import Action, Target
from shared.domain.errors import Unavailable
from shared.web.access.guard import guarded, may


class SignedReceiptSchema(Schema):
    """A signed receipt. Keep its bytes as they came: the signature is over exactly those."""

    signed = fields.Dict(data_key="fields", required=True)
    format = fields.String(required=True)
    key = fields.String(required=True)
    signature = fields.String(required=True)


def add(api: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""
    _asking(api, front)
    _answering(api, front)
    _documents(api, front)


def _asking(api: Blueprint, front: Front) -> None:
    @api.post("/cases/<case>/requests")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    @api.arguments(schemas.IssueSchema)
    @api.response(201, schemas.RequestSchema(many=True))
    def issue(sent: dict[str, Any], case: str) -> Any:
        """Ask several agencies with one letter."""
        agencies = sent.pop("agencies")
        details = Details(tuple(sent.pop("people")), sent.pop("contact"))
        kinds = tuple(sent.pop("return_types"))
        ask = requests.Ask(**sent, return_types=kinds, details=details)
        with front.units() as uow:
            made = requests.issue_requests(
                case, agencies, ask, by=actor(), uow=uow, desk=front.desk
            )
            shown = [board.shown_request(one, uow=uow, desk=front.desk) for one in made]
            uow.commit()
        return shown

    @api.get("/cases/<case>/requests")
    @guarded(Action.CASE_SEE, target=front.of_case)
    @api.response(200, schemas.RequestSchema(many=True))
    def see_requests(case: str) -> Any:
        """The requests of a case with their clocks."""
        with front.units() as uow:
            uow.get(Case, case)
            return list(board.requests_of(case, uow=uow, desk=front.desk))

    @api.post("/requests/<request_id>/extension")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    @api.arguments(schemas.ExtendSchema)
    @api.response(200, schemas.RequestSchema)
    def extend(sent: dict[str, Any], request_id: str) -> Any:
        """Give one agency a later or an earlier date, with a reason. The agency is told."""
        with front.units() as uow:
            made = requests.extend_request(
                request_id, sent["until"], sent["reason"], by=actor(), uow=uow, desk=front.desk
            )
            shown = board.shown_request(made, uow=uow, desk=front.desk)
            uow.commit()
        return shown

    @api.post("/requests/<request_id>/cancel")
    @guarded(Action.REQUEST_ISSUE, target=front.of_request)
    @api.response(204)
    def take_back(request_id: str) -> None:
        """Withdraw a request, answered or not. The agency is told, and its files stay."""
        with front.units() as uow:
            requests.cancel_request(request_id, by=actor(), uow=uow, desk=front.desk)
            uow.commit()


def _answering(api: Blueprint, front: Front) -> None:
    @api.get("/requests")
    @guarded(Action.REQUEST_SEE, target=own_agency)
    @api.response(200, schemas.RequestSchema(many=True))
    def own_requests() -> Any:
        """What the caller's agency is asked for."""
        return visible_requests(front)

    @api.get("/requests/<request_id>")
    @guarded(Action.REQUEST_SEE, target=front.of_request)
    @api.response(200, schemas.RequestLetterSchema)
    def see_request(request_id: str) -> Any:
        """One request with its letter and legal basis."""
        with front.units() as uow:
            found = board.shown_request(
                uow.get(AgencyRequest, request_id), uow=uow, desk=front.desk
            )
            reference = uow.get(Case, found.request.case).reference
            manages = may(Action.REQUEST_ISSUE, Target(case=found.request.case))
            asked, details = requests.read_letter(
                found.request, manages=manages, uow=uow, desk=front.desk
            )
        return {
            "request": found.request,
            "agency": found.agency,
            "clock": found.clock,
            "asked": asked,
            "legal_basis": LEGAL_BASIS,
            "case_reference": reference,
            "contact": details.contact,
        }

    @api.get("/requests/<request_id>/identity-sheet")
    @guarded(Action.REQUEST_SEE, target=front.of_request)
    @api.response(200, schemas.AskedAboutSchema(many=True))
    def identity_sheet(request_id: str) -> Any:
        """Who is asked about, while the request is open. Every call is on the log."""
        with front.units() as uow:
            found = uow.get(AgencyRequest, request_id)
            return list(open_identity_sheet(found, by=actor(), uow=uow, desk=front.desk).people)

    @api.post("/requests/<request_id>/complete")
    @guarded(Action.UPLOAD_MAKE, target=front.of_request)
    @api.response(204)
    def complete_return(request_id: str) -> None:
        """Say that the files that came by a page are everything."""
        with front.units() as uow:
            requests.complete_return(request_id, by=actor(), uow=uow, desk=front.desk)
            uow.commit()

    @api.post("/requests/<request_id>/nil-return")
    @guarded(Action.NIL_RETURN_SIGN, target=front.of_request)
    @api.arguments(schemas.NilReturnSchema)
    @api.response(201, schemas.NilOutSchema)
    def nil_return(sent: dict[str, Any], request_id: str) -> Any:
        """Sign that nothing is held."""
        with front.units() as uow:
            made = requests.sign_nil_return(
                request_id,
                sent["systems"],
                confirmed=sent["confirmed"],
                by=actor(),
                uow=uow,
                desk=front.desk,
            )
            uow.commit()
        return made


def _documents(api: Blueprint, front: Front) -> None:
    @api.get("/requests/<request_id>/documents")
    @guarded(Action.UPLOAD_SEE, target=front.of_request)
    @api.response(200, schemas.DocumentSchema(many=True))
    def request_documents(request_id: str) -> Any:
        """The documents that answer a request."""
        with front.units() as uow:
            visible = front.list_documents(request_id, uow)
            return list(listing.shown_documents(visible, uow, front.desk))

    @api.get("/documents/<document>")
    @guarded(Action.UPLOAD_SEE, target=front.of_document)
    @api.response(200, schemas.DocumentSchema)
    def see_document(document: str) -> Any:
        """One document and where it stands."""
        with front.units() as uow:
            return listing.documents_of(id=document, uow=uow, desk=front.desk)[0]

    @api.post("/documents/<document>/withdraw")
    @guarded(Action.DOCUMENT_WITHDRAW, target=front.of_document)
    @api.arguments(schemas.WithdrawSchema)
    @api.response(204)
    def withdraw(sent: dict[str, Any], document: str) -> None:
        """Quarantine a document at once."""
        with front.units() as uow:
            documents.withdraw_document(
                document, sent["reason"], by=actor(), uow=uow, desk=front.desk
            )
            uow.commit()

    @api.get("/documents/<document>/viewings")
    @guarded(Action.DOCUMENT_WITHDRAW, target=front.of_document)
    @api.response(200, schemas.ViewingSchema(many=True))
    def viewings(document: str) -> Any:
        """Who opened a document, by the log."""
        if front.viewers is None:
            raise Unavailable("log-unavailable", "The log cannot be asked from here.")
        recipients = may(Action.SEEN_SEE, front.of_document({"document": document}))
        with front.units() as uow:
            seen = documents.who_saw(
                document, uow=uow, viewers=front.viewers, recipients=recipients
            )
        return [asdict(one) for one in seen.openings]

    @api.get("/documents/<document>/receipt")
    @guarded(Action.UPLOAD_SEE, target=front.of_document)
    @api.response(200, SignedReceiptSchema)
    def receipt(document: str) -> Response:
        """The signed receipt of a document."""
        with front.units() as uow:
            found = receipt_of(document, uow)
        return Response(
            found.body,
            mimetype="application/json",
            headers={"Content-Disposition": f'attachment; filename="{found.id}.json"'},
        )

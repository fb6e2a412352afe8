"""The API that brings in an existing case and its folder of files."""

from typing import Any

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.intake.api import schemas, uploads
from services.intake.api.review.case_records import schema_of
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.handlers.documents.folders import FileState, list_folder, start_folder_upload
from services.intake.review.handlers.start.existing_cases import EXISTING_FIELDS, bring_in_case
from shared.domain.access.policy import Action
from shared.domain.ids import new_id
from shared.web.access.guard import guarded
from shared.web.descriptions import IDEMPOTENCY_KEY


class FolderFileSchema(schemas.Input):
    """A file by its path in the folder, or an empty folder, whose path ends in a slash.

    ``agency`` is an agency's id, ``partnership-records`` for the partnership's own records, or
    empty to leave the file out. A file that is given again for another agency is moved to it.
    """

    path = fields.String(required=True, validate=validate.Length(1, 4096))
    size = fields.Integer(required=True, strict=True, validate=validate.Range(0, 1 << 53))
    agency = fields.String(load_default="", validate=validate.Length(max=80))


class FolderLineSchema(Schema):
    """What became of one of them."""

    upload = fields.String()
    path = fields.String()
    agency = fields.String()
    agency_name = fields.String()
    state = fields.Enum(FileState)
    words = fields.String()


def add(api: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""

    @api.post("/existing-cases")
    @guarded(Action.CASE_OPEN)
    @api.arguments(
        schema_of("brought-in-case", EXISTING_FIELDS, exact_dates=schemas.make_exact_dates_field())
    )
    @api.doc(parameters=[IDEMPOTENCY_KEY])
    @api.response(201, schemas.CaseSchema)
    def bring_in(sent: dict[str, Any]) -> Any:
        """Open a case with what was done elsewhere; the same idempotency key answers the same."""
        key = request.headers.get("Idempotency-Key") or new_id("key")
        exact_dates = sent.pop("exact_dates")
        with front.units() as uow:
            case = bring_in_case(
                sent,
                idempotency_key=key,
                by=actor(),
                uow=uow,
                desk=front.desk,
                exact_dates=exact_dates,
            )
            uow.commit()
        return case

    @api.post("/cases/<case>/folder")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    @api.arguments(FolderFileSchema)
    @api.doc(parameters=[IDEMPOTENCY_KEY])
    @api.response(201, schemas.UploadSchema)
    def announce_file(sent: dict[str, Any], case: str) -> Any:
        """Announce a file that the partnership holds. If it is open, send it as any upload."""
        key = request.headers.get("Idempotency-Key") or new_id("key")
        with front.units() as uow:
            at = Recording(case, actor(), uow, front.desk)
            made = start_folder_upload(**sent, fingerprint=key, at=at)
            uow.commit()
        return uploads.shown(made), 201, {"Location": f"/api/v1/uploads/{made.id}"}

    @api.get("/cases/<case>/folder")
    @guarded(Action.REQUEST_ISSUE, target=front.of_case)
    @api.response(200, FolderLineSchema(many=True))
    def see_folder(case: str) -> Any:
        """What was taken, repeated and refused."""
        with front.units() as uow:
            return list_folder(case, uow, front.desk)

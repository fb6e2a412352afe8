"""The notices of a case to national bodies."""

from dataclasses import asdict
from typing import Any

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.front import Front
from services.intake.review.handlers.correspondence.dispatch import mailings_of
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


class DispatchSchema(Schema):
    """One notice to one body. ``hashes`` are the SHA-256 of the attached ``editions``."""

    id = fields.String()
    notice = fields.String()
    about = fields.String()
    to = fields.String(attribute="body")
    state = fields.String()
    reason = fields.String()
    created_at = fields.AwareDateTime()
    sent_at = fields.AwareDateTime(allow_none=True)
    editions = fields.List(fields.String())
    hashes = fields.List(fields.String())
    subject = fields.String()
    text = fields.String()


def add(api: Blueprint, front: Front) -> None:
    """The route."""

    @api.get("/cases/<case>/correspondence")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    @api.response(200, DispatchSchema(many=True))
    def list_correspondence(case: str) -> list[dict[str, Any]]:
        """Every notice to a national body, oldest first, and where it stands."""
        with front.units() as uow:
            mailings = mailings_of(case, request.host_url, uow, front.desk)
        return [
            asdict(one) | {"subject": mailing.subject, "text": mailing.text}
            for mailing in mailings
            for one in mailing.dispatches
        ]

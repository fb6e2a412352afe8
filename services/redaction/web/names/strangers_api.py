"""The API that lists the people whom nobody registered, and puts one on the register."""

from typing import Any

from marshmallow import Schema, fields

from services.redaction.domain.names.strangers import Stranger
from services.redaction.web.desk import Desk
from services.redaction.web.register.api import VersionSchema
from shared.domain.access.policy import Action
from shared.web.access.guard import get_case_target, guarded


class StrangerSchema(Schema):
    """Somebody in the documents whom nobody registered."""

    id = fields.String()
    names = fields.List(fields.String())
    label = fields.String()
    dismissed = fields.Boolean()
    may_be = fields.List(fields.String())
    staff = fields.Boolean()
    mentions = fields.Integer()
    documents = fields.List(fields.String())


class AddStrangerSchema(Schema):
    """One of them as a new register entry; without names, all of theirs."""

    stranger = fields.String(required=True)
    label = fields.String(required=True)
    role = fields.String(load_default="")
    names = fields.List(fields.String(), load_default=[])
    base_version = fields.Integer(required=True, strict=True)


def add(api: Any, desk: Desk) -> None:
    """Add the routes of unregistered people to the blueprint."""

    @api.get("/cases/<case>/people")
    @guarded(Action.REDACTION_SEE, get_case_target)
    @api.response(200, StrangerSchema(many=True))
    def see_people(case: str) -> list[Stranger]:
        """The people in the case's documents whom nobody registered."""
        return desk.strangers(case)

    @api.post("/cases/<case>/people")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    @api.arguments(AddStrangerSchema)
    @api.response(200, VersionSchema)
    def add_person(body: dict[str, Any], case: str) -> dict[str, int]:
        """Put one of them on the register, under one label with all their names."""
        return {"version": desk.add_stranger(case, **body)}

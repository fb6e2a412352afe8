"""The API for labels of people whom nobody registered, and for what a change would withdraw."""

import json
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.redaction.handlers.deciding.names import relabelling
from services.redaction.web.desk import Desk
from services.redaction.web.register.api import RegisterSchema
from shared.domain.access.policy import Action
from shared.web.access.guard import get_case_target, guarded, identity


class RelabellingSchema(Schema):
    """``join`` them ``into`` another, ``part`` some ``names``, ``dismiss`` or ``restore`` them."""

    stranger = fields.String(required=True)
    change = fields.String(required=True, validate=validate.OneOf(relabelling.CHANGES))
    into = fields.String(load_default="")
    names = fields.List(fields.String(), load_default=[])
    dry_run = fields.Boolean(load_default=False)


class WithdrawnEditionSchema(Schema):
    """An edition that a change withdraws."""

    id = fields.String()
    document = fields.String()
    audience = fields.String()


class WithdrawsSchema(Schema):
    """The editions that a change withdraws."""

    withdraws = fields.List(fields.Nested(WithdrawnEditionSchema))


def blueprint(desk: Desk) -> Blueprint:
    """The routes."""
    api = Blueprint("redaction_labels_api", __name__, url_prefix="/api/v1")

    @api.post("/cases/<case>/register/forecast")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    @api.arguments(RegisterSchema)
    @api.response(200, WithdrawsSchema)
    def forecast_register(body: dict[str, Any], case: str) -> dict[str, Any]:
        """What saving this register would withdraw; a worker may find more. Nothing is saved."""
        text = json.dumps(body["register"])
        found = desk.forecast_register(case, text, body["base_version"], is_import=True)
        return {"withdraws": found}

    @api.post("/cases/<case>/labels")
    @guarded(Action.REDACTION_DECIDE, get_case_target)
    @api.arguments(RelabellingSchema)
    @api.response(200, WithdrawsSchema)
    def relabel(body: dict[str, Any], case: str) -> dict[str, Any]:
        """Join, part or dismiss labels; with ``dry_run``, only say what that would withdraw."""
        change = relabelling.said(
            desk.strangers(case), body["stranger"], body["change"], body["into"], body["names"]
        )
        person, vault = identity().actor, desk.vault
        if body["dry_run"]:
            with desk.units() as uow:
                gone = relabelling.would_withdraw(case, change, person=person, uow=uow, vault=vault)
        else:
            gone = relabelling.commit_relabelling(
                case, change, person=person, units=desk.units, vault=vault, clock=desk.clock
            )
        return {"withdraws": gone}

    return api

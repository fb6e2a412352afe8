"""The API that reads and saves a case's register."""

import json
from typing import Any

from marshmallow import Schema, fields

from services.redaction.domain.register.entries import dump_register
from services.redaction.domain.register_changes.merge import complete_import
from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action
from shared.web.access.guard import get_case_target, guarded


class RegisterSchema(Schema):
    """A case identity register. ``base_version`` is the version that was edited."""

    version = fields.Integer(dump_only=True)
    base_version = fields.Integer(load_only=True, required=True, strict=True)
    register = fields.Dict(
        required=True,
        metadata={
            "description": "The JSON of docs/formats/register.md. An entry may have `died`, the "
            "date of death, and `report_name`, the made-up name that the report uses. A new "
            "`report_name` that holds a real name from the case is refused, and so is one that "
            "two entries share. A field that is absent keeps its value, except `keep_for` and "
            "`name_for`. Null clears a field."
        },
    )


class VersionSchema(Schema):
    """The version that is in force now."""

    version = fields.Integer()


def add(api: Any, desk: Desk) -> None:
    """Add the register's routes to the blueprint."""

    @api.get("/cases/<case>/register")
    @guarded(Action.REGISTER_SEE, get_case_target)
    @api.response(200, RegisterSchema)
    def see_register(case: str) -> dict[str, Any]:
        """The case identity register in force."""
        record, register = desk.register(case)
        return {"version": record.version, "register": json.loads(dump_register(register))}

    @api.put("/cases/<case>/register")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    @api.arguments(RegisterSchema)
    @api.response(200, VersionSchema)
    def save_register(body: dict[str, Any], case: str) -> dict[str, Any]:
        """Put a new version of the register in force. Report names alone keep the version."""
        _, known = desk.register(case)
        text = complete_import(json.dumps(body["register"]), known)
        return {"version": desk.save_register(case, text, body["base_version"])}

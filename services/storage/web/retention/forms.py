"""What the forms and the API of retention take and give."""

from datetime import date
from typing import Any

from marshmallow import Schema, fields, validate

from services.storage.domain.retention import (
    DESTRUCTION_REASONS,
    EVENTS,
    HOLD_REASONS,
    LIFT_REASONS,
    PARTS,
    TAKE_BACK_REASONS,
)
from services.storage.web.schemas import make_date_field
from shared.domain.errors import Invalid


def _choice(choices: dict[str, str], message: str) -> fields.String:
    return fields.String(
        required=True,
        validate=validate.OneOf(list(choices), error=message),
        error_messages={"required": message},
    )


def _hold_ids() -> fields.List[str]:
    return fields.List(
        fields.String(validate=validate.Length(max=80)),
        load_default=list,
        validate=validate.Length(max=500),
        metadata={"description": "The id of each hold in spite of which the records must go."},
    )


class EndForm(Schema):
    """How a case ended, and the day in three fields."""

    event = _choice(EVENTS, "Choose what ended the case.")
    day = make_date_field("day", 1, 31, "the case ended")
    month = make_date_field("month", 1, 12, "the case ended")
    year = make_date_field("year", 2000, 9998, "the case ended")


class EndSchema(Schema):
    """How and when a case ended."""

    event = _choice(EVENTS, "Choose what ended the case.")
    ended_on = fields.Date(required=True)


class TakeBackEndSchema(Schema):
    """Why the end of a case is taken back."""

    reason = _choice(TAKE_BACK_REASONS, "Choose why the end is taken back.")


class CaseHoldSchema(Schema):
    """A hold on destruction. ``public`` does not concern the source documents alone.

    No answer passes ``information-request``.
    """

    id = fields.String()
    code = fields.String()
    words = fields.String()


class HoldSchema(Schema):
    """Why a legal hold is set."""

    reason = _choice(HOLD_REASONS, "Choose why the records are held.")


class LiftSchema(Schema):
    """Why a legal hold is lifted."""

    reason = _choice(LIFT_REASONS, "Choose why the hold is lifted.")


class ProposeSchema(Schema):
    """What of a case is to be destroyed, and why."""

    reason = _choice(DESTRUCTION_REASONS, "Choose why it should be destroyed.")
    part = fields.String(load_default="case", validate=validate.OneOf(list(PARTS)))
    answered = _hold_ids()


class ProposalSchema(Schema):
    """Which proposal is meant."""

    proposal = fields.String(required=True, validate=validate.Length(max=80))


class ConfirmSchema(ProposalSchema):
    """Which proposal is confirmed, and the case's reference as typed by who confirms it."""

    reference = fields.String(
        required=True,
        validate=validate.Length(1, 80, error="Type the reference of this case."),
        error_messages={"required": "Type the reference of this case."},
    )
    answered = _hold_ids()


class DestructionSchema(Schema):
    """A destruction and how far it is."""

    proposal = fields.String()
    reason = fields.String()
    proposed_by = fields.String()
    proposed_at = fields.AwareDateTime()
    confirmed_by = fields.String()
    confirmed_at = fields.AwareDateTime(allow_none=True)


class RetentionSchema(Schema):
    """How a case stands: what is due when, its hold, its destruction."""

    case = fields.String()
    reference = fields.String()
    state = fields.String()
    event = fields.String(attribute="ended.event")
    ended_on = fields.Date(attribute="ended.ended_on")
    sources = fields.String(attribute="retention.sources")
    sources_from = fields.Date(attribute="retention.sources_from", allow_none=True)
    sources_due = fields.Date(attribute="retention.sources_due", allow_none=True)
    record = fields.String(attribute="retention.record")
    record_due = fields.Date(attribute="retention.record_due", allow_none=True)
    held_for = fields.String(attribute="hold.reason")
    destruction = fields.Nested(DestructionSchema, allow_none=True)
    sources_state = fields.String()
    sources_destruction = fields.Nested(DestructionSchema, attribute="sources", allow_none=True)
    away = fields.List(fields.String())
    log_entry = fields.Integer(attribute="entry_index", allow_none=True)


def day_of(values: dict[str, Any]) -> date:
    """The day of three checked fields; raises Invalid ``case-end-day``."""
    try:
        return date(values["year"], values["month"], values["day"])
    except ValueError as error:
        raise Invalid("case-end-day", "The day the case ended must be a real date.") from error

"""The API for submitting a document, answering for what remains visible, and approving."""

from typing import Any

from marshmallow import Schema, fields, validate

from services.redaction.domain.second_reading.residual import Answer
from services.redaction.handlers.approving.questions.clearance import MAX_NOTE, Answered, Clearance
from services.redaction.web.desk import Desk
from services.redaction.web.documents_api import (
    ChangedSchema,
    ProposalSchema,
)
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.web.access.guard import guarded


class AudiencesSchema(Schema):
    """The audiences that are asked about."""

    audience = fields.List(fields.String(), load_default=[], validate=validate.Length(0, 50))


class RiskAnswerSchema(Schema):
    """What was answered for one audience; what was written beside it stays sealed."""

    audience = fields.String()
    answer = fields.String()
    answered_by = fields.String()
    answered_at = fields.AwareDateTime()
    carried_from = fields.String(
        allow_none=True, metadata={"description": "The document in which a copy was answered."}
    )


class RiskSchema(Schema):
    """Something that remains visible: its kind, and where in the file's text it stands."""

    id = fields.String(attribute="risk.id")
    item = fields.String(attribute="risk.item")
    kind = fields.String(attribute="risk.kind")
    page = fields.Integer(attribute="risk.page", metadata={"description": "To confirm, or 0."})
    shown_as = fields.String(
        attribute="risk.shown_as", metadata={"description": "Whose copy of that page to look at."}
    )
    places = fields.List(fields.List(fields.Integer()), attribute="risk.places")
    audiences = fields.List(fields.String())
    open_for = fields.List(fields.String())
    new_places = fields.List(
        fields.List(fields.Integer()), metadata={"description": "Those that nobody has answered."}
    )
    same_as = fields.String(
        metadata={"description": "An earlier open risk whose answer will hold for this one."}
    )
    source = fields.String(attribute="risk.source")
    answers = fields.Function(
        lambda one: RiskAnswerSchema(many=True).dump(one.answers.values()),
        metadata={"type": "array", "items": {"type": "object"}},
    )


class PlaceSchema(Schema):
    """A document, its number, a file of it and a page, 0 where there are no pages."""

    document = fields.String()
    number = fields.Integer()
    item = fields.String()
    page = fields.Integer()


class ClashSchema(Schema):
    """A value taken out in one copy of a text that can be read in another."""

    category = fields.String()
    label = fields.String()
    hidden = fields.Nested(PlaceSchema)
    open = fields.Nested(PlaceSchema)
    seen = fields.String()


class TwoWaysSchema(Schema):
    """A value taken out in one document and kept in another."""

    category = fields.String()
    label = fields.String()
    taken = fields.Nested(PlaceSchema)
    kept = fields.Nested(PlaceSchema)


class ClearanceSchema(Schema):
    """What must be seen before approval: risks want answers, clashes block it.

    ``unasked`` are the proposals that these audiences lose, and that no officer had to decide.
    """

    risks = fields.List(fields.Nested(RiskSchema))
    clashes = fields.List(fields.Nested(ClashSchema))
    two_ways = fields.List(fields.Nested(TwoWaysSchema))
    unasked = fields.List(fields.Nested(ProposalSchema))


class AnswerSchema(Schema):
    """Why one residual risk may stand; a note is kept sealed."""

    risk = fields.String(required=True)
    reason = fields.Enum(Answer, by_value=True, required=True)
    note = fields.String(load_default="", validate=validate.Length(0, MAX_NOTE))
    audiences = fields.List(
        fields.String(),
        load_default=[],
        validate=validate.Length(0, 50),
        metadata={"description": "Only for these; the others keep their answers."},
    )


class AnswersSchema(Schema):
    """Answers for the audiences that a document may go to."""

    audiences = fields.List(fields.String(), required=True, validate=validate.Length(1, 50))
    answers = fields.List(
        fields.Nested(AnswerSchema), required=True, validate=validate.Length(1, 5000)
    )


class ApproveSchema(Schema):
    """The audiences a document is approved for."""

    audiences = fields.List(fields.String(), required=True, validate=validate.Length(1, 50))


class ApprovedSchema(Schema):
    """The editions that will be built."""

    editions = fields.List(fields.String())


def add_risks(api: Any, desk: Desk) -> None:
    """Add the routes that list and answer residual risks to the blueprint."""

    @api.get("/documents/<document>/risks")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(AudiencesSchema, location="query")
    @api.response(200, ClearanceSchema)
    def see_risks(asked: dict[str, Any], document: str) -> Clearance:
        """What remains visible for these audiences, and where copies of a text differ."""
        return desk.look(document, [Audience.parse(text) for text in asked["audience"]])

    @api.post("/documents/<document>/risks")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    @api.arguments(AnswersSchema)
    @api.response(200, ChangedSchema)
    def answer_risks(body: dict[str, Any], document: str) -> dict[str, int]:
        """Say why residual risks may stand; approval waits until each has an answer."""
        audiences = [Audience.parse(text) for text in body["audiences"]]
        given = [Answered(**one) for one in body["answers"]]
        return {"changed": desk.answer_risks(document, audiences, given)}


def add_approvals(api: Any, desk: Desk) -> None:
    """Add the routes that submit, send back and approve a document to the blueprint."""

    @api.post("/documents/<document>/submission")
    @guarded(Action.REDACTION_DECIDE, desk.find_target)
    @api.response(204)
    def submit(document: str) -> None:
        """Hand a fully decided document to the second reader."""
        desk.submit(document)

    @api.delete("/documents/<document>/submission")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.response(204)
    def send_back(document: str) -> None:
        """Open a submitted document for decisions again."""
        desk.send_back(document)

    @api.post("/documents/<document>/approvals")
    @guarded(Action.REDACTION_APPROVE, desk.find_target)
    @api.arguments(ApproveSchema)
    @api.response(202, ApprovedSchema)
    def approve(body: dict[str, Any], document: str) -> dict[str, list[str]]:
        """Approve a document for audiences; editions are built and proved next."""
        audiences = [Audience.parse(text) for text in body["audiences"]]
        return {"editions": desk.approve(document, audiences)}

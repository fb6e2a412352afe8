"""What the second reader's page saves as they go: answers, and the pages that were shown."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.redaction.handlers.approving.questions.clearance import Answered
from services.redaction.web.desk import Desk
from services.redaction.web.second_reading.approval_api import AnswerSchema
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded

_MOST, _MOST_AUDIENCES = 5000, 50
_BODY = 2 << 20  # one answer for all sentences of a long document


class ShownPageSchema(Schema):
    """A page of a file."""

    item = fields.String(required=True)
    page = fields.Integer(required=True, strict=True)


class SecondReadingSchema(Schema):
    """Answers, each with its audiences, and pages that were shown."""

    seen = fields.String(
        required=True, metadata={"description": "The page's digest of the decisions it shows."}
    )
    answers = fields.List(
        fields.Nested(AnswerSchema), load_default=[], validate=validate.Length(0, _MOST)
    )
    pages = fields.List(
        fields.Nested(ShownPageSchema), load_default=[], validate=validate.Length(0, _MOST)
    )


def blueprint(desk: Desk) -> Blueprint:
    """The one route."""
    api: Any = Blueprint("second_reading_api", __name__, url_prefix="/api/v1/documents/<document>")

    @api.post("/second-reading")
    @guarded(Action.REDACTION_APPROVE, desk.find_target, max_body=_BODY)
    @api.arguments(SecondReadingSchema)
    @api.response(204)
    def save_progress(body: dict[str, Any], document: str) -> None:
        """Record what a second reader saw and answered, unless the decisions have changed."""
        given = [Answered(**one) for one in body["answers"]]
        whom = sorted({audience for one in given for audience in one.audiences})
        if len(whom) > _MOST_AUDIENCES or not all(one.audiences for one in given):
            raise Invalid("risk-answer", "Say for which recipients each answer is.")
        desk.see_pages(document, body["seen"], [(p["item"], p["page"]) for p in body["pages"]])
        if given:
            desk.answer_risks(document, [Audience.parse(one) for one in whom], given)

    made: Blueprint = api
    return made

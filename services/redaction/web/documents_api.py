"""The API that lists a case's documents, and shows or previews one."""

from typing import Any

from marshmallow import Schema, fields

from services.redaction.domain.records import Review
from services.redaction.web.desk import Desk, Sight
from services.redaction.web.named import SPOT_NAMES
from services.redaction.web.undo_api import UndoNoteSchema
from services.redaction.web.views import previewed
from shared.domain.access.policy import Action
from shared.domain.copies.audience import Audience
from shared.web.access.guard import get_case_target, guarded


class ReviewSchema(Schema):
    """One document on its way through redaction."""

    id = fields.String()
    case = fields.String()
    number = fields.Integer()
    version = fields.Integer()
    state = fields.String()
    reason = fields.String()
    file_type = fields.String()
    register_version = fields.Integer()
    pages_done = fields.Integer()
    pages_total = fields.Integer()


class ItemSchema(Schema):
    """One file of a document."""

    id = fields.String()
    path = fields.String()
    file_type = fields.String()
    edition = fields.String()
    pages = fields.Integer()
    warnings = fields.List(fields.String())
    unread_pages = fields.List(fields.Integer())
    handwritten_pages = fields.List(fields.Integer(), allow_none=True)
    state = fields.String()
    reason = fields.String()


class ProposalSchema(Schema):
    """One proposal. Its text is read with the document, not here."""

    id = fields.String()
    item = fields.String()
    start = fields.Integer()
    end = fields.Integer()
    category = fields.String()
    label = fields.String()
    entry = fields.String()
    candidates = fields.List(fields.String())
    reason = fields.String()
    detector = fields.String()
    confidence = fields.Float()
    state = fields.String()
    decided_by = fields.String()


class EditionSchema(Schema):
    """One output for one audience."""

    id = fields.String()
    item = fields.String()
    audience = fields.String()
    state = fields.String()
    reason = fields.String()
    places = fields.List(fields.String())
    approver = fields.String()
    sha256 = fields.String()


class SpotSchema(Schema):
    """A region of a page without words, in points from the top left."""

    id = fields.String()
    item = fields.String()
    page = fields.Integer()
    x0 = fields.Float()
    y0 = fields.Float()
    x1 = fields.Float()
    y1 = fields.Float()
    kind = fields.String(metadata={"description": f"One of: {', '.join(SPOT_NAMES)}."})
    name = fields.Function(lambda spot: SPOT_NAMES[spot.kind], metadata={"type": "string"})
    state = fields.String()


class DocumentSchema(Schema):
    """A document with everything proposed and decided."""

    review = fields.Nested(ReviewSchema)
    items = fields.List(fields.Nested(ItemSchema))
    proposals = fields.List(fields.Nested(ProposalSchema))
    editions = fields.List(fields.Nested(EditionSchema))
    spots = fields.List(fields.Nested(SpotSchema))
    can_read_again = fields.Boolean()


class PreviewSchema(Schema):
    """A file of the document, the main one unless named, and for whom."""

    audience = fields.String(required=True)
    item = fields.String(load_default="")


class PreviewedSchema(Schema):
    """A file's text as a recipient would read it."""

    item = fields.String()
    audience = fields.String()
    text = fields.String()


class ChangedSchema(Schema):
    """How many proposals changed; ``conflicts``, if any, stay as a colleague decided them."""

    changed = fields.Integer()
    conflicts = fields.List(fields.String())
    notes = fields.List(fields.Nested(UndoNoteSchema))


def add(api: Any, desk: Desk) -> None:
    """Add the routes that read documents to the blueprint."""

    @api.get("/cases/<case>/documents")
    @guarded(Action.REDACTION_SEE, get_case_target)
    @api.response(200, ReviewSchema(many=True))
    def list_documents(case: str) -> list[Review]:
        """The documents of a case and where they stand."""
        return desk.reviews(case)

    @api.get("/documents/<document>")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.response(200, DocumentSchema)
    def see_document(document: str) -> Sight:
        """A document with its proposals, decisions and editions."""
        return desk.sight(document)

    @api.get("/documents/<document>/preview")
    @guarded(Action.REDACTION_SEE, desk.find_target)
    @api.arguments(PreviewSchema, location="query")
    @api.response(200, PreviewedSchema)
    def preview(asked: dict[str, Any], document: str) -> dict[str, Any]:
        """A file's text as a recipient would read it, by the decisions so far."""
        audience = Audience.parse(asked["audience"])
        item = desk.file(document, asked["item"])
        reading = desk.reading(item)
        text = previewed(reading, desk.preview(item, reading, audience))
        return {"item": item.id, "audience": str(audience), "text": text}

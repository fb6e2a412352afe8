"""Where a review's publication stands. Its steps are kinds of record."""

import base64

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.publication.preview import open_preview
from services.intake.review.handlers.publication.state import PublicationState, state_of
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded
from shared.web.receipts import Shown, make_receipt


class PublicationSchema(Schema):
    """A review that was published. ``keep_until`` is the first day on which that may end."""

    title = fields.String()
    path = fields.String()
    published_on = fields.Date()
    revised_on = fields.Date(allow_none=True)
    keep_until = fields.Date()
    down_at = fields.AwareDateTime(allow_none=True)
    down_reason = fields.String()


class PublicationStateSchema(Schema):
    """``barred`` says why the review cannot be published today; it is empty if it can."""

    outcome = fields.String(allow_none=True)
    sha256 = fields.String()
    first_lawful_on = fields.Date(allow_none=True)
    barred = fields.String()
    online = fields.Boolean()
    publication = fields.Nested(PublicationSchema, allow_none=True)


class PublicCopySchema(Schema):
    """The copy that the public would get. With the ``receipt``, redaction gives its changes."""

    document = fields.String()
    sha256 = fields.String()
    pdf = fields.String(metadata={"format": "byte", "description": "The file, in base 64."})
    receipt = fields.String()


def add(api: Blueprint, front: Front) -> None:
    """Add the routes for where it stands, and for the preview."""

    @api.get("/cases/<case>/publishing")
    @guarded(Action.REVIEW_SEE, target=front.of_case)
    @api.response(200, PublicationStateSchema)
    def publishing(case: str) -> PublicationState:
        """Where the publication of a review stands."""
        with front.units() as uow:
            return state_of(Recording(case, actor(), uow, front.desk))

    @api.get("/cases/<case>/publishing/preview")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.response(200, PublicCopySchema)
    def preview_publication(case: str) -> dict[str, str]:
        """The copy that is published, or that would be published now."""
        with front.units() as uow:
            review, pdf = open_preview(Recording(case, actor(), uow, front.desk))
        edition = review.edition
        return {
            "document": edition.document,
            "sha256": edition.file.sha256,
            "pdf": base64.b64encode(pdf).decode(),
            "receipt": make_receipt(Shown.PREVIEW, case, edition.file.id, front.desk.vault),
        }

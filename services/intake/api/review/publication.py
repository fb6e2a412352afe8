"""Where a review's publication stands. Its steps are kinds of record."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.publication.state import PublicationState, state_of
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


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


def add(api: Blueprint, front: Front) -> None:
    """The one route."""

    @api.get("/cases/<case>/publishing")
    @guarded(Action.REVIEW_SEE, target=front.of_case)
    @api.response(200, PublicationStateSchema)
    def publishing(case: str) -> PublicationState:
        """Where the publication of a review stands."""
        with front.units() as uow:
            return state_of(Recording(case, actor(), uow, front.desk))

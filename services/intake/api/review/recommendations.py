"""The API of an owner's own recommendations."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api.review.case_records import schema_of
from services.intake.front import Front, actor
from services.intake.review.handlers.learning.own_recommendations import one_owned, owned_by
from services.intake.review.handlers.learning.recommendations_and_themes import State
from services.intake.review.kinds.learning import OWNERS_FIELDS, report
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, subject


class OwnUpdateSchema(Schema):
    """What you reported once."""

    recorded_at = fields.AwareDateTime()
    state = fields.String()
    evidence = fields.String()
    impact = fields.String()


class OwnRecommendationSchema(Schema):
    """A recommendation that you own. ``words`` is empty until they are found to name nobody."""

    id = fields.String()
    state = fields.String(metadata={"enum": [one.value for one in State]})
    due_on = fields.Date()
    words = fields.Dict(keys=fields.String(), values=fields.String())
    updates = fields.List(fields.Nested(OwnUpdateSchema))


def add(api: Blueprint, front: Front) -> None:
    """The list, and a report on one."""

    @api.get("/recommendations")
    @guarded(Action.OWN_ACCOUNT)
    @api.response(200, OwnRecommendationSchema(many=True))
    def own_recommendations() -> Any:
        """The recommendations that you own, the open ones first."""
        with front.units() as uow:
            return owned_by(subject().person, uow, front.desk)

    @api.post("/recommendations/<recommendation>")
    @guarded(Action.OWN_ACCOUNT, target=front.of_recommendation)
    @api.arguments(schema_of("own-progress", OWNERS_FIELDS))
    @api.response(201, OwnRecommendationSchema)
    def report_progress(sent: dict[str, Any], recommendation: str) -> Any:
        """Say where a recommendation of yours stands, with the evidence and the impact."""
        with front.units() as uow:
            report(recommendation, sent, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
            return one_owned(recommendation, subject().person, uow, front.desk)

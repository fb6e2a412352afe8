"""The API of a review's task list."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api.schemas import ClockSchema
from services.intake.front import Front
from services.intake.views.review_tasks import own_reviews, review_tasks
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded


class ReviewTaskSchema(Schema):
    """One step, with the address of its page."""

    section = fields.String()
    title = fields.String()
    address = fields.String()
    status = fields.String(allow_none=True)
    words = fields.String()


class ReviewTasksSchema(Schema):
    """The steps of a review that who asks may open, in the order of the work, and its clocks."""

    reference = fields.String(attribute="case.reference")
    tasks = fields.List(fields.Nested(ReviewTaskSchema))
    clocks = fields.List(fields.Nested(ClockSchema))


class OwnReviewSchema(Schema):
    """The case of a review."""

    id = fields.String()
    reference = fields.String()


def add(api: Blueprint, front: Front) -> None:
    """The two lists."""

    @api.get("/cases/<case>/review")
    @guarded(Action.REVIEW_TASKS_SEE, target=front.of_case)
    @api.response(200, ReviewTasksSchema)
    def see_review_tasks(case: str) -> Any:
        """Where each step of a review stands."""
        return review_tasks(front, case)

    @api.get("/own-reviews")
    @guarded(Action.OWN_ACCOUNT)
    @api.response(200, OwnReviewSchema(many=True))
    def see_own_reviews() -> Any:
        """The reviews in which who asks takes part."""
        with front.units() as uow:
            return own_reviews(uow)

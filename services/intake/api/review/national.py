"""National reviews and the pool of reviewers."""

from dataclasses import asdict
from typing import Any

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api.review.case_records import schema_of
from services.intake.domain.cases import Case
from services.intake.front import Front, actor
from services.intake.handlers import national
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.national_review import opening as national_opening
from services.intake.review.handlers.national_review import pool
from services.intake.review.handlers.national_review.links import shared_with
from shared.domain.access.policy import Action
from shared.domain.ids import new_id
from shared.web.access.guard import guarded
from shared.web.descriptions import IDEMPOTENCY_KEY


class PoolReviewerSchema(Schema):
    """Somebody who is, was or will be in the pool. ``unlisted``: checking, held or empty."""

    id = fields.String()
    name = fields.String()
    expertise = fields.String()
    effective_from = fields.Date()
    effective_until = fields.Date(allow_none=True)
    removed_at = fields.AwareDateTime(allow_none=True)
    unlisted = fields.String()


class LinkableCaseSchema(Schema):
    """A case whose pack the Panel has."""

    id = fields.String()
    reference = fields.String()


class NationalReviewSchema(LinkableCaseSchema):
    """A national review. Its ``id`` is that of a case, for every step of a review."""

    opened_at = fields.AwareDateTime()
    cases = fields.List(fields.Nested(LinkableCaseSchema))


class NationalAnswerSchema(Schema):
    """A partner's answer to the terms. A comment is ``held`` until it is found to name nobody."""

    reference = fields.String()
    answer = fields.String()
    comment = fields.String()
    held = fields.Boolean()


class SharedReviewSchema(Schema):
    """What a national review shares with its cases. ``terms`` is the id to answer to."""

    reference = fields.String()
    cases = fields.List(fields.String())
    decision = fields.Dict(keys=fields.String())
    terms = fields.String()
    version = fields.Integer()
    agreed = fields.Boolean()
    terms_values = fields.Dict(keys=fields.String(), allow_none=True)
    answers = fields.List(fields.Nested(NationalAnswerSchema))
    held = fields.Boolean()


def add(api: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""
    _add_pool(api, front)
    asked = (national_opening.CASES, *national_opening.DECISION.fields)

    @api.get("/national-reviews/cases")
    @guarded(Action.NATIONAL_OPEN)
    @api.response(200, LinkableCaseSchema(many=True))
    def linkable_cases() -> Any:
        """The cases that a national review can be about."""
        with front.units() as uow:
            return national_opening.linkable(uow)

    @api.get("/national-reviews")
    @guarded(Action.NATIONAL_OPEN)
    @api.response(200, NationalReviewSchema(many=True))
    def national_reviews() -> Any:
        """Every national review, newest first."""
        with front.units() as uow:
            return [_shown(*one) for one in national.all_reviews(uow)]

    @api.post("/national-reviews")
    @guarded(Action.NATIONAL_OPEN)
    @api.arguments(schema_of("new-national-review", asked))
    @api.doc(parameters=[IDEMPOTENCY_KEY])
    @api.response(201, NationalReviewSchema)
    def open_national_review(sent: dict[str, Any]) -> Any:
        """Decide on a national review. The same idempotency key answers the same review."""
        key = request.headers.get("Idempotency-Key") or new_id("key")
        with front.units() as uow:
            made = national_opening.open_review(
                sent, idempotency_key=key, by=actor(), uow=uow, desk=front.desk
            )
            cases = national.linked(made.id, uow)
            uow.commit()
        return _shown(made, cases)

    @api.get("/cases/<case>/national")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    @api.response(200, SharedReviewSchema(many=True))
    def national_of_case(case: str) -> Any:
        """The national reviews that link this case, or this national review with its cases."""
        with front.units() as uow:
            return shared_with(Recording(case, actor(), uow, front.desk))


def _shown(review: Case, cases: list[Case]) -> dict[str, Any]:
    return {
        "id": review.id,
        "reference": review.reference,
        "opened_at": review.opened_at,
        "cases": cases,
    }


def _add_pool(api: Blueprint, front: Front) -> None:
    @api.get("/reviewer-pool")
    @guarded(Action.NATIONAL_OPEN)
    @api.response(200, PoolReviewerSchema(many=True))
    def reviewer_pool() -> Any:
        """Everybody who is, was or will be in the pool, by name."""
        with front.units() as uow:
            unlisted = pool.find_unlisted(uow)
            found = pool.list_entries(actor(), uow, front.desk)
        return [asdict(one) | {"unlisted": unlisted.get(one.id, "")} for one in found]

    @api.post("/reviewer-pool")
    @guarded(Action.NATIONAL_OPEN)
    @api.arguments(schema_of("pool-reviewer", pool.QUESTIONS))
    @api.response(201, PoolReviewerSchema)
    def add_to_pool(sent: dict[str, Any]) -> Any:
        """Put somebody in the pool. All of it is public; contact details are refused."""
        with front.units() as uow:
            made = pool.add_reviewer(sent, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
        return made

    @api.delete("/reviewer-pool/<reviewer>")
    @guarded(Action.NATIONAL_OPEN)
    @api.response(204)
    def remove_from_pool(reviewer: str) -> None:
        """Take somebody out of the pool at once."""
        with front.units() as uow:
            pool.remove_reviewer(reviewer, by=actor(), uow=uow, desk=front.desk)
            uow.commit()

"""Referrals, the threshold as it stands, and the notification pack."""

from dataclasses import asdict
from typing import Any

from flask import request
from flask_smorest import Blueprint
from marshmallow import Schema, fields, missing

from services.intake.api.review.case_records import schema_of
from services.intake.front import Front, actor, own_agency
from services.intake.review.handlers.start import referrals
from services.intake.review.handlers.start.notification_pack import notification_pack
from services.intake.review.handlers.start.threshold import thresholds_of
from shared.domain.access.policy import Action
from shared.domain.ids import new_id
from shared.web.access.guard import guarded, subject
from shared.web.descriptions import IDEMPOTENCY_KEY


class ReferralSchema(Schema):
    """All that an agency sees of a case that it referred."""

    id = fields.String()
    reference = fields.String()
    sent_at = fields.AwareDateTime()
    sent_by = fields.String()
    state = fields.Enum(referrals.ReferralState, by_value=True)
    closed_as = fields.Function(
        lambda one: one.closed_as or missing,
        metadata={"type": "string", "enum": [referrals.DUPLICATE, referrals.PASSED_ON]},
    )


class ThresholdOutSchema(Schema):
    """One decision of the local authority. Each partner's own view is at ``partner-view``."""

    id = fields.String()
    recorded_at = fields.AwareDateTime()
    recorded_by = fields.String()
    met = fields.Boolean()
    abuse_or_neglect = fields.String()
    death_or_harm = fields.String()
    partners_views = fields.String()
    reasons = fields.String()


class PackSectionSchema(Schema):
    """One part of the notification, with the names of the questions that are still open."""

    title = fields.String()
    values = fields.Dict(keys=fields.String())
    gaps = fields.List(fields.String())


def add(api: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""

    @api.post("/referrals")
    @guarded(Action.REFERRAL_MAKE, target=own_agency)
    @api.arguments(schema_of("new-referral", referrals.QUESTIONS))
    @api.doc(parameters=[IDEMPOTENCY_KEY])
    @api.response(201, ReferralSchema)
    def refer(sent: dict[str, Any]) -> Any:
        """Refer a case to the partnership. The same idempotency key answers the same referral."""
        with front.units() as uow:
            made = referrals.refer(
                sent,
                idempotency_key=request.headers.get("Idempotency-Key") or new_id("key"),
                agency=subject().agency,
                by=actor(),
                uow=uow,
                desk=front.desk,
            )
            uow.commit()
        return made

    @api.get("/referrals")
    @guarded(Action.REFERRAL_MAKE, target=own_agency)
    @api.response(200, ReferralSchema(many=True))
    def see_referrals() -> Any:
        """The agency's referrals and what became of each, the latest first."""
        with front.units() as uow:
            return referrals.referrals_of(subject().agency, uow, front.desk)

    @api.get("/cases/<case>/threshold")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    @api.response(200, ThresholdOutSchema(many=True))
    def see_thresholds(case: str) -> Any:
        """The threshold decisions, the one that holds first."""
        with front.units() as uow:
            return [asdict(one) | text for one, text in thresholds_of(case, uow, front.desk)]

    @api.get("/cases/<case>/notification-pack")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    @api.response(200, PackSectionSchema(many=True))
    def see_notification_pack(case: str) -> Any:
        """What is on record for the notification, in the order of its form."""
        with front.units() as uow:
            sections = notification_pack(case, uow, front.desk)
        return [
            {"title": one.title, "values": one.values, "gaps": [gap.name for gap in one.gaps]}
            for one in sections
        ]

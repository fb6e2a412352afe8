"""Taking part in a review, for programs: a relative's own steps, and the manager's."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api.guests import GuestLinkSchema
from services.intake.api.review.case_records import schema_of
from services.intake.api.schemas import Input
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Kind, Recording
from services.intake.people.pages.guests import address_of
from services.intake.review.handlers.family import taking_part
from services.intake.review.handlers.family.taking_part import Participant
from services.intake.review.kinds import taking_part as steps
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, subject

_OWN, _ALL = "/cases/<case>/taking-part", f"/cases/<case>{steps.OVERVIEW}"


class ParticipantSchema(Schema):
    """Where one relative stands. ``part`` and ``way`` are empty until they have chosen."""

    person = fields.String()
    invited = fields.Boolean()
    part = fields.String()
    way = fields.String()
    gets_emails = fields.Boolean()
    advocate_name = fields.String()
    advocate_waits = fields.Boolean()
    contributions = fields.Integer()
    draft_ready = fields.Boolean()


class OwnContributionSchema(Input):
    """What a relative would like the review to know."""

    words = fields.String(required=True)


class ContributionSchema(OwnContributionSchema):
    """The same, as the manager heard it from the relative ``who``."""

    who = fields.String(required=True)


class ContributedSchema(Schema):
    """The document that the words became."""

    document = fields.String()


class AdvocateSchema(Input):
    """``chosen`` is the id of the ``family-advocate`` record that names them."""

    chosen = fields.String(required=True)
    email = fields.String(load_default="")
    mobile = fields.String(load_default="")


@contextmanager
def _on(front: Front, case: str) -> Iterator[Recording]:
    with front.units() as uow:
        yield Recording(case, actor(), uow, front.desk, subject=subject())


def add(api: Blueprint, front: Front) -> None:
    """The routes."""
    relatives = guarded(Action.TAKE_PART, target=front.of_case)
    managers = guarded(Action.CASE_MANAGE, target=front.of_case)

    @api.get(_OWN)
    @relatives
    @api.response(200, ParticipantSchema)
    def see_own_part(case: str) -> Any:
        """Where the relative who asks stands."""
        with _on(front, case) as at:
            return _shown(taking_part.oneself(at))

    @api.post(f"{_OWN}/contribution")
    @relatives
    @api.arguments(OwnContributionSchema)
    @api.response(201, ContributedSchema)
    def contribute(sent: dict[str, str], case: str) -> Any:
        """Send one's own words for the reviewer."""
        with _on(front, case) as at:
            return {"document": taking_part.contribute(taking_part.oneself(at), sent["words"], at)}

    @api.get(_ALL)
    @managers
    @api.response(200, ParticipantSchema(many=True))
    def see_family_part(case: str) -> Any:
        """Where each relative stands."""
        with _on(front, case) as at:
            return [_shown(one) for one in taking_part.participants(at)]

    @api.post(f"{_ALL}/contribution")
    @managers
    @api.arguments(ContributionSchema)
    @api.response(201, ContributedSchema)
    def record_contribution(sent: dict[str, str], case: str) -> Any:
        """Send a relative's words for the reviewer."""
        with _on(front, case) as at:
            relative = taking_part.participant(sent["who"], at)
            return {"document": taking_part.contribute(relative, sent["words"], at)}

    @api.post(f"{_ALL}/advocate")
    @managers
    @api.arguments(AdvocateSchema)
    @api.response(201, GuestLinkSchema)
    def confirm_advocate(sent: dict[str, str], case: str) -> Any:
        """Make the link of the advocate whom a relative chose."""
        with _on(front, case) as at:
            made = taking_part.let_advocate_in(
                sent["chosen"], sent["email"], sent["mobile"], at, front.people
            )
            at.uow.commit()
        return {
            "guest": made.guest.id,
            "link": address_of(made),
            "expires_at": made.guest.expires_at,
        }

    for name, kind in steps.OWN_STEPS.items():
        _add_step(api, front, name, kind)


def _add_step(api: Blueprint, front: Front, name: str, kind: Kind) -> None:
    @api.post(f"{_OWN}/{name}", endpoint=f"choose-{name}")
    @guarded(Action.TAKE_PART, target=front.of_case)
    @api.doc(summary=f"A relative's own {kind.name} record, in the place of the one before.")
    @api.arguments(schema_of(f"own-{kind.name}", kind.fields[1:]))
    @api.response(201, ParticipantSchema)
    def choose(sent: dict[str, Any], case: str) -> Any:
        with _on(front, case) as at:
            steps.choose(kind, sent, at)
            at.uow.commit()
            return _shown(taking_part.oneself(at))


def _shown(one: Participant) -> dict[str, Any]:
    return {
        "person": one.person,
        "invited": taking_part.INVITATION in one.said,
        "part": one.outcome(taking_part.CHOICE),
        "way": one.outcome(taking_part.WAY),
        "gets_emails": one.gets_emails,
        "advocate_name": one.advocate_name,
        "advocate_waits": one.advocate_waits,
        "contributions": len(one.contributions),
        "draft_ready": one.draft_ready,
    }

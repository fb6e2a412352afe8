"""The partners' decision: write, send for checking, pass false alarms, sign; and its seats."""

import json
from collections.abc import Callable
from dataclasses import asdict
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.intake.api import schemas
from services.intake.domain.decision.decisions import (
    Answer,
    Content,
    DecisionState,
    Seat,
    content_json,
    unsigned,
)
from services.intake.front import Front, actor
from services.intake.review.handlers import seats
from services.intake.review.handlers.decision import decisions, marks, signing
from services.intake.review.handlers.team import seating
from shared.contracts.marks import MAX_MARKS
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.ports.retry import commit_with_retry
from shared.web.access.guard import guarded, subject


class SeatNameSchema(schemas.Input):
    """The organisation that holds a seat."""

    seat = fields.String(required=True)
    body = fields.String(required=True)


class NewSeatSchema(schemas.Input):
    """A further seat."""

    partner = fields.Enum(Seat, by_value=True, required=True)
    body = fields.String(required=True)


class SeatCodeSchema(schemas.Input):
    """One seat, such as ``icb-2``."""

    seat = fields.String(required=True)


class SeatSchema(Schema):
    """A seat; a signatory is appointed to its ``partner`` and ``number``."""

    seat = fields.String(attribute="value")
    partner = fields.String()
    number = fields.Integer()
    body = fields.String()


class DoubtSchema(Schema):
    """Marked words that a second reader may pass, in their context."""

    id = fields.String()
    category = fields.String(attribute="mark.category")
    before = fields.String()
    words = fields.String()
    after = fields.String()


class PassSchema(schemas.Input):
    """The ids of marked words that identify nobody."""

    words = fields.List(fields.String(), required=True, validate=validate.Length(max=MAX_MARKS))


def add(api: Blueprint, front: Front) -> None:
    """Put the routes on the blueprint."""
    _writing(api, front)
    _signing(api, front)
    _second_reading(api, front)
    _seats(api, front)


def _writing(api: Blueprint, front: Front) -> None:
    @api.get("/cases/<case>/decision")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    @api.response(200, schemas.DecisionSchema)
    def see_decision(case: str) -> Any:
        """The current decision with its content and signatures."""
        return shown(front, case)

    @api.put("/cases/<case>/decision")
    @guarded(Action.DECISION_EDIT, target=front.of_case)
    @api.arguments(schemas.ContentSchema)
    @api.response(200, schemas.DecisionSchema)
    def save(sent: dict[str, Any], case: str) -> Any:
        """Keep an edit as a new version; earlier signatures no longer count."""
        based_on = sent.pop("based_on")
        answers = tuple(Answer(**one) for one in sent.pop("answers"))
        content = Content(**{**sent, "answers": answers, "annexes": tuple(sent["annexes"])})
        with front.units() as uow:
            decisions.save_decision(
                case, content, based_on=based_on, by=actor(), uow=uow, desk=front.desk
            )
            uow.commit()
        return shown(front, case)

    @api.post("/decisions/<decision>/prepare")
    @guarded(Action.DECISION_EDIT, target=front.of_decision)
    @api.arguments(schemas.PrepareSchema)
    @api.response(200, schemas.DecisionSchema)
    def prepare(sent: dict[str, Any], decision: str) -> Any:
        """Send a version to be checked for identifiers."""
        with front.units() as uow:
            made = decisions.prepare_decision(
                decision, sent["version"], by=actor(), uow=uow, desk=front.desk
            )
            uow.commit()
        return shown(front, made.case)


def _signing(api: Blueprint, front: Front) -> None:
    @api.post("/decisions/<decision>/sign")
    @guarded(Action.DECISION_SIGN, target=front.of_decision)
    @api.arguments(schemas.SignSchema)
    @api.response(201, schemas.SignatureSchema)
    def sign(sent: dict[str, Any], decision: str) -> Any:
        """Sign or dissent for a partner, with a fresh code."""
        code = sent.pop("code")
        given = signing.Signing(
            decision=decision, person=subject().person, reauthenticated=True, **sent
        )
        front.confirm(code)
        uow = front.units()
        return commit_with_retry(
            lambda: signing.sign_decision(given, uow=uow, desk=front.desk), uow
        )

    @api.post("/cases/<case>/signatories")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.arguments(schemas.AppointSchema)
    @api.response(201)
    def appoint(sent: dict[str, Any], case: str) -> Any:
        """Let a person sign for a partner on a case."""
        person, seat = sent.pop("person"), sent.pop("seat")
        with front.units() as uow:
            made = signing.appoint(case, person, seat, by=actor(), uow=uow, desk=front.desk, **sent)
            uow.commit()
        return {"id": made.id, "person": made.person, "seat": made.seat_code}


def _second_reading(api: Blueprint, front: Front) -> None:
    @api.get("/cases/<case>/decision/second-reading")
    @guarded(Action.REDACTION_APPROVE, target=front.of_case)
    @api.response(200, DoubtSchema(many=True))
    def see_doubts(case: str) -> Any:
        """Marked words of the decision and of dissents that are no values of the register."""
        with front.units() as uow:
            return marks.doubts_of(case, by=actor(), uow=uow, desk=front.desk)

    @api.post("/cases/<case>/decision/second-reading")
    @guarded(Action.REDACTION_APPROVE, target=front.of_case)
    @api.arguments(PassSchema)
    @api.response(204)
    def pass_words(sent: dict[str, Any], case: str) -> None:
        """Pass false alarms in a text that somebody else wrote; it is checked again."""
        with front.units() as uow:
            marks.pass_words(case, sent["words"], by=actor(), uow=uow, desk=front.desk)
            uow.commit()


def _seats(api: Blueprint, front: Front) -> None:
    def change(handler: Callable[..., object], case: str, *given: object) -> Any:
        with front.units() as uow:
            handler(case, *given, by=actor(), uow=uow, desk=front.desk)
            found = seats.seats_of(case, uow, front.desk)
            uow.commit()
        return list(found)

    @api.get("/cases/<case>/seats")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    @api.response(200, SeatSchema(many=True))
    def see_seats(case: str) -> Any:
        """Every seat that must sign."""
        with front.units() as uow:
            return list(seats.seats_of(case, uow, front.desk))

    @api.post("/cases/<case>/seats")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.arguments(NewSeatSchema)
    @api.response(201, SeatSchema(many=True))
    def add_seat(sent: dict[str, Any], case: str) -> Any:
        """Give a further authority, care board or police force a seat."""
        return change(seating.add_seat, case, sent["partner"], sent["body"])

    @api.post("/cases/<case>/seats/name")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.arguments(SeatNameSchema)
    @api.response(200, SeatSchema(many=True))
    def name_seat(sent: dict[str, Any], case: str) -> Any:
        """Say which organisation holds a seat."""
        return change(seating.name_seat, case, sent["seat"], sent["body"])

    @api.post("/cases/<case>/seats/remove")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.arguments(SeatCodeSchema)
    @api.response(200, SeatSchema(many=True))
    def remove_seat(sent: dict[str, Any], case: str) -> Any:
        """Take a further seat away, before anybody has signed."""
        return change(seating.remove_seat, case, sent["seat"])


def shown(front: Front, case: str) -> dict[str, Any]:
    """The current decision with content and signatures; raises Invalid ``decision-missing``."""
    with front.units() as uow:
        decision = decisions.current_decision(case, uow)
        if decision is None:
            raise Invalid("decision-missing", "Nothing has been written yet.")
        version = decisions.current_version(decision, uow)
        signatures = seats.signatures_on(decision, uow)
        asked = (
            ()
            if decision.state is DecisionState.COMPLETE
            else seats.seats_of(case, uow, front.desk)
        )
        marked = marks.marks_on(decision, uow).get(version.id, [])
    content = decisions.content_of(version, by=actor(), purpose="read-decision", desk=front.desk)
    return {
        "decision": decision,
        "signatures": signatures,
        "missing": [seat.value for seat in unsigned(asked, signatures)],
        "content": json.loads(content_json(case, content)),
        "marks": [asdict(one) for one in marked],
    }

"""What intake answers the other services where they run apart: names, notices and tokens."""

from dataclasses import asdict
from typing import Any

from flask import Blueprint, Response, request

from services.intake.people.handlers import directory, reviewer_tokens
from services.intake.people.ports import Desk
from services.intake.review.handlers.correspondence.shown_mailings import read_mailings
from shared.contracts.inner_wire import MAILINGS, NAMES, TOKEN_HOLDER
from shared.domain.access.policy import Action
from shared.domain.errors import Refused
from shared.ports.mailings import ShownMailing
from shared.web.access.guard import guarded, subject
from shared.web.inner import answering, json_answer


def blueprint(desk: Desk) -> Blueprint:
    """The routes; only a service is answered, by its own token."""
    api = Blueprint("inner_api", __name__)

    @api.get(NAMES)
    @guarded(Action.SERVICE_CALL)
    @answering
    def name() -> Response:
        person = request.args.get("person", "")
        with desk.uow_factory() as uow:
            return json_answer({"name": directory.name_of(person, uow=uow, vault=desk.vault)})

    @api.get(MAILINGS)
    @guarded(Action.SERVICE_CALL)
    @answering
    def mailings() -> Response:
        # Notification sends these notices, so it learns no words here that it does not have.
        if subject().service != "notification":
            raise Refused("not-allowed", "Only notification may ask for a case's notices.")
        case, person = request.args.get("case", ""), request.args.get("person", "")
        found = read_mailings(desk.uow_factory, desk.vault, case, person)
        return json_answer({"mailings": [_to_json(mailing) for mailing in found]})

    @api.post(TOKEN_HOLDER)
    @guarded(Action.SERVICE_CALL)
    @answering
    def token_holder() -> Response:
        if subject().service != "storage":
            raise Refused("not-allowed", "Only storage may ask about a reviewer's token.")
        # The secret comes in the body, because proxies quote addresses in their errors.
        holder = reviewer_tokens.find_holder(desk, request.form.get("secret", ""))
        if holder is None:
            return json_answer({"holder": None})
        # A flag that is not set is left out, so that the storage of the release before can read it.
        return json_answer(
            {"holder": {name: value for name, value in asdict(holder).items() if value}}
        )

    return api


def _to_json(mailing: ShownMailing) -> dict[str, Any]:
    addressees = [
        asdict(addressee) | {"sent_at": addressee.sent_at and addressee.sent_at.isoformat()}
        for addressee in mailing.addressees
    ]
    created_at = mailing.created_at.isoformat()
    return asdict(mailing) | {"created_at": created_at, "addressees": addressees}

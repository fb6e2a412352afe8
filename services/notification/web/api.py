"""The notification API: deliveries, Panel packs, dead letters."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.notification.domain.records import Delivery, Pack
from services.notification.web.case_pack import CasePack, PackDesk
from services.notification.web.desk import Desk
from services.notification.web.pack_pages import saved
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.ports.bus import DeadLetter
from shared.web.access.guard import get_case_target, guarded


class DeliverySchema(Schema):
    """One delivery: ids and codes, never an address."""

    id = fields.String()
    kind = fields.String()
    case = fields.String()
    subject = fields.String()
    template = fields.String()
    person = fields.String()
    state = fields.String()
    attempts = fields.Integer()
    reason = fields.String()
    next_attempt_at = fields.AwareDateTime()
    created_at = fields.AwareDateTime()
    delivered_at = fields.AwareDateTime(allow_none=True)
    smtp_status = fields.String()


class PackSchema(Schema):
    """One Panel pack."""

    id = fields.String()
    case = fields.String()
    decision = fields.String()
    sin_reference = fields.String()
    state = fields.String()
    sha256 = fields.String()
    size = fields.Integer()
    created_at = fields.AwareDateTime()
    received_at = fields.AwareDateTime(allow_none=True)
    sent_at = fields.AwareDateTime(allow_none=True)
    way = fields.String()
    rehearsed = fields.Boolean()


class CasePackSchema(Schema):
    """The newest pack of a case, or its draft; how many documents it awaits, and what failed."""

    pack = fields.Nested(PackSchema)
    draft = fields.Boolean()
    obstacle = fields.String()
    awaited = fields.Integer()
    trouble = fields.Nested(DeliverySchema, allow_none=True)


class PackCodeSchema(Schema):
    """The code for a pack's link, to be passed on by telephone. It is given once."""

    code = fields.String()


class DeadLetterSchema(Schema):
    """A message that was given up. Its content is not shown."""

    queue = fields.String()
    message = fields.String(attribute="message.id")
    type = fields.String(attribute="message.type")
    case = fields.String(attribute="message.case")
    reason = fields.String()
    attempts = fields.Integer()
    died_at = fields.AwareDateTime()


def blueprint(desk: Desk, packs: PackDesk | None = None) -> Blueprint:
    """Every API route of the service."""
    api = Blueprint("deliveries_api", __name__, url_prefix="/api/v1")

    @api.get("/deliveries")
    @guarded(Action.OWN_ACCOUNT)
    @api.response(200, DeliverySchema(many=True))
    def list_deliveries() -> list[Delivery]:
        """Deliveries of the cases that you manage."""
        return desk.deliveries()

    @api.post("/deliveries/<delivery>/retry")
    @guarded(Action.DELIVERY_RETRY, lambda args: desk.delivery_target(args["delivery"]))
    @api.response(204)
    def retry_delivery(delivery: str) -> None:
        """Try a parked or waiting delivery now."""
        desk.retry(delivery)

    if packs:
        _case_routes(api, packs)
    _pack_routes(api, desk)
    _dead_letter_routes(api, desk)
    return api


def _case_routes(api: Any, packs: PackDesk) -> None:
    @api.get("/cases/<case>/pack")
    @guarded(Action.DECISION_SEE, get_case_target)
    @api.response(200, CasePackSchema)
    def see_case_pack(case: str) -> CasePack:
        """Where the pack of a case stands."""
        found = packs.find(case)
        if found is None:
            raise Invalid("pack-missing", "This case has no pack yet.")
        return found

    @api.get("/cases/<case>/pack/download")
    @guarded(Action.CASE_MANAGE, get_case_target)
    @api.response(200, content_type="application/zip")
    def download_case_pack(case: str) -> Response:
        """Its files in a ZIP; marked as a draft until it is signed and complete."""
        return saved(packs.download(case))

    @api.post("/cases/<case>/pack/code")
    @guarded(Action.CASE_MANAGE, get_case_target)
    @api.response(201, PackCodeSchema)
    def make_pack_code(case: str) -> dict[str, str]:
        """A new code for the link of a pack that was too large for an email."""
        return {"code": packs.make_code(case)}

    @api.post("/cases/<case>/pack/send")
    @guarded(Action.CASE_MANAGE, get_case_target)
    @api.response(204)
    def send_waiting_pack(case: str) -> None:
        """Send the Panel a pack that was only rehearsed, or waits after a taking back."""
        packs.send_to_real_panel(case)


def _pack_routes(api: Any, desk: Desk) -> None:
    @api.get("/packs")
    @guarded(Action.PACK_COLLECT)
    @api.response(200, PackSchema(many=True))
    def list_packs() -> list[Pack]:
        """Review packs for the Panel."""
        return desk.packs()

    @api.get("/packs/<pack>/package")
    @guarded(Action.PACK_COLLECT, lambda args: desk.pack_target(args["pack"]))
    @api.response(200, content_type="application/octet-stream")
    def download_pack(pack: str) -> Response:
        """The encrypted package of one pack."""
        return Response(desk.package(pack), mimetype="application/octet-stream")

    @api.post("/packs/<pack>/collected")
    @guarded(Action.PACK_COLLECT, lambda args: desk.pack_target(args["pack"]))
    @api.response(204)
    def collect_pack(pack: str) -> None:
        """Confirm that the pack was taken; this is the receipt."""
        desk.collect(pack)


def _dead_letter_routes(api: Any, desk: Desk) -> None:
    @api.get("/dead-letters")
    @guarded(Action.DEAD_LETTERS_SEE)
    @api.response(200, DeadLetterSchema(many=True))
    def list_dead_letters() -> list[DeadLetter]:
        """Messages that were given up, without their content."""
        return desk.dead_letters()

    @api.post("/dead-letters/<queue>/<message>/replay")
    @guarded(
        Action.DEAD_LETTERS_REPLAY,
        lambda args: desk.letter_target(args["queue"], args["message"]),
    )
    @api.response(204)
    def replay_dead_letter(queue: str, message: str) -> None:
        """Put a message back on its queue."""
        desk.replay(queue, message)

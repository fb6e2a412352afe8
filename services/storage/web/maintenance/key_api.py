"""The API of the keys: their state, and starting a rotation or resealing."""

from typing import Any

from flask_smorest import Blueprint

from services.storage.domain.records import Job
from services.storage.web.maintenance.key_desk import JobSchema, KeyDesk, KeysSchema, StartSchema
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, identity


def keys_blueprint(desk: KeyDesk) -> Blueprint:
    """Every API route of the keys."""
    api = Blueprint("keys_api", __name__, url_prefix="/api/v1/keys")
    _key_routes(api, desk)
    return api


def _key_routes(api: Any, desk: KeyDesk) -> None:
    @api.get("")
    @guarded(Action.KEYS_MANAGE)
    @api.response(200, KeysSchema)
    def see_keys() -> dict[str, Any]:
        """The root key's id, the copies of the keyring, and every job."""
        return desk.state()

    @api.post("/jobs")
    @guarded(Action.KEYS_MANAGE)
    @api.arguments(StartSchema)
    @api.response(202, JobSchema)
    def start_job(sent: dict[str, str]) -> Job:
        """Begin a rotation or re-sealing, or see the one that runs already."""
        return desk.start(sent, identity().actor)

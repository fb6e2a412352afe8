"""The log's public files over HTTP, for whoever wants to check it; nobody needs to sign in.

The layout is that of https://c2sp.org/tlog-tiles, below ``tlog``. A plain web server may serve the
folder as well; here a partial tile that was overtaken is also answered, from the wider one.
"""

from flask import Blueprint, Response

from services.storage.transparency import tiles
from services.storage.transparency.publishing import Publisher
from shared.domain.access.policy import Action
from shared.domain.errors import Refused
from shared.web.access.guard import guarded

_FOR_EVER = "public, max-age=31536000, immutable"
_BRIEFLY = "public, max-age=5"


def blueprint(publisher: Publisher) -> Blueprint:
    """The routes. They give checkpoints and hashes, and never an entry."""
    public = Blueprint("public_log", __name__, url_prefix="/tlog")

    @public.get("/checkpoint")
    @guarded(Action.PUBLIC)
    def checkpoint() -> Response:
        return _file(publisher.public.read(tiles.CHECKPOINT), "text/plain", _BRIEFLY)

    @public.get("/key")
    @guarded(Action.PUBLIC)
    def key() -> Response:
        return _file(publisher.public.read(tiles.KEY), "text/plain", _BRIEFLY)

    @public.get("/hashes-only")
    @guarded(Action.PUBLIC)
    def hashes_only() -> Response:
        return _file(publisher.public.read(tiles.HASHES_ONLY), "text/plain", _BRIEFLY)

    @public.get("/tile/<path:place>")
    @guarded(Action.PUBLIC)
    def tile(place: str) -> Response:
        found = tiles.part(publisher.public, f"tile/{place}")
        return _file(found, "application/octet-stream", _FOR_EVER)

    return public


def _file(found: bytes | None, kind: str, caching: str) -> Response:
    if found is None:
        raise Refused("not-found", "There is no such file.", hidden=True)
    response = Response(found, mimetype=kind)
    response.headers["Cache-Control"] = caching
    return response

"""The API of the log: its entries, its proofs, and who opened a document."""

from typing import Any

from flask import Response

from services.storage.handlers.audit.logbook import Line
from services.storage.web.audit.seen_desk import SeenDesk
from services.storage.web.desk import Desk
from services.storage.web.schemas import (
    LineSchema,
    ProofQuery,
    ProofSchema,
    QuestionSchema,
    SoughtSchema,
    to_question,
    to_sought,
)
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded

MOST_LINES = 1000


def add_log(api: Any, desk: Desk) -> None:
    """Add the routes of the log's entries and proofs to the blueprint."""

    @api.get("/log/entries")
    @guarded(Action.LOG_SEE)
    @api.arguments(QuestionSchema, location="query")
    @api.response(200, LineSchema(many=True))
    def list_entries(asked: dict[str, Any]) -> list[Line]:
        """Who opened what, and when: the newest thousand entries that match."""
        return desk.ask(to_question(asked), MOST_LINES)

    @api.get("/log/checkpoint")
    @guarded(Action.LOG_SEE)
    @api.response(200, content_type="text/plain")
    def see_checkpoint() -> Response:
        """The log's present signed checkpoint."""
        return Response(desk.checkpoint(), mimetype="text/plain")

    @api.get("/log/inclusion")
    @guarded(Action.LOG_SEE)
    @api.arguments(ProofQuery, location="query")
    @api.response(200, ProofSchema)
    def prove_inclusion(asked: dict[str, int]) -> dict[str, list[str]]:
        """That entry ``first`` stands in the log of ``size`` entries."""
        proof = desk.inclusion(asked["first"], asked["size"])
        return {"hashes": [one.hex() for one in proof]}

    @api.get("/log/consistency")
    @guarded(Action.LOG_SEE)
    @api.arguments(ProofQuery, location="query")
    @api.response(200, ProofSchema)
    def prove_consistency(asked: dict[str, int]) -> dict[str, list[str]]:
        """That the log of ``first`` entries begins the log of ``size`` entries."""
        proof = desk.consistency(asked["first"], asked["size"])
        return {"hashes": [one.hex() for one in proof]}


def add_seen(api: Any, seen: SeenDesk) -> None:
    """Add the route that says who opened a document to the blueprint."""

    @api.get("/cases/<case>/seen")
    @guarded(Action.SEEN_SEE, lambda args: seen.case_target(args["case"]))
    @api.arguments(SoughtSchema, location="query")
    @api.response(200, LineSchema(many=True))
    def who_saw(asked: dict[str, Any], case: str) -> list[Line]:
        """Who opened a document, or a page of it, newest first."""
        return seen.who_saw(to_sought(case, asked))

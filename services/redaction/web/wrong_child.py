"""Closes every page and route that would show a withdrawn file about the wrong child."""

from __future__ import annotations

from flask import Flask, request

from services.redaction.domain.records import Item, Review, ReviewState
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import WRONG_CHILD

_WORDLESS = ("/api/v1/documents/<document>", "/documents/<document>/read", "/withhold/lift")


def close_wrong_files(app: Flask, units: UnitOfWorkFactory) -> None:
    """Refuse, after the guard, what a cache could answer without asking the vault."""

    @app.before_request
    def refuse_wrong_file() -> None:
        named = request.view_args or {}
        if not named.keys() & {"document", "item"} or str(request.url_rule).endswith(_WORDLESS):
            return
        with units() as uow:
            document = named.get("document") or uow.get(Item, named["item"]).document
            if uow.count(Review, id=document, state=ReviewState.WITHDRAWN, reason=WRONG_CHILD):
                said = "This document was withdrawn. Nobody can open it."
                raise Conflict("review-not-open", said)

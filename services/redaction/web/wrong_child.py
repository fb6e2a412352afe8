"""Closes every page and route that would show a withdrawn file about the wrong child."""

from __future__ import annotations

import re

from flask import Flask, request

from services.redaction.domain.records import Item, Review, ReviewState
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import WRONG_CHILD
from shared.web.retry import while_nothing_stands

_OPEN = re.compile(r"/api/v1/documents/<document>$|<document>/read(/|$)")
"""The document's state has no words, and the reader says by itself that it was withdrawn."""


def close_wrong_files(app: Flask, units: UnitOfWorkFactory) -> None:
    """Refuse, after the guard, what a cache could answer without asking the vault."""

    def refuse_wrong_file() -> None:
        named = request.view_args or {}
        if not named.keys() & {"document", "item"} or _OPEN.search(str(request.url_rule)):
            return
        with units() as uow:
            document = named.get("document") or uow.get(Item, named["item"]).document
            if uow.count(Review, id=document, state=ReviewState.WITHDRAWN, reason=WRONG_CHILD):
                said = "This document was withdrawn. Nobody can open it."
                raise Conflict("review-not-open", said)

    app.before_request(lambda: while_nothing_stands(refuse_wrong_file))

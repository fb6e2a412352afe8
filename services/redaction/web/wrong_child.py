"""Closes every page and route that would show a wrong child's file, or a twin of it."""

import re

from flask import Flask, request

from services.redaction.domain.closed_items import ClosedItem
from services.redaction.domain.records import Item, Review, ReviewState
from shared.domain.errors import Conflict
from shared.domain.wrong_child import FileAccess
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import WRONG_CHILD
from shared.web.retry import while_nothing_stands

_OPEN = re.compile(r"/api/v1/documents/<document>$|<document>/read(/|$)")
"""The document's state has no words, and the reader says by itself that it was withdrawn."""

# The agency that sent a held file may get this answer, and must not learn of another's file.
_REFUSALS = {
    FileAccess.CLOSED: "This file is closed. Nobody can open it.",
    FileAccess.HELD: "This file is held while the partnership checks it. Nobody can open it "
    "until the case's manager releases it.",
}


def close_wrong_files(app: Flask, units: UnitOfWorkFactory) -> None:
    """Refuse, after the guard, what a cache could answer without asking the vault."""

    def refuse_wrong_file() -> None:
        named = request.view_args or {}
        if not named.keys() & {"document", "item"} or _OPEN.search(str(request.url_rule)):
            return
        with units() as uow:
            _require_open(named.get("document", ""), named.get("item", ""), uow)

    app.before_request(lambda: while_nothing_stands(refuse_wrong_file))


def _require_open(document: str, item: str, uow: UnitOfWork) -> None:
    document = document or uow.get(Item, item).document
    if uow.count(Review, id=document, state=ReviewState.WITHDRAWN, reason=WRONG_CHILD):
        raise Conflict("review-not-open", "This document was withdrawn. Nobody can open it.")
    for closed in uow.find(ClosedItem, document=document):
        if closed.path == "0" or closed.id == item:
            raise Conflict("review-not-open", _REFUSALS[closed.access])

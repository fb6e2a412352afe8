"""Brings an open document up to date before any page or route works on its marks."""

from flask import Flask, request

from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.rules.catching_up import catch_up
from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action
from shared.web.access.guard import mark_of
from shared.web.retry import while_nothing_stands

_ON_MARKS = frozenset({Action.REDACTION_SEE, Action.REDACTION_DECIDE})


def catch_up_when_opened(app: Flask, desk: Desk) -> None:
    """Do it after the guard. A file's pages and pictures have no marks, and are asked for often."""

    def catch_up_document() -> None:
        named = request.view_args or {}
        if "document" not in named or "item" in named or request.endpoint is None:
            return
        mark = mark_of(app.view_functions[request.endpoint], request.method)
        if mark is None or mark.action not in _ON_MARKS:
            return
        with desk.units() as uow:
            reviews = uow.find(Review, id=named["document"], state=ReviewState.PROPOSED)
        for review in reviews:
            catch_up(review.case, [review.id], desk.units, desk.vault, desk.clock.now())

    app.before_request(lambda: while_nothing_stands(catch_up_document))

"""The page on which an auditor searches the log, and its export and checkpoint."""

from collections.abc import Callable

from flask import Blueprint, Response, render_template, request

from services.storage.transparency.publishing import Publisher
from services.storage.web.desk import Desk
from services.storage.web.schemas import (
    QuestionSchema,
    to_question,
)
from services.storage.web.words import (
    KINDS,
    LOG_REASONS,
    WITNESS_STATES,
)
from shared.domain.access.policy import Action
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded, identity
from shared.web.downloads import download
from shared.web.pages.forms import read_form

SHOWN = 100


def add(
    pages: Blueprint, desk: Desk, called: Callable[[str], str], publisher: Publisher | None
) -> None:
    """Add the log's pages to the blueprint."""

    @pages.get("/log")
    @guarded(Action.LOG_SEE)
    def log() -> str | tuple[str, int]:
        form = read_form(QuestionSchema(), request.args)
        found = desk.by_names(to_question(form.values), called) if form.ok else None
        errors = found.errors if found else form.errors
        lines = desk.ask(found.question, SHOWN) if found and not errors else []
        cases = desk.cases()
        page = render_template(
            "library/log.html",
            lines=lines,
            titles=desk.titles(lines),
            people=found.names if found else (),
            cases=cases,
            references={case.id: case.reference for case in cases},
            typed=form.typed,
            errors=errors,
            most=SHOWN,
            kinds=KINDS,
            reasons=LOG_REASONS,
            witnesses=publisher.standings() if publisher else (),
            witness_states=WITNESS_STATES,
        )
        return (page, 422) if errors else page

    @pages.post("/log/export")
    @guarded(Action.LOG_SEE)
    def log_export() -> Response:
        form = read_form(QuestionSchema())
        if not form.ok:
            raise Invalid("log-question", "Check what you searched for, then try again.")
        found = desk.by_names(to_question(form.values), called)
        if found.errors:
            raise Invalid("log-question", next(iter(found.errors.values())))
        lines = desk.export(found.question, identity().actor)
        return download((line.encode() for line in lines), "log.csv")

    @pages.get("/log/checkpoint")
    @guarded(Action.LOG_SEE, file=True)
    def log_checkpoint() -> Response:
        return download([desk.checkpoint().encode()], "checkpoint.txt")

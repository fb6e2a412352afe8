"""The people of the register as one table to type into."""

from collections.abc import Mapping, Sequence

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.domain.register.entries import EntryKind, dump_register
from services.redaction.domain.register_changes.rows import (
    COLUMNS,
    MAX_ROWS,
    ROLES,
    Row,
    row_of,
    with_rows,
)
from services.redaction.web import withdrawing
from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import get_case_target, guarded

EMPTY_ROWS = 4
MOST_SHOWN = 40
"""With more people than this on the register, the table only adds."""


def add(pages: Blueprint, desk: Desk) -> None:
    """The table's routes."""

    @pages.get("/cases/<case>/register/table")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def table_page(case: str) -> str:
        people = [one for one in desk.register(case)[1].entries if one.kind is EntryKind.PERSON]
        rows = [row_of(one) for one in people] if len(people) <= MOST_SHOWN else []
        return _page(case, [*rows, *[Row()] * (EMPTY_ROWS if rows else EMPTY_ROWS + 2)], {})

    @pages.post("/cases/<case>/register/table")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def save_table(case: str) -> str | Response | tuple[str, int]:
        rows = _sent_rows()
        if "more" in request.form:
            return _page(case, [*rows, *[Row()] * EMPTY_ROWS][:MAX_ROWS], {}, len(rows) + 1)
        return save_rows(desk, case, rows)


def save_rows(
    desk: Desk, case: str, rows: Sequence[Row], *, sent: Mapping[str, str] | None = None
) -> Response | tuple[str, int]:
    """Save all of the rows, or none and show them in the table with what is wrong."""
    record, before = desk.register(case)
    register, wrong = with_rows(before, rows, desk.clock.now().date())
    errors = {
        f"{column}-{n}": f"Row {n}, {COLUMNS[column]}: {said}"
        for (n, column), said in wrong.items()
    }
    if not errors and register != before:
        try:
            withdrawing.save_register(
                desk, case, dump_register(register), record.version, sent=sent
            )
        except Conflict:
            errors = {"": "Somebody else saved the register at the same moment. Save again"}
        except Invalid as error:
            errors = {"": error.message}
    if errors:
        return _page(case, rows, errors), 422
    if register == before:
        flash("Nothing was changed.")
    else:
        flash("The register was saved. Lockgate is checking every document against it.", "success")
    return redirect(url_for("redaction.register_page", case=case), 303)


def _sent_rows() -> list[Row]:
    def cells(before: str, number: int) -> dict[str, str]:
        return {key: request.form.get(f"{before}{key}-{number}", "") for key in COLUMNS}

    numbers = [n for n in range(1, MAX_ROWS + 1) if f"label-{n}" in request.form]
    return [Row(cells("", n), cells("shown-", n)) for n in numbers]


def _page(case: str, rows: Sequence[Row], errors: Mapping[str, str], focus: int = 0) -> str:
    return render_template(
        "redaction/register_table.html",
        case=case,
        rows=rows,
        errors=errors,
        columns=COLUMNS,
        roles=ROLES,
        focus=focus,
        full=len(rows) >= MAX_ROWS,
    )

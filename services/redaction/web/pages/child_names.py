"""Which relatives may read a child's name instead of the label. Nobody, until it is chosen here."""

from __future__ import annotations

from dataclasses import replace

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.domain.register import dump_register
from services.redaction.web.desk import Desk
from services.redaction.web.pages import withdrawing
from shared.domain.errors import Conflict, Invalid
from shared.domain.policy import Action
from shared.web.guard import get_case_target, guarded


def add(pages: Blueprint, desk: Desk) -> None:
    """The page's routes."""

    @pages.get("/cases/<case>/register/names")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def child_names_page(case: str) -> str:
        return _page(desk, case)

    @pages.post("/cases/<case>/register/names")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def save_child_names(case: str) -> Response | tuple[str, int]:
        try:
            _save(desk, case)
        except (Conflict, Invalid) as error:
            return _page(desk, case, error.message), 422
        return redirect(url_for("redaction.register_page", case=case), 303)


def _save(desk: Desk, case: str) -> None:
    _, before = desk.register(case)
    relatives = {str(one): one for one in desk.family(case)}
    entries = []
    for entry in before.entries:
        chosen = set(request.form.getlist(f"for-{entry.label}"))
        if not chosen <= relatives.keys():
            raise Invalid("audience-unknown", "Choose relatives who are on the register.")
        entries.append(replace(entry, name_for=tuple(relatives[one] for one in sorted(chosen))))
    after = replace(before, entries=tuple(entries))
    if after == before:
        flash("Nothing was changed.")
        return
    version = request.form.get("version", -1, type=int)
    withdrawing.save_register(desk, case, dump_register(after), version)
    flash(
        "Saved. Copies that were already shared will show the name once they are approved again.",
        "success",
    )


def _page(desk: Desk, case: str, error: str = "") -> str:
    record, register = desk.register(case)
    return render_template(
        "redaction/child_names.html",
        record=record,
        children=[entry for entry in register.entries if entry.is_child and entry.names],
        relatives=desk.family(case),
        errors={"": error} if error else {},
    )

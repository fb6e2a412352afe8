"""The page that shows and sets whose names a relative reads: the last step of an invitation."""

from collections.abc import Collection

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.domain.recipients.relative_names import (
    find_access,
    list_given_names,
    set_names,
)
from services.redaction.domain.register.entries import dump_register
from services.redaction.web import withdrawing
from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import get_case_target, guarded, may

_STALE = (
    "Somebody changed the register while you were choosing, so nothing was saved. "
    "Check the names and your ticks, and save again."
)


def add(pages: Blueprint, desk: Desk) -> None:
    """Add the page's routes."""

    @pages.get("/cases/<case>/register/names")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def child_names_page(case: str) -> str:
        return _render_page(desk, case)

    @pages.post("/cases/<case>/register/names")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def save_child_names(case: str) -> Response | tuple[str, int]:
        page = url_for(
            "redaction.child_names_page", case=case, relative=request.args.get("relative")
        )
        try:
            _save(desk, case, page)
        except (Conflict, Invalid) as error:
            message = _STALE if error.code == "register-stale" else error.message
            return _render_page(desk, case, request.form.getlist("shown"), message), 422
        return redirect(page, 303)


def _save(desk: Desk, case: str, page: str) -> None:
    record, before = desk.register(case)
    version = request.form.get("version", -1, type=int)
    # Asked first, because a label that she ticked may have gone or passed to somebody else.
    if version != record.version:
        raise Conflict("register-stale", _STALE)
    relative = _find_relative(desk.family(case))
    if relative is None:
        raise Invalid("audience-unknown", "Choose relatives who are on the register.")
    after = set_names(before, relative, request.form.getlist("shown"))
    if after == before:
        flash("Nothing was changed.")
        return
    withdrawing.save_register(desk, case, dump_register(after), version, cancel=page)
    flash(
        "Saved. A copy that was already shared shows a new name once it is approved again.",
        "success",
    )


def _find_relative(family: Collection[Audience]) -> Audience | None:
    """Return the relative whom the address names, if copies can be made for them."""
    label = request.args.get("relative")
    return next((relative for relative in family if relative.label == label), None)


def _render_page(
    desk: Desk, case: str, ticked: Collection[str] | None = None, error: str = ""
) -> str:
    """Render one relative's choice, or the list of relatives. ``ticked`` is a refused choice."""
    record, register = desk.register(case)
    family = desk.family(case)
    relative = _find_relative(family)
    if relative is None:
        return render_template(
            "redaction/relatives_names.html",
            record=record,
            given_names={member.label: list_given_names(register, member) for member in family},
            is_relative_unknown="relative" in request.args,
            errors={"": error} if error else {},
        )
    return render_template(
        "redaction/relative_names.html",
        record=record,
        relative=relative,
        rows=[(entry, find_access(entry, relative)) for entry in register.entries],
        ticked=list_given_names(register, relative) if ticked is None else ticked,
        manages=may(Action.CASE_MANAGE, Target(case=case)),
        errors={"shown": error} if error else {},
    )

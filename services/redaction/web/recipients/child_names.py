"""The page that shows and sets whose names a relative reads: the last step of an invitation."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.recipients.relative_names import (
    NameAccess,
    find_access,
    list_given_names,
    list_readable_names,
    list_unpicked,
    needs_picking,
    set_names,
)
from services.redaction.domain.register.entries import Entry, Register, dump_register
from services.redaction.web import withdrawing
from services.redaction.web.desk import Desk
from services.redaction.web.other_services import OtherServices
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import get_case_target, guarded, may

_STALE = (
    "Somebody changed the register while you were choosing, so nothing was saved. "
    "Check the names and your ticks, and save again."
)


class _Row(NamedTuple):
    """One person in the form. ``readable`` are the names that the relative reads today."""

    entry: Entry
    access: NameAccess
    readable: tuple[str, ...]
    is_doubted: bool
    needs_picking: bool

    @property
    def field(self) -> str:
        """The form's field for this person's name."""
        return f"name-{derive_id(self.entry.label)}"

    @property
    def is_offered(self) -> bool:
        """Whether it has a box. A doubted child has one only so that it can be unticked."""
        return self.access.is_given or (self.access is NameAccess.HIDDEN and not self.is_doubted)

    @property
    def asks_for_name(self) -> bool:
        """Whether there is more to choose than the tick."""
        names = self.entry.names
        if self.is_doubted:
            return False
        return len(names) > 1 or (self.access.is_given and self.readable != names)


def add(pages: Blueprint, desk: Desk, others: OtherServices) -> None:
    """Add the page's routes."""

    @pages.get("/cases/<case>/register/names")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def child_names_page(case: str) -> str:
        return _render_page(desk, case, others.find_returns(case).doubted_labels)

    @pages.post("/cases/<case>/register/names")
    @guarded(Action.REGISTER_EDIT, get_case_target)
    def save_child_names(case: str) -> Response | tuple[str, int]:
        page = url_for(
            "redaction.child_names_page", case=case, relative=request.args.get("relative")
        )
        doubted = others.find_returns(case).doubted_labels
        try:
            errors = _save(desk, case, doubted, page)
        except (Conflict, Invalid) as error:
            errors = {"shown": _STALE if error.code == "register-stale" else error.message}
        if errors:
            return _render_page(desk, case, doubted, errors), 422
        return redirect(page, 303)


def _save(desk: Desk, case: str, doubted: Collection[str], page: str) -> dict[str, str]:
    """Save the form, or return an error for each field in which a name must be chosen."""
    record, before = desk.register(case)
    version = request.form.get("version", -1, type=int)
    # Asked first, because a label that she ticked may have gone or passed to somebody else.
    if version != record.version:
        raise Conflict("register-stale", _STALE)
    relative = _find_relative(desk.family(case))
    if relative is None:
        raise Invalid("audience-unknown", "Choose relatives who are on the register.")

    # A label that gets no name here keeps the tick that it has, and is refused if it has none.
    picked, errors = dict.fromkeys(request.form.getlist("shown"), ""), {}
    for row in _list_rows(before, relative, doubted):
        label = row.entry.label
        if label not in picked or row.is_doubted or not row.is_offered:
            continue
        if row.asks_for_name:
            picked[label] = request.form.get(row.field, "")
            if not picked[label] and row.access is not NameAccess.ALL_DETAILS:
                errors[row.field] = f"Choose which name to show for {label}"
        elif not row.access.is_given:
            [picked[label]] = row.entry.names
    if errors:
        return errors

    after = set_names(before, relative, picked)
    if after == before:
        flash("Nothing was changed.")
        return {}
    withdrawing.save_register(desk, case, dump_register(after), version, cancel=page)
    flash(
        "Saved. A copy that was already shared shows a new name once it is approved again.",
        "success",
    )
    return {}


def _find_relative(family: Collection[Audience]) -> Audience | None:
    """Return the relative whom the address names, if copies can be made for them."""
    label = request.args.get("relative")
    return next((relative for relative in family if relative.label == label), None)


def _list_rows(register: Register, relative: Audience, doubted: Collection[str]) -> list[_Row]:
    return [
        _Row(
            entry,
            find_access(entry, relative),
            list_readable_names(entry, relative),
            is_doubted=entry.label in doubted,
            needs_picking=needs_picking(entry, relative),
        )
        for entry in register.entries
    ]


def _render_page(
    desk: Desk, case: str, doubted: Collection[str], errors: Mapping[str, str] | None = None
) -> str:
    """Render one relative's choice, or the list of relatives. With ``errors``, a refused choice."""
    record, register = desk.register(case)
    family = desk.family(case)
    relative = _find_relative(family)
    if relative is None:
        return render_template(
            "redaction/relatives_names.html",
            record=record,
            given_names={member.label: list_given_names(register, member) for member in family},
            unpicked=list_unpicked(register),
            is_relative_unknown="relative" in request.args,
            errors={"": errors["shown"]} if errors else {},
        )
    rows = _list_rows(register, relative, doubted)
    if errors:
        ticked, picked = request.form.getlist("shown"), request.form.to_dict()
    else:
        ticked = list_given_names(register, relative)
        picked = {row.field: row.readable[0] for row in rows if len(row.readable) == 1}
    return render_template(
        "redaction/relative_names.html",
        record=record,
        relative=relative,
        rows=rows,
        ticked=ticked,
        picked=picked,
        manages=may(Action.CASE_MANAGE, Target(case=case)),
        errors=errors or {},
    )

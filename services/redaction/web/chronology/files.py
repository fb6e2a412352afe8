"""Agencies' chronologies: the template, what was understood, and confirming the columns."""

from collections.abc import Mapping
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for
from werkzeug.wrappers import Response

from services.redaction.chronology.columns import CALLED, Column
from services.redaction.chronology.export import template
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.records import UNDER_REVIEW, Item, Review
from services.redaction.handlers.building.editions import Workshop
from services.redaction.handlers.chronology import checks
from services.redaction.handlers.chronology.files import (
    check_columns,
    confirm,
    count_unconfirmed,
    current_files,
)
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import get_case_target, guarded, identity, may, subject
from shared.web.downloads import download
from shared.web.pages.forms import Form
from shared.web.titles import titles_of

_MEANINGS = {
    Column.DATE: "The date of the event, or the start of a period. Events are sorted by it.",
    Column.TIME: "The time of day. It sorts events that have the same date.",
    Column.END_DATE: "The last day of a period, such as a stay in hospital.",
    Column.END_TIME: "The time at which the event ended.",
    Column.SEQUENCE: "The agency's row number. It sorts events with the same date and time.",
    Column.AGENCY: "The agency or service that recorded the event.",
    Column.SOURCE: "The record that the row comes from, such as case notes or a call log.",
    Column.EVENT: "What happened. This is the main text of the row.",
    Column.SEEN: "Yes or no. The Gaps page counts the child as seen only where this says Yes.",
    Column.NOTES: (
        "Anything else, such as comments or outcomes. It is shown under the event. "
        "This is the only choice that you can use for more than one column."
    ),
}


def may_confirm(case: str) -> bool:
    """Whether who asks confirms columns in this case."""
    return may(Action.CHRONOLOGY_CONFIRM, Target(case=case))


def add(pages: Blueprint, workshop: Workshop) -> None:
    """The routes."""
    pages.add_app_template_global(may_confirm, "confirms_columns")

    @pages.app_template_global("count_unconfirmed_chronologies")
    def count_waiting(case: str) -> int:
        with workshop.units() as uow:
            return count_unconfirmed(case, uow)

    def target(args: Mapping[str, Any]) -> Target:
        with workshop.units() as uow:
            return checks.target_of(args["document"], uow)

    def render(name: str, document: str, **more: Any) -> str:
        with workshop.units() as uow:
            title, whose = titles_of([document], uow)[document], checks.target_of(document, uow)
        return render_template(
            f"chronology/{name}.html",
            document=document,
            called=title.called,
            whose=whose,
            roles={str(role): called for role, called in CALLED.items()},
            **more,
        )

    @pages.get("/chronology-template.xlsx")
    @guarded(Action.OWN_SESSION, file=True)
    def empty() -> Response:
        return download([template()], "chronology.xlsx")

    @pages.get("/cases/<case>/chronology/files")
    @guarded(Action.CHRONOLOGY_CONFIRM, get_case_target)
    def files(case: str) -> str:
        with workshop.units() as uow:
            found = [file for file in current_files(case, uow) if file.rows or not file.confirmed]
            reviews = uow.find(Review, case=case, state=UNDER_REVIEW, order_by="number")
            titles = titles_of([one.id for one in reviews], uow)
        holding = {one.document for one in found}
        others = [one for one in reviews if one.agency != PARTNERSHIP and one.id not in holding]
        reads = may(Action.CHRONOLOGY_READ, Target(case=case))
        return render_template(
            "chronology/files.html",
            case=case,
            files=found,
            waiting=count_waiting(case),
            others=others,
            titles=titles,
            reads=reads,
        )

    @pages.get("/documents/<document>/chronology")
    @guarded(Action.UPLOAD_SEE, target)
    def understood(document: str) -> str:
        found = [one for one in checks.understood(document, subject(), workshop) if one.rows]
        sends = may(Action.UPLOAD_MAKE, target({"document": document}))
        return render("understood", document, files=found, sends=sends)

    @pages.route("/documents/<document>/chronology/columns", methods=["GET", "POST"])
    @guarded(Action.CHRONOLOGY_CONFIRM, target)
    def columns(document: str) -> Response | tuple[str, int]:
        found = checks.understood(document, subject(), workshop)
        found.sort(key=lambda one: (one.item != request.args.get("item"), not one.rows))
        typed, errors = _as_found(found[0]) if found else {}, dict[str, str]()
        listed = found[0].listed if found else ()
        ticked = {one.line for one in listed if one.taken_in}
        if found and request.method == "POST":
            sent = set(request.form.getlist("take"))
            ticked = {one.line for one in listed if str(one.line) in sent}
            typed = {name: request.form.get(name, "") for name in typed}
            told, errors = _told(found[0], typed)
            if not errors:
                with workshop.units() as uow:
                    item = uow.get(Item, found[0].item)
                confirm(item, told, identity().actor, workshop, ticked)
                flash("The columns are confirmed for this agency.", "success")
                return redirect(url_for("chronology.files", case=item.case), 303)
        form = Form(typed=typed, errors=errors)
        page = render(
            "columns",
            document,
            files=found,
            form=form,
            errors=errors,
            ticked=ticked,
            shows_all=request.args.get("lines") == "all",
            meanings={CALLED[role]: _MEANINGS[role] for role in Column},
        )
        return page, 422 if errors else 200


def _as_found(file: checks.Understood) -> dict[str, str]:
    """The fields: ``table-2`` says whether it is taken, ``column-2-5`` what a column holds."""
    fields = {}
    for number, table in enumerate(file.tables, start=1):
        fields[f"table-{number}"] = "yes" if table.taken else "no"
        for at, column in enumerate(table.columns, start=1):
            fields[f"column-{number}-{at}"] = str(column.role)
    return fields


def _told(
    file: checks.Understood, typed: Mapping[str, str]
) -> tuple[dict[str, list[Column]], dict[str, str]]:
    told: dict[str, list[Column]] = {}
    errors = {}
    for number, table in enumerate(file.tables, start=1):
        name = f"table-{number}"
        given = [typed[f"column-{number}-{at + 1}"] for at in range(len(table.columns))]
        if typed[name] == "no":
            told.setdefault(table.mapping, [])
        elif typed[name] != "yes" or not set(given) <= set(Column):
            errors[name] = (
                f"Table {number}: say whether it is a chronology, and what each column contains"
            )
        elif wrong := check_columns(roles := list(map(Column, given))):
            errors[name] = f"Table {number}: {wrong[0].lower()}{wrong[1:]}"
        else:
            told[table.mapping] = roles
    return told, errors

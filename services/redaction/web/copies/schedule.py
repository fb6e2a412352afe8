"""The redactors' page for an information request: its documents, and the schedule to hand over."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request, url_for

from services.redaction.domain.second_reading.records import Deadline
from services.redaction.domain.withholding.withheld import REASONS
from services.redaction.handlers.building.schedules import list_rows, send_schedule
from services.redaction.handlers.documents.deadlines import DUTIES, FOI, SUBJECT_ACCESS
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.domain.copies.taken_out import describe_taken_out
from shared.web.access.guard import get_case_target, guarded, identity, may
from shared.web.pages.forms import Form


def add(pages: Blueprint, desk: Desk) -> None:
    """The page and its form. Today links to it, with the request and its audience."""

    @pages.route("/cases/<case>/schedule", methods=["GET", "POST"])
    @guarded(Action.REDACTION_SEE, get_case_target)
    def schedule_page(case: str) -> Any:
        asked = request.args.get("request", "")
        audience = Audience.parse(request.args.get("audience", "PUBLIC"))
        code = SUBJECT_ACCESS if audience.label else FOI
        _, register = desk.register(case)
        with desk.units() as uow:
            clocks = uow.find(Deadline, case=case, id=f"{asked}.{code}")
            rows = list_rows(case, audience, register, uow)
        unknown = audience.label and not register.entry(audience.label)
        if unknown or not (clocks and clocks[0].due_on):
            page = render_template("redaction/no_schedule.html", unknown=unknown)
            return page, 409 if request.method == "POST" else 200
        ticked, errors = request.form.getlist("document"), {}
        given = [r for r in rows if r.editions and (audience.label or r.review.id in ticked)]
        left_out = [
            r for r in rows if audience.label and not r.editions and (r.mentions or r.unread)
        ]
        if request.method == "POST":
            if {one.review.id for one in left_out} - set(request.form.getlist("left_out")):
                errors["left_out"] = (
                    "Get each of these documents approved for the requester, or tick it to leave "
                    "it out"
                )
            elif len(given) < len(ticked):
                errors[""] = "A copy that you ticked was withdrawn. Check the list again"
            else:
                with desk.units() as uow:
                    send_schedule(
                        case, asked, audience, given, left_out, person=identity().actor, uow=uow
                    )
                    uow.commit()
                flash("The schedule is sent. The manager can now write the answer.", "success")
                return redirect(url_for("redaction.index"), 303)
        page = render_template(
            "redaction/schedule.html",
            title=DUTIES[code],
            due_on=clocks[0].due_on,
            audience=audience,
            rows=rows,
            left_out=left_out,
            names=documents_named(desk, case),
            reasons=REASONS,
            describe_taken_out=describe_taken_out,
            approves=may(Action.REDACTION_APPROVE, Target(case=case)),
            form=Form(typed=request.form.to_dict(flat=False), errors=errors),
            errors=errors,
        )
        return page, 422 if errors else 200

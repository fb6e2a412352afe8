"""The dashboard, a case's timeline, and the files that can be taken from them."""

from typing import Any

from flask import Blueprint, render_template, request

from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.pages.review.figures import chart_rows
from services.intake.review.handlers.figures import counting as figures
from services.intake.review.handlers.figures.case_timeline import case_timeline
from services.intake.review.handlers.figures.deadline_calendar import deadline_calendar
from services.intake.review.handlers.figures.whole_record import whole_record
from services.intake.review.handlers.figures.yearly_workbook import workbook
from services.intake.review.kinds import declared
from shared.domain.access.policy import Action
from shared.domain.calendar import MONTHS
from shared.domain.errors import Invalid
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The routes of the figures."""

    @pages.get("/dashboard")
    @guarded(Action.BOARD_SEE)
    def dashboard() -> str:
        typed = {"year": str(figures.year_of(front.desk.today())), "month": str(figures.APRIL)}
        return _dashboard(front, Form(typed=typed))

    @pages.get("/dashboard/yearly.xlsx")
    @guarded(Action.BOARD_SEE)
    def yearly_workbook() -> Any:
        try:
            with front.units() as uow:
                month = _number("month")
                month = figures.APRIL if month is None else month
                found = figures.yearly(_number("year"), month, uow=uow, desk=front.desk)
        except Invalid as error:
            return _dashboard(front, Form({}, request.args.to_dict(), {"year": error.message})), 422
        return workbook(found, by=actor(), desk=front.desk).answer()

    @pages.get("/deadlines.ics")
    @guarded(Action.OWN_ACCOUNT)
    def deadlines() -> Any:
        with front.units() as uow:
            made = deadline_calendar(subject(), by=actor(), uow=uow, desk=front.desk)
        if b"BEGIN:VEVENT" not in made.content:  # RFC 5545 allows no empty calendar
            return render_template("review/no_deadlines.html")
        return made.answer()

    @pages.get("/cases/<case>/timeline")
    @guarded(Action.CASE_SEE, target=front.of_case)
    def timeline(case: str) -> str:
        with front.units() as uow:
            found = case_timeline(case, uow=uow, desk=front.desk)
        rows = chart_rows.timeline(found)
        return render_template(
            "review/timeline.html", case=found.case, rows=rows, back=f"/cases/{case}"
        )

    @pages.get("/cases/<case>/whole-record.pdf")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def the_whole_record(case: str) -> Any:
        with front.units() as uow:
            at = Recording(case, actor(), uow, front.desk, subject=subject())
            return whole_record(at, declared(), front.staff.person_names, front.viewers).answer()


def _number(name: str) -> int | None:
    """None where it is not given; 0, which is no year and no month, for what is not a number."""
    return request.args.get(name, 0, type=int) if name in request.args else None


def _dashboard(front: Front, form: Form) -> str:
    with front.units() as uow:
        found = figures.dashboard(uow=uow, desk=front.desk)
    made = any(one.count for one in found.recommendations)
    years = range(found.until.year, figures.FIRST_YEAR - 1, -1)
    return render_template(
        "review/dashboard.html",
        figures=found,
        stages=chart_rows.stages(found.stages),
        agencies=chart_rows.late_agencies(found.agencies),
        recommendations=chart_rows.counts(found.recommendations if made else ()),
        themes=chart_rows.counts([one for one in found.themes if one.count > 1]),
        months=[(str(number), name) for number, name in enumerate(MONTHS, 1)],
        years=[(str(year), str(year)) for year in years],
        form=form,
        errors=form.errors,
    )

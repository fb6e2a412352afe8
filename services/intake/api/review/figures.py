"""The API of the dashboard, the yearly figures, a case's timeline and the files made of them."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.intake.api.schemas import Input
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.figures import counting as figures
from services.intake.review.handlers.figures.case_timeline import case_timeline
from services.intake.review.handlers.figures.deadline_calendar import deadline_calendar
from services.intake.review.handlers.figures.whole_record import whole_record
from services.intake.review.handlers.figures.yearly_workbook import XLSX, workbook
from services.intake.review.kinds import declared
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded, subject

_FILE = {"type": "string", "format": "binary"}


class CountSchema(Schema):
    """How many there are of something."""

    name = fields.String()
    count = fields.Integer()


class TimelinessSchema(Schema):
    """A stage or an agency, in working days. Null: nothing has ended, or it cannot be late."""

    code = fields.String()
    name = fields.String()
    ended = fields.Integer()
    in_time = fields.Integer(allow_none=True)
    late = fields.Integer(allow_none=True)
    percent_in_time = fields.Float(allow_none=True)
    running = fields.Integer()
    overdue = fields.Integer(allow_none=True)
    median_taken = fields.Float(allow_none=True)
    longest_taken = fields.Integer(allow_none=True)
    median_allowed = fields.Float(allow_none=True)


class FiguresSchema(Schema):
    """Figures across cases; without ``since``, of all time."""

    since = fields.Date(allow_none=True)
    until = fields.Date()
    cases = fields.Nested(CountSchema, many=True)
    stages = fields.Nested(TimelinessSchema, many=True)
    agencies = fields.Nested(TimelinessSchema, many=True)
    recommendations = fields.Nested(CountSchema, many=True)
    themes = fields.Nested(CountSchema, many=True)


class ReportingYearSchema(Input):
    """The month and the year in which the twelve months begin; the present ones by default."""

    year = fields.Integer(load_default=None)
    month = fields.Integer(load_default=figures.APRIL)


class TimelineStageSchema(Schema):
    """A clock that has started. ``result`` is null for one that was no longer needed."""

    code = fields.String()
    name = fields.String()
    started_on = fields.Date()
    due_on = fields.Date()
    ended_on = fields.Date(allow_none=True)
    result = fields.String(allow_none=True)


class TimelineEventSchema(Schema):
    """A fact that holds."""

    name = fields.String()
    on = fields.Date()


class TimelineSchema(Schema):
    """A case in the order of time."""

    stages = fields.Nested(TimelineStageSchema, many=True)
    events = fields.Nested(TimelineEventSchema, many=True)


def add(api: Blueprint, front: Front) -> None:
    """The routes of the figures."""

    @api.get("/dashboard")
    @guarded(Action.BOARD_SEE)
    @api.response(200, FiguresSchema)
    def dashboard() -> Any:
        """Timeliness, recommendations and themes of all cases, as of today."""
        with front.units() as uow:
            return figures.dashboard(uow=uow, desk=front.desk)

    @api.get("/yearly-figures")
    @guarded(Action.BOARD_SEE)
    @api.arguments(ReportingYearSchema, location="query")
    @api.response(200, FiguresSchema)
    def yearly(asked: dict[str, Any]) -> Any:
        """The figures for the yearly report, reckoned from the facts."""
        with front.units() as uow:
            return figures.yearly(**asked, uow=uow, desk=front.desk)

    @api.get("/yearly-figures.xlsx")
    @guarded(Action.BOARD_SEE)
    @api.arguments(ReportingYearSchema, location="query")
    @api.alt_response(200, schema=_FILE, content_type=XLSX, success=True)
    def yearly_workbook(asked: dict[str, Any]) -> Any:
        """The figures for the yearly report as a spreadsheet."""
        with front.units() as uow:
            found = figures.yearly(**asked, uow=uow, desk=front.desk)
        return workbook(found, by=actor(), desk=front.desk).answer()

    @api.get("/deadlines.ics")
    @guarded(Action.OWN_ACCOUNT)
    @api.alt_response(200, schema=_FILE, content_type="text/calendar", success=True)
    def deadline_entries() -> Any:
        """The open deadlines of the cases that you may see, as an iCalendar file."""
        with front.units() as uow:
            return deadline_calendar(subject(), by=actor(), uow=uow, desk=front.desk).answer()

    @api.get("/cases/<case>/timeline")
    @guarded(Action.CASE_SEE, target=front.of_case)
    @api.response(200, TimelineSchema)
    def timeline(case: str) -> Any:
        """The stages of a case and what happened, in the order of time."""
        with front.units() as uow:
            return case_timeline(case, uow=uow, desk=front.desk)

    @api.get("/cases/<case>/whole-record.pdf")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    @api.alt_response(200, schema=_FILE, content_type="application/pdf", success=True)
    def the_whole_record(case: str) -> Any:
        """Everything on record about a case, not redacted, as one PDF for an inspector."""
        with front.units() as uow:
            at = Recording(case, actor(), uow, front.desk, subject=subject())
            return whole_record(at, declared(), front.staff.person_names, front.viewers).answer()

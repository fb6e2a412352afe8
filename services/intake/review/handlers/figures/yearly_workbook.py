"""A year's figures as a spreadsheet. Text is written as text, whatever it begins with."""

import io
import re
from collections.abc import Sequence
from dataclasses import astuple
from operator import attrgetter
from typing import Any

from services.intake.handlers.desk import Desk
from services.intake.review.handlers.downloads import Download, logged
from services.intake.review.handlers.figures.counting import Figures

XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_COLUMNS = {
    "ended": "Ended",
    "in_time": "In time",
    "late": "Late",
    "percent_in_time": "Per cent in time",
    "median_taken": "Median working days taken",
    "longest_taken": "Most working days taken",
    "median_allowed": "Median working days allowed",
    "running": "Open on the last day",
    "overdue": "Overdue on the last day",
}
_METHOD = (
    ("Cases", "Each line counts the cases in which this happened during the year."),
    ("Stages and agencies", "A stage counts in the year in which it ended."),
    (
        "Days",
        "Working days, but all days for a data breach. Copies count from the planning.",
    ),
    ("Late", "Late with a reason is late. A stage that was no longer needed is left out."),
    ("Empty cells", "Nothing ended, or the stage cannot be late."),
    ("Recommendations", "Those that were open on the last day, and those done during the year."),
    ("Themes", "The themes of the cases that were opened during the year."),
    ("Before you publish", "Small numbers can point to a child. Check them first."),
)
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\ufffe\uffff]")
_MARGIN = 3


def workbook(figures: Figures, *, by: str, desk: Desk) -> Download:
    """One sheet for each table, and one that says how they were counted."""
    from openpyxl import Workbook  # noqa: PLC0415 - seldom needed, and slow to load

    timeliness = attrgetter("name", *_COLUMNS)
    sheets: dict[str, Sequence[Sequence[Any]]] = {
        "About": [
            ("Figures for the yearly report", desk.partnership.name),
            ("First day", figures.since),
            ("Last day", figures.until),
            *_METHOD,
        ],
        "Cases": [("What happened", "Cases"), *map(astuple, figures.cases)],
        "Stages": [("Stage", *_COLUMNS.values()), *map(timeliness, figures.stages)],
        "Agencies": [("Agency", *_COLUMNS.values()), *map(timeliness, figures.agencies)],
        "Recommendations": [("State", "Recommendations"), *map(astuple, figures.recommendations)],
        "Themes": [("Theme", "Cases"), *map(astuple, figures.themes)],
    }
    book, out = Workbook(), io.BytesIO()
    book.remove(book.worksheets[0])
    for title, rows in sheets.items():
        _fill(book.create_sheet(title), rows)
    book.save(out)
    made = Download(f"yearly-figures-{figures.since:%Y-%m}.xlsx", XLSX, out.getvalue())
    return logged(made, "yearly-figures", by=by, desk=desk)


def _fill(sheet: Any, rows: Sequence[Sequence[Any]]) -> None:
    for row in rows:
        sheet.append([_CONTROL.sub(" ", one) if isinstance(one, str) else one for one in row])
    for column in sheet.columns:
        for cell in column:
            if isinstance(cell.value, str):
                cell.data_type = "s"  # else what begins with "=" is a formula
        column[0].style = "Headline 3"
        widest = max(len(str(cell.value)) for cell in column)
        sheet.column_dimensions[column[0].column_letter].width = widest + _MARGIN
    sheet.freeze_panes = "A2"

"""Where somebody was in a case's table, so that a question on another page can lead back to it.

An address is never read from the request. It is built here, from a part of the table, a document
of the case and rows of the table.
"""

import re
from typing import Any

from flask import request, url_for

from services.redaction.domain.case_table.rows import Section
from services.redaction.web.case_table.contents import open_table
from services.redaction.web.desk import Desk
from services.redaction.web.named import documents_named

_ROW_ID = re.compile(r"[0-9a-f]{32}")


def read_table_place(desk: Desk, case: str) -> dict[str, Any]:
    """Return the part of the table that is open, and the document from which it was opened."""
    section, document = request.args.get("section"), request.args.get("from")
    is_of_case = document and document in documents_named(desk, case)
    return {
        "section": section if section in list(Section) else None,
        "from": document if is_of_case else None,
    }


def is_from_table() -> bool:
    """Return whether the present page was opened from a row of the table."""
    return "row" in request.args


def read_way_back(desk: Desk, case: str) -> dict[str, Any]:
    """Return the table's place with the ``row`` that was left, and the ``next`` that waited."""
    way_back = read_table_place(desk, case)
    for name in ("row", "next"):
        row_id = request.args.get(name, "")
        way_back[name] = row_id if _ROW_ID.fullmatch(row_id) else None
    return way_back


def link_to_row(desk: Desk, case: str) -> str:
    """Return the address of the row that was left, for somebody who gives no answer."""
    way_back = read_way_back(desk, case) | {"next": None}
    return url_for("redaction.people_page", case=case, **way_back)


def link_after_answer(desk: Desk, case: str, *, is_row_done: bool = False) -> str:
    """Return the address of the row that was left if it still waits, or else of the next one.

    A row that ``is_row_done`` is passed over, although its marks may not have followed yet.
    One answer can settle both rows. The table then opens at the first row that waits.
    """
    way_back, table = read_way_back(desk, case), open_table(desk, case)
    left, following = table.find(way_back.pop("row")), table.find(way_back.pop("next"))
    rows = [following] if is_row_done else [left, following]
    waiting = (row.id for row in rows if row and table.waits_for_officer(row))
    return url_for("redaction.people_page", case=case, row=next(waiting, None), **way_back)

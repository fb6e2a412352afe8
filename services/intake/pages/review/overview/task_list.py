"""The task list of the case page: what each task is called, where it is done, and by whom."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from flask import current_app
from werkzeug.exceptions import HTTPException

from services.intake.domain.deadlines.history import DONE_ELSEWHERE
from services.intake.domain.next_step import Status, Task
from services.intake.pages.review.overview.status_words import STATUS_WORDS, choose_shown_status
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import mark_of, may


@dataclass(frozen=True, slots=True)
class Entry:
    """A task's title, its address with ``{}`` for the case, and the action that the page needs."""

    title: str
    address: str
    action: Action = Action.CASE_MANAGE


_SEE = Action.DECISION_SEE
SECTIONS: dict[str, dict[str, Entry]] = {
    "Data protection": {
        "breaches": Entry("Data breaches", "/cases/{}/breaches", _SEE),
        "information": Entry("Information requests", "/cases/{}/information-requests", _SEE),
    },
    "Notify": {
        "aware": Entry("Record when the local authority became aware", "/cases/{}/facts/aware"),
        "threshold": Entry("Threshold decision", "/cases/{}/threshold", _SEE),
        "notification": Entry("Prepare the notification", "/cases/{}/notification-pack", _SEE),
        "notify": Entry("Record the notification", "/cases/{}/facts/sin-sent"),
    },
    "Gather records": {
        "register": Entry(
            "Register of people and places", "/redaction/cases/{}/register", Action.REGISTER_SEE
        ),
        "ask": Entry("Ask agencies for records", "/cases/{}/requests/new"),
        "seats": Entry("Who signs", "/cases/{}/people#partners"),
        "tell": Entry("Tell the safeguarding partners", "/cases/{}/partners-told"),
        "team": Entry("People on this case", "/cases/{}/people"),
        "returns": Entry(
            "Agencies' returns", "/redaction/cases/{}/board#requests", Action.CASE_SEE
        ),
        "redact": Entry("Redaction", "/redaction/cases/{}/board", Action.CASE_SEE),
    },
    "Review and decide": {
        "safety": Entry("Immediate safety", "/cases/{}/safety-action", _SEE),
        "review": Entry("Write the rapid review", "/cases/{}/rapid-review", Action.REVIEW_WRITE),
        "decision": Entry("Write the decision", "/cases/{}/decision", _SEE),
        "sign": Entry("The partners sign", "/cases/{}/decision", _SEE),
    },
    "Send and finish": {
        "hold": Entry("Lift the hold on the pack", "/cases/{}/decision", _SEE),
        "pack": Entry("The pack for the Panel", "/deliveries/cases/{}/pack", _SEE),
        "family": Entry("Tell the family", "/cases/{}/family"),
        "panel-query": Entry("Queries from the Panel", "/cases/{}/panel-query", _SEE),
        "panel-answer": Entry("The Panel's answer", "/cases/{}/panel-answer", _SEE),
        "further": Entry("Make a further decision", "/cases/{}/decision", _SEE),
        "messages": Entry("Messages from readers", "/cases/{}/questions"),
        "publish": Entry(
            "The review and its publication", "/cases/{}/review", Action.REVIEW_TASKS_SEE
        ),
        "close": Entry("Close the case", "/cases/{}/closing"),
    },
}
_ENTRIES = {name: entry for section in SECTIONS.values() for name, entry in section.items()}
_FORMS = {
    "review": replace(_ENTRIES["review"], address="/cases/{}/rapid-review/sections"),
    "decision": Entry("Write the decision", "/cases/{}/decision/edit", Action.DECISION_EDIT),
}
"""The tasks that are written on another page than the one that shows them."""
COLOURS = {
    Status.URGENT: "red",
    Status.TO_DO: "blue",
    Status.WAITING: "yellow",
    Status.INCOMPLETE: "yellow",
}


def address_of(task: str, case: str, status: Status | None = None) -> str:
    """Where who asks can do or see a task, its form if it is to do; empty where they cannot."""
    for entry in (_FORMS.get(task) if status is Status.TO_DO else None, _ENTRIES.get(task)):
        if entry and may(entry.action, Target(case=case)):
            return entry.address.format(case)
    return ""


def task_lists(tasks: Iterable[Task], case: str) -> list[tuple[str, list[dict[str, Any]]]]:
    """Each section that has tasks, with its rows."""
    rows = [(task.name, _row(task, case)) for task in tasks]
    lists = [(title, [r for name, r in rows if name in of]) for title, of in SECTIONS.items()]
    return [(title, found) for title, found in lists if found]


def summarise_stage(rows: Sequence[dict[str, Any]]) -> str:
    """Return what the heading of a stage says of its tasks, such as ``3 of 5 completed``.

    Tasks that nobody is asked to do are not counted.
    """
    statuses = [row.get("status_words") or STATUS_WORDS.get(row["status"], "") for row in rows]
    if STATUS_WORDS[Status.URGENT] in statuses:
        return STATUS_WORDS[Status.URGENT]
    not_asked_for = {STATUS_WORDS[Status.IF_NEEDED], STATUS_WORDS[Status.OPTIONAL]}
    asked_for = [words for words in statuses if words not in not_asked_for]
    if not asked_for:
        return next((words for words in STATUS_WORDS.values() if words in statuses), "")
    if len(set(asked_for)) == 1:
        return asked_for[0]
    return f"{asked_for.count(STATUS_WORDS[Status.DONE])} of {len(asked_for)} completed"


def _row(task: Task, case: str) -> dict[str, Any]:
    title = _ENTRIES[task.name].title
    is_under_way = task.status in {Status.URGENT, Status.WAITING, Status.INCOMPLETE}
    said = task.words if is_under_way or task.words.startswith(DONE_ELSEWHERE) else ""
    shown_status = choose_shown_status(task)
    return {
        "name": task.name,
        "title": title,
        "href": address_of(task.name, case),
        "hint": said,
        "status": task.status,
        "status_words": STATUS_WORDS[shown_status],
        "colour": COLOURS.get(shown_status, ""),
    }


def first_open(ways: Sequence[str], target: Target) -> str:
    """The first of these addresses that who asks may open; else their first page."""
    return next((one for one in (*ways, "/panel/cases") if _opens(one, target)), "/")


def _opens(address: str, target: Target) -> bool:
    try:
        endpoint, _ = current_app.url_map.bind("").match(address.partition("#")[0], "GET")
    except HTTPException:  # no such page, or none to get
        return False
    mark = mark_of(current_app.view_functions[endpoint], "GET")
    return mark is not None and may(mark.action, target)

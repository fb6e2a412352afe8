"""The pages of a review's task list, and of a person's reviews."""

from typing import Any

from flask import Blueprint, render_template

from services.intake.domain.next_step import Status
from services.intake.front import Front
from services.intake.pages.review.overview.status_words import STATUS_WORDS
from services.intake.pages.review.overview.task_list import COLOURS, first_open, summarise_stage
from services.intake.views.review_tasks import (
    SECTIONS,
    ReviewTask,
    own_reviews,
    review_tasks,
)
from shared.domain.access.policy import Action, Target
from shared.web.access.guard import guarded

_HINTS = {
    "Upload a draft": "Upload the final report here too",
    "The family takes part": "Invite the family to contribute, and record what they choose",
    "Themes": "Choose the themes that the review found",
    "Recommendations": "Enter each recommendation, with its owner and date",
}
"""For the steps whose titles do not say what there is to do."""


def add(pages: Blueprint, front: Front) -> None:
    """The two lists."""

    @pages.get("/cases/<case>/review")
    @guarded(Action.REVIEW_TASKS_SEE, target=front.of_case)
    def review_tasks_page(case: str) -> str:
        review = review_tasks(front, case)
        rows = [(one.section, _row(number, one)) for number, one in enumerate(review.tasks)]
        lists = [(title, [r for of, r in rows if of == key]) for key, title in SECTIONS.items()]
        due = [
            row
            for status in (Status.URGENT, Status.TO_DO)
            for _, row in rows
            if row["status"] is status
        ]
        ways = (f"/cases/{case}", "/panel/cases", "/reviews")
        return render_template(
            "review/review_tasks.html",
            review=review,
            following=next(iter(due), None),
            summarise_stage=summarise_stage,
            lists=[one for one in lists if one[1]],
            back=first_open(ways, Target(case=case)),
        )

    @pages.get("/reviews")
    @guarded(Action.OWN_ACCOUNT)
    def own_reviews_page() -> str:
        with front.units() as uow:
            return render_template("review/own_reviews.html", cases=own_reviews(uow))


def _row(number: int, task: ReviewTask) -> dict[str, Any]:
    hint = task.words or _HINTS.get(task.title, "")
    if task.status is Status.WAITING and not task.words:
        hint = "Waiting for others"
    return {
        "name": number,
        "title": task.title,
        "href": task.address,
        "hint": hint,
        "status": task.status or "",
        "status_words": STATUS_WORDS[task.status] if task.status else "",
        "colour": COLOURS.get(task.status) if task.status else "",
    }

"""The queue: the documents that wait, by case, the most urgent case first."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from flask import Blueprint, render_template

from services.redaction.domain.records import UNDER_REVIEW, CaseRegister, Review, ReviewState
from services.redaction.handlers.approving.authorship import writers_of
from services.redaction.handlers.approving.deadlines import (
    FOI,
    SUBJECT_ACCESS,
    is_running,
    next_deadline,
)
from services.redaction.handlers.approving.work_queue import Progress, Work, progress_of, work_on
from services.redaction.handlers.reading.reviews import document_authors
from services.redaction.web.desk import Desk
from services.redaction.web.pages.named import documents_named
from shared.domain.calendar import local_date
from shared.domain.policy import Action, Target
from shared.domain.refusals import refusal_message
from shared.web.guard import guarded, identity, may

STATES = {
    "waiting": ("Being read", "govuk-tag--grey"),
    "proposed": ("Waits for decisions", "govuk-tag--blue"),
    "submitted": ("Waits for approval", "govuk-tag--purple"),
    "quarantined": ("Held back", "govuk-tag--red"),
    "withdrawn": ("Withdrawn", "govuk-tag--grey"),
    "superseded": ("Replaced", "govuk-tag--grey"),
}


@dataclass(frozen=True, slots=True)
class _Row:
    work: Work
    state: tuple[str, str]
    progress: Progress | None


@dataclass(frozen=True, slots=True)
class _Case:
    record: CaseRegister
    due: tuple[date, str] | None
    waiting: list[_Row]
    finished: list[_Row]
    sees: bool
    decides: bool
    approves: bool
    has_requests: bool


def add(pages: Blueprint, desk: Desk) -> None:
    """The queue's route."""

    @pages.get("/")
    @guarded(Action.OWN_ACCOUNT)
    def index() -> str:
        cases = [_case(desk, record, reviews) for record, reviews in desk.queue()]
        cases.sort(key=lambda one: (not one.waiting, one.due[0] if one.due else date.max))
        return render_template(
            "redaction/queue.html",
            cases=cases,
            today=local_date(desk.clock.now()),
            called=lambda case: documents_named(desk, case),
            refusal=refusal_message,
        )


def _case(desk: Desk, record: CaseRegister, reviews: list[Review]) -> _Case:
    rows = []
    with desk.units() as uow:
        due = next_deadline(record.id, uow)
        has_requests = is_running(record.id, uow, SUBJECT_ACCESS, FOI)
        for review in reviews:
            work = work_on(review, uow)
            counted = review.state in UNDER_REVIEW and not work.finished
            rows.append(_Row(work, _in_words(work), progress_of(review, uow) if counted else None))
    target = Target(case=record.id)
    decides, approves = may(Action.REDACTION_DECIDE, target), may(Action.REDACTION_APPROVE, target)

    def later(row: _Row) -> tuple[bool, bool]:
        work = row.work
        mine = (decides and work.waits_for_officer) or (approves and work.waits_for_approver)
        mine |= work.shows_late_name
        return not mine, not work.sent_back

    waiting = sorted((row for row in rows if not row.work.finished), key=later)
    finished = [row for row in rows if row.work.finished]
    sees = may(Action.REDACTION_SEE, target)
    return _Case(record, due, waiting, finished, sees, decides, approves, has_requests)


def _in_words(work: Work) -> tuple[str, str]:
    copies = work.copies
    if work.review.state is not ReviewState.SUBMITTED or not copies.wanted:
        return STATES[work.review.state.value]
    if not copies.approved:
        return "Needs approval again", "govuk-tag--orange"
    if work.shows_late_name:
        return "Name found later", "govuk-tag--orange"
    colour = "govuk-tag--grey" if copies.being_made else "govuk-tag--green"
    return f"Released to {len(copies.released)} of {len(copies.wanted)}", colour


def state_of(desk: Desk, review: Review) -> tuple[str, str]:
    """Where a document stands, in words, and the class of its tag."""
    with desk.units() as uow:
        return _in_words(work_on(review, uow))


def next_document(desk: Desk, review: Review, *, approving: bool = False) -> str | None:
    """The next document of the case that waits for the present person, as officer or approver.

    After the last comes the first; those that a colleague has come last, and own work never.
    """
    me, waiting = identity().actor, []
    state = ReviewState.SUBMITTED if approving else ReviewState.PROPOSED
    with desk.units() as uow:
        others = uow.find(Review, case=review.case, state=state)
        for other in sorted(others, key=lambda one: (one.number <= review.number, one.number)):
            work = work_on(other, uow)
            if other.id == review.id or (approving and not work.waits_for_approver):
                continue
            if approving and me in document_authors(other, uow) | writers_of(other.id, uow):
                continue
            if work.holder in {"", me}:
                return other.id
            waiting.append(other.id)
    return next(iter(waiting), None)

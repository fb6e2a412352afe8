"""The queue: one's cases with their totals, the most urgent first, and the next document."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from flask import Blueprint, render_template

from services.redaction.domain.records import CaseRegister, Review, ReviewState
from services.redaction.handlers.approving.board.work_queue import (
    Stage,
    Work,
    list_case_work,
    list_work,
    work_on,
)
from services.redaction.handlers.approving.names_and_roles.name_lists import list_waiting_reviewers
from services.redaction.handlers.documents.deadlines import (
    FOI,
    SUBJECT_ACCESS,
    is_running,
    next_deadline,
)
from services.redaction.handlers.documents.papers.authorship import writers_of
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.documents.register.searching import Search, find_search
from services.redaction.handlers.documents.reviews import document_authors
from services.redaction.web.desk import Desk
from shared.domain.access.policy import Action, Role, Target
from shared.domain.calendar import local_date
from shared.sealed.sealed_text import is_case_destroyed
from shared.web.access.guard import guarded, identity, may

STATES = {
    "waiting": ("Being read", "govuk-tag--grey"),
    "proposed": ("Waiting for decisions", "govuk-tag--blue"),
    "submitted": ("Waiting for approval", "govuk-tag--purple"),
    "quarantined": ("Held back", "govuk-tag--red"),
    "withdrawn": ("Withdrawn", "govuk-tag--grey"),
    "superseded": ("Replaced", "govuk-tag--grey"),
}
STAGES = {
    Stage.OFFICER: "With the officers",
    Stage.SECOND_READER: "With the second readers",
    Stage.PASSAGES: "Passages to choose",
    Stage.LATE_NAME: "Name found later",
    Stage.QUESTION: "New question",
    Stage.HELD_BACK: "Held back",
    Stage.READING: "Being read",
    Stage.BUILDING: "Copies being made",
    Stage.FINISHED: "Finished",
    Stage.FOR_NOBODY: "No recipients",
    Stage.CLOSED: "Withdrawn or replaced",
}


@dataclass(frozen=True, slots=True)
class CaseSummary:
    """A case for the present person. ``mine`` wait for them, of which ``given`` by name."""

    record: CaseRegister
    due: tuple[date, str] | None
    days_left: int
    has_requests: bool
    stages: Counter[Stage]
    mine: int
    given: int
    search: Search | None = None

    @property
    def documents(self) -> int:
        """How many are in force."""
        return self.stages.total() - self.stages[Stage.CLOSED]


def add(pages: Blueprint, desk: Desk) -> None:
    """The queue's route."""
    pages.add_app_template_global(partial(describe_colleague, desk), "describe_colleague")

    @pages.get("/")
    @guarded(Action.OWN_ACCOUNT)
    def index() -> str:
        cases = []
        for record, reviews in desk.queue():
            if is_case_destroyed(record.id, desk.vault):
                continue
            with desk.units() as uow:
                work = list_work(reviews, CaseRecipients(record.id, uow), uow)
            cases.append(summarise_case(desk, record.id, work))
        cases.sort(key=lambda one: (not one.mine, one.due[0] if one.due else date.max))
        waiting = {case.record.id: _list_names_to_check(desk, case.record.id) for case in cases}
        return render_template(
            "redaction/queue.html", cases=cases, stages=STAGES, names_to_check=waiting
        )


def _list_names_to_check(desk: Desk, case: str) -> list[str]:
    """Return the reviewers whose names wait for the present person's agreement."""
    if not may(Action.REVIEWER_NAMES_AGREE, Target(case=case)):
        return []
    with desk.units() as uow:
        return sorted(list_waiting_reviewers(case, uow))


def find_role(case: str) -> str:
    """The present person's role in redacting a case; empty for anybody else."""
    if may(Action.REDACTION_DECIDE, Target(case=case)):
        return Role.REDACTION_OFFICER
    return Role.REDACTION_APPROVER if may(Action.REDACTION_APPROVE, Target(case=case)) else ""


def summarise_case(desk: Desk, case: str, work: Sequence[Work]) -> CaseSummary:
    """The totals of all a case's ``work``, with its next deadline."""
    with desk.units() as uow:
        record, due = uow.get(CaseRegister, case), next_deadline(case, uow)
        has_requests = is_running(case, uow, SUBJECT_ACCESS, FOI)
        search = find_search(record, uow)
    me, role = identity().actor, find_role(case)
    mine = [one for one in work if one.waits_for(me, role)]
    return CaseSummary(
        record,
        due,
        (due[0] - local_date(desk.clock.now())).days if due else 0,
        has_requests,
        Counter(one.stage for one in work),
        len(mine),
        sum(one.given_to == me for one in mine),
        search,
    )


def describe_state(work: Work) -> tuple[str, str]:  # noqa: PLR0911
    """Where a document stands, in words, and the class of its tag; green only if all have it."""
    copies = work.copies
    if work.stage is Stage.FOR_NOBODY:
        return STAGES[work.stage], "govuk-tag--grey"
    if work.stage is Stage.PASSAGES:
        return STAGES[work.stage], "govuk-tag--blue"
    if work.review.state is not ReviewState.SUBMITTED or not copies.made_for:
        return STATES[work.review.state.value]
    if {*work.to_approve} & {*copies.made_for}:
        return "Needs approval again", "govuk-tag--orange"
    if work.shows_late_name:
        return STAGES[Stage.LATE_NAME], "govuk-tag--orange"
    if work.has_open_question:
        return STAGES[Stage.QUESTION], "govuk-tag--orange"
    colour = {Stage.FINISHED: "green", Stage.BUILDING: "grey"}.get(work.stage, "purple")
    return f"Shared with {len(copies.released)} of {len(copies.wanted)}", f"govuk-tag--{colour}"


def state_of(desk: Desk, review: Review) -> tuple[str, str]:
    """``describe_state`` of one document."""
    with desk.units() as uow:
        return describe_state(work_on(review, uow))


def describe_colleague(desk: Desk, review: Review) -> str:
    """The warning for a document whose next step was given to a colleague; else nothing."""
    with desk.units() as uow:
        work = work_on(review, uow)
    if work.given_to in {"", identity().actor}:
        return ""
    if not work.waits_for(work.given_to, find_role(review.case)):
        return ""
    colleague = "second reader" if work.waits_for_approver else "officer"
    return f"This document is assigned to another {colleague}. Ask them before you work on it."


def next_document(desk: Desk, review: Review, *, approving: bool = False) -> str | None:
    """The next document of the case that waits for the present person, as officer or approver.

    After the last comes the first. The order is that of ``choose_next``.
    """
    with desk.units() as uow:
        case_work = list_case_work(review.case, uow)
    others = [work for work in case_work if work.review.id != review.id]
    if any(work.review.id == review.id and not work.is_needed for work in case_work):
        # She chose to work ahead of the choice of recipients, so she is led on to the rest.
        others = [replace(work, is_needed=True) for work in others]
    if not approving:
        # The workbench opens the next one in place, to decide its marks.
        others = [work for work in others if work.waits_for_officer]
    others.sort(key=lambda one: one.review.number <= review.number)
    role = Role.REDACTION_APPROVER if approving else Role.REDACTION_OFFICER
    return choose_next(desk, others, role)


def choose_next(desk: Desk, work: Iterable[Work], role: str) -> str | None:
    """The first of these documents that waits for the present person in a role.

    Those given to them come first, and those that a colleague opened last. One that was given to
    a colleague is never chosen, nor is a second reader's own work.
    """
    me = identity().actor
    waiting = [one for one in work if one.waits_for(me, role)]
    waiting.sort(key=lambda one: (one.given_to != me, one.holder not in {"", me}))
    with desk.units() as uow:
        for review in (one.review for one in waiting):
            if role == Role.REDACTION_OFFICER or me not in (
                document_authors(review, uow) | writers_of(review.id, uow)
            ):
                return review.id
    return None

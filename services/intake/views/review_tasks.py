"""The task list of a review, from the kinds' sections and links; and a person's list of reviews."""

from dataclasses import dataclass, replace

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.clocks import ClockCode
from services.intake.domain.deadlines.facts import ClockFact, FactKind, Timeline
from services.intake.domain.deadlines.history import DONE_ELSEWHERE, CaseStep, Done, was_done
from services.intake.domain.next_step import Status
from services.intake.front import Front, actor
from services.intake.handlers.case_records import (
    Kind,
    Link,
    Recording,
    holding,
    within_reach,
)
from services.intake.handlers.deadlines import all_clocks_of, timeline
from services.intake.handlers.national import is_national
from services.intake.review.handlers.local_review.commissioned import not_commissioned
from services.intake.review.handlers.overview.board import ShownClock
from services.intake.review.kinds import declared, links
from shared.domain.access.policy import Action, Role, Target
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import may, subject

SECTIONS = {
    "panel": "The Panel's answer",
    "terms": "Set up the review",
    "work": "Carry out the review",
    "drafts": "Drafts of the report",
    "family": "The family",
    "publication": "Publication",
    "learning": "Learning",
}
_CLOCKS = frozenset(map(ClockCode, ("C8", "C9", "C10", "C11", "C12", "C16")))
_STEP_OF_KIND = {
    "panel-answer": CaseStep.PANEL_ANSWERED,
    "publication": CaseStep.REVIEW_PUBLISHED,
}
_BEGUN = (FactKind.LCSPR_DECIDED, FactKind.PANEL_SENT, FactKind.PANEL_RECEIVED)


@dataclass(frozen=True, slots=True)
class ReviewTask:
    """One step that who asks may open. A page that only shows something has no ``status``."""

    section: str
    title: str
    address: str
    status: Status | None
    words: str = ""


@dataclass(frozen=True, slots=True)
class ReviewTasks:
    """A review as who asks sees it."""

    case: Case
    tasks: list[ReviewTask]
    clocks: list[ShownClock]


def review_tasks(front: Front, case: str) -> ReviewTasks:
    """The steps in the order of the work, and the review's clocks. A destroyed case has none."""
    target = front.of_case({"case": case})
    with front.units() as uow:
        found = uow.get(Case, case)
        if found.state is CaseState.DESTROYED:
            return ReviewTasks(found, [], [])
        at = Recording(case, actor(), uow, front.desk, subject=subject())
        views = all_clocks_of(found, uow, front.desk)
        clocks = [ShownClock(one) for one in views if one.code in _CLOCKS and one.applies]
        return ReviewTasks(found, list_steps(at, target), clocks)


def list_steps(at: Recording, target: Target) -> list[ReviewTask]:
    """The steps of a review that the signed-in person may open, in the order of the work."""
    kinds = [one for one in declared() if one.section and not one.of_request]
    steps: list[Kind | Link] = [one for one in kinds if may(one.reads, target)]
    steps += [one for one in links() if may(one.action, target)]
    steps.sort(key=lambda one: (list(SECTIONS).index(one.section), one.order))
    if is_national(at.case, at.uow):  # it has no rapid review for the Panel to answer
        steps = [one for one in steps if one.section != "panel"]
    times = timeline(at.case, at.uow)
    return [_apply_history(step, _task(step, at, target), times) for step in steps]


def describe_step(step: Kind, at: Recording, target: Target) -> ReviewTask:
    """Return one step as ``list_steps`` would, without the work of all the others."""
    return _apply_history(step, _task(step, at, target), timeline(at.case, at.uow))


def _apply_history(step: Kind | Link, task: ReviewTask, times: Timeline) -> ReviewTask:
    """Return a task as it stands once later steps are done, here or elsewhere."""
    if task.status in {None, Status.URGENT, Status.DONE}:
        return task
    own_step = _STEP_OF_KIND.get(step.name) if isinstance(step, Kind) else None
    if own_step and was_done(own_step, times) is Done.ELSEWHERE:
        return replace(task, status=Status.DONE, words=DONE_ELSEWHERE)
    is_leading_up = step.section in {"terms", "work", "drafts"} and task.status is Status.TO_DO
    if is_leading_up and was_done(CaseStep.REVIEW_FINISHED, times):
        return replace(task, status=Status.IF_NEEDED, words="")
    # The Panel may still answer, and the learning goes on, until the case is closed.
    last_step = (
        CaseStep.CLOSED if step.section in {"panel", "learning"} else CaseStep.REVIEW_FINISHED
    )
    if was_done(last_step, times) is Done.ELSEWHERE:
        return replace(task, status=Status.IF_NEEDED, words="")
    return task


def _task(step: Kind | Link, at: Recording, target: Target) -> ReviewTask:
    said = step.status(at) if step.status else None
    status, words = said if isinstance(said, tuple) else (said, "")
    if status is Status.TO_DO and not words and _awaits_commission(step, at):
        status = Status.LATER
    if isinstance(step, Link):
        return ReviewTask(step.section, step.title, step.address.format(at.case), status, words)
    status = status or _status(step, at)
    if status is Status.TO_DO and not may(step.writes, target):
        status = Status.WAITING
    address = f"/cases/{at.case}/{step.name}"
    return ReviewTask(step.section, step.title, address, status, words)


def _awaits_commission(step: Kind | Link, at: Recording) -> bool:
    if isinstance(step, Link):
        return step.section not in {"panel", "learning"} and bool(not_commissioned(at))
    return step.barred is not_commissioned and bool(not_commissioned(at))


def _status(kind: Kind, at: Recording) -> Status:
    """Where a kind stands that does not say so itself; one of many is nobody's duty."""
    if kind.parent:
        asked = {one.id for one in within_reach(kind.parent, at) if one.holds}
        answered = {one.about for one in holding(kind.name, at.case, at.uow)}
        return Status.TO_DO if asked - answered else Status.DONE if asked else Status.LATER
    if any(one.holds for one in within_reach(kind, at)):
        return Status.DONE
    if kind.barred and kind.barred(at):
        return Status.LATER
    return Status.IF_NEEDED if kind.many else Status.TO_DO


def own_reviews(uow: UnitOfWork) -> list[Case]:
    """The cases that who asks reviews, and those of theirs that are past the rapid review."""
    held = [one for one in subject().memberships if may(Action.REVIEW_SEE, Target(case=one.case))]
    facts = uow.tally(ClockFact, ("case", "kind"), case=tuple({one.case for one in held}))
    begun = {case for case, kind in facts if kind in _BEGUN}
    own = {one.case for one in held if one.role is Role.REVIEWER or one.case in begun}
    return uow.find(Case, id=tuple(own), state=CaseState.OPEN, order_by="reference")

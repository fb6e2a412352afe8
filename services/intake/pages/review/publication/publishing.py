"""The page Publication: each step from the plan to publishing, in the order of the work."""

from dataclasses import dataclass
from functools import partial

from flask import Blueprint, render_template

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.deadlines.history import CaseStep, Done, was_done
from services.intake.domain.next_step import Status
from services.intake.domain.publication import Outcome
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Kind, Recording
from services.intake.handlers.deadlines import timeline
from services.intake.pages.review import case_records
from services.intake.pages.review.overview.status_words import STATUS_WORDS
from services.intake.pages.review.overview.task_list import COLOURS
from services.intake.pages.review.record_part import RecordPart
from services.intake.review.handlers.holds import find_hold
from services.intake.review.handlers.publication import publishing as publication
from services.intake.review.handlers.publication.public_reviews import PUBLIC
from services.intake.review.handlers.publication.state import PublicationState, state_of
from services.intake.review.kinds import declared
from services.intake.views.review_tasks import describe_step
from shared.domain.access.policy import Action, Target
from shared.domain.document_names import IMPROVEMENTS, REASONS_NOT_PUBLISHED
from shared.records.restore_holds import HoldKind, find_held
from shared.web.access.guard import guarded, may, subject
from shared.web.pages.forms import Form

_PAGE = "/publishing"
_APPROVAL = "approval"
"""The one step that is no kind of record: it is done in redaction."""
_PUBLISH = "publication"
_STEPS = (
    publication.PLAN,
    IMPROVEMENTS,
    REASONS_NOT_PUBLISHED,
    publication.REASONS_SENT,
    _APPROVAL,
    publication.COPIES,
    _PUBLISH,
)
_NOT_NEEDED = {
    Outcome.REPORT: {IMPROVEMENTS, REASONS_NOT_PUBLISHED, publication.REASONS_SENT},
    Outcome.LEARNING: set(),
    Outcome.NOT_PUBLISHED: {IMPROVEMENTS, _APPROVAL, publication.COPIES, _PUBLISH},
}


@dataclass(frozen=True, slots=True)
class _Step:
    """One step. Its form is on this page, in ``part``, or at ``address``."""

    name: str
    title: str
    status: Status | None
    words: str = ""
    part: RecordPart | None = None
    address: str = ""


def add(pages: Blueprint, front: Front) -> None:
    """Add the page, and the routes of the kinds whose forms are on it."""

    @pages.get(f"/cases/<case>{_PAGE}")
    @guarded(Action.REVIEW_SEE, target=front.of_case)
    def publishing(case: str) -> str:
        return _render(front, case)

    for kind in declared():
        if kind.part_of == _PAGE:
            case_records.add_kind(pages, front, kind, partial(_render, front, refused=kind.name))


def _render(front: Front, case: str, form: Form | None = None, refused: str = "") -> str:
    """Return the page. ``form`` is what was sent for the step ``refused``, with its errors."""
    target = front.of_case({"case": case})
    forms = {refused: form} if form else {}
    with front.units() as uow:
        recording = Recording(case, actor(), uow, front.desk, subject=subject())
        state = state_of(recording)
        reference = recording.reference
        paused = case in find_held(HoldKind.PUBLICATION, uow)
        held = find_hold(case, PUBLIC, uow)
        published_elsewhere = _was_done_elsewhere(CaseStep.REVIEW_PUBLISHED, recording)
        is_destroyed = uow.get(Case, case).state is CaseState.DESTROYED
        steps = [] if is_destroyed else _list_steps(front, recording, target, state, forms)
    return render_template(
        "review/publishing.html",
        case=case,
        reference=reference,
        state=state,
        paused=paused,
        held=held,
        is_destroyed=is_destroyed,
        published_elsewhere=published_elsewhere,
        steps=steps,
        colours=COLOURS,
        status_words=STATUS_WORDS,
        takes_down=may(Action.REVIEW_WRITE, target),
        errors=form.errors if form else {},
        back=f"/cases/{case}/review",
    )


def _was_done_elsewhere(step: CaseStep, recording: Recording) -> bool:
    return was_done(step, timeline(recording.case, recording.uow)) is Done.ELSEWHERE


def _list_steps(
    front: Front,
    recording: Recording,
    target: Target,
    state: PublicationState,
    forms: dict[str, Form],
) -> list[_Step]:
    """Return the steps that the plan needs or that were taken, as far as who asks may read them."""
    kinds = {kind.name: kind for kind in declared()}
    not_needed = _NOT_NEEDED[state.outcome or Outcome.REPORT]
    steps = []
    for name in _STEPS:
        if name == _APPROVAL:
            if name not in not_needed:
                steps.append(_describe_approval(recording, state))
            continue
        kind = kinds[name]
        if not may(kind.reads, target):
            continue
        step = _describe_kind(front, kind, recording, target, forms.get(name))
        was_taken = bool(step.part and step.part.cards)
        if name not in not_needed or was_taken or name in forms:
            steps.append(step)
    return steps


def _describe_kind(
    front: Front, kind: Kind, recording: Recording, target: Target, form: Form | None
) -> _Step:
    task = describe_step(kind, recording, target)
    if not kind.part_of:
        return _Step(kind.name, kind.title, task.status, kind.lead, address=task.address)
    part = case_records.load_part(front, kind, recording, target, form)
    return _Step(kind.name, kind.title, task.status, task.words, part)


def _describe_approval(recording: Recording, state: PublicationState) -> _Step:
    called = "learning summary" if state.outcome is Outcome.LEARNING else "report"
    title = f"Get the {called} approved for the public"
    if state.sha256:
        return _Step(_APPROVAL, title, Status.DONE)
    if _was_done_elsewhere(CaseStep.REVIEW_FINISHED, recording):
        return _Step(_APPROVAL, title, Status.IF_NEEDED, publication.candidate(recording).lacking)
    status = Status.WAITING if state.outcome else Status.LATER
    return _Step(_APPROVAL, title, status, publication.candidate(recording).lacking)

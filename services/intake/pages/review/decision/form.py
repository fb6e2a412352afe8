"""Writing the decision: a draft that saves itself, and a version when its author says so."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.cases import MAX_TEXT, Case
from services.intake.domain.decision.decisions import (
    Answer,
    Content,
    Criterion,
    Decision,
    DecisionState,
    DecisionVersion,
    NationalView,
    Outcome,
    texts_of,
    version_id,
)
from services.intake.front import Front, actor
from services.intake.pages.review.decision.words import STAGES, why
from services.intake.review.handlers.decision import annexes, decisions
from services.intake.review.handlers.decision import drafts as decision_drafts
from services.intake.review.handlers.decision.marks import marks_on
from services.intake.review.handlers.seats import signatures_on
from shared.contracts.marks import Mark
from shared.domain.access.policy import Action
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded
from shared.web.pages.forms import Form

OUTCOMES = tuple((one.value, one.called) for one in Outcome)
NATIONAL = tuple((one.value, one.called) for one in NationalView)
CRITERIA = {
    Criterion.IMPROVEMENTS: "improvements that are needed",
    Criterion.THEMES: "recurrent themes",
    Criterion.WORKING_TOGETHER: "how agencies worked together",
    Criterion.PANEL_CONCLUDED: "what the Panel concluded",
}
"""What each criterion is about, in a few words: for labels and errors that stand by themselves."""

_QUESTIONS: dict[str, tuple[frozenset[str] | None, str]] = {
    "correction": (None, ""),
    "rapid_review": (None, ""),
    "outcome": (frozenset(Outcome), "Choose what the partners decide"),
    "rationale": (None, "Enter why the partners decide this"),
    "national_view": (frozenset(NationalView), "Choose the partners' view"),
    "national_reason": (None, "Enter why that is the partners' view"),
    **{
        name: question
        for one, about in CRITERIA.items()
        for name, question in (
            (f"{one}-met", (frozenset({"yes", "no"}), f"Choose yes or no: {about}")),
            (f"{one}-reason", (None, f"Enter the reason: {about}")),
        )
    },
}
"""The form's fields in order: the answers that one offers, if any, and the error without one."""


def add(pages: Blueprint, front: Front) -> None:
    """The routes of the decision's form."""

    @pages.get("/cases/<case>/decision/edit")
    @guarded(Action.DECISION_EDIT, target=front.of_case)
    def edit_form(case: str) -> str:
        return _form(front, case, None)

    @pages.post("/cases/<case>/decision/edit")
    @guarded(Action.DECISION_EDIT, target=front.of_case)
    def edit(case: str) -> Any:
        action = request.form.get("action", "")
        if action == "draft":
            _keep_draft(front, case)
            flash("Your draft is saved. Nobody else sees it yet.", "success")
        elif action == "discard":
            with front.units() as uow:
                decision_drafts.drop_draft(case, actor(), uow)
                uow.commit()
            flash("Your draft was deleted.", "success")
        else:
            return _save(front, case, check=action == "check")
        return redirect(f"/cases/{case}/decision", 303)

    @pages.post("/cases/<case>/decision/draft")
    @guarded(Action.DECISION_EDIT, target=front.of_case)
    def autosave_decision(case: str) -> Any:
        _keep_draft(front, case)
        return {}


def _sent() -> dict[str, Any]:
    sent = request.form
    typed = {name: sent.get(name, "").replace("\r\n", "\n") for name in _QUESTIONS}
    return {**typed, "annexes": sent.getlist("annexes")}


def _keep_draft(front: Front, case: str) -> None:
    with front.units() as uow:
        follows = uow.find(DecisionVersion, id=request.form.get("follows", ""), case=case)
        decision_drafts.keep_draft(
            case, _sent(), follows[0].id if follows else "", by=actor(), uow=uow, desk=front.desk
        )
        uow.commit()


def _typed(content: Content | None) -> dict[str, Any]:
    if content is None:
        return {"annexes": []}
    typed: dict[str, Any] = {
        "correction": content.correction,
        "rapid_review": content.rapid_review,
        "outcome": content.outcome.value,
        "rationale": content.rationale,
        "national_view": content.national_view.value,
        "national_reason": content.national_reason,
        "annexes": list(content.annexes),
    }
    for one in content.answers:
        typed[f"{one.criterion}-met"] = "yes" if one.met else "no"
        typed[f"{one.criterion}-reason"] = one.reason
    return typed


def _based_on(decision: Decision | None) -> str:
    """The version that an edit follows; after a complete decision another one begins."""
    if decision is None or decision.state is DecisionState.COMPLETE:
        return "0"
    return str(decision.version)


def _form(front: Front, case: str, form: Form | None) -> str:
    desk = front.desk
    with front.units() as uow:
        reference = uow.get(Case, case).reference
        decision = decisions.current_decision(case, uow)
        version = decisions.current_version(decision, uow) if decision else None
        content = None
        if version:
            content = decisions.content_of(version, by=actor(), purpose="edit-decision", desk=desk)
        marked = _marked(decision, content, uow) if decision and content else {}
        draft = decision_drafts.draft_of(case, actor(), uow)
        review = annexes.current_review(case, uow)
        choices = annexes.annexes_of(annexes.annex_choices(case, uow), uow)
        agencies = front.staff.agency_names({one.agency for one in choices}, uow)
        reviews = annexes.annexes_of([review], uow) if review else []
        unfinished = decision is not None and decision.state is not DecisionState.COMPLETE
        signed = bool(decision and unfinished and signatures_on(decision, uow))
        correctable = decisions.find_correctable(case, uow) is not None
    if content and not unfinished:  # a correction goes once
        content = replace(content, correction="")
    follows = version.id if version else ""
    if form:
        overtaken = request.form.get("based_on", "0") != _based_on(decision)
    else:
        overtaken = draft is not None and draft.follows != follows
        form = Form(typed=decision_drafts.typed_in(draft, desk) if draft else _typed(content))
    return render_template(
        "review/decision_edit.html",
        case=case,
        reference=reference,
        based_on=_based_on(decision),  # once the person knows of the other version, they may save
        follows=follows,
        overtaken=overtaken,
        draft=draft,
        form=form,
        errors=form.errors,
        outcomes=OUTCOMES,
        national=NATIONAL,
        criteria=CRITERIA.items(),
        review=next(iter(reviews), None),
        stages=STAGES,
        documents=[
            (one.id, f"{one.called} ({agencies[one.agency]})", STAGES[one.stage]) for one in choices
        ],
        marked=marked,
        why=why,
        signed=signed,
        correctable=correctable,
        back=f"/cases/{case}/decision",
    )


def _marked(
    decision: Decision, content: Content, uow: UnitOfWork
) -> dict[str, list[tuple[Mark, str]]]:
    """By the form's field, the marks of the current version with their words."""
    texts = texts_of(content)
    names = {
        f"answers-{at}-reason": f"{one.criterion}-reason" for at, one in enumerate(content.answers)
    }
    found: dict[str, list[tuple[Mark, str]]] = {}
    for mark in marks_on(decision, uow).get(version_id(decision.id, decision.version), ()):
        if mark.field in texts:
            words = texts[mark.field][mark.start : mark.end]
            found.setdefault(names.get(mark.field, mark.field), []).append((mark, words))
    return found


def _gaps(typed: Mapping[str, Any], *, whole: bool) -> dict[str, str]:
    errors = {}
    optional = {
        f"{answer.criterion}-reason" for answer in _read_answers(typed) if not answer.needs_reason
    }
    for name, (offered, missing) in _QUESTIONS.items():
        if offered and typed[name] not in offered:
            errors[name] = missing
        elif len(typed[name]) > MAX_TEXT:
            errors[name] = f"Shorten this answer to {MAX_TEXT:,} characters"
        elif whole and missing and name not in optional and not typed[name].strip():
            errors[name] = missing
    return errors


def _read_answers(typed: Mapping[str, Any]) -> tuple[Answer, ...]:
    return tuple(
        Answer(criterion, typed[f"{criterion}-met"] == "yes", typed[f"{criterion}-reason"])
        for criterion in Criterion
    )


def _content(typed: Mapping[str, Any]) -> Content:
    return Content(
        rapid_review=typed["rapid_review"] if typed["rapid_review"].strip() else "",
        outcome=Outcome(typed["outcome"]),
        rationale=typed["rationale"],
        national_view=NationalView(typed["national_view"]),
        national_reason=typed["national_reason"],
        answers=_read_answers(typed),
        annexes=tuple(typed["annexes"]),
        correction=typed["correction"].strip(),
    )


def _save(front: Front, case: str, *, check: bool) -> Any:
    """Make a version of what was typed and, with ``check``, send it to be checked."""
    typed = _sent()
    errors = _gaps(typed, whole=check)
    if not errors:
        try:
            flash(_make_version(front, case, _content(typed), check=check), "success")
            return redirect(f"/cases/{case}/decision", 303)
        except (Invalid, Conflict) as error:
            errors = _refusal(error)
    _keep_draft(front, case)
    return _form(front, case, Form({}, typed, errors)), 422


def _make_version(front: Front, case: str, content: Content, *, check: bool) -> str:
    based_on, by, desk = request.form.get("based_on", 0, type=int), actor(), front.desk
    with front.units() as uow:
        if not check:
            decisions.save_decision(case, content, based_on=based_on, by=by, uow=uow, desk=desk)
            said = "Saved as a new version."
        elif decisions.send_for_checking(
            case, content, based_on=based_on, by=by, uow=uow, desk=desk
        ):
            said = (
                "Lockgate is checking that the decision does not identify anybody. "
                "The partners can sign once it has passed."
            )
        else:
            said = "Nothing was changed, so there is no new version."
        decision_drafts.drop_draft(case, by, uow)
        uow.commit()
    return said


def _refusal(error: Invalid | Conflict) -> dict[str, str]:
    if error.code == "correction":
        return {"correction": error.message}
    if error.code == "rapid-review-required":
        return {"rapid-review": "Finish the rapid review first. Your draft is saved"}
    return {"annexes" if error.code.startswith("annex") else "": error.message}

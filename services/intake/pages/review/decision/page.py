"""The decision: read it on a phone, send it for checking, sign or dissent."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.clocks import c5, headline
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import Decision, DecisionState, texts_of
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Recording
from services.intake.handlers.deadlines import timeline
from services.intake.pages.review.decision import form as decision_form
from services.intake.pages.review.decision import second_reader
from services.intake.pages.review.decision.words import STAGES, STATES, paragraphs, why
from services.intake.review.handlers.decision import decisions, marks, signing
from services.intake.review.handlers.decision import drafts as decision_drafts
from services.intake.review.handlers.decision.annexes import current_review
from services.intake.review.handlers.decision.pack_gaps import find_gaps, is_review_changed
from services.intake.review.handlers.decision.page import ShownDecision, listed, shown_decision
from services.intake.review.handlers.panel.pack_hold import set_hold
from services.intake.review.handlers.panel.unsent_packs import find_unsent_packs
from services.intake.review.handlers.start.register_differences import list_differences
from shared.domain.access.policy import Action, Role, Target
from shared.domain.errors import Conflict, Invalid, Refused
from shared.ports.retry import commit_with_retry
from shared.web.access.guard import guarded, may, subject
from shared.web.pages.forms import Form


def add(pages: Blueprint, front: Front) -> None:
    """The decision's routes."""
    decision_form.add(pages, front)
    second_reader.add(pages, front)

    @pages.get("/decisions")
    @guarded(Action.OWN_ACCOUNT)
    def own_decisions() -> str:
        return _own(front)

    @pages.get("/cases/<case>/decision")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def decision_page(case: str) -> Any:
        return _page(front, case, Form())

    @pages.post("/cases/<case>/decision/ask-second-reader")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def ask_second_reader(case: str) -> Any:
        return _ask(front, case)

    @pages.post("/decisions/<decision>/prepare")
    @guarded(Action.DECISION_EDIT, target=front.of_decision)
    def prepare(decision: str) -> Any:
        return _prepare(front, decision)

    @pages.post("/decisions/<decision>/hold")
    @guarded(Action.DECISION_EDIT, target=front.of_decision)
    def hold_pack(decision: str) -> Any:
        return _set_hold(front, decision, held=request.form.get("action") != "lift")

    @pages.post("/decisions/<decision>/sign")
    @guarded(Action.DECISION_SIGN, target=front.of_decision)
    def sign(decision: str) -> Any:
        return _sign(front, decision)


def _cases(*roles: Role) -> set[str]:
    return {held.case for held in subject().memberships if held.role in roles}


def _own(front: Front) -> str:
    with front.units() as uow:
        rows = listed(_cases(Role.SIGNATORY, Role.MANAGER), subject().person, uow, front.desk)
        to_read = [
            case
            for case in uow.find(Case, id=tuple(_cases(Role.REDACTION_APPROVER)))
            if marks.has_doubts(case.id, uow)
        ]
    return render_template(
        "review/decisions.html", rows=rows, to_read=to_read, states=STATES, headline=headline
    )


def _page(front: Front, case: str, form: Form, status: int = 200) -> Any:
    desk, person = front.desk, subject().person
    with front.units() as uow:
        kept = uow.get(Case, case)
        times = timeline(case, uow)
        clock = c5(times, kept.rule_set, desk.today(), desk.calendar(uow))
        shown = shown_decision(case, person, by=actor(), uow=uow, desk=desk)
        signed = [one.signature.person for one in shown.seats if one.signature] if shown else []
        people = front.staff.person_names(signed, uow)
        agencies = front.staff.agency_names({a.agency for a in shown.annexes} if shown else (), uow)
        draft = decision_drafts.draft_of(case, actor(), uow)
        has_review = bool(current_review(case, uow))
        doubts = marks.has_doubts(case, uow)
        late = [one for one in find_unsent_packs(uow, [case]) if one.is_late(desk.clock.now())]
        gaps, differences, review_changed = None, list[str](), False
        if shown and shown.decision.state is not DecisionState.COMPLETE:
            differences += list_differences(case, uow, desk)
            version = decisions.current_version(shown.decision, uow)
            gaps = find_gaps(version, uow, desk)
            review_changed = is_review_changed(version, Recording(case, actor(), uow, desk))
    return render_template(
        "review/decision.html",
        case=kept,
        clock=clock,
        deadline=headline(clock),
        no_review=times.fact(FactKind.DEATH_WITHOUT_REVIEW) is not None,
        shown=shown,
        texts=texts_of(shown.content) if shown else {},
        people=people,
        agencies=agencies,
        draft=draft,
        has_review=has_review,
        doubts=doubts,
        gaps=gaps,
        review_changed=review_changed,
        differences=differences,
        late_pack=late[0] if late else None,
        partnership=desk.partnership,
        states=STATES,
        stages=STAGES,
        paragraphs=paragraphs,
        why=why,
        form=form if form.typed else Form(typed=_own_dissent(shown), errors=form.errors),
        errors=form.errors,
        back=f"/cases/{case}" if may(Action.CASE_MANAGE, Target(case=case)) else "/decisions",
    ), status


def _own_dissent(shown: ShownDecision | None) -> dict[str, str]:
    """Reasons that were blocked come back, to be put in other words."""
    for one in shown.seats if shown else ():
        if shown and one.seat == shown.my_seat and one.reason:
            return {"choice": "dissent", "reason": one.reason}
    return {}


def _ask(front: Front, case: str) -> Any:
    try:
        with front.units() as uow:
            marks.ask_second_reader(case, by=actor(), uow=uow, desk=front.desk)
            uow.commit()
    except Conflict as error:
        return _page(front, case, Form(errors={"": error.message}), 422)
    flash("The second readers of this case are asked to check the highlighted words.", "success")
    return redirect(f"/cases/{case}/decision", 303)


def _set_hold(front: Front, decision: str, *, held: bool) -> Any:
    with front.units() as uow:
        case = uow.get(Decision, decision).case
    uow, by = front.units(), actor()
    try:
        commit_with_retry(
            lambda: set_hold(decision, held=held, by=by, uow=uow, desk=front.desk), uow
        )
    except (Invalid, Conflict) as error:
        return _page(front, case, Form(errors={"": error.message}), 422)
    flash("The pack is on hold." if held else "The hold is lifted.", "success")
    return redirect(f"/cases/{case}/decision", 303)


def _version() -> int:
    return request.form.get("version", 0, type=int)


def _prepare(front: Front, decision: str) -> Any:
    with front.units() as uow:
        case = uow.get(Decision, decision).case
    desk, by = front.desk, actor()
    try:
        with front.units() as uow:
            head = uow.get(Decision, decision)
            version = decisions.current_version(head, uow)
            content = decisions.content_of(version, by=by, purpose="prepare-decision", desk=desk)
            current = head.state is not DecisionState.COMPLETE and head.version == _version()
            # The rapid review may have a newer version by now, which the decision then takes.
            sent = current and decisions.send_for_checking(
                case, content, based_on=head.version, by=by, uow=uow, desk=desk
            )
            if not sent:  # refused, with the reason
                decisions.prepare_decision(decision, _version(), by=by, uow=uow, desk=desk)
            uow.commit()
    except (Invalid, Conflict) as error:
        return _page(front, case, Form(errors={"": error.message}), 422)
    flash(
        "Lockgate is checking that the decision does not identify anybody. The partners can sign "
        "once it has passed.",
        "success",
    )
    return redirect(f"/cases/{case}/decision", 303)


def _sign(front: Front, decision: str) -> Any:
    with front.units() as uow:
        found = uow.get(Decision, decision)
    sent = request.form
    typed = {"choice": sent.get("choice", ""), "reason": sent.get("reason", "")}
    if typed["choice"] not in {"agree", "dissent"}:
        return _page(front, found.case, Form({}, typed, {"choice": "Choose agree or dissent"}), 422)
    try:
        given = signing.Signing(
            decision=decision,
            version=_version(),
            content_hash=sent.get("content_hash", ""),
            person=subject().person,
            reauthenticated=True,
            dissents=typed["choice"] == "dissent",
            reason=typed["reason"],
        )
        front.confirm(sent.get("code", ""))
        uow = front.units()
        commit_with_retry(lambda: signing.sign_decision(given, uow=uow, desk=front.desk), uow)
    except (Invalid, Conflict, Refused) as error:
        form = Form({}, typed, {_sign_field(error.code): error.message})
        return _page(front, found.case, form, 422)
    flash("Your signature has been recorded.", "success")
    return redirect(f"/cases/{found.case}/decision", 303)


def _sign_field(code: str) -> str:
    if code == "reason-required":
        return "reason"
    return "code" if code in {"code-failed", "too-many-attempts", "sign-in-failed"} else ""

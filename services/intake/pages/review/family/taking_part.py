"""Taking part in a review: a relative's own page, and the manager's page about all of them."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import Values, WrongFields
from services.intake.domain.cases import Case
from services.intake.front import Front, actor
from services.intake.handlers.case_records import Kind, Recording
from services.intake.pages.review.messages.from_readers import contact_of
from services.intake.people.pages.guests import link_page
from services.intake.review.handlers.family import taking_part
from services.intake.review.handlers.holds import describe_family_holds, find_hold
from services.intake.review.handlers.messages import from_readers as messages
from services.intake.review.kinds import taking_part as steps
from services.intake.views.own_documents import shown
from shared.domain.access.policy import Action, Role, Target
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import guarded, may, subject
from shared.web.pages.forms import Form

_OWN, _ALL = "/cases/<case>/taking-part", f"/cases/<case>{steps.OVERVIEW}"
_SAID = {
    (taking_part.CHOICE, "yes"): "We are glad that you want to take part.",
    (taking_part.CHOICE, "no"): "You are not taking part. You can change your mind at any time.",
    (taking_part.ADVOCATE, "add"): "We will check with you and with them. Then they get a link.",
    (taking_part.ADVOCATE, "remove"): "They are not your advocate now. They cannot get in.",
}


@contextmanager
def _on(front: Front, case: str) -> Iterator[Recording]:
    with front.units() as uow:
        yield Recording(case, actor(), uow, front.desk, subject=subject())


def add(pages: Blueprint, front: Front) -> None:
    """The routes of both pages."""
    relatives = guarded(Action.TAKE_PART, target=front.of_case)

    @pages.get("/taking-part")
    @guarded(Action.OWN_BUNDLES)
    def own_choices() -> Any:
        asker = subject()
        held = {one.case for one in asker.memberships | asker.recalled if one.role is Role.FAMILY}
        with front.units() as uow:
            own = [case for case in messages.cases_of(asker, uow) if case in held]
            cases = uow.find(Case, id=own, order_by="reference")
        if len(cases) == 1:
            return redirect(f"/cases/{cases[0].id}/taking-part", 303)
        return render_template("review/taking_part_cases.html", cases=cases)

    @pages.get(_OWN)
    @relatives
    def taking_part_page(case: str) -> str:
        return _own_page(front, case, Form())

    @pages.post(f"{_OWN}/contribution")
    @relatives
    def contribute(case: str) -> Any:
        try:
            with _on(front, case) as at:
                taking_part.contribute(taking_part.oneself(at), request.form.get("words", ""), at)
        except (Invalid, Conflict) as error:
            return _own_page(front, case, _refused(error, "words"), "contribution"), 422
        flash("We have your words. You can send more at any time.", "success")
        return redirect(f"/cases/{case}/taking-part", 303)

    for name, kind in steps.OWN_STEPS.items():
        _add_step(pages, front, name, kind)
    _add_managers(pages, front)


def _add_step(pages: Blueprint, front: Front, name: str, kind: Kind) -> None:
    @pages.post(f"{_OWN}/{name}", endpoint=f"choose-{name}")
    @guarded(Action.TAKE_PART, target=front.of_case)
    def choose(case: str) -> Any:
        try:
            with _on(front, case) as at:
                record = steps.choose(kind, request.form.to_dict(), at)
                at.uow.commit()
        except (Invalid, Conflict) as error:
            return _own_page(front, case, _refused(error, kind.outcome), name), 422
        flash(_SAID.get((kind.name, record.outcome), "We have saved your choice."), "success")
        return redirect(f"/cases/{case}/taking-part", 303)


def _add_managers(pages: Blueprint, front: Front) -> None:
    managers = guarded(Action.CASE_MANAGE, target=front.of_case)

    @pages.app_template_global()
    def contact_wishes(case: str, person: str) -> Values:
        if not may(steps.WAY.reads, Target(case=case)):
            return {}
        with _on(front, case) as at:
            return taking_part.load_contact_wishes(person, at)

    @pages.get(_ALL)
    @managers
    def family_part_page(case: str) -> str:
        return _overview(front, case, Form())

    @pages.post(f"{_ALL}/contribution")
    @managers
    def record_contribution(case: str) -> Any:
        try:
            with _on(front, case) as at:
                relative = taking_part.participant(request.form.get("who", ""), at)
                taking_part.contribute(relative, request.form.get("words", ""), at)
        except (Invalid, Conflict) as error:
            return _overview(front, case, _refused(error, "words")), 422
        flash(
            "Their words are sent for redaction. They can be shared only with the reviewer.",
            "success",
        )
        return redirect(f"/cases/{case}{steps.OVERVIEW}", 303)

    @pages.post(f"{_ALL}/advocate")
    @managers
    def confirm_advocate(case: str) -> Any:
        chosen, email, mobile = (
            request.form.get(n, "").strip() for n in ("chosen", "email", "mobile")
        )
        try:
            with _on(front, case) as at:
                made = taking_part.let_advocate_in(chosen, email, mobile, at, front.people)
                at.uow.commit()
        except (Invalid, Conflict) as error:
            field = error.code if error.code in {"email", "mobile"} else "chosen"
            return _overview(front, case, _refused(error, field)), 422
        return link_page(made, front.people, emailed=False)


def _refused(error: Invalid | Conflict, field: str) -> Form:
    errors = error.errors if isinstance(error, WrongFields) else {field: error.message}
    return Form({}, request.form.to_dict(), errors)


def _own_page(front: Front, case: str, form: Form, step: str = "") -> str:
    with _on(front, case) as at:
        me = None if taking_part.is_advocate(at) else taking_part.oneself(at)
        contact, telephone = contact_of(front, case, at.uow)
    # What a manager typed for them was never checked for other people's details.
    way = me.said.get(taking_part.WAY) if me else None
    typed = dict(way[1]) if way and way[0].recorded_by == actor() else {}
    return render_template(
        "review/taking_part.html",
        case=case,
        me=me,
        way=dict(steps.WAYS)[way[0].outcome] if way else "",
        ways=steps.WAYS,
        own_way=typed,
        words=taking_part.WORDS,
        contact=contact,
        telephone=telephone,
        step=step,
        form=Form({}, {**typed, **form.typed}, form.errors),
        errors=form.errors,
        back="/library/",
    )


def _overview(front: Front, case: str, form: Form) -> str:
    with _on(front, case) as at:
        people, reference = taking_part.participants(at), at.reference
        rows = [
            (one, [shown(s, at.uow, "the reviewer") for s in one.contributions]) for one in people
        ]
        who, holds = steps.who_field(at), describe_family_holds(case, at.uow)
        held = {one.audience for one in people if find_hold(case, one.audience, at.uow)}
    waiting = [
        (one.said[taking_part.ADVOCATE][0].id, f"{one.advocate_name}, for {one.name} ({one.label})")
        for one in people
        if one.advocate_waits
    ]
    return render_template(
        "review/family_part.html",
        case=case,
        reference=reference,
        rows=rows,
        who=who,
        held=held,
        holds=holds,
        waiting=waiting,
        way_fields=steps.WAY.fields[1:],
        texts=front.people.texter is not None,
        form=form,
        errors=form.errors,
        back=f"/cases/{case}/review",
    )

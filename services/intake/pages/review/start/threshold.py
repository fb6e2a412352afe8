"""The threshold: each partner's view, and the local authority's decision in words."""

from typing import Any

from flask import Blueprint, flash, redirect, render_template, request

from services.intake.domain.case_records import WrongFields
from services.intake.domain.cases import MAX_TEXT
from services.intake.domain.deadlines.facts import ClockFact
from services.intake.front import Front, actor
from services.intake.handlers.case_records import holding
from services.intake.pages.times import TypedWrongError, as_typed, typed_day
from services.intake.review.handlers.start import cases, threshold
from services.intake.review.handlers.start.notification_pack import answers
from services.intake.review.handlers.start.partners import speakers
from services.intake.review.handlers.start.referrals import REFERRAL
from services.intake.review.kinds.start import VIEW
from services.intake.views.case_list import open_case_list
from shared.domain.access.policy import Action, Target
from shared.domain.calendar import local_date
from shared.web.access.guard import guarded, may
from shared.web.pages.forms import Form

PARTS = (
    (
        "abuse_or_neglect",
        "Is abuse or neglect of a child known or suspected?",
        "Say what is known, what is suspected, and from whom",
    ),
    (
        "death_or_harm",
        "Has a child died or been seriously harmed?",
        "Serious harm includes lasting harm to development or health that is likely, not certain",
    ),
    ("partners_views", "What do the partners say?", "Say so if one of them disagrees"),
    ("reasons", "Why has the local authority decided this?", None),
)
_MISSING = {
    "abuse_or_neglect": "Enter whether abuse or neglect of a child is known or suspected",
    "death_or_harm": "Enter whether a child has died or been seriously harmed",
    "partners_views": "Enter what the partners say",
    "reasons": "Enter why the local authority has decided this",
}


def add(pages: Blueprint, front: Front) -> None:
    """The threshold's routes."""

    @pages.get("/cases/<case>/threshold")
    @guarded(Action.DECISION_SEE, target=front.of_case)
    def threshold_page(case: str) -> str:
        return _page(front, case)

    @pages.post("/cases/<case>/threshold")
    @guarded(Action.REVIEW_WRITE, target=front.of_case)
    def record_threshold(case: str) -> Any:
        typed = {name: request.form.get(name, "").strip() for name in _MISSING}
        met = request.form.get("met", "")
        with front.units() as uow:
            threshold.check_decides(case, actor(), uow, front.desk)
            errors = _errors(typed, met, viewed=bool(holding(cases.PARTNER_VIEW, case, uow)))
            try:
                day = typed_day(request.form, "decided_on")
                if not errors:
                    text = cases.ThresholdText(**typed)
                    cases.record_threshold(
                        case,
                        text,
                        met=met == "yes",
                        decided_on=day,
                        by=actor(),
                        uow=uow,
                        desk=front.desk,
                    )
                    uow.commit()
            except TypedWrongError as error:
                errors[error.field] = str(error)
            except WrongFields as error:
                errors |= error.errors
        if errors:
            return _page(front, case, Form({}, request.form.to_dict(), errors)), 422
        flash("The threshold decision has been recorded.", "success")
        return redirect(_find_next_page(front, case), 303)


def _find_next_page(front: Front, case: str) -> str:
    """The notification's form if that is the manager's next step, or else the case."""
    with open_case_list(front) as listed:
        [row] = listed.load_rows([case])
    prepares = row.next.task == "notification" and may(Action.CASE_MANAGE, Target(case=case))
    return f"/cases/{case}/notification-pack" if prepares else f"/cases/{case}"


def _errors(typed: dict[str, str], met: str, *, viewed: bool) -> dict[str, str]:
    """What to change. The partners' views need no summary once one of their own is on record."""
    errors = {}
    for name, said in typed.items():
        if len(said) > MAX_TEXT:
            errors[name] = f"Shorten this answer to {MAX_TEXT:,} characters"
        elif not said and not (viewed and name == "partners_views"):
            errors[name] = _MISSING[name]
    if met not in {"yes", "no"}:
        errors["met"] = "Choose whether the threshold for a notification is met"
    return errors


def _page(front: Front, case: str, form: Form | None = None) -> str:
    with front.units() as uow:
        ports = (uow, front.desk)
        seats, decided = threshold.views_of(case, *ports), threshold.thresholds_of(case, *ports)
        people = {one.recorded_by for seat in seats for one, _ in seat.views}
        facts = {one.evidence: one.happened_at for one in uow.find(ClockFact, case=case)}
        dated = {one.id: facts.get(one.id, one.recorded_at) for one, _ in decided}
        speaking = speakers(case, *ports)
        shown = {
            "names": front.staff.person_names(people | {o.recorded_by for o, _ in decided}, uow),
            "known": answers("views-wanted", case, *ports).get("known"),
            "referred": bool(holding(REFERRAL.name, case, uow)),
            "own_seat": speaking.get(actor()),
            "has_speakers": bool(speaking),
            "decides": threshold.decides(case, actor(), *ports),
        }
    changing = "change" in request.args and bool(decided)
    if form is None and changing:
        last, text = decided[0]
        met = "yes" if last.met else "no"
        form = Form(typed={**text, "met": met, **as_typed(dated[last.id], "decided_on")})
    form = form or Form(typed=as_typed(front.desk.clock.now(), "decided_on"))
    return render_template(
        "review/threshold.html",
        case=case,
        parts=PARTS,
        seats=seats,
        decided=decided,
        days={key: local_date(at) for key, at in dated.items()},
        changing=changing,
        view_in_words=VIEW.words,
        form=form,
        errors=form.errors,
        back=f"/cases/{case}",
        **shown,
    )

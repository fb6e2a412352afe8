"""The part of People that has a case's partners, who signs for each, and until when."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from flask import Blueprint, flash, redirect, render_template, request
from markupsafe import Markup

from services.intake.domain.cases import Case, CaseState
from services.intake.domain.decision.decisions import Seat, check_cover_line
from services.intake.front import Front, actor
from services.intake.notices import send_notice
from services.intake.pages.times import TypedWrongError, typed_day
from services.intake.people.handlers import colleagues
from services.intake.people.pages.case_people import render_people
from services.intake.people.pages.members import check_who
from services.intake.review.handlers import seats
from services.intake.review.handlers.decision import signing
from services.intake.review.handlers.team import seating
from shared.domain.access.policy import Action, Role
from shared.domain.errors import Conflict, Invalid
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.guard import guarded, subject
from shared.web.pages.forms import Form

SEATS = tuple((one.value, one.called) for one in Seat)
_FIELDS = {"seat-unknown": "seat", "post": "post", "email": "email", "name": "name"}
_SIGNATORY_IDS = "signatory-"
"""The form that adds a colleague is on the same page, and has fields of the same names."""


def add(pages: Blueprint, front: Front) -> None:
    """Add the part, the routes of its forms, and the addresses that lead to it."""

    @pages.app_template_global()
    def draw_partners(case: str, forms: Mapping[str, Form]) -> Markup:
        return _draw_partners(front, case, forms)

    @pages.post("/cases/<case>/signatories")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def appoint(case: str) -> Any:
        return _appoint(front, case)

    @pages.post("/cases/<case>/seats")
    @guarded(Action.CASE_MANAGE, target=front.of_case)
    def change_seats(case: str) -> Any:
        return _change_seats(front, case)


def _appoint(front: Front, case: str) -> Any:
    typed = request.form.to_dict()
    missing = check_who(typed)
    if not typed.get("seat"):
        missing["seat"] = "Choose a partner"
    if missing:
        return _refuse_signatory(front, case, typed, missing)
    try:
        until = typed_day(typed, "until")
        with front.units() as uow:
            seat = seats.seat_called(case, typed["seat"], uow)
            post = check_cover_line(typed.get("post", ""), "post", "the post")
            person, invited = _find_or_invite(case, typed, uow, front)
            signing.appoint(
                case,
                person,
                seat.partner,
                by=actor(),
                uow=uow,
                desk=front.desk,
                delegate=typed.get("delegate") == "yes",
                valid_until=until,
                number=seat.number,
                post=post,
            )
            uow.commit()
    except TypedWrongError as error:
        return _refuse_signatory(front, case, typed, {error.field: str(error)})
    except (Invalid, Conflict) as error:
        errors = {_FIELDS.get(error.code, "person"): error.message}
        return _refuse_signatory(front, case, typed, errors)
    link = " We are emailing them a link, which works for 7 days." if invited else ""
    flash(f"The signatory was appointed.{link}", "success")
    return redirect(f"/cases/{case}/people", 303)


def _find_or_invite(
    case: str, typed: dict[str, str], uow: UnitOfWork, front: Front
) -> tuple[str, bool]:
    """The person whom the form names, and whether they are new and were invited."""
    if typed.get("person"):
        return typed["person"], False
    email, name = typed["email"], typed.get("name", "")
    if known := colleagues.find_account(email, uow, front.people):
        send_notice("member-added", case, known, uow, people=[known])
        return known, False
    role = Role.SIGNATORY.value
    given, _ = colleagues.add(case, email, role, name=name, by=actor(), uow=uow, desk=front.people)
    return given.person, True


def _draw_partners(front: Front, case: str, forms: Mapping[str, Form]) -> Markup:
    """Return the partners' part of People. ``forms`` has the form that was refused, if any."""
    desk = front.desk
    with front.units() as uow:
        if not uow.count(Case, id=case) or uow.get(Case, case).state is CaseState.DESTROYED:
            return Markup()
        offered = colleagues.known_to(subject().person, uow=uow, vault=desk.vault)
        serving = seats.serving(case, uow, desk)
        partners = seats.seats_of(case, uow, desk)
        names = front.staff.person_names([signatory.person for signatory in serving], uow)
    saved_names = {f"body-{partner.value}": partner.body for partner in partners}
    partner_form = forms.get("partner", Form())
    drawn = render_template(
        "review/_partners.html",
        case=case,
        serving=serving,
        posts=seats.posts_of(serving, desk),
        names=names,
        choices=[(person.id, person.called) for person in offered],
        partners=partners,
        partner_choices=[(partner.value, partner.called) for partner in partners],
        partner_kinds=SEATS,
        signatory_form=forms.get("signatory", Form(id_prefix=_SIGNATORY_IDS)),
        partner_form=replace(partner_form, typed={**saved_names, **partner_form.typed}),
    )
    return Markup(drawn)  # noqa: S704 - the template has escaped what was typed


def _refuse_signatory(
    front: Front, case: str, typed: Mapping[str, str], errors: Mapping[str, str]
) -> tuple[str, int]:
    form = Form({}, typed, errors, _SIGNATORY_IDS)
    return render_people(front.people, case, Form(), signatory=form), 422


def _refuse_partner(
    front: Front, case: str, typed: Mapping[str, str], errors: Mapping[str, str]
) -> tuple[str, int]:
    return render_people(front.people, case, Form(), partner=Form({}, typed, errors)), 422


def _change_seats(front: Front, case: str) -> Any:
    typed = request.form.to_dict()
    if "seat" not in typed and typed.get("partner") not in set(Seat):
        errors = {"partner": "Choose what kind of partner it is"}
        return _refuse_partner(front, case, typed, errors)
    try:
        with front.units() as uow:
            ports: dict[str, Any] = {"by": actor(), "uow": uow, "desk": front.desk}
            if "remove" in typed:
                field, said = "", "The partner was removed."
                seating.remove_seat(case, typed["remove"], **ports)
            elif "seat" in typed:
                field, said = f"body-{typed['seat']}", "The name was saved."
                seating.name_seat(case, typed["seat"], typed.get(field, ""), **ports)
            else:
                field, said = "body", "The partner was added. Now appoint its signatory."
                seating.add_seat(case, Seat(typed["partner"]), typed.get(field, ""), **ports)
            uow.commit()
    except (Invalid, Conflict) as error:
        return _refuse_partner(front, case, typed, {field: error.message})
    flash(said, "success")
    return redirect(f"/cases/{case}/people", 303)

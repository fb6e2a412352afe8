"""Who holds which role on a case: the manager gives and takes them here."""

from collections.abc import Mapping
from typing import Any, cast

from flask import Blueprint, Response, flash, make_response, redirect, render_template, request
from marshmallow import Schema, fields, validate

from services.intake.people.handlers import colleagues, directory
from services.intake.people.pages.case_people import render_people
from services.intake.people.pages.guests import case_of
from services.intake.people.ports import Desk
from services.intake.people.records import CaseMembership
from shared.domain.access.policy import Action, Role, Target
from shared.domain.errors import Conflict, Invalid
from shared.web.access.guard import TargetOf, guarded, identity
from shared.web.pages.forms import Form, read_form

__all__ = ["blueprint", "case_of", "case_of_membership", "check_who"]

_LABEL_TYPED = "Enter the label exactly as on the register, for example Mother"
_LABEL_CHOSEN = "Choose which family member this is"
_INVITED = "We are emailing them a link, which works for 7 days."


class _GrantForm(Schema):
    person = fields.String(load_default="")
    email = fields.String(load_default="")
    name = fields.String(load_default="")
    role = fields.String(load_default="", validate=validate.Length(1, error="Choose a role"))
    audience = fields.String(load_default="")


def blueprint(desk: Desk) -> Blueprint:
    """The membership pages over the desk's ports."""
    pages = Blueprint("case_people", __name__, template_folder="../templates")

    @pages.get("/cases/<case>/people")
    @guarded(Action.CASE_MANAGE, target=case_of)
    def members_page(case: str) -> str:
        return render_people(desk, case, Form())

    @pages.post("/cases/<case>/people")
    @guarded(Action.CASE_MANAGE, target=case_of)
    def members_send(case: str) -> Response:
        form = read_form(_GrantForm())
        errors = {**check_who(form.typed), **form.errors} or _give(desk, case, form.values)
        if errors:
            return make_response(render_people(desk, case, Form({}, form.typed, errors)), 422)
        return cast(Response, redirect(f"/cases/{case}/people", 303))

    @pages.post("/cases/<case>/people/<membership>/invite-again")
    @guarded(Action.CASE_MANAGE, target=case_of_membership(desk))
    def invite_again_send(case: str, membership: str) -> Response:
        with desk.uow_factory() as uow:
            colleagues.invite_again(membership, by=identity().subject.person, uow=uow, desk=desk)
            uow.commit()
        flash(_INVITED, "success")
        return cast(Response, redirect(f"/cases/{case}/people", 303))

    @pages.post("/cases/<case>/people/<membership>/revoke")
    @guarded(Action.CASE_MANAGE, target=case_of_membership(desk))
    def revoke_send(case: str, membership: str) -> Response:
        manager = identity().subject.person
        if "lapse" not in request.form and (warning := _warn_of_lapse(desk, membership)):
            return make_response(warning)
        try:
            with desk.uow_factory() as uow:
                removed = colleagues.remove(membership, by=manager, uow=uow, desk=desk)
                uow.commit()
        except Conflict as error:
            if error.code != "last-manager":
                raise
            refused = Form({}, {"role": Role.MANAGER.value}, {"person": error.message})
            return make_response(render_people(desk, case, refused), 409)
        if removed.person == manager and removed.role == Role.MANAGER:
            # The case's own pages are closed to them from now on.
            flash("You are no longer a manager of that case.", "success")
            return cast(Response, redirect("/cases", 303))
        flash("The role was removed. It stops working the next time they open a page.", "success")
        return cast(Response, redirect(f"/cases/{case}/people", 303))

    return pages


def _warn_of_lapse(desk: Desk, membership: str) -> str:
    """Return the page that asks first, if removing this role would make a signature lapse."""
    with desk.uow_factory() as uow:
        held = uow.get(CaseMembership, membership)
        signs = held.role == Role.SIGNATORY and held.revoked_at is None
        if not (signs and desk.would_lapse(held.case, held.person, uow)):
            return ""
        name = directory.name_of(held.person, uow=uow, vault=desk.vault)
    back = f"/cases/{held.case}/people"
    return render_template("people/remove_signer.html", held=held, name=name, back=back)


def case_of_membership(desk: Desk) -> TargetOf:
    """The case of the role in the address, when it is the case in the address."""

    def target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            found = uow.get(CaseMembership, args["membership"])
        if found.case != args["case"]:
            raise Invalid("membership-missing", "There is no such role on this case.")
        return Target(case=found.case)

    return target


def check_who(typed: Mapping[str, str]) -> dict[str, str]:
    """The error, by field, unless a form has either a person or an email address."""
    if typed.get("person") and typed.get("email"):
        return {"person": "Choose a person or enter an email address, not both"}
    if not typed.get("person") and not typed.get("email"):
        return {"person": "Choose a person, or enter an email address"}
    return {}


def _give(desk: Desk, case: str, values: Mapping[str, str]) -> dict[str, str]:
    """Give the role and say so; what is returned is wrong with the form."""
    audience = f"FAMILY:{values['audience'].removeprefix('FAMILY:').strip()}"
    me, role, invited = identity().subject.person, values["role"], False
    with desk.uow_factory() as uow:
        listed = bool(desk.labels(case, uow))
        try:
            if person := values["person"]:
                vault, clock = desk.vault, desk.clock
                directory.grant(
                    case, person, role, audience=audience, uow=uow, vault=vault, clock=clock, by=me
                )
            else:
                email, name = values["email"], values["name"]
                _, invited = colleagues.add(
                    case, email, role, name=name, audience=audience, by=me, uow=uow, desk=desk
                )
        except (Invalid, Conflict) as error:
            if error.code.startswith("audience"):
                return {"audience": _LABEL_CHOSEN if listed else _LABEL_TYPED}
            if error.code.startswith("person-"):
                return {"person" if values["person"] else "email": error.message}
            return {error.code if error.code in {"email", "name"} else "role": error.message}
        uow.commit()
    flash(f"The role was added. {_INVITED}" if invited else "The role was added.", "success")
    return {}

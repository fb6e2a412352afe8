"""People and API tokens: for the administrator, the manager and agencies' officers."""

from collections.abc import Mapping
from typing import Any, cast

from flask import Blueprint, Response, flash, make_response, redirect, render_template, request
from marshmallow import Schema, fields, validate

from services.intake.people import domain
from services.intake.people.handlers import api_tokens, directory
from services.intake.people.handlers.account_changes import agreements, links
from services.intake.people.handlers.api_tokens import TokenView
from services.intake.people.handlers.set_up import list_administrator_steps
from services.intake.people.handlers.signing_in import sessions
from services.intake.people.pages.agencies import add_agency_routes
from services.intake.people.pages.labels import ROLES, SCOPES
from services.intake.people.pages.token_forms import answer_repeated_form, read_form_key
from services.intake.people.ports import Desk
from services.intake.people.records import Agency, ApiToken
from shared.domain.access.policy import Action, Role, Target
from shared.domain.errors import Conflict, Invalid, LockgateError
from shared.domain.ids import new_id
from shared.ports.retry import commit_with_retry
from shared.ports.unit_of_work import UnitOfWork
from shared.records.restore_holds import HoldKind, find_held
from shared.web.access.guard import TargetOf, guarded, identity
from shared.web.pages.forms import Form, read_form


def _text(empty: str = "") -> fields.String:
    """A text; ``empty`` is what to say when nothing was typed, if something must be."""
    needed = validate.Length(1, error=empty) if empty else None
    return fields.String(load_default="", validate=needed)


class _PersonForm(Schema):
    name = _text("Enter a name")
    email = _text("Enter an email address")
    roles = fields.List(fields.String(), load_default=[])
    agency = _text()


class _TokenForm(Schema):
    label = _text("Enter a name")
    scopes = fields.List(fields.String(), load_default=[])
    days = fields.Integer(
        load_default=365,
        validate=validate.Range(1, 366, error="Enter a number of days from 1 to 366"),
        error_messages={"invalid": "Enter a number of days from 1 to 366"},
    )


def blueprint(desk: Desk) -> Blueprint:
    """The administration pages over the desk's ports."""
    pages = Blueprint("people_admin", __name__, template_folder="../templates")
    _add_people(pages, desk)
    _add_person(pages, desk)
    add_agency_routes(pages, desk, _agency_of(desk))
    _add_tokens(pages, desk)
    return pages


# --- people -----------------------------------------------------------------------------------


def _add_people(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/people")
    @guarded(Action.PEOPLE_MANAGE)
    def people_page() -> str:
        with desk.uow_factory() as uow:
            people = directory.see_people(uow=uow, vault=desk.vault)
            names = {agency.id: agency.name for agency in directory.agencies(uow=uow)}
            is_restored = bool(find_held(HoldKind.ACCOUNT, uow))
        return render_template(
            "people/people.html",
            is_restored=is_restored,
            people=people,
            agency_names=names,
            role_names=dict(ROLES),
            set_up=list_administrator_steps(people),
        )

    @pages.get("/people/new")
    @guarded(Action.PEOPLE_MANAGE)
    def new_person_page() -> str:
        return _person_form(desk, Form())

    @pages.post("/people/new")
    @guarded(Action.PEOPLE_MANAGE)
    def new_person_send() -> Response:
        form = read_form(_PersonForm())
        if not form.ok:
            return make_response(_person_form(desk, form), 422)
        try:
            with desk.uow_factory() as uow:
                person = directory.add_person(
                    **form.values,
                    uow=uow,
                    vault=desk.vault,
                    key=desk.key,
                    clock=desk.clock,
                    by=_me(),
                )
                secret = _invite(desk, person, uow)
                uow.commit()
        except (Invalid, Conflict) as error:
            failed = _failed(form, error)
            return make_response(_person_form(desk, failed), 422)
        return make_response(_invitation_page(secret, "/people"))


def _person_form(desk: Desk, form: Form) -> str:
    with desk.uow_factory() as uow:
        agencies = [(one.id, one.name) for one in directory.agencies(uow=uow) if one.active]
    return render_template(
        "people/person_new.html",
        form=form,
        errors=form.errors,
        roles=ROLES,
        agencies=[("", "No agency"), *agencies],
        back="/people",
    )


def _invite(desk: Desk, person: str, uow: UnitOfWork) -> str:
    return directory.invite(
        person, uow=uow, key=desk.key, clock=desk.clock, by=_me(), vault=desk.vault
    )


def _waits(desk: Desk, person: str, uow: UnitOfWork) -> dict[str, object]:
    """Whom the person's link waits for, and whether a case has nobody; empty if it does not."""
    now = desk.clock.now()
    found = links.living(now, uow, person=person)
    asked = list(agreements.waiting(found[0], now, uow).values()) if found else []
    if not asked:
        return {}
    names = directory.names_of(frozenset[str]().union(*asked), uow=uow, vault=desk.vault)
    return {"people": sorted(names.values()), "stuck": not all(asked)}


def _invitation_page(secret: str, back: str, waits: Mapping[str, object] | None = None) -> str:
    link = f"{request.host_url}invitations/{secret}"
    days = domain.INVITATION_LIFE.days
    return render_template("people/invited.html", link=link, days=days, back=back, waits=waits)


def _add_person(pages: Blueprint, desk: Desk) -> None:
    known = _person_exists(desk)

    @pages.get("/people/<person>")
    @guarded(Action.PEOPLE_MANAGE, target=known)
    def person_page(person: str) -> str:
        return _one_person(desk, person, Form())

    @pages.post("/people/<person>/contact")
    @guarded(Action.PEOPLE_MANAGE, target=known)
    def contact_send(person: str) -> Response:
        form = read_form(_PersonForm(only=("name", "email")))
        if not form.ok:
            return make_response(_one_person(desk, person, form), 422)
        try:
            with desk.uow_factory() as uow:
                directory.change_contact(
                    person,
                    **form.values,
                    uow=uow,
                    vault=desk.vault,
                    key=desk.key,
                    by=_me(),
                    clock=desk.clock,
                )
                uow.commit()
        except (Invalid, Conflict) as error:
            return make_response(_one_person(desk, person, _failed(form, error)), 422)
        flash("The name and email address were changed.", "success")
        return _back(f"/people/{person}")

    @pages.post("/people/<person>/roles")
    @guarded(Action.PEOPLE_MANAGE, target=known)
    def roles_send(person: str) -> Response:
        form = read_form(_PersonForm(only=("roles", "agency")))
        try:
            with desk.uow_factory() as uow:
                directory.change_roles(
                    person, **form.values, uow=uow, vault=desk.vault, by=_me(), clock=desk.clock
                )
                uow.commit()
        except (Invalid, Conflict) as error:
            return make_response(_one_person(desk, person, _failed(form, error)), 422)
        flash(
            "The roles were changed. They apply from the next page that the person opens.",
            "success",
        )
        return _back(f"/people/{person}")

    @pages.post("/people/<person>/active")
    @guarded(Action.PEOPLE_MANAGE, target=known)
    def active_send(person: str) -> Response:
        active = request.form.get("active") == "yes"
        with desk.uow_factory() as uow:
            directory.set_active(
                person, active=active, uow=uow, vault=desk.vault, clock=desk.clock, by=_me()
            )
            uow.commit()
        reactivated = "The account is reactivated. Make a new link, so that they can sign in."
        flash(reactivated if active else "The account is deactivated.", "success")
        return _back(f"/people/{person}")

    @pages.post("/people/<person>/sessions/end")
    @guarded(Action.PEOPLE_MANAGE, target=known)
    def end_sessions(person: str) -> Response:
        with desk.uow_factory() as uow:
            directory.sign_out_everywhere(
                person, uow=uow, vault=desk.vault, clock=desk.clock, by=_me()
            )
            uow.commit()
        flash("The person is signed out everywhere.", "success")
        return _back(f"/people/{person}")

    @pages.post("/people/<person>/invitation")
    @guarded(Action.PEOPLE_MANAGE, target=known)
    def invite_again(person: str) -> str:
        with desk.uow_factory() as uow:
            secret = _invite(desk, person, uow)
            waits = _waits(desk, person, uow)
            uow.commit()
        return _invitation_page(secret, f"/people/{person}", waits)


def _person_exists(desk: Desk) -> TargetOf:
    def target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            found = directory.exists(args["person"], uow=uow)
        return Target(people=frozenset({found}))

    return target


def _one_person(desk: Desk, person: str, form: Form) -> str:
    with desk.uow_factory() as uow:
        shown = directory.see_person(person, uow=uow, vault=desk.vault)
        agencies = [(one.id, one.name) for one in directory.agencies(uow=uow)]
        open_sessions = len(sessions.living(person, uow=uow, clock=desk.clock))
        waits = _waits(desk, person, uow)
    known = {name: getattr(shown, name) for name in ("name", "email", "roles", "agency")}
    filled = Form({}, {**known, **form.typed}, form.errors)
    return render_template(
        "people/person.html",
        person=shown,
        form=filled,
        errors=filled.errors,
        roles=ROLES,
        agencies=[("", "No agency"), *agencies],
        open_sessions=open_sessions,
        waits=waits,
        own=person == _me(),
        back="/people",
    )


# --- API tokens -------------------------------------------------------------------------------


def _add_tokens(pages: Blueprint, desk: Desk) -> None:
    def shown(agency: str, form: Form, token: str = "") -> str:
        uow = desk.uow_factory()

        def look() -> tuple[str, list[TokenView], dict[str, str]]:
            listed = api_tokens.tokens_of(agency, uow=uow, vault=desk.vault)
            makers = directory.names_of({one.made_by for one in listed}, uow=uow, vault=desk.vault)
            return uow.get(Agency, agency).name, listed, makers

        name, tokens, makers = commit_with_retry(look, uow)  # a fresh token is shown this once
        return render_template(
            "people/tokens.html",
            agency=agency,
            agency_name=name,
            tokens=tokens,
            makers=makers,
            token=token,
            idempotency_key=new_id("key"),
            form=form,
            errors=form.errors,
            scopes=SCOPES,
            scope_names=dict(SCOPES),
            now=desk.clock.now(),
        )

    @pages.get("/api-tokens")
    @guarded(Action.OWN_ACCOUNT)
    def own_tokens() -> Response:
        me = identity().subject
        officer = Role.AGENCY_OFFICER in me.roles and me.agency
        return _back(f"/agencies/{me.agency}/tokens" if officer else "/agencies")

    @pages.get("/agencies/<agency>/tokens")
    @guarded(Action.TOKENS_MANAGE, target=_agency_of(desk))
    def tokens_page(agency: str) -> str:
        return shown(agency, Form())

    @pages.post("/agencies/<agency>/tokens")
    @guarded(Action.TOKENS_MANAGE, target=_agency_of(desk))
    def tokens_send(agency: str) -> Response:
        form = read_form(_TokenForm())
        if not form.ok:
            return make_response(shown(agency, form), 422)
        try:
            with desk.uow_factory() as uow:
                token = api_tokens.issue(
                    agency,
                    **form.values,
                    uow=uow,
                    vault=desk.vault,
                    key=desk.key,
                    clock=desk.clock,
                    by=_me(),
                    idempotency_key=read_form_key(),
                )
                uow.commit()
        except (Invalid, Conflict) as error:
            if error.code == "api-token-exists":
                return answer_repeated_form(f"/agencies/{agency}/tokens")
            return make_response(shown(agency, _failed(form, error)), 422)
        return make_response(shown(agency, Form(), token))

    @pages.post("/api-tokens/<token>/revoke")
    @guarded(Action.TOKENS_MANAGE, target=_agency_of_token(desk))
    def revoke_token(token: str) -> Response:
        with desk.uow_factory() as uow:
            agency = uow.get(ApiToken, token).agency
            api_tokens.revoke(token, uow=uow, clock=desk.clock, vault=desk.vault, by=_me())
            uow.commit()
        flash("The token was revoked.", "success")
        return _back(f"/agencies/{agency}/tokens")


def _agency_of(desk: Desk) -> TargetOf:
    def target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            return Target(agency=uow.get(Agency, args["agency"]).id)

    return target


def _agency_of_token(desk: Desk) -> TargetOf:
    def target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            return Target(agency=uow.get(ApiToken, args["token"]).agency)

    return target


# --- helpers ----------------------------------------------------------------------------------


def _me() -> str:
    return identity().subject.person


def _back(path: str) -> Response:
    return cast(Response, redirect(path, 303))


_MESSAGES = {
    "last-administrator": ("roles", ""),
    "person-exists": ("email", "Somebody already has an account with this email address"),
    "days": ("days", ""),
    "scopes": ("scopes", ""),
}


def _failed(form: Form, error: LockgateError) -> Form:
    name, message = _MESSAGES.get(error.code, (error.code, ""))
    if name == "name" and "label" in form.typed:
        name = "label"
    return Form({}, form.typed, {name: message or error.message})

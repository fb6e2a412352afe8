"""One's own account: the first page after signing in, sessions, password."""

from collections.abc import Mapping
from typing import Any, cast

from flask import Blueprint, Response, flash, make_response, redirect, render_template
from marshmallow import Schema

from services.intake.people.handlers import directory
from services.intake.people.handlers.signing_in import sessions
from services.intake.people.pages.secret_fields import make_secret_field
from services.intake.people.ports import Desk
from services.intake.people.records import Session
from shared.domain.access.policy import Action, Role, Target
from shared.domain.errors import Invalid, Refused
from shared.web.access.guard import TargetOf, guarded, identity
from shared.web.pages.forms import Form, read_form
from shared.web.pages.layout import first_page


class _ChangePassword(Schema):
    present = make_secret_field("Enter your current password", 1024)
    password = make_secret_field("Enter a new password", 1024)


def blueprint(desk: Desk) -> Blueprint:
    """The account pages over the desk's ports."""
    pages = Blueprint("account", __name__, template_folder="../templates")

    @pages.get("/")
    @guarded(Action.OWN_SESSION)
    def home() -> Response:
        who = identity()
        return cast(Response, redirect(who.landing or first_page(who.all_roles), 303))

    @pages.get("/account")
    @guarded(Action.OWN_ACCOUNT)
    def account_page() -> str:
        me = identity()
        with desk.uow_factory() as uow:
            person = directory.see_person(me.subject.person, uow=uow, vault=desk.vault)
            living = sessions.living(person.id, uow=uow, clock=desk.clock)
        return render_template(
            "people/account.html",
            person=person,
            sessions=living,
            present=me.session,
            has_tokens_page=not me.all_roles.isdisjoint({Role.REVIEWER, Role.MANAGER}),
        )

    @pages.post("/account/sessions/<session>/end")
    @guarded(Action.OWN_ACCOUNT, target=_owner_of_session(desk))
    def end_session(session: str) -> Response:
        with desk.uow_factory() as uow:
            sessions.end_one(identity().subject.person, session, uow=uow, clock=desk.clock)
            uow.commit()
        flash("That device is signed out.", "success")
        return cast(Response, redirect("/account", 303))

    @pages.post("/account/sessions/end")
    @guarded(Action.OWN_ACCOUNT)
    def end_all_sessions() -> Response:
        me = identity().subject.person
        with desk.uow_factory() as uow:
            directory.sign_out_everywhere(me, uow=uow, vault=desk.vault, clock=desk.clock, by=me)
            uow.commit()
        return cast(Response, redirect("/signed-out", 303))

    @pages.get("/account/password")
    @guarded(Action.OWN_ACCOUNT)
    def password_page() -> str:
        return render_template("people/password.html", form=Form(), back="/account")

    @pages.post("/account/password")
    @guarded(Action.OWN_ACCOUNT)
    def password_send() -> Response:
        form = read_form(_ChangePassword())
        if form.ok:
            form = _change(desk, form)
        if form.ok:
            return cast(Response, redirect("/signed-out", 303))
        page = render_template(
            "people/password.html", form=form, errors=form.errors, back="/account"
        )
        return make_response(page, 422)

    return pages


def _owner_of_session(desk: Desk) -> TargetOf:
    def target(args: Mapping[str, Any]) -> Target:
        with desk.uow_factory() as uow:
            return Target(people=frozenset({uow.get(Session, args["session"]).person}))

    return target


def _change(desk: Desk, form: Form) -> Form:
    try:
        directory.change_password(
            identity().subject.person,
            untrusted_present=form.values["present"],
            untrusted_new=form.values["password"],
            uow_factory=desk.uow_factory,
            vault=desk.vault,
            key=desk.key,
            passwords=desk.passwords,
            clock=desk.clock,
        )
    except Invalid as error:
        return Form({}, {}, {"password": error.message})
    except Refused as error:
        return Form({}, {}, {"present": error.message})
    return form

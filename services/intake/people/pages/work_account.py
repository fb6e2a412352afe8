"""Signing in with a work account, connecting one, and showing with it that one is present.

The way out is a link, because ``form-action`` would stop a form that is redirected elsewhere. The
way back is a page that moves on by itself, because a browser sends no strict cookie with a request
that another site caused. So neither the content policy nor a cookie is any weaker for this.
"""

import secrets
from datetime import UTC, datetime
from typing import Any
from urllib.parse import urlencode

from flask import Blueprint, Response, flash, make_response, render_template, request, session
from marshmallow import Schema

from services.intake.people.handlers import directory
from services.intake.people.handlers.signing_in import sign_in, work_accounts
from services.intake.people.pages.secret_fields import make_secret_field
from services.intake.people.pages.session import go
from services.intake.people.pages.sign_in import (
    PROVEN_FOR,
    check_code,
    check_password,
    enter,
)
from services.intake.people.ports import Desk
from services.intake.people.records import Person
from shared.domain.access.oauth_errors import CLIENT_REFUSED, translate_oauth_error
from shared.domain.access.policy import Action
from shared.domain.errors import Refused, Unavailable
from shared.observe.log import logger
from shared.ports.identity_provider import IdentityProvider
from shared.web.access.guard import guarded, subject
from shared.web.access.paths import SIGN_IN, safe_next, with_next
from shared.web.pages.forms import Form, read_form

START = f"{SIGN_IN}/work"
RETURN = f"{START}/return"
"""The redirect address that is registered with the provider."""
_FINISH, _CONNECT, _CONFIRM = f"{START}/finish", f"{START}/connect", f"{START}/confirm"


class _BothFactors(Schema):
    password = make_secret_field("Enter your Lockgate password", 1024)
    code = make_secret_field("Enter the code", 40)


def blueprint(desk: Desk, provider: IdentityProvider) -> Blueprint:
    """The pages; only an installation that has a provider has them."""
    pages = Blueprint("work_account", __name__, template_folder="../templates")

    @pages.app_template_global()
    def work_account() -> dict[str, Any] | None:
        """How the present person can show that it is them, if they have a work account."""
        with desk.uow_factory() as uow:
            found = work_accounts.of_person(subject().person, uow)
            if found is None:
                return None
            token, person = session.get("presence", ""), uow.get(Person, found.person)
        fits = sign_in.is_presence_token(token, person, desk.key, desk.clock)
        return {"token": token if fits else "", "only": found.only, "confirm": _confirm_address()}

    _add_round_trip(pages, desk, provider)
    _add_connecting(pages, desk)
    return pages


def _confirm_address() -> str:
    """A form that was refused stands at an address that cannot be opened: the last page counts."""
    if request.method == "GET":
        session["confirm"] = with_next(_CONFIRM)
    return str(session.get("confirm", _CONFIRM))


def _add_round_trip(pages: Blueprint, desk: Desk, provider: IdentityProvider) -> None:
    def leave(person: str) -> Response:
        wanted = safe_next(request.args.get("next"))
        try:
            asked = provider.begin(again=bool(person))
        except Unavailable as error:
            return _problem(error, wanted, desk, person)
        session["work"] = {
            "state": asked.state,
            "nonce": asked.nonce,
            "verifier": asked.verifier,
            "person": person,
            "next": wanted,
            "at": desk.clock.now().timestamp(),
        }
        return go(asked.url)

    @pages.get(START)
    @guarded(Action.PUBLIC)
    def start() -> Response:
        return leave("")

    @pages.get(_CONFIRM)
    @guarded(Action.OWN_ACCOUNT)
    def confirm() -> Response:
        return leave(subject().person)

    @pages.get(RETURN)
    @guarded(Action.PUBLIC)
    def come_back() -> str:
        names = ("code", "state", "error")
        answer = urlencode({name: request.args[name] for name in names if name in request.args})
        return render_template("people/work_return.html", to=f"{_FINISH}?{answer}", bare=True)

    @pages.get(_FINISH)
    @guarded(Action.PUBLIC)
    def finish() -> Response:
        asked, state = _lately("work", desk), request.args.get("state", "")
        if not asked or not secrets.compare_digest(asked["state"].encode(), state.encode()):
            late = Refused("state", "This sign-in took too long, or began in another browser.")
            return _problem(late, "/", desk)
        del session["work"]
        try:
            return _finish(asked, desk, provider)
        except (Refused, Unavailable) as error:
            return _problem(error, asked["next"], desk, asked["person"])


def _finish(asked: dict[str, Any], desk: Desk, provider: IdentityProvider) -> Response:
    if untrusted_error := request.args.get("error"):
        raise translate_oauth_error(untrusted_error)
    code = request.args.get("code", "")
    if not code:
        raise Refused("provider-code", "You were not signed in to your work account.")
    who = provider.finish(code, nonce=asked["nonce"], verifier=asked["verifier"])
    if asked["person"]:
        since = datetime.fromtimestamp(asked["at"], UTC)
        session["presence"] = work_accounts.confirm(who, asked["person"], since, desk)
        flash("You have confirmed that it is you. Now send the form on this page.", "success")
        return go(asked["next"])
    arrival = work_accounts.arrive(who, desk)
    if arrival.signed_in:
        return enter(desk, arrival.person, arrival.signed_in, go(asked["next"]))
    now = desk.clock.now().timestamp()
    session["connect"] = {"person": arrival.person, "account": arrival.account, "at": now}
    return go(_CONNECT, wanted=asked["next"])


def _add_connecting(pages: Blueprint, desk: Desk) -> None:
    @pages.route(_CONNECT, methods=["GET", "POST"])
    @guarded(Action.PUBLIC)
    def connect() -> Response:
        waiting, wanted = _lately("connect", desk), safe_next(request.values.get("next"))
        if not waiting:
            return go(SIGN_IN, wanted=wanted)
        with desk.uow_factory() as uow:
            email = directory.see_person(waiting["person"], uow=uow, vault=desk.vault).email
        form = read_form(_BothFactors()) if request.method == "POST" else Form()
        if form.values:
            try:
                return _connect(waiting, email, form, desk, go(wanted))
            except Refused as error:
                wrong = {"code" if error.code == "code-failed" else "password": error.message}
                if error.code == "sign-in-failed":
                    wrong = {"password": "Check your Lockgate password"}
                form = Form({}, {}, wrong)
        page = render_template(
            "people/work_connect.html", form=form, errors=form.errors, email=email, next=wanted
        )
        return make_response(page, 200 if form.ok else 422)


def _connect(
    waiting: dict[str, Any], email: str, form: Form, desk: Desk, onward: Response
) -> Response:
    proven = check_password(desk, email, form.values["password"])
    signed_in = check_code(desk, proven, form.values["code"])
    work_accounts.connect(waiting["account"], proven, desk)
    return enter(desk, proven.person, signed_in, onward)


def _lately(name: str, desk: Desk) -> dict[str, Any] | None:
    kept: dict[str, Any] | None = session.get(name)
    return kept if kept and 0 <= desk.clock.now().timestamp() - kept["at"] <= PROVEN_FOR else None


def _problem(error: Refused | Unavailable, wanted: str, desk: Desk, person: str = "") -> Response:
    """Say why. What anybody can cause without an account at the provider stays off the log."""
    away = isinstance(error, Unavailable)
    logger().warning(
        "work-account-refused", code=error.code, reason=error.message, facts=dict(error.facts)
    )
    if not away and error.code not in {"state", "provider-code"}:
        work_accounts.log("work-account-refused", desk, reason=error.code, person=person)
    said = error.message
    if away and error.code != CLIENT_REFUSED:
        said = "Your employer's sign-in cannot be used right now. Try later."
    page = render_template(
        "people/work_problem.html", said=said, next=wanted, signed_in=person, away=away
    )
    return make_response(page, 503 if away else 403)

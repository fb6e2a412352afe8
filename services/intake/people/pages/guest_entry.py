"""What a guest sees before they are in: their link, asking for a code, typing it."""

from datetime import timedelta

from flask import Blueprint, Response, make_response, render_template, request, session

from services.intake.people.guest import Guest
from services.intake.people.handlers import guest_codes, guest_links
from services.intake.people.pages.session import LINK_AGAIN, go
from services.intake.people.ports import Desk
from shared.domain.access.one_time_codes import LIFE
from shared.domain.access.policy import Action
from shared.domain.errors import Refused
from shared.web.access.guard import guarded, subject
from shared.web.access.tokens import SESSION_PATH, access_cookie, put_cookie, session_cookie
from shared.web.pages.forms import Form

MINUTES = LIFE // timedelta(minutes=1)
_LINK = f"{guest_links.PATH}/<secret>"
_SHOWN_DIGITS = 3


def blueprint(desk: Desk) -> Blueprint:
    """The pages over the desk's ports. Nothing that is only opened changes anything."""
    pages = Blueprint("guest_entry", __name__, template_folder="../templates")

    @pages.get(LINK_AGAIN)
    @guarded(Action.PUBLIC)
    def come_back() -> str:
        return render_template("people/guest_left.html", family="for" not in request.args)

    @pages.get(_LINK)
    @guarded(Action.PUBLIC)
    def link_page(secret: str) -> Response:
        guest = _behind(secret, desk)
        if guest is None:
            return _over()
        if subject().person == guest.id:
            return go("/")
        guest_codes.note_opening(guest, desk)
        return _page("start", guest, secret, desk)

    @pages.post(_LINK)
    @guarded(Action.PUBLIC)
    def ask_send(secret: str) -> Response:
        wants_call = request.args.get("by") == "call"
        try:
            texted = guest_codes.ask(secret, desk, wants_call=wants_call)
        except Refused as error:
            return _refused("start", "", error, secret, desk)
        by = "text" if texted else "chosen-call" if wants_call else "call"
        return go(f"{guest_links.PATH}/{secret}/code?by={by}")

    @pages.get(f"{_LINK}/code")
    @guarded(Action.PUBLIC)
    def code_page(secret: str) -> Response:
        guest = _behind(secret, desk)
        if guest is None:
            return _over()
        return go("/") if subject().person == guest.id else _page("code", guest, secret, desk)

    @pages.post(f"{_LINK}/code")
    @guarded(Action.PUBLIC)
    def code_send(secret: str) -> Response:
        return _enter(secret, desk)

    return pages


def _enter(secret: str, desk: Desk) -> Response:
    typed = request.form.get("code", "").strip()
    if not typed:
        return _refused("code", "code", Refused("code-empty", "Enter your code"), secret, desk)
    try:
        signed_in = guest_codes.enter(secret, typed, address=request.remote_addr or "", desk=desk)
    except Refused as error:
        return _refused("code", "code", error, secret, desk)
    session.clear()
    response, https = go("/"), desk.https
    put_cookie(response, access_cookie(https=https), signed_in.access_token, https=https)
    name = session_cookie(https=https)
    put_cookie(response, name, signed_in.session_cookie, https=https, path=SESSION_PATH)
    return response


def _behind(secret: str, desk: Desk) -> Guest | None:
    try:
        with desk.uow_factory() as uow:
            return guest_codes.behind(secret, uow=uow, desk=desk)
    except Refused:
        return None


def _over() -> Response:
    return make_response(render_template("people/guest_over.html", family=True), 404)


def _refused(step: str, field: str, error: Refused, secret: str, desk: Desk) -> Response:
    guest = _behind(secret, desk)
    if guest is None:
        return _over()
    response = _page(step, guest, secret, desk, Form(errors={field: error.message}))
    response.status_code = {"too-many-attempts": 429, "code-empty": 422}.get(error.code, 403)
    return response


def _page(step: str, guest: Guest, secret: str, desk: Desk, form: Form | None = None) -> Response:
    texts = guest_codes.gets_texts(guest, desk)
    page = render_template(
        f"people/guest_{step}.html",
        family=not guest.request,
        link=f"{guest_links.PATH}/{secret}",
        ending=guest_links.mobile_of(guest, desk.vault)[-_SHOWN_DIGITS:] if texts else "",
        by=request.args.get("by", ""),
        minutes=MINUTES,
        form=form,
        errors=form.errors if form else {},
    )
    return make_response(page)

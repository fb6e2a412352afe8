"""The session's own addresses: renewing access, signing out, leaving quickly."""

from typing import cast
from urllib.parse import quote

from flask import Blueprint, Response, redirect, render_template, request, session

from services.intake.people.handlers.signing_in import sessions
from services.intake.people.ports import Desk
from shared.domain.access.policy import Action
from shared.domain.errors import Refused
from shared.web.access.guard import guarded
from shared.web.access.paths import SIGN_IN, safe_next
from shared.web.access.tokens import (
    SESSION_PATH,
    access_cookie,
    drop_cookie,
    put_cookie,
    session_cookie,
)
from shared.web.retry import while_nothing_stands

AWAY = "https://www.bbc.co.uk/weather"
LINK_AGAIN = "/link"
UNATTENDED = "X-Unattended"
"""The header of what a page fetches by itself, which is no use of the session."""


def blueprint(desk: Desk) -> Blueprint:
    """The session addresses over the desk's ports."""
    pages = Blueprint("session", __name__, template_folder="../templates")
    _add_renewal(pages, desk)
    _add_ending(pages, desk)
    return pages


def _add_renewal(pages: Blueprint, desk: Desk) -> None:
    def renew() -> Response:
        cookie = request.cookies.get(session_cookie(https=desk.https), "")
        try:
            with desk.uow_factory() as uow:
                token = sessions.renew(
                    cookie,
                    uow=uow,
                    key=desk.key,
                    clock=desk.clock,
                    sign=desk.sign,
                    used=UNATTENDED not in request.headers,
                )
                uow.commit()
        except Refused:
            page = _is_safe() and "file" not in request.args
            wanted = safe_next(request.args.get("next")) if page else "/"
            return _forget(desk, _for_guest(desk) or go(SIGN_IN, wanted=wanted))
        # 307 lets a form that met an expired access token arrive after all, body and all
        response = go(safe_next(request.args.get("next")), 303 if _is_safe() else 307)
        put_cookie(response, access_cookie(https=desk.https), token, https=desk.https)
        return response

    @pages.get("/session/refresh")
    @guarded(Action.PUBLIC)
    def refresh() -> Response:
        return renew()

    @pages.route("/session/refresh", methods=["POST", "PUT", "PATCH", "DELETE"])
    @guarded(Action.PUBLIC, max_body=8 << 30, streamed=True, token=False)
    def refresh_and_repeat() -> Response:
        # A streamed request is not run again by itself. This one can be: it reads no body.
        return while_nothing_stands(renew)

    @pages.get("/session/alive")
    @guarded(Action.OWN_SESSION)
    def alive() -> Response:
        return Response(status=204)


def _add_ending(pages: Blueprint, desk: Desk) -> None:
    @pages.get("/session/leave")
    @guarded(Action.PUBLIC)
    def leave() -> Response:
        """Leave quickly: out of the site at once, signed out when this page's own link asked.

        Older phones do not say where a request comes from. They send a strict cookie from our own
        pages only.
        """
        response = cast(Response, redirect(AWAY, 303))
        own = request.headers.get("Sec-Fetch-Site", "same-origin") == "same-origin"
        if own and session_cookie(https=desk.https) in request.cookies:
            _end(desk)
            _forget(desk, response)
        return response

    @pages.get("/sign-out")
    @guarded(Action.PUBLIC)
    def sign_out_page() -> str:
        return render_template("people/sign_out.html")

    @pages.post("/session/end")
    @guarded(Action.PUBLIC)
    def sign_out() -> Response:
        _end(desk)
        session.clear()
        return _forget(desk, _for_guest(desk) or go("/signed-out"))

    @pages.get("/signed-out")
    @guarded(Action.PUBLIC)
    def signed_out() -> str:
        return render_template("people/signed_out.html")


def _for_guest(desk: Desk) -> Response | None:
    """Where a guest whose session is over learns how to come back; they have no password."""
    cookie = request.cookies.get(session_cookie(https=desk.https), "")
    with desk.uow_factory() as uow:
        guest = sessions.guest_behind(cookie, uow=uow, key=desk.key)
    if guest is None:
        return None
    return go(f"{LINK_AGAIN}?for=request" if guest.request else LINK_AGAIN)


def _end(desk: Desk) -> None:
    cookie = request.cookies.get(session_cookie(https=desk.https), "")
    with desk.uow_factory() as uow:
        sessions.end(cookie, uow=uow, key=desk.key, clock=desk.clock)
        uow.commit()


def _forget(desk: Desk, response: Response) -> Response:
    drop_cookie(response, access_cookie(https=desk.https), https=desk.https)
    drop_cookie(response, session_cookie(https=desk.https), https=desk.https, path=SESSION_PATH)
    return response


def go(path: str, code: int = 303, *, wanted: str = "/") -> Response:
    """Send the browser on, taking along where it wanted to be."""
    query = "" if wanted == "/" else f"?next={quote(wanted, safe='/')}"
    return cast(Response, redirect(f"{path}{query}", code))


def _is_safe() -> bool:
    return request.method in {"GET", "HEAD"}

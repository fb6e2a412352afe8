"""The secret link of a trial in a container, whose visitors do not come from loopback."""

import hmac
from collections.abc import Iterable
from typing import Any

from flask import Flask
from werkzeug import Request, Response
from werkzeug.utils import redirect

from shared.domain.loopback import is_loopback

KEY = "trial-key"


def require_link(app: Flask, secret: str) -> None:
    """Let whoever has opened the link count as on this machine, and refuse everybody else."""
    inner = app.wsgi_app

    def admit(environ: dict[str, Any], start: Any) -> Iterable[bytes]:
        asked = Request(environ, populate_request=False, shallow=True)
        by_link, by_cookie = (
            hmac.compare_digest(one.get(KEY, "").encode(), secret.encode())
            for one in (asked.args, asked.cookies)
        )
        if by_link:
            answer = redirect("/trial", 303)
            answer.set_cookie(KEY, secret, httponly=True, samesite="Lax")
        elif by_cookie or is_loopback(asked.remote_addr or ""):
            environ["REMOTE_ADDR"] = "127.0.0.1"
            return inner(environ, start)
        else:
            answer = Response("Open the link that Lockgate printed when it started.", 403)
        return answer(environ, start)

    app.wsgi_app = admit  # type: ignore[method-assign, assignment]

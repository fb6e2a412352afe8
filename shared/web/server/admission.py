"""Tells the web server what kind of request it has in hand, once the guard has let it in.

An upload is a route whose body is ``streamed``; a download is one that answers a ``file``, or any
whose answer is streamed. Each needs a slot (``slots``). Under another server nothing is limited.
"""

from flask import Flask, Response, g, request

from shared.domain.access.policy import Action
from shared.domain.errors import Unavailable
from shared.web.access.guard import Mark
from shared.web.problems import problem_of, respond
from shared.web.server.slots import CLIENT, ClientSocket


def install(app: Flask) -> None:
    """Admit each request; install it after the guard, so that no slot goes to a stranger."""
    app.before_request(_before_view)
    app.after_request(_after_view)


def _before_view() -> None:
    client: ClientSocket | None = request.environ.get(CLIENT)
    mark: Mark | None = g.get("mark")
    if client is None or mark is None or mark.action is Action.PUBLIC:
        return
    if mark.action is Action.SERVICE_CALL:
        client.admit_service()
    elif mark.streamed or mark.file:
        client.admit_transfer()
    else:
        g.may_be_download = True


def _after_view(response: Response) -> Response:
    if not (g.get("may_be_download") and response.is_streamed):
        return response
    try:
        request.environ[CLIENT].admit_transfer()
    except Unavailable as error:
        response.close()
        return respond(problem_of(error))
    return response

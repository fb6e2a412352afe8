"""Before a change is saved: what it will withdraw, and from whom.

A form that sends ``ask`` or ``ask_first`` gets this page instead when there is something to say.
The page sends the same form again without it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from flask import abort, make_response, render_template, request, url_for

from services.redaction.domain.records import Edition
from services.redaction.handlers.rules.closing import WouldWithdraw, list_copies
from services.redaction.web.desk import Desk
from services.redaction.web.pages.named import audience_named
from shared.domain.errors import LockgateError

_NOT_AGAIN = ("ask", "ask_first", "csrf_token")


def asking() -> bool:
    """Whether the form wants to be told first."""
    return "ask" in request.form


def save_register(
    desk: Desk,
    case: str,
    text: str,
    version: int,
    *,
    sent: Mapping[str, str] | None = None,
    cancel: str = "",
) -> None:
    """Save the register, unless the request ends here with what that would withdraw.

    ``sent`` are fields to send again in place of the form's own. ``cancel`` is the page to go
    back to, if it is not the register's. Raises as saving does.
    """
    if asking():
        found = desk.forecast_register(case, text, version)
        say_first(desk, case, found, sent=sent, estimate=True, cancel=cancel)
    desk.save_register(case, text, version)


def ask_if_withdrawing(error: LockgateError, cancel: str) -> None:
    """End the request with the page that asks, if a change was refused only to ask first."""
    if isinstance(error, WouldWithdraw):
        _ask(error.copies, cancel)


def say_first(
    desk: Desk,
    case: str,
    editions: Sequence[Edition],
    *,
    sent: Mapping[str, str] | None = None,
    estimate: bool = False,
    cancel: str = "",
) -> None:
    """End the request with the page that asks, if there are any editions."""
    if editions:
        people = request.path.rstrip("/").rpartition("/")[2] in {"people", "labels"}
        cancel = cancel or url_for(
            "redaction.people_page" if people else "redaction.register_page", case=case
        )
        with desk.units() as uow:
            copies = list_copies(case, [one.id for one in editions], uow)
        _ask(copies, cancel, sent, estimate=estimate)


def _ask(
    copies: Mapping[str, Sequence[str]],
    cancel: str,
    sent: Mapping[str, str] | None = None,
    *,
    estimate: bool = False,
) -> None:
    fields = [
        (name, value)
        for name, value in request.form.items(multi=True)
        if name not in (*_NOT_AGAIN, *(sent or ()))
    ]
    page = render_template(
        "redaction/withdrawing.html",
        rows=[(name, sorted(map(audience_named, its))) for name, its in sorted(copies.items())],
        copies=sum(map(len, copies.values())),
        sent=[*fields, *(sent or {}).items()],
        estimate=estimate,
        as_file=bool(sent),  # a file's text would grow past the limit when URL-encoded
        cancel=cancel,
    )
    abort(make_response(page))

"""Before a change is saved: what it will withdraw, and from whom.

A form that sends ``ask`` or ``ask_first`` gets this page instead when there is something to say.
The page sends the same form again, with ``shown_copies``. That still asks: the change is saved only
if it withdraws no copy that the page did not list.
"""

from collections.abc import Mapping, Sequence

from flask import abort, make_response, render_template, request, url_for

from services.redaction.domain.case_table.terms import derive_id
from services.redaction.domain.records import Edition
from services.redaction.handlers.rules.copies.closing import (
    WouldWithdraw,
    refuse_unshown,
    stamp_live_copies,
)
from services.redaction.web.desk import Desk
from services.redaction.web.named import audience_named
from shared.domain.errors import LockgateError


def asking() -> bool:
    """Whether the form wants to be told first."""
    return "ask" in request.form


def read_shown_copies() -> str:
    """Return the copies to whose withdrawal the form agrees. Only this page's form has any."""
    return request.form.get("shown_copies", "")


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
        # A forecast may read every document. It is made again only if its answer could differ.
        with desk.units() as uow:
            stamp = derive_id(text, version, stamp_live_copies(case, uow))
        if request.form.get("forecast_stamp") != stamp:
            found = desk.forecast_register(case, text, version)
            say_first(desk, case, found, sent=sent, estimate=True, cancel=cancel, stamp=stamp)
    desk.save_register(case, text, version)


def ask_if_withdrawing(error: LockgateError, cancel: str) -> None:
    """End the request with the page that asks, if a change was refused only to ask first."""
    if isinstance(error, WouldWithdraw):
        _ask(error, cancel)


def say_first(
    desk: Desk,
    case: str,
    editions: Sequence[Edition],
    *,
    sent: Mapping[str, str] | None = None,
    estimate: bool = False,
    cancel: str = "",
    stamp: str = "",
) -> None:
    """End the request with the page that asks, if any of the editions has not been shown.

    ``stamp`` stands for the change and the state of the case from which they were forecast.
    """
    try:
        with desk.units() as uow:
            refuse_unshown(case, [edition.id for edition in editions], read_shown_copies(), uow)
    except WouldWithdraw as refusal:
        people = request.path.rstrip("/").rpartition("/")[2] in {"people", "labels"}
        cancel = cancel or url_for(
            "redaction.people_page" if people else "redaction.register_page", case=case
        )
        _ask(refusal, cancel, sent, estimate=estimate, stamp=stamp)


def _ask(
    refusal: WouldWithdraw,
    cancel: str,
    sent: Mapping[str, str] | None = None,
    *,
    estimate: bool = False,
    stamp: str = "",
) -> None:
    copies = refusal.copies
    replaced = {**(sent or {}), "shown_copies": refusal.shown_copies, "forecast_stamp": stamp}
    fields = [
        (name, value)
        for name, value in request.form.items(multi=True)
        if name not in ("csrf_token", *replaced)
    ]
    page = render_template(
        "redaction/withdrawing.html",
        rows=[(name, sorted(map(audience_named, its))) for name, its in sorted(copies.items())],
        copies=sum(map(len, copies.values())),
        sent=[*fields, *replaced.items()],
        is_asked_again=bool(read_shown_copies()),
        estimate=estimate,
        as_file=bool(sent),  # a file's text would grow past the limit when URL-encoded
        cancel=cancel,
    )
    abort(make_response(page))

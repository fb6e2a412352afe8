"""The privacy notice, the accessibility statement and the list of cookies; they need no sign-in."""

from typing import NamedTuple

from flask import Blueprint, render_template

from services.intake.front import Front
from services.intake.people.domain import DEVICE_LIFE, IDLE, LONGEST
from shared.contracts.events import SERVICES
from shared.domain.access.policy import Action
from shared.web.access.guard import guarded
from shared.web.access.tokens import (
    TRIAL_COOKIE,
    access_cookie,
    device_cookie,
    form_cookie,
    session_cookie,
)


class StoredItem(NamedTuple):
    """Something kept in the browser. A key in local storage may go on after a colon."""

    names: tuple[str, ...]
    purpose: str
    ends: str


LOCAL_STORAGE = (
    StoredItem(
        ("lockgate-note",),
        "Holds a professional's private note, encrypted, in case the connection drops.",
        "When the note is saved",
    ),
    StoredItem(
        ("lockgate-changes",),
        "Holds redaction decisions in case the connection drops. It has no words of the document.",
        "When the decisions are saved",
    ),
    StoredItem(
        ("lockgate-approval-keys-off",),
        "Remembers that an officer or second reader turned off the keyboard shortcuts.",
        "When you turn them on again",
    ),
    StoredItem(
        ("lockgate-watched",),
        "Holds the time when a list last updated itself, so that you stay signed in as you work.",
        "When you clear this site's data in your browser",
    ),
)


def list_cookies(*, https: bool) -> tuple[StoredItem, ...]:
    """Every cookie that any of the services sets. A trial never runs over https."""
    trial = StoredItem(
        (TRIAL_COOKIE,),
        "Remembers that you picked a made-up person. It is set only in a trial of Lockgate.",
        "When you close your browser",
    )
    return (
        StoredItem(
            (access_cookie(https=https), session_cookie(https=https)),
            "Keep you signed in.",
            "When you sign out or close your browser",
        ),
        StoredItem(
            tuple(form_cookie(service, https=https) for service in SERVICES),
            "Check that a form came from you. They also carry the steps of signing in, your "
            "choice of view and messages such as “Saved” to the next page.",
            "When you close your browser",
        ),
        StoredItem(
            (device_cookie(https=https),),
            "Recognises your browser, so that somebody who guesses at your password cannot lock "
            "you out. It is not set if you come in by a link and a code.",
            f"After {DEVICE_LIFE.days} days",
        ),
        *(() if https else (trial,)),
    )


def add(pages: Blueprint, front: Front) -> None:
    """The three routes."""
    partnership = front.desk.partnership

    @pages.get("/privacy")
    @guarded(Action.PUBLIC)
    def privacy() -> str:
        own = partnership.statements.privacy
        return render_template("intake/privacy.html", partnership=partnership, own=own)

    @pages.get("/accessibility")
    @guarded(Action.PUBLIC)
    def accessibility() -> str:
        return render_template(
            "intake/accessibility.html",
            partnership=partnership,
            own=partnership.statements.accessibility,
            idle_minutes=int(IDLE.total_seconds()) // 60,
            longest_hours=int(LONGEST.total_seconds()) // 3600,
        )

    @pages.get("/cookies")
    @guarded(Action.PUBLIC)
    def cookies() -> str:
        return render_template(
            "intake/cookies.html",
            own=partnership.statements.cookies,
            cookies=list_cookies(https=front.people.https),
            local_storage=LOCAL_STORAGE,
        )

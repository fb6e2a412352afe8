"""The tabs that every page of a case shows to the case's staff, whichever service serves it."""

from dataclasses import dataclass

from flask import g, request

from shared.domain.access.policy import NOWHERE, Action, Target
from shared.web.access.guard import may

_TABS = (
    ("Tasks", "/cases/{}", Action.CASE_SEE),
    ("Documents", "/redaction/cases/{}/board", Action.CASE_SEE),
    ("Deadlines", "/cases/{}/clocks", Action.CASE_SEE),
    ("History", "/cases/{}/record", Action.CASE_SEE),
    ("People", "/cases/{}/people", Action.CASE_MANAGE),
    ("Correspondence", "/deliveries/cases/{}", Action.DECISION_SEE),
)


@dataclass(frozen=True, slots=True)
class Tab:
    """One tab, and whether it is the page that is open."""

    text: str
    href: str
    is_current: bool


def list_case_tabs() -> list[Tab]:
    """Return the tabs that the reader may open, of the case that the guard found for this page."""
    case = g.get("target", NOWHERE).case
    if not case or not may(Action.CASE_SEE, Target(case=case)):
        return []
    here = request.script_root + request.path
    return [
        Tab(text, address.format(case), is_current=address.format(case) == here)
        for text, address, action in _TABS
        if may(action, Target(case=case))
    ]

"""A national review and the Panel's people."""

from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import Seat
from services.intake.handlers.deadlines import NewFact, record_fact
from services.intake.review.handlers.decision import signing
from tests.builders.intake.room import LA, MANAGER
from tests.builders.intake.site import Site

PANEL, REVIEWER = "per-panel", "per-reviewer"
MEMBER = {
    "name": f"Name of {REVIEWER}",
    "expertise": "Neglect, 2015-2024",
    "effective_from": "2026-01-01",
}
DECIDED = {"criteria": ["recurrent-themes"], "theme": "Neglect", "reasons": "The gaps recur."}
TERMS = {
    "period_from": "2025-11-01", "period_to": "2026-11-01", "questions": "Why do gaps recur?",
    "methodology": "A systems review.", "proportionate": "Two areas.",
}  # fmt: skip


def with_the_panel(site: Site, partner: str = LA) -> str:
    """A case with a partner, whose pack was sent."""
    case = site.open_case()
    site.notify(case)
    with site.unit() as uow:
        signing.appoint(case, partner, Seat.LA, by=MANAGER, **site.ports(uow))
        record_fact(
            case, NewFact(FactKind.PANEL_SENT, site.clock.now()), by=MANAGER, **site.ports(uow)
        )
    return case


def made(browser, path: str, **body) -> dict:
    """What the API answers to something that it takes."""
    answer = browser.api("POST", path, json=body)
    assert answer.status_code == 201, answer.text
    return answer.json

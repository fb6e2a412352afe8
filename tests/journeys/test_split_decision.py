"""The care board wants a local review and the others do not; the Panel then advises one."""

from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from services.intake.domain.deadlines.facts import ClockFact, FactKind
from tests.builders.intake.case_start import Manager
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import ICB, LA, POLICE
from tests.builders.intake.site import Site
from tests.plain_words import said

pytestmark = pytest.mark.slow

DISSENT = "The missed appointments of Child A need an independent look."
AGAINST = {"outcome": "no-lcspr", "panel-concluded-met": "no"}


@pytest.fixture
def at(tmp_path, make_database) -> Iterator[Deciding]:
    """A case that was notified on 30 November, with its rapid review approved."""
    site = Site(tmp_path / "intake")
    made = Deciding(site, make_database)
    made.approved_review()
    yield made
    site.close()


def decide(at: Deciding, dissent: str = "", **changes: str) -> None:
    """A decision is written and signed by all."""
    assert at.send(**changes).status_code == 303
    for person, reason in ((LA, ""), (ICB, dissent), (POLICE, "")):
        assert at.sign(person, reason).status_code == 303


def receive(at: Deciding, pack: str) -> None:
    """The Panel's receipt arrives."""
    now = at.site.clock.now().isoformat()
    about = {"decision": at.decision.id, "pack": pack, "receipt": f"rcp-{pack}"}
    at.tell("panel.receipt-recorded", **about, received_at=now)


def test_split_decision(at):
    """The split leaves on day 15; a further decision under regulation 11(d) starts six months."""
    manager = Manager(at.site, at.case)
    at.site.clock.at = datetime(2026, 12, 21, 15, tzinfo=UTC)
    decide(at, DISSENT, **AGAINST)
    signed = at.for_the_pack()["signatures"]
    assert [(one["seat"], one["reason"]) for one in signed if one["dissents"]] == [("icb", DISSENT)]
    assert DISSENT in said(at.reads(POLICE))
    assert "1 of 3 partners dissents" in at.reads(POLICE)
    receive(at, "first")
    assert "done on time" in manager.clocks()["C5"]["headline"]
    assert manager.clocks().get("C10", {"due_on": None}).get("due_on") is None

    at.site.clock.at = datetime(2027, 1, 19, 10, tzinfo=UTC)
    assert "Write a further decision" in at.reads()
    decide(at, **{"panel-concluded-reason": "The Panel advises a local review."})
    receive(at, "second")
    assert len({one.body["decision"] for one in at.site.events("decision.completed")}) == 2
    clocks = manager.clocks()
    assert "done on time" in clocks["C5"]["headline"]
    assert clocks["C10"]["due_on"] == "2027-07-19"


def test_a_later_decision_drops_the_review_that_an_earlier_one_commissioned(at):
    """Only then: not before one was commissioned, and not twice."""
    for changes in (AGAINST, {}, AGAINST, AGAINST):
        decide(at, **changes)
    facts = at.site.find(ClockFact, case=at.case, order_by="recorded_at")
    kinds = [one.kind for one in facts if one.kind.startswith("lcspr")]
    assert kinds == [FactKind.LCSPR_DECIDED, FactKind.LCSPR_DROPPED]
    assert Manager(at.site, at.case).clocks().get("C10", {}).get("state") != "running"

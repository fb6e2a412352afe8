"""Aware on Friday 18 December 2026, notified on working day 5, sent on 19 January: on time."""

from datetime import UTC, date, datetime

import pytest

from services.intake.domain.decision.decisions import Seat, Signature
from services.intake.handlers import deadlines
from services.intake.review.handlers.decision import signing
from tests.builders.intake.case_start import Manager, boxes
from tests.builders.intake.decisions import Deciding
from tests.builders.intake.room import ICB, LA, MANAGER
from tests.builders.intake.site import Site

pytestmark = pytest.mark.slow

COVER = "per-cover"


def at_noon(year, month, day):
    """An instant of that day."""
    return datetime(year, month, day, 12, tzinfo=UTC)


class Christmas(Site):
    """A case whose notification waits for the last day."""

    def notify(self, case, reference="SIN-2026-77"):
        """By the page, on working day 5; the clock counted the bank holidays out."""
        manager = Manager(self, case)
        said = manager.reads("clocks")
        assert "Due Tuesday 29 December 2026 - 5 working days left" in said
        assert "Friday 25 December 2026 (Christmas Day) and Monday 28 December 2026" in said
        self.clock.at = at_noon(2026, 12, 29)
        manager.notifies(reference)


@pytest.fixture
def at(tmp_path, make_database):
    """Nine agencies, and the case as it stands on 29 December."""
    site = Christmas(tmp_path / "intake", agencies=9)
    site.clock.at = at_noon(2026, 12, 18)
    yield Deciding(site, make_database)
    site.close()


def test_christmas_clock(at):
    """One nil return, one late agency, and the police sign by a delegate on leave cover."""
    site, manager = at.site, Manager(at.site, at.case)
    assert manager.clocks()["C5"]["due_on"] == "2027-01-20"
    manager.sends("partners-told", {"way": "email"})
    nil, late, *others = site.ask(at.case, *site.agencies)
    site.clock.at = at_noon(2027, 1, 7)
    statement = {"systems": "Tenancy system", "confirmed": "yes"}
    assert site.officer(0).send(f"/requests/{nil}/nil-return", statement).status_code == 303
    for request, agency in zip(others, site.agencies[2:], strict=True):
        site.document(request, agency=agency)

    site.clock.at = at_noon(2027, 1, 14)
    deadlines.refresh_all(site.units, site.desk)
    row = manager.browser.api("GET", "/board").json[0]
    assert (row["answered"], row["requests"]) == (8, 9)
    assert [one["id"] for one in row["late"]] == [late]
    assert row["next"]["words"] == "Chase 1 overdue return"
    site.document(late, agency=site.agencies[1])
    request_page = manager.browser.get(f"/requests/{late}").text
    assert "Due Wednesday 13 January 2027 - done late" in request_page

    site.add_person(COVER)
    with site.unit() as uow:
        cover = {"delegate": True, "valid_until": date(2027, 1, 22)}
        signing.appoint(at.case, COVER, Seat.POLICE, by=MANAGER, **cover, **site.ports(uow))
    site.clock.at = at_noon(2027, 1, 19)
    at.approved_review()
    assert at.send().status_code == 303
    for person in (LA, ICB, COVER):
        assert at.sign(person).status_code == 303
    assert [one.person for one in site.find(Signature, as_delegate=True)] == [COVER]
    manager.sends("pack-sent", {"way": "email", **boxes("sent_at", site.clock.now())})

    clocks = manager.clocks()
    assert {code: clocks[code]["headline"] for code in ("C1", "C4", "C5", "C7")} == {
        "C1": "Due Tuesday 29 December 2026 - done on time",
        "C4": "Due Wednesday 30 December 2026 - done on time",
        "C5": "Due Wednesday 20 January 2027 - done on time",
        "C7": "Due Wednesday 20 January 2027 - done on time",
    }
    assert clocks["C2"]["headline"].endswith("done on time")

"""The partners give their views, the local authority decides, and a case can end."""

from datetime import timedelta

import pytest

from services.intake.domain.decision.decisions import Seat
from services.intake.handlers import deadlines
from services.intake.review.handlers.decision import signing
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes, summary, told
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START


@pytest.fixture
def manager(site):
    """The manager of a case with its three partners, aware since the start."""
    case = site.open_case(aware_at=START)
    site.appoint_all(case)
    return Manager(site, case)


def test_each_partner_gives_its_own_view_and_all_read_them(site, manager):
    """The police disagree; their dissent stays beside the decision, and so does a changed view."""
    path = f"/cases/{manager.case}"
    manager.sends("views-wanted", {"known": "A fall is claimed"})
    assert told(site, "view-wanted") == [{Role.SIGNATORY}]
    police = site.browser(POLICE, Role.SIGNATORY)
    assert "A fall is claimed" in police.get(f"{path}/threshold").text
    for view, reasons in (("unsure", "Too early"), ("not-met", "<i>An accident")):
        site.clock.move(minutes=1)
        answer = police.send(f"{path}/partner-view", {"view": view, "reasons": reasons})
        assert answer.headers["Location"] == f"{path}/threshold"
    noted = {"seat": "icb", "view": "met", "reasons": "Old fractures"}
    assert list(summary(manager.tries("partner-view", noted))) == ["given_by"]
    manager.sends("partner-view", noted | {"given_by": "Dr Rao by telephone"})
    assert told(site, "view-given") == [{Role.MANAGER}] * 2
    manager.sends("threshold", {**THRESHOLD, "partners_views": "", "met": "yes"})
    assert told(site, "threshold-decided") == [{LA, ICB, POLICE}]
    shown = police.get(f"{path}/threshold").text
    for words in (
        "&lt;i&gt;An accident",
        "Too early",
        f"Given by Name of {POLICE}",
        f"Noted for this partner by Name of {MANAGER}",
        "Dr Rao by telephone",
        "No view yet",
        "Met: recorded",
    ):
        assert words in shown
    assert "Record the decision" not in shown


def test_a_partner_speaks_for_its_own_seat_while_it_has_one(site, manager):
    """Naming another seat changes nothing; a delegate's last day counts."""
    site.add_person("per-cover")
    with site.unit() as uow:
        until = {"delegate": True, "valid_until": START.date(), **site.ports(uow)}
        signing.appoint(manager.case, "per-cover", Seat.POLICE, by=MANAGER, **until)
    api, path = site.browser("per-cover").api, f"/cases/{manager.case}/partner-view"
    view = {"seat": "la", "view": "met", "reasons": "As known"}
    assert api("POST", path, json=view).json["about"] == "police"
    site.clock.move(days=1)
    assert api("POST", path, json=view).json["code"] == "record-barred"


def test_of_the_partners_only_the_local_authority_decides(site, manager):
    """By page and by API; the others read the decision."""
    path = f"/cases/{manager.case}/threshold"
    police, authority = (site.browser(one, Role.SIGNATORY) for one in (POLICE, LA))
    assert police.send(path, {**THRESHOLD, "met": "no"}).status_code == 403
    assert police.api("POST", path, json={**THRESHOLD, "met": False}).status_code == 403
    assert authority.send(path, {**THRESHOLD, "met": "yes"}).status_code == 303
    assert [(one["met"], one["recorded_by"]) for one in police.api("GET", path).json] == [
        (True, LA)
    ]


@pytest.mark.parametrize("way", ["page", "api"])
def test_a_threshold_that_is_not_met_ends_the_clocks(site, manager, way):
    """Weeks later nothing is late and nobody is reminded; a later "met" counts from the start."""
    if way == "page":
        manager.sends("threshold", {**THRESHOLD, "met": "no"})
    else:
        sent = {**THRESHOLD, "met": False}
        manager.browser.api("POST", f"/cases/{manager.case}/threshold", json=sent)
    before = len(site.events("clock.changed"))
    site.clock.move(days=21)
    deadlines.refresh_all(site.units, site.desk)
    assert {one["state"] for one in manager.clocks().values()} == {"stopped", "not-started"}
    assert "stopped: threshold not met" in manager.clocks()["C1"]["headline"]
    assert "late" not in manager.browser.get("/cases").text.replace("template", "")
    assert not manager.browser.api("GET", "/board").json[0]["next"]["words"].startswith("Notify")
    assert len(site.events("clock.changed")) == before
    reopening = manager.tries("closing", {"state": "reopened", "reason": "News"})
    assert "record that the threshold is met" in summary(reopening)["state"]
    manager.sends("threshold", {**THRESHOLD, "met": "yes"})
    assert manager.clocks()["C1"]["state"] == "late"


def test_a_case_is_closed_with_a_reason_and_opened_again(site, manager):
    """Its clocks stop, and then run to their old dates."""
    running = manager.clocks()["C1"]
    assert list(summary(manager.tries("closing", {"state": "closed"}))) == ["reason"]
    closing = {"state": "closed", "reason": "Another area leads"}
    manager.sends("closing", closing)
    assert "stopped: case closed" in manager.clocks()["C1"]["headline"]
    assert summary(manager.tries("closing", closing)) == {"state": "This case is closed already"}
    manager.sends("closing", {"state": "reopened", "reason": "It happened here"})
    assert manager.clocks()["C1"] == running
    assert "Another area leads" in manager.reads("closing")


def test_recording_the_notification_tells_the_partners_once(site, manager):
    """That stops their clock; a corrected reference sends nothing."""
    assert manager.clocks()["C2"]["state"] == "running"
    manager.notifies()
    manager.notifies("SIN-2")
    assert told(site, "partners-told") == [{LA, ICB, POLICE}]
    assert "done on time" in manager.clocks()["C2"]["headline"]
    site.clock.move(days=21)
    manager.sends("partners-told", {"way": "email"})
    assert len(told(site, "partners-told")) == 2
    assert "done on time" in manager.clocks()["C2"]["headline"]


def test_the_partners_are_not_told_while_a_seat_is_empty(site):
    """Those who are there get the email; the manager does the rest when the others are named."""
    manager = Manager(site, site.open_case(aware_at=START))
    with site.unit() as uow:
        signing.appoint(manager.case, LA, Seat.LA, by=MANAGER, **site.ports(uow))
    manager.notifies()
    assert told(site, "partners-told") == [{LA}]
    assert manager.clocks()["C2"]["state"] == "running"
    refused = summary(manager.tries("partners-told", {"way": "email"}))
    assert "Integrated care board, Police" in refused["way"]
    site.appoint_all(manager.case)
    manager.sends("partners-told", {"way": "email"})
    assert manager.clocks()["C2"]["state"] == "stopped"


def test_partners_who_were_told_another_way_were_told_then(site):
    """The time given counts, not that of recording it, and no email goes."""
    manager = Manager(site, site.open_case(aware_at=START))
    site.clock.move(days=21)
    form = {"way": "otherwise"}
    assert list(summary(manager.tries("partners-told", form))) == ["told_at", "how"]
    form["how"] = "At the strategy meeting"
    early = form | boxes("told_at", START - timedelta(days=1))
    assert list(summary(manager.tries("partners-told", early))) == ["told_at"]
    manager.sends("partners-told", form | boxes("told_at", START + timedelta(days=1)))
    assert "done on time" in manager.clocks()["C2"]["headline"]
    assert not told(site, "partners-told")

"""Closing a duplicate ends no deadline, and loses neither a child nor a referral."""

from datetime import date

import pytest

from services.intake.handlers.case_records import Recording
from services.intake.review.handlers.case_details import load_case_details
from shared.domain.policy import Role
from tests.builders.intake.brought_in import FINISHED, Registers, bring_in, refer
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes, summary
from tests.builders.intake.room import LA, MANAGER


def take_on(site, **referred):
    """Return the manager at a referred case, of which the local authority is aware."""
    manager = Manager(site, refer(site, **referred))
    manager.sends("take-on", boxes("aware_at", manager.now) | {"register": "Child A"})
    return manager


def close_as_duplicate(duplicate, continuing):
    """Return the answer to closing one case as a duplicate of another."""
    return duplicate.tries("duplicate", {"of": continuing.case})


@pytest.mark.parametrize("why", ["below the threshold", "closed", "withdrawn", "no review"])
def test_a_duplicate_stays_open_while_the_other_case_would_not_notify(site, why):
    """The second referral meets the threshold."""
    first, second = take_on(site), take_on(site)
    if why == "below the threshold":
        first.sends("threshold", THRESHOLD | {"met": "no"})
    elif why == "closed":
        first.sends("closing", {"state": "closed", "reason": "Opened by mistake"})
    elif why == "withdrawn":
        first.notifies()
        first.sends("facts/sin-withdrawn", {"reason": "Not abuse", **boxes("happened", first.now)})
    else:
        first.sends("notification-kind", {"kind": "looked-after-death"})
    second.sends("threshold", THRESHOLD | {"met": "yes"})

    assert "deadline" in summary(close_as_duplicate(second, first))["of"]
    assert second.clocks()["C1"]["state"] == "running"


def test_a_duplicate_that_is_below_the_threshold_too_can_be_closed(site):
    """Its page still offers that."""
    first, second = take_on(site), take_on(site)
    for manager in (first, second):
        manager.sends("threshold", THRESHOLD | {"met": "no"})

    assert f"/cases/{second.case}/duplicate" in second.reads()
    assert close_as_duplicate(second, first).status_code == 303


def test_a_duplicate_stays_open_while_only_it_waits_for_an_agency(site):
    """Closing would end the deadline of that return."""
    first, second = take_on(site), take_on(site)
    site.ask(second.case, site.agencies[0])
    assert "agency" in summary(close_as_duplicate(second, first))["of"]

    site.ask(first.case, site.agencies[0])
    assert close_as_duplicate(second, first).status_code == 303


def test_a_brother_and_his_referral_go_to_the_case_that_continues(site, make_database):
    """Also through a second duplicate. The same child, written another way, is not added twice."""
    first = take_on(site, child_name="Tilly Doyle")
    second = take_on(site, child_name="DOYLE, Tilly", what="The second account.")
    third = take_on(site, child_name="Sam Doyle", child_born_on="2020-02-01", what="A bruised arm.")
    assert close_as_duplicate(third, second).status_code == 303
    assert close_as_duplicate(second, first).status_code == 303

    register = Registers(site, make_database).read(first.case)
    assert [(entry.label, *entry.names, entry.dob) for entry in register.entries] == [
        ("Child A", "Tilly Doyle", None),
        ("Child B", "Sam Doyle", date(2020, 2, 1)),
    ]
    with site.units() as uow:
        at = Recording(first.case, MANAGER, uow, site.desk)
        assert "Sam Doyle" in load_case_details(at.case, uow=uow, desk=at.desk).children_text
    for page in ("", "notification-pack"):
        assert f"/cases/{first.case}/duplicate-referral" in first.reads(page)
    site.appoint_all(first.case)
    page = site.browser(LA, Role.SIGNATORY).get(f"/cases/{first.case}/duplicate-referral").text
    assert "The second account." in page
    assert "A bruised arm." in page
    assert b"Doyle" not in site.database()
    assert len(site.officer().api("GET", "/referrals").json) == 3


def test_a_duty_that_was_done_before_the_incident_was_known_is_not_kept(site):
    """The rapid review of 2024 cannot have been about what the local authority learnt today."""
    earlier = bring_in(site.browser(MANAGER, Role.MANAGER), FINISHED).json["id"]
    second = take_on(site)

    assert "It is closed" in second.reads("duplicate")
    assert "before" in summary(second.tries("duplicate", {"of": earlier}))["of"]
    assert second.clocks()["C1"]["state"] == "running"


def test_a_late_referral_of_the_same_incident_can_be_closed(site):
    """Its incident lies before what the other case did."""
    earlier = bring_in(site.browser(MANAGER, Role.MANAGER), FINISHED).json["id"]
    second = take_on(site, happened_on="2024-10-02")
    assert second.tries("duplicate", {"of": earlier}).status_code == 303

"""A day is enough where the deadline is counted in days, and a telephoned referral is recorded."""

import pytest

from services.intake.domain.cases import Case
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import REFERRAL, Manager, boxes, summary
from tests.builders.intake.room import MANAGER, START
from tests.builders.intake.site import Site


@pytest.fixture
def site(tmp_path):
    """Intake's pages."""
    made = Site(tmp_path)
    yield made
    made.close()


def test_a_case_is_opened_and_notified_with_days_alone(site):
    """The deadlines are those of a case with times, and no page makes up a time."""
    sent = {"guidance": "WT2026", **boxes("aware", START.date())}
    assert site.browser(MANAGER, Role.MANAGER).send("/cases/new", sent).status_code == 303
    by_day = Manager(site, site.find(Case)[0].id)
    by_day.sends("facts/sin-sent", {"reference": "SIN-1", **boxes("happened", START.date())})
    by_time = Manager(site, site.open_case(aware_at=START))
    by_time.notifies()
    for code in ("C1", "C5"):
        assert by_day.clocks()[code]["due_on"] == by_time.clocks()[code]["due_on"] is not None
    for page in ("record", "notification-pack"):
        assert "12:00am" not in by_day.reads(page)
    assert "00:00" not in by_day.reads("facts/aware")


def test_news_on_the_day_of_the_notification_needs_its_time(site):
    """Counted from the start of that day, it would hide the duty to notify again."""
    manager = Manager(site, site.open_case(aware_at=START))
    site.clock.move(days=1)
    manager.notifies()
    refused = manager.tries("facts/aware", boxes("happened", manager.now.date()))
    assert "another step is recorded on the same day" in summary(refused)["happened-time"]
    manager.sends("facts/aware", boxes("happened", manager.now))
    assert manager.clocks()["C1"]["state"] == "running"


def test_the_manager_records_a_referral_that_came_by_telephone(site):
    """The case leads to the form, she need not know who agreed, and the notification takes it."""
    manager = Manager(site, site.open_case(aware_at=START))
    assert f'/cases/{manager.case}/referral">Record a referral' in manager.reads()
    answers = REFERRAL | {"agency": "The school", "agreed_by": "", "child_name": "Tilly Doyle"}
    manager.sends("referral", answers | boxes("aware_at", START.date()))
    assert "Read the referral" in manager.reads()
    assert "Tilly Doyle" in manager.reads("notification-pack")

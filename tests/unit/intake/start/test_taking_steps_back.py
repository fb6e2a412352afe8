"""A step that was recorded as done elsewhere can be taken back, whatever was recorded since."""

from datetime import UTC, date, datetime

import pytest

from services.intake.domain.deadlines.facts import ClockFact, FactKind, Timeline
from services.intake.handlers.deadlines import NewFact, record_fact
from services.intake.review.handlers.decision.decisions import find_correctable
from services.intake.review.handlers.holds import find_hold
from shared.domain.access.policy import Role
from tests.builders.intake.brought_in import NOTIFIED, REVIEWING, bring_in
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE

SENT = NOTIFIED | {"stage": "sent", "sent_on": "2024-11-25"}
REASON = "The draft was mistaken for the sent one"


def begin(site, values):
    """Return the manager at a case that was brought in, and has a step of its own since."""
    manager = Manager(site, bring_in(site.browser(MANAGER, Role.MANAGER), values).json["id"])
    manager.sends("threshold", THRESHOLD | {"met": "yes"})
    return manager


def correct(manager, values, **more):
    """Return the API's answer to these answers in place of the earlier ones."""
    manager.site.clock.move(minutes=1)
    sent = {name: value for name, value in (values | more).items() if name != "guidance"}
    return manager.browser.api("POST", f"/cases/{manager.case}/existing-case", json=sent)


def find_state(manager, code):
    """Return the state of a deadline and its last day."""
    clock = manager.clocks()[code]
    return clock["state"], clock.get("due_on")


def test_a_rapid_review_that_was_never_sent_is_due_from_the_true_date(site):
    """History leads to the form, and shows the reason. The next change needs its own."""
    manager = begin(site, SENT)
    assert f"/cases/{manager.case}/existing-case" in manager.reads("record")
    assert correct(manager, NOTIFIED).status_code == 422
    assert correct(manager, NOTIFIED, reason=REASON).status_code == 201

    assert find_state(manager, "C5") == ("late", "2024-11-27")
    assert REASON in manager.reads("record")
    assert f"{REASON}</textarea>" not in manager.reads("existing-case")


def test_the_first_decision_after_taking_back_is_no_correction_of_a_sent_pack(site):
    """The Panel has had nothing."""
    manager = begin(site, SENT)
    correct(manager, NOTIFIED, reason=REASON)
    site.appoint_all(manager.case)
    version = site.open_for_signature(manager.case)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)

    with site.units() as uow:
        assert find_correctable(manager.case, uow) is None


@pytest.mark.parametrize(
    ("before", "after", "code", "due_on"),
    [
        (NOTIFIED, {"stage": "not-notified", "notified_on": ""}, "C1", "2024-11-11"),
        (NOTIFIED, {"notified_on": "2024-11-08"}, "C5", "2024-11-29"),
        (REVIEWING, {"sent_on": ""}, "C5", "2024-11-27"),
        (REVIEWING | {"published_on": "2025-05-01"}, {"published_on": ""}, "C10", "2025-05-22"),
    ],
)
def test_each_deadline_runs_from_what_is_left(site, before, after, code, due_on):
    """A step is taken back, or gets its true date."""
    manager = begin(site, before)
    assert correct(manager, before | after, reason=REASON).status_code == 201
    assert find_state(manager, code) == ("late", due_on)


def test_a_correction_undoes_nothing_that_was_recorded_here(site):
    """A withdrawal stands, and a date that was since replaced here cannot be changed there."""
    manager = begin(site, NOTIFIED)
    manager.sends("facts/sin-withdrawn", {"reason": "Not abuse", **boxes("happened", manager.now)})
    known = boxes("happened", datetime(2024, 11, 1, 10, tzinfo=UTC))
    manager.sends("facts/aware", known | {"reason": "The log shows it"})

    assert correct(manager, NOTIFIED, notified_on="2024-11-07", reason=REASON).status_code == 201
    assert find_state(manager, "C5")[0] == "stopped"
    assert find_state(manager, "C1")[1] == "2024-11-08"
    assert correct(manager, NOTIFIED, aware_on="2024-11-05", reason=REASON).status_code == 422


def test_a_partners_confirmation_outlasts_the_correction_of_another_step(site):
    """It does not outlast a change to the day of the decision."""
    manager = begin(site, REVIEWING)
    site.appoint_all(manager.case)
    place = f"/cases/{manager.case}/earlier-decision"
    site.browser(LA, Role.SIGNATORY).send(place, {"decision": "2024-11-22"})

    for change, is_held in (
        ({"sent_on": "2024-11-26"}, False),
        ({"decided_on": "2024-11-21"}, True),
    ):
        assert correct(manager, REVIEWING | change, reason=REASON).status_code == 201
        with site.units() as uow:
            assert bool(find_hold(manager.case, "PUBLIC", uow)) == is_held


def test_an_earlier_date_for_a_decision_goes_with_the_decision(site):
    """Otherwise a review would be commissioned that no partner had signed or confirmed."""
    manager = begin(site, REVIEWING)
    earlier = boxes("decided_at", datetime(2024, 11, 20, 10, tzinfo=UTC))
    manager.sends("decided-earlier", earlier | {"reason": "The minutes show it"})

    assert correct(manager, SENT, reason=REASON).status_code == 201
    assert find_state(manager, "C10")[0] == "not-started"


def test_a_case_that_began_here_cannot_claim_steps_from_elsewhere(site):
    """That would end its deadlines on the manager's word."""
    manager = Manager(site, site.open_case())
    site.notify(manager.case)
    assert correct(manager, SENT, reason=REASON).status_code == 409


def test_a_planned_publication_is_held_once_its_decision_is_taken_back(site):
    """Taking the decision back is no way round the partner's confirmation."""
    manager = begin(site, REVIEWING)
    plan = NewFact(FactKind.PUBLICATION_PLANNED, manager.now, forecast_on=date(2027, 2, 1))
    with site.unit() as uow:
        record_fact(manager.case, plan, by=MANAGER, **site.ports(uow))

    assert correct(manager, SENT, reason=REASON).status_code == 201
    with site.units() as uow:
        assert "taken back" in find_hold(manager.case, "PUBLIC", uow)


def test_a_correction_that_an_earlier_release_stored_still_replaces_every_date():
    """It gave all the dates anew, under the id of its own record."""
    first, second = (datetime(2026, 1, day, tzinfo=UTC) for day in (5, 6))
    facts = [
        ClockFact("elsewhere.rec-a.00", "case-1", FactKind.AWARE, first, first, MANAGER),
        ClockFact("elsewhere.rec-a.01", "case-1", FactKind.SIN_SENT, first, first, MANAGER),
        ClockFact("elsewhere.rec-b.00", "case-1", FactKind.AWARE, first, second, MANAGER),
    ]
    assert Timeline.of(facts).holding == (facts[2],)

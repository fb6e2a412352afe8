"""Closing a duplicate ends no deadline, and loses neither a child nor a referral."""

from datetime import UTC, date, datetime

import pytest

from services.intake.domain.case_records import CaseRecord
from services.intake.handlers.case_records import Recording
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.case_details import load_case_details
from shared.domain.policy import Role
from tests.builders.intake.brought_in import FINISHED, Registers, bring_in, refer
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes, summary, told
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE


def take_on(site, **referred):
    """Return the manager at a referred case, of which the local authority is aware."""
    manager = Manager(site, refer(site, **referred))
    manager.sends("take-on", boxes("aware_at", manager.now) | {"register": "Child A"})
    return manager


def close_as_duplicate(duplicate, continuing):
    """Return the answer to closing one case as a duplicate of another."""
    return duplicate.tries("duplicate", {"of": continuing.case, "compared": continuing.case})


def reopen(manager):
    """Open a case again, and return the page that follows."""
    answer = manager.tries("closing", {"state": "reopened", "reason": "The wrong case"})
    return manager.browser.get(answer.location).text


def list_children(manager):
    """Return the names of the case's children."""
    with manager.site.units() as uow:
        details = load_case_details(manager.case, uow=uow, desk=manager.site.desk)
    return [child.name for child in details.children]


def list_handed_over(manager):
    """Return what a reopened duplicate left on the case, by the child's name or the date's words."""
    records = manager.browser.api("GET", f"/cases/{manager.case}/handed-over").json
    return {
        record["values"]["child_name"] or record["values"]["date"].partition(":")[0]: record["id"]
        for record in records
        if record["holds"]
    }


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


def test_older_harm_that_is_learnt_of_now_is_not_closed_into_an_old_case(site):
    """The harm lies before the other case's rapid review, which cannot have been about it."""
    earlier = Manager(site, bring_in(site.browser(MANAGER, Role.MANAGER), FINISHED).json["id"])
    second = take_on(site, happened_on="2024-10-02")
    second.sends("threshold", THRESHOLD | {"met": "yes"})

    assert "before" in summary(close_as_duplicate(second, earlier))["of"]
    assert second.clocks()["C1"]["state"] == "running"


def test_a_late_referral_of_what_was_known_at_the_time_can_be_closed(site):
    """The manager records the day on which the local authority first knew."""
    earlier = Manager(site, bring_in(site.browser(MANAGER, Role.MANAGER), FINISHED).json["id"])
    second = take_on(site, happened_on="2024-10-02")
    known = boxes("happened", datetime(2024, 11, 4, 10, tzinfo=UTC))
    second.sends("facts/aware", known | {"reason": "It was known then"})

    assert close_as_duplicate(second, earlier).status_code == 303


def test_the_children_of_both_cases_are_shown_before_one_is_closed(site):
    """Having compared it with one case does not close it into another."""
    first, other = take_on(site, child_name="Tilly Doyle"), take_on(site, child_name="Omar Aziz")
    second = take_on(site, child_name="Sam Reed", child_born_on="2020-02-01")

    for sent in ({"of": first.case}, {"of": first.case, "compared": other.case}):
        page = second.tries("duplicate", sent)
        assert page.status_code == 200
        for words in ("Tilly Doyle", "Sam Reed", "1 February 2020", "No child is in both"):
            assert words in page.text
        assert "Omar" not in page.text
    assert second.clocks()["C1"]["state"] == "running"


def test_a_case_that_she_cannot_open_is_neither_shown_nor_closed_into(site):
    """Its referral waits for a manager."""
    unopened, second = refer(site, child_name="Omar Aziz"), take_on(site)

    page = second.tries("duplicate", {"of": unopened})
    assert (page.status_code, "Omar" in page.text) == (422, False)
    place = f"/cases/{second.case}/duplicate"
    assert second.browser.api("POST", place, json={"of": unopened}).status_code == 422


def test_reopening_removes_the_referral_and_says_who_may_have_read_it(site):
    """A partner who has left since counts, and one who left before does not."""
    first = take_on(site, child_name="Tilly Doyle")
    second = take_on(site, child_name="Sam Reed", what="A private account.")
    site.appoint_all(first.case)

    def remove(person):
        (held,) = site.find(CaseMembership, case=first.case, person=person)
        first.browser.send(f"/cases/{first.case}/people/{held.id}/revoke", {}, of="/cases/new")

    remove(ICB)
    sent = {"of": first.case}
    site.clock.move(minutes=1)
    assert (
        second.browser.api("POST", f"/cases/{second.case}/duplicate", json=sent).status_code == 201
    )
    site.clock.move(minutes=1)
    remove(POLICE)
    page = reopen(second)

    partner = site.browser(LA, Role.SIGNATORY)
    assert "A private account." not in partner.get(f"/cases/{first.case}/duplicate-referral").text
    assert site.find(CaseRecord, case=first.case, record_kind="duplicate-referral") == []
    assert [f"Name of {person}" in page for person in (LA, POLICE, ICB)] == [True, True, False]
    assert partner.get(f"/cases/{first.case}/handed-over").status_code == 404
    assert "A private account." in second.reads("referral")


@pytest.mark.parametrize(("reopened", "left"), [(1, []), (2, ["The second account."])])
def test_reopening_follows_a_referral_through_a_second_duplicate(site, reopened, left):
    """The third case was closed into the second, and the second into the first."""
    cases = [take_on(site, what=f"The {place} account.") for place in ("first", "second", "third")]
    close_as_duplicate(cases[2], cases[1])
    close_as_duplicate(cases[1], cases[0])
    reopen(cases[reopened])

    kept = cases[0].browser.api("GET", f"/cases/{cases[0].case}/duplicate-referral").json
    assert [record["values"]["what"] for record in kept] == left


@pytest.mark.parametrize("belongs", ["yes", "no"])
def test_a_child_and_dates_stay_until_the_other_manager_answers(site, make_database, belongs):
    """If they do not belong, the case's own date counts again and it has still to notify."""
    second = take_on(site, child_name="Sam Reed")
    second.notifies()
    site.clock.move(days=2)
    first = take_on(site, child_name="Tilly Doyle")
    own = first.clocks()["C1"]
    close_as_duplicate(second, first)
    handed = first.clocks()["C1"]
    reopen(second)

    assert handed["due_on"] < own["due_on"]
    assert (first.clocks()["C1"], list_children(first)) == (handed, ["Tilly Doyle", "Sam Reed"])
    assert "may be a duplicate" not in second.reads()
    assert told(site, "duplicate-reopened") == [{Role.MANAGER}]
    question = f"/cases/{first.case}/handed-over"
    assert question in first.reads()
    assert question in first.browser.get("/today").text
    left = list_handed_over(first)
    assert set(left) == {"Sam Reed", "Became aware", "Notification sent"}

    for record in left.values():
        first.sends("handed-over-answer", {"to": record, "belongs": belongs})
    assert first.clocks()["C1"] == (handed if belongs == "yes" else own)
    assert ("Sam Reed" in list_children(first)) == (belongs == "yes")
    assert question not in first.reads() + first.browser.get("/today").text
    register = Registers(site, make_database).read(first.case)
    assert [entry.names for entry in register.entries] == [("Tilly Doyle",), ("Sam Reed",)]


def test_nothing_is_asked_about_the_cases_own_child_or_after_closing_again(site):
    """Opening the duplicate a second time asks once more."""
    first, twin = take_on(site, child_name="Tilly Doyle"), take_on(site, child_name="Tilly Doyle")
    second = take_on(site, child_name="Sam Doyle")
    for duplicate in (twin, second):
        close_as_duplicate(duplicate, first)
        reopen(duplicate)
    assert list(list_handed_over(first)) == ["Sam Doyle"]

    close_as_duplicate(second, first)
    assert list_handed_over(first) == {}
    reopen(second)
    assert list(list_handed_over(first)) == ["Sam Doyle"]

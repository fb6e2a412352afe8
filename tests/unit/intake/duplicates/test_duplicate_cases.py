"""Closing a duplicate ends no deadline, and loses neither a child nor a referral."""

from datetime import UTC, date, datetime, timedelta

import pytest

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.requests.asking import AgencyRequest
from services.intake.handlers.case_records import Recording
from services.intake.handlers.doubted_children import follow_handed_children
from services.intake.handlers.register_people import on_people_listed
from services.intake.handlers.requests.details import open_identity_sheet
from services.intake.people.records import CaseMembership
from services.intake.review.handlers.rapid_review.starting_text import suggest_sections
from services.intake.review.handlers.start.case_details import load_case_details
from shared.domain.access.policy import Role
from tests.builders.intake.agency_requests import seal_register
from tests.builders.intake.brought_in import (
    FINISHED,
    NOTIFIED,
    REVIEWING,
    Registers,
    bring_in,
    refer,
)
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes, summary, told
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE
from tests.builders.journeys.own_documents import text_of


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
    """Until they are said to belong, the case has still to notify; if not, by its own date."""
    second = take_on(site, child_name="Sam Reed")
    site.clock.move(days=2)
    second.notifies()
    first = take_on(site, child_name="Tilly Doyle")
    own = first.clocks()["C1"]
    close_as_duplicate(second, first)
    handed = first.clocks()["C1"]
    reopen(second)

    assert handed["due_on"] < own["due_on"]
    unanswered = first.clocks()["C1"]
    assert (unanswered["due_on"], list_children(first)) == (handed["due_on"], ["Tilly Doyle"])
    assert handed["state"] == "stopped" != unanswered["state"]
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


@pytest.mark.parametrize("belongs", ["yes", "no"])
@pytest.mark.parametrize("notifies", ["never", "before", "meanwhile"])
def test_a_doubted_notification_still_starts_the_rapid_review(site, notifies, belongs):
    """Only the case's own notification meets its duty, and only a "no" gives it more time."""
    first, second = take_on(site), take_on(site)
    second.notifies()
    site.clock.move(days=7)
    if notifies == "before":
        first.notifies("SIN-2")
    close_as_duplicate(second, first)
    handed = first.clocks()["C5"]
    site.clock.move(minutes=1)
    reopen(second)
    if notifies == "meanwhile":
        first.notifies("SIN-2")

    assert first.clocks()["C5"] == handed
    assert (first.clocks()["C1"]["state"] == "stopped") == (notifies != "never")
    told_before = len(site.events("clock.changed"))
    question = list_handed_over(first)["Notification sent"]
    first.sends("handed-over-answer", {"to": question, "belongs": belongs})
    assert (first.clocks()["C5"].get("due_on") == handed["due_on"]) == (belongs == "yes")
    if belongs == "yes":
        changed = {event.body["code"] for event in site.events("clock.changed")[told_before:]}
        assert changed == ({"C1"} if notifies == "never" else set())
        first.sends("handed-over-answer", {"to": question, "belongs": "no"})
        assert first.clocks()["C5"].get("due_on") != handed["due_on"]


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


@pytest.mark.parametrize("stage", [NOTIFIED, REVIEWING])
def test_an_old_case_is_not_closed_into_a_new_disclosure(site, stage):
    """Both directions are refused, and neither refusal recommends the other."""
    old = Manager(site, bring_in(site.browser(MANAGER, Role.MANAGER), stage).json["id"])
    new = take_on(site)

    for duplicate, continuing in ((old, new), (new, old)):
        answer = close_as_duplicate(duplicate, continuing)
        assert answer.status_code == 422
        assert "Keep both" in summary(answer)["of"]
    assert new.clocks()["C1"]["state"] == "running"


def take_on_aware(site, days_ago, child_name):
    """Return the manager at a case of which the local authority became aware some days ago."""
    manager = take_on(site, child_name=child_name)
    known = boxes("happened", manager.now - timedelta(days=days_ago))
    manager.sends("facts/aware", known | {"reason": "It was known then"})
    return manager


def disown(manager, subject):
    """Answer that a child or a date does not belong to the case."""
    manager.sends("handed-over-answer", {"to": list_handed_over(manager)[subject], "belongs": "no"})


@pytest.mark.parametrize("is_chain", [False, True])
def test_a_true_duplicates_date_counts_once_a_wrong_ones_is_taken_back(site, is_chain):
    """If the true duplicate is opened again too, its date is asked about in turn."""
    wrong, true = take_on_aware(site, 12, "Sam Reed"), take_on_aware(site, 6, "Tilly Doyle")
    kept = take_on(site, child_name="Tilly Doyle")
    own_due, true_due = (case.clocks()["C1"]["due_on"] for case in (kept, true))
    assert close_as_duplicate(wrong, true if is_chain else kept).status_code == 303
    assert close_as_duplicate(true, kept).status_code == 303
    reopen(wrong)
    disown(kept, "Became aware")
    assert kept.clocks()["C1"]["due_on"] == true_due

    reopen(true)
    disown(kept, "Became aware")
    assert kept.clocks()["C1"]["due_on"] == own_due


def close_into_unregistered_case(site, make_database):
    """Return a case whose register has only another family's child, and that child's case."""
    kept = Manager(site, refer(site, child_name="Tilly Doyle", happened_on="2026-11-20"))
    kept.sends("take-on", boxes("aware_at", kept.now))
    wrong = take_on(
        site, child_name="Sam Reed", child_born_on="2020-02-01", child_address="9 Quince Row"
    )
    assert close_as_duplicate(wrong, kept).status_code == 303
    Registers(site, make_database).read(kept.case)
    return kept, wrong


@pytest.mark.parametrize("belongs", ["", "no", "yes"])
def test_a_handed_over_child_is_offered_only_once_she_belongs(site, make_database, belongs):
    """Until then no form offers her, no request takes her and no section starts with her."""
    kept, wrong = close_into_unregistered_case(site, make_database)
    reopen(wrong)
    if belongs:
        question = list_handed_over(kept)["Sam Reed"]
        kept.sends("handed-over-answer", {"to": question, "belongs": belongs})

    is_offered = belongs == "yes"
    assert ("Sam Reed" in kept.reads("requests/new")) == is_offered
    for page in ("people/family", "subject-access-request"):
        assert ("Child B" in kept.reads(page)) == is_offered
    with site.units() as uow:
        sections = suggest_sections(Recording(kept.case, MANAGER, uow, site.desk))
    assert ("Child B" in " ".join(sections.values())) == is_offered
    sent = {
        "agencies": site.agencies[0],
        "asked": "Your records",
        "return_types": "records",
        "people": "Child B",
        "contact": "The manager",
    }
    assert kept.tries("requests/new", sent).status_code == (303 if is_offered else 422)


@pytest.mark.parametrize("is_changed_first", [False, True])
def test_a_doubted_child_stays_doubted_when_her_entry_changes(
    site, make_database, is_changed_first
):
    """Her name changes in one save and her label in the next, before or after the reopening."""
    kept, wrong = close_into_unregistered_case(site, make_database)
    if not is_changed_first:
        reopen(wrong)
    for version, label in enumerate(("Child B", "Child C"), 10):
        with site.unit() as uow, follow_handed_children(kept.case, uow, site.desk):
            entry = {"label": label, "role": "child", "names": ["Samuel Read"]}
            on_people_listed(seal_register(site, kept.case, version, entry), uow)
    if is_changed_first:
        reopen(wrong)
    assert site.find_returns(kept.case).doubted_labels == ("Child C",)

    question = list_handed_over(kept)["Sam Reed"]
    kept.sends("handed-over-answer", {"to": question, "belongs": "yes"})
    assert site.find_returns(kept.case).doubted_labels == ()


def test_an_agency_is_no_longer_told_of_a_child_whose_case_was_reopened(site, make_database):
    """The request was made while the duplicate stood."""
    kept, wrong = close_into_unregistered_case(site, make_database)
    sent = {"agencies": site.agencies[0], "asked": "Your records", "return_types": "records"}
    kept.sends("requests/new", sent | {"people": "Child B", "contact": "The manager"})
    reopen(wrong)

    (request,) = site.find(AgencyRequest, case=kept.case)
    with site.units() as uow:
        sheet = open_identity_sheet(request, by=MANAGER, uow=uow, desk=site.desk)
    assert (sheet.people, sheet.gone) == ((), ("Child B",))


def test_a_handed_over_child_does_not_complete_the_register(site, make_database):
    """The task is as open as it was before, whether or not the duplicate stands."""

    def read_task(manager):
        tasks = manager.reads().split("govuk-task-list__item")
        return next(task for task in tasks if f"/cases/{manager.case}/register" in task)

    kept, wrong = close_into_unregistered_case(site, make_database)
    assert "Completed" not in read_task(kept)
    reopen(wrong)
    assert "Completed" not in read_task(kept)


def test_a_disowned_child_is_named_on_no_page_and_in_no_download(site, make_database):
    """An earlier question about her counts too, and a mistaken answer can be corrected."""
    kept, wrong = close_into_unregistered_case(site, make_database)
    reopen(wrong)
    close_as_duplicate(wrong, kept)
    reopen(wrong)
    question = list_handed_over(kept)["Sam Reed"]
    disown(kept, "Sam Reed")

    shown = [
        text_of(kept.browser.get(f"/cases/{kept.case}/whole-record.pdf").data),
        kept.browser.api("GET", f"/cases/{kept.case}/handed-over").text,
        kept.reads("handed-over"),
        kept.reads("timeline"),
    ]
    for words in ("Sam Reed", "Quince", "February 2020", "2020-02-01"):
        assert words not in " ".join(shown)
    kept.sends("handed-over-answer", {"to": question, "belongs": "yes"})
    assert "Sam Reed" in list_children(kept)


def test_a_case_with_an_unanswered_child_is_not_closed_into_a_third(site, make_database):
    """The third case would either lose her or take her for its own."""
    kept, wrong = close_into_unregistered_case(site, make_database)
    reopen(wrong)
    third = take_on(site, child_name="Tilly Doyle")

    assert "belongs" in summary(close_as_duplicate(kept, third))["of"]
    disown(kept, "Sam Reed")
    assert close_as_duplicate(kept, third).status_code == 303
    assert list_children(third) == ["Tilly Doyle"]

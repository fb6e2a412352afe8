"""Facts have their own dates and can be changed; clocks, tasks and the calendar follow."""

import re
from datetime import date, timedelta

import lxml.html
import pytest

from services.intake.domain.deadlines import due_dates
from services.intake.domain.deadlines.clocks import ClockCode, view
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.deadlines.timings import CaseClock, Result
from services.intake.people.handlers import directory
from shared.domain.access.policy import Role
from shared.domain.document_names import REPORT
from tests.builders.intake.case_start import THRESHOLD, Manager, boxes, summary
from tests.builders.intake.clocks import ENGLAND
from tests.builders.intake.publications import BLOG, BY_EMAIL, Publishing
from tests.builders.intake.reviews import APPOINTMENT
from tests.builders.intake.room import LA, MANAGER, START

RECORD = "record"
"""The page of a case that lists its facts."""
DAYS = [date(2025, 1, 1) + timedelta(days=n) for n in range(3 * 365)]
CHECK = {"on_time": "yes", "quality": "yes"}
PLAN = {"outcome": "report", "planned_on": "2027-04-07"}


@pytest.fixture
def review(tmp_path):
    """A review commissioned at the start, on 10 December."""
    made = Publishing(tmp_path)
    made.on(2026, 12, 10)
    return made


def read_form(manager, page):
    """What a page's form would send untouched."""
    answer = manager.browser.get(f"/cases/{manager.case}/{page}")
    if answer.status_code == 303:  # the form is part of another page
        whole = lxml.html.fromstring(manager.browser.get(answer.location).text)
        (form,) = whole.get_element_by_id(answer.location.partition("#")[2]).xpath(".//form")
    else:
        (form,) = lxml.html.fromstring(manager.reads(page)).xpath("//main//form")
    return {name: value for name, value in form.form_values() if name != "csrf_token"}


def change(manager, fact, typed):
    """Follow the fact's one Change link, type over its form, and send it."""
    (link,) = lxml.html.fromstring(manager.reads(RECORD)).xpath(f'//a[.="Change: {fact}"]/@href')
    page = link.split("/", 3)[3].partition("#")[0]
    return manager.tries(page, read_form(manager, page) | typed)


def list_days(manager, fact):
    """The days on which the timeline has this fact."""
    events = manager.browser.api("GET", f"/cases/{manager.case}/timeline").json["events"]
    return [one["on"] for one in events if one["name"] == fact]


def read_status(review, title):
    """Where a task of the review stands."""
    page = lxml.html.fromstring(Manager(review, review.case).reads("review"))
    return page.xpath(f'normalize-space(//li[.//a[normalize-space()="{title}"]]/div[last()])')


def reconcile(review):
    """The state of C11 once the timers have run."""
    review.clock.move(seconds=1)
    for tick in review.service.ticks:
        if "copies" in tick.name:
            tick.run()
    return review.clock_of("C11")["state"]


def test_c11_and_the_first_lawful_day_agree_for_every_day_of_three_years():
    """A day is lawful once the copies are in time for it and the seventh working day has come."""
    for sent in DAYS:
        first, worked = due_dates.earliest_publication(sent, ENGLAND), 0
        for planned in (sent + timedelta(days=n) for n in range(20)):
            in_time = sent <= due_dates.copies(planned, ENGLAND).due_on
            assert in_time == (worked >= 7), (sent, planned)
            worked += ENGLAND.is_working(planned)
            has_seventh_come = worked - ENGLAND.is_working(sent) >= 7
            assert (planned >= first) == (in_time and has_seventh_come), (sent, planned)


def test_a_stage_is_late_exactly_when_it_took_more_days_than_allowed():
    """Also when it ended at a weekend or on a bank holiday."""
    for start in DAYS[700:740]:
        due = due_dates.requests(start, ENGLAND)
        for end in (start + timedelta(days=n) for n in range(8)):
            clock = view(ClockCode.C4, due, end, ENGLAND, stopped_on=end)
            timing = CaseClock("key", "case", clock, start, due.due_on).timing(end, ENGLAND)
            assert (timing.result is Result.LATE) == (timing.taken > timing.allowed)


def test_the_threshold_decision_has_its_own_date_which_can_be_changed(site):
    """Today is offered; an impossible day loses nothing typed; the earlier day stays in sight."""
    site.clock.move(days=3)
    manager = Manager(site, site.open_case())
    aware = START.replace(hour=16)
    manager.sends("facts/aware", {**boxes("happened", aware), "reason": "Told late"})
    form = read_form(manager, "threshold") | THRESHOLD | {"met": "no"}
    assert form.items() >= boxes("decided_on", date(2026, 12, 3)).items()
    for day in (date(2026, 11, 29), date(2026, 12, 4)):
        answer = manager.tries("threshold", form | boxes("decided_on", day))
        assert list(summary(answer)) == ["decided_on"]
        assert "As known today" in answer.text
    manager.sends("threshold", form | boxes("decided_on", date(2026, 12, 1)))
    change(manager, "Threshold not met", boxes("decided_on", aware.date()))
    assert list_days(manager, "Threshold not met") == ["2026-11-30"]
    assert manager.clocks()["C1"]["state"] == "stopped"
    assert re.search(r"1 December 2026\s*<strong[^>]*>Replaced", manager.reads(RECORD))


@pytest.mark.parametrize(
    ("page", "values", "field", "fact"),
    [
        ("reviewer-appointed", APPOINTMENT, "appointed_on", "Reviewer appointed"),
        ("review-check", CHECK, "checked_on", "Progress and quality checked"),
        ("closing", {"state": "closed", "reason": "Done"}, "decided_on", "Case closed"),
    ],
)
def test_a_changed_record_moves_its_fact(review, page, values, field, fact):
    """It moves either way, within what is possible, and nobody is told twice."""
    manager = Manager(review, review.case)
    manager.sends(page, read_form(manager, page) | values)
    assert review.reads(page)[0]["values"][field] == "2026-12-10"
    review.on(2026, 12, 14)
    notices = len(review.events("case.notice"))
    for day in (date(2026, 12, 2), date(2026, 12, 8)):
        change(manager, fact, boxes(field, day))
        assert list_days(manager, fact) == [str(day)]
    for day in (date(2026, 11, 1), date(2026, 12, 11)):
        assert list(summary(change(manager, fact, boxes(field, day)))) == [field]
    assert len(review.events("case.notice")) == notices
    seen = review.browser(LA).get(f"/cases/{review.case}/{RECORD}".rstrip("/")).text
    assert (seen.count(">Replaced<"), "?change=" in seen) == (2, False)


def test_changing_an_appointment_gives_no_access_back(review):
    """Access that was ended under People returns only by a new appointment."""
    made = review.adds("reviewer-appointed", APPOINTMENT)
    with review.unit() as uow:
        (held,) = directory.members_of(review.case, uow=uow, role=Role.REVIEWER.value)
        directory.revoke(held.id, uow=uow, vault=review.desk.vault, clock=review.clock, by=MANAGER)
    assert "no access" in review.refused("reviewer-appointed", APPOINTMENT | {"replaces": made})


def test_other_services_hear_of_a_reviewer_only_while_she_is_appointed(review):
    """Redaction offers names for nobody else."""
    assert review.find_returns(review.case).reviewers == {}
    review.adds("reviewer-appointed", APPOINTMENT)
    assert list(review.find_returns(review.case).reviewers) == [APPOINTMENT["person"]]
    removal = {"person": APPOINTMENT["person"], "why": "conflict", "reason": "A past post."}
    review.adds("reviewer-removed", removal)
    assert review.find_returns(review.case).reviewers == {}


def test_the_panels_clock_follows_a_corrected_answer(review):
    """The mistaken, earlier day stops nothing."""
    review.fact(FactKind.PANEL_SENT)
    review.on(2026, 12, 18)
    query = {"words": "Why?", "letter": review.hand_in("panel-letter")}
    first = review.adds("panel-query", query | {"answered_on": "2026-12-11"})
    review.adds("panel-query", query | {"answered_on": "2026-12-17", "replaces": first})
    assert "Stopped on Thursday 17 December" in str(review.clock_of("C8"))


def test_a_withdrawal_is_changed_without_typing_its_reason_again(review):
    """The form begins with what is on record."""
    review.fact(FactKind.SIN_WITHDRAWN)
    manager = Manager(review, review.case)
    change(manager, "Notification withdrawn", {"happened-day": "8", "happened-time": "2pm"})
    assert list_days(manager, "Notification withdrawn") == ["2026-12-08"]


def test_c11_runs_until_the_version_to_publish_has_been_copied(review):
    """Another plan or a new version reopens it; going back, or new copies, stop it."""
    review.copied()
    assert reconcile(review) == "stopped"
    review.adds("publication-plan", PLAN | {"outcome": "learning"})
    assert reconcile(review) == "due-today"
    review.adds("publication-plan", PLAN)
    assert reconcile(review) == "stopped"
    assert read_status(review, "Plan the publication") == "Completed"
    review.on(2027, 3, 30)
    revised = review.hand_in()
    assert reconcile(review) == "late"
    assert read_status(review, "Plan the publication") == "Needs attention"
    review.prove(revised, b"%PDF revised")
    review.adds("publication-copies", BY_EMAIL)
    review.deliver()
    facts = review.reads("facts")
    assert (reconcile(review), review.reads("facts")) == ("stopped", facts)


def test_c11_runs_again_once_a_revised_version_is_planned_after_a_takedown(review):
    """Until then, the copies before the first publication stay done."""
    review.published()
    review.adds("takedown", BLOG)
    review.hand_in()
    assert reconcile(review) == "stopped"
    review.adds("publication-plan", PLAN | {"planned_on": "2027-05-20"})
    assert (reconcile(review), review.due("C11")) == ("running", "2027-05-11")


def test_the_typed_day_of_the_copies_can_be_changed(review):
    """The first lawful day follows."""
    review.adds("publication-plan", PLAN)
    review.on(2026, 12, 1)
    review.prove(review.hand_in())
    review.on(2026, 12, 10)
    review.adds("publication-copies", {"way": "outside", "sent_on": "2026-12-01"})
    change(Manager(review, review.case), "Copies sent before publication", {"sent_on-day": "8"})
    assert review.reads("publishing")["first_lawful_on"] == "2026-12-17"


def test_the_reviews_tasks_say_what_is_true(review):
    """Nothing is completed while work remains, or to do while its form would refuse."""
    review.adds("review-check", CHECK)
    assert read_status(review, "Check progress and quality") == "Completed"
    review.on(2027, 3, 1)
    assert read_status(review, "Check progress and quality") == "Needs attention"
    review.hand_in(REPORT, "draft")
    assert read_status(review, "Upload a draft") == "In progress"
    review.adds("publication-plan", {"outcome": "not-published"})
    reasons = "Send the reasons for not publishing the report"
    assert read_status(review, reasons) == "Not yet started"
    review.prove(review.hand_in("reasons-not-published"), audience="PANEL")
    review.adds("reasons-sent", {"why": "other"})
    assert read_status(review, reasons) == "In progress"
    review.fact(FactKind.LCSPR_DROPPED)
    assert read_status(review, "Appoint a reviewer") == "Not yet started"


def test_a_later_calendar_file_updates_and_cancels_its_entries(review):
    """A moved recommendation keeps its UID, with a higher SEQUENCE; no deadlines give a page."""

    def read_entry(day):
        entries = review.manager.get("/deadlines.ics").text.split("BEGIN:VEVENT")
        assert "METHOD:PUBLISH" in entries[0]
        (entry,) = (one for one in entries if f"DTSTART;VALUE=DATE:{day}" in one)
        return dict(line.split(":", 1) for line in entry.strip().splitlines())

    values = dict.fromkeys(("what", "for_children", "measure"), "Training") | {"owner": MANAGER}
    made = review.adds("recommendation", values | {"due": "2027-09-01"})
    first = read_entry("20270901")
    made = review.adds("recommendation", values | {"due": "2027-10-01", "replaces": made})
    moved = read_entry("20271001")
    assert (moved["UID"], moved["STATUS"]) == (first["UID"], "CONFIRMED")
    assert int(first["SEQUENCE"]) < int(moved["SEQUENCE"]) < 2**31
    review.adds("recommendation-progress", {"to": made, "state": "dropped", "evidence": "Merged"})
    assert read_entry("20271001").items() >= {"UID": first["UID"], "STATUS": "CANCELLED"}.items()
    assert "You have no deadlines" in review.officer().get("/deadlines.ics").text

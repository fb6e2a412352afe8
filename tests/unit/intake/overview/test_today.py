"""Today, working titles, search, and what the case page says of each task."""

import re
from datetime import timedelta
from html import unescape

import pytest
import sqlalchemy as sa

from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import Outcome
from services.intake.domain.documents.accepted import DocumentProgress, WorkStage
from services.intake.handlers.documents import listing
from services.intake.review.handlers import projections
from shared.adapters.database.unit_of_work import SqlUnitOfWork
from shared.domain.access.policy import Role
from tests.builders.intake.case_start import REFERRAL, referred
from tests.builders.intake.events import event
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START
from tests.builders.intake.site import Site
from tests.builders.intake.tasks import happen, list_duties, record, select

TITLE = "Baby O'Quill <b>head</b> injury"
TODAY = START.date().isoformat()


@pytest.fixture
def site(tmp_path):
    """Intake's pages."""
    made = Site(tmp_path)
    yield made
    made.close()


@pytest.fixture
def manager(site):
    """The manager's browser."""
    return site.browser(MANAGER, Role.MANAGER)


def list_numbers(answer):
    """The numbers of the cases in a table, in its order."""
    return [int(re.search(r"2026-(\d+)", one)[1]) for one in select(answer, "//tbody//th")]


def grant(site, case, role, audience=""):
    """The browser of a new person with this role on the case."""
    person = f"per-{role}"
    site.add_person(person)
    with site.unit() as uow:
        site.desk.staff.grant(case, person, role, audience, by=MANAGER, uow=uow)
    return site.browser(person)


def test_the_manager_lands_on_her_cases_most_urgent_first(site, manager):
    """A new referral, then five days, then fifteen; a closed case is not there."""
    site.notify(site.open_case(aware_at=START))
    record(site, site.open_case(aware_at=START), "working-title", title=TITLE)
    happen(site, site.open_case(aware_at=START), FactKind.CASE_CLOSED)
    site.officer().api("POST", "/referrals", json=REFERRAL)
    assert manager.get("/").location == "/today"
    assert list_numbers(manager.get("/today")) == [4, 2, 1]
    assert list_duties(manager)[0] == "Read the referral"
    for show, numbers in (
        ("unmanaged", [4]),
        ("closed", [3]),
        ("mine", [1, 2, 3]),
        ("open", [1, 2, 4]),
    ):
        assert sorted(list_numbers(manager.get(f"/cases?show={show}"))) == numbers
    assert {2, 3}.intersection(list_numbers(manager.get("/cases?show=due"))) == {2}


def test_a_partner_sees_that_a_view_is_wanted_until_their_seat_gives_it(site):
    """The other partners still see it."""
    case = site.open_case(aware_at=START)
    site.appoint_all(case)
    partner = site.browser(POLICE)
    assert list_duties(partner) == []
    record(site, case, "views-wanted", known="A fall is claimed.")
    assert list_duties(partner) == ["Give your view on the threshold"]
    partner.send(f"/cases/{case}/partner-view", {"view": "met", "reasons": "Old fractures."})
    assert list_duties(partner) == []
    assert list_duties(site.browser(ICB)) == ["Give your view on the threshold"]


def test_each_role_finds_its_own_work_up_to_the_local_review(site, manager):
    """What is done leaves the page."""
    case = site.open_case(aware_at=START)
    site.notify(case)
    site.appoint_all(case)
    request = site.ask(case)[0]
    assert list_duties(site.officer()) == ["Answer the request for records"]
    assert list_duties(site.officer(1)) == []
    document = site.document(request).id
    assert list_duties(site.officer()) == []
    with site.unit() as uow:
        uow.save(DocumentProgress(document, case, WorkStage.SUBMITTED, START))
    assert list_duties(grant(site, case, Role.REDACTION_APPROVER)) == [
        "Approve redacted documents (1)"
    ]
    version = site.open_for_signature(case, outcome=Outcome.COMMISSION)
    for person in (LA, ICB, POLICE):
        assert list_duties(site.browser(person)) == ["Read and sign the decision"]
        site.sign(version, person)
        assert "Read and sign the decision" not in list_duties(site.browser(person))
    happen(site, case, FactKind.PANEL_RECEIVED)
    site.add_person("per-panel")
    panel = site.browser("per-panel", Role.PANEL)
    assert list_duties(panel) == ["Give the Panel's answer"]
    panel.api("POST", f"/cases/{case}/panel-answer", json={"answer": "agree", "answered_on": TODAY})
    assert list_duties(panel) == []
    assert {"Terms of reference", "Appoint a reviewer"} <= set(list_duties(manager))
    assert list_duties(grant(site, case, Role.REVIEWER, "REVIEWER")) == ["Upload a draft"]
    assert select(manager.get(f"/cases/{case}"), "//details[@open]//h2") == ["4. Send and finish"]


def test_only_the_managers_and_partners_of_a_case_read_or_find_its_title(
    site, manager, monkeypatch
):
    """Also from a cache that the manager has filled. It is in no title bar and no event."""
    case = site.open_case(aware_at=START)
    site.open_case()
    site.appoint_all(case)
    site.add_person("per-other")
    record(site, case, "working-title", title=TITLE)
    monkeypatch.setattr(SqlUnitOfWork, "as_of", lambda _: "unchanged")
    others = [site.browser("per-other", role) for role in (Role.MANAGER, Role.AUDITOR)]
    for path in ("/today", "/cases", f"/cases/{case}", f"/cases/{case}/record"):
        assert TITLE in select(manager.get(path), "//main")[0]
        assert "Quill" not in select(manager.get(path), "//title")[0]
        assert not any("Quill" in one.get(path).text for one in others)
    assert TITLE in unescape(site.browser(LA).get("/cases").text)

    def search(browser, words):
        return list_numbers(browser.send("/cases/find", {"words": words}, of="/cases"))

    assert [search(one, "INJURY o'quill") for one in (manager, *others)] == [[1], [], []]
    assert search(others[0], "0002") == [2]
    assert "Quill" not in str(site.events())
    record(site, case, "working-title", title="Fall at home")
    monkeypatch.setattr(SqlUnitOfWork, "as_of", lambda _: "changed")
    assert [search(manager, one) for one in ("quill", "fall")] == [[], [1]]


def test_task_states_are_true(site, manager):
    """Nothing that can be done is "Not yet started", and nothing with gaps is "Completed"."""
    case = referred(site).case

    def read_state(task):
        return select(manager.get(f"/cases/{case}"), f"//*[@id='status-{task}']")[0]

    assert (read_state("safety"), read_state("review")) == ("To do", "Not yet started")
    due = (START + timedelta(days=1)).date().isoformat()
    record(site, case, "safety-action", what="Visit", owner="Team manager", due=due, done="no")
    assert read_state("safety") == "In progress"
    assert "Follow up the safety actions" in list_duties(manager)
    happen(site, case, FactKind.AWARE)
    record(site, case, "notification-kind", kind="serious-harm")
    record(site, case, "incident", happened_on=TODAY, description="A fall is claimed.")
    record(site, case, "child", part="harmed", age="2")
    assert read_state("notification") == "In progress"
    site.notify(case)
    assert (read_state("notification"), read_state("review")) == ("Completed", "To do")


def test_links_that_do_not_fit_the_navigation_go_under_more(site):
    """Signing out always stays in sight."""
    page = site.browser(MANAGER, Role.MANAGER, Role.SIGNATORY, Role.AUDITOR).get("/today")
    row = select(page, "//*[@id='navigation']/li/a")
    assert (row[0], row[-1], len(row)) == ("Today", "Sign out", 7)
    assert {"Dashboard", "Log"} <= set(select(page, "//*[@id='navigation']//details//a"))


def test_the_queries_of_today_do_not_grow_with_the_cases(site, manager, monkeypatch):
    """And the three busiest pages need few while the database is unchanged."""

    def count_queries(path):
        manager.get(path)
        seen = []

        def note(*given):
            seen.append(given[2])

        sa.event.listen(sa.Engine, "before_cursor_execute", note)
        manager.get(path)
        sa.event.remove(sa.Engine, "before_cursor_execute", note)
        return sum(one.startswith("SELECT") for one in seen)

    case = site.open_case(aware_at=START)
    with_one = count_queries("/today")
    for _ in range(4):
        site.open_case(aware_at=START)
    assert count_queries("/today") == with_one > 8
    monkeypatch.setattr(SqlUnitOfWork, "as_of", lambda _: "unchanged")
    assert max(map(count_queries, ("/today", "/cases", f"/cases/{case}"))) <= 8


def test_a_document_waits_for_the_second_reader_while_a_chosen_recipient_lacks_it(site):
    """One that is for nobody does not. Reports may come in any order."""
    case = site.open_case(aware_at=START)
    document = site.document(site.ask(case)[0]).id
    second_reader = grant(site, case, Role.REDACTION_APPROVER)

    def tell(stage, minutes):
        body = {"document": document, "stage": stage, "done": 0, "total": 0, "audience": "PANEL"}
        hear = projections.document_proved if stage == "proved" else projections.document_progress
        with site.unit() as uow:
            hear(event("x", case, body, minutes), uow)
            [shown] = listing.documents_of(id=document, uow=uow, desk=site.desk)
        return shown.stage_words, list_duties(second_reader)

    waits = ["Approve redacted documents (1)"]
    assert tell("submitted", 1) == ("Waiting for approval", waits)
    assert tell("not-wanted", 2) == ("Not to be shared with anybody", [])
    tell("wanted", 4)
    tell("approved", 3)
    assert tell("proved", 5) == ("Waiting for approval for at least one recipient", waits)
    tell("approved", 7)
    tell("wanted", 6)
    assert tell("proved", 8) == ("Redacted and checked", [])


def test_a_record_waits_for_the_officer_while_a_relatives_passages_are_to_be_chosen(site):
    """It is not finished then, and waits for the second reader only if somebody else lacks it."""
    case = site.open_case(aware_at=START)
    document = site.document(site.ask(case)[0]).id
    officer = grant(site, case, Role.REDACTION_OFFICER)
    second_reader = grant(site, case, Role.REDACTION_APPROVER)

    def tell(stage, minutes, relatives=0):
        body = {"document": document, "stage": stage, "done": 0, "total": relatives}
        hear = projections.document_progress
        if stage == "closed":
            body |= {"edition": "edition-1", "audience": "PANEL", "reason": "passage-unasked"}
            hear = projections.edition_withdrawn
        with site.unit() as uow:
            hear(event("x", case, body, minutes), uow)
            [shown] = listing.documents_of(id=document, uow=uow, desk=site.desk)
        officers_duties = select(officer.get("/today"), "//td//a")
        return shown.stage_words, officers_duties, list_duties(second_reader)

    choose, approve = ["Choose passages for relatives (1)"], ["Approve redacted documents (1)"]
    with_officer = ("Waiting for a redaction officer to choose passages", choose, [])
    tell("submitted", 1)
    assert tell("wanted", 2, relatives=1) == ("Waiting for approval", choose, approve)
    assert tell("not-wanted", 3, relatives=1) == with_officer
    tell("approved", 4)
    tell("closed", 5)
    assert tell("not-wanted", 6, relatives=1) == with_officer
    assert tell("wanted", 7) == ("Waiting for approval", [], approve)

"""The case page is a task list that always names the next duty."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.decision.decisions import Outcome
from services.intake.domain.documents.accepted import (
    DocumentProgress,
    EditionNote,
    EditionState,
    WorkStage,
)
from services.intake.domain.register_people import RegisterNote
from services.intake.handlers.requests import asking as requests
from services.intake.review.handlers import projections
from shared.contracts.envelope import canonical
from shared.domain.access.policy import Role
from shared.ports.vault import Actor, ObjectContext
from tests.builders.intake.case_start import REFERRAL
from tests.builders.intake.events import event
from tests.builders.intake.room import ICB, LA, MANAGER, POLICE, START
from tests.builders.intake.site import Site
from tests.builders.intake.tasks import happen, record


@pytest.fixture
def site(tmp_path):
    """Intake's pages."""
    made = Site(tmp_path)
    yield made
    made.close()


def page(site, case, person=MANAGER, role=Role.MANAGER):
    """The case page."""
    return site.browser(person, role).get(f"/cases/{case}").text


def upcoming(site, case):
    """The words after "Next:"."""
    return re.sub("<.*?>", "", re.search("Next:</strong>(.*)</div>", page(site, case))[1]).strip()


def test_the_next_duty_leads_through_register_partners_and_team(site):
    """Each thing that is done brings the next, and none is left to be guessed."""
    case = site.open_case()
    assert upcoming(site, case) == "Record when the local authority became aware"
    happen(site, case, FactKind.AWARE)
    assert upcoming(site, case) == "Notify the Panel: first decide on the threshold"
    site.notify(case)
    assert upcoming(site, case) == "Add the people to the register"
    sealed_as = ObjectContext(case, "register", 1, "register")
    site.vault.seal("obj-1", sealed_as, [b'{"entries": []}'], Actor(MANAGER, "register-change"))
    with site.unit() as uow:
        uow.add(RegisterNote(case, 1, "obj-1", ("Child A",), START))
    assert upcoming(site, case) == "Ask agencies for their records"
    request = site.ask(case)[0]
    assert upcoming(site, case) == "Name who signs for each partner"
    site.appoint_all(case)
    assert upcoming(site, case) == "Tell the safeguarding partners"
    happen(site, case, FactKind.PARTNERS_TOLD)
    assert upcoming(site, case) == "Add a redaction officer and a second reader"
    with site.unit() as uow:
        for person, role in ((LA, Role.REDACTION_OFFICER), (ICB, Role.REDACTION_APPROVER)):
            site.desk.staff.grant(case, person, role, "", by=MANAGER, uow=uow)
    assert upcoming(site, case) == "Record what is done for immediate safety"
    due = START.date().isoformat()
    record(site, case, "safety-action", what="Visit", owner="Team manager", due=due, done="yes")
    assert upcoming(site, case) == "Waiting for 1 return from agencies"
    site.document(request)
    assert upcoming(site, case) == "Write the rapid review"
    manager, review = site.browser(MANAGER, Role.MANAGER), f"/cases/{case}/rapid-review"
    assert f'href="{review}/sections"' in page(site, case)
    manager.send(f"{review}/sections/equality", {"text": "They had little money."})
    assert manager.send(review, {}).status_code == 303
    assert upcoming(site, case) == "Write the decision"


def test_a_signed_pack_that_waits_for_an_approval_says_so(site):
    """A copy for the reviewer is none for the Panel, so nobody is told to wait for a receipt."""
    case = site.open_case(aware_at=START)
    site.notify(case)
    site.appoint_all(case)
    annex = site.document(site.ask(case)[0]).id
    version = site.open_for_signature(case, annexes=(annex,))
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    for audience, said in (
        ("REVIEWER", "The signed pack cannot be sent: get A-01 approved for the Panel"),
        ("PANEL", "Waiting for the Panel&#39;s receipt"),
    ):
        with site.unit() as uow:
            uow.save(DocumentProgress(annex, case, WorkStage.PROVED, START))
            uow.add(EditionNote(audience, case, annex, audience, EditionState.PROVED, START))
        assert upcoming(site, case) == said


def test_a_duty_is_named_while_a_local_review_runs_and_returns_are_owed(site):
    """The end of the rapid review is not the end of the case."""
    case = site.open_case(aware_at=START)
    site.notify(case)
    site.appoint_all(case)
    request = site.ask(case)[0]
    version = site.open_for_signature(case, outcome=Outcome.COMMISSION)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    happen(site, case, FactKind.PANEL_RECEIVED)
    assert upcoming(site, case) == "Tell the family why, or record why not yet"
    again = (START + timedelta(days=60)).date().isoformat()
    record(
        site, case, "family-not-told", who="family", reason="The police ask for time", again=again
    )
    assert upcoming(site, case) == "Agree terms of reference and appoint a reviewer"
    site.add_person("per-reviewer")
    with site.unit() as uow:
        site.desk.staff.grant(case, "per-reviewer", Role.REVIEWER, "REVIEWER", by=MANAGER, uow=uow)
    assert upcoming(site, case) == "Waiting for 1 return from agencies"
    site.clock.move(days=20)
    assert upcoming(site, case) == "Chase 1 overdue return"
    with site.unit() as uow:
        requests.cancel_request(request, by=MANAGER, **site.ports(uow))
    assert upcoming(site, case) == "Complete and publish the local review by Sunday 30 May 2027"


def test_a_case_that_has_ended_asks_only_to_be_closed(site):
    """And then for nothing."""
    case = site.open_case(aware_at=START)
    happen(site, case, FactKind.THRESHOLD_NOT_MET)
    site.clock.move(days=30)
    assert upcoming(site, case) == "Close the case"
    assert "days late" not in page(site, case)
    happen(site, case, FactKind.CASE_CLOSED)
    assert upcoming(site, case) == "Nothing to do: the case is closed"


@pytest.mark.parametrize(("person", "role"), [(MANAGER, Role.MANAGER), (LA, Role.SIGNATORY)])
def test_every_link_of_the_list_opens_for_who_is_given_it(site, person, role):
    """Those of intake; the browser story follows the two that lead to other services."""
    case = site.open_case(aware_at=START)
    site.notify(case)
    site.appoint_all(case)
    links = re.findall(r'task-list__link" href="(/cases/[^"#]*)', page(site, case, person, role))
    assert len(links) > 5
    browser = site.browser(person, role)
    ends = {browser.get(link).location or link for link in links}
    links = ends - {f"/redaction/cases/{case}/board"}
    assert {link: code for link in links if (code := browser.get(link).status_code) != 200} == {}


def test_every_page_leads_to_help_that_needs_no_sign_in(site):
    """And the deadline stands above the tasks."""
    shown = page(site, site.open_case(aware_at=START))
    assert shown.index("Due Monday 7 December 2026") < shown.index("govuk-task-list")
    assert 'href="/help"' in shown
    assert "If you cannot sign in" in site.app.test_client().get("/help").text


def test_next_is_the_readers_own_and_redaction_only_for_what_somebody_gets(site):
    """The officer is asked once a recipient is chosen, and the manager never."""
    case = site.open_case(aware_at=START)
    site.notify(case)
    document = site.document(site.ask(case)[0]).id
    with site.unit() as uow:
        site.desk.staff.grant(case, LA, Role.REDACTION_OFFICER, "", by=MANAGER, uow=uow)
        uow.save(DocumentProgress(document, case, WorkStage.PROPOSED, START))
    for sequence, needed, officers_step in (
        (1, False, "Nothing for you to do"),
        (3, True, "Redact documents (1)"),
        (2, False, "Redact documents (1)"),
    ):
        heard = event("document.needed", case, {"document": document, "needed": needed})
        with site.unit() as uow:
            projections.document_needed(replace(heard, sequence=sequence), uow)
        assert officers_step in page(site, case, LA, Role.REDACTION_OFFICER)
        assert upcoming(site, case) == "Add the people to the register"


def test_a_stage_says_in_a_few_words_how_far_it_is(site):
    """It counts only the tasks that somebody is asked to do."""
    case = site.open_case(aware_at=START)
    site.notify(case)
    site.ask(case)
    summaries = re.findall(r'</h2> <span class="govuk-hint">(.*?)<', page(site, case))
    assert summaries == ["Completed", "1 of 7 completed", "0 of 4 completed", "Not yet started"]


def test_the_register_is_not_completed_while_a_relative_could_not_be_read(site):
    """Only the manager sees the line, and one that names nobody is no relative."""
    case = site.open_case(aware_at=START)
    empty = canonical({"entries": []})
    context = ObjectContext(case, "register", 1, "register")
    site.desk.vault.seal("obj-register", context, [empty], Actor(MANAGER, "register-change"))
    with site.unit() as uow:
        uow.add(RegisterNote(case, 1, "obj-register", ("Child A",), START))
        site.desk.staff.grant(case, LA, Role.REDACTION_OFFICER, "", by=MANAGER, uow=uow)
    referral = REFERRAL | {"agency": "The school", "siblings": "No siblings"}
    record(site, case, "referral", **referral)
    assert 'id="status-register">Completed' in page(site, case)
    record(site, case, "referral", **referral, parents="Her nan is Pat Doyle")
    for_manager, for_officer = page(site, case), page(site, case, LA, Role.REDACTION_OFFICER)
    assert 'id="status-register">Completed' not in for_manager
    assert "could not read 1 relative" in for_officer
    assert ("Pat Doyle" in for_manager, "Pat Doyle" in for_officer) == (True, False)


def test_the_pages_of_a_case_have_its_tabs_but_a_refusal_has_none(site):
    """An agency has none either, although its request belongs to the case."""
    case = site.open_case(aware_at=START)
    request = site.ask(case)[0]
    manager, tabs = site.browser(MANAGER, Role.MANAGER), 'aria-label="This case"'
    for path in ("people", "threshold", "facts/aware", "decision/edit", "clocks"):
        assert manager.get(f"/cases/{case}/{path}").text.count(tabs) == 1
    assert tabs in manager.get(f"/requests/{request}").text
    assert tabs not in manager.get(f"/cases/{case}/facts/unknown").text
    agencys_page = site.officer().get(f"/requests/{request}")
    assert (agencys_page.status_code, tabs in agencys_page.text) == (200, False)


def test_storage_is_told_when_the_report_of_a_commissioned_review_is_due(site):
    """There is no such day before a review is commissioned."""
    case = site.open_case(aware_at=START)
    assert site.find_returns(case).report_due_on == ""
    happen(site, case, FactKind.LCSPR_DECIDED)
    assert site.find_returns(case).report_due_on == "2027-05-30"

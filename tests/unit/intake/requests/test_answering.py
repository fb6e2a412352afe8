"""A request that an agency can answer: who it is about, its form, questions, chasing, its end."""

import html
import io
import re
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.deadlines.facts import FactKind
from services.intake.domain.documents.accepted import (
    Document,
    DocumentProgress,
    EditionNote,
    EditionState,
    ReleaseNote,
    WorkStage,
)
from services.intake.domain.documents.uploads import Channel, Upload, UploadState
from services.intake.domain.requests.asking import AgencyRequest, RequestDetails, RequestState
from services.intake.handlers.deadlines import NewFact, record_fact
from services.intake.handlers.documents import listing, uploads
from services.intake.register_labels import labels_of
from services.intake.review.handlers import projections
from services.intake.review.kinds.questions import waited_for
from services.notification.domain.templates import render
from shared.domain.access.policy import Role
from shared.domain.document_names import OTHER_PAPER
from shared.ports.scanner import ScanResult
from tests.builders.intake.agency_requests import (
    CONTACT,
    MOTHER,
    TILLY,
    ask,
    case,
    manager,
    register,
    site,
)
from tests.builders.intake.room import CHILD, LA, MANAGER, START

__all__ = ["case", "manager", "site"]

SEARCHED_BY = (CHILD, "Tilly Marsh", "4 March 2019", "999 123 4567")


@pytest.fixture
def page(site, manager, case):
    """The address of a request about the child."""
    assert ask(site, manager, case).status_code == 303
    return f"/requests/{site.find(AgencyRequest)[0].id}"


def send(person, page, name="notes.pdf"):
    """Send a file by the form on this page, as a browser without scripts does."""
    action = re.search(r'action="([^"]+)" enctype', person.get(page).text)[1]
    return person.client.post(
        html.unescape(action),
        data={"file": (io.BytesIO(b"%PDF " + name.encode()), name)},
        headers={"Origin": "http://localhost", "Sec-Fetch-Site": "same-origin"},
    )


def asked(site):
    """The one request."""
    return site.find(AgencyRequest)[0]


def notices(site, name):
    """The bodies of the notices of this name."""
    return [one.body for one in site.events("case.notice") if one.body["notice"] == name]


def test_an_older_register_that_is_heard_late_changes_nothing(site, case):
    """Events come in any order."""
    register(site, case, 3, TILLY)
    register(site, case, 2, MOTHER)
    with site.units() as uow:
        assert labels_of(case, uow) == ("Child A",)
        assert labels_of("case-other", uow) == ()


def test_the_agency_sees_what_it_searches_by_and_no_more(site, page):
    """Only who was ticked, no address; each opening is on the log, and none by the list of files."""
    officer = site.officer()
    shown = officer.get(page).text
    for words in (*SEARCHED_BY, "NHS number", CONTACT, "Case reference"):
        assert words in shown
    assert "Karen" not in shown
    assert "Larch" not in shown
    officer.get(f"{page}/files")
    sheet = officer.api("GET", f"{page}/identity-sheet").json
    assert [(one["label"], one["born"]) for one in sheet] == [("Child A", "2019-03-04")]
    opened = site.vault.logged("identity-sheet-opened")
    assert [one.facts["actor"] for one in opened] == [officer.person] * 2
    assert site.officer(1).api("GET", f"{page}/identity-sheet").status_code == 404
    assert CHILD.encode() not in site.database()
    assert CONTACT.encode() not in site.database()


@pytest.mark.parametrize("end", ["nil", "taken-back", "closed", "answered"])
def test_the_details_go_when_the_request_ends(site, manager, page, end):
    """On no page and not by the API."""
    officer = site.officer()
    if end == "nil":
        officer.send(f"{page}/nil-return", {"systems": "EMIS", "confirmed": "yes"})
    elif end == "taken-back":
        manager.send(f"{page}/cancel", {}, of=page)
    elif end == "closed":
        with site.unit() as uow:
            closed = NewFact(FactKind.CASE_CLOSED, START, reason="No review")
            record_fact(asked(site).case, closed, by=MANAGER, **site.ports(uow))
        assert "Nothing needs to be sent" in officer.get(page).text
    else:
        site.document(asked(site).id, name="notes.pdf")
    for path in (page, f"{page}/nil-return", f"{page}/receipt"):
        shown = officer.get(path).text
        assert not [words for words in SEARCHED_BY if words in shown]
    assert officer.api("GET", f"{page}/identity-sheet").status_code == 409


def test_the_sheet_follows_the_register(site, manager, case, page):
    """A newborn gets a name; an entry that is renamed is chosen again, and the agency is told."""
    officer = site.officer()
    register(site, case, 2, {"label": "Child A", "role": "child"})
    assert "Not known yet" in officer.get(page).text
    register(site, case, 3, TILLY | {"label": "Baby B"})
    assert "renamed or removed" in officer.get(page).text
    changed = {"people": ["Baby B"], "contact": CONTACT}
    assert manager.send(f"{page}/details", changed).status_code == 303
    assert CHILD in officer.get(page).text
    assert notices(site, "request-changed")[0]["people"] == [officer.person]


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"people": []}, "Choose who the request is about"),
        ({"people": ["Father"]}, "who are on the register"),
        ({"contact": " "}, "Enter who the agency can contact"),
        ({"forms": ["upl-other"]}, "accepted for this case"),
    ],
)
def test_a_request_that_names_nobody_is_not_sent(site, manager, case, changes, words):
    """The form comes back as typed."""
    answer = ask(site, manager, case, **changes)
    assert answer.status_code == 422
    assert words in answer.text
    assert "All contacts" in answer.text
    assert site.find(AgencyRequest) == []


def test_a_program_can_name_people_too(site, manager, case):
    """By their labels."""
    sent = {"agencies": site.agencies, "asked": "All", "people": ["Mother"], "contact": CONTACT}
    assert manager.api("POST", f"/cases/{case}/requests", json=sent).status_code == 201
    assert [one.people for one in site.find(RequestDetails)] == [("Mother",)] * 2


def test_a_nil_return_says_who_was_searched_for(site, case, page):
    """The sheet stands on its form; where the request has none, the officer says who."""
    assert CHILD in site.officer().get(f"{page}/nil-return").text
    other, path = site.officer(1), f"/requests/{site.ask(case, site.agencies[1])[0]}"
    assert 'name="searched_for"' in other.get(f"{path}/nil-return").text
    signed = {"systems": "EMIS", "confirmed": "yes", "searched_for": " "}
    assert "Enter who you searched for" in other.send(f"{path}/nil-return", signed).text
    other.send(f"{path}/nil-return", signed | {"searched_for": "T Doyle"})
    receipt = other.get(f"{path}/receipt").text
    assert "T Doyle" in receipt
    assert "EMIS" in receipt
    assert CHILD not in other.get(path).text


def test_a_return_by_the_pages_ends_with_that_is_everything(site, page):
    """Not with its first file, not without one, and not while one is in the checks."""
    officer = site.officer()
    assert officer.send(f"{page}/complete", {}, of=page).status_code == 409
    send(officer, page)
    site.work()
    assert asked(site).state is RequestState.OPEN
    assert "That is everything" in officer.get(f"{page}/files").text
    nil = {"systems": ["EMIS"], "confirmed": True}
    assert officer.api("POST", f"{page}/nil-return", json=nil).status_code == 409
    send(officer, page, "more.pdf")
    assert "still being checked" in officer.send(f"{page}/complete", {}, of=page).text
    site.work()
    site.clock.move(days=1)
    for _ in range(2):
        assert officer.send(f"{page}/complete", {}, of=page).location == f"{page}/receipt"
    assert (asked(site).state, asked(site).answered_at) == (RequestState.ANSWERED, site.clock.now())
    assert len(site.vault.logged("return-completed")) == 1
    assert [one["roles"] for one in notices(site, "return-complete")] == [[Role.MANAGER]]
    for document in site.find(Document):
        site.take_back(document)
    send(officer, page, "right.pdf")
    site.work()
    assert asked(site).state is RequestState.OPEN


def test_a_programs_file_answers_at_once_also_beside_one_from_a_page(site, page):
    """A program knows of no last step."""
    send(site.officer(), page)
    site.work()
    site.clock.move(hours=1)
    document = site.document(asked(site).id)
    assert asked(site).answered_at == document.accepted_at


def test_a_file_that_is_found_after_a_nil_return_does_not_open_the_request(site, page):
    """The agency had finished."""
    officer = site.officer()
    officer.send(f"{page}/nil-return", {"systems": "EMIS", "confirmed": "yes"})
    for name in ("found.pdf", "also.pdf"):
        send(officer, page, name)
        site.work()
        assert asked(site).state is RequestState.ANSWERED


def test_the_page_gives_the_size_that_is_accepted(site, page):
    """That of the antivirus engine, where it takes less than Lockgate."""
    assert "up to 3.0 GB" in site.officer().get(page).text


def test_the_receipt_is_a_page_and_names_the_file_to_its_agency_only(site, manager, case, page):
    """Lists and other pages go by the short reference."""
    document, officer = site.document(asked(site).id), site.officer()
    receipt = officer.get(f"{page}/receipt").text
    for words in (f"{CHILD} notes.pdf", "A-01 Agency return", "30 November 2026", "Agency 1"):
        assert words in receipt
    assert officer.get(f"/documents/{document.id}/receipt").json["signature"]
    assert f"{CHILD} notes.pdf" in manager.get(page).text
    pages = [
        manager.get(path).text for path in (f"{page}/receipt", f"/documents/{document.id}/withdraw")
    ]
    for shown in (*pages, repr(site.find_returns(case))):
        assert "A-01 Agency return" in shown
        assert CHILD not in shown
    assert site.find_returns(case).documents[0].is_readable
    assert f"/redaction/documents/{document.id}/read" not in officer.get(page).text


def test_a_file_is_taken_back_only_after_a_question(site, page):
    """The request's page has no button that does it, and none that is red."""
    document, officer = site.document(asked(site).id), site.officer()
    path = f"/documents/{document.id}/withdraw"
    shown = officer.get(page).text
    assert f'href="{path}"' in shown
    assert f'action="{path}"' not in shown
    assert "govuk-button--warning" not in shown
    assert "You cannot undo this" in officer.get(path).text
    assert "Choose why you are withdrawing the file" in officer.send(path, {}).text
    assert officer.send(path, {"reason": "wrong-document"}).location == page
    words = re.sub("<[^>]*>", " ", officer.get(page).text)
    assert "Withdrawn" in words
    assert not re.search(r"quarantined|proved|edition|\b(doc|req|case)-[0-9a-z]{8}", words)


def test_the_partnerships_own_paper_is_listed_and_taken_back(site, manager, case):
    """It has no request and no receipt."""
    with site.unit() as uow:
        new = uploads.NewUpload("", "paper.pdf", 4, "key-1")
        begun = uploads.start_own_upload(case, new, OTHER_PAPER, person=MANAGER, **site.ports(uow))
    site.append(begun.id, 0, b"%PDF")
    site.finish(begun.id)
    site.work()
    [shown] = site.find_returns(case).documents
    assert shown.called == "S-01 Partnership paper"
    assert not shown.request
    answer = manager.send(f"/documents/{begun.document}/withdraw", {"reason": "sent-twice"})
    assert answer.location == f"/cases/{case}/rapid-review"


def test_the_partnerships_form_goes_to_those_asked_and_nowhere_else(site, manager, case):
    """It is checked, but no document; it may hold names, so it goes with the identity sheet."""
    forms = f"/cases/{case}/agency-forms"
    assert send(manager, forms, "Doyle scoping.pdf").status_code == 303
    form = site.find(Upload)[0].id
    assert ask(site, manager, case, forms=[form]).status_code == 422
    site.work()
    assert "Ready to attach" in manager.get(f"{forms}/list").text
    assert site.find(Document) == site.events("document.accepted") == []
    upload = manager.api("GET", f"/uploads/{form}").json
    assert (upload.get("state"), upload.get("document_state")) == ("accepted", "")
    assert ask(site, manager, case, forms=[form]).status_code == 303
    officer, page = site.officer(), f"/requests/{asked(site).id}"
    assert "scoping" not in officer.get(page).text
    got = officer.get(f"{page}/form?number=1")
    assert got.data == b"%PDF Doyle scoping.pdf"
    assert got.headers["Content-Disposition"] == 'attachment; filename="form-1.pdf"'
    assert officer.get(f"{page}/form?number=2").status_code == 404
    assert site.officer(1).get(f"{page}/form?number=1").status_code == 404
    site.document(asked(site).id)
    assert officer.get(f"{page}/form?number=1").status_code == 409


def test_an_infected_form_is_not_offered(site, manager, case):
    """The manager is told why."""
    site.scanner.result = ScanResult.INFECTED
    send(manager, f"/cases/{case}/agency-forms", "scoping.pdf")
    site.work()
    assert "something harmful" in manager.get(f"/cases/{case}/agency-forms").text
    assert "scoping.pdf" not in manager.get(f"/cases/{case}/requests/new").text


def test_a_manager_adds_a_return_that_came_by_email(site, manager, case, page):
    """It is the agency's, marked as added; the manager can end the return, and the agency hears."""
    assert site.officer().get(f"{page}/by-email").status_code == 404
    empty = {"file": (io.BytesIO(b""), "empty.pdf")}
    assert manager.upload(f"{page}/by-email", empty, of=page).status_code == 422
    assert [one.state for one in site.find(Upload)] == [UploadState.ABANDONED]
    send(manager, f"{page}/by-email")
    site.work()
    document = site.find(Document)[0]
    assert (document.agency, document.person) == (site.agencies[0], MANAGER)
    assert document.channel is Channel.EMAIL
    assert "Came by email" in site.officer().get(page).text
    assert "came by email" in site.find_returns(case).documents[0].details
    assert f"{page}/complete-for-agency" in manager.get(page).text
    manager.send(f"{page}/complete-for-agency", {}, of=page)
    assert asked(site).state is RequestState.ANSWERED
    assert notices(site, "return-recorded")[0]["people"] == [site.officer().person]


def test_either_side_asks_and_the_other_is_told_and_waited_for(site, manager, case, page):
    """Nobody changes what the other side wrote."""
    officer, path = site.officer(), f"{page}/question"

    def write(person, what, **more):
        site.clock.move(minutes=1)
        answer = person.send(path, {"what": what, "message": f"My {what}", **more})
        with site.units() as uow:
            return answer.status_code, list(waited_for(case, uow).values())

    assert write(officer, "answer") == (422, [])
    assert write(officer, "question") == (303, ["manager"])
    assert "My question" in manager.get(page).text
    assert write(manager, "answer", replaces=site.find(CaseRecord)[0].id) == (422, ["manager"])
    assert write(manager, "answer") == (303, [])
    assert "My answer" in officer.get(page).text
    assert write(manager, "question") == (303, ["agency"])
    assert "You have a question to answer" in officer.get("/requests").text
    assert [one["roles"] for one in notices(site, "question-for-manager")] == [[Role.MANAGER]]
    assert [one["people"] for one in notices(site, "question-for-agency")] == [[officer.person]] * 2
    assert site.officer(1).get(path).status_code == 404


def test_chasing_and_escalation_are_on_the_record(site, manager, case, page):
    """The page says who chased when; the agency reads none of the notes."""
    manager.send(f"{page}/chase", {"how": "email"})
    manager.send(f"{page}/chase", {"how": "telephone", "note": "No answer"})
    (chased,) = notices(site, "request-chased")
    assert (chased["people"], chased["due_on"]) == ([site.officer().person], "2026-12-14")
    escalation = f"{page}/escalation"
    assert manager.send(escalation, {"reason": "Twice"}, of=page).status_code == 422
    site.appoint_all(case)
    assert manager.send(escalation, {"reason": "Twice"}).status_code == 303
    assert notices(site, "request-escalated")[0]["roles"] == [Role.SIGNATORY]
    assert "Twice" in site.browser(LA, Role.SIGNATORY).get(escalation).text
    shown = manager.get(page).text
    for words in ("chased Agency 1 by telephone", "by an email from Lockgate", "escalated to"):
        assert words in shown
    logged = [one.facts["record"] for one in site.vault.logged("record-added")]
    assert (logged.count("chase"), logged.count("escalation")) == (2, 1)
    assert "chased" not in site.officer().get(page).text
    assert site.officer().get(f"{page}/chase").status_code == 404
    site.document(asked(site).id)
    assert manager.send(f"{page}/chase", {"how": "email"}, of=page).status_code == 422


@pytest.mark.parametrize("template", ["request-issued", "request-chased", "request-escalated"])
def test_emails_say_that_the_date_is_the_partnerships(template):
    """It is no statutory deadline."""
    _, body = render(template, site="https://lockgate.test", due_on="2026-12-14")
    assert "14 December 2026" in body
    assert re.search("date is set by the partnership|partnership's own date", body)


def test_lists_give_the_true_stage(site, case, page):
    """From handing over to sharing; no relative is named, and a release that ended shares nothing."""
    document = site.document(asked(site).id)

    def shown():
        with site.units() as uow:
            return listing.documents_of(id=document.id, uow=uow, desk=site.desk)[0]

    for stage, words in (
        ("submitted", "Waiting for approval"),
        ("sent-back", "Ready for redaction"),
        ("approved", "Approved: the redacted copy is being made"),
    ):
        body = {"document": document.id, "stage": stage, "done": 0, "total": 0}
        with site.unit() as uow:
            projections.document_progress(SimpleNamespace(body=body, occurred_at=START), uow)
        assert shown().stage_words == words
    father, end = "FAMILY:Father B", START + timedelta(days=1)
    with site.unit() as uow:
        uow.save(replace(uow.get(DocumentProgress, document.id), stage=WorkStage.PROVED))
        uow.add(EditionNote("edition-1", case, document.id, father, EditionState.PROVED, START))
        uow.add(ReleaseNote("rel-1", case, "per-father", father, 1, START, end))
        uow.add(ReleaseNote("rel-2", case, "per-reviewer", "REVIEWER", 1, START, end))
    assert shown().stage_words == "Shared with the family"
    site.clock.move(days=2)
    assert shown().stage_words == "Redacted and checked"

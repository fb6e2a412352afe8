"""The pages as people use them: forms, words, and what each person may not see."""

import io
import re
import tempfile
from dataclasses import replace
from datetime import date, timedelta

import pyotp
import pytest

from services.intake.domain.cases import Case
from services.intake.domain.deadlines.facts import ClockFact, FactKind
from services.intake.domain.decision.decisions import Criterion, Decision, DecisionState, Signature
from services.intake.domain.documents.accepted import (
    Document,
    DocumentState,
    EditionNote,
    EditionState,
)
from services.intake.domain.documents.uploads import Upload, UploadState
from services.intake.domain.requests.asking import AgencyRequest, RequestState
from services.intake.handlers import deadlines
from services.intake.handlers.deadlines import open_reference
from services.intake.pages import shown
from services.intake.people.domain import IDLE
from services.intake.people.handlers.signing_in.sign_in import TOTP_PURPOSE
from services.intake.people.records import Person
from services.intake.review.handlers.decision import decisions
from services.intake.review.handlers.overview import board
from shared.adapters.database.unit_of_work import SqlUnitOfWork
from shared.domain.access.policy import Role
from shared.web.access.tokens import ACCESS_LIFE
from tests.builders.intake.room import CHILD, CONTENT, ICB, LA, MANAGER, POLICE, START
from tests.platform_kit import lose_race

pytestmark = pytest.mark.slow

SECRET = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"


@pytest.fixture
def manager(site):
    """The partnership manager."""
    return site.browser(MANAGER, Role.MANAGER)


@pytest.fixture
def case(site):
    """A notified case."""
    made = site.open_case(aware_at=START)
    site.notify(made)
    return made


@pytest.fixture
def request_id(site, case):
    """A request to the first agency."""
    return site.ask(case)[0]


def boxes(name, day, month, year, time=None):
    """What a day's three boxes send."""
    sent = {f"{name}-day": day, f"{name}-month": month, f"{name}-year": year}
    return {**sent, f"{name}-time": time} if time else sent


def filled(page):
    """What the text boxes of a page begin with."""
    found = re.findall(r'<input[^>]* name="([^"]+)"[^>]* value="([^"]+)"', page.text)
    return {name: value for name, value in found if name != "csrf_token"}


def summary(page):
    """The errors on top of a page, by the field that each leads to."""
    return dict(re.findall(r'<a href="#([^"]+)">([^<]+)</a>', page.text))


def test_a_case_is_opened_from_the_board(site, manager):
    """The form opens a case with its clock running and leads to its page."""
    sent = {"guidance": "WT2026", **boxes("aware", "30", "11", "2026", "08:00")}
    answer = manager.send("/cases/new", sent)
    case = site.find(Case)[0]
    assert (answer.status_code, answer.headers["Location"]) == (303, f"/cases/{case.id}")
    page = manager.get(f"/cases/{case.id}").text
    assert "Due Monday 7 December 2026" in page
    assert case.reference in manager.get("/cases").text
    assert manager.get("/board").headers["Location"] == "/cases"


def test_a_form_that_is_sent_twice_opens_one_case(site, manager):
    """The answer was lost and the page is sent again, also after a mistake was put right."""
    form = filled(manager.get("/cases/new")) | {"guidance": "WT2026"}
    wrong = manager.send("/cases/new", form | {"aware-time": "08:00"})
    assert filled(wrong)["idempotency_key"] == form["idempotency_key"]
    first, second = (manager.send("/cases/new", form) for _ in range(2))
    assert (second.status_code, second.headers["Location"]) == (303, first.headers["Location"])
    assert len(site.find(Case)) == 1


@pytest.mark.parametrize(
    ("sent", "words"),
    [
        ({"guidance": "WT2026", **boxes("aware", "31", "2", "2026", "08:00")}, "real date"),
        ({"guidance": "WT2026", **boxes("aware", "", "11", "2026", "08:00")}, "real date"),
        ({"guidance": "WT2026", "aware-time": "08:00"}, "Enter the date"),
        ({"guidance": "WT2026", **boxes("aware", "30", "11", "2026", "soon")}, "like 14:30"),
        ({"guidance": "WT2026", **boxes("aware", "27", "11", "2026", "8:00")}, "Give the reason"),
        ({"guidance": "WT2026", **boxes("aware", "1", "12", "2026", "8:00")}, "in the future"),
        ({}, "Choose the guidance"),
    ],
)
def test_a_form_with_a_mistake_says_what_to_change(site, manager, sent, words):
    """The page comes back with the message and what was typed; nothing is opened."""
    answer = manager.send("/cases/new", sent)
    assert answer.status_code == 422
    assert words in answer.text
    assert site.find(Case) == []


def test_the_notification_is_recorded_on_the_case(site, manager):
    """Reference and time are kept; a reference that cannot be is sent back."""
    case = site.open_case(aware_at=START)
    path = f"/cases/{case}/facts/sin-sent"
    assert "does not send it" in manager.get(path).text
    typed = boxes("happened", "30", "11", "2026", "9:00")
    wrong = manager.send(path, {**typed, "reference": "not a reference"})
    assert (wrong.status_code, site.find(ClockFact)[1:]) == (422, [])
    assert manager.send(path, {**typed, "reference": "SIN-1"}).status_code == 303
    assert "SIN-1" in manager.get(f"/cases/{case}/record").text


def test_a_correction_begins_with_what_is_on_record(site, manager, case):
    """Who mends the reference alone leaves the day of sending, and so the clock, as it was."""
    path = f"/cases/{case}/facts/sin-sent"
    site.clock.move(days=3)
    form = manager.get(path)
    assert filled(form)["reference"] == "SIN-2026-77"
    assert manager.send(path, {**filled(form), "reference": "SIN-2026-78"}).status_code == 303
    sent = [one for one in site.find(ClockFact) if one.kind is FactKind.SIN_SENT]
    assert {one.happened_at for one in sent} == {START}
    assert {open_reference(one, site.desk).evidence for one in sent} == {
        "SIN-2026-77",
        "SIN-2026-78",
    }
    assert filled(manager.get(f"/cases/{case}/facts/aware"))["happened-day"] == "30"


def test_what_is_new_begins_with_empty_boxes(site, manager, case):
    """Nobody records the present by leaving a form as it is, nor a withdrawn notification again."""
    assert filled(manager.get(f"/cases/{site.open_case()}/facts/aware")) == {}
    path = f"/cases/{case}/facts/sin-withdrawn"
    assert filled(manager.get(path)) == {}
    typed = boxes("happened", "30", "11", "2026", "9:00")
    assert manager.send(path, {**typed, "reason": "Agreed by all"}).status_code == 303
    assert "Record the notification" in manager.get(f"/cases/{case}").text
    assert filled(manager.get(f"/cases/{case}/facts/sin-sent")) == {}


@pytest.mark.parametrize(
    ("kind", "changes", "wrong"),
    [
        ("sin-sent", boxes("happened", "31", "11", "2026"), "happened"),
        ("sin-sent", {"happened-time": "teatime"}, "happened-time"),
        ("delay-notice", boxes("forecast", "31", "11", "2026"), "forecast"),
    ],
)
def test_a_wrong_day_or_time_of_a_fact_is_pointed_to(manager, case, kind, changes, wrong):
    """The summary leads to the boxes that are wrong, not to others that are right."""
    typed = boxes("happened", "30", "11", "2026", "9:00") | {"reference": "SIN-1", "reason": "x"}
    answer = manager.send(f"/cases/{case}/facts/{kind}", typed | changes)
    assert answer.status_code == 422
    assert list(summary(answer)) == [wrong]


def test_each_question_of_the_threshold_has_its_own_message(manager, case):
    """Read by themselves on top of the page, the errors say which answers are missing."""
    answer = manager.send(f"/cases/{case}/threshold", {})
    assert answer.status_code == 422
    assert len(set(summary(answer).values())) == len(summary(answer)) == 5


@pytest.mark.parametrize("kind", ["sin-withdrawn", "review-late-reason"])
def test_facts_that_need_a_reason_say_so(site, manager, case, kind):
    """Without the reason the form comes back; with it the fact is on the page."""
    path = f"/cases/{case}/facts/{kind}"
    typed = boxes("happened", "30", "11", "2026", "9:00")
    assert manager.send(path, typed).status_code == 422
    assert manager.send(path, {**typed, "reason": "Agreed by all"}).status_code == 303
    assert "Agreed by all" in manager.get(f"/cases/{case}/record").text


def test_a_delay_notice_carries_its_new_date(site, manager, case):
    """The forecast is kept with the notice."""
    site.appoint_all(case)
    version = site.open_for_signature(case)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    typed = boxes("happened", "30", "11", "2026", "9:00") | boxes("forecast", "1", "9", "2027")
    path = f"/cases/{case}/facts/delay-notice"
    assert manager.send(path, {**typed, "reason": "Trial"}).status_code == 303
    notice = [one for one in site.find(ClockFact) if one.kind is FactKind.DELAY_NOTICE]
    assert notice[0].forecast_on == date(2027, 9, 1)


@pytest.mark.parametrize("kind", ["panel-received", "lcspr-decided", "nonsense"])
def test_facts_nobody_types_have_no_form(manager, case, kind):
    """The Panel's receipt and the decision are not for typing."""
    assert manager.get(f"/cases/{case}/facts/{kind}").status_code == 404


def test_agencies_are_asked_in_one_form(site, manager, case):
    """Both agencies get the letter; a second round leaves them out."""
    path = f"/cases/{case}/requests/new"
    proposed = re.findall(r'name="due_on-\w+"[^>]* value="(\d+)"', manager.get(path).text)
    assert proposed == ["14", "12", "2026"]
    sent = {
        "agencies": list(site.agencies),
        "asked": f"About {CHILD}",
        "return_types": ["records"],
        **boxes("from", "1", "1", "2020"),
    }
    assert manager.send(path, sent).status_code == 303
    found = site.find(AgencyRequest, case=case)
    assert {one.period_from for one in found} == {date(2020, 1, 1)}
    assert "Agency 1" not in manager.get(path).text
    page = repr(site.find_returns(case))
    assert "Agency 1" in page
    assert CHILD not in page


def test_an_agency_that_nobody_would_read_for_is_marked(site, manager, case):
    """A letter to it would wait unread until its date had passed."""
    path, words = f"/cases/{case}/requests/new", "Nobody there will be told"
    assert words not in manager.get(path).text
    officer = f"per-{site.agencies[0]}"
    with site.unit() as uow:
        uow.save(replace(uow.get(Person, officer), active=False))
    assert manager.get(path).text.count(words) == 1


@pytest.mark.parametrize(
    ("changes", "words"),
    [
        ({"agencies": []}, "at least one agency"),
        ({"asked": ""}, "what the agency is asked for"),
        ({"return_types": []}, "kind of return"),
        (boxes("from", "x", "1", "2020"), "real date"),
    ],
)
def test_an_incomplete_letter_comes_back_as_typed(site, manager, case, changes, words):
    """The message names what is missing and the text is not lost."""
    sent = {"agencies": list(site.agencies), "asked": "All of it", "return_types": ["records"]}
    answer = manager.send(f"/cases/{case}/requests/new", {**sent, **changes})
    assert answer.status_code == 422
    assert words in answer.text
    assert changes.get("asked", "All of it") in answer.text


def test_the_later_of_two_days_is_pointed_to_when_it_is_wrong(site, manager, case):
    """The first is right and stays without a message."""
    sent = {"agencies": list(site.agencies), "asked": "All of it", "return_types": ["records"]}
    sent |= boxes("from", "1", "1", "2020") | boxes("to", "31", "2", "2021")
    answer = manager.send(f"/cases/{case}/requests/new", sent)
    assert list(summary(answer)) == ["to"]


def test_more_time_and_taking_back(site, manager, case, request_id):
    """An extension with a reason moves the date; a request can be taken back."""
    path = f"/requests/{request_id}/extension"
    assert manager.send(path, {"reason": "x"}).status_code == 422
    typed = boxes("until", "18", "12", "2026")
    assert manager.send(path, typed).status_code == 422
    assert manager.send(path, {**typed, "reason": "Closed"}).status_code == 303
    assert "Friday 18 December 2026" in site.find_returns(case).requests[0].due
    manager.send(f"/requests/{request_id}/cancel", {}, of=path)
    assert site.get(AgencyRequest, request_id).state is RequestState.CANCELLED
    assert site.find_returns(case).requests[0].answer == "Withdrawn"
    assert "was withdrawn" in manager.get(f"/requests/{request_id}").text


def test_an_agency_reads_its_request_and_sends_files_without_scripts(site, request_id, monkeypatch):
    """A plain form with two files is streamed: sealed, checked, receipted; no temporary file."""

    def no_file(*_, **__):
        raise AssertionError("a temporary file was opened")

    for name in ("TemporaryFile", "NamedTemporaryFile", "SpooledTemporaryFile", "mkstemp"):
        monkeypatch.setattr(tempfile, name, no_file)
    officer = site.officer()
    page = officer.get(f"/requests/{request_id}")
    assert CHILD in page.text
    assert "section 16H" in page.text
    files = [(io.BytesIO(b"%PDF " + bytes([n])), f"{CHILD} {n}.pdf") for n in range(2)]
    path = f"/requests/{request_id}/upload"
    answer = officer.upload(path, {"file": files}, of=f"/requests/{request_id}")
    assert (answer.status_code, answer.headers["Location"]) == (303, f"/requests/{request_id}")
    assert "It is being checked" in officer.get(f"/requests/{request_id}/files").text
    site.work()
    shown = officer.get(f"/requests/{request_id}/receipt").text
    assert shown.count("Download the signed receipt") == 2
    assert "Records received" in officer.get("/requests").text
    document = site.find(Document)[0]
    receipt = officer.get(f"/documents/{document.id}/receipt")
    assert receipt.headers["Content-Disposition"].startswith("attachment")
    assert CHILD not in receipt.text


@pytest.mark.parametrize(
    ("body", "words"),
    [
        ({}, "Choose a file"),
        ({"file": (io.BytesIO(b""), "empty.pdf")}, "empty"),
        ({"other": (io.BytesIO(b"x"), "a.pdf")}, "Choose a file"),
    ],
)
def test_a_form_without_a_usable_file_says_so(site, request_id, body, words):
    """Nothing chosen, an empty file, another field: the page comes back with the reason."""
    path = f"/requests/{request_id}"
    answer = site.officer().upload(f"{path}/upload", {**body, "x": "y"}, of=path)
    assert answer.status_code == 422
    assert words in answer.text


def test_a_corrected_version_without_a_file_is_asked_for_again(site, request_id):
    """The form comes back as the one for a corrected version, and what it sends replaces the old."""
    old = site.document(request_id)
    officer = site.officer()
    path, form = f"/requests/{request_id}/upload", f"/documents/{old.id}/replace"
    answer = officer.upload(path, {"x": "y"}, of=form, replaces=old.id)
    assert answer.status_code == 422
    assert "Choose a file to send" in answer.text
    assert f'action="{path}?replaces={old.id}&amp;' in answer.text
    right = {"file": (io.BytesIO(b"%PDF right"), "right.pdf")}
    assert officer.upload(path, right, of=form, replaces=old.id).status_code == 303
    site.work()
    assert site.get(Document, old.id).state is DocumentState.REPLACED


def test_another_agencys_document_is_not_named_in_a_form_that_comes_back(site, case, request_id):
    """An address that names it leads to the page of one's own request."""
    theirs = site.document(*site.ask(case, site.agencies[1]), agency=site.agencies[1])
    path = f"/requests/{request_id}"
    answer = site.officer().upload(f"{path}/upload", {"x": "y"}, of=path, replaces=theirs.id)
    assert answer.status_code == 422
    assert theirs.id not in answer.text
    assert "notes.pdf" not in answer.text


def test_a_form_that_breaks_off_leaves_no_document(site, request_id):
    """A body cut in the middle is refused and what came is never taken for a file."""
    officer = site.officer()
    token = officer.form_token(f"/requests/{request_id}")
    answer = officer.client.post(
        f"/requests/{request_id}/upload?form-token={token}",
        data=b'--x\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\nhalf',
        content_type="multipart/form-data; boundary=x",
        headers={"Origin": "http://localhost"},
    )
    assert answer.status_code == 422
    site.work()
    assert site.find(Document) == []
    assert [one.state for one in site.find(Upload)] == [UploadState.OPEN]


def test_an_upload_without_the_forms_token_is_refused(site, request_id):
    """Another site cannot post files in somebody's name."""
    officer = site.officer()
    officer.get("/requests")
    answer = officer.client.post(
        f"/requests/{request_id}/upload", data={"file": (io.BytesIO(b"x"), "a")}
    )
    assert answer.status_code == 403
    assert site.find(Upload) == []


def test_a_refused_file_is_explained_to_the_agency(site, request_id):
    """The page says what is wrong with the file and what to do."""
    site.sandbox.answer = {"file_type": "pdf", "findings": ["file-encrypted"]}
    upload = site.send(request_id, b"x")
    site.work()
    page = site.officer().get(f"/requests/{request_id}").text
    assert "Remove the protection" in page.replace("\n", " ")
    assert site.get(Upload, upload).state is UploadState.REFUSED


def test_the_wrong_childs_file_is_taken_back_with_one_click(site, case, request_id):
    """One button on the page: quarantined, and who opened it is a click away."""
    document = site.document(request_id)
    officer = site.officer()
    page = f"/requests/{request_id}"
    assert "withdraw it" in officer.get(page).text
    path = f"/documents/{document.id}/withdraw"
    assert officer.send(path, {"reason": "wrong-child"}, of=page).status_code == 303
    assert site.get(Document, document.id).state is DocumentState.WITHDRAWN
    assert f'href="/library/documents/{document.id}/seen"' in officer.get(page).text
    assert officer.send(path, {"reason": "because"}, of=page).status_code == 422


def test_managers_see_whom_proved_editions_are_for(site, case, request_id):
    """Each once, without those that were withdrawn; family members are named to no one else."""
    document = site.document(request_id)
    told = {"FAMILY:Father B": "proved", "PANEL": "proved", "REVIEWER": "withdrawn"}
    with site.unit() as uow:
        for number, (audience, state) in enumerate([*told.items(), ("PANEL", "proved")]):
            key, now = f"edition-{number}", START
            uow.add(EditionNote(key, case, document.id, audience, EditionState(state), now))
    assert site.find_returns(case).documents[0].recipients == "Father B, National Panel"
    assert "Father B" not in site.officer().get(f"/requests/{request_id}").text


def test_a_nil_return_is_offered_while_no_file_stands(site, request_id):
    """Neither a refused file nor one that was taken back is an answer; one in the checks may be."""
    officer, page = site.officer(), f"/requests/{request_id}"
    link = f"{page}/nil-return"
    site.sandbox.answer = {"file_type": "pdf", "findings": ["file-encrypted"]}
    site.send(request_id, b"x")
    assert link not in officer.get(page).text
    site.work()
    assert link in officer.get(page).text
    document = site.document(request_id)
    assert link not in officer.get(page).text
    site.take_back(document)
    assert link in officer.get(page).text


def test_a_nil_return_takes_one_form(site, request_id):
    """Systems and the statement; without either the form comes back."""
    officer = site.officer()
    path = f"/requests/{request_id}/nil-return"
    assert officer.send(path, {"systems": "A"}).status_code == 422
    assert officer.send(path, {"confirmed": "yes"}).status_code == 422
    answer = officer.send(path, {"systems": "SystmOne\nArchive", "confirmed": "yes"})
    assert answer.status_code == 303
    assert "nil return was signed" in officer.get(f"/requests/{request_id}").text


def test_an_unfinished_upload_can_be_cancelled(site, request_id):
    """The page offers to give it up."""
    upload = site.start(request_id, 10)
    officer = site.officer()
    page = f"/requests/{request_id}"
    assert "Not finished" in officer.get(page).text
    officer.send(f"/uploads/{upload.id}/cancel", {}, of=page)
    assert site.get(Upload, upload.id).state is UploadState.ABANDONED


def test_other_agencies_and_strangers_find_nothing(site, case, request_id):
    """Another agency's request, document or case looks like an address that does not exist."""
    document = site.document(request_id)
    other = site.officer(1)
    nowhere = other.get("/cases/case-none")
    paths = (
        f"/requests/{request_id}",
        f"/requests/{request_id}/files",
        f"/documents/{document.id}/receipt",
        f"/cases/{case}",
        f"/cases/{case}/decision",
    )
    for path in paths:
        answer = other.get(path)
        assert answer.status_code == nowhere.status_code == 404
    assert "There are no requests" in other.get("/requests").text


# --- the decision -----------------------------------------------------------------------------


def decision_form(**changes):
    """A complete decision as the form sends it."""
    sent = {
        "based_on": "0",
        "rapid_review": CONTENT.rapid_review,
        "outcome": CONTENT.outcome.value,
        "rationale": CONTENT.rationale,
        "national_view": CONTENT.national_view.value,
        "national_reason": CONTENT.national_reason,
    }
    for one in Criterion:
        sent |= {f"{one}-met": "yes", f"{one}-reason": "As set out."}
    return {**sent, **changes}


def enrolled(site, person):
    """Give somebody an authenticator app."""
    sealed = site.vault.seal_value("directory", TOTP_PURPOSE, SECRET.encode())
    with site.unit() as uow:
        uow.save(replace(uow.get(Person, person), sealed_totp=sealed, totp_on=True))


def code(site):
    """The code the app shows now."""
    return pyotp.TOTP(SECRET).at(site.clock.now())


@pytest.mark.parametrize("page", ["decision/edit", "threshold"])
def test_a_long_form_states_the_time_there_is(manager, case, page):
    """The session lasts as long as the form says, however old the access it was opened with."""
    stated = re.findall(r"(\d+) minutes", manager.get(f"/cases/{case}/{page}").text)
    assert len(stated) == 2, "once for everybody, once for browsers without scripts"
    assert all(timedelta(minutes=int(one)) <= IDLE - 2 * ACCESS_LIFE for one in stated)


def test_a_decision_is_written_checked_and_signed_on_a_phone(site, manager, case):
    """Write, send for checking, sign with a code: the state is shown at each step."""
    site.appoint_all(case)
    edit = f"/cases/{case}/decision/edit"
    assert "Nothing has been written" in manager.get(f"/cases/{case}/decision").text
    assert manager.send(edit, decision_form()).status_code == 303
    decision = site.find(Decision)[0]
    page = f"/cases/{case}/decision"
    assert CONTENT.rationale.replace("'", "&#39;") in manager.get(page).text
    prepared = manager.send(f"/decisions/{decision.id}/prepare", {"version": "1"}, of=page)
    assert prepared.status_code == 303
    assert "Being checked for identifying details" in manager.get(page).text
    with site.unit() as uow:
        uow.save(replace(uow.get(Decision, decision.id), state=DecisionState.OPEN))
    enrolled(site, LA)
    signatory = site.browser(LA, Role.SIGNATORY)
    assert "CSPR-2026-0001" in signatory.get("/decisions").text
    assert "Sign for: Local authority" in signatory.get(page).text
    sent = {"version": "1", "content_hash": decision.content_hash, "choice": "agree"}
    path = f"/decisions/{decision.id}/sign"
    wrong = signatory.send(path, {**sent, "code": "000000"}, of=page)
    assert (wrong.status_code, site.events("decision.signed")) == (422, [])
    assert signatory.send(path, {**sent, "code": code(site)}, of=page).status_code == 303
    shown = signatory.get(page).text
    assert "Signed: Name of per-la" in shown
    assert "Sign for" not in shown


def test_a_code_is_used_once(site, case):
    """The same code cannot sign twice, even for another seat."""
    site.appoint_all(case)
    version = site.open_for_signature(case)
    enrolled(site, LA)
    signatory, page = site.browser(LA, Role.SIGNATORY), f"/cases/{case}/decision"
    sent = {"version": "1", "content_hash": "0" * 64, "choice": "agree"}
    path, used = f"/decisions/{version.decision}/sign", code(site)
    assert signatory.send(path, {**sent, "code": used}, of=page).status_code == 422
    again = signatory.send(
        path, {**sent, "content_hash": version.content_hash, "code": used}, of=page
    )
    assert "used before" in again.text
    assert signatory.send(path, {**sent, "choice": ""}, of=page).status_code == 422


@pytest.mark.parametrize("way", ["page", "api"])
def test_a_dissent_without_reasons_leaves_the_code(site, case, way):
    """Whoever forgets the reasons writes them and sends the same code."""
    site.appoint_all(case)
    version = site.open_for_signature(case)
    enrolled(site, LA)
    signatory, path = site.browser(LA, Role.SIGNATORY), f"/decisions/{version.decision}/sign"
    sent = {"content_hash": version.content_hash, "code": code(site)}

    def send(reason: str):
        if way == "api":
            body = {**sent, "version": 1, "dissents": True, "reason": reason}
            return signatory.api("POST", path, json=body)
        form = {**sent, "version": "1", "choice": "dissent", "reason": reason}
        return signatory.send(path, form, of=f"/cases/{case}/decision")

    first = send(" ")
    assert (first.status_code, "why you dissent" in first.text) == (422, True)
    assert send("Not agreed").status_code in {201, 303}


@pytest.mark.parametrize("lost", [1, 2, 3])
@pytest.mark.parametrize("way", ["page", "api"])
def test_a_signature_outlasts_a_lost_race(site, case, monkeypatch, way, lost):
    """Whichever unit of work has to be begun again, the code counts and the log has one entry."""
    site.appoint_all(case)
    version = site.open_for_signature(case)
    enrolled(site, LA)
    signatory, path = site.browser(LA, Role.SIGNATORY), f"/decisions/{version.decision}/sign"
    sent = {"content_hash": version.content_hash, "code": code(site)}
    lose_race(monkeypatch, lost)
    if way == "page":
        form = {**sent, "version": "1", "choice": "agree"}
        answer = signatory.send(path, form, of=f"/cases/{case}/decision")
    else:
        answer = signatory.api("POST", path, json={**sent, "version": 1})
    assert answer.status_code in {201, 303}
    assert len(site.find(Signature)) == len(site.vault.logged("decision-signed")) == 1


def test_gaps_and_lost_updates_come_back_with_what_was_typed(site, manager, case):
    """Nothing a person wrote is lost when the form is refused."""
    edit = f"/cases/{case}/decision/edit"
    gap = manager.send(edit, decision_form(outcome="", rationale="My long text"))
    assert gap.status_code == 422
    assert "Choose what the partners decide" in gap.text
    assert "My long text" in gap.text
    manager.send(edit, decision_form())
    lost = manager.send(edit, decision_form(rationale="My other text"))
    assert lost.status_code == 422
    assert "My other text" in lost.text


def test_a_decision_that_was_overtaken_can_be_saved_after_a_look(site, manager, case):
    """Somebody else's version, or one's own whose answer was lost, does not lock the text in."""
    edit = f"/cases/{case}/decision/edit"
    assert "since you opened this form" not in manager.get(edit).text
    manager.send(edit, decision_form())
    overtaken = manager.send(edit, decision_form(rationale="My other text"))
    assert "since you opened this form" in overtaken.text
    [based_on] = re.findall(r'name="based_on" value="(\d+)"', overtaken.text)
    again = decision_form(rationale="My other text", based_on=based_on)
    assert manager.send(edit, again).status_code == 303
    assert "My other text" in manager.get(f"/cases/{case}/decision").text
    assert site.find(Decision)[0].version == 2


def test_the_criteria_of_a_decision_are_told_apart(manager, case):
    """Each has a label for its reason and a message of its own."""
    edit = f"/cases/{case}/decision/edit"
    labels = re.findall(r'for="[a-z-]+-reason">\s*([^<]+?)\s*<', manager.get(edit).text)
    assert len(set(labels)) == len(Criterion)
    gaps = manager.send(edit, decision_form(**{f"{one}-met": "" for one in Criterion}))
    assert set(summary(gaps)) == {f"{one}-met" for one in Criterion}
    assert len(set(summary(gaps).values())) == len(Criterion)


def test_an_incomplete_decision_cannot_be_sent_for_checking(site, manager, case):
    """The page says what is missing."""
    manager.send(f"/cases/{case}/decision/edit", decision_form(rationale=""))
    decision, page = site.find(Decision)[0], f"/cases/{case}/decision"
    answer = manager.send(f"/decisions/{decision.id}/prepare", {"version": "1"}, of=page)
    assert answer.status_code == 422
    assert "Enter the rationale" in answer.text


def test_blocked_and_annexes_are_shown(site, manager, case, request_id):
    """The number of places is shown; annexes carry their stage."""
    document = site.document(request_id)
    version = site.write(case, annexes=(document.id,))
    with site.unit() as uow:
        head = uow.get(Decision, version.decision)
        uow.save(replace(head, state=DecisionState.BLOCKED, blocked_places=2))
    page = manager.get(f"/cases/{case}/decision").text
    assert "found in 2 places" in page
    assert "copy is not approved yet" in page
    assert "checked" in manager.get(f"/cases/{case}/decision/edit").text


def test_a_complete_decision_can_be_written_anew_until_the_panel_has_it(site, manager, case):
    """Somebody in it was registered since: the page says so and begins another from its text."""
    site.appoint_all(case)
    version = site.open_for_signature(case)
    for person in (LA, ICB, POLICE):
        site.sign(version, person)
    page, edit = f"/cases/{case}/decision", f"/cases/{case}/decision/edit"
    assert "Write a new decision" in manager.get(page).text
    assert "identifies a person" not in manager.get(page).text
    with site.unit() as uow:
        decisions.decision_blocked(version.decision, 1, 2, **site.ports(uow))
    assert "found in 2 places" in manager.get(page).text
    assert "Remove the identifying details" in manager.get(f"/cases/{case}").text
    begun = manager.get(edit).text
    assert CONTENT.rapid_review in begun
    assert 'name="based_on" value="0"' in begun
    with site.unit() as uow:
        uow.save(replace(uow.get(Decision, version.decision), receipt="rcp-1"))
    assert "for an earlier notification" in manager.get(page).text
    with site.unit() as uow:
        uow.add(ClockFact("fact-1", case, FactKind.PANEL_RECEIVED, START, START, "notification"))
    shown = manager.get(page).text
    assert "Write a new decision" not in shown
    assert "found in 2 places" not in shown


def test_signatories_are_appointed_with_a_last_day(site, manager, case):
    """A delegate until a day; a second seat for the same person is refused."""
    path, page = f"/cases/{case}/signatories", f"/cases/{case}/people"
    assert "Nobody has been appointed" in manager.get(page).text
    sent = {"person": LA, "seat": "la", "delegate": "yes", **boxes("until", "31", "12", "2026")}
    assert manager.send(path, sent, of=page).status_code == 303
    assert "until the end of 31 December 2026" in manager.get(page).text
    assert manager.send(path, {"person": LA, "seat": "icb"}, of=page).status_code == 422
    assert manager.send(path, {"person": LA}, of=page).status_code == 422
    assert manager.send(path, {**sent, "until-day": "x"}, of=page).status_code == 422


def test_the_case_page_names_people_and_shows_moved_dates(site, manager, case, request_id):
    """Managers, signatories, who recorded what, and every date that moved."""
    site.appoint_all(case)
    page = f"/requests/{request_id}/extension"
    manager.send(page, {"reason": "Closed", **boxes("until", "18", "12", "2026")})
    shown = "".join(manager.get(f"/cases/{case}/{one}").text for one in ("record", "clocks"))
    for words in (
        "Name of per-manager",
        "Local authority: Name of per-la",
        "Agency return, Agency 1: 14 December 2026 became 18 December 2026",
    ):
        assert words in shown


def test_a_clock_that_no_longer_runs_has_no_date(site, manager, case):
    """After new awareness the review waits for another notification, and the page says so."""
    site.clock.move(days=1)
    sent = boxes("happened", "1", "12", "2026", "9:00")
    assert manager.send(f"/cases/{case}/facts/aware", sent).status_code == 303
    shown = manager.get(f"/cases/{case}/clocks").text
    assert "Rapid review to the Panel: 21 December 2026 became no date" in shown


def test_other_services_are_told_what_a_case_has_received(site, case, request_id):
    """First what is on the way, then what came in and its status, without the file's name."""
    assert site.find_returns(case).documents == ()
    upload = site.send(request_id, b"x")
    assert site.find_returns(case).arriving == 1
    site.check(upload)
    returns = site.find_returns(case)
    [document] = returns.documents
    assert (document.called, document.status) == ("A-01 Agency return", "Waiting to be read")
    assert returns.arriving == 0
    assert CHILD not in repr(returns)


def test_a_long_board_has_pages_and_a_way_to_find_a_case(site, manager, monkeypatch):
    """More cases than fit lead to a second page; a reference leads to its case or says so."""
    monkeypatch.setattr(board.board, "__kwdefaults__", {"page": 1, "size": 2})
    cases = [site.open_case() for _ in range(3)]
    first, second = manager.get("/cases"), manager.get("/cases?page=2")
    assert "This is page 1 of 2" in first.text
    assert 'href="/cases?page=2"' in first.text
    assert "This is page 2 of 2" in second.text
    assert "This is page 1 of 2" in manager.get("/cases?page=junk").text
    found = manager.get("/cases/find?reference=cspr-2026-0002")
    assert found.headers["Location"] == f"/cases/{cases[1]}"
    missed = manager.get("/cases/find?reference=CSPR-1999-0001")
    assert missed.status_code == 404
    assert "No case has this reference" in missed.text


def test_a_search_of_the_board_that_is_too_long_is_refused_and_not_cut(site, manager):
    """Its beginning would find the case."""
    site.open_case()
    words = "CSPR " * 60 + "unheard"
    page = manager.send("/cases/find", {"words": words}, of="/cases")
    assert page.status_code == 422
    assert "300 characters or fewer" in page.text
    assert words in page.text


def test_a_case_whose_manager_has_left_is_taken_on_by_another(site, manager, case):
    """Else nobody could ever add a person to it, and its reminders would reach nobody."""
    site.add_person("per-next")
    after = site.browser("per-next", Role.MANAGER)
    path = f"/cases/{case}/take-on"
    assert ">Unassigned</strong>" not in after.get("/cases").text
    assert after.send(path, {}, of="/cases").status_code == 409
    with site.unit() as uow:
        uow.save(replace(uow.get(Person, MANAGER), active=False))
    assert ">Unassigned</strong>" in site.browser(LA, Role.SIGNATORY).get("/cases").text
    assert "Assign to me" in after.get("/cases").text
    for _ in range(2):
        assert after.send(path, {}, of="/cases").status_code == 303
    assert ">Unassigned</strong>" not in after.get("/cases").text
    assert after.get(f"/cases/{case}/people").status_code == 200
    site.clock.move(days=30)
    with site.unit() as uow:
        deadlines.refresh(case, "timer", **site.ports(uow))
    assert site.events("clock.changed")[-1].body["owners"] == ["per-next"]


def test_a_case_is_drawn_once_for_all_and_each_sees_what_they_may(site, case, monkeypatch):
    """Nobody gets the links and buttons of whoever looked before, nor a board that has changed."""
    holds = ["one"]
    monkeypatch.setattr(SqlUnitOfWork, "as_of", lambda _: holds[0])
    site.appoint_all(case)
    site.add_person("per-next")
    with site.unit() as uow:
        uow.save(replace(uow.get(Person, MANAGER), active=False))
    link, button = f'href="/cases/{case}"', f'formaction="/cases/{case}/take-on"'
    people = site.browser(LA, Role.SIGNATORY), site.browser("per-next", Role.MANAGER)

    def seen():
        pages = [one.get("/cases").text for one in people]
        return [(link in page, button in page) for page in pages]

    assert seen() == [(True, False), (False, True)]
    drawn = shown.drawn.cache_info().misses
    assert seen() == [(True, False), (False, True)]
    assert shown.drawn.cache_info().misses == drawn
    form = people[1].get("/cases").text.partition('<form method="post"')[2].partition("</form>")[0]
    assert 'name="csrf_token"' in form
    assert button in form
    assert people[1].send(f"/cases/{case}/take-on", {}, of="/cases").status_code == 303
    holds[0] = "two"
    assert seen() == [(True, False), (True, False)]


def test_the_threshold_is_judged_in_words(site, manager, case):
    """Every part is needed; what was decided before stays on the page."""
    path = f"/cases/{case}/threshold"
    parts = dict.fromkeys(
        ("abuse_or_neglect", "death_or_harm", "partners_views", "reasons"), "As known today"
    )
    assert manager.send(path, {**parts, "met": "maybe"}).status_code == 422
    assert manager.send(path, {**parts, "reasons": " ", "met": "yes"}).status_code == 422
    assert manager.send(path, {**parts, "reasons": "x" * 20_001, "met": "no"}).status_code == 422
    assert manager.send(path, {**parts, "met": "no"}).status_code == 303
    shown = manager.get(path).text
    assert "Not met: recorded" in shown
    assert "As known today" in shown


def test_a_proclaimed_holiday_is_added_once(site, manager, case):
    """The day is named on the page and counted from then on."""
    sent = {"name": "Proclaimed holiday", **boxes("on", "2", "12", "2026")}
    assert manager.send("/holidays", {"name": "x"}).status_code == 422
    assert manager.send("/holidays", {**sent, "name": ""}).status_code == 422
    assert manager.send("/holidays", sent).status_code == 303
    assert manager.send("/holidays", sent).status_code == 422
    assert "2 December 2026: Proclaimed holiday (added here)" in manager.get("/holidays").text
    assert "21 December 2026 became 22 December 2026" in manager.get(f"/cases/{case}/clocks").text


def test_a_holiday_added_by_mistake_is_removed_and_the_dates_come_back(site, manager, case):
    """Else every clock would go on allowing a day that there is not, also once the day is past."""
    sent = {"name": "Wrong day", **boxes("on", "1", "12", "2026")}
    assert manager.send("/holidays", sent).status_code == 303
    site.clock.move(days=2)
    [remove] = re.findall(r"/holidays/hol-[^/]+/remove", manager.get("/holidays").text)
    for _ in range(2):  # a second press finds it gone
        assert manager.send(remove, {}, of="/holidays").status_code == 303
    assert "Wrong day" not in manager.get("/holidays").text
    assert "22 December 2026 became 21 December 2026" in manager.get(f"/cases/{case}/clocks").text
    assert len(site.vault.logged("holiday-removed")) == 1


def test_a_corrected_version_replaces_the_first(site, request_id):
    """The agency's page leads to a form whose file becomes the next version."""
    document = site.document(request_id)
    officer = site.officer()
    assert f"/documents/{document.id}/replace" in officer.get(f"/requests/{request_id}").text
    of = f"/documents/{document.id}/replace"
    assert f"{CHILD} notes.pdf" in officer.get(of).text
    token = officer.form_token(of)
    answer = officer.client.post(
        f"/requests/{request_id}/upload?replaces={document.id}&form-token={token}",
        data={"file": (io.BytesIO(b"%PDF better"), "better.pdf")},
        content_type="multipart/form-data",
        headers={"Origin": "http://localhost"},
    )
    assert answer.status_code == 303
    site.work()
    newest = site.find(Document, replaces=document.id)[0]
    assert newest.version == 2
    assert site.get(Document, document.id).state is DocumentState.REPLACED

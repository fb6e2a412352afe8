"""The board of a case: chosen recipients, given work, totals and filters."""

import json
import re
from dataclasses import replace

import pytest
import sqlalchemy as sa

from services.redaction.domain.recipients.choices import RecipientChoice
from services.redaction.domain.records import EditionState, Review, ReviewState
from services.redaction.domain.register.entries import load_register
from services.redaction.handlers.building.schedules import list_rows
from services.redaction.handlers.documents.recipients.choices import list_chosen
from services.redaction.web.board import page as board
from shared.domain.access.policy import Role
from shared.domain.copies.audience import Audience
from tests.builders.redaction.board import COLLEAGUE, MOTHER, join, name, write
from tests.builders.redaction.room import CASE, REGISTER
from tests.builders.redaction.site import APPROVER, MANAGER, OFFICER, Site, reading_site, submitted
from tests.plain_words import jargon_in, said

PLAIN = b"Amelia lives with Becky.\nAunt Carol came twice."
BOARD = f"/cases/{CASE}/board"


@pytest.fixture
def site(make_database, clock) -> Site:
    """The service with its people and one case."""
    return reading_site(make_database, clock)


def call(site: Site, path: str, status: int = 200, by: str = OFFICER, **body: object) -> dict:
    """Ask the case's API; with a body, by POST."""
    answer = site.app.test_client().open(
        f"/api/v1/cases/{CASE}/{path}",
        method="POST" if body else "GET",
        json=body or None,
        headers={"Authorization": f"Bearer {site.token(by)}"},
    )
    assert answer.status_code == status, answer.text
    return answer.get_json(silent=True)


def choose(site: Site, documents: str, whom: str, status: int = 200, **more: object) -> dict:
    """Give documents to a recipient through the API, unless ``give`` says otherwise."""
    body = {"documents": documents.split(), "audiences": [whom], "give": True} | more
    return call(site, "recipients", status, **body)


def chosen(site: Site, document: str) -> tuple[str, ...]:
    """Who is to get a document."""
    with site.units() as uow:
        return list_chosen(uow.get(Review, document), uow)


def row(site: Site, document: str) -> dict:
    """A document as the board's API has it."""
    return next(one for one in call(site, "board")["documents"] if one["id"] == document)


def listed(page: str) -> list[str]:
    """The documents that can be ticked on a page."""
    return re.findall(r'name="document" id="[^"]+" value="([^"]+)"', page)


def test_returns_are_for_the_professionals_on_the_case_and_for_no_relative(site: Site):
    """Partners who read with names need no copy; an approval by hand suggests only professionals."""
    for document in "abc":
        site.accept(document, write(document))
    assert chosen(site, "a") == ()
    join(site, "per-r", "reviewer")
    join(site, "per-p", "delegated-safeguarding-partner")
    assert chosen(site, "a") == ("REVIEWER", "PARTNER")
    site.hear("reading.chosen", names=True, number=1)
    choose(site, "a", "PANEL")
    site.through("a", "REVIEWER", "PANEL", MOTHER)
    assert (chosen(site, "a"), chosen(site, "b")) == (("REVIEWER", "PANEL", MOTHER), ("REVIEWER",))
    site.through("b", "REVIEWER", "PANEL")
    assert chosen(site, "c") == ("REVIEWER", "PANEL")


def test_what_is_said_of_all_returns_holds_for_later_ones_but_never_for_a_relative(site: Site):
    """A corrected version keeps the choice and the colleague of the one that it corrects."""
    join(site, "per-r", "reviewer")
    for document in "ab":
        site.accept(document, write(document))
    assert choose(site, "a b", "PANEL")["for_later"] == ["PANEL"]
    assert choose(site, "a b", MOTHER)["for_later"] == []
    choose(site, "a", "REVIEWER", give=False)
    call(site, "assignments", 204, documents=["a"], person=OFFICER)
    site.accept("c", write("c"))
    site.accept("a2", PLAIN, replaces="a")
    site.accept("a3", PLAIN, replaces="a2")
    assert (chosen(site, "c"), chosen(site, "a3")) == (("REVIEWER", "PANEL"), ("PANEL", MOTHER))
    assert row(site, "a3")["officer"] == OFFICER
    assert choose(site, "a", MOTHER, 409, give=False)["code"] == "review-closed"


def test_the_partnerships_papers_go_to_whom_they_were_written_for(site: Site):
    """A letter cannot be given to anybody else, also among many documents."""
    site.accept("a", write("a"))
    for key, purpose, audience in (("letter", "family-letter", MOTHER), ("rr", "rapid-review", "")):
        event = site.accepted(key, write(key))
        site.again(replace(event, body={**event.body, "agency": "partnership"}))
        site.hear("document.written", document=key, people=[MANAGER], audience=audience)
        name(site, key, key, purpose)
    assert choose(site, "a letter", "REVIEWER")["skipped"] == ["letter"]
    assert (chosen(site, "letter"), chosen(site, "rr")) == ((MOTHER,), ("PANEL", "PARTNER"))
    for whom in ("FAMILY:Stranger", "PUBLIC", "OWN"):
        assert choose(site, "a", whom, 422)["code"] == "audience-unknown"
    choose(site, "a of-another-case", "PANEL", 404)


def test_a_recipient_who_is_added_reopens_the_document_for_them_alone(site: Site):
    """A relative waits for her passages, the other copy stands, and in the end it is finished."""
    site.accept("a", write("a"))
    site.through("a", "PANEL")
    [panels], told = site.editions("a"), len(site.sent("review.submitted"))
    assert row(site, "a")["stage"] == "finished"
    choose(site, "a", MOTHER, by=MANAGER)
    assert len(site.sent("review.submitted")) == told, "a second reader can do nothing yet"
    assert (row(site, "a")["stage"], row(site, "a")["waiting"]) == ("second-reader", [MOTHER])
    officer, approver = site.browser(OFFICER), site.browser(APPROVER)
    assert "Choose passages for Mother" in said(officer.get(BOARD))
    assert "1 document is waiting for you. 0 of 1 finished" in said(officer.get("/"))
    assert "waiting for you" not in said(approver.get("/"))
    site.answer("a", MOTHER)
    assert len(site.approve("a", MOTHER)) == 1
    site.work()
    assert "1 of 1 finished" in said(approver.get("/"))
    assert len(site.sent("review.submitted")) == told + 1, "when her passages were sent on"
    join(site, "per-r", "reviewer")
    assert (row(site, "a")["waiting"], len(site.sent("review.submitted"))) == (
        ["REVIEWER"],
        told + 2,
    )
    assert "Shared with 2 of 3 To approve for" in said(approver.get(BOARD))
    assert "1 document is waiting for you. 0 of 1 finished" in said(approver.get("/"))
    assert site.review("a").state is ReviewState.SUBMITTED
    assert panels in site.editions("a", EditionState.PROVED)
    [entry] = site.vault.logged("recipient-chosen")
    assert dict(entry.facts) == {"actor": MANAGER, "audience": MOTHER, "documents": "a"}


def test_a_document_that_was_approved_before_recipients_were_chosen_stays_finished(site: Site):
    """It gains no default, also once somebody else is chosen or a correction arrives."""
    site.accept("a", write("a"))
    site.through("a", "PANEL")
    site.do(lambda uow: uow.remove(RecipientChoice, "a"))
    join(site, "per-r", "reviewer")
    assert (chosen(site, "a"), row(site, "a")["stage"]) == (("PANEL",), "finished")
    choose(site, "a", MOTHER)
    site.accept("a2", PLAIN, replaces="a")
    assert chosen(site, "a2") == ("PANEL", MOTHER)


def test_taking_off_a_recipient_who_has_a_copy_asks_first_and_withdraws_it(site: Site):
    """Only what was listed is agreed to. The schedule keeps the document; approving chooses again."""
    for document in "ab":
        site.accept(document, write(document))
    site.through("a", "REVIEWER", MOTHER)
    assert choose(site, "a", MOTHER, 409, give=False)["code"] == "copies-held"
    assert len(choose(site, "a", MOTHER, give=False, dry_run=True)["withdraws"]) == 1
    officer = site.browser(OFFICER)
    form = {"do": "remove", "document": ["a", "b"], "audience": MOTHER}
    assert "Document 1: Mother" in said(officer.post(BOARD, BOARD, 200, **form))
    site.through("b", MOTHER)
    assert "Withdraw 2 copies?" in officer.post(BOARD, BOARD, 200, agreed=f"a {MOTHER}", **form)
    assert not site.sent("edition.withdrawn")
    page = officer.post(BOARD, BOARD, agreed=f"a {MOTHER},b {MOTHER}", **form)
    assert "2 documents: not chosen for Mother." in page
    assert {(one["audience"], one["reason"]) for one in site.sent("edition.withdrawn")} == {
        (MOTHER, "not-chosen")
    }
    assert [row(site, one)["stage"] for one in "ab"] == ["finished", "for-nobody"]
    register = load_register(json.dumps(REGISTER))
    with site.units() as uow:
        rows = list_rows(CASE, Audience.parse(MOTHER), register, uow)
    assert [(one.review.id, one.editions, one.is_chosen) for one in rows] == [
        ("a", (), False),
        ("b", (), False),
    ]
    site.approve("a", MOTHER)
    assert chosen(site, "a") == ("REVIEWER", MOTHER)
    choose(site, "a", MOTHER, give=False, withdraw=True)
    site.work()
    assert [one.audience for one in site.editions("a", EditionState.PROVED)] == ["REVIEWER"]


def test_given_work_comes_first_and_a_colleagues_is_skipped_and_warns(site: Site):
    """Opening a document does not take it; the work of somebody who leaves is free again."""
    join(site, COLLEAGUE, "redaction-officer")
    join(site, "per-r", "reviewer")
    for document in "abcd":
        site.accept(document, write(document))
    officer = site.browser(OFFICER)
    officer.post(BOARD, BOARD, do="assign", document=["a", "b"], to=COLLEAGUE)
    officer.post(BOARD, BOARD, do="assign", document="d", to=OFFICER)
    assert [one["person"] for one in site.sent("review.waiting")] == [COLLEAGUE]

    def find_next() -> str:
        return re.findall(r'/documents/(\w+)">Next document', officer.get(BOARD))[0]

    assert (find_next(), listed(officer.get(BOARD))) == ("d", list("dcab"))
    assert "assigned to another" not in officer.get("/documents/d")
    assert "assigned to another officer" in officer.get("/documents/a")
    assert "assigned to another" not in site.browser(APPROVER).get("/documents/a")
    assert (row(site, "a")["officer"], row(site, "a")["last_opened_by"]) == (COLLEAGUE, OFFICER)
    site.hear("work.asked", person=OFFICER)
    assert site.sent("work.counted") == [{"person": OFFICER, "documents": 2}]
    for document in "cd":
        site.decide_all(document)
        site.submit(document)
    assert "Next document" not in officer.get(BOARD)
    site.browser(APPROVER).post("/documents/d/approval", "/documents/d/send-back")
    assert [one["person"] for one in site.sent("review.waiting")] == [COLLEAGUE, OFFICER]
    officer.post(BOARD, BOARD, do="assign", document="d", to="nobody")
    site.hear("membership.revoked", membership=f"mem-{COLLEAGUE}", person=COLLEAGUE)
    assert find_next() == "a"
    for person in (COLLEAGUE, MANAGER):
        call(site, "assignments", 422, documents=["a"], person=person)


def test_filters_paging_and_choosing_all_that_a_filter_shows(site: Site, monkeypatch):
    """All means every page of the filter; a mistake keeps the ticks and says what to do."""
    monkeypatch.setattr(board, "ROWS_AT_ONCE", 2)
    for number, document in enumerate("abcd"):
        site.accept(document, write(document))
        name(site, document, f"X-0{number}", "police" if document == "d" else "health")
    submitted(site, "e", PLAIN)
    officer, health = site.browser(OFFICER), f"{BOARD}?words=HEALTH+x-0"
    page = officer.get(health)
    assert (listed(page), listed(officer.get(f"{health}&page=9"))) == (["a", "b"], ["c"])
    assert "0 of 5 documents finished, 0 of 5 pages" in said(page)
    assert re.search(
        r"officers: 4 , with \d+ suggestions to decide and 4 pages to look at", said(page)
    )
    assert jargon_in(page) == []
    [shown] = re.findall(r'name="shown" value="([^"]*)"', page)
    page = officer.post(health, health, do="give", which="shown", shown=shown, audience=MOTHER)
    assert "Mother : 0 of 3 documents shared" in said(page)
    assert "3 documents in this filter" in page
    for query, found in {
        f"recipient=not-chosen:{MOTHER}": "de",
        f"recipient=lacking:{MOTHER}&page=2": "c",
        "stage=second-reader&sender=agy-1&holder=nobody": "e",
        "sender=agy-2": "",
        f"holder={OFFICER}": "",
        "recipient=%00&page=-1": "",
    }.items():
        assert listed(officer.get(f"{BOARD}?{query}")) == list(found), query
    page = officer.post(BOARD, BOARD, 422, do="give", document="a")
    assert "Choose at least one recipient" in page
    assert 'value="a" checked' in page
    assert "Tick at least one" in officer.post(BOARD, BOARD, 422, do="give", audience=MOTHER)


def test_a_typed_title_is_for_the_redactors_and_the_board_for_the_cases_staff(site: Site):
    """The manager gets no link to the workbench or to the people; a reviewer gets nothing."""
    site.accept("a", write("a"))
    officer, titles = site.browser(OFFICER), "/documents/a/titles"
    officer.post(titles, titles, version=1, **{"title-1": "Notes of <b>visits</b>"})
    page = officer.get(f"{BOARD}?words=visits")
    assert "Notes of &lt;b&gt;visits" in page
    assert re.search(r'<a [^>]*href="([^"]+)"', page.partition("<h1")[2])[1].endswith("/people")
    managers = site.browser(MANAGER).get(BOARD)
    assert listed(managers) == ["a"]
    assert not re.search("visits|/documents/a(?!/read)|/people", managers.partition("<h1")[2])
    join(site, "per-r", "reviewer")
    site.browser("per-r").get(BOARD, 404)
    choose(site, "a", "REVIEWER", 404, by="per-r")


def test_more_documents_cost_no_more_queries_and_no_opening(site: Site):
    """In every state, on the board and on the queue."""

    def add_documents(number: int) -> None:
        for state in ("open", "sent", "released"):
            site.accept(f"{state}-{number}", write(f"{state}{number}"))
        site.decide_all(f"sent-{number}")
        site.submit(f"sent-{number}")
        site.through(f"released-{number}", "REVIEWER", MOTHER)

    def count_queries() -> int:
        asked, logged = [], len(site.vault.entries)

        def note(*given: object) -> None:
            asked.append(given[2])

        sa.event.listen(sa.Engine, "before_cursor_execute", note)
        try:
            for person in (OFFICER, APPROVER):
                for path in (BOARD, "/"):
                    site.browser(person).get(path)
        finally:
            sa.event.remove(sa.Engine, "before_cursor_execute", note)
        assert len(site.vault.entries) == logged
        return len(asked)

    for number in range(2):
        add_documents(number)
    few = count_queries()
    for number in range(2, 5):
        add_documents(number)
    assert 0 < count_queries() <= few


def test_intake_is_told_whenever_a_recipient_begins_or_ceases_to_wait(site: Site):
    """By an approval that leaves one out, a choice, or somebody joining or leaving the case."""

    def list_told() -> list[str]:
        return [one["stage"] for one in site.sent("document.progress") if one["stage"] != "reading"]

    site.accept("a", write("a"))
    choose(site, "a", "PARTNER")
    site.through("a", "PANEL")
    assert list_told() == ["submitted", "approved", "wanted"]
    choose(site, "a", "PARTNER", give=False)
    choose(site, "a", MOTHER, give=False)
    join(site, "per-r", "reviewer")
    site.hear("membership.revoked", membership="mem-per-r", person="per-r")
    choose(site, "a", "PARTNER")
    assert list_told()[3:] == ["not-wanted", "wanted", "not-wanted", "wanted"]


def test_an_answer_to_a_question_is_for_the_reviewer_and_sets_no_example(site: Site):
    """Approving it for the reviewer alone leaves the next return's recipients as they were."""
    for document in "abc":
        site.accept(document, write(document))
    site.hear(
        "document.named", document="b", reference="P-02", purpose="police", audience="REVIEWER"
    )
    site.hear("reading.chosen", names=True, number=1)
    site.through("a", "PANEL")
    assert chosen(site, "b") == ("REVIEWER",)
    site.through("b", "REVIEWER")
    assert chosen(site, "c") == ("PANEL",)


def test_a_return_waits_for_the_officer_only_while_somebody_is_to_get_it(site: Site):
    """An annex is for the Panel, but neither its approval nor the secretariat makes others so."""

    def list_waiting() -> list[str]:
        return re.findall(r'/documents/(\w+)">Next document', site.browser(OFFICER).get(BOARD))

    for document in "ab":
        site.accept(document, write(document))
    join(site, "per-s", str(Role.PANEL))
    assert list_waiting() == []
    site.hear("annexes.chosen", annexes=["b"])
    assert list_waiting() == ["b"]
    assert [told["person"] for told in site.sent("review.waiting")] == [OFFICER]
    site.through("b", "PANEL")
    assert list_waiting() == []
    choose(site, "a", "PARTNER")
    assert list_waiting() == ["a"]
    choose(site, "a", "PARTNER", give=False)
    told = [(body["document"], body["needed"]) for body in site.sent("document.needed")]
    assert told[-3:] == [("b", True), ("a", True), ("a", False)]
    site.through("a", "PANEL")
    assert site.sent("document.needed")[-1] == {"document": "a", "needed": True}


def test_the_page_has_the_tabs_and_starts_with_the_documents(site: Site):
    """The totals and the returns follow the list."""
    site.accept("a", write("a"))
    page = site.browser(OFFICER).get(BOARD)
    assert f'href="/cases/{CASE}/clocks"' in page
    assert ">People</a>" not in page
    assert page.index('name="document"') < page.index("Progress") < page.index('id="requests"')

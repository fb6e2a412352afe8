"""Who hears that a record which was sent on waits for a relative's passages to be chosen."""

import lxml.html
import pytest

from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing, give

__all__ = ["case", "exchange"]

FIRST, SECOND = "The baby was weighed at the clinic.", "The kitchen had been painted."
FATHER = "FAMILY:Father"
OFFICER = {"emailed": ["officers"], "stage": "not-wanted", "to_choose": 1}
SECOND_READER = {"emailed": ["second readers"], "stage": "wanted", "to_choose": 0}


def take_news(case):
    """Return who was emailed and what intake was last told, since the last call."""
    said = dict(case.exchange.said)
    case.exchange.said.clear()
    emails = {"review.waiting": "officers", "review.submitted": "second readers"}
    progress = said["document.progress"].body
    return {
        "emailed": [whom for event, whom in emails.items() if event in said],
        "stage": progress["stage"],
        "to_choose": progress["total"],
    }


def open_page(case, person, path):
    """Return a page of the case."""
    answer = case.exchange.visit("redaction", case.make_id(person), f"/cases/{case.id}/{path}")
    return lxml.html.fromstring(answer.text)


def choose_recipients(case, action, *audiences):
    """The manager gives the note to recipients on the board, or takes them off it."""
    board, document = f"/cases/{case.id}/board", case.make_id("note")
    answer = case.exchange.send_form(
        case.make_id("manager"), board, board, do=action, document=document, audience=[*audiences]
    )
    assert answer.status_code == 303
    case.settle()


@pytest.fixture
def note(case):
    """A case with a note that the reviewer has, and that no other professional is to get."""
    case.upload("note", f"{FIRST}\n\n{SECOND}")
    choose_recipients(case, "remove", "PANEL", "PARTNER")
    case.share("note", "reviewer")
    case.exchange.said.clear()
    return case


def test_a_record_goes_to_and_fro_between_the_officer_and_the_second_reader(note):
    """Only the one who can act hears of it, and the board leads the officer to the passages."""
    choose_recipients(note, "give", FATHER)
    assert take_news(note) == OFFICER
    [following] = open_page(note, "officer", "board").xpath("//a[.='Next document']/@href")
    assert following.endswith("/passages?audience=FAMILY:Father")
    assert not open_page(note, "approver", "board").xpath("//a[.='Next document']")

    Choosing(note, "note").show(FIRST).submit()
    assert take_news(note) == SECOND_READER
    Checking(note, "note").press("send-back", note="Show the second too.")
    assert take_news(note) == OFFICER


def test_an_officer_who_closes_a_copy_by_leaving_more_out_keeps_the_record(note):
    """The second reader can do nothing until she sends it on again."""
    give(note, "note", FIRST, SECOND)
    note.exchange.said.clear()
    Choosing(note, "note").go_to(SECOND).press("leave-out")

    assert note.read("note") == ""
    assert take_news(note) == OFFICER | {"emailed": []}


def test_a_corrected_version_that_is_only_for_a_relative_waits_for_the_officer(case):
    """Sending the document on does not send her passages on."""
    case.upload("note", FIRST)
    choose_recipients(case, "remove", "REVIEWER", "PANEL", "PARTNER")
    case.submit("note")
    give(case, "note", FIRST)
    case.upload("corrected", f"{FIRST}\n\n{SECOND}", replaces="note")
    case.exchange.said.clear()
    case.submit("corrected")

    assert take_news(case) == OFFICER


def test_a_subject_access_request_needs_passages_of_its_own(note):
    """The schedule leads to them, and then gives the reason for what is left out."""
    give(note, "note", FIRST)
    note.exchange.said.clear()
    note.announce("requester.changed", request="sar-1", audience=FATHER, open=True)
    note.settle()
    assert take_news(note) == OFFICER

    note.announce("deadline.changed", clock="sar-1.C13", code="C13", due_on="2030-01-01")
    schedule = f"schedule?request=sar-1&audience={FATHER}"
    [link] = open_page(note, "officer", schedule).xpath("//a[contains(., 'Choose passages')]")
    screen = Choosing(note, "note")
    screen.open(link.get("href"))
    screen.show(FIRST).go_to(SECOND).press("leave-out", reason="third-party").submit()
    [cell] = open_page(note, "officer", schedule).xpath("//*[@data-label='Withheld, and why']")
    assert cell.text_content().strip() == "Left out: third-party information"

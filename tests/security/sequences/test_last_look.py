"""What the second reader is told has changed since her last look."""

import hashlib
from dataclasses import replace

import pytest
from lxml import html

from services.redaction.domain.records import Review
from services.redaction.domain.second_reading.records import Look
from services.redaction.handlers.approving.second_reading import decisions_of
from tests.builders import files
from tests.security.sequences.case import AUDIENCES
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Choosing

__all__ = ["case", "exchange"]

ILLNESS = "Another pupil had chickenpox for the whole of that long winter term."
GATE = "The gate by the playing field was mended on the following morning."
BODY = "The blue minibus was late again and nobody rang to say why."
KEY = "His uncle said that the key is kept under the allotment water butt every night."
RECORD = f"{ILLNESS} {GATE} {KEY} Her mother is on 07700 900123."
RELEASED = ("Part 1 was held, and has been released", "")


def withhold(case, words, *whom, path="0.1"):
    """Withhold words of the email's attachment or, with the path ``0``, of its body."""
    item = f"{case.make_id('email')}.v1.{path}"
    hits = case.ask_about("email", "officer", "POST", "/search", json={"words": words})["hits"]
    [hit] = [hit for hit in hits if hit["item"] == item]
    audiences = [AUDIENCES[one] for one in whom]
    place = {"item": item, "start": hit["start"], "end": hit["end"]}
    case.change("email", "withhold", **place, audiences=audiences, reason="harm")


def stop_withholding(case):
    """Stop withholding the email's only passage."""
    [passage] = case.ask_about("email", "officer", "GET", "/workbench")["withheld"]
    case.change("email", "unwithhold", passage=passage["id"])


def look(case, name="email"):
    """Open the second reader's page, and return each change with the words that it marks."""
    path = f"/documents/{case.make_id(name)}/approval"
    page = case.exchange.visit("redaction", case.make_id("approver"), path)
    assert page.status_code == 200
    lines = html.fromstring(page.text).xpath("//h2[.='Since your last look']/../ul[1]/li")
    return [(line.findtext("strong"), line.findtext("mark", "").strip()) for line in lines]


def send_back_after_a_look(case, words, *whom, body=BODY):
    """The second reader sees an email with words of its attachment withheld, and sends it back."""
    case.upload("email", files.eml(body, attachments={"a.txt": RECORD.encode()}), kind="eml")
    withhold(case, words, *whom)
    case.submit("email")
    assert look(case) == []
    case.ask_about("email", "approver", "DELETE", "/submission")


def report_wrong_child(case, agency):
    """An agency says that the record is a wrong child's. Another agency's twin is only held."""
    sha256 = hashlib.sha256(RECORD.encode()).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency=agency, access="closed")
    case.settle()


def delete_record(case):
    """The agency that sent the email withdraws the record, and two people delete it."""
    case.upload("alone", RECORD.encode())
    report_wrong_child(case, "agency-1")
    case.withdraw("alone")
    case.announce("deletion.agreed", document=case.make_id("alone"), first="per-1", second="per-2")
    case.settle()


def release_attachment(case):
    """A manager decides that the held attachment is about the right child."""
    sha256 = hashlib.sha256(RECORD.encode()).hexdigest()
    case.announce("wrong-file.decided", sha256=sha256, agency="agency-1", access="open")
    case.settle()


def test_a_look_while_a_file_is_held_does_not_count_as_a_look_at_that_file(case):
    """Once the file is released, she is told what became readable in it."""
    send_back_after_a_look(case, ILLNESS, "reviewer")
    stop_withholding(case)
    case.submit("email")
    report_wrong_child(case, "agency-2")
    assert look(case) == []

    release_attachment(case)

    assert look(case) == [RELEASED, ("No longer withheld from Independent reviewer", ILLNESS)]


def test_a_hold_does_not_clear_the_changes_that_she_was_reading(case):
    """They are in another file, and she has not answered them yet."""
    send_back_after_a_look(case, ILLNESS, "reviewer")
    withhold(case, BODY, "reviewer", path="0")
    case.submit("email")
    changes = look(case)
    assert changes == [("Now withheld from Independent reviewer", BODY)]

    delete_record(case)

    assert look(case) == changes


def test_a_passage_that_was_made_shorter_is_listed_by_the_words_that_came_out(case):
    """The rest is withheld as it was."""
    send_back_after_a_look(case, f"{ILLNESS} {GATE}", "reviewer")
    stop_withholding(case)
    withhold(case, ILLNESS, "reviewer")
    case.submit("email")

    assert look(case) == [("No longer withheld from Independent reviewer", GATE)]


def test_a_passage_that_is_withheld_from_fewer_people_names_who_can_now_read_it(case):
    """The others lose nothing and gain nothing."""
    send_back_after_a_look(case, ILLNESS, "reviewer", "panel")
    stop_withholding(case)
    withhold(case, ILLNESS, "panel")
    case.submit("email")

    assert look(case) == [("No longer withheld from Independent reviewer", ILLNESS)]


def test_a_repeat_that_is_found_again_after_a_deletion_is_no_change(case):
    """It is found without its full stop, and the same words are withheld."""
    case.upload("log", f"Officers visited. {KEY} No offence was recorded.")
    send_back_after_a_look(case, f"{GATE} {KEY}", "reviewer", body=f"{BODY} {KEY} Nobody came.")
    case.submit("log")
    assert look(case, "log") == []

    delete_record(case)

    assert look(case, "log") == []
    case.approve("log", "reviewer")
    assert "Officers visited" in case.read("log", "reviewer")
    assert "allotment" not in case.read("log", "reviewer")


def test_a_released_file_is_listed_although_no_decision_in_it_changed(case):
    """Loading the page again says the same."""
    send_back_after_a_look(case, ILLNESS, "reviewer")
    case.submit("email")
    report_wrong_child(case, "agency-2")
    assert look(case) == []

    release_attachment(case)

    assert look(case) == look(case) == [RELEASED]


@pytest.mark.parametrize(
    ("before", "now", "told"),
    [
        ("father", "relatives", "Now withheld from Mother"),
        ("relatives", "father", "No longer withheld from Mother"),
        ("panel", "partners", "Now withheld from Safeguarding partners"),
        ("partners", "panel", "No longer withheld from Safeguarding partners"),
    ],
)
def test_only_those_who_lose_or_gain_a_passage_are_named(case, before, now, told):
    """Every relative includes the father, and the Panel loses what the partners lose."""
    send_back_after_a_look(case, ILLNESS, before)
    stop_withholding(case)
    withhold(case, ILLNESS, now)
    case.submit("email")

    assert look(case) == [(told, ILLNESS)]


def test_a_passage_of_a_document_that_is_now_withheld_whole_is_still_withheld(case):
    """Only the Panel can now read it."""
    send_back_after_a_look(case, ILLNESS, "reviewer", "panel")
    stop_withholding(case)
    case.change("email", "withhold", whole=True, audiences=["REVIEWER"], reason="harm")
    case.submit("email")

    assert look(case) == [
        ("No longer withheld from National Panel", ILLNESS),
        ("The whole document is now withheld from Independent reviewer", ""),
    ]


def test_a_relative_who_was_let_read_a_passage_is_named(case):
    """She was added after it was withheld. Being added is no change to it."""
    send_back_after_a_look(case, ILLNESS, "father")
    case.add_relative("aunt")
    case.settle()
    case.submit("email")
    assert [line for line in look(case) if "withheld" in line[0]] == []

    [passage] = case.list_withheld("email")
    page = f"/documents/{case.make_id('email')}/withhold"
    form = {"passage": passage["id"], "audience": AUDIENCES["aunt"]}
    case.exchange.send_form(case.make_id("officer"), page, f"{page}/lift", **form)

    assert look(case) == [("No longer withheld from Aunt", ILLNESS)]


def choose_gate_for_father(case):
    """The second reader has seen a note of which the father gets one paragraph."""
    case.upload("email", f"{GATE}\n\n{BODY}\n\n{ILLNESS}")
    withhold(case, ILLNESS, "father", "reviewer", path="0")
    case.submit("email")
    Choosing(case, "email").show(GATE).submit()
    assert look(case) == []


def test_a_passage_that_was_added_for_a_relative_is_listed(case):
    """But not while the officer is still choosing."""
    choose_gate_for_father(case)
    choosing = Choosing(case, "email").show(BODY)
    assert look(case) == []

    choosing.submit()

    assert look(case) == [("Now chosen for Father", BODY)]


def test_a_passage_that_nobody_chose_for_a_relative_is_still_kept_from_him(case):
    """Stopping its withholding gives it only to the reviewer."""
    choose_gate_for_father(case)
    case.ask_about("email", "approver", "DELETE", "/submission")
    stop_withholding(case)
    case.submit("email")

    assert look(case) == [("No longer withheld from Independent reviewer", ILLNESS)]


def store_look_as_0_6_0(case):
    """That release kept only the decisions."""
    with case.exchange.units() as uow:
        [stored] = uow.find(Look, case=case.id)
        uow.save(replace(stored, seen=decisions_of(uow.get(Review, stored.document), uow)))
        uow.commit()


def test_a_look_that_0_6_0_stored_shows_only_real_changes(case):
    """It does not say what was chosen for the father, so none of that is called new."""
    choose_gate_for_father(case)
    store_look_as_0_6_0(case)
    case.ask_about("email", "approver", "DELETE", "/submission")
    withhold(case, BODY, "panel", path="0")
    case.submit("email")
    changes = [("Now withheld from National Panel", BODY)]
    assert look(case) == changes

    store_look_as_0_6_0(case)

    assert look(case) == changes

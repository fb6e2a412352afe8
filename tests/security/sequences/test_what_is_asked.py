"""Both readers are asked only what changes a chosen recipient's copy, and each thing once."""

import lxml.html
import pytest

from shared.domain.ids import new_id
from tests.security.sequences.case import AUDIENCES, Refusal
from tests.security.sequences.model import PUBLIC
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing

__all__ = ["case", "exchange"]

TRADE = "The caller works as a beekeeper and was worried."
PEOPLE = "The school wrote to Edith Crabtree. Later Norman Pilling rang. So did Wanda Kettlewell."
KEPT = "The leaflet was written by Edith Crabtree for all schools."


def give_to_public(case, name):
    """Start a freedom of information request, and choose the public for a document."""
    case.announce("deadline.changed", clock="foi-1.C14", code="C14", due_on="2030-01-01")
    case.settle()
    choice = {"documents": [case.make_id(name)], "audiences": ["PUBLIC"], "give": True}
    case.ask("officer", "POST", f"/cases/{case.id}/recipients", json=choice)


def send_on(case, name):
    """Submit a document without deciding anything."""
    case.ask_about(name, "officer", "POST", "/submission")
    case.settle()


def open_page(case, person, address):
    """Return the main part of a page."""
    answer = case.exchange.visit("redaction", case.make_id(person), address)
    assert answer.status_code == 200, answer.text[-2000:]
    return lxml.html.fromstring(answer.text).get_element_by_id("main-content")


def read_page(case, person, address):
    """Return the words of a page."""
    return " ".join(open_page(case, person, address).text_content().split())


def read_table(case, person="officer", words=""):
    """Return the words of the table's page, at the row with these words."""
    row = case.find_row(words)["id"] if words else ""
    return read_page(case, person, f"/cases/{case.id}/people?row={row}")


def press_in_table(case, button):
    """Press a button of the card that waits for the second reader, and return the answer."""
    address = f"/cases/{case.id}/people"
    page = open_page(case, "approver", address)
    [form] = page.xpath(f"//form[button[starts-with(., '{button}')]]")
    sent = {}
    for name, value in form.form_values():
        sent.setdefault(name, []).append(value)
    del sent["csrf_token"]
    answer = case.exchange.send_form(case.make_id("approver"), address, form.action, **sent)
    case.settle()
    assert answer.status_code == 303, answer.text[-2000:]
    return sent


def count_left(case, name):
    """Return how many marks the workbench, and how many the board, leave to decide."""
    marks = case.ask_about(name, "officer", "GET", "/workbench")["marks"]
    waiting = [mark for mark in marks if mark["state"] == "open" and not mark.get("needless")]
    documents = case.ask("officer", "GET", f"/cases/{case.id}/board")["documents"]
    [listed] = [document for document in documents if document["id"] == case.make_id(name)]
    return len(waiting), listed["marks"] - listed["decided"]


def list_kinds_asked(case, name, whom):
    """Return the kinds of the questions that wait before somebody gets a document."""
    return [question["kind"] for question in case.list_questions(name, whom)]


def test_a_mark_that_no_chosen_recipient_loses_waits_for_nobody(case):
    """The reviewer and the Panel read an occupation either way."""
    case.upload("note", TRADE)

    assert count_left(case, "note") == (0, 0)
    assert "0 to decide, 0 to confirm" in read_table(case)
    assert "Hidden from the public only" in read_table(case, words="beekeeper")
    assert "0 suggestions to decide" in read_page(
        case, "officer", f"/documents/{case.make_id('note')}?view=forms"
    )
    send_on(case, "note")
    assert "0 to decide, 0 to confirm" in read_table(case)
    case.approve("note", "reviewer")
    assert "beekeeper" in case.read("note", "reviewer")


def test_choosing_a_recipient_who_loses_a_mark_makes_it_a_decision(case):
    """The workbench's tag changes too, so that a browser does not keep its older answer."""
    case.upload("note", TRADE)
    path = f"/documents/{case.make_id('note')}/workbench"
    before = case.exchange.ask("redaction", case.make_id("officer"), "GET", path)

    give_to_public(case, "note")

    after = case.exchange.ask("redaction", case.make_id("officer"), "GET", path)
    assert before.headers["ETag"] != after.headers["ETag"]
    assert count_left(case, "note") == (1, 1)
    assert "1 to decide" in read_table(case)
    with pytest.raises(Refusal):
        send_on(case, "note")


def test_a_name_and_a_papers_line_still_need_a_decision(case):
    """A refused submission takes nothing out."""
    case.upload("note", f"{TRADE} {KEPT}")
    case.upload("paper-report", "The worker called on 12 September 2024 and left.")

    for name in ("note", "paper-report"):
        assert count_left(case, name) == (1, 1)
        with pytest.raises(Refusal):
            send_on(case, name)
    assert set(case.find_marks("note", "beekeeper").values()) == {"open"}


def test_a_recipient_who_is_added_later_loses_the_mark_and_the_second_reader_is_shown_it(case):
    """A program approves without a further answer."""
    case.upload("note", TRADE)
    send_on(case, "note")
    address = f"/documents/{case.make_id('note')}/approval"
    assert "No officer was asked" not in read_page(case, "approver", address)
    case.approve("note", "reviewer")

    give_to_public(case, "note")

    shown = open_page(case, "approver", address).get_element_by_id("unasked").text_content()
    assert "No officer was asked" in shown
    assert "beekeeper" in shown
    assert "0 to decide, 1 to confirm" in read_table(case)
    query = {"audience": AUDIENCES[PUBLIC]}
    looked = case.ask_about("note", "approver", "GET", "/risks", query_string=query)
    assert [mark["category"] for mark in looked["unasked"]] == ["trait"]
    assert looked["risks"] == []
    case.approve("note", PUBLIC)
    sent = {"audience": AUDIENCES[PUBLIC]}
    copy = case.ask_about("note", "officer", "GET", "/preview", query_string=sent)
    assert "beekeeper" not in copy["text"]
    assert "beekeeper" in case.read("note", "reviewer")


def test_an_officer_can_still_hide_or_keep_such_a_mark(case):
    """A Keep in the table reaches a mark that was taken out unasked, once its document is back."""
    case.upload("note", TRADE)
    send_on(case, "note")
    case.ask_about("note", "officer", "DELETE", "/submission")

    assert case.send_row("officer", "keep", "beekeeper")["status"] == 200
    case.send_row("approver", "agree", "beekeeper", reason="identifies-nobody")
    assert set(case.find_marks("note", "beekeeper").values()) == {"rejected"}

    case.send_row("officer", "hide", "beekeeper")
    assert "1 to confirm" in read_table(case)
    case.share("note", "reviewer")
    assert "beekeeper" not in case.read("note", "reviewer")


def test_such_a_mark_in_a_near_copy_holds_no_approval_up(case):
    """Nobody is going to decide it there."""
    filler = " ".join(f"The visit number {word} went well." for word in "abcdefghijkl")
    case.upload("first", f"{filler} {TRADE}")
    send_on(case, "first")
    case.upload("second", f"{filler} Nothing else was noted. {TRADE}")
    case.decide("second", "beekeeper", "open", scope="here")

    case.approve("first", "reviewer")

    assert "beekeeper" in case.read("first", "reviewer")


def test_plain_take_outs_are_confirmed_together_and_the_rest_one_by_one(case):
    """A Keep and a typed role each need a look of their own. One Undo takes all back."""
    case.upload("note", f"{PEOPLE} Then Basil Thackeray came.")
    for name in ("Crabtree", "Pilling"):
        case.send_row("officer", "take-out", name)
    case.send_row("officer", "keep", "Kettlewell")
    case.send_row("officer", "label", "Thackeray", role="a neighbour")

    sent = press_in_table(case, "Confirm all 2")

    names = ("Crabtree", "Pilling", "Kettlewell", "Thackeray")
    assert [case.find_row(name)["second_reader"] for name in names] == ["agreed"] * 2 + [""] * 2
    assert case.send_row("approver", "undo", change=sent["key"][0])["status"] == 200
    assert "4 to confirm" in read_table(case)


def test_confirming_together_refuses_all_if_one_row_is_not_as_shown(case):
    """Nor can a Keep be slipped in among the take-outs."""
    case.upload("note", PEOPLE)
    for name in ("Crabtree", "Pilling"):
        case.send_row("officer", "take-out", name)

    def name_rows():
        rows = map(case.find_row, ("Crabtree", "Pilling"))
        return [f"{row['id']}:{row['version']}" for row in rows]

    shown = name_rows()
    case.send_row("officer", "keep", "Pilling")

    for rows in (shown, name_rows()):
        assert case.send_row("approver", "agree-take-outs", rows=rows)["code"] == "row-changed"
    assert case.send_row("approver", "agree-take-outs", rows=[])["status"] == 422
    assert case.find_row("Crabtree")["second_reader"] == ""


def test_nobody_confirms_her_own_take_outs_together(case):
    """The officer has become a second reader since."""
    case.upload("note", PEOPLE)
    case.send_row("officer", "take-out", "Crabtree")
    officer, row = case.make_id("officer"), case.find_row("Crabtree")
    case.announce(
        "membership.granted", membership=f"second-{officer}", person=officer,
        role="redaction-approver", agency="", audience="",
    )  # fmt: skip
    case.settle()

    sent = {"key": new_id("key"), "op": "agree-take-outs"}
    sent["rows"] = [f"{row['id']}:{row['version']}"]
    path = f"/cases/{case.id}/table/confirmations"
    answer = case.exchange.ask("redaction", officer, "POST", path, json=sent)

    assert answer.json["code"] == "own-work"


def test_a_keep_that_was_agreed_for_the_public_is_asked_only_in_a_new_sentence(case):
    """The table said that the public would read it."""
    case.upload("note", KEPT)
    give_to_public(case, "note")
    case.send_row("officer", "keep", "Crabtree")
    assert "applies to the public too" in read_table(case, "approver")
    press_in_table(case, "It identifies nobody")
    case.upload("later", "The child was left with Edith Crabtree overnight.")

    for name in ("note", "later"):
        case.submit(name)
    assert list_kinds_asked(case, "note", PUBLIC) == []
    assert list_kinds_asked(case, "later", PUBLIC) == ["name-kept"]


def test_a_keep_is_asked_for_the_public_if_that_was_chosen_afterwards(case):
    """She agreed for other readers."""
    case.upload("note", KEPT)
    case.send_row("officer", "keep", "Crabtree")
    press_in_table(case, "It identifies nobody")
    case.submit("note")

    give_to_public(case, "note")

    assert list_kinds_asked(case, "note", PUBLIC) == ["name-kept"]


def test_an_agreed_keep_is_not_pointed_out_again_in_a_relatives_copy(case):
    """In a sentence that the second reader was not shown, it is."""
    case.upload("note", KEPT)
    case.send_row("officer", "keep", "Crabtree")
    press_in_table(case, "It identifies nobody")
    case.upload("later", "The child was left with Edith Crabtree overnight.")

    warned = {}
    for name in ("note", "later"):
        case.submit(name)
        screen = Choosing(case, name)
        screen.press("show-hinted" if screen.hints else "show").press("submit")
        warnings = Checking(case, name).page.find_class("record-warnings")
        warned[name] = any("Crabtree" in warning.text_content() for warning in warnings)

    assert warned == {"note": False, "later": True}


def test_reviewers_and_partners_read_sums_but_no_account_or_card(case):
    """A currency's code before a long number does not make it a sum."""
    sums = "The award was EUR 2,826 and then 5,000 euros."
    numbers = "It went to GBP 12345678 by card EUR 4111111111111111, sort code 12-34-56."
    case.upload("note", f"{sums} {numbers}")
    case.submit("note")

    for whom in ("reviewer", "partners"):
        sent = {"audience": AUDIENCES[whom]}
        copy = case.ask_about("note", "officer", "GET", "/preview", query_string=sent)["text"]
        assert sums in copy
        assert not any(number in copy for number in ("12345678", "4111", "12-34-56"))

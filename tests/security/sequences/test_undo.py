"""Undo undoes, also in a document that was sent on, or it says what stays."""

import html
import re
from dataclasses import replace

import pytest

from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.withholding.withheld import Passage
from shared.domain.ids import new_id
from tests.security.sequences.exchange import BUILD
from tests.security.sequences.invariants import reconcile_afresh
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]

LODGER = "Mr Hartley has hepatitis. He rents the back room."
NEIGHBOUR = "The school wrote to Edith Crabtree about the fence."
SHED = "The key is kept in the zorvik behind the house."


def list_codes(answer):
    """The codes of an Undo's notes."""
    assert not answer.get("error"), answer
    assert answer.get("status", 200) == 200, answer
    return [note["code"] for note in answer.get("notes", ())]


def undo_row(case, made, person="officer"):
    """Undo a change in the table, which must leave the case reconciled; the codes of its notes."""
    codes = list_codes(case.send_row(person, "undo", change=made["key"]))
    assert list(reconcile_afresh(case)) == []
    return codes


def undo_on_page(case, name, made):
    """The same for a change at the workbench."""
    codes = list_codes(case.try_change(name, **made["undo"][0]))
    assert list(reconcile_afresh(case)) == []
    return codes


def get_state(case, name):
    """Whether a document is ``proposed`` or ``submitted``."""
    listed = case.ask("officer", "GET", f"/cases/{case.id}/documents")
    return next(row["state"] for row in listed if row["id"] == case.make_id(name))


def list_waiting(case, name):
    """The recipients for whom the board says that a document waits for the second reader."""
    board = case.ask("approver", "GET", f"/cases/{case.id}/board")["documents"]
    return next(row["waiting"] for row in board if row["id"] == case.make_id(name))


def read_page(case, person, path):
    """The words of a page."""
    page = case.exchange.visit("redaction", case.make_id(person), path)
    assert page.status_code == 200
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", page.text)).split())


def read_approval_page(case, name):
    """The words of the second reader's page."""
    return read_page(case, "approver", f"/documents/{case.make_id(name)}/approval")


def test_undo_of_this_is_gives_the_name_back_in_a_document_that_was_sent_on(case):
    """The father would otherwise read the lodger's name as his own."""
    case.upload("note", LODGER)
    case.submit("note")
    made = case.send_row("officer", "identify", "Hartley", person="Father")
    case.send_row("officer", "undo", change=made["key"])
    case.approve("note", "father")
    case.approve("note", "reviewer")

    assert "Hartley" not in case.read("note", "father")
    assert re.search(r"\[Person 1\] has hepatitis", case.read("note", "reviewer"))


@pytest.mark.parametrize("sent_on_first", [True, False])
def test_undo_of_this_is_closes_the_copies_that_show_the_name_or_blame_the_father(
    case, sent_on_first
):
    """If the name was undecided before, the question is back with the officer."""
    case.upload("note", LODGER)
    if sent_on_first:
        case.submit("note")
    made = case.send_row("officer", "identify", "Hartley", person="Father")
    if not sent_on_first:
        case.submit("note")
    case.approve("note", "father")
    case.approve("note", "reviewer")
    assert "Mr Hartley has hepatitis" in case.read("note", "father")
    assert "[Father] has hepatitis" in case.read("note", "reviewer")

    codes = undo_row(case, made)

    assert case.read("note", "father") == ""
    assert case.read("note", "reviewer") == ""
    assert codes == ["second-reader" if sent_on_first else "reopened", "copies-closed"]
    assert get_state(case, "note") == ("submitted" if sent_on_first else "proposed")


def test_undo_reaches_the_corrected_version_that_took_the_decision_over(case):
    """The mark that the officer changed is history by then."""
    case.upload("note", LODGER)
    made = case.send_row("officer", "identify", "Hartley", person="Father")
    case.upload("second", f"{LODGER} It has a window.", replaces="note")
    case.share("second", "father")
    assert "[Father] has hepatitis" in case.read("second", "father")

    assert undo_row(case, made) == ["reopened", "copies-closed"]

    assert case.read("second", "father") == ""
    case.share("second", "father")
    assert "[Person 1] has hepatitis" in case.read("second", "father")


def test_an_undo_that_shows_more_changes_no_copy_until_the_second_reader_approves(case):
    """The document is in their queue again, and its page says what was undone."""
    case.upload("note", SHED)
    made = case.try_change("note", "select", **case.locate("note", "zorvik"))
    case.share("note", "reviewer")
    hidden = case.read("note", "reviewer")
    assert "REVIEWER" not in list_waiting(case, "note")

    assert undo_on_page(case, "note", made) == ["second-reader"]

    assert "zorvik" not in hidden
    assert case.read("note", "reviewer") == hidden
    assert "REVIEWER" in list_waiting(case, "note")
    assert re.search("Undone since.*Can be read again.*zorvik", read_approval_page(case, "note"))
    case.approve("note", "reviewer")
    assert "zorvik" in case.read("note", "reviewer")
    assert "Undone since" not in read_approval_page(case, "note")


def test_an_undo_that_shows_more_does_not_reach_a_copy_that_is_being_built(case):
    """That copy was approved with the words out."""
    case.upload("note", SHED)
    made = case.try_change("note", "select", **case.locate("note", "zorvik"))
    case.submit("note")
    case.ask_about("note", "approver", "POST", "/approvals", json={"audiences": ["REVIEWER"]})
    case.exchange.deliver()
    assert case.list_jobs(BUILD, "note")

    undo_on_page(case, "note", made)

    assert "zorvik" not in case.read("note", "reviewer")


def test_an_undo_by_somebody_with_no_other_part_in_the_document_goes_to_its_officer(case):
    """They could otherwise approve what only they have chosen to show."""
    case.upload("note", SHED)
    selection = {"key": new_id("key"), "op": "select", **case.locate("note", "zorvik")}
    case.ask_about("note", "colleague", "POST", "/changes", json={"changes": [selection]})
    case.submit("note")
    undo = {"key": new_id("key"), "op": "undo", "change": selection["key"]}
    answer = case.ask_about("note", "colleague", "POST", "/changes", json={"changes": [undo]})

    assert list_codes(answer["results"][0]) == ["reopened"]
    assert get_state(case, "note") == "proposed"


def test_undo_takes_back_what_the_case_added_to_a_document_that_was_sent_on(case):
    """It stays with the second reader, and Redo hides the words again."""
    case.upload("first", SHED)
    case.share("first", "reviewer")
    case.upload("second", "Nobody has seen the zorvik.")
    place = case.locate("second", "zorvik")
    made = case.try_change("second", "select", **place, everywhere=True)
    assert case.read("first", "reviewer") == ""

    undone = case.try_change("second", **made["undo"][0])

    assert list_codes(undone) == ["second-reader", "copies-closed"]
    assert list(reconcile_afresh(case)) == []
    assert case.read("first", "reviewer") == ""
    case.approve("first", "reviewer")
    assert "zorvik" in case.read("first", "reviewer")
    undo_on_page(case, "second", undone)
    assert case.read("first", "reviewer") == ""


def test_undo_of_taking_out_gives_back_an_agreed_keep_once_it_is_approved(case):
    """The document was sent on with the name kept for the whole case."""
    case.upload("note", NEIGHBOUR)
    case.send_row("officer", "keep", "Crabtree")
    case.send_row("approver", "agree", "Crabtree", reason="identifies-nobody")
    case.share("note", "reviewer")
    made = case.send_row("officer", "take-out", "Crabtree")

    assert undo_row(case, made) == ["second-reader", "copies-closed"]

    assert case.read("note", "reviewer") == ""
    case.approve("note", "reviewer")
    assert "Edith Crabtree" in case.read("note", "reviewer")


@pytest.mark.parametrize("sent_on_first", [True, False])
def test_undo_of_hiding_from_everybody_waits_for_the_second_reader(case, sent_on_first):
    """The reviewer would read a trait. If it was sent on hidden, it stays so until sent back."""
    case.upload("note", "Owen Doyle works as a hairdresser in the town.")
    if sent_on_first:
        case.submit("note")
    made = case.send_row("officer", "hide", "hairdresser")
    if not sent_on_first:
        case.submit("note")
    case.approve("note", "reviewer")

    assert undo_row(case, made) == ["second-reader" if sent_on_first else "stays-hidden"]

    assert "in the town" in case.read("note", "reviewer")
    assert "hairdresser" not in case.read("note", "reviewer")
    assert "REVIEWER" in list_waiting(case, "note")
    case.approve("note", "reviewer")
    assert ("hairdresser" in case.read("note", "reviewer")) is sent_on_first


def test_undo_gives_back_a_keep_that_the_decision_overruled(case):
    """The Keep was an exception on its page, which taking out in the whole case ended."""
    case.upload("note", NEIGHBOUR)
    case.decide("note", "Edith Crabtree", "rejected", scope="here")
    case.share("note", "reviewer")
    case.upload("other", "A parcel came for Edith Crabtree on the first floor.")
    made = case.decide("other", "Edith Crabtree", "accepted", scope="case")
    assert set(case.find_marks("note", "Edith Crabtree").values()) == {"accepted"}

    assert undo_on_page(case, "other", made) == ["second-reader", "copies-closed"]

    assert set(case.find_marks("note", "Edith Crabtree").values()) == {"rejected"}
    assert case.read("note", "reviewer") == ""


def test_undo_of_disagree_gives_back_the_officers_keep(case):
    """The second reader's own Undo reaches a document that was sent on, too."""
    case.upload("note", NEIGHBOUR)
    case.decide("note", "Edith Crabtree", "rejected", scope="case")
    case.submit("note")
    made = case.send_row("approver", "disagree", "Crabtree")

    assert undo_row(case, made, "approver") == ["second-reader"]

    case.approve("note", "reviewer")
    assert "Edith Crabtree" in case.read("note", "reviewer")


def test_undo_says_what_stays_taken_out_in_a_document_that_was_sent_on_since(case):
    """The second reader is shown it, and sending the document back brings the question back."""
    case.upload("note", NEIGHBOUR)
    made = case.send_row("officer", "take-out", "Crabtree")
    case.share("note", "reviewer")

    assert undo_row(case, made) == ["stays-hidden"]

    assert "[Person 1]" in case.read("note", "reviewer")
    assert re.search(
        "Stays redacted unless you send it back.*Crabtree", read_approval_page(case, "note")
    )
    case.ask_about("note", "approver", "DELETE", "/submission")
    case.settle()
    assert set(case.find_marks("note", "Edith Crabtree").values()) == {"open"}


def test_undo_says_where_a_colleague_has_decided_since(case):
    """Their decision stands."""
    case.upload("note", LODGER)
    made = case.send_row("officer", "identify", "Hartley", person="Father")
    case.send_row("colleague", "identify", "Hartley", person="Mother")

    assert undo_row(case, made) == ["decided-since"]
    assert case.find_row("Hartley")["label"] == "Mother"


def test_undo_of_withholding_after_approval_shows_nothing_and_its_redo_holds(case):
    """The passage stays withheld elsewhere, and the father's copy stays as it was."""
    case.upload("note", f"{SHED} The garden is tidy.")
    made = case.withhold("note", SHED, "reviewer")
    case.share("note", "reviewer")

    undone = case.try_change("note", **made["undo"][0])

    assert list_codes(undone) == ["stays-withheld", "second-reader"]
    assert "zorvik" not in case.read("note", "reviewer")
    assert "REVIEWER" in list_waiting(case, "note")
    undo_on_page(case, "note", undone)
    case.approve("note", "reviewer")
    assert "garden is tidy" in case.read("note", "reviewer")
    assert "zorvik" not in case.read("note", "reviewer")


def test_undo_of_a_keep_at_the_workbench_closes_the_copy_that_shows_it(case):
    """The words were taken out before they were kept."""
    case.upload("note", NEIGHBOUR)
    case.decide("note", "Edith Crabtree", "accepted", scope="here")
    made = case.decide("note", "Edith Crabtree", "rejected", scope="here")
    case.share("note", "reviewer")
    assert "Edith Crabtree" in case.read("note", "reviewer")

    assert undo_on_page(case, "note", made) == ["second-reader", "copies-closed"]
    assert case.read("note", "reviewer") == ""


def test_undo_in_a_document_that_was_corrected_is_refused_with_what_to_do(case):
    """The workbench of the earlier version takes no change."""
    case.upload("note", SHED)
    made = case.try_change("note", "select", **case.locate("note", "zorvik"))
    case.upload("second", f"{SHED} It is rusty.", replaces="note")

    error = case.try_change("note", **made["undo"][0])["error"]

    assert error["code"] == "review-not-open"
    assert "Change it in the newest version" in error["message"]


def test_a_change_that_release_0_5_0_logged_is_undone_too(case):
    """Its entries name no document."""
    case.upload("note", LODGER)
    case.submit("note")
    made = case.send_row("officer", "identify", "Hartley", person="Father")
    with case.exchange.units() as uow:
        stored = uow.get(AppliedChange, f"{case.id}.{made['key']}")
        fields = ("kind", "id", "before", "after")
        rows = tuple({name: row[name] for name in fields} for row in stored.rows)
        uow.save(replace(stored, rows=rows))
        uow.commit()

    assert undo_row(case, made) == ["second-reader"]
    assert case.find_row("Hartley")["label"] == "Person 1"


@pytest.mark.parametrize(
    ("page", "action"), [("people", "table/changes"), ("table/words", "table/words")]
)
def test_the_tables_pages_do_not_say_undone_when_something_stays(case, page, action):
    """They name the document, and say what to do."""
    case.upload("note", NEIGHBOUR)
    made = case.send_row("officer", "take-out", "Crabtree")
    case.submit("note")
    form = {"key": new_id("key"), "op": "undo", "change": made["key"]}
    shown = f"/cases/{case.id}/people?row={case.find_row('Crabtree')['id']}"
    officer = case.make_id("officer")
    answer = case.exchange.send_form(officer, shown, f"/cases/{case.id}/{action}", **form)

    said = read_page(case, "officer", answer.location)
    assert f"/{page}?" in answer.location
    assert (
        "Not all of it was undone. It stays redacted in documents that have since gone to the "
        "second reader: H-01" in said
    )
    assert "Undone." not in said


def test_the_forms_undo_says_that_a_decision_for_the_case_holds(case):
    """The mark follows a colleague's decision at once, so nothing is undecided."""
    case.upload("note", NEIGHBOUR)
    case.send_row("colleague", "take-out", "Crabtree")
    marks = list(case.find_marks("note", "Edith Crabtree"))
    body = {"proposals": marks, "state": "open"}

    answer = case.ask_about("note", "officer", "POST", "/decisions", json=body)

    assert list_codes(answer) == ["decided-for-case"]
    assert set(case.find_marks("note", "Edith Crabtree").values()) == {"accepted"}


@pytest.mark.parametrize("decision", ["open:value", "open:label"])
def test_the_forms_undo_in_the_whole_case_names_what_was_sent_on(case, decision):
    """It reaches only open documents, and the page says so."""
    case.upload("first", NEIGHBOUR)
    case.submit("first")
    case.upload("second", "A parcel came for Edith Crabtree on the first floor.")
    case.decide("second", "Edith Crabtree", "accepted")
    [mark] = case.ask_about("second", "officer", "GET")["proposals"]
    page, officer = f"/documents/{case.make_id('second')}", case.make_id("officer")
    form = {"proposal": mark["id"], "label": mark["label"], "seen": "accepted"}

    answer = case.exchange.send_form(officer, page, f"{page}/decide", decision=decision, **form)

    said = case.exchange.follow(officer, answer).text
    assert (
        "Not all of it was undone. The decision still applies in documents that have gone to the "
        "second reader: H-01" in said
    )
    assert set(case.find_marks("second", "Edith Crabtree").values()) == {"open"}


def test_undoing_the_stop_of_a_repeat_makes_no_second_passage(case):
    """Else lifting the first would leave this one withheld."""
    words = "the caller lives in the flat across the landing and hears everything"
    for name in ("first", "second"):
        case.upload(name, f"Note on the {name} visit. It seems that {words}.")
    case.withhold("first", words)
    with case.exchange.units() as uow:
        [repeat] = uow.find(Passage, document=case.make_id("second"))
    stopped = case.change("second", "unwithhold", passage=repeat.id)

    case.change("second", "undo", change=stopped)

    with case.exchange.units() as uow:
        assert uow.find(Passage, document=case.make_id("second")) == [repeat]

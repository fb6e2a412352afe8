"""An officer chooses a relative's passages, and a second reader checks them. Model-written texts."""

import io

import docx
import pytest

from services.redaction.domain.records import Edition
from shared.contracts.marks import LIKE_WITHHELD
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing, give

__all__ = ["case", "exchange"]

MEETING = "Owen Doyle came to the meeting on time."
JOB = "Owen Doyle has found work at the depot. The rent is paid up to date."
CALLER = "The caller lives next door and hears shouting through the wall."
PLAN = "The plan is to visit unannounced on Sunday night."
NOTE = f"{MEETING}\n\n{JOB}\n\n{CALLER}\n\n{PLAN}"


@pytest.fixture
def note(case):
    """The case, with a record that waits for its second reader."""
    case.upload("note", NOTE)
    case.submit("note")
    return case


def _get_row(case, name):
    rows = case.ask("officer", "GET", f"/cases/{case.id}/board")["documents"]
    return next(row for row in rows if row["id"] == case.make_id(name))


def _list_editions(case, audience):
    with case.exchange.units() as uow:
        return [(e.id, e.state) for e in uow.find(Edition, case=case.id, audience=audience)]


def test_he_gets_what_was_chosen_and_the_reviewers_copy_is_never_touched(note):
    """Also not by a secret, or when the passages are sent back."""
    note.approve("note", "reviewer")
    reviewers = _list_editions(note, "REVIEWER")

    officer = Choosing(note, "note").show("on time", "depot")
    officer.go_to("next door").press("secret:informant").submit()
    Checking(note, "note").press("send-back", note="He may know of the plan.")
    assert _get_row(note, "note")["to_choose"] == ["FAMILY:Father"]
    officer = Choosing(note, "note")
    assert "He may know of the plan." in officer.text
    officer.show("Sunday").submit()
    reader = Checking(note, "note")
    assert "next door" not in reader.copy
    assert reader.leave_out("depot").confirm_all() == 1

    assert f"{MEETING} [Withheld] {PLAN}" in note.read("note")
    assert _list_editions(note, "REVIEWER") == reviewers
    assert _get_row(note, "note")["released"] == ["FAMILY:Father", "REVIEWER"]
    assert note.read("note", "mother") == ""


def test_the_reviewer_is_approved_while_the_officer_is_still_choosing(note):
    """Her work delays nobody else's copy."""
    Choosing(note, "note").show("on time")
    note.approve("note", "reviewer")
    assert "next door" in note.read("note", "reviewer")


def test_a_part_is_shown_without_the_rest(note):
    """The second reader sees where the rest was."""
    Choosing(note, "note").go_to("depot").show_part("rent").submit()
    Checking(note, "note").confirm_all()
    assert "[Withheld] The rent is paid up to date. [Withheld]" in note.read("note")


def test_leaving_out_what_his_copy_shows_closes_it_at_once(note):
    """Showing more leaves it open, and needs the second reader again."""
    give(note, "note", "on time", "depot")
    officer = Choosing(note, "note").show("Sunday")
    assert "depot" in note.read("note")
    assert "Sunday" not in note.read("note")

    officer.go_to("depot").press("leave-out")
    assert note.read("note") == ""
    assert note.exchange.said["edition.withdrawn"].body["reason"] == "passage-left-out"


def test_a_browser_approves_only_what_the_second_reader_confirmed(note):
    """Neither through the page for professionals, nor from a page that has changed since."""
    approver, page = note.make_id("approver"), f"/documents/{note.make_id('note')}"

    def approve():
        note.exchange.send_form(
            approver, f"{page}/withhold", f"{page}/approve", audience="FAMILY:Father"
        )
        note.settle()

    approve()
    Choosing(note, "note").show("on time").submit()
    approve()
    reader = Checking(note, "note")
    Choosing(note, "note").show("Sunday").submit()
    assert reader.press("confirm").status == 409
    assert note.read("note") == ""


def test_the_pages_that_she_did_not_see_for_him_are_new_when_she_approves_for_the_reviewer(note):
    """She read only what he gets."""
    give(note, "note", "on time")
    approver, page = note.make_id("approver"), f"/documents/{note.make_id('note')}"
    answer = note.exchange.send_form(
        approver, f"{page}/withhold", f"{page}/approve", audience="REVIEWER"
    )
    assert "Look at every page before you approve" in answer.text


def test_what_is_left_out_stays_out_of_the_publics_copy(note):
    """A copy that the public has already closes."""
    note.approve("note", "public")
    give(note, "note", "on time")
    assert [state for _, state in _list_editions(note, "PUBLIC")] == ["withdrawn"]

    officer = note.make_id("officer")
    path = f"/documents/{note.make_id('note')}/preview?audience=PUBLIC"
    preview = note.exchange.visit("redaction", officer, path).text
    assert "on time" in preview
    assert "Sunday" not in preview


def test_an_exact_repeat_is_pointed_out_to_those_who_write_or_choose_for_him(note):
    """In another record, in a paper that he has already, and in typed text. Nobody else's."""
    note.upload("paper-report", f"The review found this. As the note says, {PLAN.lower()}")
    note.share("paper-report")
    note.upload("letter", PLAN)
    give(note, "note", "on time")

    [stop] = Choosing(note, "letter").hints
    assert stop.startswith("The same words were left out of another record: ")
    assert Choosing(note, "letter", "mother").hints == []
    assert note.read("paper-report") == ""
    [question] = note.list_questions("paper-report", "father")
    assert question["source"].startswith("Left out for Father in H-01")
    assert [mark.category for mark in note.check_text(f"Dear sir. {PLAN}")] == [LIKE_WITHHELD]
    assert note.check_text(PLAN, "mother") == []


def test_a_secret_is_withheld_from_every_relative_until_she_takes_it_back(note):
    """Also where another record repeats it."""
    note.upload("letter", f"{CALLER}\n\nCarys Pugh came to the clinic.")
    officer = Choosing(note, "note").go_to("next door").press("secret:whereabouts")
    assert "Withheld" in Choosing(note, "letter", "mother").list_passages()["0-0"]

    [button] = officer.go_to("next door").page.xpath("//button[starts-with(@value, 'stop-secret')]")
    officer.press(button.get("value"))
    assert "Not chosen" in Choosing(note, "letter", "mother").list_passages()["0-0"]


def test_a_choice_carries_to_the_same_page_and_to_an_unchanged_passage_of_a_correction(note):
    """And never to the same words in another record."""
    give(note, "note", "on time", "depot")
    note.upload("twin", NOTE)
    note.upload("letter", f"{MEETING}\n\nThe school has a new head teacher.")
    assert "2 shown, 2 left out, 0 not chosen" in Choosing(note, "twin").text
    assert "0 shown, 0 left out, 2 not chosen" in Choosing(note, "letter").text

    note.upload("corrected", NOTE.replace("is paid", "is not paid"), replaces="note")
    officer = Choosing(note, "corrected")
    assert "1 shown, 2 left out, 1 not chosen" in officer.text
    assert "not paid" in officer.words


def test_a_requesters_passages_are_all_decided_afresh_and_with_reasons(note):
    """Nothing comes from his copy as a relative, which stays open meanwhile."""
    give(note, "note", "on time")
    note.announce("requester.changed", request="request-1", audience="FAMILY:Father", open=True)
    note.settle()

    officer = Choosing(note, "note")
    assert "0 shown, 0 left out, 4 not chosen" in officer.text
    officer.show("on time", "depot")
    assert "Still to decide: 2" in officer.press("submit").text
    assert officer.press("leave-out-rest:document").status == 422
    officer.press("leave-out-rest:document", reason="third-party").submit()
    assert "depot" not in note.read("note")

    reader = Checking(note, "note")
    assert "Left out: third-party information" in reader.text
    reader.confirm_all()
    assert "depot" in note.read("note")
    assert "next door" not in note.read("note")


def test_a_relative_for_whom_nothing_is_chosen_is_not_given_the_record(note):
    """A second reader would have nothing to check."""
    chosen = {"documents": [note.make_id("note")], "audiences": ["FAMILY:Father"], "give": True}
    note.ask("officer", "POST", f"/cases/{note.id}/recipients", json=chosen)
    assert _get_row(note, "note")["to_choose"] == ["FAMILY:Father"]

    Choosing(note, "note").submit()
    assert "FAMILY:Father" not in _get_row(note, "note")["chosen"]


def test_the_officer_starts_from_what_a_program_chose(note):
    """His copy stays open when she adds to it."""
    note.approve("note", "father")
    officer = Choosing(note, "note")
    assert "4 shown" in officer.text
    officer.submit()
    assert "Sunday" in note.read("note")


def test_both_readers_are_pointed_to_a_retold_secret_and_one_press_confirms_the_page(note):
    """A secret that is marked after she confirmed a page makes it new to her."""
    retold = "Shouting was heard through a wall by a caller next door."
    note.upload("letter", retold)
    note.submit("letter")
    Choosing(note, "letter").show("Shouting").submit()
    earlier_look = Checking(note, "letter")
    Choosing(note, "note").go_to("next door").press("secret:informant")

    assert any("may give away a secret" in hint for hint in Choosing(note, "letter").hints)
    assert earlier_look.press("confirm").status == 409
    reader = Checking(note, "letter")
    assert "This is like a withheld passage" in reader.text
    assert reader.confirm_all() == 1
    assert retold in note.read("letter")


def test_ticked_parts_become_a_secret_and_are_never_shown_by_mistake(note):
    """She ticks a sentence, and then presses the button that shows all of the passage."""
    officer = Choosing(note, "note").go_to("depot")
    first = officer.page.xpath("//input[@name='part']")[0].get("value")
    assert officer.press("show-hinted", part=first).status == 422

    officer.press("secret:whereabouts", part=first)
    assert "Part of it is a secret" in officer.hints
    give(note, "note", "depot")
    assert "[Withheld] The rent is paid up to date." in note.read("note")
    assert "depot" not in note.read("note")


def _upload_sections(case):
    word = docx.Document()
    word.add_heading("Visit to the beekeeper", 1)
    word.add_paragraph("The kettle was mended.")
    word.add_page_break()
    word.add_paragraph("The fence was painted.")
    word.save(out := io.BytesIO())
    case.upload("record", out.getvalue(), kind="docx")
    case.submit("record")


def test_the_officer_is_told_which_headings_go_with_a_passage(case):
    """What is a heading is a guess, and it may stand pages earlier."""
    _upload_sections(case)
    officer = Choosing(case, "record").go_to("fence")

    assert "beekeeper" in officer.page.get_element_by_id("headings").text_content()


def test_leaving_out_a_page_leaves_out_its_heading_too(case):
    """A passage that is then shown without it is pointed out to the second reader."""
    _upload_sections(case)
    officer = Choosing(case, "record")
    officer.press("leave-out-rest:page")
    officer.show("fence").submit()

    reader = Checking(case, "record")
    assert "may be misread" in reader.text
    reader.confirm_all()
    assert "fence" in case.read("record")
    assert "beekeeper" not in case.read("record")


def test_undo_takes_back_a_secret_that_was_marked_by_mistake(case):
    """Its key is beside the others, and it binds the whole case."""
    _upload_sections(case)
    officer = Choosing(case, "record").go_to("kettle").press("secret:police")
    assert case.list_withheld("record")

    officer.press("undo")
    assert not case.list_withheld("record")

"""The table of a case, by keyboard."""

import pytest

from tests.builders.browser.redaction import served
from tests.builders.drawn_pages import draw_framed
from tests.builders.redaction.case_names import MISSED
from tests.builders.redaction.case_table import FIRST, SECOND
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import APPROVER, OFFICER

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]


def press(person, key):
    """Press a key, and answer what the card then says."""
    person.page.keyboard.press(key)
    person.page.locator("#table-work:not([aria-busy])").wait_for()
    return person.page.inner_text("#table-card")


def go_to(person, heading):
    """Go from one waiting row to the next until this one is chosen."""
    for _ in range(10):
        if person.page.inner_text("#table-chosen") == heading:
            return
        press(person, "n")
    raise AssertionError(f"no row waits for {heading}")


def test_both_readers_go_through_the_table_with_one_key_a_row_and_no_page_load(served):
    """A role with a name in it is refused at its field, and a slip is undone."""
    site = served.site
    for document, text in {"one": FIRST, "two": SECOND}.items():
        site.accept(document, text.replace("Dewsbury", "Holmfirth").encode())  # not registered
    site.work()
    officer = served.visit(OFFICER, f"/cases/{CASE}/people")
    officer.page.evaluate("window.stayed = true")
    officer.look("table")
    go_to(officer, "Edith Crabtree")
    press(officer, "k")
    assert "To decide" in press(officer, "u")
    press(officer, "l")
    officer.page.keyboard.type("Edith next door")
    press(officer, "Enter")
    officer.refuses("role", says="recipients would read it")
    officer.page.fill("#role", "a neighbour")
    press(officer, "Enter")
    go_to(officer, "Holmfirth")
    card = press(officer, "k")
    while "You have nothing to do here" not in card:
        card = press(officer, "t")
    assert officer.page.evaluate("window.stayed")

    second = served.visit(APPROVER, f"/cases/{CASE}/people")
    go_to(second, "Holmfirth")
    second.look("a Keep to agree")
    assert "Why may they?" in press(second, "c"), "the usual key agrees to no Keep"
    card = press(second, "1")
    while "You have nothing to do here" not in card:
        card = press(second, "c")
    second.reads("0 to decide, 0 to confirm")
    assert [str(one) for one in site.states("two")] == ["accepted", "accepted", "rejected"]
    assert served.faults == []


def test_a_repeated_picture_and_the_last_list_are_decided_by_keyboard(served):
    """The table leads to the list, where one key passes all words on the screen."""
    site = served.site
    for document in ("one", "two"):
        site.accept(document, draw_framed("red", f"Letter {document}."))
    site.accept("three", f"{MISSED} The bag was seen by the Zoo on a Sunday.".encode())
    site.work()
    officer = served.visit(OFFICER, f"/cases/{CASE}/people")
    assert officer.page.locator(".table-picture").evaluate("one => one.decode().then(() => true)")
    officer.look("a repeated picture")
    assert "Check 1 word that could be" in press(officer, "t")
    officer.page.evaluate("window.stayed = true")
    press(officer, "n")
    officer.page.get_by_role("link", name="Less likely words").focus()
    assert "zorvath" in press(officer, "Enter")
    officer.look("words that could be names")
    press(officer, "t")
    press(officer, "k")
    press(officer, "u")
    assert "There are no less likely words" in press(officer, "a")
    assert officer.page.evaluate("window.stayed")
    site.work()
    assert [str(one) for one in site.states("three")] == ["accepted"] * 2
    assert served.faults == []


def test_an_undo_says_what_stays_and_the_second_reader_is_shown_it(served):
    """A colleague sends the document on between the decision and its Undo."""
    site = served.site
    site.accept("one", b"The school wrote to Edith Crabtree about the fence.")
    site.work()
    officer = served.visit(OFFICER, f"/cases/{CASE}/people")
    go_to(officer, "Edith Crabtree")
    press(officer, "t")
    site.submit("one")

    card = press(officer, "u")

    assert "Not all of it was undone" in card
    assert "ask them to send it back" in officer.page.inner_text("p[role=status]")
    officer.look("not all undone")
    second = served.visit(APPROVER, "/documents/one/approval")
    second.reads("Stays redacted unless you send it back")
    second.look("undone since it was sent on")


def test_a_mark_that_changes_no_copy_stops_nobody_until_the_public_is_chosen(served):
    """The officer decides only the names, and the second reader confirms them with one key."""
    site = served.site
    text = "Edith Crabtree works as a beekeeper. She told Norman Pilling about EUR 2,826 of debt."
    site.accept("one", text.encode())
    site.work()
    officer = served.visit(OFFICER, f"/cases/{CASE}/people")
    officer.reads("2 to decide")
    press(officer, "t")
    assert "You have nothing to do here" in press(officer, "t")
    officer.page.get_by_role("link", name="beekeeper").click()
    officer.reads("Hidden from the public only")
    officer.look("a row that needs no decision")

    officer.page.goto("/redaction/documents/one")
    officer.page.locator("[data-mark][data-state=needless]").first.click()
    officer.reads("All decided")
    officer.reads("relatives (if given the passage) read it as written; the public reads [")
    officer.reads("Every chosen recipient reads it.")
    officer.look("a mark that needs no decision")
    officer.page.get_by_role("button", name="Send to the second reader").click()
    officer.page.locator("#workbench-sent[open]").wait_for()

    second = served.visit(APPROVER, f"/cases/{CASE}/people")
    second.reads("2 redactions to confirm")
    second.look("take-outs to confirm together")
    assert "You have nothing to do here" in press(second, "c")

    site.hear("deadline.changed", clock="foi-1.C14", code="C14", due_on="2030-01-01")
    second.page.goto("/redaction/documents/one/approval")
    second.page.get_by_label("Public").check()
    second.page.locator("#unasked").get_by_text("beekeeper").wait_for()
    second.look("taken out without a decision")
    assert served.faults == []


def test_a_new_label_lists_its_copies_again_when_another_was_approved_meanwhile(served):
    """The table's script leaves the question to the page that lists copies."""
    site = served.site
    site.accept("doc-0", b"Mrs Edith Crabtree rang.")
    site.through("doc-0", "REVIEWER")
    officer = served.visit(OFFICER, f"/cases/{CASE}/people")
    officer.page.get_by_role("link", name="Person 1").click()
    officer.page.locator("#table-chosen", has_text="Crabtree").wait_for()
    press(officer, "l")
    officer.look("label and role")
    officer.page.fill("#label", "Neighbour 1")
    officer.page.get_by_role("button", name="Save and redact").click()
    officer.reads("This change will withdraw 1 redacted copy")
    site.approve("doc-0", "PARTNER")
    site.work()

    officer.page.get_by_role("button", name="Save and withdraw it").click()
    officer.reads("The list has changed")
    officer.look("asked again")
    officer.page.get_by_role("button", name="Save and withdraw them").click()
    officer.reads("with its label and role")
    assert [edition.state for edition in site.editions("doc-0")] == ["withdrawn"] * 2

"""The second reader in the workbench's viewer."""

import io
from functools import partial

import pytest
from openpyxl import Workbook
from playwright.sync_api import expect

from services.commands.demo.stories import files
from services.redaction.domain.second_reading.records import Reopening
from tests.browser import approval_steps
from tests.browser.visitor import Visitor
from tests.browser.workbench_steps import offered, open_list, saved, settle, use_menu
from tests.builders.browser.redaction import TELLING, served
from tests.builders.files import pdf_text, zip_of
from tests.builders.redaction.site import APPROVER, OFFICER, Site, submitted, submitted_paper

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]

PAGE = "/documents/doc-1/approval"
FATHER = "FAMILY:Father B"


def make_workbook(rows: int = 2) -> bytes:
    """One row to be seen, and a hidden sheet."""
    book, out = Workbook(), io.BytesIO()
    book.active.append(["Visit", "The house was warm, and there was little food in the kitchen."])
    hidden = book.create_sheet("Notes")
    hidden.sheet_state = "hidden"
    for row in range(rows):
        hidden.append([f"note {row}", "nothing new" if row else "Liam Doyle keeps pigeons"])
    book.save(out)
    return out.getvalue()


def test_a_note_that_is_too_long_is_not_cut_and_its_question_stays(served):
    """Lockgate would refuse it, and with it the answers that were sent together."""
    submitted_paper(served.site, "doc-1", "\n\n".join(TELLING).encode())
    approver = served.visit(APPROVER, PAGE)
    page, note = approver.page, "He was there and heard it himself. " * 15
    approval_steps.tick(page, [FATHER])
    card = approval_steps.go_to_question(page)

    card.get_by_label("Note (optional)").focus()
    page.keyboard.insert_text(note)
    assert card.get_by_label("Note (optional)").input_value() == note
    card.locator("[data-key='1']").click()

    expect(card.get_by_role("alert")).to_contain_text("500 characters or fewer")
    expect(card.get_by_label("Note (optional)")).to_have_value(note)
    approver.look("a note that is too long")
    assert served.faults == []


def test_a_question_leads_to_what_the_sender_hid_in_another_file(served):
    """The page is large and at the top, shows the real copy, and sends no change."""
    site = served.site
    site.accept("doc-1", zip_of({"a.pdf": pdf_text([files.POLICE]), "b.xlsx": make_workbook()}))
    site.decide_all("doc-1")
    officer = served.visit(OFFICER, "/documents/doc-1")
    settle(officer.page)
    for key in ("b", "Enter"):  # with a box, the copy keeps the layout
        officer.page.keyboard.press(key)
    open_list(officer.page).get_by_role("button", name="Hidden by the sender").click()
    assert not offered(officer.page, "K").count()
    offered(officer.page, "k").click()
    saved(officer.page)
    officer.page.close()
    site.submit("doc-1")

    approver = served.visit(APPROVER, PAGE)
    page, asked = approver.page, []
    page.on("request", lambda request: asked.append(request.url))
    page.set_viewport_size({"width": 1366, "height": 768})
    box = page.locator(".workbench-picture").bounding_box()
    assert page.locator("#workbench-pages").bounding_box()["y"] < 768 / 3
    assert box["width"] > 750
    approval_steps.tick(page, ["REVIEWER"])
    page.locator("[data-label='Child A']").first.click()
    approver.reads("“Tilly Doyle” becomes [Child A].")
    approver.look("a printed page")
    for key in "kv+":
        page.keyboard.press(key)
    page.locator(".workbench-copy").evaluate("picture => picture.decode()")
    assert page.locator(".workbench-copy").bounding_box()["width"] > box["width"]
    page.keyboard.press("o")
    approval_steps.find_card(page).get_by_text("The sender hid").wait_for()
    page.locator("[data-question][data-current]", has_text="keeps pigeons").wait_for()
    assert approval_steps.answer_and_approve(page, keyboard=True) == 1
    assert site.editions("doc-1")
    assert not [url for url in asked if url.endswith("/changes")]
    assert served.faults == []


def answer_by_keys(approver: Visitor, site: Site) -> None:
    """Answer, go back, be signed out for a while, withhold and approve."""
    page, card = approver.page, approval_steps.find_card(approver.page)
    press = partial(approval_steps.press_keys, page)
    press("n")
    expect(card).to_contain_text("1 of 3")
    expect(page.locator("#approval-status")).to_contain_text("Question 1 of 3")
    approver.look("a question")
    with page.expect_response(lambda one: "risk" in (one.request.post_data or "")):
        press("1")
    assert sum(bool(one.answers) for one in site.look("doc-1", FATHER).risks) == 2
    expect(card).to_contain_text("2 of 3")
    page.route("**/second-reading", lambda route: route.fulfill(status=401))
    press("p", "2")
    approver.reads("You were signed out")
    page.unroute("**/second-reading")
    expect(card).to_be_visible(timeout=60_000)
    press("3")
    approval_steps.go_to_question(page).get_by_text("A neighbour reported").wait_for()
    press("w")
    approver.look("withholding")
    press("Escape", "7")
    approver.reads("It is withheld")
    assert not page.get_by_text("There is a problem").count()
    assert approval_steps.answer_and_approve(page, keyboard=True) == 0


def page_on(approver: Visitor) -> None:
    """Answer in a record, go back and forth, find that answer in the next, and send it back."""
    page, card = approver.page, approval_steps.find_card(approver.page)
    press = partial(approval_steps.press_keys, page)
    approver.reads("Document 1 was approved")
    assert page.url.endswith("/doc-2/approval")
    assert page.title().startswith("Second reading of Document 2")
    approval_steps.tick(page, ["PUBLIC"])
    press("n")
    with page.expect_response(lambda one: "risk" in (one.request.post_data or "")):
        press("2")
    page.get_by_role("link", name="Next document").click()
    expect(page.locator("h1")).to_have_text("Document 3")
    expect(page.locator("h1")).to_be_focused()
    page.go_back()
    expect(page.locator("h1")).to_have_text("Document 2")
    page.go_forward()
    expect(page.locator("h1")).to_have_text("Document 3")
    approval_steps.tick(page, ["PUBLIC"])
    page.get_by_text("1 question answered for the same words elsewhere").click()
    approver.look("the next document")
    page.locator("#listed button").click()
    expect(card).to_contain_text("same words in Document 2 by you")
    expect(card.get_by_role("button", pressed=True)).to_contain_text("knows it already")
    press("q")
    page.keyboard.type("The bus gives her away.")
    approver.look("sending back")
    approval_steps.press(page, "Send back with this note")
    approver.reads("Document 3 was sent back")


def test_a_case_is_read_by_keys_without_a_page_load(served):
    """One question at a time; a copy asks nothing; nothing is lost to a lapse; Back works."""
    site = served.site
    filler = [f"Paragraph {number} has nothing of note about Liam Doyle." for number in range(45)]
    lines = [*TELLING, *filler, "A neighbour reported shouting on most weekends.", TELLING[0]]
    submitted_paper(site, "doc-1", "\n\n".join(lines).encode())
    site.receive_public_request()
    # A paper opens on a page of its own, so the documents that follow are records.
    for document, opening in (("doc-2", "Liam Doyle came."), ("doc-3", "The red bus was late.")):
        submitted(site, document, f"{opening}\n\nA journalist rang the team.".encode())
    approver = served.visit(APPROVER, PAGE)
    page, loads = approver.page, []
    approval_steps.tick(page, [FATHER])
    page.on("load", lambda loaded: loads.append(loaded.url))
    answer_by_keys(approver, site)
    page_on(approver)
    officer = served.visit(OFFICER, "/documents/doc-3")
    officer.reads("The bus gives her away.")
    [item] = site.items("doc-3")
    with site.units() as uow:
        assert any(item.id in one for one in uow.get(Reopening, "doc-3").reasons)
    # Only the paper's copy is read on a page of its own, which then leads back.
    assert [url.partition("/documents/")[2].partition("?")[0] for url in loads] == [
        "doc-1/check",
        "doc-2/approval",
    ]
    assert served.faults == []


@pytest.mark.long
def test_source_and_result_stand_side_by_side_by_choice_and_without_javascript(served):
    """The choice loses no tick, and approving needs no script."""
    submitted(served.site, "doc-1", b"Liam Doyle came.")
    approver = served.visit(APPROVER, PAGE)
    approval_steps.tick(approver.page, ["REVIEWER"])
    with approver.page.expect_navigation():
        use_menu(approver.page, "Side by side")
    assert approver.page.get_by_label("Independent reviewer").is_checked()
    approver.reads("[Father B] came.")
    approver.look("side by side")
    state = approver.page.context.storage_state()
    page = served.browser.new_context(java_script_enabled=False, storage_state=state).new_page()
    page.goto(approver.page.url)
    assert "[Father B] came." in page.inner_text("main")
    assert not page.locator(".workbench-only:visible").count()
    page.get_by_label("Independent reviewer").check()
    approval_steps.answer_and_approve(page)
    assert served.site.editions("doc-1")
    assert served.faults == []


@pytest.mark.long
def test_a_long_hidden_part_is_marked_on_its_last_page_in_both_viewers(served):
    """Also when the page on which it begins is not loaded."""
    served.site.accept("doc-1", make_workbook(rows=800))
    for person, path in ((OFFICER, "/documents/doc-1"), (APPROVER, PAGE)):
        visitor = served.visit(person, path)
        page = visitor.page
        page.locator("[data-mark][data-state=accepted]", has_text="keeps pigeons").wait_for()
        use_menu(page, "Find words")
        page.get_by_label("Words to find").fill("note 799")
        page.keyboard.press("Enter")
        page.locator("[data-sheet='0']:not([data-shown])").wait_for()
        page.get_by_role("button", name="Show labels").click()
        page.locator("[data-label='hidden by the sender']", has_text="note 799").wait_for()
    assert served.faults == []


@pytest.mark.long
def test_bold_words_and_numbered_items_keep_their_look(served):
    """Only an item without a number of its own gets a bullet."""
    source = (
        b"<html><body><ol><li>Visit weekly</li></ol><ul><li>Ring first</li></ul><table><tr>"
        b"<td><h3>Risk</h3><p>is high</p></td><td>now</td></tr></table></body></html>"
    )
    submitted(served.site, "doc-1", source)
    page = served.visit(APPROVER, PAGE).page
    assert page.inner_text(".workbench-text b") == "Risk"
    markers = "items => items.map(one => getComputedStyle(one).listStyleType)"
    assert page.locator(".workbench-list-item").evaluate_all(markers) == ["none", "disc"]

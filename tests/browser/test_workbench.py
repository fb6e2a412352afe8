"""The workbench in a browser, on the real redaction application with real readers."""

import pytest

from services.commands.demo.stories import files
from services.commands.demo.stories.cast import REGISTER
from services.redaction.domain.records import ProposalState, Region, Review, ReviewState
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.web.desk import Desk
from tests.browser.workbench_steps import (
    decide_all,
    keep_all,
    keep_chosen,
    offered,
    report,
    saved,
    send_on,
    settle,
    use_menu,
)
from tests.builders.browser.workbench import (
    COLLEAGUE,
    PATH,
    find,
    keys,
    opened,
    rows,
    sign_in,
    site,
)
from tests.builders.files import docx, pdf_text, zip_of
from tests.builders.marked_files import line

__all__ = ["opened", "site"]

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

NOTE = (
    "Seen 😀 <b>today</b> by Priya Raman on 4 March 2026. Priya Raman rang 07700 900123.\n\n"
    "The lodger keeps pigeons. Kofi said that he was afraid at night. Nothing else was said."
).encode()
READ = NOTE.decode().replace("\n\n", "\n")


def states(site, words):
    """How the proposals for these words of the note stand."""
    return [one.state for one in site.proposals("doc-1") if READ[one.start : one.end] == words]


def test_text_is_decided_selected_and_withheld_by_keyboard(site, opened):
    """Undo and redo too; offsets hold behind an emoji, and markup stays text."""
    officer = opened(NOTE)
    page, mark = officer.page, officer.page.locator("[data-mark]", has_text="Priya Raman")
    assert "<b>today</b>" in page.inner_text("#workbench-pages")
    for key, state in (("k", "rejected"), ("u", "open"), ("r", "rejected")):
        keys(page, key)
        assert [one.get_attribute("data-state") for one in mark.all()] == [state] * 2
        saved(page)
        assert states(site, "Priya Raman") == [state] * 2
    find(page, "Priya Raman")
    keys(page, "l")
    page.keyboard.type("9\n")
    officer.reads("Enter a label of up to 40")
    keys(page, "Backspace")
    page.keyboard.type("Nurse 7\n")
    find(page, "lodger")
    keys(page, "Shift+ArrowRight", "Shift+ArrowRight", "t")
    offered(page, "l").wait_for()
    officer.reads("everybody reads [Removed]")
    keys(page, "l", "o", "Enter")
    officer.reads("everybody reads [Organisation 1]")
    page.locator("[data-mark]", has_text="4 March").click()
    officer.reads("The reviewer and relatives (if given the passage) read it as written")
    page.locator("[data-start]", has_text="Nothing else").click(click_count=3)
    assert "".join(page.locator("[data-words]").all_text_contents()) == READ.split("\n")[1]
    find(page, "Kofi")
    keys(page, "s", "Shift+ArrowDown", "w")
    page.get_by_label("Family: Father B").press("Space")
    page.get_by_label("Why?").press("ArrowDown")
    officer.look("withholding")
    page.get_by_role("button", name="Withhold", exact=True).press("Enter")
    saved(page)
    [passage] = rows(site, Passage)
    assert READ[passage.start : passage.end] == "Kofi said that he was afraid at night"
    assert list(passage.audiences) == ["FAMILY:Father B"]
    assert states(site, "lodger keeps pigeons") == ["accepted"]
    assert [one.label for one in site.proposals("doc-1")].count("Nurse 7") == 2
    keys(page, "?")
    officer.look("keys")
    keys(page, "Escape")
    decide_all(page, keyboard=True)
    send_on(page, keyboard=True)
    assert rows(site, Review)[0].state is ReviewState.SUBMITTED


def test_a_registered_name_is_kept_only_once_that_is_confirmed(site, opened):
    """Neither K nor Shift+K does it, even with Enter after it; the forms ask too."""
    name = REGISTER["entries"][0]["names"][0]
    officer = opened(f"{name} attended.".encode())
    page, dialog = officer.page, officer.page.locator("#workbench-keep")
    page.locator("[data-mark]").click()
    for key in ("k", "Shift+K"):
        keys(page, key)
        saved(page)
        assert site.states("doc-1") == [ProposalState.ACCEPTED]
        assert name in dialog.inner_text()
        officer.look("keeping a registered name")
        keys(page, "Enter")
        officer.reads("Not kept")
        assert site.states("doc-1") == [ProposalState.ACCEPTED]
    keys(page, "k", "Shift+Tab", "Enter")
    officer.reads("Kept: 1 place")
    saved(page)
    assert site.states("doc-1") == [ProposalState.REJECTED]
    officer.follow("Decide in a list instead")
    officer.press("Redact everywhere")
    officer.press("Keep")
    officer.look("keeping a registered name by form")
    assert site.states("doc-1") == [ProposalState.ACCEPTED]
    officer.press("Leave it readable")
    assert site.states("doc-1") == [ProposalState.REJECTED]


def test_no_decision_is_lost_and_none_overwrites_a_colleague(site, opened):
    """Without a connection, then without a sign-in, while a colleague decides the same."""
    officer = opened(NOTE)
    page = officer.page
    page.context.set_offline(True)
    keys(page, "k", "u", "t", "k")  # the name, kept by mistake; the telephone
    officer.reads("Lockgate cannot be reached")
    stored = page.evaluate("JSON.stringify(localStorage)")
    assert "decide" in stored
    assert not [one for one in ("Priya", "March", "07700") if one in stored]
    phone = site.proposals("doc-1")[3]
    site.act(Desk.decide_marks, "doc-1", [phone.id], ProposalState.ACCEPTED, person=COLLEAGUE)
    page.context.clear_cookies()
    page.context.set_offline(False)
    officer.reads("You were signed out")
    assert not page.locator("#workbench-pages").is_visible()
    assert states(site, "Priya Raman") == ["open"] * 2
    sign_in(officer, site)
    officer.follow("Sign in again", "conflict")
    officer.reads("A colleague decided differently, and their decision stands. “07700 900123”")
    saved(page)
    assert set(site.states("doc-1")) == {ProposalState.ACCEPTED}
    assert "lockgate-changes" not in page.evaluate("JSON.stringify(localStorage)")


def test_a_printed_page_is_selected_and_covered_with_the_mouse(site, opened):
    """A drag from a word selects, one from beside the words covers; unseen pages hold it back."""
    officer = opened(pdf_text([files.POLICE, *[["Nothing happened."]] * 31]))
    page = officer.page
    assert page.locator("[data-shown]").count() < 5
    officer.look("printed page")
    box = page.locator(".workbench-picture").first.bounding_box()

    def drag(*points):
        for at, (x, y) in enumerate(points):
            page.mouse.move(*(box[n] + v * box["width"] / 595.3 for n, v in (("x", x), ("y", y))))
            (page.mouse.up if at else page.mouse.down)()

    drag((70, 58), (120, 58))
    assert page.inner_text("#workbench-card h2") == "WEST RIDING"
    drag((300, 340), (400, 400))
    keys(page, "b", "ArrowDown", "Shift+ArrowRight", "Enter", "u")
    page.locator("[data-mark][data-state=accepted]").first.click()
    keep_chosen(page)
    saved(page)
    [region] = rows(site, Region)
    assert (region.x0, region.y0, region.x1, region.y1) == pytest.approx(
        (300, 340, 400, 400), abs=2
    )
    assert site.states("doc-1").count(ProposalState.REJECTED) == 1
    drag((350, 370), (330, 360))
    drag((378, 388), (398, 398))
    keys(page, "ArrowLeft", "Shift+ArrowDown", "ArrowUp", "u")
    saved(page)
    [moved] = rows(site, Region)
    assert (moved.x0, moved.y0, moved.x1, moved.y1) == pytest.approx((272, 330, 392, 408), abs=3)
    page.get_by_role("button", name="Show labels").click()
    officer.look("labels")
    use_menu(page, "clear match")
    page.get_by_label("Page", exact=True).fill("32")
    keys(page, "Enter", "+")
    page.locator("[data-sheet='31'][data-shown]").wait_for()
    assert not page.locator("[data-sheet='0'][data-shown]").count()
    use_menu(page, "Cover page")
    page.locator("#workbench-send").click()
    officer.reads("Not sent. You still have")
    saved(page)
    assert sorted(one.page for one in rows(site, Region)) == [1, 32]
    assert rows(site, Review)[0].state is ReviewState.PROPOSED


@pytest.mark.long
def test_sheets_scans_and_word_files_are_one_document(site, opened):
    """The officer is led through every file, and to the page that no machine could read."""
    inside = {"a.xlsx": files.school_chronology(), "b.pdf": files.custody_scan()}
    officer = opened(zip_of({**inside, "c.docx": report()}))
    officer.look("sheet")
    keep_all(officer.page, "Becky")
    decide_all(officer.page)
    officer.look("ready")
    send_on(officer.page)
    officer.look("sent")
    assert rows(site, Review)[0].state is ReviewState.SUBMITTED
    assert rows(site, Region)
    assert ProposalState.REJECTED in site.states("doc-1")


@pytest.mark.long
def test_without_javascript_the_forms_do_the_work(site, opened):
    """And nothing of the workbench shows."""
    officer = opened(NOTE, java_script_enabled=False)
    assert not officer.page.locator(".workbench-only:visible").count()
    officer.press("still to decide")
    officer.press("Send to the second reader")
    assert rows(site, Review)[0].state is ReviewState.SUBMITTED


def test_the_card_asks_who_is_meant_and_before_copies_are_withdrawn(site, opened):
    """Next leads to both questions, and a digit answers each."""
    site.accept("doc-0", b"Mrs Edith Crabtree rang.")
    site.through("doc-0", "REVIEWER")
    officer = opened(b"Mensah came. Then Mensah spoke to Edith next door.")
    page = officer.page
    officer.reads("Father A or Sibling 1?")
    officer.look("who is meant")
    page.goto(f"{PATH}?view=forms")
    officer.look("who is meant on the forms")
    page.goto(f"{PATH}?view=workbench")
    settle(page)
    keys(page, "3")
    officer.reads("Is this Edith Crabtree (Person 1)?")
    keys(page, "1")
    saved(page)
    assert [one.entry for one in site.proposals("doc-1")][:2] == ["Father A"] * 2
    page.locator("[data-mark]", has_text="Edith").click()
    keys(page, "l")
    officer.look("change the label")
    page.keyboard.type("Neighbour 1\n")
    officer.reads("Not changed yet. This withdraws these copies")
    site.approve("doc-0", "PARTNER")
    site.work()
    page.get_by_role("button", name="Withdraw and change the label").click()
    page.locator(".workbench-alert", has_text="partner").wait_for()
    officer.look("asked again about a label")
    page.get_by_role("button", name="Withdraw and change the label").click()
    saved(page)
    officer.reads("everybody reads [Neighbour 1]")
    assert [one.state for one in site.editions("doc-0")] == ["withdrawn"] * 2


def test_a_document_is_not_sent_on_while_a_redaction_waits_for_an_answer(site, opened):
    """Nor after a reload. Undo and Cancel give the redaction up, and agreeing saves it."""
    site.accept("doc-0", b"The lodger keeps pigeons.")
    site.through("doc-0", "REVIEWER")
    officer = opened(b"There are pigeons in the loft.")
    page = officer.page
    page.on("dialog", lambda leaving: leaving.accept())
    question = page.locator(".workbench-alert", has_text="Not hidden yet")

    def redact_everywhere():
        find(page, "pigeons")
        keys(page, "e")
        question.wait_for()

    decide_all(page)
    redact_everywhere()
    keys(page, "u")
    question.wait_for(state="detached")
    redact_everywhere()
    question.get_by_role("button", name="Cancel this change").click()
    assert page.inner_text("#workbench-saved") == "Saved"

    redact_everywhere()
    page.reload()
    question.wait_for()
    settle(page)
    page.locator("#workbench-send").click()
    page.locator("#workbench-said", has_text="ent").wait_for()
    assert "Not sent" in page.inner_text("#workbench-said")
    assert site.review("doc-1").state is ReviewState.PROPOSED
    assert "Everything is decided" not in page.inner_text("#workbench-card")
    assert page.inner_text("#workbench-saved") == "Not saved yet"
    officer.look("a redaction that is not saved")

    question.get_by_role("button", name="Withdraw them and hide it").click()
    saved(page)
    send_on(page)
    assert [edition.state for edition in site.editions("doc-0")] == ["withdrawn"]


def test_a_search_that_is_too_long_is_refused_and_not_cut(opened):
    """Its beginning is in the document."""
    words = "The lodger keeps pigeons in the loft. " * 6
    page = opened(words.encode()).page
    keys(page, "/")
    page.keyboard.insert_text(words)
    keys(page, "Enter")
    assert page.input_value("#workbench-words") == words
    page.locator("#workbench-found", has_text="200 characters or fewer").wait_for()


def test_the_senders_formatting_is_shown(opened):
    """Colour, a highlight and a line through words, under the page's content security policy."""
    body = (
        line("Each child[*ren*] was met.", "<w:color w:val='C00000'/>")
        + line("We saw that *bruising* was there.", "<w:highlight w:val='green'/>")
        + line("It is *wrong* so.", "<w:strike/>")
    )
    page = opened(docx(body)).page

    def find_style(words, name):
        piece = page.locator("[data-start]").get_by_text(words, exact=True)
        return piece.evaluate("(one, name) => getComputedStyle(one)[name]", name)

    assert find_style("ren", "color") == "rgb(192, 0, 0)"
    assert "rgb(0, 255, 0)" in find_style("bruising", "boxShadow")
    assert find_style("wrong", "textDecorationLine") == "line-through"


def test_an_undo_says_what_became_of_a_document_that_was_sent_on(site, opened):
    """The new label closed its copy, and the Undo does not open that again."""
    site.accept("doc-0", b"Mrs Edith Crabtree rang.")
    site.through("doc-0", "REVIEWER")
    officer = opened(b"Edith Crabtree lives next door.")
    page = officer.page
    page.locator("[data-mark]", has_text="Edith").click()
    keys(page, "l")
    page.keyboard.type("Neighbour 1\n")
    page.get_by_role("button", name="Withdraw and change the label").click()
    saved(page)

    keys(page, "u")

    officer.reads("are closed until the second reader approves them again")
    officer.look("notes of an Undo")

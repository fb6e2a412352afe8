"""An officer reads a long report beside the case's secrets, and rewords it there.

The texts are model-written.
"""

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from shared.domain.ids import new_id
from tests.browser import paper_steps
from tests.browser.visitor import arrive
from tests.builders import files

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

SECRET = "The caller runs the launderette, and asks that the family is never told"
FILLER = ["The services did not share what each of them knew about the home."] * 25
RETOLD = "A shopkeeper rang the police \N{TELEPHONE RECEIVER} and the police came."
IS_ON_SCREEN = """element => {
    const box = element.getBoundingClientRect();
    const seen = document.elementFromPoint(box.left + 5, box.top + box.height / 2);
    return box.top >= 0 && box.bottom <= innerHeight && element.contains(seen);
}"""
SELECT_LAST = """(paragraph, words) => {
    const node = paragraph.lastChild, start = node.data.lastIndexOf(words);
    getSelection().setBaseAndExtent(node, start, node, start + words.length);
}"""


def _withhold_informant(story):
    """The police send a log, in which the officer withholds the caller from every relative."""
    story.ask_agencies()
    log = story._send("police", "log.txt", f"A call came at dusk.\n\n{SECRET}.".encode())
    officer, path = story.players["redaction-officer"], f"/redaction/api/v1/documents/{log}"
    wait_for("its reading", lambda: log in _list_read(story))
    [hit] = officer.api("POST", f"{path}/search", json={"words": SECRET})["hits"]
    change = {key: hit[key] for key in ("item", "start", "end")}
    change |= {
        "key": new_id("key"),
        "op": "withhold",
        "audiences": ["FAMILY"],
        "reason": "informant",
    }
    officer.api("POST", f"{path}/changes", json={"changes": [change]})
    return log


def _list_read(story):
    path = f"/redaction/api/v1/cases/{story.case}/documents"
    listed = story.players["redaction-officer"].api("GET", path)
    return {document["id"] for document in listed if document["state"] == "proposed"}


def _type_too_much(officer):
    """New words that are too long come back whole, with what to do."""
    too_long = "Somebody who lived nearby and had often been worried about the children " * 2
    officer.page.keyboard.insert_text(too_long)
    with officer.page.expect_navigation():
        officer.page.keyboard.press("Enter")
    assert officer.page.input_value("#wording-selected") == too_long
    officer.reads("120 characters or fewer")
    officer.look("new words that are too long")


def test_the_secret_stays_in_view_while_a_sentence_is_reworded(lockgate, browser):
    """She selects by keyboard, and then one of two equal places as a mouse would."""
    story, faults = Story(lockgate.players(), lambda _: None), []
    for step in (story.open_case, story.invite, story.fill_register):
        step()
    log = _withhold_informant(story)

    def come(key):
        person = arrive(
            browser, lockgate.settings.base_url, key, sign_ins(lockgate.settings), faults
        )
        person.step = 1  # the story has used the present code
        return person.sign_in()

    manager, officer = come("manager"), come("redaction-officer")
    manager.page.goto(f"/cases/{story.case}/family")
    manager.page.locator(f"main a[href^='/cases/{story.case}/family/']").first.click()
    manager.page.select_option("#file_language", "en")
    letter = files.docx("".join(map(files.paragraph, [*FILLER, RETOLD, *FILLER])))
    manager.page.set_input_files(
        "#file", {"name": "a.docx", "mimeType": "text/xml", "buffer": letter}
    )
    manager.press("Send this file")
    [paper] = wait_for("its reading", lambda: _list_read(story) - {log})

    page, address = officer.page, f"/redaction/documents/{paper}/check"
    page.set_viewport_size({"width": 1280, "height": 800})
    page.goto(address)
    sentence = page.locator("#authors-text p", has_text="shopkeeper")
    secret = page.locator("#secrets").get_by_text(SECRET)
    page.locator("#secrets").focus()
    while not page.evaluate("document.activeElement.id == 'authors-text'"):
        page.keyboard.press("Tab")
    for key in ["ArrowDown"] * len(FILLER) + ["Home", "x", "Delete"] + ["Shift+ArrowRight"] * 12:
        page.keyboard.press(key)
    page.keyboard.press("Enter")
    assert page.input_value("#selected-words") == "A shopkeeper"
    assert sentence.evaluate(IS_ON_SCREEN)
    assert secret.evaluate(IS_ON_SCREEN)

    _type_too_much(officer)
    page.fill("#wording-selected", "Somebody")
    with page.expect_navigation():
        page.keyboard.press("Enter")
    assert address in page.url
    assert sentence.evaluate(IS_ON_SCREEN)
    assert secret.evaluate(IS_ON_SCREEN)

    sentence.evaluate(SELECT_LAST, "the police")
    page.wait_for_function("() => document.getElementById('selected-words').value")
    officer.press("Remove")
    marks = sentence.locator("mark")
    assert marks.evaluate_all("marks => marks.map(mark => mark.dataset.instead)") == [
        "Somebody",
        "[Withheld]",
    ]
    officer.reads("and [Withheld] came.")
    officer.look("a paper beside its secrets")
    paper_steps.check(officer)

    approver = come("approver")
    approver.page.goto(address)
    approver.reads(SECRET)
    paper_steps.agree(approver, approver.page.get_attribute("[name=audience]", "value"))
    assert faults == []

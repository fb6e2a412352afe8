"""An officer checks a letter on its page, and the manager reads what will differ."""

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser import paper_steps
from tests.browser.visitor import arrive
from tests.builders import files

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

LETTER = (
    "A nurse saw Tilly on 3 June 2025, when she was 6 years old. She came again on the 3rd and "
    "15th of July. We would like to meet you on 14 January 2099."
)


def test_a_letter_is_changed_only_where_the_officer_chose(lockgate, browser):
    """It comes as a file, by the form for translations."""
    story, faults = Story(lockgate.players(), lambda _: None), []
    for step in (story.open_case, story.invite, story.fill_register):
        step()

    def come(key):
        one = arrive(browser, lockgate.settings.base_url, key, sign_ins(lockgate.settings), faults)
        one.step = 1  # the story has used the present code
        return one.sign_in()

    manager, officer = come("manager"), come("redaction-officer")
    manager.page.goto(f"/cases/{story.case}/family")
    manager.page.locator(f"main a[href^='/cases/{story.case}/family/']").first.click()
    manager.look("letter")
    manager.page.select_option("#file_language", "en")
    file = {"name": "a.docx", "mimeType": "text/xml", "buffer": files.docx(files.paragraph(LETTER))}
    manager.page.set_input_files("#file", file)
    manager.press("Send this file")

    def list_read():
        path = f"/redaction/api/v1/cases/{story.case}/documents"
        listed = story.players["redaction-officer"].api("GET", path)
        return [one["id"] for one in listed if one["state"] == "proposed"]

    officer.page.goto(f"/redaction/documents/{wait_for('its reading', list_read)[0]}")
    officer.follow("Check this document", "checking a paper")
    first_day = officer.page.locator(
        "[data-line]", has=officer.page.locator("h3", has_text="3 June")
    )
    first_day.get_by_label("Use my own words").check()
    first_day.get_by_label("In place of").fill("last summer")
    paper_steps.pass_line(officer, "14 January 2099")
    officer.press("Save and accept the remaining suggestions")
    officer.reads("still need an answer: 1")
    officer.reads("last summer, when she was 6 years old")
    officer.look("a paper with answers")

    manager.page.goto(f"/redaction/cases/{story.case}/papers")
    manager.look("papers")
    manager.page.locator("main li a").click()
    manager.look("wording")
    changed = manager.page.locator("td:first-child mark").all_inner_texts()
    assert changed[-2:] == ["on 3 June 2025", "on the 3rd and 15th of July"]
    assert faults == []

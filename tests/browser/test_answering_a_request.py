"""A request from the manager's form to the agency's printed receipt, in Chromium."""

from pathlib import Path

import pytest

from services.commands.demo.stories import files
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from services.storage.fsck.account import account
from services.storage.fsck.books import Class
from services.storage.fsck.stores import Receivers, folder_blobs
from services.storage.fsck.tables import open_tables
from shared.runtime.compose import database_url
from tests.browser import file_steps
from tests.browser.visitor import Visitor, arrive
from tests.builders import files as made

pytestmark = [pytest.mark.server, pytest.mark.long]

FORM = made.docx(made.paragraph("What was your agency's involvement?"))
CHILD = "Tilly Grace Doyle"


def ask(manager: Visitor, case: str, form: Path) -> None:
    """Upload the partnership's form, and ask every agency about the child and her mother."""
    manager.page.goto(f"/cases/{case}/requests/new")
    manager.follow("upload the form", "no forms")
    manager.page.set_input_files("#file", form)
    manager.press("Upload")
    manager.reads("Ready to attach")
    manager.look("forms")
    manager.follow("Ask agencies for records")
    for box in manager.page.locator("main [name=agencies]").all():
        box.check()
    manager.fill(asked="Your contacts with Child A.", contact="Sam Reed, 01632 960 001")
    manager.page.get_by_label("Child A", exact=True).uncheck()
    manager.press("Send the requests")
    manager.refuses("people", says="Choose who")
    for label in ("Child A", "Mother"):
        manager.page.get_by_label(label, exact=True).check()
    manager.press("Send the requests")


def write(person: Visitor, link: str, what: str, message: str) -> None:
    """Write a message, and go back to the request."""
    person.follow(link, "questions")
    if link != "Ask a question":  # The first message can only be a question.
        person.page.get_by_label(what, exact=True).check()
    person.fill(message=message)
    person.press("Send the message")
    person.back()


def drop(officer: Visitor, path: Path) -> None:
    """Drag a file from the desktop onto the box."""
    box = officer.page.locator("#file")
    box.scroll_into_view_if_needed()
    place = box.bounding_box()
    at = {"x": place["x"] + place["width"] - 20, "y": place["y"] + 20}
    data = {"items": [], "files": [str(path)], "dragOperationsMask": 1}
    mouse = officer.page.context.new_cdp_session(officer.page)
    for step in ("dragEnter", "dragOver", "drop"):
        mouse.send("Input.dispatchDragEvent", {"type": step, "data": data, **at})


def answer(officer: Visitor, folder: Path) -> None:
    """Fetch the form, send two files, take one back, and finish."""
    with officer.page.expect_download() as fetched:
        officer.page.get_by_role("link", name="Download the form").click()
    assert Path(fetched.value.path()).read_bytes() == FORM
    right, wrong = folder / "Doyle letter.docx", folder / "wrong.txt"
    right.write_bytes(files.hospital_letter())
    wrong.write_bytes(files.wrong_child())
    drop(officer, right)
    officer.press("Send")
    officer.reads("Your return is not finished")
    officer.reads("Is that everything?")
    file_steps.send(officer, wrong)
    officer.follow("withdraw it (wrong.txt)", "take back")
    officer.page.get_by_label("It is about the wrong child").check()
    officer.press("Withdraw the file")
    officer.follow("See who opened it")
    officer.back()
    officer.press("That is everything")
    officer.look("receipt")
    officer.page.evaluate("() => { window.print = () => { document.title = 'printed' } }")
    officer.page.get_by_role("button", name="Print this receipt").click()
    assert officer.page.title() == "printed"
    officer.back()
    assert CHILD not in officer.page.content()


def chase_and_add(manager: Visitor, path: Path) -> None:
    """Chase, escalate, and add the return that then comes by email."""
    manager.follow("Change who it is about", "change")
    manager.back()
    manager.follow("Chase the agency")
    manager.page.get_by_label("By an email from Lockgate").check()
    manager.press("Chase the agency")
    manager.back()
    manager.follow("Escalate to the safeguarding partners")
    manager.fill(reason="Chased twice.")
    manager.press("Escalate")
    manager.back()
    manager.follow("Add a return that came by email")
    manager.page.set_input_files("#file", path)
    manager.press("Add the files")
    manager.reads("Is that everything?")
    manager.look("request chased")
    manager.press("That is everything")
    manager.reads("By email, and added by")


def test_a_request_is_made_answered_and_accounted_for(lockgate, browser, tmp_path):
    """Every page passes the checks at both widths, and the store has nothing unaccounted for."""
    settings, faults = lockgate.settings, []
    story = Story(lockgate.players(), lambda _line: None)
    for step in (story.open_case, story.invite, story.fill_register):
        step()

    def comes(key: str) -> Visitor:
        person = arrive(browser, settings.base_url, key, sign_ins(settings), faults)
        person.step = int(key == "manager")  # the story has used the present code
        return person.sign_in()

    form = tmp_path / "Scoping form.docx"
    form.write_bytes(FORM)
    manager = comes("manager")
    ask(manager, story.case, form)
    issued = story.players["manager"].api("GET", f"/api/v1/cases/{story.case}/requests")
    pages = {one["agency"]: f"/requests/{one['id']}" for one in issued}

    officer = comes("hospital-officer")
    file_steps.open_request(officer)
    officer.reads(CHILD)
    officer.follow("Sign a nil return")
    officer.back()
    write(officer, "Ask a question", "A question", "Do you need the maternity notes?")
    manager.page.goto(pages[story.agencies["hospital"]])
    write(manager, "Read all messages", "An answer", "Yes, please.")
    officer.reload_until("Yes, please.")
    answer(officer, tmp_path)

    manager.page.goto(pages[story.agencies["school"]])
    chase_and_add(manager, form)
    manager.page.goto(f"/redaction/cases/{story.case}/board")
    manager.reads("H-01 Health return")
    manager.look("case with returns")
    assert faults == []

    def unaccounted() -> list:
        tables, blobs = open_tables(database_url(settings)), settings.under_data("blobs")
        found = account(tables, folder_blobs(blobs), Receivers(), deep=True, running=True).findings
        return [one for one in found if one.found not in {Class.OK, Class.RECOVERED}]

    wait_for("a clean account", lambda: not unaccounted())

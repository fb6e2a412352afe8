"""A mother's subject access request on a closed case, by what is on the screen."""

import re
from datetime import UTC, datetime

import pytest

from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser import paper_steps, passage_steps, workbench_steps
from tests.browser.guest_steps import come_in
from tests.browser.review_steps import open_board
from tests.browser.visitor import Visitor, arrive
from tests.builders.browser.emailed_links import NO_ACCOUNT, RELATIVE, emailed_link

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

INFORMANT = "The lodger upstairs overheard smashing crockery through the floorboards"
RETURNS = {
    "school": "Rebecca Ashworth, of 14 Larch Grove, rang from 07700 900417 about Tilly Doyle.\n\n"
    f"{INFORMANT}.\n\nLiam Doyle lives at 9 Quarry Rise. Mrs Priyanka Oyelaran has 07700 900313.",
    "hospital": f"Rebecca Ashworth came to the clinic and kept every appointment.\n\n{INFORMANT}.",
    "police": "Covert enquiries about Rebecca Ashworth are continuing under another operation.",
}
OWN = ("Rebecca Ashworth", "14 Larch Grove", "07700 900417", "kept every appointment")
OTHERS = "Tilly|Doyle|Liam|Quarry|Oyelaran|900313|lodger|crockery|informant|Covert|police|P-01"
LETTER = "Answer to a request for information"


def test_a_mother_gets_her_own_details_and_no_third_partys(lockgate, browser):
    """An informant's words go from both returns, and the police's is not even listed."""
    story, faults = Story(lockgate.players(), lambda _: None), []
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    for agency, text in RETURNS.items():
        story._send(agency, "return.txt", text.encode())
    closing = {"state": "closed", "reason": "Finished"}
    story.players["manager"].api("POST", f"/api/v1/cases/{story.case}/closing", json=closing)
    known = {"family-guest": NO_ACCOUNT, **sign_ins(lockgate.settings)}
    manager, officer, approver, mother = (
        arrive(browser, lockgate.settings.base_url, key, known, faults)
        for key in ("manager", "redaction-officer", "approver", "family-guest")
    )
    _receive(manager.sign_in(), story.reference)
    _prepare(officer.sign_in(), approver.sign_in())
    _answer(manager, officer, approver)
    come_in(mother, emailed_link(RELATIVE, lockgate.settings.data_dir), manager)
    mother.follow(f"Case {story.reference}", "contents")
    read = [mother.page.inner_text("main")]
    for title in ("E-01", "H-01", LETTER):
        mother.reload_until(title)
        mother.follow(title)
        read.append(" ".join(mother.page.inner_text("main").split()))
        mother.page.go_back()
    assert [one for one in OWN if one not in " ".join(read)] == []
    assert re.findall(f"(?i){OTHERS}", " ".join(read)) == []
    assert all("[Withheld]" in one.partition("other brackets mean")[2] for one in read[1:3])
    assert re.search("E-01.*Part of it.*H-01.*Part of it.*Information Commissioner", read[3]), read[
        3
    ]

    manager.navigate("Today")
    manager.follow("Answer a subject access request", "approved")
    manager.reload_until("Then close the request")
    manager.follow("Close the request")
    manager.page.get_by_label("They have the approved answer").check()
    manager.press("Save")
    manager.reads("done on time")
    assert faults == [], "\n".join(dict.fromkeys(faults))


def _receive(manager: Visitor, reference: str) -> None:
    manager.navigate("Cases")
    manager.follow(reference, "case")
    manager.follow("Subject access and freedom of information")
    manager.follow("Record a subject access request")
    manager.reload_until("Grandmother")
    manager.fill(requester="Rebecca Ashworth", wanted="Everything about me")
    manager.page.get_by_label("Mother", exact=True).check()
    manager.press("Record the request")
    manager.follow("Extend the time")
    manager.page.get_by_label("Yes").check()
    manager.fill(reason="Three agencies must be consulted")
    manager.press("Save")


def _open_documents(person: Visitor) -> None:
    person.navigate("Redaction")
    person.reload_until("See the open requests")
    person.follow("See the open requests")
    person.follow("Prepare the documents")


def _prepare(officer: Visitor, approver: Visitor) -> None:
    page = officer.page
    open_board(officer)
    officer.reload_until(re.compile(r"(Waiting for decisions[\s\S]*){3}"))
    for title in ("E-01", "H-01"):
        _open_documents(officer)
        officer.follow(title)
        workbench_steps.settle(page)
        if title == "E-01":
            page.locator("[data-start]", has_text="crockery").click(click_count=3)
            workbench_steps.offered(page, "w").click()
            page.get_by_label("Family: Mother").check()
            page.get_by_label("Why?").select_option(label="An informant")
            page.get_by_role("button", name="Withhold", exact=True).click()
            workbench_steps.saved(page)
        workbench_steps.work_through(officer)
        workbench_steps.go_to_board(officer)
        _open_documents(officer)
        officer.follow(title)
        officer.follow("Choose passages for Mother")
        passage_steps.show_all(page)
        _open_documents(approver)
        approver.follow(title)
        if "/passages/check" not in approver.page.url:  # Other recipients wait too.
            approver.follow("Check the passages for Mother")
        passage_steps.confirm_and_approve(approver.page)
        approver.reads("was approved for Mother")
    _open_documents(approver)
    approver.reload_until(re.compile(r"(An informant \(1\)\s*Ready to share[\s\S]*){2}"))
    approver.press("Send the schedule")
    approver.refuses("left_out", says="Get each of these documents approved")
    approver.page.get_by_label("P-01").check()
    approver.press("Send the schedule")


def _answer(manager: Visitor, officer: Visitor, approver: Visitor) -> None:
    manager.reload_until("P-01 Police return")
    manager.follow("Record a health opinion")
    manager.page.get_by_label("H-01").check()
    manager.page.get_by_label("The requester has seen or knows").check()
    manager.fill(who="She was at the appointments")
    manager.day("on", datetime.now(UTC))
    manager.press("Save")
    manager.reads("The opinion has been recorded")
    manager.navigate("Today")
    manager.follow("Answer a subject access request")
    manager.follow("Write the answer")
    manager.page.get_by_label("Give the documents").check()
    manager.press("Save")
    manager.look("letter")
    manager.press("Send for redaction")
    open_board(officer)
    officer.reload_until(re.compile(rf"{LETTER}[\s\S]*Waiting for decisions"))
    officer.follow(LETTER)
    paper_steps.check(officer)
    open_board(approver)
    approver.follow(LETTER)
    paper_steps.agree(approver, "FAMILY:Mother")
    manager.reload_until("Invite the requester, or")
    manager.follow("Invite the requester")
    manager.page.select_option("#label", "Mother")
    manager.fill(name="Rebecca Ashworth", email=RELATIVE)
    manager.press("Make the link")

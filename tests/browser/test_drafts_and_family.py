"""A draft goes through real redaction to an agency, and to a mother and her advocate on phones."""

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from services.intake.review.handlers.papers.word_files import Passage, word_file
from tests.browser.visitor import Visitor, arrive
from tests.builders.browser.emailed_links import NO_ACCOUNT, mails_to
from tests.builders.journeys.own_documents import approve, proposed, submit, text_of
from tests.installations import Lockgate, fresh_settings

pytestmark = pytest.mark.long

DRAFT = word_file([Passage("The child's experience", "Tilly Doyle loved to sing.")])
MOTHER = {"label": "Mother", "name": "Dawn Doyle", "email": "dawn@example.org"}


@pytest.fixture
def running(tmp_path):
    """An installation on one machine."""
    made = Lockgate(fresh_settings(tmp_path / "data"))
    yield made
    made.stop()


def test_a_draft_is_checked_by_an_agency_and_read_by_a_relative_and_her_advocate(running, browser):
    """She chose the telephone, so that no email goes to her when the draft is ready."""
    story, faults = Story(running.players(), lambda _: None), []
    for step in (
        "open_case",
        "invite",
        "fill_register",
        "ask_agencies",
        "write_decision",
        "sign_decision",
    ):
        getattr(story, step)()
    here, boss = f"/cases/{story.case}", story.players["manager"]

    def comes(key: str) -> Visitor:
        known = {key: NO_ACCOUNT, **sign_ins(running.settings)}
        visitor = arrive(browser, running.settings.base_url, key, known, faults)
        for one in story.players[key].browser().cookies if key in story.players else ():
            cookie = {"name": one.name, "value": one.value, "domain": one.domain, "path": one.path}
            visitor.page.context.add_cookies([cookie])
        return visitor

    def enters(key: str, link: str, guest: str) -> Visitor:
        visitor = comes(key)
        visitor.page.goto(f"{link}/code")
        visitor.fill(code=boss.api("POST", f"/api/v1{here}/guests/{guest}/code")["code"])
        with visitor.page.expect_navigation():
            visitor.page.press("#code", "Enter")
        return visitor

    made = boss.api("POST", f"/api/v1{here}/guests", json=MOTHER)
    boss.api("POST", f"/api/v1{here}/family-invitation", json={"who": made["guest"], "email": "no"})
    manager, mother = comes("manager"), enters("family-mother", made["link"], made["guest"])
    _she_chooses(mother)
    link, guest = _advocate_let_in(manager, here)
    paper = _approved_draft(story)
    agency, request = next(iter(story.requests.items()))
    ask = {"draft": "1", "agencies": [request], "by": "2099-01-05"}
    wait_for("the copy", lambda: boss.attempt("POST", f"/api/v1{here}/fact-check", json=ask).ok)
    officer = comes(f"{agency}-officer")
    officer.page.goto("/requests")
    officer.follow("Check the draft report", look="fact check")
    read = text_of(officer.download("Download draft 1"))
    assert ("Child A" in read, "to sing" in read, "Tilly" in read) == (True, True, False), read
    manager.page.goto(f"/library/documents/{paper}/seen")
    manager.reads("check the facts in a redacted copy")
    manager.page.goto(f"{here}/drafts")
    manager.look("drafts")

    mother.page.goto(f"{here}/taking-part")
    mother.reload_until("The draft is in")
    mother.look("with a draft")
    advocate = enters("family-advocate", link, guest)
    for reader in (mother, advocate):
        reader.page.goto("/library/")
        reader.reload_until("Review report")
    data = running.settings.data_dir
    wait_for("the advocate's email", lambda: mails_to("ann@example.org", data))
    manager.page.goto("/deliveries/")
    manager.reload_until("This person gets no emails")
    assert mails_to(MOTHER["email"], data) == []
    mother.follow("Your choices")
    mother.press("Remove my advocate")
    advocate.page.goto(link)
    assert advocate.page.locator("main form").count() == 0
    assert faults == [], "\n".join(dict.fromkeys(faults))


def _approved_draft(story: Story) -> str:
    here = f"/cases/{story.case}"
    reviewer, asked = story.players["reviewer"], {"purpose": "review-report", "name": "draft.docx"}
    paper = reviewer.api("POST", f"/api/v1{here}/papers", params=asked, data=DRAFT)["id"]
    reviewer.api("POST", f"/api/v1{here}/draft", json={"stage": "draft", "file": paper})
    place, _ = proposed(story, f"{here}/draft")
    submit(story, place)
    for audience in ("PARTNER", "FAMILY:Mother"):
        assert approve(story.players["approver"], place, audience).ok
    return paper


def _advocate_let_in(manager: Visitor, here: str) -> tuple[str, str]:
    manager.page.goto(f"{here}/family-part")
    manager.look("family part")
    manager.page.check("#chosen")
    manager.fill(email="ann@example.org")
    manager.press("Create their link")
    link = manager.page.inner_text("#link")
    guest = manager.page.get_attribute("form[action$='/code']", "action").split("/")[-2]
    return link, guest


def _she_chooses(mother: Visitor) -> None:
    mother.follow("Your choices", look="invited")
    mother.press("I want to take part")
    mother.page.click("text=Choose how and when")
    mother.fill(safe_time="Mornings")
    mother.press("Save")
    mother.refuses("way", says="Choose a way")
    mother.page.check("#way")
    mother.press("Save")
    mother.page.click("text=Add an advocate")
    mother.fill(name="Ann Reed", reach="01632 960002")
    mother.press("Ask for this person")
    mother.page.click("text=Write to the review")
    mother.fill(words="She loved to sing.")
    mother.press("Send my words")
    mother.reads("We got your words")

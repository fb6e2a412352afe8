"""A grandmother reads her letter on a phone, and an officer answers a request, with a link and a code.

On one machine and with the services apart; emails are read from the folder, texts from Notify's
simulator.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest

from services.commands.demo.stories import files
from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser.visitor import Visitor, arrive
from tests.builders.browser.emailed_links import (
    COLLEAGUE,
    NO_ACCOUNT,
    OFFICER,
    RELATIVE,
    emailed_link,
    mails_to,
)
from tests.builders.journeys.own_documents import approve, letter_to, sent_letter
from tests.installations import Apart, Lockgate, fresh_settings
from tests.simulators.notify import NotifySimulator

pytestmark = [pytest.mark.long, pytest.mark.server]


@pytest.fixture
def notify() -> Iterator[NotifySimulator]:
    """Where texts go."""
    with NotifySimulator() as running:
        yield running


@pytest.fixture(params=["one-machine", "apart"])
def running(request, tmp_path, notify) -> Iterator[Lockgate | Apart]:
    """An installation that sends texts."""
    (tmp_path / "notify.key").write_text(notify.api_key)
    extra = {
        "LOCKGATE_NOTIFY_URL": notify.url,
        "LOCKGATE_NOTIFY_TEMPLATE": notify.template,
        "LOCKGATE_NOTIFY_KEY_FILE": str(tmp_path / "notify.key"),
    }
    if request.param == "apart":
        servers = [request.getfixturevalue(name) for name in ("postgres_url", "amqp_url")]
        made: Lockgate | Apart = Apart(tmp_path / "data", *servers, extra)
    else:
        made = Lockgate(fresh_settings(tmp_path / "data"), extra)
    try:
        yield made
    finally:
        made.stop()


def test_a_letter_and_a_request_are_reached_with_a_link_and_a_code_only(running, browser, notify):
    """The manager does it all on her pages; no email to a guest speaks of signing in."""
    story, faults = Story(running.players(), lambda _: None), []
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    base, data = running.settings.base_url, running.settings.data_dir

    def comes(key: str) -> Visitor:
        return arrive(browser, base, key, {key: NO_ACCOUNT, **sign_ins(running.settings)}, faults)

    manager = comes("manager")
    cookies = story.players["manager"].browser().cookies
    manager.page.context.add_cookies(
        [{"name": c.name, "value": c.value, "domain": c.domain, "path": c.path} for c in cookies]
    )
    _a_colleague(story, manager, comes("newcomer"), data)
    links = [
        _a_relative(story, manager, comes("family-guest"), notify, data),
        _an_officer(story, manager, comes("officer-guest"), data),
    ]
    for words in (*mails_to(RELATIVE, data), *mails_to(OFFICER, data)):
        assert "sign in" not in words.lower()
        assert "You do not need a password" in words
    logs = "".join(path.read_text() for path in data.rglob("*.log"))
    assert "/link/<secret>" in logs
    assert not [link for link in links if link.rpartition("/")[2] in logs]
    assert faults == [], "\n".join(dict.fromkeys(faults))


def _a_colleague(story: Story, manager: Visitor, newcomer: Visitor, data: Path) -> None:
    manager.page.goto(f"/cases/{story.case}/people")
    manager.page.locator("summary", has_text="Add a colleague").click()
    manager.fill(email=COLLEAGUE)
    manager.page.select_option("#role", label="Partnership manager")
    manager.press("Add to the case")
    manager.refuses("name", says="Enter their full name")
    manager.fill(name="Nadia Newcomer")
    manager.press("Add to the case")
    manager.reads("We are emailing them a link")
    newcomer.page.goto(emailed_link(COLLEAGUE, data))
    newcomer.fill(password="kettle-orchard-seven")
    newcomer.press("Continue")
    newcomer.totp = newcomer.page.inner_text(".lockgate-secret").replace(" ", "")
    newcomer.fill(code=newcomer.code())
    with newcomer.page.expect_navigation():
        newcomer.page.press("#code", "Enter")
    newcomer.page.goto("/")
    newcomer.look("own cases")
    newcomer.follow(story.reference)


def _a_relative(
    story: Story, manager: Visitor, relative: Visitor, notify: NotifySimulator, data: Path
) -> str:
    manager.page.goto(f"/cases/{story.case}/people/family")
    manager.reload_until("Who are they on the register?")
    manager.page.select_option("#label", "Grandmother")
    manager.fill(name="Joan Relative", email=RELATIVE, mobile="0113")
    manager.press("Make the link")
    manager.refuses("mobile", says="Enter a mobile number")
    manager.fill(mobile="07700 900123")
    manager.press("Make the link")
    manager.look("link made")
    shown = manager.page.inner_text("#link")
    manager.back()
    manager.look("people")
    place = sent_letter(story, "Grandmother", letter_to("Sir or Madam"), 1)
    assert mails_to(RELATIVE, data) == []
    assert approve(story.players["approver"], place, "FAMILY:Grandmother").ok
    assert emailed_link(RELATIVE, data) == shown
    relative.page.goto(shown)
    relative.look("link")
    assert relative.page.get_by_role("button", name="Leave this page quickly").is_visible()
    relative.press("Text me a code")
    relative.look("code")
    relative.fill(code="12345")
    relative.press("Continue")
    relative.refuses("code", says="That code did not work")
    relative.fill(code=notify.texts[-1].code)
    relative.press("Continue")
    relative.look("documents")
    relative.follow("Letter to the family")
    relative.reads("Helen Whitaker")
    manager.follow("Joan Relative")
    manager.press("Stop the link")
    relative.reload_until("To come back, open the link", 60)
    relative.look("signed out")
    relative.page.goto(shown)
    relative.reads("This link does not work")
    relative.look("link over")
    return shown


def _an_officer(story: Story, manager: Visitor, officer: Visitor, data: Path) -> str:
    request = f"/requests/{story.requests['police']}"
    manager.page.goto(request)
    manager.follow("Send a link")
    manager.fill(name="Olu Occasional", email=OFFICER)
    manager.press("Make the link")
    link = emailed_link(OFFICER, data)
    officer.page.goto(link)
    officer.look("link")
    officer.press("Ask them to ring me")
    officer.look("call asked")
    manager.press("Show a code to read out")
    manager.look("code to read out")
    officer.fill(code=manager.page.inner_text("#code"))
    officer.press("Continue")
    assert officer.page.url.endswith(request)
    officer.look("request")
    report = {"name": "report.pdf", "mimeType": "application/pdf", "buffer": files.police_report()}
    officer.page.set_input_files("main input[type=file]", report)
    officer.page.locator("main").get_by_role("button", name="Send").first.click()
    wait_for("the receipt", lambda: len(mails_to(OFFICER, data)) > 1)
    return link

"""A relative reads a log in fixed-width columns on her phone."""

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import Story
from tests.browser.cast import Cast

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

LOG = """\
TIME  CHILD         FED VOMITED SETTLED NOTES
01:00 Tilly Doyle   X                   took all of her milk and was put down in her cot
03:00 Tilly                     Y       slept
"""
FIND_LEFT = """(region, words) => {
  const texts = document.createTreeWalker(region, NodeFilter.SHOW_TEXT);
  while (texts.nextNode() && !texts.currentNode.data.includes(words));
  const range = document.createRange();
  range.setStart(texts.currentNode, texts.currentNode.data.indexOf(words));
  return range.getBoundingClientRect().left;
}"""


def test_the_columns_hold_and_only_the_log_scrolls_sideways(lockgate, browser):
    """Each mark is under its heading, although a label stands before it."""
    story = Story(lockgate.players(), lambda _: None, audiences=("REVIEWER", "FAMILY:Father A"))
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    story.documents.append(story._send("police", "log.txt", LOG.encode()))
    place = f"/redaction/api/v1/documents/{story.documents[0]}"
    officer = story.players["redaction-officer"]
    wait_for("proposals", lambda: officer.attempt("POST", f"{place}/decisions/rest").ok)
    wait_for("sending on", lambda: officer.attempt("POST", f"{place}/submission").ok)
    story.approve()
    cast = Cast(browser, lockgate.settings.base_url, sign_ins(lockgate.settings))
    father = cast.comes("family-one")
    cookies = story.players["family-one"].browser().cookies
    father.page.context.add_cookies(
        [{"name": c.name, "value": c.value, "domain": c.domain, "path": c.path} for c in cookies]
    )
    father.page.goto("/library/")
    father.reload_until("Document from the police")
    father.follow("Document from the police", "a log")
    father.page.set_viewport_size({"width": 320, "height": 640})
    log = father.page.locator(".lockgate-fixed")
    for mark, heading in (("X", "FED"), ("Y", "SETTLED")):
        left = log.evaluate(FIND_LEFT, heading)
        assert log.evaluate(FIND_LEFT, mark) == pytest.approx(left, abs=1)
    assert log.evaluate("region => region.scrollWidth > region.clientWidth")
    assert father.page.evaluate("document.documentElement.scrollWidth") <= 320
    cast.saw_no_fault()

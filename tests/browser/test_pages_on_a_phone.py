"""A relative reads a PDF that keeps its pages, and of which passages are left out, on a phone."""

import pytest

from services.commands.demo.stories.client import wait_for
from services.commands.demo.stories.people import sign_ins
from services.commands.demo.stories.story import READERS, Story
from tests.browser.visitor import PHONE, arrive
from tests.builders.typeset import typeset

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("without_ocr")]

FATHER = "family-two"
HIS = (
    "to hospital by ambulance",
    "not consistent",
    "without a coat",
    "was absent",
    "Attendance for",
)
"""The officer chooses for him the sentences that speak of the hospital and the school."""
REPORT = """
= Record of visits
Tilly Doyle was taken to hospital by ambulance, and a nurse stayed with her until the morning.
The kitchen was cold. #lorem(25)
The doctor said that the account was not consistent with what she had found, and asked for a scan.

The washing had not been done. #lorem(70)

#table(columns: (70pt, 70pt, 1fr))[*Day*][*Seen*][*What happened*][Monday][yes][
  She came without a coat][Tuesday][no][The door was not opened][Friday][no][The blinds were down]

Attendance for the term was good.
#pagebreak()
#lorem(120)
#pagebreak()
She was absent once.
"""
_SMALLEST_TYPE = """() => Math.min(...[...document.querySelectorAll('.reader-words :is(p, td)')]
    .map(words => parseFloat(getComputedStyle(words).fontSize)))"""


def test_the_chosen_passages_are_text_that_fits_the_screen(lockgate, browser):
    """The page does not scroll sideways, and says where something was left out."""
    audience = READERS[FATHER]
    story = Story(lockgate.players(), lambda _: None, audiences=(audience,), theirs={audience: HIS})
    for step in (story.open_case, story.invite, story.fill_register, story.ask_agencies):
        step()
    story.documents = [story._send("police", "report.pdf", typeset(REPORT))]
    for step in (story.decide_redactions, story.decide_paragraphs, story.approve):
        step()
    wait_for("his copy", lambda: story._items(FATHER))

    faults = []
    settings = lockgate.settings
    father = arrive(browser, settings.base_url, FATHER, sign_ins(settings), faults)
    father.step = 1  # his program has just used the present code
    father.sign_in()
    father.follow(f"Case {story.reference}", "contents")
    father.follow(" from ", "a document with its pages")
    page = father.page
    page.wait_for_load_state("networkidle")

    words = " ".join(page.locator(".reader-words").first.inner_text().split())
    assert "to hospital by ambulance" in words
    assert "[Withheld]" in words
    assert "kitchen" not in words
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE
    assert page.evaluate(_SMALLEST_TYPE) >= 16
    assert faults == []

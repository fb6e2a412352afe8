"""What the officer and the second reader can see of a document, measured in the browser."""

import io
from dataclasses import dataclass
from typing import Any

import pytest
from docx import Document
from playwright.sync_api import Page, expect

from services.commands.demo.stories import files
from tests.browser import approval_steps
from tests.browser.workbench_steps import offered, saved, settle
from tests.builders.browser.redaction import Served, served
from tests.builders.files import pdf_text
from tests.builders.redaction.site import APPROVER, OFFICER

__all__ = ["served"]
pytestmark = [pytest.mark.server, pytest.mark.slow]

DATES = ["24/01/2025", "2025-02-10", "27.02.2025", "16-Mar-2025"]
TOUCHING = 1
"""Pixels by which two boxes may overlap without hiding a letter."""
_LIST_WORDS = """async () => {
    const api = document.getElementById('workbench').dataset.api;
    const [item] = (await (await fetch(`${api}/workbench`)).json()).items;
    const {words} = await (await fetch(`${api}/items/${item.id}/pages/1`)).json();
    const picture = document.querySelector('.workbench-picture').getBoundingClientRect();
    const scale = picture.width / item.pages[0].width;
    return words.map(([, , left, top, right, bottom]) => [
        picture.left + left * scale, picture.top + top * scale,
        picture.left + right * scale, picture.top + bottom * scale,
    ]);
}"""
_LIST_LINES = """paper => [...paper.querySelectorAll('[data-start]')]
    .flatMap((piece) => [...piece.getClientRects()])
    .map(({left, top, right, bottom}) => [left, top, right, bottom])"""
_COUNT_LINES = """cell => {
    const pieces = [...cell.querySelectorAll('[data-start]')];
    const lines = pieces.flatMap((piece) => [...piece.getClientRects()]);
    return new Set(lines.map((line) => Math.round(line.top))).size;
}"""


@dataclass(frozen=True)
class Box:
    """A rectangle of the window, in pixels."""

    left: float
    top: float
    right: float
    bottom: float

    def overlaps(self, other: Box) -> bool:
        """Return whether the two boxes do more than touch."""
        across = min(self.right, other.right) - max(self.left, other.left)
        down = min(self.bottom, other.bottom) - max(self.top, other.top)
        return across > TOUCHING and down > TOUCHING


@dataclass(frozen=True)
class Label:
    """A label as it is drawn, and the box of the element that it belongs to."""

    text: str
    box: Box
    holder: Box


def list_labels(page: Page) -> list[Label]:
    """Return the labels on the pages. They are pseudo-elements, which no script can measure."""
    browser = page.context.new_cdp_session(page)

    def measure(node: dict[str, Any]) -> list[Box]:
        quads = browser.send("DOM.getContentQuads", {"nodeId": node["nodeId"]})["quads"]
        return [Box(quad[0], quad[1], quad[4], quad[5]) for quad in quads]

    labels = []
    nodes = [browser.send("DOM.getDocument", {"depth": -1})["root"]]
    for node in nodes:
        nodes.extend(node.get("children", []))
        names_and_values = node.get("attributes", [])
        attributes = dict(zip(names_and_values[::2], names_and_values[1::2], strict=True))
        if "data-label" not in attributes or "data-thing" not in attributes:
            continue
        for drawn in node.get("pseudoElements", []):
            text = attributes["data-label"]
            labels.extend(Label(text, box, measure(node)[0]) for box in measure(drawn))
    return labels


def list_covering(page: Page, words: list[Box], *, replacing: bool = False) -> list[str]:
    """Return the labels that lie on words. A label may lie on the words that it is `replacing`."""
    labels = list_labels(page)
    assert "Child A" in [label.text for label in labels]
    covering = []
    for label in labels:
        others = [word for word in words if not (replacing and label.holder.overlaps(word))]
        if any(label.box.overlaps(word) for word in others):
            covering.append(label.text)
    return covering


def check_printed_page(page: Page) -> None:
    """Check that no label hides a word, whether labels are beside the names or replace them."""
    page.locator("[data-mark][data-label='Child A']").first.wait_for()
    words = [Box(*edges) for edges in page.evaluate(_LIST_WORDS)]
    assert list_covering(page, words) == []
    page.get_by_role("button", name="Show labels").click()
    assert list_covering(page, words, replacing=True) == []
    page.get_by_role("button", name="Show labels").click()


def measure_document(page: Page) -> float:
    """Return the height of the document's frame, in a window that does not scroll."""
    assert page.viewport_size == {"width": 1280, "height": 800}
    assert page.evaluate("document.documentElement.scrollHeight") == 800
    return page.locator("#workbench-pages").bounding_box()["height"]


def open_printed_page(served: Served, person: str) -> Page:
    """Open a PDF with close lines and many names, as its officer or its second reader."""
    # Every site that is not live has this banner, which takes height from the document.
    served.site.app.jinja_env.globals["rehearsal"] = True
    served.site.accept("doc-1", pdf_text([[*files.POLICE, "Her gran Margaret is 61 and ill."]]))
    if person == OFFICER:
        page = served.visit(OFFICER, "/documents/doc-1").page
        settle(page)
        return page
    served.site.decide_all("doc-1")
    served.site.submit("doc-1")
    page = served.visit(APPROVER, "/documents/doc-1/approval").page
    approval_steps.tick(page, ["REVIEWER"])
    return page


def make_chronology() -> bytes:
    """Return a Word table in which long notes squeeze the column of dates."""
    word, out = Document(), io.BytesIO()
    word.add_paragraph("Written by Priya Raman.")
    table = word.add_table(rows=0, cols=4)
    for day in DATES:
        note = (
            "Tilly Doyle was seen at home, and the house was warm but had little food in it. " * 3
        )
        for cell, text in zip(table.add_row().cells, [day, note, note, note], strict=True):
            cell.text = text
    word.save(out)
    return out.getvalue()


@pytest.mark.parametrize("person", [OFFICER, APPROVER])
def test_a_printed_page_has_room_and_no_label_on_its_words(served, person):
    """The document gets three quarters of the window's height."""
    page = open_printed_page(served, person)
    check_printed_page(page)
    assert measure_document(page) >= 600
    assert served.faults == []


def test_a_table_keeps_its_dates_whole_and_a_suggestion_offers_two_answers(served):
    """The other answers are one step away, and their keys work without that step."""
    served.site.accept("doc-1", make_chronology())
    page = served.visit(OFFICER, "/documents/doc-1").page
    settle(page)
    lines = [Box(*edges) for edges in page.locator(".workbench-text").evaluate(_LIST_LINES)]
    assert list_covering(page, lines) == []
    cells = page.locator("[role=row] > :first-child").all()
    assert [cell.text_content().strip() for cell in cells] == DATES
    assert [cell.evaluate(_COUNT_LINES) for cell in cells] == [1] * len(DATES)

    name = page.locator("[data-mark]", has_text="Priya Raman")
    name.click()
    answers = page.locator("#workbench-card button:visible")
    assert [answer.get_attribute("data-key") for answer in answers.all()] == ["t", "k"]
    page.keyboard.press("l")
    expect(page.get_by_role("heading", name="Change the label")).to_be_visible()
    page.keyboard.press("Escape")
    page.locator("#workbench-card summary").press("Enter")
    offered(page, "K").click()
    saved(page)
    expect(name).to_have_attribute("data-state", "rejected")
    assert served.faults == []

"""A published report is read as a web page, on a wide screen and on a phone."""

import threading

import pytest
from werkzeug.serving import make_server

from tests.browser.visitor import DESKTOP, PHONE, Visitor
from tests.builders import word_report
from tests.unit.intake.web_page_kit import PAGE, WebPublishing
from tests.unit.redaction.editions.test_paper_edition import build, read


@pytest.fixture
def base(tmp_path):
    """The address of a site on which the 30-page report is published."""
    at = WebPublishing(tmp_path)
    at.published(data=build(read(word_report.build_report(pictures=False))))
    server = make_server("localhost", 0, at.app, threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://localhost:{server.server_port}"
    server.shutdown()
    at.close()


def test_anybody_finds_a_chapter_follows_a_footnote_and_reads_a_table(base, browser):
    """With nothing for axe to find, no cookie and no script; print leaves the site's own out."""
    page = browser.new_context(base_url=base, viewport={"width": DESKTOP, "height": 800}).new_page()
    anybody = Visitor(page, "anybody", "", "", [])
    page.goto(PAGE)
    anybody.look("published report")
    page.set_viewport_size({"width": PHONE, "height": 800})
    anybody.look("published report on a phone")

    target = page.locator(":target")
    page.get_by_role("navigation", name="Contents").get_by_text("3 What happened").click()
    assert target.inner_text() == "3 What happened"
    page.get_by_label("Footnote 3").click()
    assert word_report.FOOTNOTES[2] in target.inner_text()
    target.get_by_text("Back to the text").click()
    assert target.get_attribute("id") == "reference-3"
    table = page.get_by_role("table", name="The main events")
    assert table.get_by_role("columnheader").count() == 3
    assert table.bounding_box()["width"] <= PHONE
    assert page.evaluate("[...document.images].map(one => one.naturalWidth > 0)") == [True]
    assert (page.context.cookies(), page.locator("script").count()) == ([], 0)
    page.emulate_media(media="print")
    assert not page.get_by_text("Download the report").is_visible()
    assert not page.get_by_text("Pool of reviewers").is_visible()
    assert anybody.faults == []

"""A published report is read as a web page, on a wide screen and on a phone."""

import pytest

from shared.domain.access.policy import Role
from tests.browser.visitor import DESKTOP, PHONE, Visitor
from tests.builders import word_report
from tests.builders.editions.papers import build, read
from tests.builders.intake.room import MANAGER
from tests.builders.intake.web_pages import PAGE, WebPublishing
from tests.platform_kit import served


@pytest.fixture
def at(tmp_path):
    """A site at the address ``base``, on which the 30-page report can be published today."""
    at = WebPublishing(tmp_path)
    _, at.edition = at.copied(data=build(read(word_report.build_report(pictures=False))))
    at.on(2027, 4, 7)
    with served(at.app) as at.base:
        yield at
    at.close()


def publish_after_preview(at, browser):
    """The manager comes to the form through the preview."""
    context = browser.new_context(base_url=at.base)
    token = at.token(MANAGER, Role.MANAGER)
    context.add_cookies([{"name": "lockgate-access", "value": token, "url": at.base}])
    manager = Visitor(context.new_page(), "manager", "", "", [])
    manager.page.goto(f"/cases/{at.case}/publication")
    manager.press("Preview and publish")
    manager.look("preview of the report")
    # The changes are on a page of redaction, which is not running. This is where it leads.
    manager.page.goto(f"/cases/{at.case}/publication?receipt={at.see_changes(at.edition)}")
    for box in manager.page.get_by_role("checkbox").all():
        box.check()
    manager.press("Publish now")
    assert manager.faults == []


def test_anybody_finds_a_chapter_follows_a_footnote_and_reads_a_table(at, browser):
    """With nothing for axe to find, no cookie and no script; print leaves the site's own out."""
    publish_after_preview(at, browser)
    page = browser.new_page(base_url=at.base, viewport={"width": DESKTOP, "height": 800})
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
    cells = table.get_by_role("row").nth(1).get_by_role("cell").all()
    assert len({cell.bounding_box()["y"] for cell in cells}) == 1
    assert table.locator("..").bounding_box()["width"] <= PHONE
    assert page.evaluate("[...document.images].map(one => one.naturalWidth > 0)") == [True]
    assert (page.context.cookies(), page.locator("script").count()) == ([], 0)
    page.emulate_media(media="print")
    assert not page.get_by_text("Download the report").is_visible()
    assert not page.get_by_text("Pool of reviewers").is_visible()
    assert anybody.faults == []

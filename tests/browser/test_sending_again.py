"""Sending files from intake's own page in a real browser, when not all of them arrive."""

import os

import pytest
from playwright.sync_api import expect

from services.intake.domain.documents.uploads import PART_SIZE, Upload, UploadState
from shared.ports.scanner import ScanResult
from tests.browser.visitor import Visitor
from tests.builders.browser.uploads import open_page, send
from tests.builders.intake.room import START
from tests.builders.intake.site import Site
from tests.platform_kit import served

pytestmark = [pytest.mark.server, pytest.mark.slow]


@pytest.fixture
def site(tmp_path):
    """Intake, served on a port of its own."""
    made = Site(tmp_path / "database")
    with served(made.app) as made.address:
        yield made
    made.close()


@pytest.fixture
def officer(site, browser):
    """The page of an agency's records officer who is signed in."""
    return open_page(site, browser)


@pytest.fixture
def request_id(site):
    """A request to that agency."""
    return site.ask(site.open_case(aware_at=START))[0]


def cut_off(page, after=0):
    """Lose the connection once so many parts were sent."""
    sent = []

    def pass_on(route):
        if route.request.method == "PATCH":
            sent.append(route)
        if len(sent) > after:
            route.abort()
        else:
            route.continue_()

    page.route("**/api/v1/uploads/*", pass_on)


def test_a_file_chosen_again_on_another_day_goes_on_where_it_stopped(
    site, officer, browser, request_id, tmp_path
):
    """In a browser that has never seen it, and as the page promises."""
    paper = tmp_path / "scan.pdf"
    paper.write_bytes(b"%PDF" + bytes(PART_SIZE))
    cut_off(officer, after=1)
    send(officer, request_id, paper)
    officer.get_by_text("The connection was lost. Trying again").wait_for()
    officer.close()
    later = open_page(site, browser)
    sent = []
    later.on("request", lambda one: one.method == "PATCH" and sent.append(one.headers))
    send(later, request_id, paper)
    later.get_by_text("It is being checked").wait_for()
    assert [one["upload-offset"] for one in sent] == [str(PART_SIZE)]
    assert [one.received for one in site.find(Upload)] == [PART_SIZE + 4]


def test_a_file_whose_upload_was_cancelled_can_be_sent_after_all(
    site, officer, request_id, tmp_path
):
    """It is begun anew, and does not knock for ever at the upload that was given up."""
    paper = tmp_path / "scan.pdf"
    paper.write_bytes(b"%PDF")
    cut_off(officer)
    send(officer, request_id, paper)
    officer.get_by_text("The connection was lost. Trying again").wait_for()
    officer.unroute("**/api/v1/uploads/*")
    officer.goto(f"/requests/{request_id}")
    officer.get_by_role("button", name="Cancel scan.pdf").click()
    officer.get_by_text("No file has been sent yet").wait_for()
    send(officer, request_id, paper)
    officer.get_by_text("It is being checked").wait_for()
    states = {one.state for one in site.find(Upload)}
    assert states == {UploadState.ABANDONED, UploadState.RECEIVED}


def test_a_file_is_never_taken_for_another_of_its_size_and_time(
    site, officer, request_id, tmp_path
):
    """Scans unpacked together are often alike in both; the second is sent though the first failed."""
    papers = [tmp_path / "one.pdf", tmp_path / "two.pdf"]
    for number, paper in enumerate(papers):
        paper.write_bytes(b"%PDF" + bytes([number]))
        os.utime(paper, (START.timestamp(), START.timestamp()))
    refusal = {"status": 422, "content_type": "application/json", "body": '{"detail": "Not now"}'}
    officer.route("**/complete", lambda route: route.fulfill(**refusal), times=1)
    send(officer, request_id, *papers)
    officer.locator(".govuk-error-summary", has_text="Not now").wait_for()
    officer.get_by_text("It is being checked").wait_for()
    assert len(site.find(Upload)) == 2


def test_a_file_that_was_changed_since_it_was_chosen_is_not_a_lost_connection(
    officer, request_id, tmp_path
):
    """Trying again would not help; the page says what would."""
    paper = tmp_path / "draft.pdf"
    paper.write_bytes(b"%PDF")
    officer.goto(f"/requests/{request_id}")
    officer.set_input_files("#file", paper)
    chosen = officer.locator("#file").evaluate("field => field.files[0].size")
    assert chosen == 4  # a busy browser looks at the file only when it is asked about it
    paper.write_bytes(b"%PDF with one more page")
    os.utime(paper, (START.timestamp(), START.timestamp()))  # browsers look at whole seconds
    officer.get_by_role("button", name="Send", exact=True).click()
    officer.locator(".govuk-error-summary", has_text="This file was changed or moved").wait_for()


def test_a_file_that_arrived_is_not_sent_again_for_one_that_failed(site, officer, request_id):
    """It is on the list at once, and the second press sends only what is missing."""
    officer.clock.install()
    officer.goto(f"/requests/{request_id}")
    files = [
        {"name": name, "mimeType": "application/pdf", "buffer": data}
        for name, data in (("letter.pdf", b"%PDF letter"), ("empty.pdf", b""))
    ]
    officer.set_input_files("#file", files)
    send = officer.get_by_role("button", name="Send", exact=True)
    for _ in range(2):
        with officer.expect_response(lambda answer: answer.status == 422):
            send.click()
        officer.get_by_text("It is being checked").wait_for()
        officer.locator(".lockgate-upload__state--failed").wait_for()
        officer.clock.run_for(1_000)  # a button takes one press a second
    assert len(site.find(Upload)) == 1
    assert officer.locator("main > :first-child:focus a").all_inner_texts() == ["empty.pdf"]
    assert officer.title().startswith("Error: Request")


def test_a_file_that_is_refused_a_moment_later_comes_first(site, officer, request_id, browser):
    """It takes the focus and the title, also when the page is opened again without scripts."""
    visitor = Visitor(officer, "officer", "", "", [])
    officer.goto(f"/requests/{request_id}")
    names = [f"record {number}.pdf" for number in range(3)]
    files = [{"name": one, "mimeType": "application/pdf", "buffer": b"%PDF"} for one in names]
    officer.set_input_files("#file", files)
    visitor.press("Send")
    officer.get_by_text("3 files are being checked").wait_for()
    site.check(site.find(Upload)[0].id)
    site.scanner.result = ScanResult.INFECTED
    site.work()
    officer.locator("main > :first-child :focus", has_text="2 files were not accepted").wait_for()
    assert officer.title().startswith("Error: 2 files were not accepted")
    visitor.look("refused files")
    assert visitor.faults == []
    plain = browser.new_context(java_script_enabled=False)
    plain.add_cookies(officer.context.cookies())
    page = plain.new_page()
    page.goto(officer.url)
    expect(page.locator(".govuk-error-summary")).to_be_focused()
    assert page.title() == officer.title()

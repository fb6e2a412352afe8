"""Sending files in a real browser behind the shipped proxy, while Lockgate is away or busy."""

import json
from contextlib import ExitStack
from queue import Queue
from urllib.parse import urlsplit

import flask
import pytest

from services.intake.domain.documents.uploads import PART_SIZE, Upload, UploadState
from shared.domain.access.policy import Role
from tests.builders.browser.uploads import open_page, send
from tests.builders.intake.room import START
from tests.builders.intake.site import Site
from tests.slow_clients import PATIENCE, Served, answer_of, begin, proxied

pytestmark = [pytest.mark.server, pytest.mark.slow]

THREADS = 4
PAPER = {"name": "scan.pdf", "mimeType": "application/pdf", "buffer": b"%PDF and more"}
HASTE = """{
  const later = window.setTimeout;
  window.setTimeout = (work, time) => later(work, work.name === "look" ? time : time / 20);
}"""


@pytest.fixture
def site(tmp_path):
    """Intake with one request, behind nginx; ``patched`` hears of each part that is let in."""
    made = Site(tmp_path / "database")
    made.request = made.ask(made.open_case(aware_at=START))[0]
    made.patched = Queue()

    @made.app.before_request
    def hear():
        if flask.request.method == "PATCH":
            made.patched.put(None)

    with Served(made.app, THREADS) as made.served, proxied(made.served.port) as made.port:
        made.address = f"http://127.0.0.1:{made.port}"
        yield made
    made.close()


@pytest.fixture
def officer(browser, site):
    """The page of a records officer, whose script waits a twentieth of the time."""
    page = open_page(site, browser)
    page.set_default_timeout(PATIENCE * 1000)
    page.add_init_script(HASTE)
    return page


def half_sent(site, path, size):
    """A connection through the proxy that has sent the beginning of an upload's first part."""
    agency = site.agencies[0]
    token = site.token(f"per-{agency}", Role.AGENCY_OFFICER, agency=agency)
    headers = {"Authorization": f"Bearer {token}", "Upload-Offset": "0"}
    return begin(site.port, "PATCH", path, headers, b"%P", size)


def hang(site, stack, name):
    """Another upload that has a slot and sends no more."""
    announced = {"name": name, "size": 4}
    path = site.officer().api("POST", f"/requests/{site.request}/uploads", json=announced).location
    stack.enter_context(half_sent(site, path, 4))
    site.patched.get(timeout=PATIENCE)


def arrived(site):
    """The sizes of the files that arrived."""
    return [one.received for one in site.find(Upload) if one.state is UploadState.RECEIVED]


def test_an_upload_outlasts_a_restart_at_each_of_its_steps(site, officer):
    """The proxy answers 502 meanwhile, twice for each step."""
    steps = ["POST uploads", "HEAD", "PATCH", "POST complete"]
    refused = []

    def restart(route):
        asked = route.request
        last = urlsplit(asked.url).path.rpartition("/")[2]
        step = f"POST {last}" if asked.method == "POST" else asked.method
        if len(refused) % 2 == 0 and steps[:1] != [step]:
            return route.continue_()
        if len(refused) % 2 == 0:
            steps.pop(0)
            site.served.stop()
        answer = route.fetch()
        refused.append(answer.status)
        if len(refused) % 2 == 0:
            site.served.start()
        return route.fulfill(response=answer)

    officer.route("**/api/v1/**", restart)
    send(officer, site.request, PAPER)
    officer.get_by_text("It is being checked").wait_for()
    assert refused == [502] * 8
    assert (arrived(site), len(site.find(Upload))) == ([len(PAPER["buffer"])], 1)


def test_an_upload_goes_on_after_its_body_stalled(site, officer):
    """The answer is the one that Lockgate gives, through the proxy, to half of that part."""
    site.served.server.pause = 0.2
    answers = []

    def stall(route):
        asked = route.request
        if asked.method != "PATCH" or answers:
            return route.continue_()
        with half_sent(site, urlsplit(asked.url).path, len(PAPER["buffer"])) as half:
            status, _, body = answer_of(half)
        answers.append((status, json.loads(body)["code"]))
        return route.fulfill(status=status, body=body)

    officer.route("**/api/v1/uploads/*", stall)
    send(officer, site.request, PAPER)
    officer.get_by_text("It is being checked").wait_for()
    assert (answers, arrived(site)) == ([(503, "request-stalled")], [len(PAPER["buffer"])])


def test_an_upload_waits_its_turn_and_a_plain_form_is_told_to(site, officer, browser, tmp_path):
    """Pages are answered meanwhile, and the script's file goes by itself once there is room."""
    paper = tmp_path / "scan.pdf"
    paper.write_bytes(b"%PDF" + bytes(4 * PART_SIZE))  # more than the sockets hold
    plain = browser.new_page(base_url=site.address, java_script_enabled=False)
    plain.context.add_cookies(officer.context.cookies())
    plain.set_default_timeout(PATIENCE * 1000)
    with ExitStack() as others:
        for name in ("one.pdf", "two.pdf"):
            hang(site, others, name)
        send(officer, site.request, PAPER)
        officer.get_by_text("Keep this page open and yours will be sent").wait_for()
        send(plain, site.request, paper)
        plain.get_by_text("Lockgate is busy with other uploads and downloads").wait_for()
        assert arrived(site) == []
    officer.get_by_text("It is being checked").wait_for()
    assert arrived(site) == [len(PAPER["buffer"])]

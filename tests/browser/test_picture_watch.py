"""Every test in the browser fails on a picture that does not load, and on no other."""

import pytest

from tests.builders.files import photograph

pytestmark = [pytest.mark.server, pytest.mark.slow]

SITE = "http://localhost"
ANSWERS = {
    "good.png": lambda route: route.fulfill(body=photograph(side=8), content_type="image/png"),
    "missing.png": lambda route: route.fulfill(status=404),
    "damaged.png": lambda route: route.fulfill(body=b"no picture", content_type="image/png"),
    "cut.png": lambda route: route.abort("connectionreset"),
}


def open_page(browser, body: str, **options):
    """Return a page with this body, whose pictures are answered by their names."""
    page = browser.new_page(**options)
    page.route("**", lambda route: route.fulfill(body=body, content_type="text/html"))
    for name, answer in ANSWERS.items():
        page.route(f"**/{name}", answer)
    page.goto(SITE)
    return page


@pytest.mark.parametrize(
    ("name", "why"),
    [
        ("missing.png", "status 404"),
        ("damaged.png", "it cannot be shown"),
        ("cut.png", "net::ERR_CONNECTION_RESET"),
    ],
)
def test_a_picture_that_does_not_load_is_heard_of(browser, picture_watch, name, why):
    """Also after its page was left; the good one beside it is not."""
    page = open_page(browser, f"<img src=good.png><img src={name}>")
    page.goto("about:blank")
    assert picture_watch.take_broken() == [f"{SITE}/{name}: {why}"]


def test_a_page_without_scripts_is_heard_too(browser, picture_watch):
    """Some tests turn them off."""
    open_page(browser, "<img src=missing.png>", java_script_enabled=False)
    assert picture_watch.take_broken() == [f"{SITE}/missing.png: status 404"]


def test_a_lazy_picture_is_heard_of_when_it_is_asked_for(browser, picture_watch):
    """Until then it is no fault."""
    page = open_page(browser, "<p style='height:30000px'></p><img loading=lazy src=missing.png>")
    assert picture_watch.take_broken() == []
    with page.expect_response("**/missing.png"):
        page.evaluate("scrollTo(0, 30000)")
    assert picture_watch.take_broken() == [f"{SITE}/missing.png: status 404"]


def test_a_picture_whose_page_is_left_before_it_comes_is_no_fault(browser, picture_watch):
    """People do not wait."""
    page = open_page(browser, "<p>A page</p>")
    waiting = []
    page.route("**/slow.png", lambda route: waiting.append(route))  # noqa: PLW0108 - no builtin
    with page.expect_request("**/slow.png"):
        page.evaluate("document.body.innerHTML = '<img src=slow.png>'")
    page.goto(f"{SITE}/next")
    assert picture_watch.take_broken() == []


def test_a_refused_picture_is_reported_once_however_late_its_page_hears(browser, picture_watch):
    """The page's error follows the response, so a test may take the picture between the two."""
    page = open_page(browser, "<img src=missing.png>")
    assert picture_watch.take_broken() == [f"{SITE}/missing.png: status 404"]
    page.evaluate("document.images[0].dispatchEvent(new Event('error'))")
    assert picture_watch.take_broken() == []

"""What only a real browser can show: cookies, redirects and the content policy at work."""

import flask
import pytest

from shared.domain.access.policy import Action
from shared.web.access.guard import guarded
from tests.builders.intake.people import PASSWORD, Site
from tests.platform_kit import served

pytestmark = [pytest.mark.server, pytest.mark.slow]


def _progress_pages() -> flask.Blueprint:
    pages = flask.Blueprint("progress", __name__)
    shown = {"count": 0}

    @pages.get("/progress")
    @guarded(Action.OWN_ACCOUNT)
    def page() -> str:
        return flask.render_template_string(
            '{% extends "lockgate/page.html" %}{% block content %}'
            '<div data-module="lockgate-progress" data-source="/progress/part" data-seconds="3">'
            "{{ part | safe }}</div>{% endblock %}",
            part=_part(0),
        )

    @pages.get("/progress/part")
    @guarded(Action.OWN_ACCOUNT)
    def part() -> str:
        shown["count"] += 1
        return _part(shown["count"])

    @pages.get("/decided")
    @guarded(Action.OWN_ACCOUNT)
    def decided() -> str:
        flask.flash("1 decision saved.", "success")
        return flask.render_template_string(
            '{% extends "lockgate/page.html" %}{% block content %}'
            '<div id="decided" tabindex="-1">Taken out</div>{% endblock %}'
        )

    return pages


def _part(count: int) -> str:
    """A status, and a list that changes at the end only, with a new form token each time."""
    token = f'<input type="hidden" name="csrf_token" value="token-{count}">'
    done = " data-finished" if count >= 3 else ""
    words = "All done" if done else "Wait"
    return (
        f'<p role="status">{count} of 3</p>'
        f"<div{done}><form>{token}<button>Take it back</button></form>{words}</div>"
    )


@pytest.fixture
def site(make_database, clock):
    """A front desk, served on a port of its own."""
    site = Site(make_database("intake", Site.RECORDS), clock, extra=(_progress_pages(),))
    with served(site.app) as site.address:
        yield site


@pytest.fixture
def page(site, browser):
    """A page of a fresh browser; what its console says against us is kept in ``complaints``."""
    page = browser.new_page(base_url=site.address)
    page.set_default_timeout(300_000)
    page.complaints = []
    page.on("pageerror", lambda error: page.complaints.append(str(error)))
    page.on(
        "console",
        lambda said: page.complaints.append(said.text) if said.type == "error" else None,
    )
    return page


def sign_in(page, site, to: str = "/account") -> None:
    """Both steps, as a person would."""
    site.clock.forward(30)
    page.goto(to)
    page.fill("#email", "manager@example.org")
    page.fill("#password", PASSWORD)
    page.click("main button:has-text('Continue')")
    page.fill("#code", site.browser().code())
    page.click("main button:has-text('Sign in')")
    page.wait_for_url(f"**{to}")


def test_pages_run_under_the_content_policy(site, page):
    """Scripts and styles load, and the browser complains about nothing."""
    sign_in(page, site)
    assert page.evaluate("document.body.classList.contains('govuk-frontend-supported')")
    assert page.evaluate("getComputedStyle(document.body).margin") == "0px"
    assert "arial" in page.evaluate("getComputedStyle(document.querySelector('h1')).fontFamily")
    assert page.complaints == []


def test_a_form_sent_after_access_expired_arrives_whole(site, page):
    """The browser repeats it through renewal, body and cookies included."""
    sign_in(page, site, "/agencies")
    page.fill("#name", "Fire and Rescue")
    page.select_option("#kind", "other")
    site.clock.forward(400)
    page.click("button:has-text('Add agency')")
    page.wait_for_selector("text=The agency was added")
    assert "Fire and Rescue" in page.inner_text("table")


def test_a_link_from_elsewhere_opens_for_somebody_signed_in(site, page):
    """Strict cookies are held back from the first request and come with the second."""
    sign_in(page, site)
    page.goto(f"data:text/html,<a id=there href='{site.address}/agencies'>go</a>")
    page.click("#there")
    page.wait_for_selector("h1:has-text('Agencies')")


def test_progress_goes_on_without_reloading_and_stops_when_done(site, page):
    """The region is fetched again until it says that it is finished."""
    sign_in(page, site)
    asked = []
    page.on("request", lambda sent: asked.append(sent.url))
    page.clock.install()
    page.goto("/progress")
    for text in ("1 of 3", "2 of 3", "All done"):
        page.clock.run_for(3_000)
        page.wait_for_selector(f"text={text}")
    page.clock.run_for(60_000)
    page.wait_for_function("() => true")
    assert len([url for url in asked if url.endswith("/progress/part")]) == 3
    assert page.complaints == []


def test_progress_leaves_alone_what_somebody_is_about_to_press(site, page):
    """New tokens are no news; a list with the focus inside stays, and its status goes on."""
    sign_in(page, site)
    page.clock.install()
    page.goto("/progress")
    page.evaluate("document.querySelector('main button').mine = true")
    page.clock.run_for(3_000)
    page.wait_for_selector("text=1 of 3")
    assert page.evaluate("document.querySelector('main button').mine")
    page.focus("main button")
    for text in ("2 of 3", "3 of 3"):
        page.clock.run_for(3_000)
        page.wait_for_selector(f"text={text}")
    assert page.evaluate("document.activeElement.mine")
    page.evaluate("document.activeElement.blur()")
    page.clock.run_for(3_000)
    page.wait_for_selector("text=All done")


def test_progress_renews_access_without_leaving_the_page(site, page):
    """After five minutes the list goes on in the same page, and so does an upload beside it."""
    sign_in(page, site)
    page.clock.install()
    page.goto("/progress")
    page.evaluate("window.stayed = true")
    site.clock.forward(301)
    page.clock.run_for(3_000)
    page.wait_for_selector("text=1 of 3")
    assert page.evaluate("window.stayed")


def test_opening_a_page_counts_though_a_list_renewed_access(site, page):
    """A list that refreshes itself is mostly the first to find access expired."""
    sign_in(page, site)
    page.clock.install()
    page.goto("/progress")
    for _ in range(4):
        site.clock.forward(10 * 60)
        page.clock.run_for(3_000)
        with page.expect_response(lambda got: got.status == 204):
            page.goto("/agencies")
        page.goto("/progress")
    assert "/sign-in" not in page.url


def test_typing_for_longer_than_half_an_hour_loses_nothing(site, page):
    """Every five minutes of typing the session is used, and the form arrives at the end."""
    sign_in(page, site)
    page.clock.install()
    page.goto("/agencies")
    page.select_option("#kind", "other")
    for letter in "Fire crew":
        site.clock.forward(300)
        page.clock.run_for(300_000)
        with page.expect_response(lambda got: got.status == 204):
            page.locator("#name").press_sequentially(letter)
    page.click("button:has-text('Add agency')")
    page.wait_for_selector("text=The agency was added")
    assert "Fire crew" in page.inner_text("table")


def test_whoever_types_after_the_session_ended_is_told_at_once(site, page):
    """Before an hour of writing is lost, not after it."""
    sign_in(page, site)
    page.clock.install()
    page.goto("/agencies")
    site.clock.forward(31 * 60)
    page.clock.run_for(31 * 60_000)
    page.locator("#name").press_sequentially("F")
    page.get_by_role("alert").filter(has_text="You were signed out").wait_for()
    assert page.input_value("#name") == "F"


def test_a_screen_that_nobody_looks_at_is_signed_out(site, page):
    """A list that refreshes itself is no use, and the page goes with the session."""
    sign_in(page, site)
    page.clock.install()
    with page.expect_response(lambda got: got.status == 204):
        page.goto("/progress")
    site.clock.forward(16 * 60)
    page.clock.run_for(3_000)
    page.wait_for_selector("text=1 of 3")
    site.clock.forward(16 * 60)
    page.clock.run_for(3_000)
    page.wait_for_url("**/sign-in?next=/progress")


@pytest.mark.parametrize(("place", "focused"), [("#decided", "decided"), ("", "alert")])
def test_the_focus_goes_straight_to_where_the_address_points(site, page, place, focused):
    """To the thing decided, and not to the banner first; without such a place to the banner."""
    sign_in(page, site)
    page.add_init_script(
        "window.focused = [];"
        "addEventListener('focusin', ({target}) => focused.push(target.id || target.role))"
    )
    page.goto(f"/decided{place}")
    assert page.evaluate("focused") == [focused]


@pytest.mark.parametrize("width", [320, 1280])
def test_no_page_is_wider_than_the_window(site, page, width):
    """Nothing needs scrolling sideways, down to the smallest phone."""
    page.set_viewport_size({"width": width, "height": 800})
    site.grant("manager", "partnership-manager")
    sign_in(page, site)
    for path in ("/account", "/account/password", "/agencies", "/cases/case-1/people", "/sign-out"):
        page.goto(path)
        wide = page.evaluate("document.documentElement.scrollWidth")
        assert wide <= width, path

"""The pages that the footer leads to, in a browser behind the shipped proxy."""

import pytest

from tests.browser.visitor import Visitor
from tests.security.canary.site import open_site
from tests.slow_clients import Served, proxied

pytestmark = [pytest.mark.server, pytest.mark.slow]

CONTACT = "practice.reviews.business.unit@wharfe-partnership.example.org or 01632 960123"


def test_a_stranger_follows_the_footer_by_keyboard(browser, tmp_path, monkeypatch):
    """From other services' pages and the public's, without a cookie; one not listed is a fault."""
    monkeypatch.setenv("LOCKGATE_CONTACT", CONTACT)
    monkeypatch.setenv("LOCKGATE_PRIVACY_NOTICE", "https://example.org/privacy")
    monkeypatch.setenv("LOCKGATE_COOKIE_NOTICE", "Our firewall adds no cookie.")
    with open_site(tmp_path) as site, Served(site.wsgi, 4) as served, proxied(served.port) as port:
        page = browser.new_page(base_url=f"http://127.0.0.1:{port}")
        stranger = Visitor(page, "stranger", "", "", [], strict=True)
        for start, link, title in (
            ("/public/reviews", "Privacy", "Privacy notice"),
            ("/library/no/such/page", "Accessibility", "Accessibility statement"),
            ("/redaction/no/such/page", "Cookies", "Cookie notice"),
        ):
            page.goto(start)
            assert CONTACT in page.inner_text("footer")
            with page.expect_navigation():
                page.locator("footer").get_by_role("link", name=link).press("Enter")
            assert page.inner_text("h1") == title
            stranger.look(link)
        assert (stranger.faults, page.context.cookies()) == ([], [])
        page.evaluate("localStorage.planted = 1; document.cookie = 'lockgate-x=1'")
        stranger.look()
        assert sorted(one.split()[-1] for one in stranger.faults) == ["lockgate-x", "planted"]
        page.close()

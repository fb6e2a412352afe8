"""Intake at an address, for people who write in a browser."""

import pytest

from shared.domain.access.policy import Role
from tests.browser.visitor import Visitor
from tests.builders.intake.family import Family
from tests.builders.intake.room import MANAGER
from tests.platform_kit import served


@pytest.fixture
def site(tmp_path):
    """Intake with a case and its family, served on a port of its own."""
    made = Family(tmp_path / "database")
    made.review = f"/cases/{made.case}/rapid-review"
    with served(made.app) as made.address:
        yield made
    made.close()


def visitor(site, browser, person=MANAGER, role=Role.MANAGER) -> Visitor:
    """Somebody who is signed in."""
    page = browser.new_page(base_url=site.address)
    page.route("**/session/refresh**", lambda route: route.fulfill(status=204))  # has no session
    cookie = {"name": "lockgate-access", "value": site.token(person, role), "url": site.address}
    page.context.add_cookies([cookie])
    return Visitor(page, person, "", "", [])

"""The redaction service alone at an address, with its real readers and detectors and no worker."""

from collections.abc import Iterator
from dataclasses import dataclass, field

import pytest
from werkzeug.exceptions import NotFound
from werkzeug.middleware.dispatcher import DispatcherMiddleware
from werkzeug.middleware.shared_data import SharedDataMiddleware

from services.commands.demo.stories.cast import REGISTER
from shared.web.pages import assets
from tests import platform_kit
from tests.browser.visitor import DESKTOP, Visitor
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import Site, make_site

TELLING = (
    "Kofi told a teaching assistant that his mum had been crying.",
    "Her aunt said that nobody had cooked any tea.",
)
"""Each raises a question before a relative may have the report."""
_COUNT = """for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, () => {
        sessionStorage[type] = Number(sessionStorage[type] ?? 0) + 1;
    }, true);"""
BOARD = f"/cases/{CASE}/board"


@dataclass
class Served:
    """The service at an address, and a browser."""

    site: Site
    base: str
    browser: object
    faults: list[str] = field(default_factory=list)

    def visit(self, person: str, path: str) -> Visitor:
        """Somebody who is signed in, at a page of the service; what they press is counted."""
        context = self.browser.new_context(
            base_url=self.base, viewport={"width": DESKTOP, "height": 800}
        )
        token = self.site.token(person)
        context.add_cookies([{"name": "lockgate-access", "value": token, "url": self.base}])
        context.add_init_script(_COUNT)
        visitor = Visitor(context.new_page(), person, "", "", self.faults)
        visitor.page.goto(f"/redaction{path}")
        return visitor


@pytest.fixture
def served(make_database, clock, without_ocr, browser) -> Iterator[Served]:
    """One case with the story's register."""
    site = make_site(make_database, clock)
    site.open_case(REGISTER | {"case": CASE})
    whole = SharedDataMiddleware(
        DispatcherMiddleware(NotFound(), {"/redaction": site.app}),
        {assets.asset(""): str(assets.FOLDER)},
    )
    with platform_kit.served(whole) as address:
        yield Served(site, address, browser)

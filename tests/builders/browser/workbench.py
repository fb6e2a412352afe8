"""The workbench of one document, in a browser."""

import pytest

from services.commands.demo.stories.cast import REGISTER
from shared.web.pages import assets
from tests.browser.visitor import Visitor
from tests.browser.workbench_steps import settle
from tests.builders.redaction.room import CASE
from tests.builders.redaction.site import OFFICER, make_site
from tests.platform_kit import served

PATH, COLLEAGUE = "/documents/doc-1", "per-colleague"


@pytest.fixture
def site(make_database, clock):
    """The service with one case, answering on a port of its own."""
    made = make_site(make_database, clock)
    made.open_case(REGISTER | {"case": CASE})
    made.app.register_blueprint(assets.blueprint())
    with served(made.app) as made.base:
        yield made


def sign_in(officer, site, person=OFFICER):
    """Give the browser somebody's access."""
    cookie = {"name": "lockgate-access", "value": site.token(person), "url": site.base}
    officer.page.context.add_cookies([cookie])


@pytest.fixture
def opened(site, browser):
    """Gives the officer at the workbench of a new document; any fault of a page fails the test."""
    faults = []

    def open_document(data, *, is_paper=False, **how):
        accept = site.accept_paper if is_paper else site.accept
        accept("doc-1", data)
        size = {"width": 1280, "height": 800}
        page = browser.new_context(base_url=site.base, viewport=size, **how).new_page()
        officer = Visitor(page, "officer", "", "", faults)
        page.set_default_timeout(120_000)
        sign_in(officer, site)
        page.goto(PATH)
        if not how:
            settle(page)
        return officer

    yield open_document
    wrong = [one for one in faults if "ERR_INTERNET_DISCONNECTED" not in one]
    assert not wrong, "\n".join(dict.fromkeys(wrong))


def rows(site, kind):
    """What is stored."""
    with site.units() as uow:
        return uow.find(kind)


def keys(page, *names):
    """Press them one after the other."""
    for name in names:
        page.keyboard.press(name)


def find(page, words):
    """Select the first place of some words by searching for them."""
    keys(page, "/", "Backspace")
    page.keyboard.type(f"{words}\n")
    # What was selected before may hold the same words, so the card alone says too little.
    page.locator("#workbench-found", has_text=" of ").wait_for()
    page.locator("#workbench-card h2", has_text=words).wait_for()
    keys(page, "Escape")

"""A real browser, started once for each file of tests."""

import shutil

import pytest

from tests.browser.picture_watch import PictureWatch
from tests.servers import absent

CHROMIUM = shutil.which("chromium-headless-shell") or shutil.which("chromium") or ""
"""The shell is the same engine, without the windows and toolbars that take seconds to start."""


@pytest.fixture(scope="module")
def chromium():
    """Not for the session: Playwright keeps an event loop running, which other libraries refuse."""
    if not CHROMIUM:
        absent("chromium")
    from playwright.sync_api import sync_playwright

    from tests.browser.visitor import AXE

    if not AXE.is_file():
        absent("axe-core, which `make gate` installs,")

    with sync_playwright() as playwright:
        opened = playwright.chromium.launch(
            executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu"]
        )
        yield opened
        opened.close()


@pytest.fixture
def picture_watch(chromium):
    """What hears of the pictures that do not load during one test."""
    watch = PictureWatch(chromium)
    chromium.on("context", watch.listen_to)
    yield watch
    chromium.remove_listener("context", watch.listen_to)


@pytest.fixture
def browser(chromium, picture_watch):
    """Chromium, with no page or cookie of an earlier test. A broken picture fails the test."""
    yield chromium
    for context in chromium.contexts:
        context.close()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    """Fail a test that met a broken picture, before its fixtures stop the server under its pages."""
    result = yield
    watch = getattr(item, "funcargs", {}).get("picture_watch")
    if watch and (broken := watch.take_broken()):
        pytest.fail("\n".join(["Pictures did not load:", *broken]), pytrace=False)
    return result

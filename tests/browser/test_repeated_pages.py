"""Repeated pages in a browser: named, and their differences underlined."""

from random import Random

import pytest

from tests.browser.workbench_steps import decide_all, send_on, settle
from tests.builders.browser.workbench import opened, site  # noqa: F401 - fixtures
from tests.builders.files import pdf_text

pytestmark = [pytest.mark.server, pytest.mark.slow, pytest.mark.usefixtures("without_ocr")]

WORDS = "the visit went as planned and nobody was at home on that day".split()
PAGES = [
    [
        "Priya Raman saw Kofi.",
        *(" ".join(rng.choices(WORDS, k=14)) for _ in range(8)),
        "All is well.",
    ]
    for rng in (Random(1), Random(2))
]


def test_a_repeated_page_is_named_and_has_the_decisions(site, opened):  # noqa: F811
    """The decisions have carried over, the added word is underlined, and a link leads back."""
    officer = opened(pdf_text(PAGES))
    site.hear("document.named", document="doc-1", reference="H-03", purpose="health", audience="")
    site.accept("doc-2", pdf_text([PAGES[0], [*PAGES[1][:5], "never", *PAGES[1][5:]]]))
    page = officer.page
    decide_all(page)
    send_on(page)

    page.goto("/documents/doc-2")
    settle(page)
    officer.reads("The same as H-03, page 1.")
    assert page.locator("[data-state=open][data-mark]").count() == 0
    officer.look("the same page")
    page.goto("/documents/doc-2?page=2")
    settle(page)
    officer.reads("Partly the same as H-03, page 2. What differs is underlined.")
    assert page.locator("[data-difference]").count() == 1
    officer.look("a near copy")
    page.get_by_role("link", name="Partly the same as H-03, page 2").click()
    page.wait_for_url("**/documents/doc-1?*page=2")

    page.goto("/documents/doc-2?view=forms&page=2")
    assert page.locator(".govuk-inset-text li").all_inner_texts() == ["never"]
    officer.look("a near copy in the forms")

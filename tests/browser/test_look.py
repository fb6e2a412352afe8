"""The look at a page sees what is wrong with it, or a clean story would prove nothing."""

import pytest

from shared.domain.ids import new_id
from tests.browser.visitor import PHONE, Visitor

pytestmark = [pytest.mark.server, pytest.mark.slow]

GOOD = (
    "<!doctype html><html lang=en><title>Page – Lockgate</title><main><h1>Page</h1>"
    "<label for=name>Name</label><input id=name></main>"
    "<footer><a href=/privacy>Privacy</a></footer>"
)
WRONG = [
    ("lang=en", "", "language"),
    ("Page – Lockgate", "Page", "title"),
    ("<h1>Page</h1>", "<h1>Page</h1><h1>Twice</h1>", "2 headings"),
    ("<h1>Page</h1>", "<h1>Page</h1><h3>Deep</h3>", "skips a level"),
    ("for=name", "", "no label"),
    ("</main>", "<button></button></main>", "no words"),
    ("</main>", "<p id=name>Again</p></main>", "twice"),
    ("</main>", "<a href='#lost'>There</a></main>", "missing #lost"),
    ("</main>", "<p style='width:400px'>Wide</p></main>", "sideways"),
    ("</main>", "<p style='width:4em;overflow:hidden;white-space:nowrap'>Long long long long</p></main>", "cut off"),
    ("</main>", "<p>2026-11-23T00:06:50</p></main>", "odd words"),
    ("</main>", "<script>missing()</script></main>", "script"),
    ("<footer>", "<footer hidden>", "footer is not shown"),
    ("</main>", "<script>localStorage.tracker = 1</script></main>", "notice lacks tracker"),
]  # fmt: skip


@pytest.fixture
def visitor(browser):
    """A visitor on a phone who has seen nothing yet."""
    page = browser.new_page(viewport={"width": PHONE, "height": 800})
    page.route("**", lambda route: route.fulfill(body=GOOD, content_type="text/html"))
    page.goto("http://localhost/")  # a blank page has no local storage
    return Visitor(page, "visitor", "", "", [])


def test_a_good_page_is_left_alone(visitor):
    """Nothing is said about a page with nothing wrong."""
    visitor.page.set_content(GOOD)
    visitor.look()
    assert visitor.faults == []


def test_a_strict_visitor_minds_long_ids_and_the_words_of_the_machinery(visitor):
    """But not a word that holds one, nor what is folded away."""
    case, visitor.strict = new_id("case"), True
    folded = f"<details><summary>More</summary>{new_id('doc')}</details>"
    visitor.page.set_content(GOOD.replace("</main>", f"<p>Approved. Proved: {case}</p>{folded}"))
    visitor.look()
    assert [one.partition("not plain: ")[2] for one in visitor.faults] == ["Proved", case]


@pytest.mark.parametrize(("part", "instead", "said"), WRONG)
@pytest.mark.long
def test_each_fault_is_seen(visitor, part, instead, said):
    """One thing is broken, and that is what is said."""
    visitor.page.set_content(GOOD.replace(part, instead, 1))
    visitor.look()
    assert any(said in fault for fault in visitor.faults), visitor.faults

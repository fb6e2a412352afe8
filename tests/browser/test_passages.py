"""Both readers clear a record for a relative with keys alone, in a browser."""

import pytest
from playwright.sync_api import expect

from services.redaction.domain.passages.selection_records import Selection
from services.redaction.domain.passages.selections import SHOWN, parse_choices
from services.redaction.domain.records import Edition
from tests.builders import files, word_report
from tests.builders.browser.redaction import served
from tests.builders.redaction.site import APPROVER, OFFICER, submitted

pytestmark = [pytest.mark.server, pytest.mark.slow]
__all__ = ["served"]

HIS = "Liam Doyle came to the meeting on time."
CALLER = "A neighbour rang about the noise."
PLAN = "The core group will meet every four weeks."
VISIT = "A visit followed."
FOR_HIM = "audience=FAMILY:Father B"
_TYPE_AHEAD = """count => {
    const press = () => new KeyboardEvent("keydown", { key: "y", bubbles: true });
    while (count--) document.activeElement.dispatchEvent(press());
}"""


def _press(page, *keys):
    """Each key once the one before has had its answer."""
    for key in keys:
        page.keyboard.press(key)
        expect(page.locator("[aria-busy]")).to_have_count(0)


def _list_shown(site, text):
    with site.units() as uow:
        [selection] = uow.find(Selection)
    choices = parse_choices(selection.choices)
    return [text[start:end].strip() for _, start, end, verdict in choices if verdict == SHOWN]


def test_the_officer_chooses_with_keys_and_the_second_reader_needs_one_for_each_change(served):
    """A key that is held down shows one passage, and no key passes a stop."""
    paragraphs = [HIS, "Liam Doyle has found work.", f"{CALLER} {VISIT}", PLAN]
    path = submitted(served.site, "doc-1", "\n\n".join(paragraphs).encode())
    officer = served.visit(OFFICER, path)
    page = officer.page
    officer.follow("Choose passages for Father B", look="choosing passages")
    page.locator("#record").focus()

    for _ in range(3):
        page.keyboard.down("y")
        expect(page.locator("[aria-busy]")).to_have_count(0)
    page.keyboard.up("y")
    expect(page.locator("#progress")).to_contain_text("1 shown")
    _press(page, *"ys1w1", *"yyh")
    officer.reads("Part of it is a secret")
    expect(page.locator("#progress")).to_contain_text("2 shown")
    officer.look("a passage with a stop")
    page.get_by_role("button", name="Show anyway").click()
    expect(page.locator("#progress")).to_contain_text("3 shown")
    _press(page, "y")
    with page.expect_navigation():
        page.keyboard.press("o")

    reader = served.visit(APPROVER, f"{path}/passages/check?{FOR_HIM}")
    reader.look("checking passages")
    reader.page.locator("#sheets").focus()
    _press(reader.page, *"nnx")
    with reader.page.expect_navigation():
        reader.page.keyboard.press("c")
    reader.reads("was approved for Father B")
    assert _list_shown(served.site, "\n".join(paragraphs)) == [HIS, VISIT, PLAN]
    with served.site.units() as uow:
        assert [edition.audience for edition in uow.find(Edition)] == ["FAMILY:Father B"]
    assert served.faults == []


def test_nothing_is_shown_or_confirmed_before_it_was_on_the_screen(served):
    """Keys typed ahead end at the bottom of the screen, and C scrolls before it confirms."""
    paragraphs = [
        f"The core group met in week {number} and agreed the plan." for number in range(28)
    ]
    path = submitted(served.site, "doc-1", "\n\n".join(paragraphs).encode())
    page = served.visit(OFFICER, f"{path}/passages?{FOR_HIM}").page

    page.evaluate(_TYPE_AHEAD, len(paragraphs))
    expect(page.locator("[aria-busy]")).to_have_count(0, timeout=60_000)
    shown = len(_list_shown(served.site, "\n".join(paragraphs)))
    assert 5 < shown < len(paragraphs)
    _press(page, *"y" * (len(paragraphs) - shown))
    expect(page.locator("#progress")).to_contain_text("28 shown")
    with page.expect_navigation():
        page.keyboard.press("o")

    page = served.visit(APPROVER, f"{path}/passages/check?{FOR_HIM}").page
    _press(page, "c")
    assert page.locator("#sheets").evaluate("sheets => sheets.scrollTop") > 0
    with served.site.units() as uow:
        assert [selection.confirmed for selection in uow.find(Selection)] == [()]
    assert served.faults == []


def test_a_printed_page_and_a_genogram_are_chosen_as_they_look(served):
    """A genogram's words alone read as a list."""
    table = files.pdf_ruled_table([["Date", "Event"], ["4 March 2024", HIS]], [60, 160, 520])
    shapes = word_report._draw_shapes(word_report.Family("Tilly Doyle", "wife", "husband"))
    genogram = files.docx(f"<w:p {word_report._NAMES}>{shapes}</w:p>")
    path = submitted(served.site, "doc-1", files.zip_of({"a.pdf": table, "b.docx": genogram}))
    officer = served.visit(OFFICER, f"{path}/passages?{FOR_HIM}")
    page = officer.page
    officer.look("choosing on a printed page")

    page.locator(".record-outline").last.click()
    expect(page.locator("#card")).to_contain_text(HIS)
    _press(page, "PageDown")
    assert page.locator(".record-passage polyline").count()
    officer.reads("It has a picture")
    assert served.faults == []

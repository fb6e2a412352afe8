"""Both readers clear a record for a relative with keys alone, in a browser."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from services.redaction.domain._selection_records import Selection
from services.redaction.domain._selections import SHOWN, parse_choices
from services.redaction.domain.records import Edition
from tests.builders import files, word_report
from tests.builders.browser.redaction import served
from tests.builders.redaction.site import APPROVER, OFFICER, submitted

pytestmark = [pytest.mark.server, pytest.mark.slow]
__all__ = ["served"]

HIS = "Liam Doyle came to the meeting on time."
CALLER = "A neighbour rang about the noise."
PLAN = "The core group will meet every four weeks."
FOR_HIM = "audience=FAMILY:Father B"


def _press(page, *keys):
    """Each key once the one before has had its answer."""
    for key in keys:
        page.keyboard.press(key)
        expect(page.locator("[aria-busy]")).to_have_count(0)


def _list_shown(site, text):
    with site.units() as uow:
        [selection] = uow.find(Selection)
    choices = parse_choices(selection.choices)
    return [text[choice.start : choice.end] for choice in choices if choice.verdict == SHOWN]


def test_the_officer_chooses_with_keys_and_the_second_reader_needs_one_for_each_change(served):
    """No key, however often it is pressed, shows the caller."""
    paragraphs = [HIS, "Liam Doyle has found work.", CALLER, PLAN]
    path = submitted(served.site, "doc-1", "\n\n".join(paragraphs).encode())
    officer = served.visit(OFFICER, path)
    page = officer.page
    officer.follow("Choose passages for Father B", look="choosing passages")
    page.locator("#record").focus()

    _press(page, *"hhh")
    expect(page.locator("#progress")).to_contain_text("0 shown")
    _press(page, *"yyyyaaa")
    officer.reads("This passage has a warning")
    expect(page.locator("#progress")).to_contain_text("2 shown")
    _press(page, "1")
    officer.reads("Follows a passage that is not shown")
    officer.look("a passage with a hint")
    page.locator("#record").focus()
    _press(page, "h")
    with page.expect_navigation():
        page.keyboard.press("o")

    reader = served.visit(APPROVER, f"{path}/passages/check?{FOR_HIM}")
    reader.look("checking passages")
    reader.page.locator("#sheets").focus()
    _press(reader.page, "2")
    with reader.page.expect_navigation():
        reader.page.keyboard.press("Enter")
    reader.reads("was approved for Father B")
    assert _list_shown(served.site, "\n".join(paragraphs)) == [HIS, PLAN]
    with served.site.units() as uow:
        assert [edition.audience for edition in uow.find(Edition)] == ["FAMILY:Father B"]
    assert served.faults == []


def test_nothing_is_shown_or_confirmed_before_it_was_on_the_screen(served):
    """A run ends at the bottom of the screen, and Enter scrolls before it confirms."""
    paragraphs = [
        f"The core group met in week {number} and agreed the plan." for number in range(28)
    ]
    path = submitted(served.site, "doc-1", "\n\n".join(paragraphs).encode())
    page = served.visit(OFFICER, f"{path}/passages?{FOR_HIM}").page

    _press(page, "a")
    assert 5 < len(_list_shown(served.site, "\n".join(paragraphs))) < len(paragraphs)
    _press(page, "a", "a")
    expect(page.locator("#progress")).to_contain_text("28 shown")
    with page.expect_navigation():
        page.keyboard.press("o")

    page = served.visit(APPROVER, f"{path}/passages/check?{FOR_HIM}").page
    _press(page, "Enter")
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
    officer.reads("Has a picture")
    assert served.faults == []

"""The second reader compares a relative's copy with its original, in a browser. Model-written."""

import io

import pytest
from playwright.sync_api import expect
from reportlab.pdfgen.canvas import Canvas

from services.redaction.domain.records import Edition
from tests.browser import passage_steps
from tests.builders.browser.redaction import served
from tests.builders.files import pdf_text
from tests.builders.redaction.site import APPROVER, OFFICER, submitted

pytestmark = [pytest.mark.server, pytest.mark.slow]
__all__ = ["served"]

FOR_HIM = "audience=FAMILY:Father B"
_TYPE_SIZE, _PAGE_WIDTH, _PAGE_HEIGHT = 10.5, 595, 842  # points


def _open_as_second_reader(served, data):
    path = submitted(served.site, "doc-1", data)
    passage_steps.show_all(served.visit(OFFICER, f"{path}/passages?{FOR_HIM}").page)
    reader = served.visit(APPROVER, f"{path}/passages/check?{FOR_HIM}")
    reader.page.wait_for_load_state("networkidle")
    return reader


def _press(page, keys):
    for key in keys:
        page.keyboard.press(key)
        expect(page.locator("[aria-busy]")).to_have_count(0)


def _print_page(left, right):
    """Return a PDF of one page whose print reaches from ``left`` to ``right``, and to its foot."""
    canvas = Canvas(file := io.BytesIO(), pagesize=(_PAGE_WIDTH, _PAGE_HEIGHT))
    canvas.setFont("Helvetica", _TYPE_SIZE)
    canvas.drawString(left, 760, "The core group met and agreed the plan.")
    canvas.drawRightString(right, 120, "The rent is paid up to date.")
    canvas.save()
    return file.getvalue()


def test_she_leaves_out_a_sentence_with_keys_and_undoes_it(served):
    """A digit does nothing until the parts are open, and X then takes only the ticked part."""
    reader = _open_as_second_reader(served, b"The visit was put off. A colleague was ill.")
    page, copy = reader.page, reader.page.locator(".record-words--copy")

    _press(page, "1n1s2")
    expect(page.locator("[name=part]:checked")).to_have_count(1)
    reader.look("the parts of a passage to check")
    _press(page, "x")
    expect(copy).to_contain_text("The visit was put off. [Withheld]")
    _press(page, "u")
    expect(copy).to_contain_text("A colleague was ill.")
    assert served.faults == []


def test_a_sentence_that_was_taken_back_elsewhere_is_marked_under_its_reason(served):
    """Then she leaves out the record's only passage, and can finish with that record."""
    site, sentence = served.site, "The tenancy was ended after a long dispute about the rent."
    for document, data in (("doc-1", sentence.encode()), ("doc-2", pdf_text([[sentence]]))):
        path = submitted(site, document, data)
        passage_steps.show_all(served.visit(OFFICER, f"{path}/passages?{FOR_HIM}").page)
        site.approve(document, "FAMILY:Father B")
        site.work()
    reader = served.visit(APPROVER, f"/documents/doc-1/passages/check?{FOR_HIM}")
    page = reader.page
    _press(page, "nx")
    expect(page.get_by_role("button", name="Share none of this record")).to_be_visible()
    reader.look("nothing is left for a relative")
    site.work()

    page.goto(f"/redaction/documents/doc-2/passages/check?{FOR_HIM}")

    reason = page.locator(".checking-remark", has_text="Taken back")
    expect(reason).to_be_in_viewport()
    assert reason.bounding_box()["y"] < page.locator(".checking-pictures").bounding_box()["y"]
    expect(page.locator(".record-asked-box")).to_have_count(1)
    reader.look("a sentence that was taken back")
    assert served.faults == []


@pytest.mark.parametrize(("left", "right"), [(50, 545), (8, 587)])
def test_both_printed_pages_are_large_enough_to_read_and_no_print_is_cut_off(served, left, right):
    """Pages without margins stand one above the other. C scrolls before it confirms."""
    reader = _open_as_second_reader(served, _print_page(left, right))

    pictures = reader.page.locator(".checking-pictures img").all()
    assert len(pictures) == 2
    for picture in pictures:
        box = picture.bounding_box()
        scale = box["height"] / _PAGE_HEIGHT
        assert _TYPE_SIZE * scale >= 12
        shift = picture.evaluate("image => parseFloat(getComputedStyle(image).objectPosition)")
        points_shown = box["width"] / scale
        first_shown = (_PAGE_WIDTH - points_shown) * shift / 100
        assert first_shown <= left < right <= first_shown + points_shown

    _press(reader.page, "c")
    assert reader.page.locator("#sheets").evaluate("sheets => sheets.scrollTop") > 0
    with served.site.units() as uow:
        assert not uow.find(Edition)
    reader.look("a printed page to check")
    assert served.faults == []

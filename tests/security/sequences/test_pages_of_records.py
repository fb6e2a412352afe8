"""A record that is a PDF keeps its pages, however it arrives. Only a paper is set again."""

import io

import pikepdf
import pytest

from services.redaction.domain.records import Item
from tests.builders import files
from tests.security.sequences.notes import case, exchange

__all__ = ["case", "exchange"]
pytestmark = pytest.mark.slow

PROSE = files.pdf_text([["She was seen at home.", "The kitchen was warm and tidy."]])


def _list_editions(case, name):
    """Return the kind of copy that each PDF of a document gets, by the PDF's path."""
    with case.exchange.units() as uow:
        items = uow.find(Item, document=case.make_id(name), file_type="pdf")
    return {item.path: item.edition for item in items}


def test_a_pdf_keeps_its_pages_alone_in_an_email_and_in_an_archive(case):
    """It is plain prose, which earlier releases set again."""
    case.upload("alone", PROSE, kind="pdf")
    case.upload("email", files.eml("See the letter.", attachments={"a.pdf": PROSE}), kind="eml")
    case.upload("archive", files.zip_of({"a.pdf": PROSE}), kind="zip")

    assert _list_editions(case, "alone") == {"0": "page"}
    assert _list_editions(case, "email") == {"0.1": "page"}
    assert _list_editions(case, "archive") == {"0.1": "page"}


@pytest.mark.parametrize("names", [("paper-report", "record"), ("record", "paper-report")])
def test_a_paper_and_a_record_of_the_same_bytes_are_each_copied_in_their_own_way(case, names):
    """The second of two identical files would otherwise take the first one's reading."""
    for name in names:
        case.upload(name, PROSE, kind="pdf")

    assert _list_editions(case, "paper-report") == {"0": "text"}
    assert _list_editions(case, "record") == {"0": "page"}


def test_a_record_that_the_partnership_hands_in_keeps_its_pages(case):
    """It may come by itself, or attached to a paper."""
    with pikepdf.open(io.BytesIO(files.pdf_text([["The review found this."]]))) as report:
        report.attachments["letter.pdf"] = PROSE
        report.save(with_letter := io.BytesIO())
    case.upload("paper-report", with_letter.getvalue(), kind="pdf")
    case.upload("paper-held", PROSE, kind="pdf", own_purpose="partnership-record")

    assert _list_editions(case, "paper-report") == {"0": "text", "0.1": "page"}
    assert _list_editions(case, "paper-held") == {"0": "page"}

"""A relative's report says that it is confidential, and he keeps only what he has a right to."""

import io
import json
import zipfile

import docx
import openpyxl
import pypdfium2
import pytest
from PIL import Image

from services.redaction.engine.copies import pipeline
from services.redaction.handlers.building import papers
from tests.builders import files
from tests.security.sequences import exchange as services
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.shapes import decide_for_professionals

__all__ = ["case", "exchange"]

LINE = "The school kept good records of every visit."


@pytest.mark.parametrize("purpose", ["review-report", "family-letter"])
def test_each_page_of_a_report_or_letter_is_marked(case, monkeypatch, purpose):
    """The real verifier accepts the marking. An agency's record has none."""
    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    case.upload("paper-one", LINE, own_purpose=purpose)
    case.share("paper-one")
    pages = 2 if purpose == "review-report" else 1  # A report has a cover.
    assert case.read("paper-one").count("Confidential") == pages

    case.upload("note", "The nurse rang twice.")
    case.share("note")
    assert "Confidential" not in case.read("note")


def test_a_report_that_is_too_long_for_the_layout_is_marked_too(case, monkeypatch):
    """It is typeset as a record is."""
    monkeypatch.setattr(papers, "LONGEST_PAPER", 10)
    case.upload("paper-long", LINE)
    case.share("paper-long", "reviewer")
    assert case.read("paper-long", "reviewer").count("Confidential") == 1


def test_the_files_that_come_with_a_paper_are_marked_too(case, monkeypatch):
    """A table has no pages, so its last row says it. The real verifier accepts them all."""
    monkeypatch.setattr(services, "FakeProof", lambda: pipeline.prove)
    book = openpyxl.Workbook()
    book.active.append(["Action", "Owner"])
    book.save(workbook := io.BytesIO())
    Image.linear_gradient("L").resize((200, 120)).save(picture := io.BytesIO(), "PNG")
    word = docx.Document()
    word.add_paragraph("See the picture.").add_run().add_picture(picture)
    word.save(word_file := io.BytesIO())
    attached = {
        "a.csv": b"Step,Owner\nRing,School\nWrite,Clinic\n",
        "b.xlsx": workbook.getvalue(),
        "c.docx": word_file.getvalue(),
    }
    case.upload("paper-email", files.eml(LINE, attachments=attached), kind="eml")
    decide_for_professionals(case, "paper-email")
    case.approve("paper-email", "reviewer")

    [release] = case.ask_storage("reviewer", "GET", "/releases").json
    place = f"/releases/{release['id']}/files"
    copies = [
        case.ask_storage("reviewer", "GET", f"{place}/{item['id']}").data
        for item in release["items"]
    ]
    email, table, sheets, word_copy, picture_copy = copies
    assert table.endswith(b"\r\nConfidential\r\n")
    for sheet in openpyxl.load_workbook(io.BytesIO(sheets)):
        assert sheet.cell(sheet.max_row, 1).value == "Confidential"
    for copy in (email, word_copy):
        with pypdfium2.PdfDocument(copy) as pdf:
            assert all("Confidential" in page.get_textpage().get_text_bounded() for page in pdf)
    # The word is painted below a picture. This one fades to white, so only that is grey there.
    with pypdfium2.PdfDocument(picture_copy) as pdf:
        page = pdf[0].render().to_pil().convert("L")
    darkest, _ = page.crop((0, page.height - 20, page.width, page.height)).getextrema()
    assert darkest < 200


def test_without_leave_he_downloads_only_the_answer_to_his_request(case):
    """Making a request does not let him keep the report that he was given before."""
    case.exchange.let_relatives_download(case.id, allowed=False)
    case.upload("paper-report", LINE)
    case.share("paper-report")
    [release] = case.ask_storage("father", "GET", "/releases").json
    place = f"/releases/{release['id']}"
    report = f"{place}/files/{release['items'][0]['id']}"
    assert case.ask_storage("father", "GET", f"{place}/bundle").status_code == 403

    case.announce("requester.changed", request="request-1", audience="FAMILY:Father", open=True)
    case.upload("note", "The nurse rang twice.")
    case.share("note")

    assert "The nurse rang twice." in case.read("note")
    assert case.ask_storage("father", "GET", report).json["code"] == "download-not-allowed"
    bundle = case.ask_storage("father", "GET", f"{place}/bundle")
    with zipfile.ZipFile(io.BytesIO(bundle.data)) as archive:
        listed = json.loads(archive.read("manifest.json"))["files"]
    assert [file["document"] for file in listed] == [case.make_id("note")]
    assert case.ask_storage("father", "GET", f"{place}/bundle.pdf").status_code == 200
    page = case.exchange.visit("storage", case.make_id("father"), f"/bundles/{release['id']}").text
    assert page.count(f"/bundles/{release['id']}/files/") == 1

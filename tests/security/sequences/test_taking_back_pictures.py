"""A picture that is taken back from a relative, and his other copies that have it."""

import io

import docx
import pytest
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen import canvas

from tests.builders import files
from tests.security.sequences.notes import case, exchange
from tests.security.sequences.screens import Checking, Choosing

__all__ = ["case", "exchange"]

PHOTO, OTHER_PHOTO = files.photograph(), files.photograph(side=300)
MEETING = "Owen Doyle came to the meeting on time."
SCHOOL = "The school has a new head teacher this term."
CLINIC = "The clinic has moved to the old library."


def _write_docx(words, photo):
    word = docx.Document()
    word.add_paragraph(words)
    word.add_picture(io.BytesIO(photo))
    word.save(out := io.BytesIO())
    return out.getvalue()


def _write_pdf(words, photo):
    page = canvas.Canvas(out := io.BytesIO())
    page.drawString(60, 780, words)
    # Without text recognition, a larger picture would make the whole page one passage.
    page.drawImage(ImageReader(io.BytesIO(photo)), 60, 300, 60, 60)
    page.save()
    return out.getvalue()


_WRITERS = {"docx": _write_docx, "pdf": _write_pdf, "png": lambda _words, photo: photo}


def _give_all(case, name, kind, words, photo=PHOTO, state="left"):
    case.upload(name, _WRITERS[kind](words, photo), kind=kind)
    workbench = case.ask_about(name, "officer", "GET", "/workbench")
    if spots := [spot["id"] for spot in workbench["spots"]]:
        case.change(name, "spots", spots=spots, state=state)
    for item in case.ask_about(name, "officer", "GET")["items"]:
        for page in item["unread_pages"]:
            case.change(name, "checked", item=item["id"], page=page)
    case.submit(name)
    officer = Choosing(case, name)
    officer.show(*officer.list_passages().values()).submit()
    Checking(case, name).confirm_all()
    assert _count_copies(case, name)


def _count_copies(case, name):
    editions = case.ask_about(name, "officer", "GET")["editions"]
    return sum(edition["state"] == "proved" for edition in editions)


def _give_reason(case, name):
    """Answer one question. A Word file and the picture in it have one each, with one key."""
    question, *_ = case.list_questions(name, "father")
    address = f"/documents/{case.make_id(name)}/release?audience=FAMILY:Father"
    fields = {f"reason-{question['id']}": "known-to-recipient"}
    answer = case.exchange.send_form(case.make_id("approver"), address, address, **fields)
    assert answer.status_code == 303, answer.text
    case.settle()


def _take_back_picture(case, name):
    officer = Choosing(case, name)
    *_, picture = officer.list_passages().values()
    assert officer.go_to(picture).press("leave-out").status == 303
    return officer


@pytest.mark.parametrize(
    ("first", "second"), [("docx", "docx"), ("pdf", "pdf"), ("docx", "png"), ("png", "docx")]
)
def test_taking_back_a_picture_closes_his_other_copies_of_it(case, first, second):
    """A record with another picture stays open. One reason lets him see it again."""
    _give_all(case, "note", first, MEETING)
    _give_all(case, "letter", second, SCHOOL)
    _give_all(case, "other", second, CLINIC, OTHER_PHOTO)
    copies = _count_copies(case, "letter")

    _take_back_picture(case, "note")

    assert _count_copies(case, "letter") == 0
    assert _count_copies(case, "other") == copies
    assert "taken back from Father in H-01" in Checking(case, "letter").text
    _give_reason(case, "letter")
    Checking(case, "letter").confirm_all()
    assert _count_copies(case, "letter") == copies


@pytest.mark.parametrize("kind", ["docx", "pdf"])
def test_leaving_the_picture_out_there_too_needs_no_reason(case, kind):
    """He reads the rest of that record again."""
    _give_all(case, "note", kind, MEETING)
    _give_all(case, "letter", kind, SCHOOL)
    _take_back_picture(case, "note")
    assert case.list_questions("letter", "father")

    _take_back_picture(case, "letter").submit()

    assert case.list_questions("letter", "father") == []
    Checking(case, "letter").confirm_all()
    assert _count_copies(case, "letter")


def test_a_copy_in_which_the_picture_is_covered_stays_open(case):
    """No answer could change it."""
    _give_all(case, "note", "pdf", MEETING)
    _give_all(case, "letter", "pdf", SCHOOL, state="covered")

    _take_back_picture(case, "note")

    assert _count_copies(case, "letter") == 1


def test_taking_back_words_leaves_the_pictures_of_that_record_alone(case):
    """Only what was taken back is sought."""
    _give_all(case, "note", "pdf", MEETING)
    _give_all(case, "letter", "pdf", SCHOOL)

    Choosing(case, "note").go_to("meeting").press("leave-out")

    assert _count_copies(case, "letter") == 1

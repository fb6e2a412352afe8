"""What is claimed of words that may be misread, and what the command does with them."""

import json
import re

import pypdfium2
import pytest
from PIL import ImageFilter

from services.commands.demo.stories.cast import REGISTER
from services.redaction.commands import redact
from services.redaction.detectors.base import detect
from services.redaction.domain.reading.model import Page, PageSource, Reading, Word
from services.redaction.domain.register.entries import Entry, EntryKind, Register, load_register
from services.redaction.domain.spans import Category, Reason, Span
from services.redaction.engine.detection.guessed_words import allow_for_misreading
from services.redaction.engine.detection.past_notes import detect_past_notes
from shared.domain.copies.audience import Audience
from tests.build_once import SANDBOX
from tests.builders.handwriting import save_png, write_by_hand
from tests.platform_kit import START

MOTHER = Register("", (Entry("Mother", EntryKind.PERSON, phones=("0161 496 0123",)),))


def judge(text, found, category=Category.PERSON, doubtful="", entry=""):
    """What is left of one finding on a scanned page."""
    doubts = ((text.index(doubtful), text.index(doubtful) + len(doubtful)),) if doubtful else ()
    words = [
        Word(*w.span(), 6 * w.start(), 0, 6 * w.end(), 9, 0) for w in re.finditer(r"\S+", text)
    ]
    page = Page(1, 595, 842, 0, len(text), PageSource.OCR, words)
    start = text.index(found)
    span = Span(start, start + len(found), category, "Person", Reason.DIRECT_ID, "x", 0.9, entry)
    spans = allow_for_misreading(Reading("png", text, (), (page,), doubtful=doubts), [span], MOTHER)
    return [(text[one.start : one.end], one.category) for one in spans]


@pytest.mark.parametrize(
    ("found", "doubtful", "entry", "left"),
    [
        ("Tevg", "Tevg", "", [("Tevg", Category.OTHER)]),
        ("Tevg", "Tevg", "Child A", [("Tevg", Category.PERSON)]),
        ("Tevg Brown", "Tevg", "", [("Tevg Brown", Category.PERSON)]),
        ("NO", "NO", "", []),
    ],
)
def test_a_doubtful_word_is_taken_out_but_made_no_person(found, doubtful, entry, left):
    """The register, or a word beside it that was surely read, may say who it is."""
    assert judge("Seen by Tevg Brown NO", found, doubtful=doubtful, entry=entry) == left


@pytest.mark.parametrize(
    ("text", "found", "category", "taken"),
    [
        ("Ring (0161) 496 0l23 today", "(0161)", Category.PHONE, "(0161) 496 0l23"),
        ("Ring 07700 9OO123.", "9OO123", Category.CASE_NUMBER, "07700 9OO123"),
        ("NHS 999 000 0018 1.50 ml", "999 000 0018", Category.HEALTH_NUMBER, "999 000 0018"),
        ("NHS 999 000 0018 250 mg", "999 000 0018", Category.HEALTH_NUMBER, "999 000 0018"),
        ("On 12-03-2024 15 came", "12-03-2024", Category.DATE, "12-03-2024"),
    ],
)
def test_a_number_goes_whole_and_a_dose_beside_it_stays(text, found, category, taken):
    """One misread figure must not leave the rest of a telephone number."""
    assert judge(text, found, category) == [(taken, category)]


@pytest.mark.parametrize(
    ("number", "guessed", "taken"),
    [
        ("0161-496-023", False, True),
        ("0208 111 222", True, True),
        ("0208 111 222", False, False),
        ("120 140 135 150", True, False),
    ],
)
def test_a_number_with_a_figure_lost_still_goes(number, guessed, taken):
    """It fits no pattern and no register; a row of readings is not such a number."""
    text = f"Fax {number}"
    page = Page(1, 595, 842, 0, len(text), PageSource.OCR)
    reading = Reading("png", text, (), (page,), handwritten=((4, len(text)),) * guessed)
    spans = allow_for_misreading(reading, [], MOTHER)
    assert [text[one.start : one.end] for one in spans] == [number] * taken


@pytest.mark.parametrize("signature", ["Tindle", "Marchent", "Wilmer"])
def test_a_signature_goes_although_it_is_one_letter_from_a_word(signature):
    """Many surnames are, and a signature follows a letter's last full stop."""
    text = f"Please ring the ward.\n{signature}"
    start, end = text.index(signature), len(text)
    page = Page(1, 595, 842, 0, end, PageSource.OCR)
    reading = Reading("png", text, (), (page,), handwritten=((start, end),))
    proposed = Span(start, end, Category.PERSON, "Person", Reason.THIRD_PARTY, "proper-names", 0.8)
    assert allow_for_misreading(reading, [proposed], MOTHER) == [proposed]


def read_form(label, value):
    """The categories of what is proposed in a handwritten value under its label."""
    text = f"{label}\n{value}"
    page = Page(1, 595, 842, 0, len(text), PageSource.OCR)
    reading = Reading("png", text, (), (page,), handwritten=((len(label) + 1, len(text)),))
    return [span.category for span in detect_past_notes(detect, reading, MOTHER)]


@pytest.mark.parametrize(
    ("before", "written", "goes"),
    [
        ("She was collected from the office.", "Cook", True),
        ("She was collected from the office.", "Bright", True),
        ("How did she seem?", "Bright", False),
        ("Describe any injury.", "Bruising", False),
        ("Say if she was seen.", "Yes", False),
    ],
)
def test_handwriting_that_stands_alone_goes_if_it_can_be_a_name(before, written, goes):
    """Nothing asks for the signature under a memo. An answer stays."""
    assert bool(read_form(before, written)) == goes


@pytest.mark.parametrize("value", ["08105/25", "23/11124", "14103/2024"])
def test_a_date_whose_stroke_was_read_as_one_is_a_date(value):
    """It is no court's number, and a birth is still a birth."""
    assert read_form("Date", value) == [Category.DATE]
    assert read_form("Date of birth:", value) == [Category.DATE_OF_BIRTH]


@pytest.mark.parametrize("label", ["Application", "Date seen, and crime number:"])
def test_a_number_that_is_not_asked_for_as_a_date_is_not_made_one(label):
    """A reviewer reads dates."""
    [category] = read_form(label, "12105/24")
    assert category is not Category.DATE


@pytest.mark.slow
def test_the_command_covers_handwriting_and_holds_back_a_scrawl(tmp_path):
    """It has no person to read either."""
    page = write_by_hand(["She came to school with a bruise on her arm."] * 2, (1240, 420))
    (tmp_path / "neat.png").write_bytes(save_png(page))
    smeared = page.filter(ImageFilter.GaussianBlur(5.5)).point(lambda v: 5 * v - 1020)
    (tmp_path / "scrawl.png").write_bytes(save_png(smeared))
    register, said = load_register(json.dumps(REGISTER)), []
    run = redact.Run(SANDBOX, register, Audience.parse("REVIEWER"), tmp_path / "out", ocr=True, now=START)  # fmt: skip
    neat, scrawl = redact.redact(run, [tmp_path / "neat.png", tmp_path / "scrawl.png"], said.append)
    assert neat["status"] == "released"
    assert "handwriting are covered (page 1)" in said[0]
    fields = json.loads((run.out / neat["certificate"][0]).read_text())["fields"]
    assert (fields["lines_covered"], fields["lines_unchecked"]) == (2, 0)
    # The reader takes each line's "a" for print.
    copy = pypdfium2.PdfDocument(run.out / neat["output"][0])
    assert copy[0].get_textpage().get_text_bounded().split() == ["[Handwriting]"] * 2
    assert (scrawl["status"], scrawl["reason"]) == ("quarantined", "page-not-read")
    assert "Most of the writing on page 1" in said[1]

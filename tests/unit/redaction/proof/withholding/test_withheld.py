"""A file of a word or two is withheld whole, and its copy has a page number and a producer."""

import pytest

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import TO_THE_END, WITHHELD
from services.redaction.engine.copies import pipeline
from services.redaction.proof.registered.search import View
from services.redaction.proof.views.looking import look
from services.redaction.proof.withholding.withheld import Runs, Withheld
from shared.domain.copies.audience import Audience
from tests.builders.redaction.room import paragraphs

WANTED = pipeline.Wanted(
    Audience.parse("FAMILY:Father"),
    Register("case-1", ()),
    spans=[],
    title="Redacted attachment",
    withheld=[Replacement(0, TO_THE_END, WITHHELD)],
)


@pytest.fixture(scope="module")
def views_of_withheld_copy() -> list[View]:
    """Every view of the copy that says only that its file is withheld."""
    copy = pipeline.build(paragraphs("Anything"), WANTED, Labeller(), lambda: iter(()))
    return [view for view in look("edition.pdf", copy) if isinstance(view, View)]


@pytest.mark.parametrize("read", ["1", "2", "0", "1 1", "15", "en", "GB", "Identity", "Lockgate"])
def test_what_any_copy_says_of_itself_is_no_withheld_passage(views_of_withheld_copy, read):
    """OCR reads a figure or a letter in the shapes of many a photograph."""
    runs = Runs(pipeline.withheld_words(paragraphs(read), WANTED, Labeller()))
    assert [view.place for view in views_of_withheld_copy if runs.stand_in(view)] == []


@pytest.mark.parametrize(
    ("source", "view"),
    [
        ("1", View("file/pdf-text-1", "[Withheld] 1\nPage 1 of 1", page=1)),
        ("42", View("file/ocr", "42", page=1)),
        ("Help me", View("file/text", "Note\nHelp me")),
        ("Help me", View("file/zip/markup", "Help me", cells=True)),
        ("Termination of pregnancy", View("file/pdf-info", "Termination of pregnancy")),
        ("he hit me hard", View("file/pdf-object", "he hit me hard")),
    ],
)
def test_a_short_text_is_still_found(source, view):
    """On a page or in a cell however short it is, and anywhere if chance does not spell it."""
    assert Runs(Withheld(source, "", "[Withheld] Page of", "")).stand_in(view)


@pytest.mark.parametrize(
    ("left_out", "copy"),
    [
        ("The nurse rang back the same day.", "The nurse rang back\nPage 1 of the original"),
        ("The original nurse rang twice.", "Page 1 of the original\nNurse rang back"),
        ("The nurse rang back 2 days later.", "The nurse rang back\n2"),
    ],
)
def test_shown_words_beside_the_words_of_the_layout_are_no_withheld_passage(left_out, copy):
    """Most of a relative's record is left out, and much of that is worded like what she reads."""
    shown = "Nurse rang back. The nurse rang back."
    runs = Runs(
        Withheld(f"{shown} {left_out}", shown, "[Person 1] Page of", "Page of the original")
    )

    assert not runs.stand_in(View("file/pdf-text-1", copy, page=1))
    assert runs.stand_in(View("file/pdf-text-1", f"{copy} {left_out}", page=1))

"""A form's answer that is longer than its box follows the last page, whole and redacted."""

import io
from dataclasses import replace
from functools import cache

import pikepdf
import pytest

from services.redaction.domain.passages.record_passages import split_passages
from services.redaction.domain.reading.anchored import list_anchored
from services.redaction.domain.reading.serialising import from_bytes, to_bytes
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.closing_pages import list_beyond_pages
from services.redaction.editions.pages.drawing.pixels import Region
from tests.builders.editions.papers import list_pages
from tests.builders.editions.typed import NAME, Source, draw, type_pages

pytestmark = pytest.mark.slow

LINES = (f"{NAME} is often late.", "She has a burn.", "She asked us not to tell her mother.")
BOX = (40, 50, 340, 80)  # from the top left; it has room for two lines


def make_form(lines=LINES, drawn=None, *, is_blacked_out=False) -> bytes:
    """Return a form with one field, whose stored drawing has the ``drawn`` lines."""

    def draw_form(page):
        page.drawString(40, 200, "Reason for the referral")
        page.drawString(40, 146, "Have the parents been told? No")
        page.acroForm.textfield(name="why", x=40, y=160, width=300, height=30, fillColor=None)

    with pikepdf.open(io.BytesIO(type_pages(draw_form))) as pdf:
        field = pdf.pages[0].Annots[0]
        field.V = "\r".join(lines)
        shown = " ".join(f"({line}) Tj T*" for line in drawn or lines)
        field.AP.N.write(f"BT /Helv 11 Tf 15 TL 2 19 Td {shown} ET".encode())
        if is_blacked_out:
            box = pikepdf.Dictionary(Subtype=pikepdf.Name.Redact, Rect=[40, 175, 100, 190])
            pdf.pages[0].Annots.append(pdf.make_indirect(box))
        pdf.save(changed := io.BytesIO())
    return changed.getvalue()


@cache
def read_form(lines=LINES, drawn=None) -> Source:
    """Return such a form with its reading."""
    return Source.read(make_form(lines, drawn))


@pytest.mark.parametrize("drawn", [LINES, LINES[:2], LINES[1:]], ids=["clipped", "top", "scrolled"])
def test_a_long_answer_is_printed_whole_and_its_box_points_to_it(drawn):
    """The page has none of its words, as text or as pixels."""
    copy = read_form(LINES, drawn).build()
    page, closing = list_pages(copy)
    assert "referral [answer 1 is at the end] Have the parents been told? No" in page
    assert not {"late.", "burn.", "mother."} & set(page.split())
    assert closing.endswith(" ".join(["[answer 1]", *LINES]).replace(NAME, "[Child A]"))
    darkest, palest = draw(copy, 1).crop((47, 57, 110, 73)).convert("L").getextrema()
    assert palest - darkest < 30


def test_an_answer_that_is_too_wide_for_its_line_is_long():
    """A field of one line scrolls sideways."""
    answer = " ".join(LINES)
    assert read_form((answer,)).reading.text.endswith(f"[answer 1] {answer}")


@pytest.mark.parametrize(("lines", "drawn"), [(LINES[:2], None), (("20250304",), ("4 March",))])
def test_an_answer_that_fits_or_is_formatted_stays_in_its_box(lines, drawn):
    """A value that the form does not show is not printed."""
    reading = read_form(lines, drawn).reading
    assert not reading.long_answers
    assert (drawn or lines)[-1] in reading.text[: reading.pages[0].end]


def test_a_long_answer_is_a_passage_that_is_stored_and_checked():
    """It is chosen by itself, and is withheld with the place of its box."""
    reading = read_form().reading
    [answer] = reading.long_answers
    place, note = (answer.start, answer.end), reading.text.index("[answer 1]")
    assert from_bytes(to_bytes(reading)) == reading
    assert reading.text.count("burn") == 1
    assert [place] in [passage.ranges for passage in split_passages(reading)]
    assert list_anchored(reading, [(note, note + len("[answer 1]"))]) == [place]
    assert not any(
        start < answer.end and answer.start < end for start, end in list_beyond_pages(reading)
    )


@pytest.mark.parametrize("label", ["[Withheld]", "[Removed]"])
def test_a_long_answer_that_is_left_out_or_covered_is_not_printed(label):
    """Its box then points to nothing."""
    form = read_form()
    [answer] = form.reading.long_answers
    if label == "[Withheld]":
        wanted = form.want(withheld=[Replacement(answer.start, answer.end, label)])
    else:
        wanted = replace(form.want(), regions=[Region(1, *BOX)])
    text = " ".join(list_pages(form.build(wanted)))
    assert label in text
    assert "burn" not in text
    assert "at the end" not in text


def test_a_long_answer_that_its_sender_marked_starts_as_redacted():
    """Nothing says which of its words lie under the mark."""
    reading = Source.read(make_form(is_blacked_out=True)).reading
    assert "\n".join(LINES) in [reading.text[start:end] for start, end in reading.blacked_out]

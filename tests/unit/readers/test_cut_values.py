"""A value that a narrow cell or a row of boxes takes apart is read as one; nothing else is."""

import io

import pytest
from reportlab.pdfbase.pdfmetrics import stringWidth
from reportlab.pdfgen import canvas

from services.redaction.detectors.base import detect
from services.redaction.detectors.cells.rows import with_cells
from services.redaction.domain.register.entries import load_register
from tests.builders.readings import rows

pytestmark = pytest.mark.slow


def narrow(cells, *, ruled=True):
    """A page for each cell, which is given with the room that its widest line leaves."""
    page = canvas.Canvas(out := io.BytesIO(), invariant=1)
    for lines, spare in cells:
        table(page, lines, spare, ruled)
        page.showPage()
    page.save()
    return out.getvalue()


def table(page, lines, spare, ruled):
    """Draws a table with the lines in the middle of its second row."""
    edge = 160.4 + max(stringWidth(line.strip(), "Helvetica", 12) for line in lines) + spare
    top = 760
    for row in ([["First ", "name"], ["Who"], ["Note"]], [["Kai"], lines, ["seen"]]):
        for left, cell in zip((60, 155, edge + 5.4), row, strict=True):
            for down, line in enumerate(cell):
                page.drawString(left + 5.4, top - 14 * down, line)
        top -= 14 * max(map(len, row)) + 6
    for x in (60, 155, edge + 5.4, 500) if ruled else ():
        page.line(x, 775, x, top)


@pytest.mark.parametrize("ruled", [True, False])
def test_a_value_cut_by_its_cell_is_whole_again(read, ruled):
    """Dates, numbers, references, addresses and words, with and without lines between cells."""
    cases = (
        (["17/11/1", "989"], "17/11/1989"),
        (["03/02/20", "26"], "03/02/2026"),
        (["21-Jun-2", "018, ", "late"], "21-Jun-2018, late"),
        (["016329", "60482"], "01632960482"),
        (["H80120", "000100", "1"], "H801200001001"),
        (["Mail ", "sian.od", "91@ex", "ample.", "org"], "Mail sian.od91@example.org"),
        (["14 ", "Septembe", "r 1958"], "14 September 1958"),
        (["Mrs ", "Pickers", "gill"], "Mrs Pickersgill"),
        (["HALLIWE", "LL"], "HALLIWELL"),
        (["Threlfa", "ll"], "Threlfall"),
    )
    found = rows(read(narrow([(lines, 3.5) for lines, _ in cases], ruled=ruled)).reading)
    assert found[1::2] == [["Kai", whole, "seen"] for _, whole in cases]


def test_two_values_in_a_full_cell_stay_two(read):
    """Made one, neither would be found."""
    cases = (
        (["21/06/2018", "10:30"], 3.5),
        (["07700900417", "01632960482"], 3.5),
        (["Maureen", "Halliwell"], 3.5),
        (["Threlfall ", "said"], 3.5),
        (["Threlfall", "said"], 0.0),
        (["THRELFALL", "ZOE"], 3.5),
        (["HALIFAX", "HX3 7QP"], 3.5),
        (["Threlfall", "xy"], 40.0),
        (["12345", "67890"], 40.0),
    )
    found = [row[1].split() for row in rows(read(narrow(cases)).reading)[1::2]]
    assert found == [" ".join(lines).split() for lines, _ in cases]


@pytest.mark.parametrize("ruled", [True, False])
def test_a_surname_that_ends_in_a_word_goes_whole(read, ruled):
    """No piece is left beside the label, and a registered name is known."""
    cells = (
        ["Mrs ", "Hutchin", "son"],
        ["Hollings", "head"],
        ["WHITE", "HOUSE"],
        ["Mr ", "Moor", "head"],
    )
    reading = read(narrow([(lines, 1.0) for lines in cells], ruled=ruled)).reading
    entry = '{"label": "Mother", "kind": "person", "names": ["Ada Hutchinson"]}'
    spans = detect(with_cells(reading), load_register(f'{{"entries": [{entry}]}}'))
    taken = " ".join(reading.text[span.start : span.end] for span in spans).replace("\u00ad", "")
    assert {"Hutchinson", "Hollingshead", "WHITEHOUSE", "Moorhead"} <= set(taken.split())
    assert "Mother" in {span.label for span in spans}


def boxes(answers, headings=()):
    """Answers one character to a drawn box, as a form that was filled and then printed."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    page.setFontSize(6)
    for at, heading in enumerate(headings):
        page.drawCentredString(189 + 18 * at, 785, heading)
    page.setFontSize(12)
    for down, (question, answer) in enumerate(answers):
        y = 760 - 30 * down
        page.drawString(60, y, question)
        for at in range(15):
            page.line(180 + 18 * at, y - 5, 180 + 18 * at, y + 13)
        for at, character in enumerate(answer):
            page.drawCentredString(189 + 18 * at, y, character.strip())
    page.save()
    return out.getvalue()


def test_characters_in_boxes_are_one_answer_that_reaches_to_the_last_box(read):
    """Its mask then says nothing of its length."""
    answers = [["NHS number", "9990000026"], ["Postcode", "LS6 2RT"], ["Born", "17/11/1989"]]
    reading = read(boxes(answers)).reading
    assert rows(reading) == answers
    ends = {reading.text[w.start : w.end]: round(w.x1) for w in reading.pages[0].words}
    assert ends["9990000026"] == ends["2RT"] > 425


def test_scales_and_scores_under_headings_are_no_answers(read):
    """Each figure there means something by itself."""
    assert "12345" not in read(boxes([["Worry", "12345"]])).reading.text
    scores = boxes([["Visits", "30412"]], ["Mon", "Tue", "Wed", "Thu", "Fri"])
    assert "30412" not in read(scores).reading.text

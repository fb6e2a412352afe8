"""Lines through words and drawn boxes to tick keep their sense; decoration says nothing."""

import io

import pikepdf
import pytest

from services.redaction.domain.reading.model import EditionKind
from services.redaction.readers.host.client import render_pages
from shared.ports.source import BytesSource
from tests.builders import files
from tests.builders.typeset import typeset

pytestmark = pytest.mark.slow

BOX = "#box(width: 9pt, height: 9pt, stroke: 0.5pt)"
TICK = "curve(stroke: {}, curve.move((1pt, 5pt)), curve.line((3pt, 8pt)), curve.line((8pt, 1pt)))"
CROSS = "#place(line(end: (8pt, 8pt)))#place(line(start: (8pt, 0pt), end: (0pt, 8pt)))"
STRUCK = {
    "words": ("He #strike[was not] was there.", "He [crossed out: was not] was there."),
    "part of a word": ("She is #strike[un]able to", "She is [partly crossed out: unable] to"),
    "part of a number": ("07700 #strike[900417] rang", "[partly crossed out: 07700 900417] rang"),
    "heading": ("#text(40pt, strike[Closed])", "[crossed out: Closed]"),
    "name that wraps": ("#strike[by Amelia \\ Okafor]", "[crossed out: by Amelia Okafor]"),
    "askew": (
        "#place(line(start: (0pt, 2pt), end: (50pt, 6pt)))He was not",
        "[crossed out: He was not]",
    ),
    "corner to corner": (
        "#place(line(end: (62pt, 36pt)))he was not in \\ he was not in \\ he was not in",
        " ".join(["[crossed out: he was not in]"] * 3),
    ),
}
ANSWERS = {
    "crossed": (f"Consent {BOX}[{CROSS}] Yes {BOX} No", "Consent ☒ Yes ☐ No"),
    "empty": (f"{BOX} Child seen alone", "☐ Child seen alone"),
    "filled": (f"{BOX} Yes #box(width: 9pt, height: 9pt, fill: black) No", "☐ Yes ☒ No"),
    "letter in a box": (f"{BOX}[#align(center + horizon, text(8pt)[X])] Yes", "X Yes"),
    "white on blue": (
        f"#box(width: 9pt, height: 9pt, fill: blue, {TICK.format('white')}) Yes",
        "☒ Yes",
    ),
    "tick alone": (f"#table(columns: 2)[Seen alone][#{TICK.format('black')}]", "Seen alone ✓"),
    "outline of a tick": (
        (
            "Seen #box(polygon(fill: black, (3pt, 6pt), (1pt, 4pt), (0pt, 5pt), (3pt, 8pt), "
            "(10pt, 1pt), (9pt, 0pt)))"
        ),
        "Seen ✓",
    ),
    "radio": (
        (
            "#box(circle(radius: 5pt)) Low "
            "#box(circle(radius: 5pt, inset: 0pt, circle(radius: 2pt, fill: black))) High"
        ),
        "☐ Low ☒ High",
    ),
    "ringed": ("Yes / #box(circle(inset: 1pt)[No])", "Yes / No [ringed]"),
}
DECORATION = {
    "underlines": "#set par(leading: 0.3em)\n#underline(lorem(40)) #overline[over] #highlight[lit]",
    "table": "#table(columns: 3, table.cell(rowspan: 2)[Merged], [a], [X], [b], [])",
    "empty squares of a grid": "#table(columns: (60pt, 18pt, 18pt), rows: 18pt)[Week][][]",
    "border behind a caption": "#place(dy: 4pt, line(length: 100%))#h(9pt)#box(fill: white)[Child]",
    "watermark over rules": "#place(dx: 99pt, dy: 40pt, text(90pt, luma(220))[DRAFT])"
    "#table(columns: 1fr, ..range(12).map(_ => lorem(6)))",
    "line to write on": "Name #box(width: 90pt, line(length: 100%)) Date",
    "solid bullets": "#list(marker: square(size: 7pt, fill: black))[one][two]",
    "hollow bullets": "#list(marker: square(size: 4pt, stroke: 0.5pt))[one][two]",
    "key to colours": "#box(square(size: 9pt, fill: red, stroke: black)) High",
    "number in a ring": "#box(circle(inset: 1pt)[1]) First step",
    "arrow": "More #box(curve(curve.line((4pt, 6pt)), curve.line((8pt, 0pt))))",
}


@pytest.mark.parametrize(("markup", "told"), STRUCK.values(), ids=STRUCK)
def test_a_line_through_words_is_told_and_shown(read, markup, told):
    """In the text too, from which a page edition sets every line that has a label."""
    reading = read(typeset(markup)).reading
    assert "lines-through-text" in reading.warnings
    assert " ".join(reading.text.split()) == told
    assert reading.edition is EditionKind.PAGE


@pytest.mark.parametrize(("markup", "told"), ANSWERS.values(), ids=ANSWERS)
def test_a_drawn_answer_is_told_and_shown(read, markup, told):
    """A sign stands where the box does, so that a line set afresh keeps its answer."""
    reading = read(typeset(markup)).reading
    assert "drawn-tick-boxes" in reading.warnings
    assert " ".join(reading.text.split()) == told
    assert reading.edition is EditionKind.PAGE


@pytest.mark.parametrize("name", DECORATION)
def test_rules_and_bullets_are_neither_strikes_nor_ticks(read, name):
    """Those that plain prose has leave a paper its text edition."""
    reading = read(typeset(DECORATION[name]), hint="paper").reading
    assert not {"lines-through-text", "drawn-tick-boxes"} & set(reading.warnings)
    if "bullets" in name or name in {"line to write on", "border behind a caption"}:
        assert reading.edition is EditionKind.TEXT


def test_words_struck_out_by_a_comment_are_struck_on_the_page_too(read, sandbox):
    """The file may leave the drawing of that line to whoever shows it."""
    plain, out = files.pdf_text([["He was not there."]]), io.BytesIO()
    (page,) = read(plain).reading.pages
    word = page.words[2]
    left, top, right, bottom = word.x0, page.height - word.y0, word.x1, page.height - word.y1
    with pikepdf.open(io.BytesIO(plain)) as document:
        note = pikepdf.Dictionary(
            Subtype=pikepdf.Name.StrikeOut,
            Rect=[left, bottom, right, top],
            QuadPoints=[left, top, right, top, left, bottom, right, bottom],
        )
        document.pages[0].Annots = [document.make_indirect(note)]
        document.save(out)
    assert "lines-through-text" in read(out.getvalue()).reading.warnings
    (before,), (after,) = (
        render_pages(sandbox, BytesSource(data), 72) for data in (plain, out.getvalue())
    )
    assert before.pixels != after.pixels

"""Covers take the whole value and harm nothing else."""

import io
from dataclasses import replace

import numpy as np
import pypdfium2
import pytest
from PIL import Image, ImageDraw

from services.redaction.domain.reading.model import Block, BlockKind, PageSource, Reading, Word
from services.redaction.domain.spans import Replacement
from services.redaction.editions.apply import apply_replacements
from services.redaction.editions.pages import page_edition
from services.redaction.editions.pages.covers.faint import without_faint
from services.redaction.editions.pages.page_edition import Region, build_page_edition
from services.redaction.readers.host.client import RenderedPage
from shared.domain.errors import Invalid
from tests.builders.editions.making import line_pdf, read_pdf, render, replace_all
from tests.builders.editions.pages import draw_page

DPI = 144  # two pixels to the point
OTHER = (50, 160, "Nothing else happened on that day")


class Made:
    """A page before and after, as it is encoded, with its changes and its text layer."""

    def __init__(self, reading, picture, labels, regions=()):
        told, pictures, out, real = [], [], io.BytesIO(), page_edition.encode_image
        drawn = RenderedPage(1, *picture.size, DPI, picture.tobytes())
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(
                page_edition, "encode_image", lambda p, **how: pictures.append(p) or real(p, **how)
            )
            build_page_edition(
                reading, replace_all(reading.text, labels), [drawn], out, title="x",
                regions=regions, on_page=told.append,
            )  # fmt: skip
        self.before, self.after = np.asarray(picture), np.asarray(pictures[0])
        [self.changes] = told
        self.written = [one.text for one in self.changes.written]
        layer = pypdfium2.PdfDocument(out.getvalue())[0].get_textpage().get_text_range()
        self.layer = " ".join(layer.split())

    def keeps(self, ink):
        """Whether every dark pixel of a picture is as it was."""
        dark = np.asarray(ink) < 128
        return dark.any() and np.array_equal(self.before[dark], self.after[dark])

    def hides(self, ink):
        """Whether every inked pixel of a picture lies under a cover."""
        inked = np.asarray(ink) < 200
        assert inked.any()
        for x0, y0, x1, y1 in self.changes.covers:
            inked[y0:y1, x0:x1] = False
        return not inked.any()


def draw(pdf):
    """The first page in grey."""
    page = next(render(pdf, DPI))
    return Image.frombytes(page.mode, (page.width_px, page.height_px), page.pixels).convert("L")


def scan(*lines):
    """A picture of lines, and its reading with boxes that hug the ink."""
    pdf = line_pdf(list(lines))
    reading, picture = read_pdf(pdf, PageSource.OCR), draw(pdf)
    words = []
    for word in reading.pages[0].words:
        left, top = round(2 * word.x0), round(2 * word.y0)
        cut = picture.crop((left, top, round(2 * word.x1), round(2 * word.y1)))
        x0, y0, x1, y1 = cut.point(lambda shade: shade < 200).getbbox()
        box = ((left + x0) / 2, (top + y0) / 2, (left + x1) / 2, (top + y1) / 2)
        words.append(Word(word.start, word.end, *box, word.line))
    return replace(reading, pages=(replace(reading.pages[0], words=words),)), picture


def add_mark(picture, points, width=3):
    """Draw a stroke through places in points; answers a picture of the stroke alone."""
    alone = Image.new("L", picture.size, 255)
    for one in (picture, alone):
        ImageDraw.Draw(one).line([(2 * x, 2 * y) for x, y in points], 0, width)
    return alone


def find_word(reading, text):
    """The first word that says this."""
    return next(w for w in reading.pages[0].words if reading.text[w.start : w.end] == text)


def find_ranges(reading, *texts):
    """Where words are in the text."""
    return tuple(find_word(reading, text)[:2] for text in texts)


def test_no_remnant_of_a_misread_word_is_set_again():
    """The price is read as "S1.40", and its first letter is taken for a person."""
    reading, picture = scan((50, 100, "Give $1.50 OFF today"), OTHER)
    reading = replace(reading, text=reading.text.replace("$1.50", "S1.40"))
    made = Made(reading, picture, {"S": "Person 1"})
    assert made.written == ["[Person 1]"]
    assert made.layer.startswith("Give [Person 1] OFF today")


@pytest.mark.parametrize("stored", [False, True])
def test_words_in_a_picture_on_a_typed_page_are_not_set_again(stored):
    """The reading says which they are; in a stored one their boxes do."""
    reading, picture = scan((50, 100, "Give Amelia a syrup spoon"))
    page = replace(reading.pages[0], source=PageSource.TEXT, has_images=stored)
    said = {} if stored else {"recognised": ((0, len(reading.text)),)}
    made = Made(replace(reading, pages=(page,), **said), picture, {"Amelia": "Child A"})
    assert made.written == ["[Child A]"]


def test_a_line_of_print_is_closed_up_with_its_own_pixels():
    """The words after a name are shifted as they are: not scaled, and not made black and white."""
    reading, picture = scan((50, 100, "Today Wilhelmina Featherstonehaugh went home"), OTHER)
    made = Made(reading, picture, {"Wilhelmina Featherstonehaugh": "Child A"})
    [((x0, y0, x1, y1), across, _)] = made.changes.moves
    assert x0 <= 2 * find_word(reading, "went").x0 < 2 * find_word(reading, "home").x1 <= x1
    assert np.array_equal(made.after[y0:y1, x0 + across : x1 + across], made.before[y0:y1, x0:x1])
    assert made.after[y0:y1, x1 + across :].min() == 255
    assert made.layer.startswith("Today [Child A] went home")


def test_a_centred_line_of_a_scan_stays_centred():
    """Left where it began, it would tell the length of the name."""
    places = set()
    for name, x in (("Ed Fox", 256), ("Bartholomew Cholmondeley", 204.5)):
        reading, picture = scan((x, 100, f"{name} at home"), OTHER)
        places |= {one.box[0] for one in Made(reading, picture, {name: "A"}).changes.written}
    assert max(places) - min(places) <= 1


@pytest.mark.parametrize(
    "points",
    [
        [(165, 96), (168, 100), (174, 90)],
        [(40, 101.5), (400, 101.5)],
        [(40, 103), (400, 100)],
        [(163, 92), (171, 92), (171, 100), (163, 100), (163, 92)],
        [(47, 70), (47, 130)],
    ],
    ids=["tick", "writing line", "slanted line", "tick box", "wall"],
)
def test_marks_beside_a_name_stay_where_they_are(points):
    """No answer is moved away from its tick, and no rule is cut."""
    reading, picture = scan((50, 100, "Wilhelmina was there"), OTHER)
    name = draw(line_pdf([(50, 100, "Wilhelmina")]))
    mark = add_mark(picture, points, 2)
    made = Made(reading, picture, {"Wilhelmina": "A"})
    assert made.keeps(mark)
    assert made.hides(np.where(np.asarray(mark) < 128, 255, name))
    assert made.written == ["[A]"]
    assert not made.changes.moves or points[0][0] == 47


def test_handwriting_is_covered_in_place_with_the_loop_that_leaves_its_box():
    """The loop crosses the writing line; the words beside and below it stay."""
    lines = [(50, 100, "Seen Amelia today"), (120, 111, "Tall blot"), OTHER]
    reading, picture = scan(*lines)
    x = find_word(reading, "Amelia").x0
    loop = add_mark(picture, [(x + 14, 96), (x + 14, 106), (x + 8, 107), (x + 6, 104)], 2)
    rule = add_mark(picture, [(40, 101.5), (400, 101.5)], 1)
    reading = replace(reading, handwritten=find_ranges(reading, "Seen", "Amelia", "today"))
    made = Made(reading, picture, {"Amelia": "A"})
    assert made.hides(np.where(np.asarray(rule) < 128, 255, loop))
    assert made.keeps(rule)
    assert made.keeps(draw(line_pdf([(50, 100, "Seen"), *lines[1:]])))
    assert not made.changes.moves


def test_a_tick_box_that_was_read_is_not_moved():
    """It stays in its column."""
    made = Made(*scan((50, 100, "Wilhelmina ( )"), OTHER), {"Wilhelmina": "A"})
    assert not made.changes.moves


def test_a_value_that_goes_on_in_another_line_leaves_a_mark_there():
    """A line that vanished would pass for one that was never filled in."""
    reading, picture = scan((50, 100, "Amelia"), (50, 120, "Okafor"), OTHER)
    made = Made(reading, picture, {"Amelia\r\nOkafor": "Child A"})
    assert made.written == ["[Child A]", "[…]"]
    assert made.layer.startswith("[Child A] Nothing")


def test_a_cover_in_place_has_its_width_rounded_up():
    """Where there is free paper, names of about one length get one cover."""
    widths = set()
    for name in ("Amelia", "Georgina", "Hannah"):
        reading, picture = scan((50, 100, name), OTHER)
        made = Made(replace(reading, handwritten=((0, len(name)),)), picture, {name: "A"})
        widths.add(max(b[2] for b in made.changes.covers) - min(b[0] for b in made.changes.covers))
    assert widths == {96}


def test_a_cover_on_shaded_paper_is_dark():
    """A pale one would look like a hole in a photograph."""
    reading, picture = scan((50, 100, "Today Wilhelmina went home"), OTHER)
    made = Made(reading, picture.point(lambda shade: shade * 0.7), {"Wilhelmina": "A"})
    assert set(made.changes.shades) == {110}
    assert made.written == ["[A]"]


@pytest.mark.parametrize("pitch", [9.5, 10.5, 11.5, 12.6])
@pytest.mark.parametrize("source", [PageSource.TEXT, PageSource.OCR])
def test_lines_set_close_keep_all_their_ink(pitch, source):
    """Else "shape" reads "snape". Only the tip of a tail that runs into the name goes with it."""
    others = [
        (50, 100 - pitch, "jumping gypsy quay piggy"),
        (50, 100 + pitch, "the shape held all"),
    ]
    pdf = line_pdf([others[0], (50, 100, "Then Amelia went home"), others[1]])
    made = Made(read_pdf(pdf, source), draw(pdf), {"Amelia": "A"})
    lost = (made.before != made.after) & (np.asarray(draw(line_pdf(others))) < 128)
    assert lost.sum() <= (8 if pitch < 11 else 0)
    assert "[A]" in made.written


def test_single_spaced_lines_of_text_are_still_set_again():
    """The strip stops at the next line's ink, so that the name's length stays hidden."""
    made = set()
    for name in ("Jo", "Gjpqy Featherstonehaugh"):
        said = ["jumping gypsy quay", f"Then {name} went home", "the shape held all"]
        pdf = line_pdf([(50, 100 + 12.6 * at, text) for at, text in enumerate(said)])
        made.add(Made(read_pdf(pdf), draw(pdf), {name: "Child A"}).after.tobytes())
    assert len(made) == 1


def test_a_line_that_is_set_smaller_ends_before_the_wall_of_its_cell():
    """Else its label takes the wall, and the whole page has to be covered in place."""
    for wall in range(248, 278, 3):

        def draw_cell(page, wall=wall):
            page.drawString(50, 100, "It is a a a a a a a a a a a a a a a a a Jo")
            page.line(wall, 60, wall, 140)

        pdf = draw_page(draw_cell)
        assert "It" in Made(read_pdf(pdf), draw(pdf), {"Jo": "Social Worker 2"}).written


@pytest.mark.parametrize("x", [165, 450], ids=["beside", "far"])
def test_a_strip_on_a_typed_page_takes_no_tick(x):
    """One beside the line keeps its words in place; one far off only ends the strip."""
    pdf = draw_page(lambda page: page.drawString(50, 100, "Wilhelmina was there"))
    picture = draw(pdf)
    tick = add_mark(picture, [(x, 96), (x + 3, 100), (x + 9, 92)])
    made = Made(read_pdf(pdf), picture, {"Wilhelmina": "A"})
    assert made.keeps(tick)
    assert ("there" in made.written) is (x == 450)


@pytest.mark.parametrize("source", [PageSource.TEXT, PageSource.OCR])
@pytest.mark.parametrize(("deep", "said"), [(1, "guardian"), (7, "[partly hidden]")])
def test_a_word_that_a_box_touches_stays_and_one_that_it_cuts_is_marked(source, deep, said):
    """Else "Parent or guardian of" reads "Parent or of"."""
    pdf = line_pdf([(50, 100, "Parent or guardian of Amelia"), OTHER])
    reading = read_pdf(pdf, source)
    word = find_word(reading, "guardian")
    box = Region(1, word.x0 + 5, 60, word.x1 - 5, word.y0 + deep)
    made = Made(reading, draw(pdf), {"Amelia": "Child A"}, [box])
    assert made.layer.startswith(f"Parent or {said} of [Child A]")
    rest = np.array(draw(line_pdf([(50, 100, "Parent or guardian")])))
    rest[: round(2 * box.y1) + 2] = 255
    assert made.keeps(rest)


def test_a_page_that_would_lose_ink_is_refused(monkeypatch):
    """The check does not depend on the painter being right."""
    from services.redaction.editions.pages.drawing.canvas import Canvas

    real = Canvas.cover
    monkeypatch.setattr(
        Canvas, "cover", lambda self, box, fill: real(self, (*box[:3], box[3] + 120), fill)
    )
    with pytest.raises(Invalid) as caught:
        Made(*scan((50, 100, "Today Amelia went home"), OTHER), {"Amelia": "A"})
    assert (caught.value.code, caught.value.facts) == ("ink-lost", {"page": 1})


def read_guesses():
    """A form with two runs of handwriting and a doubtful word."""
    reading, picture = scan(
        (50, 100, "Notes: he hit Amelia very"), (50, 120, "hard again"), (50, 140, "Dose 1.40 mg")
    )
    return picture, replace(
        reading,
        handwritten=find_ranges(reading, "he", "hit", "Amelia", "very", "hard", "again"),
        doubtful=find_ranges(reading, "1.40"),
    )


def test_the_text_layer_holds_no_guess():
    """A run of handwriting is one note, and labels stay."""
    picture, reading = read_guesses()
    made = Made(reading, picture, {"Amelia": "Child A"})
    assert made.layer == "Notes: [handwriting] [Child A] [handwriting] Dose [unclear] mg"


def test_typeset_text_holds_no_guess():
    """A text edition and the chronology are made of these blocks."""
    text = "Notes: he hit Amelia very hard. Dose 1.40 mg"
    reading = Reading(
        "pdf", text, (Block(BlockKind.PARAGRAPH, 0, len(text)),),
        handwritten=((7, 9), (10, 31)), doubtful=((37, 41),),
    )  # fmt: skip
    [block] = apply_replacements(reading, [Replacement(14, 20, "[Child A]")])
    assert "".join(piece.text for piece in block.cells[0]) == (
        "Notes: [handwriting] [Child A] [handwriting] Dose [unclear] mg"
    )


@pytest.mark.parametrize("ruled", [False, True])
def test_pale_pencil_that_was_read_stays_and_show_through_goes(ruled):
    """Also where a dark writing line runs through the word's box."""
    reading, _ = scan((50, 100, "bruise"), OTHER, (50, 180, OTHER[2]))
    pencil, back = (
        np.asarray(draw(line_pdf([line]))) for line in ((50, 100, "bruise"), (50, 300, "secret"))
    )
    pale = 215 + np.minimum(pencil, back).astype(int) * 40 // 255
    printed = np.asarray(draw(line_pdf([OTHER, (50, 180, OTHER[2])])))
    picture = Image.fromarray(np.minimum(printed, pale).astype(np.uint8))
    if ruled:
        add_mark(picture, [(40, 99.5), (400, 99.5)], 1)
    page = reading.pages[0]
    clean = np.asarray(without_faint(picture, DPI, page, []))
    assert np.array_equal(clean[pencil < 128], np.asarray(picture)[pencil < 128])
    assert clean[back < 128].min() > 245

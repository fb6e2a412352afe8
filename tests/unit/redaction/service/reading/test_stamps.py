"""A stamp or watermark across the print of a scan is read alone, and goes if it names anybody."""

import io
import json
from dataclasses import replace

import pypdfium2
import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageFont

from services.redaction.commands import redact
from services.redaction.detectors.base import detect
from services.redaction.domain.reading import serialising
from services.redaction.domain.reading.model import Page, PageSource, Reading, Spot, SpotKind, Stamp
from services.redaction.domain.register.entries import Entry, EntryKind, Register
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pages.covers.stamps import cover_stamps
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.engine.detection.guessed_words import allow_for_misreading
from services.redaction.engine.detection.past_notes import detect_past_notes
from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.marks.mark import find_words_under
from services.redaction.readers.recognition import ocr
from services.redaction.readers.recognition.stamps.finding import add_stamps
from shared.domain.copies.audience import Audience
from shared.pdf.fonts import FONT_FILES
from tests.build_once import SANDBOX
from tests.platform_kit import START

SIZE = (840, 300)  # pixels, two to a point
RED, BLUE, GREY = (205, 50, 50), (60, 80, 190), (150, 150, 150)
REGISTER = Register("", (Entry("Mother", EntryKind.PERSON, names=("Imogen Thackray",)),))
LINES = [
    "The health visitor called at the flat twice and found nobody in.",
    "A card was left each time, and a letter went to the last address.",
    "The nursery said that the child was brought late on most days.",
    "A worker spoke to the family, who said that money was short.",
    "It was agreed that the nursery would ring if she missed two days.",
    "The plan was reviewed, and no further marks had been seen.",
]


def print_page(colours=("black",) * 6):
    """Return a page of print, and its words."""
    page, words = Image.new("RGB", SIZE, "white"), []
    pen, font = ImageDraw.Draw(page), ImageFont.truetype(FONT_FILES / "faces/arimo-regular.ttf", 24)
    for number, (line, colour) in enumerate(zip(LINES, colours, strict=True)):
        x, y = 50.0, 50 + 34 * number
        for word in line.split():
            pen.text((x, y), word, colour, font)
            box = [edge / 2 for edge in pen.textbbox((x, y), word, font)]
            words.append(RawWord(word, *box, size=12, group=number, recognised=True))
            x += font.getlength(f"{word} ")
    return page, words


def stamp(page, text, colour, points, degrees):
    """Return the page with writing across its middle, and a mask of that writing."""
    ink = Image.new("L", SIZE)
    font = ImageFont.truetype(FONT_FILES / "faces/arimo-bold.ttf", 2 * points)
    ImageDraw.Draw(ink).text((SIZE[0] / 2, SIZE[1] / 2), text, 255, font, anchor="mm")
    ink = ink.rotate(degrees, Image.Resampling.BICUBIC)
    layer = Image.new("RGB", SIZE, "white")
    layer.paste(colour, mask=ink)
    return ImageChops.multiply(page, layer), ink.point(lambda level: 255 * (level > 128))


def scan(page, mode="RGB"):
    """Return the page blurred and compressed, as a scanner leaves it."""
    file = io.BytesIO()
    page.filter(ImageFilter.GaussianBlur(0.5)).convert(mode).save(file, "JPEG", quality=60)
    return Image.open(file).convert("RGB")


def search(page, words):
    """Return the text, the boxes of its stamps and the regions that the search of a page gives."""
    frames = []
    assembly = Assembly(frames.append, "png")
    regions = add_stamps(assembly, 1, (SIZE[0] / 2, SIZE[1] / 2), lambda _: page, words, [])
    assembly.finish()
    text = "".join(frame.get("text", "") for frame in frames)
    boxes = [box for row in frames[-1]["end"].get("stamps", ()) for box in row[3]]
    return text, boxes, regions


def is_covered(ink, boxes):
    """Return whether boxes in points hold all of some ink."""
    left = ink.copy()
    for box in boxes:
        left.paste(0, [round(2 * edge) for edge in box])
    return left.getbbox() is None


@pytest.mark.parametrize(
    ("colour", "points", "degrees", "mode"),
    [(RED, 18, 10, "RGB"), (BLUE, 18, -30, "RGB"), (BLUE, 18, 90, "RGB"), (GREY, 36, 15, "L")],
)
def test_a_name_across_print_is_read_and_all_its_ink_is_known(colour, points, degrees, mode):
    """The colour, the angle and a scan in grey make no difference."""
    page, words = print_page()
    stamped, ink = stamp(page, "THACKRAY", colour, points, degrees)
    text, boxes, _ = search(scan(stamped, mode), words)
    assert "THACKRAY" in text
    assert is_covered(ink, boxes)


@pytest.mark.parametrize("answer", [None, []])
def test_a_stamp_that_cannot_be_read_is_offered_whole(monkeypatch, answer):
    """Recognition may give no answer, or find no writing in it."""
    monkeypatch.setattr(ocr, "recognise", lambda *_: answer)
    page, words = print_page()
    stamped, ink = stamp(page, "Copy for Imogen", GREY, 34, 15)
    text, _, regions = search(scan(stamped), words)
    assert (text, {kind for _, kind in regions}) == ("", {SpotKind.STAMP})
    assert is_covered(ink, [box for box, _ in regions])


def test_headings_rules_ticks_rings_and_highlights_in_colour_are_no_stamps():
    """They are a record's own, and a question about them would change no copy."""
    page, words = print_page([BLUE, "black", "black", RED, "black", "black"])
    marks = Image.new("RGB", SIZE, "white")
    pen = ImageDraw.Draw(marks)
    pen.line((40, 80, 800, 80), BLUE, 3)
    pen.line((60, 100, 70, 112, 92, 84), BLUE, 4)
    pen.ellipse((440, 178, 560, 218), outline=RED, width=3)
    pen.line((120, 236, 330, 231), RED, 3)
    pen.rectangle((640, 118, 730, 146), (255, 240, 90))
    assert search(scan(ImageChops.multiply(page, marks)), words) == ("", [], [])


@pytest.mark.parametrize("blue", [(70, 120, 195), (50, 90, 160), (90, 140, 210)])
def test_a_small_blue_cell_with_light_letters_is_no_stamp(blue):
    """Part of it is as dark as print, and part is told by its colour."""
    page, words = print_page()
    pen, font = ImageDraw.Draw(page), ImageFont.truetype(FONT_FILES / "faces/arimo-bold.ttf", 16)
    pen.rectangle((300, 0, 840, 44), "white")
    pen.rectangle((300, 4, 724, 44), blue)
    pen.rectangle((728, 4, 812, 44), blue)
    pen.text((734, 24), "Not seen", "white", font)
    box = [edge / 2 for edge in pen.textbbox((734, 24), "Not seen", font)]
    assert search(scan(page), [*words, RawWord("Not", *box, size=8)]) == ("", [], [])


def test_a_column_of_coloured_ticks_on_print_is_no_stamp():
    """No box need be found round them."""
    page, words = print_page()
    for top in (46, 80, 114):
        ImageDraw.Draw(page).line((60, top + 16, 70, top + 28, 92, top), BLUE, 4)
    assert search(scan(page), words) == ("", [], [])


def test_the_leaning_rules_of_a_photographed_table_are_no_stamp():
    """They are pale and lie between the lines, as a watermark does."""
    page, words = print_page()
    for left in (200, 222, 244, 266, 288, 310):
        ImageDraw.Draw(page).line((left, 45, left + 26, 250), GREY, 3)
    assert search(scan(page), words) == ("", [], [])


@pytest.mark.parametrize("colour", [(70, 120, 134), (40, 70, 130), (0, 0, 238)])
def test_links_above_and_below_a_line_of_a_screenshot_are_no_stamp(colour):
    """The underline and the thin strokes of a small link have too little colour to be told by."""
    screen, words = Image.new("RGB", (SIZE[0] * 2 // 3, SIZE[1] * 2 // 3), "white"), []
    pen = ImageDraw.Draw(screen)
    font = ImageFont.truetype(FONT_FILES / "faces/arimo-regular.ttf", 12)
    heading = ["From: duty.desk@x.gov.uk", "Date: Monday 14 March", "To: early.help@x.gov.uk"]
    for number, line in enumerate([*heading, *LINES]):
        x, y = 20.0, 10 + 14 * number
        for text in line.split():
            x0, y0, x1, y1 = pen.textbbox((x, y), text, font)
            pen.text((x, y), text, colour if "@" in text else "black", font)
            if "@" in text:
                pen.line((x0, y + 12, x1, y + 12), colour)
            box = [0.75 * edge for edge in (x0, y0, x1, y1)]
            words.append(RawWord(text, *box, size=9, group=number, recognised=True))
            x += font.getlength(f"{text} ")
    assert search(screen.resize(SIZE, Image.Resampling.LANCZOS), words) == ("", [], [])


def test_pale_print_beside_a_signature_is_no_stamp():
    """A scanner that stores a signature in grey does so with the print near it too."""
    page, words = print_page()
    pale = Image.new("L", SIZE)
    font = ImageFont.truetype(FONT_FILES / "faces/arimo-bold.ttf", 24)
    x0, y0 = round(2 * words[-2].x0), round(2 * words[-2].y0)
    page.paste("white", (x0, y0 - 2, SIZE[0], SIZE[1]))
    ImageDraw.Draw(page).text((x0, 220), "un", "black", font)
    ImageDraw.Draw(pale).text((x0 + font.getlength("un"), 220), "answered", 255, font)
    box = [edge / 2 for edge in ImageDraw.Draw(pale).textbbox((x0, 220), "unanswered", font)]
    words[-2:] = [RawWord("unanswered", *box, size=12, group=5, recognised=True)]
    ImageDraw.Draw(pale).line([(x0 + 12 * n, 254 + n % 2 * 30) for n in range(12)], 255, 4)
    page.paste((120, 120, 120), mask=pale)
    assert search(scan(page, "L"), words) == ("", [], [])


def test_a_stamp_that_keeps_within_a_line_is_still_found():
    """Recognition may be sure of the print there, and its boxes then hold both inks."""
    page, words = print_page()
    page, ink = stamp(ImageChops.offset(page, 0, 11), "IMOGEN THACKRAY", BLUE, 11, 0)
    for word in words:
        word.y0, word.y1 = word.y0 + 3.5, word.y1 + 7.5
    _, boxes, regions = search(scan(page), words)
    assert is_covered(ink, [*boxes, *(box for box, _ in regions)])


def test_a_slanting_stamp_that_is_offered_leaves_the_print_in_its_corners(monkeypatch):
    """One box round it would take words that no other ink comes near."""
    monkeypatch.setattr(ocr, "recognise", lambda *_: None)
    page, words = print_page()
    stamped, ink = stamp(page, "COPY FOR IMOGEN THACKRAY", RED, 18, 20)
    _, _, regions = search(scan(stamped), words)
    boxes = [box for box, _ in regions]
    assert is_covered(ink, boxes)
    [in_corner] = [word for word in words if word.text == "called"]
    assert not any(find_words_under(box, [in_corner]) for box in boxes)


def read_stamp(said):
    """Return the reading of a page with a stamp."""
    text = f"Seen at home.\nWatermark or stamp\n{said}"
    boxes = ((10.0, 10.0, 60.0, 18.0), (20.0, 18.0, 90.0, 26.0))
    found = Stamp(1, len(text) - len(said), len(text), boxes)
    page = Page(1, 595, 842, 0, text.index("\n"), PageSource.OCR)
    return Reading("png", text, (), (page,), stamps=(found,))


@pytest.mark.parametrize(
    ("said", "proposed"), [("RECEIVED", []), ("DRAFT COPY", []), ("file of tnocrkoy", ["tnocrkoy"])]
)
def test_a_stamped_word_that_is_no_word_is_proposed(said, proposed):
    """It may be a name of which the print hid some strokes."""
    reading = read_stamp(said)
    spans = detect_past_notes(detect, reading, REGISTER)
    assert [reading.text[span.start : span.end] for span in spans] == proposed


def test_a_stamp_that_is_offered_is_not_asked_about_twice():
    """The region shows it better than its misread words do."""
    reading = read_stamp("tnocrkoy")
    offered = replace(reading, spots=(Spot(1, 10, 10, 90, 26, SpotKind.STAMP),))
    assert len(allow_for_misreading(reading, [], REGISTER)) == 1
    assert allow_for_misreading(offered, [], REGISTER) == []


def test_a_stamp_is_covered_only_in_a_copy_that_hides_a_word_of_it():
    """A box that a person drew over it is enough, and a preview may lack its page."""
    reading = read_stamp("COPY FOR IMOGEN")
    name = [Replacement(reading.text.index("IMOGEN"), len(reading.text), "[Mother]")]
    covers = [Region(1, 10, 10, 60, 18), Region(1, 20, 18, 90, 26, "Stamp")]
    assert cover_stamps(reading, name, []) == covers
    assert cover_stamps(reading, [Replacement(0, 4, "[Removed]")], []) == []
    assert cover_stamps(reading, name, [Region(1, 0, 0, 100, 100)]) == []
    assert cover_stamps(replace(reading, pages=()), name, []) == []


def test_stamps_are_stored_and_a_reading_without_any_is_stored_as_before():
    """The digest of a stored reading must not change."""
    reading = read_stamp("RECEIVED")
    assert serialising.from_bytes(serialising.to_bytes(reading)).stamps == reading.stamps
    assert "stamps" not in json.loads(serialising.to_bytes(replace(reading, stamps=())))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("said", "suffix", "stays"),
    [("THACKRAY", "pdf", False), ("THACKRAY", "png", False), ("RECEIVED", "pdf", True)],
)
def test_a_copy_loses_a_stamped_name_and_keeps_a_harmless_stamp(tmp_path, said, suffix, stays):
    """The lines that the stamp does not cross stay either way."""
    stamped, _ = stamp(print_page()[0], said, RED, 18, 10)
    source = tmp_path / f"letter.{suffix}"
    scan(stamped).save(source, dpi=(144, 144))
    audience = Audience.parse("REVIEWER")
    run = redact.Run(SANDBOX, REGISTER, audience, tmp_path / "out", ocr=True, now=START)
    [result] = redact.redact(run, [source], lambda _: None)
    assert result["status"] == "released"
    with pypdfium2.PdfDocument(tmp_path / "out" / "document-001.pdf") as copy:
        red, green, _ = copy[0].render(2).to_pil().convert("RGB").split()
        text = copy[0].get_textpage().get_text_range()
    _, reddest = ImageChops.subtract(red, green).getextrema()
    assert (reddest > 40) == stays
    assert ("[Stamp]" in text) != stays
    assert "visitor" in text
    assert "reviewed" in text

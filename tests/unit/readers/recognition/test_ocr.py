"""The reader of scans: what it reads, what it says it guessed, and where it runs."""

import io
import os
import random
import signal
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pypdfium2
import pytest
import segno
from PIL import Image, ImageChops, ImageDraw, ImageFilter
from reportlab.graphics.barcode.code128 import Code128
from reportlab.pdfgen import canvas

from services.redaction.domain.reading.model import PageSource, SpotKind
from services.redaction.domain.reading.recognised import (
    list_guesses,
    list_handwritten_pages,
    list_mostly_unread,
)
from services.redaction.readers.host import recognition_pool
from services.redaction.readers.recognition import ocr
from services.redaction.readers.recognition.ocr import GreyImage
from services.redaction.readers.recognition.ppocr import files, lines, models
from services.redaction.readers.recognition.ppocr.detection import find_lines
from services.redaction.readers.recognition.ppocr.program import PAGE
from services.redaction.readers.recognition.regions.codes import find_codes
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from tests.builders.handwriting import save_png, write_by_hand
from tests.builders.marked_pages import scan_pdf

pytestmark = pytest.mark.slow

LINES = ["Tilly Doyle came to the clinic with her mother.", "The dose was 1.50 ml, twice a day."]


def type_page(said=LINES, size=(1000, 420)) -> Image.Image:
    """Lines of print at 150 dpi."""
    page = Image.new("L", size, 255)
    for at, line in enumerate(said):
        ImageDraw.Draw(page).text((110, 60 + 50 * at), line, 0, font_size=26)
    return page


def list_words(reading, ranges) -> list[str]:
    """The words of a reading in some ranges."""
    return [word for start, end in ranges for word in reading.text[start:end].split()]


@pytest.mark.parametrize("degrees", [0, 90, 180, 270, 6, -97])
def test_a_page_is_read_however_it_lies_and_the_boxes_hold_all_its_ink(read, degrees):
    """Print is no guess, and nothing is offered."""
    page = type_page().rotate(degrees, Image.Resampling.BICUBIC, expand=True, fillcolor=255)
    reading = read(save_png(page), ocr=True).reading
    assert reading.text.split() == " ".join(LINES).split()
    assert (list_guesses(reading), reading.spots, reading.engine) == ([], (), "pp-ocr")
    (seen,) = reading.pages
    upright = ocr.Turn(seen.turned, seen.tilt).image(page)
    for word in seen.words:
        box = [edge * 150 / 72 for edge in (word.x0 - 1, word.y0 - 1, word.x1 + 1, word.y1 + 1)]
        assert (word.x1 - word.x0) / (word.end - word.start) < 10
        ImageDraw.Draw(upright).rectangle(box, 255)
    assert upright.getextrema()[0] > 128


def test_a_coarse_picture_in_a_shadow_is_read(read):
    """Its letters are eight pixels high."""
    light = Image.linear_gradient("L").rotate(90).resize((1000, 420)).point(lambda v: 130 + v // 2)
    file = io.BytesIO()
    ImageChops.multiply(type_page(), light).resize((500, 210)).save(file, "JPEG", dpi=(75, 75))
    assert {"Tilly", "Doyle", "1.50"} <= set(read(file.getvalue(), ocr=True).reading.text.split())


def test_the_quick_model_reads_print_by_itself(monkeypatch):
    """The exact one would hide its failing, at three times the cost."""
    heights, recognise = [], models.recognise
    monkeypatch.setattr(
        models, "recognise", lambda line: heights.append(len(line)) or recognise(line)
    )
    page = np.array(type_page())
    with ThreadPoolExecutor(1) as pool:
        found = lines.read_lines(page, find_lines(page, 150), pool)
    assert ["".join(sign.text for sign in line.signs) for line in found] == LINES
    assert set(heights) == {models.QUICK}


def test_handwriting_is_read_flagged_and_left_visible(read):
    """The printed question beside it is the record's own."""
    page = write_by_hand(["", "She said that Darren did it on Sunday night."], (1240, 420))
    ImageDraw.Draw(page).text((110, 90), "What did the child say?", 0, font_size=26)
    reading = read(save_png(page), ocr=True).reading
    by_hand = list_words(reading, reading.handwritten)
    assert "Darren" in by_hand
    assert len(by_hand) == 9
    assert (list_handwritten_pages(reading), reading.spots) == ((1,), ())
    assert "handwriting" in reading.warnings


@pytest.mark.parametrize(("printed", "held"), [(LINES * 2, []), (["Notes"], [1])])
def test_a_line_that_cannot_be_read_is_offered_whole(read, printed, held):
    """Its guesses are doubtful, and a page of little else is mostly unread."""
    page = type_page(printed)
    line = type_page(["Becky Ashworth rang about Darren"]).crop((100, 50, 600, 100))
    page.paste(line.filter(ImageFilter.GaussianBlur(4.2)).point(lambda v: 3 * v - 510), (100, 300))
    reading = read(save_png(page), ocr=True).reading
    hidden = page.crop((0, 0, *page.size))
    for spot in reading.spots:
        assert spot.kind is SpotKind.UNREAD
        box = [edge * 150 / 72 for edge in (spot.x0, spot.y0, spot.x1, spot.y1)]
        ImageDraw.Draw(hidden).rectangle(box, 255)
    assert hidden.crop((0, 290, 1000, 420)).getextrema()[0] > 160
    assert hidden.crop((0, 0, 1000, 290)) == page.crop((0, 0, 1000, 290))
    assert list_mostly_unread(reading) == held


def test_mirror_writing_is_not_taken_for_words(read):
    """A camera that faces its user mirrors the page, and "ylliT" is on no register."""
    reading = read(
        save_png(type_page().transpose(Image.Transpose.FLIP_LEFT_RIGHT)), ocr=True
    ).reading
    assert set(reading.text.split()) == {ocr.UNKNOWN}
    assert list_mostly_unread(reading) == [1]


def test_ticks_and_their_boxes_are_not_offered(read):
    """What is offered is covered when nobody looks."""
    page, chance = type_page(["Was the child seen?"] * 6), random.Random(1)
    pen = ImageDraw.Draw(page)
    for y in range(60, 360, 50):
        for x, answer in ((500, "Yes"), (650, "No")):
            pen.rectangle((x, y, x + 28, y + 28), outline=0, width=2)
            pen.text((x + 32, y), answer, 0, font_size=24)
        x, off = chance.choice((500, 650)), chance.randint(0, 6)
        pen.line((x - off, y - off, x + 30, y + 32), 0, 3)
        pen.line((x + 30 + off, y - 2, x, y + 30 + off), 0, 3)
    assert read(save_png(page), ocr=True).reading.spots == ()


def test_heavy_letters_are_not_blacked_out(read):
    """Only the solid bar is."""
    page = type_page(["The word", "The name"])
    pen = ImageDraw.Draw(page)
    pen.text((235, 52), "URGENT", 0, font_size=36, stroke_width=3)
    pen.rectangle((235, 110, 400, 140), 0)
    assert read(save_png(page), ocr=True).reading.text.count("blacked out") == 1


@pytest.mark.parametrize("scanned", [False, True])
def test_bar_codes_and_square_codes_are_regions_of_their_own(read, scanned):
    """Each whole, also on its side; none is a logo, a word or the sender's black bar."""
    out = io.BytesIO()
    page = canvas.Canvas(out, pagesize=(595, 842))
    page.drawString(60, 700, "Hospital number:")
    code = Code128("9990000018", barHeight=16, barWidth=0.9, quiet=False)
    code.drawOn(page, 160, 697)
    for y, row in enumerate(segno.make_qr("9990000018").matrix):
        for x in (x for x, dark in enumerate(row) if dark):
            page.rect(400 + 1.5 * x, 600 - 1.5 * y, 1.5, 1.5, stroke=0, fill=1)
    page.rotate(90)
    code.drawOn(page, 400, -560)
    page.save()
    reading = read(scan_pdf(out.getvalue(), 0) if scanned else out.getvalue(), ocr=True).reading
    assert reading.text == "Hospital number:"
    drawn = [(160, 129, 160 + code.width, 145), (400, 241, 431, 272), (544, 442 - code.width, 560, 442)]  # fmt: skip
    assert [spot.kind for spot in reading.spots] == [SpotKind.CODE] * 3
    for spot, (x0, y0, x1, y1) in zip(
        sorted(reading.spots, key=lambda s: s.x0), drawn, strict=True
    ):
        assert all(
            0 <= room < 8 for room in (x0 - spot.x0, y0 - spot.y0, spot.x1 - x1, spot.y1 - y1)
        )


@pytest.mark.parametrize("font", ["Helvetica", "Helvetica-Bold", "Times-Roman", "Times-Bold"])
def test_headings_are_no_bar_codes(font):
    """Large letters are upright strokes side by side too, and a code's place is not read."""
    page = canvas.Canvas(out := io.BytesIO())
    for at, size in enumerate((12, 14, 16, 18, 22, 28)):
        page.setFont(font, size)
        page.drawString(20, 780 - 110 * at, "Attendance was good throughout the illness")
        page.drawString(20, 730 - 110 * at, "MILLHILL INITIAL CHILD IN NEED 111111")
    page.save()
    drawn = pypdfium2.PdfDocument(out.getvalue())[0].render(scale=200 / 72, grayscale=True)
    assert find_codes(drawn.to_pil(), 200) == []


# ---------------------------------------------------------------- where it runs


def get_worker_id() -> int:
    """The process that read the last page."""
    once = recognition_pool._pool._idle[-1]._frames.gi_yieldfrom
    return once.gi_frame.f_locals["child"]._process.pid


def test_one_process_without_sockets_reads_file_after_file(read):
    """It can make no socket, so it can fetch and send nothing; its only one leads to its caller."""
    read(save_png(type_page()), ocr=True)
    first = get_worker_id()
    read(save_png(type_page(["Another file"])), ocr=True)
    assert get_worker_id() == first
    with open(f"/proc/{first}/status") as status:  # noqa: PTH123
        assert {"Seccomp:\t2\n", "NoNewPrivs:\t1\n"} <= set(status)


def test_the_models_run_with_telemetry_off_and_without_the_code_that_downloads():
    """Also where a program reads pixels in its own process."""
    import sys

    assert ocr.recognise(GreyImage.of(type_page()), 150)
    assert os.environ["ORT_DISABLE_TELEMETRY"] == "1"
    assert "rapidocr" not in sys.modules


def test_a_process_that_was_ended_while_it_waited_is_replaced(read):
    """No page is put down as unread for that."""
    read(save_png(type_page()), ocr=True)
    os.kill(get_worker_id(), signal.SIGKILL)
    assert "Tilly" in read(save_png(type_page()), ocr=True).reading.text


def test_a_page_that_is_too_much_for_recognition_waits_for_a_person(read, monkeypatch):
    """The file is not refused, and the next one is read."""
    recognition_pool.close()
    with monkeypatch.context() as patch:
        patch.setattr(recognition_pool, "LIMITS", recognition_pool.Limits(frame_bytes=10))
        reading = read(save_png(type_page()), ocr=True).reading
    assert (reading.pages[0].source, "pages-not-read" in reading.warnings) == (
        PageSource.NONE,
        True,
    )
    assert "Tilly" in read(save_png(type_page()), ocr=True).reading.text


@pytest.mark.parametrize(
    "page", [b"", b"%PDF-1.7" * 9, PAGE.pack(2, 2, 150, 1) + b"abc", PAGE.pack(1, 1, 0, 1) + b"a"]
)
def test_nothing_but_pixels_is_passed_on(sandbox, page):
    """A reader that asks for anything else has been taken over."""
    with pytest.raises(Invalid) as caught:
        recognition_pool.RecognisingSource(BytesSource(b""), sandbox, 1).answer(page)
    assert caught.value.code == "sandbox-crash"


def test_a_model_that_is_not_the_pinned_one_is_not_loaded(monkeypatch):
    """The handwriting weights and every figure hold for these files only."""
    monkeypatch.setitem(files.CHECKSUMS, files.DIRECTION, "0" * 64)
    with pytest.raises(files.ModelChanged):
        files.read_model(files.DIRECTION)

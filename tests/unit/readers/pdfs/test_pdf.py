"""Reading PDF: words with places, hidden things apart, pictures read or admitted unread."""

import io

import pypdfium2
import pytest
from reportlab.pdfgen import canvas

from services.redaction.domain.passages.record_passages import split_passages
from services.redaction.domain.reading.model import BlockKind, EditionKind, PageSource
from services.redaction.readers.host.client import render_pages
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from tests.builders import files, vector_pdfs
from tests.builders.readings import part_of, rows, texts

pytestmark = pytest.mark.slow

NEEDLE = "Zebulon-Quint"
LINES = ["Amelia Okafor was seen at home by the health visitor.", "She had a bruise on her arm."]


def test_pdf_words_have_ranges_and_boxes_on_the_page(read):
    """Every word's range covers its own text and its box lies on the page, in order."""
    reading = read(files.pdf_text([LINES, ["Second page."]])).reading
    assert reading.file_type == "pdf"
    assert reading.edition is EditionKind.PAGE
    assert [page.number for page in reading.pages] == [1, 2]
    words = [reading.text[w.start : w.end] for w in reading.pages[0].words]
    assert words == " ".join(LINES).split()
    first = reading.pages[0].words[0]
    assert 59 < first.x0 < 61
    assert 40 < first.y0 < first.y1 < 75
    assert reading.pages[1].source is PageSource.TEXT
    assert reading.text[reading.pages[1].start : reading.pages[1].end] == "Second page."


def test_pdf_paragraphs_flow_and_headings_stand_out(read):
    """Lines of one paragraph are joined; a large line is a heading."""
    reading = read(files.pdf_text([LINES])).reading
    assert texts(reading, BlockKind.PARAGRAPH) == [" ".join(LINES)]


CALL = "A neighbour rang to say that she had heard shouting through the wall at night."
INTERVIEW = "The father was interviewed at the station and said that he had been out at work."
WRAPPED = [
    "The officer who went to the house on the next day found the children dressed and",
    "fed, and saw nothing in any of the rooms that gave her any cause for concern",
]


@pytest.mark.parametrize(
    "paragraphs",
    [[[CALL], [INTERVIEW]], [[CALL], WRAPPED, [INTERVIEW], [CALL]]],
    ids=["single-lines", "one-without-a-full-stop"],
)
def test_a_blank_line_ends_a_paragraph_whose_last_line_is_full(read, paragraphs):
    """Most gaps between these lines are blank lines, so they look like the usual spacing."""
    lines = [line for paragraph in paragraphs for line in (*paragraph, "")]
    reading = read(files.pdf_text([lines])).reading
    passages = [reading.text[slice(*p.text_ranges[0])] for p in split_passages(reading)]
    assert passages == [" ".join(paragraph) for paragraph in paragraphs]


def test_a_blank_line_ends_a_paragraph_of_a_scan(read):
    """A line that follows at the usual distance stays in its paragraph."""
    lines = [INTERVIEW, "", INTERVIEW, INTERVIEW, "", INTERVIEW]
    drawn = pypdfium2.PdfDocument(files.pdf_text([lines]))[0].render(scale=2.5).to_pil()
    drawn.crop((0, 0, drawn.width, 600)).save(scan := io.BytesIO(), "PNG")
    paragraphs = texts(read(scan.getvalue(), ocr=True).reading, BlockKind.PARAGRAPH)
    assert [paragraph.count(".") for paragraph in paragraphs] == [1, 2, 1]


def test_a_double_spaced_paragraph_stays_whole(read):
    """Also where a sentence ends with its line."""
    lines = [CALL, *WRAPPED]
    reading = read(files.pdf_text([[part for line in lines for part in (line, "")]])).reading
    assert texts(reading, BlockKind.PARAGRAPH) == [" ".join(lines)]


def test_pdf_table_rows_keep_their_cells(read):
    """A ruled-out table becomes rows with one cell per column."""
    table = [["Date", "Who", "What"], ["1 May", "Amelia Okafor", "seen"], ["2 May", "Bob", "away"]]
    assert rows(read(files.pdf_table(table)).reading) == table


def test_pdf_words_of_one_line_are_equally_tall_whatever_the_font_says(read):
    """A font that tells no height of its lines still gives words a line's height."""
    page = read(files.pdf_font_without_height(["AAA xxx Apple", "nothing tall"])).reading.pages[0]
    assert len(page.words) == 5
    assert {round(word.y1 - word.y0, 1) for word in page.words} == {11.6}


def test_pdf_table_drawn_cell_by_cell_keeps_its_rows(read):
    """Cells of several lines, drawn one after the other, are cells of their rows."""
    table = [
        [["Date"], ["Who"], ["What"]],
        [["1 May"], ["Amelia", "Okafor"], ["seen at home by", "the health visitor"]],
        [["2 May"], ["Bob"], ["away"]],
    ]
    told = [[" ".join(cell) for cell in row] for row in table]
    assert rows(read(files.pdf_cells(table)).reading) == told


def test_pdf_word_cut_by_a_narrow_cell_is_whole_again(read):
    """With a space in it, "Theres a" is no name to detection and stops the edition."""
    table = [
        [["Born"], ["Who"], ["What"]],
        [["04/05/2", "017"], ["Theres", "a"], ["a", "long visit"]],
        [["amy"], ["amy.o", "k@exam", "ple.org"], ["Amy", "a@b.example"]],
    ]
    assert rows(read(files.pdf_cells(table)).reading)[1:] == [
        ["04/05/2017", "Theresa", "a long visit"],
        ["amy", "amy.ok@example.org", "Amy a@b.example"],
    ]


def test_pdf_table_whose_cells_are_full_is_parted_by_its_lines(read):
    """Where no gap parts two cells, the line between them does."""
    table = [["14/9/22", "A", "Bumped", "Tiwa"], ["3/10/22", "M", "Seizure", "Carmel"]]
    assert rows(read(files.pdf_ruled_table(table, (60, 106, 120, 168, 212))).reading) == table


def test_pdf_bullets_that_are_drawn_are_no_letters(read):
    """A printed list of many points waits for nobody to read its bullets."""
    reading = read(files.pdf_bullets([f"Point number {at}" for at in range(9)])).reading
    assert reading.warnings == ()
    assert reading.pages[0].source is PageSource.TEXT


@pytest.mark.parametrize(
    ("how", "part", "code"),
    [
        ("invisible", "Hidden text", "invisible-text"),
        ("white", "Hidden text", "covered-text"),
        ("off-page", "Hidden text", "text-off-page"),
        ("black-box", "Hidden text", "covered-text"),
        ("box-with-caption", "Hidden text", "covered-text"),
        ("bookmark", "Bookmark", None),
    ],
)
def test_pdf_hidden_text_is_found_and_kept_from_the_page(read, how, part, code):
    """Hidden text is in the reading under its part, flagged, and never among a page's words."""
    reading = read(files.pdf_hiding(NEEDLE, how)).reading
    assert part_of(reading, NEEDLE) == part
    assert code is None or (code in reading.warnings and reading.edition is EditionKind.PAGE)
    assert all(reading.text[w.start : w.end] != NEEDLE for w in reading.pages[0].words)


def test_pdf_caption_on_a_black_box_stays_a_word_of_the_page(read):
    """What can be seen must be there to be taken out, also where it covers something."""
    reading = read(files.pdf_hiding(NEEDLE, "box-with-caption")).reading
    words = [reading.text[w.start : w.end] for w in reading.pages[0].words]
    assert words[-3:] == ["REDACTED", "BY", "US"]


def test_pdf_words_that_stand_on_one_another_are_all_seen(read):
    """Lines drawn twice and a stamp behind them hide nothing."""
    reading = read(files.pdf_stamped(LINES)).reading
    words = {reading.text[w.start : w.end] for w in reading.pages[0].words}
    assert words >= {"DRAFT", *" ".join(LINES).split()}
    assert "covered-text" not in reading.warnings


@pytest.mark.parametrize("covered", [False, True])
def test_pdf_word_drawn_in_pieces_is_judged_whole(read, covered):
    """The ink of all its text objects decides, not that of a first narrow letter."""
    reading = read(files.pdf_in_pieces("Isabella", covered=covered)).reading
    words = {reading.text[w.start : w.end] for w in reading.pages[0].words}
    assert ("Isabella" in words) is not covered
    assert ("covered-text" in reading.warnings) is covered


def test_pdf_tiny_text_is_flagged(read):
    """Text too small to read asks for the page edition."""
    reading = read(files.pdf_hiding(NEEDLE, "tiny")).reading
    assert NEEDLE in reading.text
    assert "tiny-text" in reading.warnings
    assert reading.edition is EditionKind.PAGE


def test_pdf_form_field_value_is_a_word_of_the_page(read):
    """A filled field is drawn and read like the page itself, and flagged."""
    reading = read(files.pdf_hiding(NEEDLE, "form-field")).reading
    assert NEEDLE in [reading.text[w.start : w.end] for w in reading.pages[0].words]
    assert "form-fields" in reading.warnings


def test_pdf_answers_of_a_form_stand_beside_their_questions(read):
    """Fields are drawn after the page, and are read where they stand."""
    form = {"Surname:": "Okafor", "First name:": "Amelia", "Seen by:": "The health visitor"}
    reading = read(files.pdf_form(form)).reading
    assert rows(reading) == [list(pair) for pair in form.items()]
    assert reading.text.startswith("Referral form")
    assert texts(reading, BlockKind.PARAGRAPH)[-1] == "Page 1"
    assert set(reading.warnings) == {"form-fields"}


def test_pdf_form_that_leaves_drawing_to_its_reader_shows_its_answers(read):
    """An answer that the file holds as a value only is drawn, and so a word of the page."""
    data = files.pdf_changed(files.pdf_hiding(NEEDLE, "form-field"), "answers-not-drawn")
    reading = read(data).reading
    assert NEEDLE in [reading.text[w.start : w.end] for w in reading.pages[0].words]


def test_pdf_text_inside_a_form_object_is_read(read):
    """Text drawn through a form object belongs to the page."""
    assert NEEDLE in read(files.pdf_hiding(NEEDLE, "form-xobject")).reading.text


def test_pdf_layer_switched_off_is_not_part_of_the_page(read):
    """What a switched-off layer says is known to detection and not a word of the page."""
    reading = read(files.pdf_hidden_layer(NEEDLE)).reading
    assert part_of(reading, NEEDLE) == "Hidden text"
    assert "hidden-layers" in reading.warnings


def test_pdf_annotation_is_a_note(read):
    """A sticky note's text stands under its own part name."""
    data = files.pdf_changed(files.pdf_text([LINES]), "annotation", NEEDLE)
    assert part_of(read(data).reading, NEEDLE) == "Annotation"


def test_pdf_attachment_is_handed_out(read):
    """An attached file comes out whole, by its name."""
    data = files.pdf_changed(files.pdf_text([LINES]), "attachment", NEEDLE)
    result = read(data)
    assert result.attachments == (("notes.txt", NEEDLE.encode()),)
    assert result.reading.attachments == 1


@pytest.mark.parametrize("change", ["rotate", "crop"])
def test_pdf_boxes_follow_rotation_and_crop(read, sandbox, change):
    """There is ink in every word's box of a turned or cropped page, and none just beside it."""
    data = files.pdf_changed(files.pdf_text([["Solitary"]], size=20), change)
    reading = read(data).reading
    (word,) = reading.pages[0].words
    (page,) = render_pages(sandbox, BytesSource(data), 72)
    assert abs(page.width_px - reading.pages[0].width) <= 1

    def darkest(x0: float, y0: float, x1: float, y1: float) -> int:
        rows = range(int(y0), int(y1) + 1)
        return min(
            page.pixels[y * page.width_px + x] for y in rows for x in range(int(x0), int(x1))
        )

    assert darkest(word.x0, word.y0, word.x1, word.y1) < 100
    assert darkest(word.x0 - 12, word.y0, word.x0 - 3, word.y1) > 200


def test_pdf_scan_without_ocr_is_admitted_unread(read):
    """A page of pixels is NONE when nothing can read it, and says so."""
    reading = read(files.pdf_scanned(LINES)).reading
    assert reading.pages[0].source is PageSource.NONE
    assert reading.pages[0].has_images
    assert "pages-not-read" in reading.warnings
    assert reading.edition is EditionKind.PAGE


def test_pdf_scan_is_read_by_ocr(read):
    """With the engine, the scan's words have boxes where they stand."""
    reading = read(files.pdf_scanned(LINES), ocr=True).reading
    assert reading.pages[0].source is PageSource.OCR
    assert "Amelia Okafor" in reading.text
    word = reading.pages[0].words[0]
    assert 30 < word.x0 < 60
    assert 30 < word.y0 < 60


def test_a_scanned_table_is_read_cell_by_cell(read):
    """A name that goes on in the next line of its cell stays whole beside its neighbours."""
    table = [
        [
            ["2 May"],
            ["Call from Mr Stuart", "Leake about the child"],
            ["Message put in", "our list"],
        ],
        [["3 May", "2023"], ["Visit by the nurse"], ["Nobody was at home", "that morning"]],
        [["5 May"], ["Police came to the", "house of Amelia", "Okafor"], ["Child seen"]],
    ]
    reading = read(files.table_picture(table, (180, 420, 400)), ocr=True).reading
    assert rows(reading) == [[" ".join(cell) for cell in row] for row in table]


@pytest.mark.parametrize(
    ("builder", "askew"), [(files.pdf_scanned, 1), (files.pdf_scanned, 2), (files.picture_file, 3)]
)
@pytest.mark.long
def test_a_scan_that_lies_askew_is_read_and_shown_upright(read, sandbox, builder, askew):
    """A page scanned sideways or upside down is turned, and its words lie where it is turned."""
    data = builder([*LINES * 4, "Telephone 0113 496 0000"], askew=askew)
    reading = read(data, ocr=True).reading
    page, text = reading.pages[0], reading.text
    assert "Amelia Okafor was seen" in text
    assert page.turned == 4 - askew
    (drawn,) = render_pages(sandbox, BytesSource(data), 72)
    upright = drawn.upright(page)
    assert abs(upright.width_px - page.width) <= 1
    first = next(word for word in page.words if text[word.start : word.end] == "Amelia")
    rows = range(round(first.y0), round(first.y1))
    ink = [upright.pixels[y * upright.width_px + round(first.x0) :][:30] for y in rows]
    assert min(map(min, ink)) < 100
    assert first.y1 < page.height / 6


@pytest.mark.parametrize("note", [["Please ring about", "Noah Moss", "today"], ["Noah"]])
@pytest.mark.parametrize("askew", [1, 2, 3])
@pytest.mark.long
def test_a_short_note_that_lies_askew_is_read(read, note, askew):
    """The engine cannot say how a few words lie, and reads them upside down as others."""
    reading = read(files.pdf_scanned(note, askew=askew), ocr=True).reading
    assert reading.text.split() == " ".join(note).split()
    assert reading.pages[0].turned == 4 - askew


@pytest.mark.parametrize(
    ("name", "joined"), [("Amelia Okafor", False), ("Amelia Okafor", True), ("HELEN LILLY", False)]
)
def test_pdf_words_drawn_as_outlines_are_read_where_they_stand(read, name, joined):
    """Text that was turned into shapes is no text to any extractor, and a name to every reader."""
    reading = read(files.pdf_outlined(LINES, name, joined=joined), ocr=True).reading
    assert reading.text.endswith(f"\n{name}")
    first, last = reading.pages[0].words[-2:]
    assert 59 < first.x0 < first.x1 < last.x0 < last.x1 < 170
    assert 228 < first.y0 < first.y1 < 248


def test_pdf_drawn_sign_alone_holds_no_page_up(read):
    """A letterhead's own mark is pointed out, as a small picture is."""
    reading = read(files.pdf_outlined(LINES, "S")).reading
    assert reading.pages[0].source is PageSource.TEXT
    assert "images-not-read" in reading.warnings


@pytest.mark.parametrize("joined", [False, True])
def test_pdf_words_drawn_as_outlines_wait_for_a_person_without_ocr(read, joined):
    """Nobody has read them, so the page is not released unseen."""
    reading = read(files.pdf_outlined(LINES, "Amelia Okafor", joined=joined)).reading
    assert reading.pages[0].source is PageSource.NONE
    assert "pages-not-read" in reading.warnings
    assert (
        read(files.pdf_white_on_dark("Heading", "Text")).reading.pages[0].source is PageSource.TEXT
    )


def test_pdf_text_layer_behind_a_scan_is_not_believed(read):
    """A layer that says something else than the pixels is flagged and kept from the page."""
    data = files.pdf_scanned(LINES, layer=[f"Entirely different words about {NEEDLE} here"])
    reading = read(data, ocr=True).reading
    assert {"hidden-text-layer", "text-disagrees-with-pixels"} <= set(reading.warnings)
    assert part_of(reading, NEEDLE) == "Hidden text"
    assert "Amelia Okafor" in reading.text


def test_pdf_text_layer_without_ocr_stays_unread(read):
    """Without an engine nobody has checked the layer, so the page stays NONE."""
    reading = read(files.pdf_scanned(LINES, layer=LINES)).reading
    assert reading.pages[0].source is PageSource.NONE
    assert "hidden-text-layer" in reading.warnings


def test_pdf_font_that_lies_is_caught_by_the_pixels(read):
    """A font whose letters mean something else than they show is read from the pixels."""
    lines = [f"{line} Amelia Okafor came to school late again." for line in LINES * 2]
    honest = read(files.pdf_text([lines]), ocr=True).reading
    assert "text-disagrees-with-pixels" not in honest.warnings
    assert (honest.pages[0].source, honest.warnings) == (PageSource.TEXT, ())
    reading = read(files.pdf_lying_font(lines), ocr=True).reading
    assert "text-disagrees-with-pixels" in reading.warnings
    assert reading.pages[0].source is PageSource.OCR
    page = reading.text[reading.pages[0].start : reading.pages[0].end]
    assert "Amelia Okafor" in page
    assert "Nzryvn" not in page


def test_pdf_letters_without_meaning_leave_the_page_unread(read):
    """Words nobody can make sense of count as pixels, not as text that was checked."""
    reading = read(files.pdf_meaningless_font(LINES)).reading
    assert "letters-without-meaning" in reading.warnings
    assert reading.pages[0].source is PageSource.NONE
    assert reading.edition is EditionKind.PAGE


def test_pdf_page_count_that_hides_pages_is_noticed(read):
    """Pages a lying count hides from one reader are seen by the other."""
    data = files.pdf_text([["One"], ["Two"], ["Three"]]).replace(b"/Count 3", b"/Count 1")
    assert "extractors-disagree" in read(data).reading.warnings


def test_pdf_joined_letters_of_a_font_that_does_not_name_them_are_read(read):
    """Calibri draws "tt" and "ti" as one glyph, of which the file knows only the number."""
    data = files.pdf_meaning(["Charlo@e Mar#n"], {0x40: 0x1A9, 0x23: 0x19F}, "ABCDEE+Calibri")
    reading = read(data).reading
    assert reading.text == "Charlotte Martin"
    assert (reading.pages[0].source, reading.warnings) == (PageSource.TEXT, ())
    assert "Martin" in read(files.pdf_unnamed_glyph("Mar#n", 0x19F, "ABCDEE+Calibri")).reading.text


def test_pdf_letter_that_is_also_a_joined_one_is_told_by_its_place(read):
    """A name that begins with it, or is written in capitals, keeps it."""
    data = files.pdf_meaning(["@tani SAT@ A@er le@"], {0x40: 0x14C}, "ABCDEE+Calibri")
    assert read(data).reading.text == "Ōtani SATŌ After left"


def test_pdf_word_with_a_letter_nobody_knows_leaves_the_page_unread(read):
    """A name that lacks a letter would not be found, so the page counts as pixels."""
    reading = read(files.pdf_unnamed_glyph("Mar#n", 0x5D, "ABCDEE+Candara")).reading
    assert "letters-without-meaning" in reading.warnings
    assert reading.pages[0].source is PageSource.NONE


def test_pdf_words_after_an_emoji_stand_where_they_are(read):
    """A sign that takes two places in the file moves no box: masks must cover what they hide."""
    line = "@ so sad @ @ Amelia Okafor came"
    laughing = read(files.pdf_meaning([line], {0x40: 0xD83DDE02})).reading
    plain = read(files.pdf_text([[line]])).reading
    assert laughing.text == line.replace("@", "\U0001f602")
    assert [word[2:] for word in laughing.pages[0].words] == [
        word[2:] for word in plain.pages[0].words
    ]


def test_pdf_ticked_and_empty_boxes_are_told_apart(read):
    """A letter of a sign font is read as the sign it shows."""
    signs = {0xFE: 0xF0FE, 0xA8: 0xF0A8}
    reading = read(files.pdf_meaning(["þ", "¨"], signs, "ABCDEE+Wingdings-Regular")).reading
    assert reading.text.split() == ["☑", "☐"]


def test_pdf_bullets_of_a_converted_word_file_are_bullets(read):
    """LibreOffice draws them in a font of its own, under the numbers they had in Word's."""
    reading = read(files.pdf_meaning(["þ", "¨"], {0xFE: 0xF0B7, 0xA8: 0x6C}, "OpenSymbol")).reading
    assert "\uf0b7" not in reading.text
    assert reading.text.endswith("l")


def test_pdf_boxes_with_round_corners_are_neither_letters_nor_handwriting(read):
    """Printed web pages are made of them, in as many short bends as the browser likes."""
    out = io.BytesIO()
    page = canvas.Canvas(out, invariant=1)
    for top, fill in ((700, 0), (600, 1)):
        path = page.beginPath()
        path.moveTo(300, top)
        for step in range(12):
            path.arcTo(290, top, 310, top + 20, 270 + 15 * step, 15)
        for step in range(12):
            path.arcTo(40, top, 60, top + 20, 90 + 15 * step, 15)
        path.close()
        page.setFillGray(0.9)
        page.drawPath(path, stroke=1 - fill, fill=fill)
        page.setFillGray(0)
        page.drawString(60, top + 6, "Seen at home")
    page.save()
    reading = read(out.getvalue()).reading
    assert (reading.pages[0].source, reading.spots, reading.notes) == (PageSource.TEXT, (), ())


def test_pdf_number_of_a_footnote_is_no_figure_of_the_date(read):
    """A small raised figure behind a word is a word of its own."""
    reading = read(files.pdf_with_note_mark("Born on 12 March 2015", "14")).reading
    assert reading.text == "Born on 12 March 2015 14"


def test_pdf_page_inside_a_form_object_is_text_for_all_its_logo(read):
    """A page that a bundle wraps whole is no picture because a small one is on it."""
    reading = read(files.pdf_bundled(LINES)).reading
    assert reading.pages[0].source is PageSource.TEXT
    assert "pages-are-images" not in reading.warnings
    assert "Amelia Okafor" in reading.text


def test_pdf_white_words_on_a_dark_bar_are_words_like_others(read):
    """What can be seen on its own ground is not hidden."""
    reading = read(files.pdf_white_on_dark("Chronology", LINES[0])).reading
    assert "Chronology" in [reading.text[w.start : w.end] for w in reading.pages[0].words]
    assert "covered-text" not in reading.warnings


def test_pdf_two_extractors_that_disagree_ask_for_the_page_edition(read):
    """What the other extractor reads is kept for detection, and the page is not set afresh."""
    reading = read(files.pdf_two_readings(LINES)).reading
    assert "extractors-disagree" in reading.warnings
    assert reading.edition is EditionKind.PAGE
    assert part_of(reading, "Amxlix") == "Other text"
    assert part_of(reading, "Amelia") == ""


def test_pdf_lines_that_run_leftward_are_lines(read):
    """A line in Hebrew is one line in the order it is read, its words placed from the right."""
    reading = read(vector_pdfs.hebrew({"pdf-right-to-left": "שמות"})).reading
    assert "המורה דיברה עם תומש בבית הספר" in reading.text
    first, second = reading.pages[0].words[:2]
    assert first.x0 > second.x1
    assert first.line == second.line
    assert (reading.pages[0].source, reading.warnings) == (PageSource.TEXT, ())


@pytest.mark.parametrize(("side", "source"), [(40, PageSource.TEXT), (250, PageSource.NONE)])
def test_pdf_pictures_on_text_pages(read, side, source):
    """A logo leaves the page typed; a large unread picture leaves the page unread."""
    reading = read(files.pdf_with_logo(LINES, side=side)).reading
    assert reading.pages[0].source is source
    assert reading.pages[0].has_images
    assert reading.edition is EditionKind.PAGE
    assert "images-not-read" in reading.warnings


def test_pdf_words_inside_pictures_are_read(read):
    """With the engine, words that only a picture on the page holds are found."""
    reading = read(files.pdf_with_logo(LINES, side=250), ocr=True).reading
    assert "LOGO" in reading.text
    assert reading.text.count("Amelia") == 1


def test_pdf_that_opens_without_a_password_is_read(read):
    """A PDF that only forbids changes is read like any other."""
    assert "Amelia Okafor" in read(files.pdf_encrypted(files.pdf_text([LINES]), "")).reading.text


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (files.pdf_encrypted(files.pdf_text([LINES])), "file-encrypted"),
        (b"%PDF-1.7\n" + b"garbage " * 100, "file-damaged"),
        (files.pdf_text([LINES]).replace(b"/Count 1", b"/Count 9"), "file-damaged"),
        (files.pdf_text([LINES]).replace(b"/Count 1", b"/Count 100000"), "file-too-large"),
    ],
)
def test_pdf_refusals(read, data, code):
    """A locked or broken PDF is refused by code."""
    with pytest.raises(Invalid) as caught:
        read(data)
    assert caught.value.code == code


def test_render_gives_pages_asked_for_in_that_order(sandbox):
    """Pages come one by one with exact pixels, in the order asked for."""
    source = BytesSource(files.pdf_text([["One"], ["Two"], ["Three"]]))
    drawn = list(render_pages(sandbox, source, 50, (3, 1)))
    assert [page.number for page in drawn] == [3, 1]
    assert all(len(page.pixels) == page.width_px * page.height_px for page in drawn)
    assert drawn[0].pixels != drawn[1].pixels


def test_render_refuses_a_page_that_is_not_there(sandbox):
    """Asking for a page beyond the end is refused, not answered with another."""
    with pytest.raises(Invalid):
        list(render_pages(sandbox, BytesSource(files.pdf_text([["One"]])), 50, (2,)))


def test_progress_counts_every_page(sandbox):
    """The caller hears of each page, in order."""
    from services.redaction.readers.host.client import read_document

    heard: list[tuple[int, int]] = []
    source = BytesSource(files.pdf_text([["One"], ["Two"]]))
    read_document(sandbox, source, ocr=False, on_progress=lambda *at: heard.append(at))
    assert heard == [(1, 2), (2, 2)]


def test_without_recognition_a_person_must_check_a_page_with_a_type_3_font(read):
    """One letter of such a font can draw a whole name, which the page's copy would show."""
    reading = read(vector_pdfs.type3({"pdf-type3": "Kelmarsh"})).reading
    assert "Kelmarsh" not in reading.text
    assert reading.pages[0].source is PageSource.NONE

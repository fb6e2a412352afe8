"""What colours, shapes and pictures say in office files and mail is kept, marked or reported."""

import io
import random
import re
import struct

import pytest
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.drawing.image import Image as SheetImage
from openpyxl.formatting.rule import CellIsRule, FormulaRule
from openpyxl.styles import Color, Font, PatternFill
from PIL import Image

from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.register.entries import Register
from services.redaction.editions.apply import apply_replacements
from services.redaction.editions.typeset.page_marks import with_page_marks
from services.redaction.engine.detection.past_notes import detect_past_notes
from services.redaction.engine.detection.verifier_matches import DETECT
from services.redaction.engine.register.importing import text_in
from services.redaction.readers.emails.rich_text import html_of
from services.redaction.readers.office.conversion.rtf_pictures import crop_rtf_pictures
from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.marked_files import floating, line, outline, table
from tests.builders.readings import rows, texts

pytestmark = pytest.mark.slow

YELLOW, BLACK = "<w:highlight w:val='yellow'/>", "<w:highlight w:val='black'/>"
WHITE, UNDERLINED = "<w:color w:val='FFFFFF'/>", "<w:u w:val='single'/>"
SHADED = "<w:shd w:val='clear' w:fill='000000'/>"
BREAK = "<w:p><w:r><w:br w:type='page'/></w:r></w:p>"
STYLES = (
    f"<w:styles {made.W}><w:style w:styleId='Base'><w:rPr>{SHADED}</w:rPr></w:style>"
    "<w:style w:styleId='Out'><w:basedOn w:val='Base'/></w:style><w:style w:styleId='Grid'>"
    f"<w:tblStylePr w:type='firstRow'><w:tcPr>{SHADED}</w:tcPr></w:tblStylePr></w:style></w:styles>"
)


def word(body):
    """A Word file with the styles above."""
    return files.docx(body, {"styles.xml": ("styles", STYLES)})


def blacked(reading):
    """The stretches that start as taken out."""
    return [reading.text[start:end] for start, end in reading.blacked_out]


@pytest.mark.parametrize(
    "body",
    [
        *(
            line("It was *the lodger* who rang.", look)
            for look in (
                BLACK, SHADED, WHITE, "<w:rStyle w:val='Out'/>", f"{BLACK}<w:strike/><w:b/>",
                "<w:shd w:val='solid' w:color='auto' w:fill='FFFFFF'/>",
                "<w:shd w:val='clear' w:themeFill='text1'/>", f"{BLACK}<w:color w:val='0563C1'/>",
                "<w:highlight w:val='red'/><w:color w:val='FA0505'/>",
            )
        ),
        line("the lodger", more=f"<w:pPr>{SHADED}</w:pPr>"),
        table([["Caller", "the lodger#0D0D0D"]]),
        line("Seen.") + line("the lodger", more=floating("rect", "FFFFFF")) + line("Closed."),
        line("", more=floating("rect", "000000", 24)) + line("the lodger"),
        line("the lodger", more="<w:r><w:pict><v:rect style='position:absolute;width:90pt;height:12pt' fillcolor='black [3213]'/></w:pict></w:r>"),
    ],
    ids=range(14),
)  # fmt: skip
def test_words_that_word_does_not_show_are_blacked_out(read, body):
    """By a run, a style, the theme, a paragraph, a cell or a shape."""
    assert blacked(read(word(body)).reading) == ["the lodger"]


def test_a_black_bar_without_words_keeps_its_place(read):
    """The sentence does not close over it."""
    reading = read(word(line("Her father*      *hit the child", BLACK))).reading
    assert (reading.text, blacked(reading)) == ("Her father ███ hit the child", ["███"])


def test_ordinary_design_gives_no_note_and_no_warning(read):
    """White on black, headings, labels, banding, emphasis and a pasted white background."""
    bands = [[f"{day} May{fill}", f"Seen{fill}"] for day, fill in enumerate(["#E2EFDA", ""] * 3)]
    tables = (
        [["Date#FFC000", "Event#FFC000"], *bands],
        [["Name#D9D9D9", "Amy", "Age#D9D9D9", "9"], ["School#D9D9D9", "None", "", ""]],
    )
    body = (
        line("*Summary*", BLACK + WHITE)
        + line("She was *not* seen.", UNDERLINED)
        + line("*Name:* Amy | *Nurse*", "<w:b/><w:shd w:val='clear' w:fill='FFFFFF'/>")
        + table([[line("*Date*", WHITE), "Event"], ["1 May", "Seen"]], "<w:tblStyle w:val='Grid'/>")
        + table([["Date#000000", "Event#000000"], ["1 May", "Seen"]])
    )
    for data in (word(body + "".join(map(table, tables))), *map(made.sheet, tables)):
        reading = read(data).reading
        assert "[" not in reading.text
        assert reading.warnings == ()


@pytest.mark.parametrize(
    ("typed", "look", "said"),
    [
        ("Alone? Yes / *No*", YELLOW, "Alone? Yes / [highlighted: No]"),
        ("Low *Medium* High", "<w:shd w:fill='00FF00'/>", "Low [highlighted green: Medium] High"),
        ("*Yes*/No", "<w:bdr w:val='single'/>", "[boxed: Yes]/No"),
        ("Neglect / *Physical harm*", "<w:b/>", "Neglect / [bold: Physical harm]"),
        ("Yes or *No*", UNDERLINED, "Yes or [underlined: No]"),
        ("Yes *No*", "<w:color w:val='00B050'/>", "Yes [in green: No]"),
        (
            "saw Amy *Hold*croft there",
            YELLOW,
            "saw [highlighted, second word: Amy Holdcroft] there",
        ),
        ("is *999 000* 0018", YELLOW, "is [highlighted, in part: 999 000 0018]"),
    ],
)
def test_a_choice_is_put_into_words_that_cut_no_value(read, typed, look, said):
    """Without its notes the text is as it was typed."""
    reading = read(word(line(typed, look))).reading
    assert (reading.text, reading.warnings) == (said, ("formatting-in-words",))
    without_notes = said
    for start, end in sorted(list_notes(reading), reverse=True):
        without_notes = without_notes[:start] + without_notes[end:]
    assert without_notes == typed.replace("*", "")


def test_a_highlight_that_only_stresses_part_of_a_sentence_is_shown_and_not_named(read):
    """It picks no answer."""
    reading = read(word(line("is *999 000* 0018.", YELLOW))).reading
    assert (reading.text, reading.notes) == ("is 999 000 0018.", ())
    assert len(reading.formatting.styles) == 1


def test_a_highlight_ends_where_crossed_out_words_begin(read):
    """Brackets that crossed would say that both options are crossed out."""
    body = f"<w:p>{made.run('Yes', YELLOW + '<w:strike/>')}{made.run(' / No', YELLOW)}</w:p>"
    assert read(word(body)).reading.text == "[crossed out: Yes] / [highlighted: No]"


def test_detection_finds_the_same_with_notes_as_without(read):
    """A note parts no value from its cue, and no heading from its column."""

    def find(look, fill):
        people = [
            [line("*Surname*", look), "DOB"],
            [f"Rose{fill}", f"01/02/2016{fill}"],
            ["Page", ""],
        ]
        reading = read(
            word(line("DOB: *09/03/2017*, with Mr *Field*.", look) + table(people))
        ).reading
        spans = detect_past_notes(DETECT, reading, Register(()))
        return [(reading.text[one.start : one.end], one.category) for one in spans]

    assert len(find("", "")) >= 5
    assert find(YELLOW, "#FF0000") == find("", "")


def test_fills_are_named_with_their_key_in_every_format(read):
    """Empty cells, the cell that explains them, and a whole row."""
    grid = [
        ["Week#4472C4", "Mon#4472C4", "Tue#4472C4"], ["One", "#FF0000", "#00B050"],
        ["2 May#FFFF00", "Excluded#FFFF00", "#FFFF00"], ["Key", "Absent#FF0000", "#BFBFBF"],
    ]  # fmt: skip
    html = "<!doctype html><table>" + "".join(
        "<tr>" + "".join("<td bgcolor='{2}'>{0}".format(*cell.partition("#")) for cell in row)
        for row in grid
    )
    for data in (word(table(grid)), made.sheet(grid), f"{html}</table>".encode()):
        assert [list(filter(None, row)) for row in rows(read(data).reading)] == [
            ["Week", "Mon", "Tue"], ["One", "[red]", "[green]"],
            ["2 May", "Excluded [yellow row]"], ["Key", "Absent [red]", "[grey]"],
        ]  # fmt: skip


def test_what_a_sheet_does_not_show_is_blacked_out(read):
    """By theme, index, white text, number format or rich text; rules are reported."""

    def change(sheet):
        sheet["A1"].fill = PatternFill("solid", fgColor=Color(theme=1, tint=0.05))
        sheet["B1"].fill = PatternFill("solid", fgColor=Color(indexed=8))
        sheet["C1"].font = sheet["E1"].font = Font(color=Color(theme=0))
        sheet["D1"].number_format = sheet.cell(2, 1, 42).number_format = ";;;"
        sheet["B2"] = CellRichText("by ", TextBlock(InlineFont(color="FFFFFF"), "five"))
        sheet.conditional_formatting.add("A2", CellIsRule("equal", ["1"], font=Font(b=True)))

    reading = read(
        made.sheet([["one", "two", "three", "four", "stays#000000"]], change=change)
    ).reading
    assert blacked(reading) == ["one", "two", "three", "four", "42", "five"]
    assert "conditional-formats" in reading.warnings


def test_what_a_slide_does_not_show_is_blacked_out(read):
    """A box hides what is behind it, and not what is in front."""
    white = "<a:solidFill><a:schemeClr val='bg1'/></a:solidFill>"
    deck = made.slide(
        (outline("rect"), "behind", ""),
        (outline("rect", "000000"), "", ""),
        (outline("rect"), "in front", white),
        (outline("rect", box=(0, 90, 99, 20)), "unseen", white),
        (
            outline("rect", box=(0, 200, 99, 20)),
            "No",
            "<a:highlight><a:srgbClr val='FFFF00'/></a:highlight>",
        ),
    )
    reading = read(deck).reading
    assert blacked(reading) == ["behind", "unseen"]
    assert {"[drawn box, position not shown]", "[highlighted: No]"} <= set(texts(reading))


RTF = rb"{\rtf1{\colortbl;\red0\green0\blue0;}It was \highlight1 the lodger\highlight0  again.}"


@pytest.mark.parametrize(
    "html",
    [
        "It was <span style='background:black;mso-highlight:black'>the <b>lodger</b></span> again.",
        "<style>p .x{background-color:rgb(0, 0, 0)!important}</style><p>It was <i class=x>the lodger</i> again.",
        "It was<table><tr bgcolor=#000000><td>the lodger<td><font color=white>again.</table>",
        "<style>@media (prefers-color-scheme:dark){p{color:#fff}}</style><p style='font-size:0.9em'>It was <font color=#fff>the lodger</font> again.",
        html_of(struct.pack("<II4s4x", 0, len(RTF), b"MELA") + RTF),
    ],
    ids=range(5),
)
def test_plain_text_does_not_give_away_what_a_mail_blacks_out(read, html):
    """The words are there once; a plain version that says more starts as taken out."""
    reading = read(made.mail("It was the lodger again.", html)).reading
    assert (blacked(reading), reading.text.count("lodger")) == (["the lodger"], 1)
    longer = "It was the lodger again, sadly."
    assert blacked(read(made.mail(longer, html)).reading) == ["the lodger", longer]


@pytest.mark.parametrize(
    ("data", "note", "parts"),
    [
        (made.docx_showing(made.halves()), "[picture, part 1]", 1),
        (made.docx_showing(made.halves(kind="GIF")), "[picture, part 1]", 1),
        (made.docx_showing(files.photograph(), (50, 50)), "[small picture]", 0),
        (made.docx_showing(b"\xd7\xcd\xc6\x9a" + bytes(99)), "[picture left out]", 0),
        (made.docx_showing(made.halves(), around="{}" + floating("rect", "000000")), "[picture left out: the sender covered it] [drawn box, position not shown]", 0),
        (made.docx_showing(files.photograph(), around="<w:del>{}</w:del>"), "", 0),
        (made.mail("Before. After.", "Before.<img src='cid:a'>After.", a=made.halves()), "[picture, part 1]", 1),
        (made.mail("Before. After.", "Before.<!--<v:imagedata src='cid:b' cropleft='9f'/>--><img src='cid:a'>After.", a=made.halves(), b=files.photograph()), "[picture, part 1]", 1),
        (made.sheet([["Before."], [], ["After."]], change=lambda sheet: sheet.add_image(SheetImage(io.BytesIO(made.halves())), "A2")), "[picture, part 1]", 1),
    ],
    ids=["clip", "gif", "logo", "wmf", "covered", "deleted", "mail", "mail-cropped", "sheet"],
)  # fmt: skip
def test_a_picture_is_marked_in_its_place(read, data, note, parts):
    """Its size on the page decides whether it is handed out."""
    result = read(data)
    assert result.reading.text.partition("Before.")[2].split() == [*note.split(), "After."]
    assert len(result.attachments) == parts


def test_what_a_mail_hides_is_hidden_in_both_versions(read):
    """A size of nought around text that has its own size hides nothing."""
    html = "<div style='font-size:0'><p style='font-size:9pt'>It was</p>the lodger</div>"
    reading = read(made.mail("It was the lodger", html)).reading
    assert texts(reading)[2:5] == ["It was", "Hidden text", "the lodger"]
    assert blacked(reading) == texts(reading)[6:] == ["It was the lodger"]


def test_a_picture_in_rtf_is_cropped_before_it_is_converted():
    """Its data may be hexadecimal or binary."""
    whole = made.halves()
    head = (
        rb"{\rtf1{\pict{\*\picprop{\sp{\sn a}{\sv 1}}}\piccropr500\picwgoal1000\pichgoal9\pngblip"
    )
    for data in (b" " + whole.hex().encode(), rb"\bin%d " % len(whole) + whole):
        left = bytes.fromhex(crop_rtf_pictures(head + data + b"}}").split()[-1][:-2].decode())
        assert Image.open(io.BytesIO(left)).getcolors() == [(550 * 260, (255, 255, 255))]


def test_colours_in_a_register_are_no_part_of_its_names(sandbox):
    """The workbook gives the same rows as without them."""
    plain, filled = (
        text_in(made.sheet([["Label", "Name"], ["Child A", f"Amy Rose{fill}"]]), lambda: sandbox)
        for fill in ("", "#FFFF00")
    )
    assert filled == plain


def test_what_the_sender_cropped_away_is_not_handed_out(read):
    """The red half is gone."""
    ((_, picture),) = read(made.docx_showing(made.halves(), crop="r='50000'")).attachments
    assert Image.open(io.BytesIO(picture)).getcolors() == [(550 * 260, (255, 255, 255))]


@pytest.mark.parametrize(
    ("filler", "marks"),
    [
        (0, ["Page 1 of the original", "Page 2 of the original"]),
        (700, ["Page break in the original"]),
    ],
)
def test_a_word_file_keeps_header_bold_and_page_breaks(read, filler, marks):
    """Pages are numbered only if none can have run over."""
    header = {"header1.xml": ("header", f"<w:hdr {made.W}>{line('OFFICIAL')}</w:hdr>")}
    body = line("She was *not seen* then." + " word" * filler, "<w:b/>") + BREAK + line("Two")
    reading = read(files.docx(body, header)).reading
    assert texts(reading)[:3] == ["Header", "OFFICIAL", "Main text"]
    assert [page.start for page in Pagination(reading).pages] == [0, reading.text.index("Two")]
    blocks = with_page_marks(reading, apply_replacements(reading, []))
    pieces = [piece for block in blocks for piece in block.cells[0]]
    assert [one.text for one in pieces if one.look == "page"] == marks
    assert [one.text for one in pieces if one.look == "bold"] == ["not seen"]


@pytest.mark.parametrize(
    ("data", "said"),
    [
        (made.mail("Hello", date="Sun, 13 Jul 2025 23:30:00 +0000"), "Mon, 14 Jul 2025 00:30:00"),
        (made.mail("Hello", date="Mon, 13 Jan 2025 02:00:00 +0500"), "Sun, 12 Jan 2025 21:00:00"),
        (b"BEGIN:VCALENDAR\nDTSTART:20250713T233000Z\n", "14/07/2025 00:30"),
        (b"BEGIN:VCALENDAR\nDTSTART;TZID=Europe/Warsaw:20250714T003000\n", "13/07/2025 23:30"),
        (b"BEGIN:VCALENDAR\nDTSTART;TZID=Own zone:20250714T003000\n", "14/07/2025 00:30 Own zone"),
    ],
    ids=range(5),
)
def test_times_of_mail_and_calendars_are_uk_times(read, data, said):
    """A zone that is not known is named."""
    assert said in read(data).reading.text


FILLS = {"FF0000": "red", "FFC000": "amber", "00B050": "green", "7030A0": "purple"}
SHAPES = {"ring": ("ellipse", ""), "arrow": ("rightArrow", "FF0000"), "box": ("rect", "000000")}


@pytest.mark.parametrize("seed", range(12))
@pytest.mark.parametrize("in_word", [True, False], ids=["word", "sheet"])
def test_every_random_mark_is_accounted_for(read, seed, in_word):
    """Each box, ring, highlight and fill is named in its cell, and no word is lost or added."""
    chance = random.Random(seed)
    kinds = ["", "black", *SHAPES, *FILLS, *["highlight"] * in_word]
    plan = [(chance.randint(1, 3), chance.choice(kinds)) for _ in range(12)]
    typed = [[f"w{row}x{column}" for column in range(5)] for row in range(len(plan) + 1)]
    grid, shapes, notes = [list(row) for row in typed], [], {}
    for row, (column, kind) in enumerate(plan, 1):
        text = typed[row][column]
        if kind in FILLS:
            typed[row][column] = text = chance.choice([text, ""])
            grid[row][column], notes[row, column] = (
                f"{text}#{kind}",
                f"{text} [{FILLS[kind]}]".strip(),
            )
        elif kind in SHAPES:
            shapes.append((row, column, *SHAPES[kind]))
            grid[row][column] = line(text, more=floating(*SHAPES[kind])) if in_word else text
            notes[row, column] = f"{text} [drawn {kind}, position not shown]"
        elif kind == "highlight":
            grid[row][column], notes[row, column] = (
                line(f"*{text}*", YELLOW),
                f"[highlighted: {text}]",
            )
        elif kind:
            grid[row][column] += "#000000"
    reading = read(word(table(grid)) if in_word else made.sheet(grid, shapes)).reading
    assert rows(reading) == [
        [notes.get((row, column), text) for column, text in enumerate(cells)]
        for row, cells in enumerate(typed)
    ]
    for cells, (column, kind) in zip(typed[1:], plan, strict=True):
        assert (cells[column] in blacked(reading)) == (kind in {"black", "box"})
    assert ("drawn-shapes" in reading.warnings) == bool(shapes)


def test_what_a_conditional_format_hides_is_blacked_out(read):
    """A comparison is worked out, and any other rule counts as holding."""
    white, black = Font(color="FFFFFF"), PatternFill(bgColor="FF000000")

    def change(sheet):
        add = sheet.conditional_formatting.add
        add("A1:A2", CellIsRule("equal", ['"refuge"'], font=white))
        add("B1:B2", FormulaRule(["LEN($A1)>0"], fill=black))
        add("C1:C2", FormulaRule(["ISERROR(C1)"], font=white))
        add("C1:C2", FormulaRule(["C1=0"], font=white))
        add("D1:D2", FormulaRule(["TRUE"], font=white, fill=PatternFill(bgColor="C00000")))

    cells = [["Refuge", "one", "stays", "late"], ["Home", "two", "stays", "absent"]]
    assert blacked(read(made.sheet(cells, change=change)).reading) == ["Refuge", "one", "two"]


def test_words_under_a_pen_stroke_are_blacked_out(read):
    """The lines that are far from it stay."""
    stroke = re.sub("<s:wsp .*</s:wsp>", "<w:contentPart/>", floating("rect"))
    body = f"<w:p>{stroke}<w:r><w:t>The lodger rang.</w:t></w:r></w:p>"
    reading = read(word(body + "<w:p/>" * 3 + line("She was seen.", ""))).reading
    assert blacked(reading) == ["The lodger rang."]

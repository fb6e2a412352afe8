"""A typeset copy shows its source's formatting, and tells nothing of what was taken out."""

import io
import random
import re

import pikepdf
import pytest
from openpyxl.styles import Font
from pdfminer.high_level import extract_pages
from pdfminer.layout import LTChar, LTContainer, LTCurve
from pypdf import PdfReader

from services.redaction.domain.reading import serialising
from services.redaction.domain.spans import Replacement
from services.redaction.editions.spreadsheets.table_edition import build_csv
from services.redaction.editions.typeset.text_edition import build_text_edition
from services.redaction.editions.withheld import without_blocks
from services.redaction.proof.recognition import ocr
from services.redaction.proof.views.looking import look
from shared.ports.source import BytesSource
from shared.reader.released import released_pages
from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.editions.making import replace_all
from tests.builders.marked_files import line, run, table

pytestmark = pytest.mark.slow

RED, GREEN, WHITE = (f"<w:color w:val='{one}'/>" for one in ("C00000", "007A33", "FFFFFF"))
YELLOW, UNDERLINED = "<w:highlight w:val='yellow'/>", "<w:u w:val='single'/>"
SIDES = ("top", "left", "bottom", "right", "insideH", "insideV")
LINES = "".join(f"<w:{side} w:val='single'/>" for side in SIDES)
RULED = f"<w:tblBorders>{LINES}</w:tblBorders>"
FIXED = "<w:tblLayout w:type='fixed'/>"
ACROSS, DOWN, GOES_ON = "<w:gridSpan w:val='2'/>", "<w:vMerge w:val='restart'/>", "<w:vMerge/>"


class Drawn:
    """The letters and shapes of a copy's first page."""

    def __init__(self, pdf: bytes) -> None:
        self.page = next(extract_pages(io.BytesIO(pdf), laparams=None))
        things = list(self._flatten(self.page))
        self.letters = [one for one in things if isinstance(one, LTChar)]
        self.shapes = [one for one in things if isinstance(one, LTCurve)]
        self.text = "".join(one.get_text() for one in self.letters)

    def _flatten(self, thing):
        for one in thing:
            yield from self._flatten(one) if isinstance(one, LTContainer) else [one]

    def find(self, words: str) -> LTChar:
        """The first letter of the last place with these words."""
        return self.letters[self.text.rindex(words)]

    def ink(self, words: str) -> str:
        """Their colour."""
        return _write(self.find(words).graphicstate.ncolor)

    def ground(self, words: str) -> str:
        """The colour of the uppermost fill behind them."""
        letter = self.find(words)
        x, y = letter.x0 + letter.width / 2, letter.y0 + letter.height / 2
        under = [s for s in self.shapes if s.fill and s.x0 < x < s.x1 and s.y0 < y < s.y1]
        return _write(under[-1].non_stroking_color) if under else "ffffff"

    def count_lines_on(self, words: str) -> int:
        """How many level lines cross or touch their first letter."""
        at = self.find(words)
        level = [s for s in self.shapes if s.stroke and s.height < 1]
        return sum(s.x0 <= at.x0 + 1 < s.x1 and at.y0 - 1 < s.y0 < at.y1 for s in level)


def _write(colour) -> str:
    shares = colour if isinstance(colour, (tuple, list)) else [colour]
    return bytes(round(255 * one) for one in (list(shares) * 3)[:3]).hex()


@pytest.fixture
def typeset(read):
    """A file's copy with labels in place of some words, from its reading as it is stored."""

    def build(data: bytes, labels=None) -> bytes:
        reading = serialising.from_bytes(serialising.to_bytes(read(data).reading))
        return build_text_edition(reading, replace_all(reading.text, labels or {}), title="Copy")

    return build


@pytest.fixture
def read_back(sandbox):
    """The rows of a copy as a recipient's screen gets them."""

    def list_rows(pdf: bytes) -> list[list[str]]:
        pages = released_pages(sandbox, BytesSource(pdf), "pdf", 1)
        passages = (one for page in pages for one in page.section.passages)
        return [list(one.cells) for one in passages if one.kind.endswith("row")]

    return list_rows


def grid(rows: list[list[tuple[str, str]]], widths=(), properties: str = RULED) -> str:
    """A Word table of cells, each its paragraphs or words and its properties."""
    columns = "".join(f"<w:gridCol w:w='{20 * one}'/>" for one in widths)
    cells = (
        "".join(
            f"<w:tc><w:tcPr>{own}</w:tcPr>{t if '<' in t else line(t)}</w:tc>" for t, own in row
        )
        for row in rows
    )
    body = "".join(f"<w:tr>{one}</w:tr>" for one in cells)
    return f"<w:tbl><w:tblPr>{properties}</w:tblPr><w:tblGrid>{columns}</w:tblGrid>{body}</w:tbl>"


STYLED = {
    "word": files.docx(
        line("Each child[*ren*] was met.", RED)
        + line("We saw that *bruising* was there.", YELLOW)
        + line("It was *never* so.", UNDERLINED)
        + line("He said *perhaps* so.", "<w:i/>")
        + line("It is *wrong* so.", "<w:strike/>")
    ),
    "mail": made.mail(
        "Each child[ren] was met. We saw that bruising was there. It was never so. "
        "He said perhaps so. It is wrong so.",
        "<p>Each child[<font color=#c00000>ren</font>] was met.<p>We saw that <mark>bruising</mark> "
        "was there.<p>It was <u>never</u> so.<p>He said <i>perhaps</i> so.<p>It is <s>wrong</s> so.",
    ),
}


@pytest.mark.parametrize("kind", STYLED)
def test_colour_and_emphasis_are_shown_and_not_described(typeset, kind):
    """Only what is crossed out is also said, in letters of its own."""
    copy = Drawn(typeset(STYLED[kind]))
    assert "Each child[ren] was met.We saw that bruising was there." in copy.text
    assert (copy.ink("ren]"), copy.ink("was met")) == ("c00000", "000000")
    assert (copy.ground("bruising"), copy.ground("was there")) == ("ffff00", "ffffff")
    assert [copy.count_lines_on(one) for one in ("never", "wrong", "perhaps")] == [1, 1, 0]
    assert "Italic" in copy.find("perhaps").fontname
    assert ["Mono" in copy.find(one).fontname for one in ("[crossed", "[ren")] == [True, False]


def test_a_mail_that_only_highlights_is_read_from_its_web_version(typeset):
    """Its plain text has the same words, without the highlight."""
    mail = made.mail(
        "We saw that bruising was there.", "We saw that <mark>bruising</mark> was there."
    )
    assert Drawn(typeset(mail)).ground("bruising") == "ffff00"


@pytest.mark.parametrize(
    ("typed", "properties", "said"),
    [
        ("*Neglect*", YELLOW, "[highlighted: Neglect]"),
        ("Outcome: *no further action*.", YELLOW, "Outcome: [highlighted: no further action]."),
        ("Name of child[*ren*]", YELLOW, "Name of child[ren]"),
        ("She was *not* seen.", YELLOW, "She was not seen."),
        ("She was *late* again.", RED, "She was late again."),
        ("Seen? Yes / *No*", RED, "Seen? Yes / [in red: No]"),
        ("Was she seen? *She was not*. Why?", GREEN, "Was she seen? [in green: She was not]. Why?"),
        ("*Was she seen?* She was not.", GREEN, "Was she seen? She was not."),
        ("Name of school: *not known to us*", GREEN, "Name of school: not known to us"),
    ],
)
def test_a_mark_gets_words_where_it_picks_or_answers(read, typed, properties, said):
    """Stress and design get none."""
    assert read(files.docx(line(typed, properties))).reading.text == said


@pytest.mark.parametrize("opening", ["<blockquote>", "<p>From: a desk<br>Sent: Monday</p>"])
def test_answers_typed_into_a_quoted_mail_are_told_from_its_questions(read, opening):
    """Its own colour and its signature get no note."""
    html = (
        f"<p style='color:green'>See below.</p>{opening}<div style='color:#1f497d'><p>Was it sent?</p>"
        "<p style='color:green'>It was sent twice</p><p>Who saw it? <font color=green>Nobody.</font></p>"
        "<p style='color:purple'>Duty Team Manager</p></div>"
    )
    text = read(made.mail("", html)).reading.text
    assert text.count("[") == 2
    assert "[in green: It was sent twice]\nWho saw it? [in green: Nobody]." in text


def test_a_sheet_keeps_its_marks_in_words_and_shows_them_too(read):
    """A workbook or CSV copy has no colours."""

    def redden(sheet):
        sheet["B2"].font = Font(color="C00000")

    reading = read(made.sheet([["Date", "Event"], ["1 May", "came late"]], change=redden)).reading
    assert b"[in red: came late]" in build_csv(reading, [])
    assert Drawn(build_text_edition(reading, [], title="Copy")).ink("came late") == "c00000"


def test_text_is_readable_on_the_ground_that_the_copy_gives_it(typeset):
    """White stays on a dark fill, and becomes dark where the fill is lost; pale ink is darkened."""
    html = (
        "<!doctype html><body bgcolor=#003366><p style='color:#fff'>Banner</p>"
        "<table><tr><td bgcolor=#003366><font color=white>Heading</font><td bgcolor=#003366>Other"
        "<tr><td bgcolor=white><font color=#ffd700>Gold</font></table>"
    )
    copy = Drawn(typeset(html.encode()))
    assert [(copy.ink(one), copy.ground(one)) for one in ("Banner", "Heading", "Other")] == [
        ("000000", "ffffff"), ("ffffff", "003366"), ("ffffff", "003366"),
    ]  # fmt: skip
    red, green, blue = bytes.fromhex(copy.ink("Gold"))
    assert 160 > red > green > blue


def merge_in_sheet(sheet):
    """The cells of ``MERGED``."""
    sheet.merge_cells("A1:B1")
    sheet.merge_cells("A2:A3")


MERGED = {
    "word": files.docx(
        grid(
            [
                [("Both", ACROSS), ("Third", "")],
                [("Tall", DOWN), ("Upper", ""), ("One", "")],
                [("", GOES_ON), ("Lower", ""), ("Two", "")],
            ]
        )
    ),
    "html": b"<!doctype html><table border=1><tr><td colspan=2>Both<td>Third"
    b"<tr><td rowspan=2>Tall<td>Upper<td>One<tr><td>Lower<td>Two</table>",
    "sheet": made.sheet(
        [["Both", "", "Third"], ["Tall", "Upper", "One"], ["", "Lower", "Two"]],
        change=merge_in_sheet,
    ),
}


def list_spans(pdf: bytes) -> list[tuple[str, int]]:
    """The tags' spans, across and down."""
    with pikepdf.open(io.BytesIO(pdf)) as file:
        owners = [o.A for o in file.objects if isinstance(o, pikepdf.Dictionary) and "/A" in o]
        said = [a for one in owners for a in (one if isinstance(one, pikepdf.Array) else [one])]
        return sorted((k, int(a[k])) for a in said for k in ("/ColSpan", "/RowSpan") if k in a)


@pytest.mark.parametrize("kind", MERGED)
def test_merged_cells_are_tagged_and_read_back_in_their_columns(typeset, read_back, kind):
    """On a recipient's screen no cell slides under another heading."""
    pdf = typeset(MERGED[kind])
    assert list_spans(pdf) == [("/ColSpan", 2), ("/RowSpan", 2)]
    assert read_back(pdf) == [["Both", "", "Third"], ["Tall", "Upper", "One"], ["", "Lower", "Two"]]


@pytest.mark.parametrize("seed", range(4))
def test_every_cell_of_a_long_merged_table_is_read_back_in_its_column(typeset, read_back, seed):
    """Whatever is merged, empty or broken over pages."""
    chance, rows, open_cell = random.Random(seed), [], False
    for at in range(90):
        goes_on = open_cell and chance.random() < (0.97 if seed % 2 else 0.6)
        row, open_cell = [("", GOES_ON) if goes_on else (f"c0r{at}", DOWN)], True
        words = chance.choice(["", f"c1r{at}"])
        row += [(words, ACROSS)] if chance.random() < 0.4 else [(words, ""), (f"c2r{at}", "")]
        rows.append([*row, (f"c3r{at}", "")])
    back = read_back(typeset(files.docx(grid(rows))))
    assert len(back) == 90
    assert all(one.startswith(f"c{at}") for row in back for at, one in enumerate(row) if one)


def test_a_table_keeps_its_widths_fills_and_lines(typeset):
    """One without lines gets none."""
    rows = [[("Wide", "<w:shd w:val='clear' w:fill='DEEAF6'/>"), ("A much longer entry", "")]]
    ruled, bare = (
        Drawn(typeset(files.docx(grid(rows, (330, 120), FIXED + lines)))) for lines in (RULED, "")
    )
    assert 325 < ruled.find("A much").x0 - ruled.find("Wide").x0 < 355
    assert ruled.ground("Wide") == "deeaf6"
    assert [any(s.stroke for s in one.shapes) for one in (ruled, bare)] == [True, False]


def test_blank_lines_keep_figures_level_with_their_words(typeset):
    """Each cell is a list, and one has a gap."""
    cells = ["Rent Heat Food Fares".split(), ["", "41", "", "43"]]
    copy = Drawn(typeset(files.docx(grid([[("".join(map(line, c)), "") for c in cells]]))))
    for words, figure in (("Heat", "41"), ("Fares", "43")):
        assert copy.find(words).y0 == pytest.approx(copy.find(figure).y0, abs=1)


def test_paragraphs_keep_alignment_shading_and_size_on_a_landscape_page(typeset):
    """A title is larger than the text, in the middle."""
    style = "<w:pPr><w:jc w:val='center'/><w:shd w:val='clear' w:fill='D9D9D9'/></w:pPr>"
    body = line("*Title*", "<w:sz w:val='40'/>", style) + line("The usual text of the file.")
    copy = Drawn(
        typeset(files.docx(body + "<w:sectPr><w:pgSz w:w='16838' w:h='11906'/></w:sectPr>"))
    )
    assert copy.page.width > copy.page.height
    assert copy.find("Title").x0 == pytest.approx(copy.page.width / 2, abs=30)
    assert copy.find("Title").size > 1.5 * copy.find("The usual").size
    assert copy.ground("Title") == "d9d9d9"


def test_a_header_and_a_footer_look_like_them(typeset):
    """Small, at the top and the bottom, once each and without headings."""
    parts = {
        "header1.xml": ("header", f"<w:hdr {made.W}>{line('OFFICIAL')}</w:hdr>"),
        "header2.xml": ("header", f"<w:hdr {made.W}>{line('OFFICIAL')}</w:hdr>"),
        "footer1.xml": ("footer", f"<w:ftr {made.W}>{line('Form 12')}</w:ftr>"),
    }
    copy = Drawn(typeset(files.docx(line("Seen today."), parts)))
    assert copy.text.endswith("original.OFFICIALSeen today.Form 12Page 1 of 1")
    assert max(copy.find(one).size for one in ("OFFICIAL", "Form")) < copy.find("Seen").size
    assert copy.find("Form").y0 < 100


def tabbed(text: str, stops=()) -> str:
    """A paragraph of Word with tabs, and with stops at so many points."""
    tabs = "".join(f"<w:tab w:val='left' w:pos='{20 * one}'/>" for one in stops)
    runs = "<w:r><w:tab/></w:r>".join(map(run, text.split("\t")))
    return f"<w:p><w:pPr><w:tabs>{tabs}</w:tabs></w:pPr>{runs}</w:p>"


@pytest.mark.parametrize(
    "data",
    [
        b"\t\t\tYes\tNo\nSeen alone\t\tX\nHome visited today\t\tX\n",
        made.mail("\t\t\tYes\tNo\nSeen alone\t\tX\nHome visited today\t\tX\n"),
        files.docx("".join(tabbed(one, (200, 260)) for one in ("\tYes\tNo", "Seen alone\tX", "Home visited today\t\tX"))),
        files.docx("".join(map(tabbed, ("\t\t\t\tYes\tNo", "Seen alone\t\t\tX", "Home visited today\t\t\tX")))),
    ],
    ids=["tabs", "mail-tabs", "word-stops", "word-tabs"],
)  # fmt: skip
def test_a_tick_stays_under_its_column(typeset, read_back, data):
    """The number of tabs before it does not say which that is."""
    assert read_back(typeset(data))[-3:] == [
        ["", "Yes", "No"], ["Seen alone", "X", ""], ["Home visited today", "", "X"],
    ]  # fmt: skip


@pytest.mark.parametrize("wrap", [str.encode, made.mail], ids=["text", "mail"])
@pytest.mark.parametrize(
    "rows",
    [
        "Name\t\t\tPresent\tAbsent\nLi Wu\t\t\tyes\nJo Brearley\t\t\tyes\nKayleigh Brearley\tyes",
        "Name\t\t\tPresent\tAbsent\nLi Wu\t\t\tyes\nJo Brearley\t\t\tyes\nKayleigh Brearley\tyes\t",
        "Name\tPresent\tAbsent\nLi Wu\tyes\t\nJo Brearley\t\tyes\nKayleigh Brearley\tyes\t",
        "Name\t\tPresent\tAbsent\nLi Wu\t\tyes\t\nJo Brearley\t\t\tyes\nKayleigh Brearley\t\tyes\t",
    ],
    ids=["typed", "typed-with-a-spare-tab", "pasted", "pasted-with-an-empty-column"],
)  # fmt: skip
def test_an_answer_stays_under_its_heading_whether_typed_or_pasted(typeset, read_back, wrap, rows):
    """Tab stops say which heading a typist meant, and the number of tabs says it for a sheet."""
    shown = read_back(typeset(wrap(f"Attendance\n\n{rows}\n\nEnd of list.\n")))
    headings, *answers = (row for row in shown if "Present" in row or "yes" in row)
    assert [headings[row.index("yes")] for row in answers] == ["Present", "Absent", "Present"]


def test_the_copy_is_the_same_whatever_a_label_hides_and_however_that_looked(typeset):
    """In a sentence, in a table that Word fitted to it, and before a tick."""

    def build(name: str, properties: str) -> bytes:
        sentence = run("We met ", UNDERLINED) + run(name, properties) + run(" at home.", UNDERLINED)
        cells = [[(name, "<w:tcW w:type='auto'/>"), ("Aunt", "")]]
        body = f"<w:p>{sentence}</w:p>{grid(cells, (6 * len(name), 90))}"
        ticks = f"{'Who':40}Yes   No\n{name:46}X\n".encode()
        return b"".join(typeset(one, {name: "[A]"}) for one in (files.docx(body), ticks))

    looks = ("", UNDERLINED, f"{GREEN}<w:sz w:val='48'/><w:b/>")
    assert len(set(map(build, ("Jo", "Wilhelmina Featherstonehaugh", "Amy  Rose"), looks))) == 1


def test_a_withheld_passage_takes_its_fills_with_it(read):
    """A red cell would give away the rating."""

    def build(fill: str) -> bytes:
        rows = [
            ["Area", "Risk"],
            ["Home", f"rated#{fill}"],
            ["School", f"#{fill}"],
            ["End", "none"],
        ]
        reading = read(files.docx(table(rows, RULED))).reading
        gone = [Replacement(reading.text.index("Home"), reading.text.index("\nEnd"), "[Withheld]")]
        return build_text_edition(without_blocks(reading, gone), gone, title="Copy")

    assert build("FF0000") == build("00B050")


@pytest.mark.skipif(not ocr.available(), reason="needs tesseract")
def test_the_verifier_need_not_read_every_page_of_a_formatted_copy(typeset):
    """Not for a line under one letter, a highlighted stop, a thin column or white on dark."""
    marks = (UNDERLINED, YELLOW, "<w:strike/>", "<w:bdr w:val='single'/>", "<w:i/>" + GREEN)
    body = "".join(line("So *I* saw it*.* And *\u2610* *a quick fox* too.", one) for one in marks)
    dark = "<w:shd w:val='clear' w:fill='1F3864'/>"
    heads = [
        (line(f"*{one}*", f"{WHITE}<w:b/>"), dark)
        for one in ("\u00c9tude \u017delazny", "", "Quiz \u00e0 propos")
    ]
    rows = [heads, [("Both", ACROSS), ("Seen", "")]]
    pdf = typeset(files.docx(body + grid(rows, (200, 4, 200), FIXED + RULED)))
    list(look("edition.pdf", pdf))
    assert ocr.how_to_read(pdf, "pdf") == ocr.BY_SPECIMEN
    assert {view.place for view in ocr.specimen_views(pdf, ocr.available())} == {ocr.SPECIMEN}


def test_a_text_box_stands_where_it_is_anchored(read):
    """An answer in a box follows its question, in a frame, and in a table stays in its cell."""

    def boxed(question: str, answer: str) -> str:
        box = (
            f"<w:pict><v:textbox><w:txbxContent>{line(answer)}</w:txbxContent></v:textbox></w:pict>"
        )
        return f"<w:p>{run(question)}<w:r>{box}</w:r></w:p>"

    cells = [[(boxed("Who?", "An aunt"), ""), ("Seen", "")]]
    reading = read(files.docx(boxed("Why?", "A fall") + grid(cells) + line("End"))).reading
    assert reading.text == "Why?\nA fall\nWho?\nAn aunt\tSeen\nEnd"
    assert [(at, style.borders) for at, style in reading.formatting.paragraphs] == [(5, 15)]


def test_a_fold_mark_gets_no_note(read):
    """The same short line among the words gets one."""
    stroke = made.floating("line", height=0)
    beside = stroke.replace("<wp:posOffset>0<", f"<wp:posOffset>{-130 * made.EMU}<", 1)
    texts = [read(files.docx(line("Dear all", more=one))).reading.text for one in (beside, stroke)]
    assert texts == ["Dear all", "Dear all [drawn line, position not shown]"]


def test_boxes_to_tick_are_large_enough_to_tell_apart(typeset):
    """Their font draws them small."""
    copy = Drawn(typeset(files.docx(line("Seen \u2612 Told \u2610"))))
    assert copy.find("\u2612").size > 1.3 * copy.find("Seen").size


@pytest.mark.parametrize("seed", range(8))
def test_no_layout_loses_a_word_or_shows_one_that_is_replaced(read, seed):
    """Random marks in a header, frames and wide, ragged, merged tables; random ranges go."""
    chance, numbers = random.Random(seed), iter(range(100, 1000))
    looks = ("", RED, YELLOW, UNDERLINED, "<w:sz w:val='44'/>", "<w:b/><w:i/>")
    frames = ("", f"<w:pBdr>{LINES}</w:pBdr>", "<w:jc w:val='right'/><w:shd w:fill='DEEAF6'/>")

    def write_lines() -> str:
        texts = (chance.choice(["", "w{} *\u2612*", "*w{}*"]) for _ in range(chance.randint(1, 4)))
        style = f"<w:pPr>{chance.choice(frames)}</w:pPr>"
        return "".join(
            line(one.format(next(numbers)), chance.choice(looks), style) for one in texts
        )

    def write_table() -> str:
        count, merges = chance.choice([2, 9]), ("", "", ACROSS, DOWN, GOES_ON)
        rows = [
            [(write_lines(), chance.choice(merges)) for _ in range(chance.randint(1, count))]
            for _ in range(4)
        ]
        widths = [chance.choice([0, 5, 200]) for _ in range(2 * count)]
        heads = "<w:tr><w:trPr><w:tblHeader/></w:trPr>"
        return grid(rows, widths, FIXED + RULED).replace("<w:tr>", heads, chance.randint(0, 2))

    header = {"header1.xml": ("header", f"<w:hdr {made.W}>{write_table()}</w:hdr>")}
    body = write_lines() + write_table() + write_lines() + write_table()
    reading = read(files.docx(body, header)).reading
    words = list(re.finditer(r"w\d{3}", reading.text))
    ends = sorted(chance.sample(range(len(words)), 6))
    gone = [
        Replacement(words[first].start(), words[last].end(), chance.choice(["[A]", "[Withheld]"]))
        for first, last in zip(ends[::2], ends[1::2], strict=True)
    ]
    pdf = build_text_edition(without_blocks(reading, gone), gone, title="Copy")
    shown = "".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf)).pages)
    stay = {w[0] for w in words if not any(one.start <= w.start() < one.end for one in gone)}
    assert set(re.findall(r"w\d{3}", shown)) == stay
    list(look("edition.pdf", pdf))
    assert ocr.how_to_read(pdf, "pdf") == ocr.BY_SPECIMEN

"""Word files and web pages say in a reading what they show: signs, powers, lists, charts, pages."""

import io
import zipfile

import pytest

from services.redaction.domain.reading import serialising
from services.redaction.domain.reading.model import BlockKind
from tests.builders import files
from tests.builders.files import paragraph
from tests.builders.readings import rows, texts

pytestmark = pytest.mark.slow

UP, BOLD = "<w:vertAlign w:val='superscript'/>", "<w:b/>"
BULLET = "<w:p><w:pPr><w:pStyle w:val='ListBullet'/></w:pPr><w:r><w:t>{}</w:t></w:r></w:p>"
NOTED, FORCED = "<w:r><w:lastRenderedPageBreak/></w:r>", "<w:r><w:br w:type='page'/></w:r>"


def run(text, look=""):
    """A run of text with these properties."""
    return f"<w:r><w:rPr>{look}</w:rPr><w:t xml:space='preserve'>{text}</w:t></w:r>"


def font(name):
    """The property of a run in a font."""
    return f"<w:rFonts w:ascii='{name}'/>"


def sign(code, name="Symbol"):
    """A sign put in from Word's table of them."""
    return f"<w:r><w:sym w:font='{name}' w:char='{code}'/></w:r>"


def table(*lines):
    """A table of rows of cells, each given as its content."""
    made = ("".join(f"<w:tc>{cell}</w:tc>" for cell in line) for line in lines)
    return f"<w:tbl>{''.join(f'<w:tr>{line}</w:tr>' for line in made)}</w:tbl>"


def page(body):
    """A web page."""
    return f"<!doctype html><meta charset=utf-8>{body}".encode()


def bold(reading):
    """The lines that are bold."""
    return [reading.text[start:end] for start, end in reading.bold]


def test_signs_are_what_their_font_shows(read):
    """Micrograms stay micrograms; a sign that no table has is no letter and no box to tick."""
    lines = {
        run("50 ") + run("m", font("Symbol")) + run("g"): "50 µg",
        run("50 ") + sign("F06D") + run("g ") + sign("006D") + run("mol"): "50 µg µmol",
        sign("F0B3") + run(" 39") + run("\uf0b0", font("Symbol")) + run("C"): "≥ 39°C",
        sign("F0AF") + sign("F0EA", "Wingdings") + run("h", font("Wingdings 3")): "↓↓↑",
        run("µ", font("Symbol")) + run("m", font("Segoe UI Symbol")): "µm",
        run("M", font("Wingdings")) + sign("F04D", "Wingdings"): "\uf04d\uf04d",
    }
    body = "".join(f"<w:p>{line}</w:p>" for line in lines)
    assert read(files.docx(body)).reading.text.split("\n") == list(lines.values())
    web = page("<p>50 <font face=Symbol>m</font>g <span style='font-family:Wingdings'>ü</span>")
    assert read(web).reading.text == "50 µg ✓"


def test_a_name_in_symbol_stays_in_latin_letters(read):
    """In Greek it could be read and not found, however its runs are cut or its letters stored."""
    name = "J Threlfall"
    ways = (
        run(name, font("Symbol")),
        "".join(run(letter, font("Symbol")) for letter in name),
        "".join(sign(f"F0{ord(letter):X}") for letter in name),
    )
    reading = read(files.docx("".join(f"<w:p>{way}</w:p>" for way in ways))).reading
    assert reading.text.split("\n") == [name] * 3


def test_raised_text_is_a_note_a_power_or_an_ending(read):
    """The same in both formats; every second piece is raised."""
    lines = {
        "HX3 7QP|3|.": "HX3 7QP 3.",
        "Halliwell|a| and Okonjo|iv|": "Halliwell a and Okonjo iv",
        "|1|Halliwell": "1 Halliwell",
        "40 x 10|9|/L, 2x10|-3|": "40 x 10^9/L, 2x10^-3",
        "on 3/4/10|2|": "on 3/4/10 2",
        "18 kg/m|2|, Adam|2|": "18 kg/m^2, Adam 2",
        "39|o|C on the 12|th| at 36|+4|, M|c|Kay": "39°C on the 12th at 36+4, McKay",
    }
    word = web = ""
    for line in lines:
        pieces = list(enumerate(line.split("|")))
        word += f"<w:p>{''.join(run(text, UP * (at % 2)) for at, text in pieces)}</w:p>"
        web += "<p>" + "".join(f"<sup>{text}</sup>" if at % 2 else text for at, text in pieces)
    for data in (files.docx(word), page(web)):
        assert read(data).reading.text.split("\n") == list(lines.values())


def test_a_table_in_a_cell_keeps_its_rows_and_columns(read):
    """It stands between what comes before and after it; a mere frame stays in its cell."""
    lines = [["Check", "Done", "Not done"], ["Seen alone", "", "X"], ["Bedroom", "X", ""]]
    inner = table(*(map(paragraph, line) for line in lines))
    outer = table(
        [paragraph("Visit"), paragraph("Checks") + inner + paragraph("Signed"), paragraph("May")],
        [paragraph("Number"), table([paragraph("12")]), paragraph("June")],
    )
    reading = read(files.docx(outer)).reading
    after = [["", "Signed", "May"], ["Number", "12", "June"]]
    assert rows(reading) == [["Visit", "Checks", ""], *lines, *after]
    assert [block.table for block in reading.blocks] == [0, 1, 1, 1, 0, 0]


def test_bullets_and_bold_headings_stay_in_a_cell(read):
    """Else "Not agreed" is one more thing that was agreed. A stored reading keeps them."""
    plan = (
        f"<w:p>{run('Agreed', BOLD)}</w:p>{BULLET.format('Visits')}"
        f"<w:p>{run('Not ', BOLD)}{run('agreed', BOLD)}</w:p>{BULLET.format('Contact')}"
    )
    rest = f"<w:p>{run('Risk', BOLD)}</w:p><w:p>{run('Low', BOLD)}{run(' for now')}</w:p>"
    web = (
        "<table><tr><td><td><b>Agreed</b><ul><li>Visits</ul><h4>Not agreed</h4><ul><li><p>Contact"
        "</ul></table><p><strong>Risk</strong><p><b>Low</b> for now"
    )
    for data in (files.docx(table([paragraph(""), plan]) + rest), page(web)):
        reading = read(data).reading
        assert rows(reading) == [["", "Agreed\n• Visits\nNot agreed\n• Contact"]]
        assert bold(reading) == ["Agreed", "Not agreed", "Risk", "Low"]
        assert serialising.from_bytes(serialising.to_bytes(reading)) == reading


def test_a_numbered_web_list_keeps_its_numbers(read):
    """With its start, its kind of number and an entry's own value; also inside a cell."""
    web = (
        "<ol start=3><li>Visit<ol type=a><li>Home<li hidden>Not<li><p>School</p></ol>"
        "<li value=7>Refer<ul><li>Clinic</ul><li></li><li>Tell</ol><p>After"
        "<table><tr><td><ol style='list-style-type: upper-roman'><li>One<li>Two</ol></table>"
    )
    reading = read(page(web)).reading
    entries = ["3. Visit", "a. Home", "b. School", "7. Refer", "Clinic", "9. Tell"]
    assert texts(reading, BlockKind.LIST_ITEM) == entries
    assert rows(reading) == [["I. One\nII. Two"]]


def test_a_web_cell_across_columns_moves_no_other(read):
    """The answer stays under its heading."""
    web = "<table><tr><td>Check<td>By<td>Done<tr><td colspan=2>Seen<td>X<tr><td colspan=3>End"
    expected = [["Check", "By", "Done"], ["Seen", "", "X"], ["End"]]
    assert rows(read(page(web + "</table>")).reading) == expected


def test_values_of_a_chart_stand_beside_their_categories(read):
    """Equal values are all there, a gap is a gap, and days are written as days."""

    def cache(values, code):
        points = (f"<pt idx='{at}'><v>{v}</v></pt>" for at, v in enumerate(values) if v != "")
        own = f"<formatCode>{code}</formatCode>{''.join(points)}"
        return f"<numRef><numCache>{own}</numCache></numRef>"

    def series(name, values, code):
        days = cache([46055, 46062, 46069], "dd/mm/yyyy")
        return f"<ser><tx><v>{name}</v></tx><cat>{days}</cat><val>{cache(values, code)}</val></ser>"

    chart = (
        "<chartSpace xmlns='http://schemas.openxmlformats.org/drawingml/2006/chart'>"
        f"<title><v>School</v></title>{series('Days', [5, 5, 0], 'General')}"
        f"{series('Late', [0.2, '', 0.5], '0%')}</chartSpace>"
    )
    reading = read(files.docx(paragraph("See"), {"charts/chart1.xml": ("chart", chart)})).reading
    assert texts(reading, BlockKind.NOTE) == ["School"]
    assert rows(reading) == [
        ["", "Days", "Late"],
        ["02/02/2026", "5", "20%"],
        ["09/02/2026", "5", ""],
        ["16/02/2026", "0", "50%"],
    ]


def counted(body, pages):
    """A Word file which says that it has so many pages."""
    with zipfile.ZipFile(io.BytesIO(files.docx(body))) as package:
        members = {name: package.read(name) for name in package.namelist()}
    kind = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/extended-properties"
    about = f'<Relationship Id="rId2" Type="{kind}" Target="docProps/app.xml"/></Relationships>'
    members["_rels/.rels"] = members["_rels/.rels"].replace(b"</Relationships>", about.encode())
    members["docProps/app.xml"] = f"<Properties><Pages>{pages}</Pages></Properties>".encode()
    return files.zip_of(members)


def test_pages_of_a_word_file_are_taken_only_if_they_add_up(read):
    """A break that is both forced and noted counts once, as does one noted in two cells."""
    split = f"<w:p>{run('a')}{NOTED}{run('b')}</w:p>"
    body = f"<w:p>{run('One')}{FORCED}</w:p><w:p>{NOTED}{run('Two')}</w:p>{table([split, split])}"
    reading = read(counted(body, 3)).reading
    assert reading.page_starts == (reading.text.index("Two"), len(reading.text))
    assert read(counted(body, 4)).reading.page_starts == ()

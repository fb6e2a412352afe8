"""Reading Word and Excel: every place that can hold text, each under its own name."""

import base64

import pytest

from services.redaction.domain.reading.model import BlockKind
from shared.domain.errors import Invalid
from tests.builders import files
from tests.builders.readings import part_of, rows, texts

pytestmark = pytest.mark.slow

PLACES = {
    **dict.fromkeys(("body", "inserted", "control", "nested", "link", "field", "split"), "Main text"),
    "box": "Main text", "header": "Header", "first-header": "Header", "footer": "Footer",
    "footnote": "Footnote", "endnote": "Endnote", "comment": "Comment", "chart": "Chart",
    "hidden": "Hidden text",
}  # fmt: skip
_SIGNS = ("begin", "separate", "end")
NEEDLES = {place: f"Needle{at}x" for at, place in enumerate([*PLACES, "deleted"])}


@pytest.mark.parametrize(("place", "part"), PLACES.items())
def test_docx_every_place_is_read_once_under_its_part(read, place, part):
    """A needle in each place is found exactly once, under the part it belongs to."""
    assert part_of(read(files.docx_letter(NEEDLES)).reading, NEEDLES[place]) == part


def test_docx_deleted_text_is_dropped_and_flagged(read):
    """A tracked deletion is gone from the reading, and a person is told."""
    reading = read(files.docx_letter(NEEDLES)).reading
    assert NEEDLES["deleted"] not in reading.text
    assert {"tracked-changes", "hidden-text"} <= set(reading.warnings)


def test_docx_headings_and_tables_keep_their_shape(read):
    """A heading style is a heading; a table is rows with its header row marked."""
    reading = read(files.docx_letter(NEEDLES)).reading
    assert texts(reading, BlockKind.HEADING) == ["Discharge letter"]
    assert rows(reading)[0] == ["Date", "Event"]
    table = [block for block in reading.blocks if block.kind is BlockKind.ROW]
    assert [block.header for block in table] == [True, False]


def test_docx_cells_stay_under_their_headings(read):
    """Merged cells leave columns free; one alone stands across, and no column is made for them."""

    def row(*cells: tuple[str, int]) -> str:
        said = (
            f"<w:tc><w:tcPr><w:gridSpan w:val='{span}'/></w:tcPr>{files.paragraph(text)}</w:tc>"
            for text, span in cells
        )
        return f"<w:tr>{''.join(said)}</w:tr>"

    table = (
        row(("Date", 2), ("By", 1), ("Event", 1), ("Done", 2))
        + row(("1 May", 2), ("Nurse saw Amelia", 2), ("Yes", 2))
        + row(("2 May", 1), ("Nurse", 2), ("Call", 1), ("No", 2))
        + row(("Nothing since", 6))
    )
    assert rows(read(files.docx(f"<w:tbl>{table}</w:tbl>")).reading) == [
        ["Date", "By", "Event", "Done"],
        ["1 May", "Nurse saw Amelia", "", "Yes"],
        ["2 May", "Nurse", "Call", "No"],
        ["Nothing since"],
    ]


def test_docx_words_parted_by_the_layout_stay_apart(read):
    """A header's name and date stand at its two ends, and a fraction has a stroke."""
    body = (
        "<w:p><w:r><w:t>Okafor</w:t><w:ptab w:alignment='right'/><w:t>01/02/2019</w:t></w:r></w:p>"
        "<w:p><m:oMath xmlns:m='http://schemas.openxmlformats.org/officeDocument/2006/math'><m:f>"
        "<m:num><m:r><m:t>5</m:t></m:r></m:num><m:den><m:r><m:t>2</m:t></m:r></m:den></m:f></m:oMath>"
        "<w:r><w:t> ml</w:t></w:r></w:p>"
    )
    assert texts(read(files.docx(body)).reading) == ["Okafor\t01/02/2019", "5/2 ml"]


def test_docx_what_a_field_asks_about_is_not_shown(read):
    """A merged letter keeps the value that decides between two words, where nobody sees it."""

    def field(code: str, shown: str) -> str:
        signs = [f"<w:r><w:fldChar w:fldCharType='{kind}'/></w:r>" for kind in _SIGNS]
        return f"{signs[0]}{code}{signs[1]}<w:r><w:t>{shown}</w:t></w:r>{signs[2]}"

    sex = field("<w:r><w:instrText>MERGEFIELD Sex</w:instrText></w:r>", "Female")
    unended = "<w:r><w:fldChar w:fldCharType='begin'/></w:r><w:r><w:t>Still here</w:t></w:r>"
    body = f"<w:p>{field(sex, 'Amelia')}<w:r><w:t> sat</w:t></w:r></w:p><w:p>{unended}</w:p>"
    assert texts(read(files.docx(body)).reading) == ["Amelia sat", "Still here"]


def test_docx_notes_carry_the_number_that_stands_in_the_text(read):
    """A note is found from its mark, whatever order the file keeps notes in."""
    mark = "<w:r><w:t>{}</w:t></w:r><w:r><w:footnoteReference w:id='{}'/></w:r>"
    body = f"<w:p>{mark.format('First', 7)}{mark.format(' second', 3)}</w:p>"
    notes = "".join(
        f"<w:footnote w:id='{at}'>{files.paragraph(text)}</w:footnote>"
        for at, text in ((3, "the second note"), (7, "the first note"), (9, "never shown"))
    )
    name = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    part = f"<w:footnotes xmlns:w='{name}'>{notes}</w:footnotes>"
    reading = read(files.docx(body, {"footnotes.xml": ("footnotes", part)})).reading
    assert texts(reading, BlockKind.PARAGRAPH) == ["First[1] second[2]"]
    assert texts(reading, BlockKind.NOTE) == [
        "[2] the second note", "[1] the first note", "never shown",
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("properties", "depth"),
    [
        ("<w:numPr><w:ilvl w:val='2'/></w:numPr>", 3),
        ("<w:numPr/>", 1),
        ("<w:pStyle w:val='ListBullet2'/>", 2),
        ("<w:pStyle w:val='ListParagraph'/>", 1),
        ("<w:pStyle w:val='Steps'/>", 2),
    ],
)
def test_docx_list_items_keep_their_depth(read, properties, depth):
    """Depth comes from the paragraph, from its style, or from the style's name."""
    name = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    styles = (
        f"<w:styles xmlns:w='{name}'><w:style w:styleId='Steps'><w:name w:val='Steps'/>"
        "<w:pPr><w:numPr><w:ilvl w:val='1'/></w:numPr></w:pPr></w:style></w:styles>"
    )
    body = files.paragraph("One step", f"<w:pPr>{properties}</w:pPr>")
    reading = read(files.docx(body, {"styles.xml": ("styles", styles)})).reading
    assert [(block.kind, block.level) for block in reading.blocks] == [(BlockKind.LIST_ITEM, depth)]


def test_docx_paragraphs_carry_the_numbers_that_word_gives_them(read):
    """A judgment's "see paragraph 2(b)" needs them; bullets and lists begun anew are told apart."""
    name = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    levels = "".join(
        f"<w:lvl w:ilvl='{at}'><w:numFmt w:val='{kind}'/><w:lvlText w:val='{text}'/></w:lvl>"
        for at, (kind, text) in enumerate(
            [("decimal", "%1."), ("lowerLetter", "(%2)"), ("upperRoman", "%1.%3"), ("bullet", "x")]
        )
    )
    anew = "<w:lvlOverride w:ilvl='0'><w:startOverride w:val='7'/></w:lvlOverride>"
    numbering = (
        f"<w:numbering xmlns:w='{name}'><w:abstractNum w:abstractNumId='3'>{levels}"
        "</w:abstractNum><w:num w:numId='1'><w:abstractNumId w:val='3'/></w:num>"
        f"<w:num w:numId='2'><w:abstractNumId w:val='3'/>{anew}</w:num></w:numbering>"
    )
    places = [(1, 0), (1, 0), (1, 1), (1, 1), (1, 2), (1, 3), (1, 0), (1, 1), (2, 0), (0, 0)]
    body = "".join(
        files.paragraph(
            "x", f"<w:pPr><w:numPr><w:ilvl w:val='{at}'/><w:numId w:val='{one}'/></w:numPr></w:pPr>"
        )
        for one, at in places
    )
    reading = read(files.docx(body, {"numbering.xml": ("numbering", numbering)})).reading
    assert texts(reading) == [
        "1. x", "2. x", "(a) x", "(b) x", "2.I x", "x", "3. x", "(a) x", "7. x", "x",
    ]  # fmt: skip
    assert reading.blocks[-1].kind is BlockKind.PARAGRAPH


def test_docx_answers_of_a_form_are_read(read):
    """Ticks, boxes and chosen entries are kept as letters of sign fonts, or beside the text."""
    sign = "<w:r><w:sym w:font='Wingdings' w:char='F0{}'/></w:r>"
    typed = "<w:r><w:rPr><w:rFonts w:ascii='Wingdings 2'/></w:rPr><w:t>{}</w:t></w:r>"
    field = "<w:r><w:fldChar w:fldCharType='begin'><w:ffData>{}</w:ffData></w:fldChar></w:r>"
    box = "<w:checkBox><w:default w:val='0'/>{}</w:checkBox>"
    entries = "".join(f"<w:listEntry w:val='{one}'/>" for one in ("Low", "High"))
    answers = (
        sign.format("FE"), sign.format("A8"), typed.format("P"), field.format(box.format("")),
        field.format(box.format("<w:checked/>")),
        field.format(f"<w:ddList><w:result w:val='1'/>{entries}</w:ddList>"),
        field.format(f"<w:ddList>{entries}</w:ddList>"),
    )  # fmt: skip
    body = "".join(f"<w:p>{answer}</w:p>" for answer in answers)
    assert read(files.docx(body)).reading.text.split() == ["☑", "☐", "✓", "☐", "☒", "High", "Low"]


def test_docx_words_in_a_font_of_signs_stay_words(read):
    """Somebody hid a name that way; and a letter of a name may have the number of a sign."""
    run = "<w:r><w:rPr><w:rFonts w:ascii='{}'/></w:rPr><w:t>{}</w:t></w:r>"
    for font, name in (("Wingdings", "Sarah Jones"), ("Calibri", "Ōtani")):
        body = f"<w:p>{run.format(font, name)}</w:p>"
        assert read(files.docx(body)).reading.text == name


def test_docx_page_numbers_of_a_table_of_contents_are_not_hidden(read):
    """What only a web view leaves out is on the printed page."""
    run = "<w:r><w:rPr><w:webHidden/></w:rPr><w:t>3</w:t></w:r>"
    reading = read(files.docx(f"<w:p><w:r><w:t>Summary </w:t></w:r>{run}</w:p>")).reading
    assert (reading.text, reading.warnings) == ("Summary 3", ())


def test_words_of_diagrams_and_text_boxes_are_whole(read):
    """A family tree keeps its names and dates in runs; a paragraph is one text."""
    name = "http://schemas.openxmlformats.org/drawingml/2006/main"
    runs = "".join(f"<a:r><a:t>{text}</a:t></a:r>" for text in ("Amelia Oka", "for 12/03/", "2015"))
    other = "<a:p><a:r><a:t>School</a:t></a:r></a:p>"
    diagram = f"<x xmlns:a='{name}'><a:p>{runs}<a:br/><a:r><a:t>Leeds</a:t></a:r></a:p>{other}</x>"
    parts = {"diagrams/data1.xml": ("diagramData", diagram)}
    reading = read(files.docx(files.paragraph("See the tree."), parts)).reading
    assert texts(reading, BlockKind.NOTE)[1:] == ["Amelia Okafor 12/03/2015\nLeeds", "School"]


def test_html_quotations_keep_their_depth(read):
    """A thread of replies quotes deeper and deeper, and comes back up."""
    page = "<!doctype html><p>a<blockquote>b<blockquote>c</blockquote>d</blockquote>e"
    reading = read(page.encode()).reading
    assert [(t, b.level) for t, b in zip(texts(reading), reading.blocks, strict=True)] == [
        ("a", 0), ("b", 1), ("c", 2), ("d", 1), ("e", 0),
    ]  # fmt: skip


def test_docx_embedded_file_is_handed_out(read):
    """A workbook embedded in a letter comes out as an attachment, byte for byte."""
    inner = files.xlsx_chronology()
    data = files.docx(files.paragraph("See the sheet."))
    data = files.with_member(data, "word/embeddings/sheet1.xlsx", inner)
    relation = (
        '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">'
        '<Relationship Id="r1" Type="http://schemas.openxmlformats.org/officeDocument/2006/'
        'relationships/package" Target="embeddings/sheet1.xlsx"/></Relationships>'
    )
    data = files.with_member(data, "word/_rels/header9.xml.rels", relation.encode())
    result = read(data)
    assert result.attachments == (("sheet1.xlsx", inner),)
    assert "embedded-files" in result.reading.warnings


@pytest.mark.parametrize("kind", ["PNG", "JPEG", "TIFF"])
def test_docx_picture_without_a_known_place_is_handed_out_whole(read, kind):
    """Only a part that is never read points to it, so nothing says what shows of it."""
    picture = files.photograph(kind)
    result = read(files.docx_with_picture(picture))
    assert result.attachments == ((f"picture.{kind.lower()}", picture),)
    assert "pictures-apart" in result.reading.warnings


@pytest.mark.parametrize(
    "picture", [files.photograph(side=100), b"\xd7\xcd\xc6\x9a" + bytes(90_000), b""]
)
def test_docx_ornaments_and_unknown_pictures_are_left_out_and_flagged(read, picture):
    """A logo, a drawing in a format nobody here reads, nothing: left behind, and said so."""
    result = read(files.docx_with_picture(picture))
    assert result.attachments == ()
    assert "images-left-out" in result.reading.warnings


def test_xlsx_picture_is_handed_out(read):
    """A picture on a sheet is an item; the same bytes in two places are two parts."""
    picture = files.photograph()
    result = read(files.with_member(files.xlsx_chronology(), "xl/media/image1.png", picture))
    assert result.attachments == (("picture.png", picture),)


def test_html_picture_that_stands_in_the_page_is_handed_out(read):
    """A picture written into an HTML page is an item; one kept elsewhere is flagged."""
    picture = files.photograph("JPEG")
    inline = b"data:image/jpeg;base64," + base64.b64encode(picture)
    page = b"<!doctype html><p>Text<img src='%s'><img src='https://a.example/b.png'>" % inline
    result = read(page)
    assert result.attachments == (("picture.jpeg", picture),)
    assert {"pictures-apart", "images-left-out"} <= set(result.reading.warnings)


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (files.docx_with_entities(), "file-bomb"),
        (files.encrypted_office(), "file-encrypted"),
        (files.docx("<w:p>" * 500 + "</w:p>" * 500), "file-too-deep"),
        (files.docx("<w:p>"), "file-damaged"),
    ],
)
def test_office_refusals(read, data, code):
    """Entities, passwords, absurd depth and broken XML are each refused by code."""
    with pytest.raises(Invalid) as caught:
        read(data)
    assert caught.value.code == code


XLSX = {
    "cell": "Sheet 1", "hidden-row": "Hidden rows", "hidden-column": "Hidden columns",
    "comment": "Comment", "header": "Sheet header or footer", "hidden-sheet": "Hidden sheet 2",
}  # fmt: skip


@pytest.mark.parametrize(("place", "part"), XLSX.items())
def test_xlsx_every_place_is_read_under_its_part(read, place, part):
    """Whatever the sheet hides is found, apart from what it shows."""
    needles = {name: f"Needle{at}y" for at, name in enumerate(XLSX)}
    assert part_of(read(files.xlsx_chronology(needles)).reading, needles[place]) == part


def test_xlsx_values_read_as_people_see_them(read):
    """Dates are British, grouped numbers grouped, fractions without arithmetic noise."""
    reading = read(files.xlsx_chronology()).reading
    table = rows(reading)
    assert table[1][:2] == ["04/05/2019", "999 000 0018"]
    assert table[2][1] == "0.3"
    assert {"hidden-sheet", "hidden-rows", "hidden-columns", "comments"} <= set(reading.warnings)


def test_xlsx_line_ends_are_no_letters(read):
    """Exports spell out the control characters of their notes."""
    data = files.xlsx_chronology({"cell": "Born 12/03/2015_x000D_\nSeen_x005F_x000D_ twice"})
    assert "Born 12/03/2015\nSeen_x000D_ twice" in read(data).reading.text


def test_xlsx_pivot_cache_is_flagged_and_left_behind(read):
    """A pivot cache's records never reach the reading; a person is told of them."""
    data = files.xlsx_chronology()
    cache = b"<pivotCacheRecords><r><s v='CachedNeedle'/></r></pivotCacheRecords>"
    reading = read(files.with_member(data, "xl/pivotCache/pivotCacheRecords1.xml", cache)).reading
    assert "pivot-cache" in reading.warnings
    assert "CachedNeedle" not in reading.text


def test_docx_old_word_art_is_read_as_a_text_box(read):
    """Its words stand in an attribute; the pattern of such shapes, which has none, adds nothing."""
    art = (
        "<w:p><w:r><w:pict><v:shapetype><v:textpath on='t'/></v:shapetype><v:shape>"
        "<v:textpath string='Well done&#10;Needle1x'/></v:shape></w:pict></w:r></w:p>"
    )
    reading = read(files.docx(files.paragraph("Certificate") + art)).reading
    assert texts(reading, BlockKind.PARAGRAPH) == ["Certificate", "Well done", "Needle1x"]
    assert [style.borders for _, style in reading.formatting.paragraphs] == [15, 15]

"""What a copy cannot show of a diagram or a form control is said in its place."""

import io
import struct
import zipfile

import pytest
from openpyxl import Workbook

from services.redaction.readers.base.assemble import Assembly
from services.redaction.readers.office.controls import lost_controls
from services.redaction.readers.office.conversion.libreoffice import Converted
from services.redaction.readers.office.word import document as word_document
from tests.builders import files, formats
from tests.servers import program

UNREAD = "[form control, not read]"
NO_LINES = "[diagram: its lines are left out, and the order of its words may not show their links]"
_DRAWING = "http://schemas.openxmlformats.org/drawingml/2006"
TREE = (
    f"<x xmlns:a='{_DRAWING}/main'><a:p><a:r><a:t>Grandmother</a:t></a:r></a:p>"
    "<a:p><a:r><a:t>In foster care</a:t></a:r></a:p></x>"
)
PLACED_TREE = (
    "<w:p><w:r><w:drawing><wp:inline><a:graphic><a:graphicData>"
    f"<d:relIds xmlns:d='{_DRAWING}/diagram'/>"
    "</a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>"
)


def with_members(package: bytes, members: dict[str, str | bytes]) -> bytes:
    """Return a package in which these members are new or replaced."""
    with zipfile.ZipFile(io.BytesIO(package)) as old:
        return files.zip_of({name: old.read(name) for name in old.namelist()} | members)


def workbook(members: dict[str, str | bytes], *links: tuple[str, str]) -> bytes:
    """Return a workbook of two questions, whose sheet has these links."""
    book, saved = Workbook(), io.BytesIO()
    book.active.append(["Seen alone"])
    book.active.append(["Risk"])
    book.save(saved)
    linked = {"xl/worksheets/_rels/sheet1.xml.rels": formats._links(*links)}
    return with_members(saved.getvalue(), members | linked)


def list_notes(reading) -> list[str]:
    """Return what the reader itself wrote."""
    return [reading.text[start:end] for start, end in reading.notes]


def with_tree(kind: str) -> bytes:
    """Return a file that holds the diagram."""
    links = formats._links(("diagramData", "../tree.xml"))
    if kind == "word":
        return files.docx(PLACED_TREE, {"tree.xml": ("diagramData", TREE)})
    if kind == "header":
        header = f"<w:hdr {files._WORD_NAMESPACES}>{PLACED_TREE}</w:hdr>"
        extra = {"word/h/_rels/1.xml.rels": links, "word/tree.xml": TREE}
        return files.docx(files.paragraph("Text"), {"h/1.xml": ("header", header)}, extra)
    if kind == "slides":
        members = {"ppt/slides/_rels/slide1.xml.rels": links, "ppt/tree.xml": TREE}
        return with_members(formats.pptx(""), members)
    members = {"xl/d/1.xml": "<x/>", "xl/d/_rels/1.xml.rels": links, "xl/tree.xml": TREE}
    return workbook(members, ("drawing", "../d/1.xml"))


@pytest.mark.parametrize("kind", ["word", "header", "slides", "workbook"])
def test_a_diagram_keeps_its_words_and_says_that_its_lines_are_left_out(read, kind):
    """A flat list must not pass for the family tree."""
    reading = read(with_tree(kind)).reading
    assert f"Diagram\n{NO_LINES}\nGrandmother\nIn foster care" in reading.text
    assert NO_LINES in list_notes(reading)


def test_a_diagrams_place_in_a_word_document_is_marked(read):
    """Its words stand at the end, far from the heading that it was under."""
    assert read(with_tree("word")).reading.text.startswith("[diagram: its words are at the end]\n")


def test_a_word_control_of_an_unknown_kind_leaves_a_note(read):
    """The other controls are still read."""
    unknown = '<ax:ocx xmlns:ax="x" ax:classid="{20DD1B9E-0000}"/>'
    reading = read(with_members(formats.form(), {"word/2.xml": unknown})).reading
    assert " ".join(reading.text.split()) == f"Name {UNREAD} ☒ Seen alone ☐ Consent given"
    assert list_notes(reading) == [UNREAD]


def test_a_control_on_a_slide_leaves_a_note(read):
    """A slide lists its controls beside its shapes."""
    slide = (
        f"<p:sld {formats._SPACES}><p:cSld><p:controls><p:control/></p:controls></p:cSld></p:sld>"
    )
    data = with_members(formats.pptx(""), {"ppt/slides/slide1.xml": slide})
    assert "[form controls, not read, position not shown]" in read(data).reading.text


@pytest.mark.parametrize(
    ("kind", "inside", "links", "is_noted"),
    [
        ("Drop", "", [], True),
        ("Pict", "", [("control", "../x.xml")], True),
        ("Drop", "<x:UIObj/>", [], False),
        ("Pict", "", [], False),
        ("Button", "", [], False),
    ],
    ids=["list", "activex", "filter", "embedded file", "button"],
)
def test_a_sheets_control_that_is_not_read_leaves_a_note_in_its_cell(
    read, kind, inside, links, is_noted
):
    """A filter's arrow and a button hold no answer."""
    drawing = (
        f"<xml><v:shape id='s'><x:ClientData ObjectType='{kind}'>"
        f"<x:Anchor>1, 2, 1, 0, 2, 9, 1, 19</x:Anchor>{inside}</x:ClientData></v:shape></xml>"
    )
    members = {"xl/a.vml": drawing, "xl/x.xml": "<x/>"}
    reading = read(workbook(members, ("vmlDrawing", "../a.vml"), *links)).reading
    assert reading.text.endswith(f"Risk\t{UNREAD}" if is_noted else "Risk")
    assert ("text-left-out" in reading.warnings) == is_noted


def flat_form(family: str, body: str, controls: list[str]) -> bytes:
    """Return an OpenDocument file with these controls, whose ids are c0, c1 and so on."""
    spaces = {"office": "office", "table": "table", "text": "text", "form": "form"}
    spaces |= {"draw": "drawing", "svg": "svg-compatible"}
    declared = " ".join(
        f'xmlns:{prefix}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
        for prefix, name in spaces.items()
    )
    listed = "".join(
        f'<form:{control} xml:id="c{n}" form:id="c{n}"/>' for n, control in enumerate(controls)
    )
    forms = f"<office:forms><form:form form:name='Form'>{listed}</form:form></office:forms>"
    return (
        f'<?xml version="1.0"?><office:document {declared} office:version="1.2" '
        f'office:mimetype="application/vnd.oasis.opendocument.{family}"><office:body>'
        f"<office:{family}>{body.format(forms)}</office:{family}></office:body></office:document>"
    ).encode()


def place_control(number: int) -> str:
    """Return the shape of a control."""
    size = 'svg:x="0.1cm" svg:y="0cm" svg:width="1.5cm" svg:height="0.4cm"'
    return f'<draw:control draw:control="c{number}" text:anchor-type="as-char" {size}/>'


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["xls", "ods"])
def test_a_converted_sheet_keeps_its_ticks_and_notes_its_other_controls(read, kind):
    """LibreOffice writes whether a box is ticked in one place only, and drops other controls."""
    program("soffice")
    controls = [
        'checkbox form:label="First"',
        'checkbox form:label="Second" form:current-state="checked"',
        'listbox form:dropdown="true"',
        'checkbox form:label="Third"',
    ]
    rows = "".join(
        f"<table:table-row><table:table-cell><text:p>Q{number}</text:p></table:table-cell>"
        f"<table:table-cell>{place_control(number)}</table:table-cell></table:table-row>"
        for number in range(len(controls))
    )
    columns = '<table:table-column table:number-columns-repeated="2"/>'
    body = f'<table:table table:name="Form">{{}}{columns}{rows}</table:table>'
    data = formats.saved_as(flat_form("spreadsheet", body, controls), "fods", kind)
    shown = f"Q0\t☐ First\nQ1\t☒ Second\nQ2\t{UNREAD}\nQ3\t☐ Third"
    assert shown in read(data).reading.text


def test_an_activex_control_of_an_old_workbook_is_found_with_its_cell():
    """It is stored as a picture with a flag. A plain picture and a filter's arrow are no controls."""

    def record(kind: int, body: bytes) -> bytes:
        return struct.pack("<2H", kind, len(body)) + body

    def drawn(row: int, kind: int, flags: int, picture_flags: int) -> bytes:
        anchor = struct.pack("<2HL9H", 0, 0xF010, 18, 0, 2, 0, row, 0, 3, 0, row, 200)
        common = record(0x15, struct.pack("<3H12x", kind, 1, flags))
        picture = record(7, b"\2\0") + record(8, struct.pack("<H", picture_flags))
        return record(0xEC, anchor) + record(0x5D, common + picture)

    begin = record(0x809, b"\0\6" + bytes(14))
    stream = begin + record(0x85, struct.pack("<L4B", 36, 0, 0, 4, 0) + b"Form") + begin
    stream += drawn(4, 8, 0, 0x30) + drawn(5, 8, 0, 1) + drawn(6, 0x14, 0x100, 0)
    data = files._compound({"Workbook": stream})
    assert lost_controls.list_sheet_controls(data, "xls") == [("Form", 5, 3)]


def test_a_control_that_is_lost_in_converting_a_letter_leaves_a_note():
    """LibreOffice makes no control of one whose class it does not know."""
    control = {"\x03OCXNAME": b"x"}
    sent = files._compound({"WordDocument": b"x", "ObjectPool": {"_1": control, "_2": control}})
    made = files.docx(files.paragraph("Seen"), extra={"word/activeX/activeX1.xml": "<x/>"})
    assert lost_controls.count_lost_in_doc(sent, made) == 1

    emitted = []
    assembly = Assembly(emitted.append, "docx")
    word_document.read(Converted("docx", made, [lost_controls.Control()]), assembly, ocr=False)
    assembly.flush()
    assert emitted[0]["text"].endswith("[form controls, not read, position not shown]")

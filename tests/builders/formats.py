"""Presentations, binary workbooks and HEIC pictures; and older formats, saved by LibreOffice."""

import ctypes
import io
import struct
import subprocess
import tempfile
from ctypes import byref, c_int, c_void_p
from datetime import date
from functools import cache
from pathlib import Path

from docx import Document
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from openpyxl import Workbook
from PIL import Image

from tests.builders import files

_OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
_SPACES = (
    'xmlns:p="http://schemas.openxmlformats.org/presentationml/2006/main" '
    f'xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" xmlns:r="{_OFFICE}"'
)
_SLIDES = "application/vnd.openxmlformats-officedocument.presentationml"
SEEN = "Amelia Okafor was seen at home."


def _links(*links: tuple[str, str]) -> str:
    rows = "".join(
        f'<Relationship Id="rId{number}" Type="{_OFFICE}/{kind}" Target="{target}"/>'
        for number, (kind, target) in enumerate(links, start=1)
    )
    space = "http://schemas.openxmlformats.org/package/2006/relationships"
    return f'<Relationships xmlns="{space}">{rows}</Relationships>'


def _types(types: dict[str, str]) -> str:
    rows = "".join(f'<Override PartName="/{n}" ContentType="{t}"/>' for n, t in types.items())
    return (
        '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default '
        'Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
        f"{rows}</Types>"
    )


def run(text: str, style: str = "", inside: str = "") -> str:
    """A run of a slide's text."""
    return f"<a:r><a:rPr {style}>{inside}</a:rPr><a:t>{text}</a:t></a:r>"


def shape(*paragraphs: str, holds: str = "", top: int = 0, hidden: bool = False) -> str:
    """A shape with these paragraphs (their inner markup); ``holds`` makes it a placeholder."""
    place = f'<p:ph type="{holds}"/>' if holds else ""
    body = "".join(f"<a:p>{one}</a:p>" for one in paragraphs)
    return (
        f'<p:sp><p:nvSpPr><p:cNvPr id="{top + 2}" name="" hidden="{int(hidden)}"/><p:cNvSpPr/>'
        f'<p:nvPr>{place}</p:nvPr></p:nvSpPr><p:spPr><a:xfrm><a:off x="0" y="{top * 900000}"/>'
        '<a:ext cx="8000000" cy="800000"/></a:xfrm><a:prstGeom prst="rect"/></p:spPr>'
        f"<p:txBody><a:bodyPr/>{body}</p:txBody></p:sp>"
    )


def table(*rows: tuple[str, ...]) -> str:
    """A table on a slide."""
    cell = "<a:tc><a:txBody><a:bodyPr/><a:p>{}</a:p></a:txBody></a:tc>"
    cells = ("".join(cell.format(run(text)) for text in row) for row in rows)
    body = "".join(f'<a:tr h="400000">{row}</a:tr>' for row in cells)
    grid = '<a:gridCol w="2000000"/>' * len(rows[0])
    return (
        '<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="90" name=""/><p:cNvGraphicFramePr/>'
        '<p:nvPr/></p:nvGraphicFramePr><p:xfrm><a:off x="0" y="5000000"/><a:ext cx="4000000" '
        'cy="800000"/></p:xfrm><a:graphic><a:graphicData '
        'uri="http://schemas.openxmlformats.org/drawingml/2006/table">'
        f"<a:tbl><a:tblGrid>{grid}</a:tblGrid>{body}</a:tbl></a:graphicData></a:graphic>"
        "</p:graphicFrame>"
    )


def pptx(*slides: str, hidden: int = 0, notes: str = "") -> bytes:
    """A presentation of slides (their shapes), stored last first; the notes are the first's."""
    parts: dict[str, str | bytes] = {}
    tree = "<p:cSld><p:spTree>{}</p:spTree></p:cSld>"
    names = [f"slides/slide{number}.xml" for number in range(len(slides), 0, -1)]
    for number, (name, shapes) in enumerate(zip(names, slides, strict=True), start=1):
        shown = int(number != hidden)
        parts[f"ppt/{name}"] = f'<p:sld {_SPACES} show="{shown}">{tree.format(shapes)}</p:sld>'
    types = dict.fromkeys(parts, f"{_SLIDES}.slide+xml")
    if notes:
        said = tree.format(shape(run(notes), holds="body"))
        parts["ppt/notes.xml"] = f"<p:notes {_SPACES}>{said}</p:notes>"
        parts[f"ppt/slides/_rels/slide{len(slides)}.xml.rels"] = _links(
            ("notesSlide", "../notes.xml")
        )
    parts["ppt/master.xml"] = f"<p:sldMaster {_SPACES}>{tree.format('')}</p:sldMaster>"
    parts["ppt/_rels/master.xml.rels"] = _links(("slideLayout", "layout.xml"))
    parts["ppt/layout.xml"] = f"<p:sldLayout {_SPACES}>{tree.format('')}</p:sldLayout>"
    parts["ppt/_rels/layout.xml.rels"] = _links(("slideMaster", "master.xml"))
    for at, name in enumerate(names):
        more = [("notesSlide", "../notes.xml")] if notes and not at else []
        rels = f"ppt/slides/_rels/{name.removeprefix('slides/')}.rels"
        parts[rels] = _links(("slideLayout", "../layout.xml"), *more)
    listed = "".join(f'<p:sldId id="{256 + n}" r:id="rId{n + 1}"/>' for n in range(len(slides)))
    parts["ppt/presentation.xml"] = (
        f"<p:presentation {_SPACES}><p:sldIdLst>{listed}</p:sldIdLst>"
        '<p:sldSz cx="9144000" cy="6858000"/></p:presentation>'
    )
    parts["ppt/_rels/presentation.xml.rels"] = _links(*(("slide", name) for name in names))
    types["ppt/presentation.xml"] = f"{_SLIDES}.presentation.main+xml"
    top = _links(("officeDocument", "ppt/presentation.xml"))
    return files.zip_of({"[Content_Types].xml": _types(types), "_rels/.rels": top, **parts})


def presentation() -> bytes:
    """Two slides, the second hidden, with a title, a table and notes."""
    first = shape(run(SEEN), top=1) + shape(run("Learning event"), holds="title")
    first += table(("Action", "State"), ("Visit", "Done"))
    return pptx(first, shape(run("Kept back")), hidden=2, notes="Say this aloud")


def _record(kind: int, body: bytes = b"") -> bytes:
    assert len(body) < 128
    return (
        bytes([kind] if kind < 128 else [kind & 127 | 128, kind >> 7]) + bytes([len(body)]) + body
    )


def _wide(text: str) -> bytes:
    return struct.pack("<L", len(text)) + text.encode("utf-16-le")


def xlsb(*rows: tuple[str, ...]) -> bytes:
    """A binary workbook of one sheet of text."""
    listed = _record(156, struct.pack("<2L", 0, 1) + _wide("rId1") + _wide("Visits"))
    book = _record(131) + _record(143) + listed + _record(144) + _record(132)
    sheet = _record(129) + _record(145)
    for number, row in enumerate(rows):
        sheet += _record(0, struct.pack("<2LHHBL", number, 0, 300, 0, 0, 0))
        for column, text in enumerate(row):
            sheet += _record(6, struct.pack("<2L", column, 0) + _wide(text))
    types = {
        "xl/workbook.bin": "application/vnd.ms-excel.sheet.binary.macroEnabled.main",
        "xl/worksheets/sheet1.bin": "application/vnd.ms-excel.worksheet",
    }
    return files.zip_of(
        {
            "[Content_Types].xml": _types(types),
            "_rels/.rels": _links(("officeDocument", "xl/workbook.bin")),
            "xl/workbook.bin": book,
            "xl/_rels/workbook.bin.rels": _links(("worksheet", "worksheets/sheet1.bin")),
            "xl/worksheets/sheet1.bin": sheet + _record(146) + _record(130),
        }
    )


def workbook() -> bytes:
    """A sheet with a day in the computer's short format, a percentage and a hidden column."""
    book = Workbook()
    sheet = book.active
    sheet.title = "Visits"
    sheet.append(["What", "When", "Attendance", "Remark"])
    sheet.append([SEEN, date(2024, 5, 4), 0.5, "Kept back"])
    sheet["B2"].number_format, sheet["C2"].number_format = "mm-dd-yy", "0%"
    sheet.column_dimensions["D"].hidden = True
    out = io.BytesIO()
    book.save(out)
    return out.getvalue()


def saved_as(data: bytes, ending: str, kind: str) -> bytes:
    """A test's own file, saved by LibreOffice in another format."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / f"file.{ending}").write_bytes(data)
        profile = f"-env:UserInstallation={folder.as_uri()}/profile"
        command = ["soffice", profile, "--headless", "--convert-to", kind, f"file.{ending}"]
        subprocess.run(command, cwd=folder, check=True, capture_output=True, timeout=600)
        return (folder / f"file.{kind}").read_bytes()


def form() -> bytes:
    """A Word form of controls: a label, a typed name, a box with a tick and one without."""

    def field(value: str, caption: str = "") -> bytes:
        texts = [text.encode("utf-16-le") for text in (value, caption)]
        head = struct.pack("<QB3x2L8x", 1 << 6 | 1 << 8 | 3 << 22, 1, *map(len, texts))
        return head + b"".join(text + bytes(-len(text) % 4) for text in texts)

    controls = (
        ("978C9E23", struct.pack("<2L", 1 << 3, 1 << 31 | 4) + b"Name"),
        ("8BD21D10", field("Zoë Okafor")),
        ("8BD21D40", field("1", "Seen alone")),
        ("8BD21D40", field("0", "Consent given")),
    )
    space, body, parts = "http://schemas.microsoft.com/office/2006/activeX", "", {}
    for n, (kind, stored) in enumerate(controls, start=1):
        contents = struct.pack("<2BH", 0, 2, len(stored)) + stored
        parts[f"word/{n}.bin"] = files._compound({"contents": contents})
        parts[f"word/{n}.xml"] = f'<ax:ocx xmlns:ax="{space}" ax:classid="{{{kind}-0000}}"/>'
        parts[f"word/_rels/{n}.xml.rels"] = _links(("activeXControlBinary", f"{n}.bin"))
        body += f'<w:p><w:r><w:object><w:control r:id="rId{n}"/></w:object></w:r></w:p>'
    links = _links(*(("control", f"{n + 1}.xml") for n in range(len(controls))))
    main = f"<w:document {nsdecls('w', 'r')}><w:body>{body}</w:body></w:document>"
    return files.zip_of(
        {
            "[Content_Types].xml": _types({}),
            "_rels/.rels": _links(("officeDocument", "word/document.xml")),
            "word/document.xml": main,
            "word/_rels/document.xml.rels": links,
            **parts,
        }
    )


class _Error(ctypes.Structure):
    _fields_ = (("code", c_int), ("subcode", c_int), ("message", ctypes.c_char_p))


def heic(picture: Image.Image) -> bytes:
    """The picture as a telephone stores it, encoded by the system's libheif."""
    heif = ctypes.CDLL("libheif.so.1")

    def call(name: str, *arguments) -> None:
        function = getattr(heif, f"heif_{name}")
        function.restype = _Error
        error = function(*arguments)
        assert not error.code, error.message

    heif.heif_context_alloc.restype = heif.heif_image_get_plane.restype = c_void_p
    call("init", None)
    context, encoder, image = c_void_p(heif.heif_context_alloc()), c_void_p(), c_void_p()
    call("context_get_encoder_for_format", context, 1, byref(encoder))
    call("image_create", *picture.size, 1, 10, byref(image))
    call("image_add_plane", image, 10, *picture.size, 8)
    stride = c_int()
    plane = heif.heif_image_get_plane(image, 10, byref(stride))
    rows = picture.convert("RGB").tobytes("raw", "RGB", stride.value)
    ctypes.memmove(plane, rows, len(rows))
    call("context_encode_image", context, image, encoder, None, None)
    with tempfile.NamedTemporaryFile() as file:
        call("context_write_to_file", context, file.name.encode())
        return Path(file.name).read_bytes()


@cache
def sample(kind: str) -> bytes:
    """A file of a kind that needs LibreOffice or libheif; it says ``SEEN`` and hides "Kept back"."""
    if kind == "heic":
        return heic(files.picture(["Amelia"], width=320, height=200))
    if kind == "xlsb":
        return xlsb(("What", "State"), (SEEN, "Done"))
    if kind in {"xls", "ods"}:
        return saved_as(workbook(), "xlsx", kind)
    if kind in {"ppt", "odp"}:
        return saved_as(presentation(), "pptx", kind)
    letter = Document()
    letter.add_paragraph(SEEN)
    letter.add_paragraph().add_run("Kept back").font.hidden = True
    gone = f'<w:del {nsdecls("w")} w:id="1" w:author="A" w:date="2024-05-04T10:00:00Z">'
    gone += "<w:r><w:delText>Taken back</w:delText></w:r></w:del>"
    letter.add_paragraph("End.")._p.append(parse_xml(gone))
    out = io.BytesIO()
    letter.save(out)
    return saved_as(out.getvalue(), "docx", kind)

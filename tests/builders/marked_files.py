"""Word files, sheets, slides and mail with highlights, fills, shapes and pictures."""

import io
from email.message import EmailMessage

from openpyxl import Workbook
from openpyxl.styles import PatternFill
from PIL import Image

from tests.builders import files

EMU = 12_700
_OX = "http://schemas.openxmlformats.org"
_REL = f"{_OX}/officeDocument/2006/relationships"
_A = f"xmlns:a='{_OX}/drawingml/2006/main' xmlns:r='{_REL}'"
_WPS = "http://schemas.microsoft.com/office/word/2010/wordprocessingShape"
W = f"xmlns:w='{_OX}/wordprocessingml/2006/main'"


def run(text: str, properties: str = "") -> str:
    """A run of Word."""
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t xml:space='preserve'>{text}</w:t></w:r>"


def line(text: str, properties: str = "", more: str = "") -> str:
    """A paragraph in which what is between asterisks has these properties."""
    runs = (run(one, properties * (at % 2)) for at, one in enumerate(text.split("*")))
    return f"<w:p>{more}{''.join(runs)}</w:p>"


def tabbed(text: str) -> str:
    """Return a Word paragraph with a real tab for each one in the text."""
    runs = "<w:r><w:tab/></w:r>".join(run(piece) for piece in text.split("\t"))
    return f"<w:p>{runs}</w:p>"


def table(rows: list[list[str]], properties: str = "") -> str:
    """A Word table; a cell is "text" or "text#fill"."""

    def cell(said: str) -> str:
        text, _, fill = said.partition("#")
        shading = f"<w:shd w:val='clear' w:fill='{fill or 'auto'}'/>"
        return f"<w:tc><w:tcPr>{shading}</w:tcPr>{text if '<' in text else line(text)}</w:tc>"

    body = "".join(f"<w:tr>{''.join(map(cell, row))}</w:tr>" for row in rows)
    return f"<w:tbl><w:tblPr>{properties}</w:tblPr>{body}</w:tbl>"


def outline(kind: str, fill: str = "", box: tuple[int, ...] = (0, 0, 120, 14)) -> str:
    """The properties of a shape; ``box`` is left, top, width and height in points."""
    x, y, cx, cy = (EMU * one for one in box)
    paint = f"<a:solidFill><a:srgbClr val='{fill}'/></a:solidFill>" if fill else "<a:noFill/>"
    place = f"<a:xfrm><a:off x='{x}' y='{y}'/><a:ext cx='{cx}' cy='{cy}'/></a:xfrm>"
    return f"{place}<a:prstGeom prst='{kind}'/>{paint}"


def floating(kind: str, fill: str = "", top: int = 0, height: int = 14) -> str:
    """A run with a shape in front of the text, so many points below the top of its paragraph."""
    return (
        "<w:r><w:drawing><wp:anchor behindDoc='0' relativeHeight='9' simplePos='0'>"
        "<wp:positionH relativeFrom='column'><wp:posOffset>0</wp:posOffset></wp:positionH>"
        f"<wp:positionV relativeFrom='paragraph'><wp:posOffset>{top * EMU}</wp:posOffset></wp:positionV>"
        f"<wp:extent cx='{120 * EMU}' cy='{height * EMU}'/><wp:wrapNone/><wp:docPr id='1' name='a'/>"
        f"<a:graphic><a:graphicData uri='{_WPS}'><s:wsp xmlns:s='{_WPS}'><s:spPr>"
        f"{outline(kind, fill, (0, 0, 120, height))}</s:spPr><s:bodyPr/></s:wsp></a:graphicData>"
        "</a:graphic></wp:anchor></w:drawing></w:r>"
    )


def halves(size: tuple[int, int] = (1100, 260), kind: str = "PNG") -> bytes:
    """A picture of few bytes, white on the left and red on the right."""
    image, out = Image.new("RGB", size, "white"), io.BytesIO()
    image.paste("red", (size[0] // 2, 0, *size))
    image.save(out, kind)
    return out.getvalue()


def docx_showing(picture: bytes, size=(432, 102), crop: str = "", around: str = "{}") -> bytes:
    """A Word file with a picture of this size in points between two sentences."""
    shown = (
        f"<w:r><w:drawing><wp:inline><wp:extent cx='{size[0] * EMU}' cy='{size[1] * EMU}'/><a:graphic>"
        f"<a:graphicData><a:pic><a:blipFill><a:blip r:embed='rId1'/><a:srcRect {crop}/></a:blipFill>"
        "</a:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r>"
    )
    body = f"{line('Before.')}<w:p>{around.format(shown)}</w:p>{line('After.')}"
    return files.docx(body, {"media/image1.png": ("image", picture)})


def _links(**targets: str) -> str:
    said = (f"<Relationship Id='{k}' Type='{_REL}/{k}' Target='{v}'/>" for k, v in targets.items())
    return (
        f"<Relationships xmlns='{_OX}/package/2006/relationships'>{''.join(said)}</Relationships>"
    )


def sheet(rows: list[list[str]], shapes=(), change=None) -> bytes:
    """A workbook; a cell is "text" or "text#fill", a shape its row, column, kind and fill."""
    book, out = Workbook(), io.BytesIO()
    for down, row in enumerate(rows, 1):
        for across, said in enumerate(row, 1):
            text, _, fill = said.partition("#")
            cell = book.active.cell(down, across, text or None)
            if fill:
                cell.fill = PatternFill("solid", fgColor=fill)
    if change:
        change(book.active)
    book.save(out)
    if not shapes:
        return out.getvalue()
    anchors = "".join(
        f"<twoCellAnchor><from><col>{column}</col><row>{row}</row></from><to><col>{column + 1}</col>"
        f"<row>{row + 1}</row></to><sp><spPr>{outline(kind, fill)}</spPr></sp></twoCellAnchor>"
        for row, column, kind, fill in shapes
    )
    drawing = f"<wsDr xmlns='{_OX}/drawingml/2006/spreadsheetDrawing' {_A}>{anchors}</wsDr>"
    data = files.with_member(out.getvalue(), "xl/drawings/d.xml", drawing.encode())
    links = _links(drawing="../drawings/d.xml").encode()
    return files.with_member(data, "xl/worksheets/_rels/sheet1.xml.rels", links)


def slide(*shapes: tuple[str, str, str], frames: str = "") -> bytes:
    """One slide; a shape is its ``outline``, its text, and the properties of that text."""
    names = f"xmlns='{_OX}/presentationml/2006/main' {_A}"
    tree = "".join(
        f"<sp><spPr>{drawn}</spPr><txBody><a:p><a:r><a:rPr>{look}</a:rPr><a:t>{text}</a:t></a:r></a:p></txBody></sp>"
        for drawn, text, look in shapes
    )
    return files.zip_of(
        {
            "[Content_Types].xml": "<Types/>",
            "_rels/.rels": _links(officeDocument="ppt/presentation.xml"),
            "ppt/presentation.xml": f"<presentation {names}><sldId r:id='slide'/></presentation>",
            "ppt/_rels/presentation.xml.rels": _links(slide="slides/slide1.xml"),
            "ppt/slides/slide1.xml": f"<sld {names}><cSld><spTree>{tree}{frames}</spTree></cSld></sld>",
        }
    )


def mail(plain: str, html: str = "", date: str = "", **pictures: bytes) -> bytes:
    """A message in two versions, with pictures by their content id."""
    message = EmailMessage()
    message["From"], message["To"] = "a@b.example", "c@d.example"
    if date:
        message["Date"] = date
    message.set_content(plain)
    if html:
        message.add_alternative(html, subtype="html")
    for name, data in pictures.items():
        message.get_payload()[1].add_related(data, "image", "png", cid=f"<{name}>")
    return message.as_bytes()

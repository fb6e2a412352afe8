"""A review's report as Word saves one. The text is model-written, and everybody in it is made up.

It has a cover page with a logo, a contents field, numbered headings and paragraphs, lists, a header
and a footer, footnotes, a comment, tables, and a genogram both as a picture and as drawn shapes.
"""

import io
import random
import zipfile
from dataclasses import dataclass
from xml.sax.saxutils import escape, quoteattr

from PIL import Image, ImageDraw, ImageFont

TITLE = "Local child safeguarding practice review"
PARTNERSHIP = "Safeguarding Children Partnership"
AUTHOR = "Independent reviewer"
RUNNING_HEAD = "Official: draft for the partners"
COMMENT = "Ask the school whether this is right."
CHAPTERS = (
    "Introduction", "The family", "What happened", "The voice of the child", "Working together",
    "Assessing neglect", "Supervision and challenge", "What has changed", "Recommendations",
)  # fmt: skip
FOOTNOTES = (
    "Working Together to Safeguard Children, chapter 5, sets out the purpose of a review.",
    "A genogram is a diagram of a family and of the relationships in it.",
    "Section 47 of the Children Act 1989 places a duty on the council to make enquiries.",
)
_SECTIONS = ("What we found", "Why it happened", "What we learned")
_OPENINGS = (
    "The records show that", "Practitioners told the review that", "It is clear that",
    "The review heard that", "Managers accepted that", "Looking back, it seems that",
)  # fmt: skip
_FINDINGS = (
    "{first} was often hungry and tired in the mornings",
    "{first}'s own words were seldom written down",
    "{mother} asked for help more than once",
    "each service held one part of the picture and nobody held all of it",
    "missed appointments were noted but not followed up",
    "the plan was closed before anything had changed at home",
    "the school knew {first} well and kept careful notes",
    "workers changed often, so the family told its story many times",
    "supervision dealt with tasks and left little time to think",
)
_RESULTS = (
    "This meant that the risk was judged to be lower than it was.",
    "A meeting of all the agencies would have brought these concerns together.",
    "That was good practice, and it made a difference for a time.",
    "The guidance in force was clear, but few of those involved had read it.",
    "Other reviews have found the same, which suggests that the cause lies in the system.",
    "Nobody asked what an ordinary day was like for the child.",
)
_EMU = 12_700
_OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006"
_DRAWING = "http://schemas.openxmlformats.org/drawingml/2006"
_WORD_2010 = "http://schemas.microsoft.com/office/word/2010"
_NAMES = (
    'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" '
    'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006" '
    f'xmlns:r="{_OFFICE}/relationships" xmlns:wp="{_DRAWING}/wordprocessingDrawing" '
    f'xmlns:a="{_DRAWING}/main" xmlns:pic="{_DRAWING}/picture" '
    f'xmlns:wps="{_WORD_2010}/wordprocessingShape" xmlns:wpg="{_WORD_2010}/wordprocessingGroup"'
)
_NEW_PAGE = '<w:p><w:r><w:br w:type="page"/></w:r></w:p>'
_CENTRED = '<w:jc w:val="center"/>'
_PARTS = ("styles", "numbering", "footnotes", "comments", "header", "footer")


@dataclass(frozen=True, slots=True)
class Family:
    """The names that the report uses, which a test's register should hold."""

    child: str = "Tilly Doyle"
    mother: str = "Carys Doyle"
    father: str = "Marek Novak"


def build_report(
    family: Family | None = None, *, seed: int = 1, paragraphs: int = 9, pictures: bool = True
) -> bytes:
    """The Word file: about 30 pages with 9 ``paragraphs`` to a section, and 8 with one.

    Without ``pictures`` it has neither the logo nor the genogram's picture, which need OCR.
    """
    family = family or Family()
    body = _Body(family, random.Random(seed), pictures=pictures)
    chapters = "".join(body.write_chapter(at, paragraphs) for at in range(len(CHAPTERS)))
    chapters += body.write_appendix()
    section = (
        '<w:sectPr><w:headerReference w:type="default" r:id="header"/>'
        '<w:footerReference w:type="default" r:id="footer"/><w:pgSz w:w="11906" w:h="16838"/>'
        '<w:pgMar w:top="1440" w:right="1440" w:bottom="1440" w:left="1440" w:header="708" '
        'w:footer="708" w:gutter="0"/><w:titlePg/></w:sectPr>'
    )
    whole = body.write_cover() + body.write_contents() + chapters + section
    page = _run("Page ") + _field("PAGE", "2")
    parts = {
        "document": _root("document", f"<w:body>{whole}</w:body>"),
        "styles": _root("styles", _write_styles()),
        "numbering": _root("numbering", _write_numbering()),
        "footnotes": _root("footnotes", _write_footnotes(body.notes)),
        "comments": _root(
            "comments", f'<w:comment w:id="0" w:author="Editor">{_p(_run(COMMENT))}</w:comment>'
        ),
        "header": _root("hdr", _p(_run(RUNNING_HEAD), "Header")),
        "footer": _root("ftr", _p(page, "Footer", _CENTRED)),
    }
    media = {"logo": draw_logo(), "genogram": draw_genogram(family)} if pictures else {}
    return _pack(parts, media)


def draw_logo() -> bytes:
    """Three overlapping rings as a PNG, with no words."""
    logo = Image.new("RGB", (600, 300), "white")
    for at, colour in enumerate(("#12355b", "#00857c", "#e08a1e")):
        ImageDraw.Draw(logo).ellipse((30 + 150 * at, 30, 270 + 150 * at, 270), None, colour, 28)
    return _save(logo)


def draw_genogram(family: Family) -> bytes:
    """Two parents and their child as a PNG, each with a name."""
    picture = Image.new("RGB", (1500, 800), "white")
    pen, font = ImageDraw.Draw(picture), ImageFont.load_default(44)
    pen.rectangle((250, 130, 410, 290), None, "black", 5)
    pen.ellipse((1090, 130, 1250, 290), None, "black", 5)
    pen.ellipse((670, 500, 830, 660), None, "black", 5)
    pen.line((330, 290, 330, 390, 1170, 390, 1170, 290), "black", 5)
    pen.line((750, 390, 750, 500), "black", 5)
    names = ((330, 70), family.father), ((1170, 70), family.mother), ((750, 720), family.child)
    for place, name in names:
        pen.text(place, name, "black", font, "mm")
    return _save(picture)


class _Body:
    """Writes the chapters, and notes their headings and footnotes."""

    def __init__(self, family: Family, chance: random.Random, *, pictures: bool) -> None:
        self._family, self._chance, self._pictures = family, chance, pictures
        self._names = {"first": family.child.split()[0], "mother": family.mother}
        self._headings: list[tuple[int, str, str]] = []
        self.notes: list[str] = []

    def write_cover(self) -> str:
        logo = _picture("logo", (200, 100), "The partnership's logo") if self._pictures else ""
        lines = (
            _p(logo, "", _CENTRED),
            _p(_run(PARTNERSHIP), "Subtitle"),
            *[_p("")] * 4,
            _p(_run(TITLE), "Title"),
            _p(_run(self._family.child), "Subtitle"),
            *[_p("")] * 4,
            _p(_run(f"Author: {AUTHOR}"), "", _CENTRED),
            _p(_run("Final report, November 2026"), "", _CENTRED),
        )
        return _gallery("Cover Pages", "".join(lines) + _NEW_PAGE)

    def write_contents(self) -> str:
        entries = []
        for at, (level, number, words) in enumerate(self._headings):
            tab = "<w:r><w:tab/></w:r>"
            line = (_run(number) + tab if number else "") + _run(words) + tab
            line += _field(f"PAGEREF _Toc{at} \\h", str(3 + at))
            start = "" if at else _open_field('TOC \\o "1-2" \\h \\z \\u')
            link = f'<w:hyperlink w:anchor="_Toc{at}" w:history="1">{line}</w:hyperlink>'
            entries.append(_p(start + link, f"TOC{level}"))
        heading = _p(_run("Contents"), "TOCHeading")
        listed = heading + "".join(entries) + _p(_sign("end"))
        return _gallery("Table of Contents", listed) + _NEW_PAGE

    def write_chapter(self, at: int, paragraphs: int) -> str:
        parts = [self._write_heading(1, CHAPTERS[at], str(at + 1))]
        special = {0: self._introduce, 1: self._show_family, 2: self._list_events}
        if at == len(CHAPTERS) - 1:
            return parts[0] + self._recommend()
        parts.append(special[at]() if at in special else "")
        for section in _SECTIONS:
            parts.append(self._write_heading(2, section))
            parts += [_p(_run(self._write_prose()), "Numbered") for _ in range(paragraphs)]
        return "".join(parts)

    def write_appendix(self) -> str:
        rows = [
            ("Term", "Meaning"),
            ("Early help", "Support for a family as soon as a problem appears."),
            ("Strategy discussion", "A meeting at which agencies decide whether to enquire."),
        ]
        unnumbered = '<w:pageBreakBefore/><w:numPr><w:numId w:val="0"/></w:numPr>'
        return self._write_heading(1, "Appendix: glossary", own=unnumbered) + _table(rows, 2600)

    def _write_heading(self, level: int, words: str, number: str = "", own: str = "") -> str:
        at = len(self._headings)
        self._headings.append((level, number, words))
        marked = f'<w:bookmarkStart w:id="{at}" w:name="_Toc{at}"/>{_run(words)}'
        return _p(f'{marked}<w:bookmarkEnd w:id="{at}"/>', f"Heading{level}", own)

    def _write_prose(self) -> str:
        pick = self._chance.choice
        findings = (pick(_FINDINGS).format(**self._names) for _ in range(pick((2, 2, 3))))
        return " ".join(f"{pick(_OPENINGS)} {one}. {pick(_RESULTS)}" for one in findings)

    def _refer(self, note: str) -> str:
        self.notes.append(note)
        reference = f'<w:footnoteReference w:id="{len(self.notes)}"/>'
        return f'<w:r><w:rPr><w:rStyle w:val="FootnoteReference"/></w:rPr>{reference}</w:r>'

    def _introduce(self) -> str:
        child, first = self._family.child, self._names["first"]
        opening = _run(f"This review is about {child}, who was seriously harmed. Its purpose is ")
        opening += _run("to learn", "<w:b/>") + _run(", and not to blame.")
        commented = '<w:commentRangeStart w:id="0"/>' + _run("The review asked three questions:")
        commented += '<w:commentRangeEnd w:id="0"/><w:r><w:commentReference w:id="0"/></w:r>'
        questions = (
            f"How well did agencies understand {first}'s daily life?",
            "How did they share what they knew?",
            "What stopped them from acting sooner?",
        )
        return "".join((
            _p(opening + self._refer(FOOTNOTES[0]), "Numbered"),
            _p(commented, "Numbered"),
            *(_p(_run(one), "ListParagraph", _number(1, 2)) for one in questions),
            _p(_run("It drew on ") + _run("three", "<w:i/>") + _run(" sources:"), "Numbered"),
            *(_p(_run(one), "ListParagraph", _number(2, 0)) for one in (
                "the records of each agency", "a meeting of practitioners", "talks with the family"
            )),
            _p(_run("“I wanted somebody to ask me, and to wait for the answer.”"), "Quote"),
        ))  # fmt: skip

    def _show_family(self) -> str:
        family = self._family
        said = f"{family.child} lived with {family.mother}. The genogram shows the family."
        alt = f"Genogram: {family.child} is the child of {family.father} and {family.mother}."
        picture = _p(_picture("genogram", (400, 213), alt), "", _CENTRED)
        return "".join((
            _p(_run(said) + self._refer(FOOTNOTES[1]), "Numbered"),
            picture + _caption("Figure", 1, "The family") if self._pictures else "",
            _p(_run("The household was the same throughout the review."), "Numbered"),
            _p(_draw_shapes(family), "", _CENTRED),
            _caption("Figure", 1 + self._pictures, "The household"),
        ))  # fmt: skip

    def _list_events(self) -> str:
        first = self._names["first"]
        rows = [
            ("When", "Agency", "What happened"),
            ("3 March 2025", "School", f"{first} came to school hungry for the third time."),
            ("17 June 2025", "Health", f"{self._family.mother} missed a second appointment."),
            ("9 October 2025", "Police", "Officers were called to the home by a neighbour."),
            ("12 January 2026", "Council", "A strategy discussion decided on enquiries."),
        ]
        said = _run("The table lists the main events, up to the enquiries.")
        note = self._refer(FOOTNOTES[2])
        own = self._refer(f"{self._family.mother} remembers some of these events differently.")
        return "".join((
            _p(said + note + _run(" It is drawn from the records.") + own, "Numbered"),
            _caption("Table", 1, "The main events"),
            _table(rows, 2000, 1500),
        ))  # fmt: skip

    def _recommend(self) -> str:
        advice = (
            "The partnership should agree one way of assessing neglect, and train all staff in it.",
            "Every plan should record what the child said, in the child's own words.",
            "Health services should follow up each missed appointment of a child with a plan.",
        )
        boxes = (
            _p(_run(f"Recommendation {at}: ", "<w:b/>") + _run(one), "Recommendation")
            for at, one in enumerate(advice, 1)
        )
        return _p(_run("The review makes three recommendations."), "Numbered") + "".join(boxes)


def _run(text: str, look: str = "") -> str:
    own = f"<w:rPr>{look}</w:rPr>" if look else ""
    return f'<w:r>{own}<w:t xml:space="preserve">{escape(text)}</w:t></w:r>'


def _p(runs: str, style: str = "", own: str = "") -> str:
    named = f'<w:pStyle w:val="{style}"/>' if style else ""
    return f"<w:p><w:pPr>{named}{own}</w:pPr>{runs}</w:p>"


def _number(series: int, level: int) -> str:
    return f'<w:numPr><w:ilvl w:val="{level}"/><w:numId w:val="{series}"/></w:numPr>'


def _sign(kind: str) -> str:
    return f'<w:r><w:fldChar w:fldCharType="{kind}"/></w:r>'


def _open_field(code: str) -> str:
    asked = f'<w:r><w:instrText xml:space="preserve"> {code} </w:instrText></w:r>'
    return _sign("begin") + asked + _sign("separate")


def _field(code: str, shown: str) -> str:
    return _open_field(code) + _run(shown) + _sign("end")


def _gallery(name: str, content: str) -> str:
    kind = f'<w:docPartObj><w:docPartGallery w:val="{name}"/><w:docPartUnique/></w:docPartObj>'
    return f"<w:sdt><w:sdtPr>{kind}</w:sdtPr><w:sdtContent>{content}</w:sdtContent></w:sdt>"


def _caption(kind: str, number: int, words: str) -> str:
    counted = _field(f"SEQ {kind} \\* ARABIC", str(number))
    return _p(_run(f"{kind} ") + counted + _run(f": {words}"), "Caption")


def _table(rows: list[tuple[str, ...]], *first_widths: int) -> str:
    widths = (*first_widths, 9026 - sum(first_widths))
    lines = []
    for at, row in enumerate(rows):
        fill = "" if at else '<w:shd w:val="clear" w:color="auto" w:fill="D9E2F3"/>'
        cells = (
            f'<w:tc><w:tcPr><w:tcW w:w="{width}" w:type="dxa"/>{fill}</w:tcPr>'
            f"{_p(_run(words, '' if at else '<w:b/>'))}</w:tc>"
            for width, words in zip(widths, row, strict=True)
        )
        lines.append(
            f"<w:tr>{'' if at else '<w:trPr><w:tblHeader/></w:trPr>'}{''.join(cells)}</w:tr>"
        )
    grid = "".join(f'<w:gridCol w:w="{width}"/>' for width in widths)
    return (
        '<w:tbl><w:tblPr><w:tblStyle w:val="TableGrid"/><w:tblW w:w="0" w:type="auto"/></w:tblPr>'
        f"<w:tblGrid>{grid}</w:tblGrid>{''.join(lines)}</w:tbl>{_p('')}"
    )


def _place(x: int, y: int, wide: int, high: int, inner: str = "") -> str:
    size = f'<a:ext cx="{wide * _EMU}" cy="{high * _EMU}"/>'
    return f'<a:xfrm><a:off x="{x * _EMU}" y="{y * _EMU}"/>{size}{inner}</a:xfrm>'


def _inline(size: tuple[int, int], alt: str, kind: str, content: str) -> str:
    return (
        f'<w:drawing><wp:inline><wp:extent cx="{size[0] * _EMU}" cy="{size[1] * _EMU}"/>'
        f'<wp:docPr id="{size[0]}" name="Figure" descr={quoteattr(alt)}/><a:graphic>'
        f'<a:graphicData uri="{kind}">{content}</a:graphicData></a:graphic></wp:inline></w:drawing>'
    )


def _picture(name: str, size: tuple[int, int], alt: str) -> str:
    picture = (
        f'<pic:pic><pic:nvPicPr><pic:cNvPr id="0" name="{name}.png"/><pic:cNvPicPr/></pic:nvPicPr>'
        f'<pic:blipFill><a:blip r:embed="{name}"/><a:stretch><a:fillRect/></a:stretch>'
        f'</pic:blipFill><pic:spPr>{_place(0, 0, *size)}<a:prstGeom prst="rect"/></pic:spPr>'
        "</pic:pic>"
    )
    return f"<w:r>{_inline(size, alt, f'{_DRAWING}/picture', picture)}</w:r>"


def _draw_shapes(family: Family) -> str:
    def shape(geometry: str, box: tuple[int, int, int, int], words: str = "") -> str:
        said = _p(_run(words), "", f'<w:spacing w:after="0"/>{_CENTRED}')
        text = f"<wps:txbx><w:txbxContent>{said}</w:txbxContent></wps:txbx>" if words else ""
        return (
            f"<wps:wsp><wps:cNvSpPr/><wps:spPr>{_place(*box)}"
            f'<a:prstGeom prst="{geometry}"><a:avLst/></a:prstGeom><a:noFill/><a:ln w="12700">'
            f'<a:solidFill><a:srgbClr val="000000"/></a:solidFill></a:ln></wps:spPr>{text}'
            '<wps:bodyPr anchor="ctr"/></wps:wsp>'
        )

    shapes = (
        shape("rect", (0, 0, 120, 50), family.father),
        shape("ellipse", (240, 0, 120, 50), family.mother),
        shape("line", (120, 25, 120, 0)),
        shape("line", (180, 25, 0, 75)),
        shape("ellipse", (120, 100, 120, 50), family.child),
    )
    inner = f'<a:chOff x="0" y="0"/><a:chExt cx="{360 * _EMU}" cy="{150 * _EMU}"/>'
    frame = f"<wpg:cNvGrpSpPr/><wpg:grpSpPr>{_place(0, 0, 360, 150, inner)}</wpg:grpSpPr>"
    group = f"<wpg:wgp>{frame}{''.join(shapes)}</wpg:wgp>"
    alt = f"The household: {family.child} and both parents."
    drawn = _inline((360, 150), alt, f"{_WORD_2010}/wordprocessingGroup", group)
    return (
        f'<w:r><mc:AlternateContent><mc:Choice Requires="wpg">{drawn}</mc:Choice>'
        "<mc:Fallback><w:pict/></mc:Fallback></mc:AlternateContent></w:r>"
    )


def _write_styles() -> str:
    def style(key: str, name: str, paragraph: str = "", run: str = "") -> str:
        return (
            f'<w:style w:type="paragraph" w:styleId="{key}"><w:name w:val="{name}"/>'
            f'<w:basedOn w:val="Normal"/><w:pPr>{paragraph}</w:pPr><w:rPr>{run}</w:rPr></w:style>'
        )

    def lines(*sides: str) -> str:
        return "".join(f'<w:{one} w:val="single" w:sz="4" w:color="auto"/>' for one in sides)

    def blue(size: int) -> str:
        return f'<w:color w:val="2F5496"/><w:sz w:val="{size}"/>'

    around, above = ("top", "left", "bottom", "right"), '<w:spacing w:before="240"/>'
    tabs = '<w:tabs><w:tab w:val="left" w:pos="440"/>'
    tabs += '<w:tab w:val="right" w:leader="dot" w:pos="9016"/></w:tabs><w:spacing w:after="40"/>'
    shaded = f'<w:pBdr>{lines(*around)}</w:pBdr><w:shd w:val="clear" w:fill="F2F2F2"/>'
    return "".join((
        ('<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Arial" w:hAnsi="Arial"/>'
        '<w:sz w:val="22"/><w:lang w:val="en-GB"/></w:rPr></w:rPrDefault><w:pPrDefault><w:pPr>'
        '<w:spacing w:after="160" w:line="259" w:lineRule="auto"/></w:pPr></w:pPrDefault>'
        '</w:docDefaults><w:style w:type="paragraph" w:default="1" w:styleId="Normal">'
        '<w:name w:val="Normal"/></w:style>'),
        style("Title", "Title", _CENTRED, '<w:sz w:val="56"/>'),
        style("Subtitle", "Subtitle", _CENTRED, '<w:color w:val="5A5A5A"/><w:sz w:val="32"/>'),
        style("Heading1", "heading 1",
              f'<w:keepNext/>{_number(1, 0)}{above}<w:outlineLvl w:val="0"/>', blue(32)),
        style("Heading2", "heading 2", f'<w:keepNext/>{above}<w:outlineLvl w:val="1"/>', blue(26)),
        style("Numbered", "Numbered paragraph", _number(1, 1)),
        style("ListParagraph", "List Paragraph", '<w:ind w:left="720"/><w:contextualSpacing/>'),
        style("Quote", "Quote", '<w:ind w:left="864" w:right="864"/>', "<w:i/>"),
        style("Caption", "caption", "", f"<w:i/>{blue(18)}"),
        style("Recommendation", "Recommendation", shaded),
        style("TOCHeading", "TOC Heading", "", blue(32)),
        style("TOC1", "toc 1", tabs),
        style("TOC2", "toc 2", f'{tabs}<w:ind w:left="440"/>'),
        style("Header", "header"),
        style("Footer", "footer"),
        style("FootnoteText", "footnote text", '<w:spacing w:after="0"/>', '<w:sz w:val="18"/>'),
        ('<w:style w:type="character" w:styleId="FootnoteReference"><w:name w:val="footnote '
        'reference"/><w:rPr><w:vertAlign w:val="superscript"/></w:rPr></w:style>'
        '<w:style w:type="table" w:styleId="TableGrid"><w:name w:val="Table Grid"/><w:tblPr>'
        f"<w:tblBorders>{lines(*around, 'insideH', 'insideV')}</w:tblBorders></w:tblPr></w:style>"),
    ))  # fmt: skip


def _write_numbering() -> str:
    def level(at: int, form: str, text: str, left: int, hanging: int, style: str = "") -> str:
        named = f'<w:pStyle w:val="{style}"/>' if style else ""
        return (
            f'<w:lvl w:ilvl="{at}"><w:start w:val="1"/><w:numFmt w:val="{form}"/>{named}'
            f'<w:lvlText w:val="{text}"/><w:pPr><w:ind w:left="{left}" w:hanging="{hanging}"/>'
            "</w:pPr></w:lvl>"
        )

    outline = level(0, "decimal", "%1", 720, 720, "Heading1")
    outline += level(1, "decimal", "%1.%2", 720, 720, "Numbered")
    outline += level(2, "lowerLetter", "(%3)", 1200, 480)
    series = list(enumerate((outline, level(0, "bullet", "•", 1200, 480)), 1))
    return "".join((
        *(f'<w:abstractNum w:abstractNumId="{at}">{one}</w:abstractNum>' for at, one in series),
        *(f'<w:num w:numId="{at}"><w:abstractNumId w:val="{at}"/></w:num>' for at, _ in series),
    ))  # fmt: skip


def _write_footnotes(notes: list[str]) -> str:
    mark = '<w:r><w:rPr><w:rStyle w:val="FootnoteReference"/></w:rPr><w:footnoteRef/></w:r>'
    return "".join((
        *(f'<w:footnote w:type="{kind}" w:id="{at}"><w:p><w:r><w:{kind}/></w:r></w:p></w:footnote>'
          for at, kind in ((-1, "separator"), (0, "continuationSeparator"))),
        *(f'<w:footnote w:id="{at}">{_p(mark + _run(f" {note}"), "FootnoteText")}</w:footnote>'
          for at, note in enumerate(notes, 1)),
    ))  # fmt: skip


def _root(tag: str, content: str) -> str:
    head = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>'
    return f"{head}\n<w:{tag} {_NAMES}>{content}</w:{tag}>"


def _relate(links: list[tuple[str, str, str]]) -> str:
    listed = "".join(
        f'<Relationship Id="{key}" Type="{_OFFICE}/relationships/{kind}" Target="{target}"/>'
        for key, kind, target in links
    )
    names = "http://schemas.openxmlformats.org/package/2006/relationships"
    return f'<Relationships xmlns="{names}">{listed}</Relationships>'


def _pack(parts: dict[str, str], media: dict[str, bytes]) -> bytes:
    word = "application/vnd.openxmlformats-officedocument.wordprocessingml"
    types = "".join(
        f'<Override PartName="/word/{name}.xml" '
        f'ContentType="{word}.{name}{".main" * (name == "document")}+xml"/>'
        for name in parts
    )
    links = [(name, name, f"{name}.xml") for name in _PARTS]
    links += [(name, "image", f"media/{name}.png") for name in media]
    files: dict[str, str | bytes] = {
        "[Content_Types].xml": '<Types xmlns="http://schemas.openxmlformats.org/package/2006/'
        'content-types"><Default Extension="png" ContentType="image/png"/><Default Extension='
        f'"rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>{types}'
        "</Types>",
        "_rels/.rels": _relate([("main", "officeDocument", "word/document.xml")]),
        "word/_rels/document.xml.rels": _relate(links),
        **{f"word/{name}.xml": xml for name, xml in parts.items()},
        **{f"word/media/{name}.png": picture for name, picture in media.items()},
    }
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w") as package:
        for name, content in files.items():
            package.writestr(zipfile.ZipInfo(name), content, zipfile.ZIP_DEFLATED)
    return made.getvalue()


def _save(picture: Image.Image) -> bytes:
    made = io.BytesIO()
    picture.save(made, "PNG")
    return made.getvalue()

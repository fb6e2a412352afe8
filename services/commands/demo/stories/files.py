"""The documents of the story, made as real files the way agencies' systems make them.

Each hides something where careless tools leave it: a scan without text, tracked changes, comments
and headers in a letter, a hidden sheet, an attachment.

reportlab is imported where it is used: ``lockgate run`` loads this module without the extra.
"""

import io
from collections.abc import Mapping
from datetime import UTC, date, datetime
from email.message import EmailMessage
from typing import Any

from docx import Document
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Cm
from openpyxl import Workbook
from openpyxl.comments import Comment
from PIL import Image, ImageDraw, ImageFont

from services.commands.demo.stories import reports
from services.commands.demo.stories.cast import OTHER_CHILD

POLICE = [
    "WEST RIDING CONSTABULARY - VULNERABILITY REPORT",
    "Reference 13260001234      Officer in case PC 4471 Imran Shah",
    "",
    "At 21:40 on 18 November 2026 officers attended 14 Larch Grove, Huddersfield HD1 2TA",
    "following a call from Margaret Ashworth (01632 960178), the maternal grandmother.",
    "Present: Rebecca ASHWORTH (DOB 30/11/1993) and her children Tilly Doyle, aged 5, and",
    "Kofi Mensah, aged 11. Ms Ashworth, known as Becky, said that Tilly's father, Liam Doyle,",
    "of 9 Quarry Rise, Halifax, had left the address an hour before. His number is 07700 900155.",
    "",
    "Tilly was taken to hospital by ambulance with a head injury. Kofi was taken to stay with",
    "his father, Daniel MENSAH, at Flat 3, 27 Corporation Street, Dewsbury WF13 1QW.",
    "Mr Mensah (07700 900682) confirmed that Kofi was safe and well.",
    "",
    "Children's social care was told at 22:55. A strategy discussion under section 47 of the",
    "Children Act 1989 was held the next morning. Both children attend Thornley Bank Primary",
    "School. The health visitor had raised concerns about neglect in March 2026.",
]

CUSTODY = [
    "CUSTODY RECORD - TYPED NOTE (SCANNED)",
    "",
    "Liam Patrick Doyle, born 08/06/1990,",
    "of 9 Quarry Rise, Halifax HX1 5ZZ.",
    "States that Becky Ashworth told him",
    "Tilly had fallen on the stairs.",
    "Asks for a call to 07700 900417.",
]

CONTACTS = (
    ("Date", "Source", "Details of contact"),
    (
        "15/09/2026",
        "Telephone",
        "Liam Doyle asked for his own copy of Tilly's school reports. We agreed to post them.",
    ),
    (
        "06/10/2026",
        "Parents' evening",
        "Daniel Mensah asked about the breakfast club for Kofi. Mrs Okoro gave him the form.",
    ),
    (
        "14/10/2026",
        "Telephone",
        "Margaret Ashworth rang about the children being left alone. She asked not to be named.",
    ),
    (
        "03/11/2026",
        "School gate",
        "Liam Doyle collected Tilly, and asked how to claim free school meals.",
    ),
    (
        "19/11/2026",
        "Telephone",
        "Daniel Mensah told us that Kofi is staying with him. His number is 07700 900682.",
    ),
)


def _a4(out: io.BytesIO) -> Any:
    from reportlab.lib.pagesizes import A4
    from reportlab.pdfgen.canvas import Canvas

    return Canvas(out, pagesize=A4, invariant=True)


def police_report() -> bytes:
    """A born-digital PDF with a title and an author in its metadata."""
    out = io.BytesIO()
    canvas = _a4(out)
    canvas.setTitle("Ashworth and Doyle vulnerability report")
    canvas.setAuthor("PC 4471 Imran Shah")
    text = canvas.beginText(50, 780)
    text.setFont("Helvetica", 10.5)
    text.setLeading(16)
    for line in POLICE:
        text.textLine(line)
    canvas.drawText(text)
    canvas.showPage()
    canvas.save()
    return out.getvalue()


def custody_scan() -> bytes:
    """A page that is only pixels, as a scanner makes it."""
    from reportlab.lib.pagesizes import A4
    from reportlab.lib.utils import ImageReader

    page = Image.new("L", (1240, 1754), 255)
    draw = ImageDraw.Draw(page)
    font = ImageFont.load_default(size=38)
    for number, line in enumerate(CUSTODY):
        draw.text((120, 160 + number * 80), line, fill=20, font=font)
    out = io.BytesIO()
    canvas = _a4(out)
    canvas.drawImage(ImageReader(page), 0, 0, *A4)
    canvas.showPage()
    canvas.save()
    return out.getvalue()


def report(sections: Mapping[str, str] = reports.LOCAL) -> bytes:
    """A reviewer's report as a Word file, which still names the child and her mother."""
    document = Document()
    for heading, text in sections.items():
        document.add_heading(heading, level=1)
        document.add_paragraph(text)
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def hospital_letter() -> bytes:
    """A Word letter with a header, a comment, a tracked insertion and a tracked deletion."""
    document = Document()
    header = document.sections[0].header.paragraphs[0]
    header.text = "Re: Tilly Grace Doyle, NHS 999 000 0026, born 14/03/2021"
    document.add_heading("Paediatric safeguarding letter", level=1)
    document.add_paragraph("Dear Dr Nair, Milsbridge Lane Surgery")
    first = document.add_paragraph(
        "Thank you for seeing Tilly. She was admitted on 18 November 2026 with a skull fracture. "
        "Her mother, Rebecca Ashworth, attended with the maternal grandmother, Nana Maggie."
    )
    document.add_comment(
        runs=first.runs[0], text="Check with Becky about the stairs.", author="Joanne Pickering"
    )
    _tracked(first, "ins", " Liam Doyle visited the ward on 19 November.")
    _tracked(first, "del", " Danny Mensah telephoned twice.")
    document.add_paragraph("The injuries are not consistent with the account given.")
    table = document.add_table(rows=1, cols=2)
    table.rows[0].cells[0].text = "Contact"
    table.rows[0].cells[1].text = "Number"
    for name, number in (("Becky Ashworth", "07700 900417"), ("Liam Doyle", "07700 900155")):
        cells = table.add_row().cells
        cells[0].text, cells[1].text = name, number
    document.add_paragraph("Dr Priya Raman, consultant paediatrician, GMC 7654321")
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def _tracked(paragraph: object, kind: str, words: str) -> None:
    change = OxmlElement(f"w:{kind}")
    change.set(qn("w:id"), "901" if kind == "ins" else "902")
    change.set(qn("w:author"), "Joanne Pickering")
    change.set(qn("w:date"), "2026-11-20T10:00:00Z")
    run = OxmlElement("w:r")
    text = OxmlElement("w:t" if kind == "ins" else "w:delText")
    text.set(qn("xml:space"), "preserve")
    text.text = words
    run.append(text)
    change.append(run)
    paragraph._p.append(change)  # type: ignore[attr-defined]  # noqa: SLF001 - the library has no call


def school_chronology() -> bytes:
    """A workbook with the chronology on one sheet and contacts on a hidden one."""
    book = Workbook()
    sheet = book.active
    assert sheet is not None
    sheet.title = "Doyle T chronology"
    sheet.append(["Date", "Source", "Event"])
    sheet.append([date(2026, 9, 7), "Class teacher", "Tilly Doyle came to school without a coat."])
    sheet.append([date(2026, 10, 2), "DSL", "Kofi said that he looks after Tilly at night."])
    sheet.append([date(2026, 11, 12), "School nurse", "Bruise seen; mother gave an explanation."])
    sheet["C2"].comment = Comment("Rang Becky on 07700 900417", "DSL")
    contacts = book.create_sheet("Contacts")
    contacts.sheet_state = "hidden"
    contacts.append(["Pupil", "UPN", "Contact"])
    contacts.append(["DOYLE, Tilly", "R999999926001", "Liam Doyle 07700 900155"])
    contacts.append(["MENSAH, Kofi", "", "Daniel Mensah 07700 900682"])
    out = io.BytesIO()
    book.save(out)
    return out.getvalue()


def police_chronology() -> bytes:
    """A CSV file from a police system, newest first, with a date that the writer doubts."""
    rows = (
        "Event Ref,Start Date,Start Time,Source of Information,Details",
        "2,18.11.26,21:40,Incident log,Tilly Doyle taken to hospital by ambulance with head injury",
        "1,18.11.26,,Call record,Margaret Ashworth rang about shouting in the house",
        "1,? 3 may 2026,,Intelligence note,Officers called at the house and saw both children",
    )
    return "\r\n".join(rows).encode()


def hospital_chronology() -> bytes:
    """A Word form: who it is about, then the chronology, of which one date is a slip."""
    document = Document()
    document.add_heading("Chronology of significant events", level=1)
    for rows in (
        (("Child's name", "Tilly Doyle"), ("Date of birth", "14/03/2021")),
        (
            ("Date or Period of Event", "Significant Event", "Source", "Action taken"),
            ("March 2026", "The health visitor raised concerns about neglect.", "Clinic notes", ""),
            ("31/06/2026", "Tilly was not brought to a review.", "Clinic notes", "Letter sent"),
            ("18th Nov 2026 22:25", "Tilly taken to hospital by ambulance, head injury.", "", ""),
            ("19-23 November 2026", "Tilly stayed on the ward.", "Ward notes", "Scan arranged"),
        ),
    ):
        table = document.add_table(0, len(rows[0]), style="Table Grid")
        for row in rows:
            for cell, text in zip(table.add_row().cells, row, strict=True):
                cell.text = text
        document.add_paragraph()
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def school_contacts() -> bytes:
    """A Word table of the school's talks with the family: both fathers, and an informant."""
    document = Document()
    document.add_heading("Record of contact with families", level=1)
    table = document.add_table(0, len(CONTACTS[0]), style="Table Grid")
    for column, width in zip(table.columns, (2.6, 3.4, 9.2), strict=True):
        column.width = Cm(width)
    for row in CONTACTS:
        for cell, text in zip(table.add_row().cells, row, strict=True):
            cell.text = text
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def school_email() -> bytes:
    """An e-mail thread with a text attachment."""
    mail = EmailMessage()
    mail["From"] = "Designated Safeguarding Lead <dsl@thornleybank.example.org>"
    mail["To"] = "Becky Ashworth <becky.ashworth@example.org>"
    mail["Cc"] = "liam.doyle@example.org"
    mail["Subject"] = "Tilly's attendance"
    mail["Date"] = datetime(2026, 11, 16, 9, 30, tzinfo=UTC)
    mail["Message-ID"] = "<t.doyle.attendance@thornleybank.example.org>"
    mail.set_content(
        "Dear Ms Ashworth,\n\nTilly was absent on three days this term. Please ring school.\n\n"
        "Her older brother told us that he walks her home.\n\n"
        "> From: Becky Ashworth\n> Tilly was at her nan's. Liam Doyle will bring her on Monday.\n"
    )
    mail.add_attachment(
        b"Attendance for Tilly Doyle, born 14 March 2021: 88 per cent.\n",
        maintype="text",
        subtype="plain",
        filename="Tilly Doyle attendance.txt",
    )
    return mail.as_bytes()


def wrong_child() -> bytes:
    """A note about a child who has nothing to do with the case."""
    name, address = OTHER_CHILD
    return f"Health visitor note about {name}, {address}. Well child, no concerns.\n".encode()

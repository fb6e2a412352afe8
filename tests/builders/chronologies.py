"""Chronologies in four published shapes, with model-written rows, saved as agencies save them.

A document is a list of parts: a text, or a table as a list of rows.
"""

import csv
import io
import re

from docx import Document
from openpyxl import Workbook

from services.redaction.domain.reading.model import Block, BlockKind, Reading

REGISTER = {
    "case": "case-1",
    "incident": "2016-06-10",
    "entries": [
        {"label": "Child A", "kind": "person", "role": "child", "names": ["Amelia Okafor"],
         "dob": "2012-04-03"},
        {"label": "Mother", "kind": "person", "role": "parent", "names": ["Becky Okafor"]},
    ],
}  # fmt: skip

K1 = [
    "Chronology of contacts",
    "Please complete one row for each event.",
    [
        ["Event Ref", "Start Date", "Start Time", "End Date", "End Time", "Source of Information",
         "Contact with the child", "Comments"],
        ["", "01/01/0100", "", "", "", "# Author", "first the records were searched", ""],
        ["1", "? 30 may 2016", "", "", "", "Ward notes", "second stay on the ward", ""],
        ["2", "22.05/16", "", "", "", "Case notes", "third visit that day", "Door not opened"],
        ["1", "22-may-16", "", "", "", "Case notes", "fourth call to the house", ""],
        ["", "22/05/16", "?14:10", "", "", "", "fifth talk with Becky Okafor", ""],
        ["", "31/02/2016", "", "", "", "Diary", "sixth entry in the diary", ""],
        ["", "01.03.16", "09:00", "04/03/2016", "17:30", "^ Author", "seventh note on leave", ""],
    ],
    "Glossary",
    [["Abbreviation", "Meaning"], ["GP1", "General practitioner"]],
]  # fmt: skip
K2 = [
    "Social work chronology",
    [
        ["Serial number", "Date", "Event-detail", "Witness or document reference"],
        ["1", "5th March 2016 14:10", "first referral was received", "Referral form"],
        ["2", "March 2016", "second assessment was begun", ""],
        ["3", "6 March 2016", "third visit to Amelia Okafor", "C12"],
    ],
]
K3 = [
    "Chronology of significant events",
    [["Child's name", "Amelia Okafor"], ["Date of birth", "03/04/2012"]],
    [
        ["Date or Period of Event\nThis should be the day on which it happened, not of the record",
         "Significant Event\nGive a brief account, and say who was there at the time",
         "Source", "Impact (Either Positive or Negative)",
         "Action Taken to Mitigate Adverse Impact on Child"],
        ["Use dd/mm/yyyy", "Describe the event", "Say who told you", "", "List what was done"],
        ["3-5 June 2016", "first stay with a relative", "Relative", "Positive", "None"],
        ["January 2016 to March 2016", "second spell without contact", "File", "Negative", ""],
        ["03/04/2012", "third event is the birth", "Hospital record", "Positive", ""],
    ],
]  # fmt: skip
K4 = [
    "Referral form",
    [["Name", "DOB", "Relationship"], ["Becky Okafor", "01/02/1990", "Mother of the child"]],
    "Chronology of key dates",
    [
        ["Date (& time where appropriate)", "Event"],
        ["09/06/2016 23:15", "first call for an ambulance"],
        ["09/06/2016 at 9.05am", "second absence from nursery"],
        ["08/06/2016", "third remark by a neighbour"],
    ],
    "Agencies involved",
    [["Agency", "Contact person"], ["Police", "The duty officer"]],
]
RENAMED = [
    [
        ["Pryd", "Ble cofnodwyd", "Beth ddigwyddodd"],
        ["2/1/2016", "Diary", "first visit to the house"],
        ["1/1/2016", "Diary", "second visit to the school"],
    ]
]


def as_docx(parts) -> bytes:
    """A Word document."""
    document, out = Document(), io.BytesIO()
    for part in parts:
        if isinstance(part, str):
            document.add_paragraph(part)
            continue
        table = document.add_table(0, len(part[0]), style="Table Grid")
        for row in part:
            for cell, text in zip(table.add_row().cells, row, strict=True):
                cell.text = text
        document.add_paragraph()
    document.save(out)
    return out.getvalue()


def _lines(parts):
    for part in parts:
        yield from [[part]] if isinstance(part, str) else [*part, []]


def as_xlsx(parts) -> bytes:
    """All on one sheet, every cell a text."""
    book, out = Workbook(), io.BytesIO()
    for row in _lines(parts):
        book.active.append(row)
    for row in book.active.iter_rows():
        for cell in row:
            cell.data_type = "s" if cell.value else cell.data_type
    book.save(out)
    return out.getvalue()


def as_csv(parts) -> bytes:
    """The same as a sheet saves it, with every row as long as the longest."""
    rows, out = list(_lines(parts)), io.StringIO()
    width = max(map(len, rows))
    csv.writer(out).writerows([*row, *[""] * (width - len(row))] for row in rows)
    return out.getvalue().encode()


def as_pdf(parts) -> bytes:
    """Ruled tables on wide pages; headings are repeated on each."""
    from reportlab.lib.styles import getSampleStyleSheet
    from reportlab.platypus import Paragraph, SimpleDocTemplate, Spacer, Table

    out, style = io.BytesIO(), getSampleStyleSheet()["BodyText"]

    def text(words):
        return Paragraph(words.replace("&", "&amp;").replace("\n", "<br/>"), style)

    story = []
    for part in parts:
        if isinstance(part, str):
            story.append(text(part))
        else:
            ruled = [("GRID", (0, 0), (-1, -1), 0.5, "black"), ("VALIGN", (0, 0), (-1, -1), "TOP")]
            story.append(Table([list(map(text, row)) for row in part], repeatRows=1, style=ruled))
        story.append(Spacer(1, 24))
    SimpleDocTemplate(out, pagesize=(842, 595), invariant=True).build(story)
    return out.getvalue()


SAVED = {"docx": as_docx, "xlsx": as_xlsx, "csv": as_csv, "pdf": as_pdf}


def make_reading(lines, blacked_out=()):
    """A line without a bar ends a table; a row that begins with ``>`` is in an inner table."""
    text, blocks, table = "", [], 0
    for line in lines:
        start, cells = len(text), []
        for words in line.lstrip("#>").split("|"):
            cells.append((len(text), len(text) + len(words)))
            text += f"{words}\t"
        end, text = len(text) - 1, f"{text[:-1]}\n"
        if "|" in line:
            blocks.append(
                Block(BlockKind.ROW, start, end, 0, tuple(cells), table + (line[0] == ">"))
            )
        else:
            kind = BlockKind.HEADING if line[0] == "#" else BlockKind.PARAGRAPH
            blocks.append(Block(kind, start, end, line.count("#")))
            table += 2
    black = tuple(re.search(one, text).span() for one in blacked_out)
    return Reading("docx", text[:-1], tuple(blocks), blacked_out=black)

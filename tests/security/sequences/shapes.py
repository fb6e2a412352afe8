"""Records of many shapes, drawn from a seed. Each sentence has a word that stands nowhere else."""

import csv
import io
from dataclasses import dataclass, field
from email.message import EmailMessage
from random import Random

import docx
import openpyxl
import pypdf
from pypdf.annotations import Text
from reportlab.lib.styles import getSampleStyleSheet
from reportlab.platypus import Image, PageBreak, Paragraph, SimpleDocTemplate, Table

from tests.builders import files
from tests.security.sequences import papers
from tests.security.sequences.model import File, Passage

_OPENINGS = ("Owen Doyle moved the", "Tilly said that the", "I saw the", "Staff found the", "The")


@dataclass
class Writer:
    """Gives out marked words. ``under`` has, by the mark of a heading, the marks in its section."""

    random: Random
    name: str
    count: int = 0
    under: dict[str, set[str]] = field(default_factory=dict)
    headings: list[str] = field(default_factory=list)
    colours: list[str] = field(default_factory=lambda: list(papers.COLOURS))

    def _note(self, mark):
        for heading in self.headings:
            self.under[heading].add(mark)
        return mark

    def word(self):
        """A new marked word."""
        self.count += 1
        return papers.spell(self._note(f"{self.name}{self.count}"))

    def sentence(self):
        """A sentence, which may or may not draw a hint."""
        nouns = " ".join(self.random.sample(papers._NOUNS, 4))
        return f"{self.random.choice(_OPENINGS)} {self.word()} was by the {nouns}."

    def paragraph(self):
        """One to three sentences."""
        return " ".join(self.sentence() for _ in range(self.random.randint(1, 3)))

    def heading(self, *, is_inner=False):
        """A heading for all that is written until the next one."""
        if not is_inner:
            self.headings.clear()
        words = f"About the {self.word()}"
        self.headings.append(mark := f"{self.name}{self.count}")
        self.under[mark] = set()
        return words

    def picture(self):
        """A photograph in a colour of its own."""
        return papers.write_file(File("png", ((Passage(self._note(self.colours.pop())),),)))

    def chronology(self):
        """The rows of a table of events."""
        days = sorted(self.random.sample(range(1, 28), 5))
        events = [[f"{day:02}/03/2024", self.paragraph(), self.word()] for day in days]
        return [["Date", "Event", "Outcome"], *events]


def _save(document):
    document.save(out := io.BytesIO())
    return out.getvalue()


def _add_table(word, rows):
    table = word.add_table(0, len(rows[0]))
    for cells in rows:
        for cell, words in zip(table.add_row().cells, cells, strict=True):
            cell.text = words
    word.add_paragraph()


def _write_word(writer):
    word = docx.Document()
    word.sections[0].header.paragraphs[0].text = writer.sentence()
    word.sections[0].footer.paragraphs[0].text = writer.sentence()

    def add_list():
        word.add_paragraph(writer.sentence().replace(".", ":"))
        for _ in range(2):
            word.add_paragraph(writer.sentence(), "List Bullet")

    def add_note():
        _add_table(
            word, [["Date", "04/03/2024"], ["Type", writer.word()], ["Notes", writer.paragraph()]]
        )

    def add_picture():
        word.add_picture(io.BytesIO(writer.picture()))
        word.add_paragraph(f"Figure 1: the {writer.word()}")

    parts = [add_list, add_note, add_picture, add_picture, word.add_page_break]
    parts += [lambda: word.add_paragraph(writer.paragraph())] * 2
    writer.random.shuffle(parts)
    for add_part in parts:
        if writer.random.random() < 0.4:
            word.add_heading(writer.heading(), 1)
            word.add_paragraph(writer.sentence())
        add_part()
    return _save(word)


def _write_annotated(writer):
    body = "".join(
        f"<w:p><w:commentRangeStart w:id='{key}'/><w:r><w:t>{writer.paragraph()}</w:t></w:r>"
        f"<w:commentRangeEnd w:id='{key}'/><w:r><w:footnoteReference w:id='{key}'/></w:r>"
        f"<w:r><w:commentReference w:id='{key}'/></w:r></w:p>"
        for key in (2, 3, 4)
    )
    parts = {}
    for tag in ("footnote", "comment"):
        notes = (
            f"<w:{tag} w:id='{n}'>{files.paragraph(writer.sentence())}</w:{tag}>" for n in (2, 3, 4)
        )
        parts[f"{tag}s.xml"] = (
            f"{tag}s",
            f"<w:{tag}s {files._WORD_NAMESPACES}>{''.join(notes)}</w:{tag}s>",
        )
    return files.docx(body, parts)


def _write_pdf(writer, *, is_plain):
    styles, story = getSampleStyleSheet(), []
    for _ in range(2):
        story.append(Paragraph(writer.heading(), styles["Heading1"]))
        story += [Paragraph(writer.paragraph(), styles["BodyText"]) for _ in range(3)]
        if not is_plain:
            story.append(Image(io.BytesIO(writer.picture()), 110, 110))
            story.append(Paragraph(writer.paragraph(), styles["BodyText"]))
            rows = [[Paragraph(cell) for cell in row] for row in writer.chronology()]
            story.append(
                Table(rows, [70, 290, 80], style=[("GRID", (0, 0), (-1, -1), 0.5, "black")])
            )
        story.append(PageBreak())
    SimpleDocTemplate(out := io.BytesIO(), invariant=True).build(story)
    return out.getvalue()


def _write_csv(writer):
    csv.writer(out := io.StringIO()).writerows(writer.chronology())
    return out.getvalue().encode()


def _write_workbook(writer):
    book = openpyxl.Workbook()
    for sheet in (book.active, book.create_sheet()):
        sheet.title = writer.heading()
        for row in writer.chronology():
            sheet.append(row)
    return _save(book)


def _write_log(writer):
    entries = [f"10:{minute} {writer.paragraph()}" for minute in range(10, 16)]
    return "\n".join([*entries, "", writer.paragraph()]).encode()


def _write_email(writer):
    message = EmailMessage()
    message["Subject"] = f"About the {writer.word()}"
    message["From"], message["To"] = "office@school.example", "office@council.example"
    body = f"<p>{writer.paragraph()}</p><p><img src='cid:picture'></p><p>{writer.paragraph()}</p>"
    message.set_content(body, subtype="html")
    message.add_related(writer.picture(), "image", "png", cid="<picture>")
    attachments = {"csv": _write_csv(writer), "png": writer.picture()}
    for kind, content in attachments.items():
        message.add_attachment(
            content, "application", "octet-stream", filename=f"{writer.word()}.{kind}"
        )
    return message.as_bytes()


SHAPES = {
    "word": ("docx", _write_word),
    "annotated": ("docx", _write_annotated),
    "prose": ("pdf", lambda writer: _write_pdf(writer, is_plain=True)),
    "pages": ("pdf", lambda writer: _write_pdf(writer, is_plain=False)),
    "table": ("csv", _write_csv),
    "workbook": ("xlsx", _write_workbook),
    "log": ("txt", _write_log),
    "email": ("eml", _write_email),
}
"""By name, the type of file and what writes it."""


def add_sticky_note(pdf, words):
    """Return a PDF with a sticky note beside the first lines of its first page."""
    writer = pypdf.PdfWriter(clone_from=io.BytesIO(pdf))
    writer.add_annotation(0, Text(rect=(520, 700, 540, 720), text=words))
    writer.write(out := io.BytesIO())
    return out.getvalue()


def decide_for_professionals(case, name):
    """Leave every picture as it is, and confirm the columns of every chronology."""
    seen = case.ask_about(name, "officer", "GET")
    for item in seen["items"]:
        for page in item["unread_pages"]:
            case.change(name, "checked", item=item["id"], page=page)
    if spots := [spot["id"] for spot in seen["spots"]]:
        case.change(name, "spots", spots=spots, state="left")
    # Detectors take some invented words for names. Kept, they can be looked for in the copy.
    states = {mark["id"]: mark["state"] for mark in seen["proposals"]}
    for group in case.ask_about(name, "officer", "GET", "/workbench")["groups"]:
        for value in group["values"]:
            if papers.find_in_text(value["text"]) - {"child"}:
                marks = {mark: states[mark] for mark in value["marks"]}
                case.change(name, "decide", marks=marks, state="rejected")
    case.submit(name)
    for file in case.ask_about(name, "manager", "GET", "/chronology"):
        taken = [table for table in file["tables"] if table["taken"]]
        roles = {
            table["mapping"]: [column["role"] for column in table["columns"]] for table in taken
        }
        if roles:
            sent = {"item": file["item"], "tables": roles}
            case.ask_about(name, "manager", "PUT", "/chronology/columns", json=sent)
    case.settle()

"""A sheet's comment is found from its row, and a small picture with words is handed out."""

import io
import zipfile

import pytest
from openpyxl.comments import Comment

from services.redaction.domain.reading.model import BlockKind
from services.redaction.engine.register.importing import text_in
from tests.builders import files
from tests.builders import marked_files as made
from tests.builders.readings import rows, texts

pytestmark = pytest.mark.slow

VISITS = [["Date", "Visit", "Outcome"], ["1 May", "Home", "Seen"], [], ["8 May", "Home"]]


def comment_on(cells: list[list[str]], author: str = "Ann", **said: str) -> bytes:
    """A workbook with comments, by the names of their cells."""

    def add(sheet) -> None:
        for cell, text in said.items():
            sheet[cell].comment = Comment(text, author)

    return made.sheet(cells, change=add)


def test_a_row_points_to_its_comments_from_a_column_of_its_own(read):
    """No cell changes, so its value is still known by its heading."""
    data = comment_on(VISITS, C1="As recorded", B4="It did not take place", C4="Ask", A3="Gap")
    reading = read(data).reading
    assert rows(reading) == [*VISITS[:2], ["8 May", "Home", "", "See comments 3, 4"]]
    assert texts(reading, BlockKind.NOTE) == [
        "Comment 1, on the heading of column C: As recorded",
        "Comment 2, on an empty or hidden row: Gap",
        "Comment 3, on column B: It did not take place",
        "Comment 4, on column C: Ask",
    ]


def test_a_thread_is_read_once(read):
    """Excel stores it a second time, for older programs."""
    data = comment_on(VISITS, "tc={1}", C2="[Threaded comment] Your version allows: Really? Yes")
    space = "http://schemas.microsoft.com/office/spreadsheetml/2018/threadedcomments"
    said = "".join(f"<threadedComment ref='C2'><text>{one}</text></threadedComment>" for one in ("Really?", "Yes"))  # fmt: skip
    link = "<Relationship Id='t' Type='a/threadedComment' Target='../t.xml'/></Relationships>"
    name = "xl/worksheets/_rels/sheet1.xml.rels"
    with zipfile.ZipFile(io.BytesIO(data)) as book:
        members = {one: book.read(one) for one in book.namelist()}
    members[name] = members[name].replace(b"</Relationships>", link.encode())
    members["xl/t.xml"] = f"<ThreadedComments xmlns='{space}'>{said}</ThreadedComments>"
    reading = read(files.zip_of(members)).reading
    assert rows(reading)[1][-1] == "See comment 1"
    assert texts(reading, BlockKind.NOTE) == ["Comment 1, on column C: Really?\nReply: Yes"]
    assert reading.warnings == ("comments",)


def test_comments_in_a_register_are_no_part_of_it(sandbox):
    """The workbook gives the same rows as without them."""
    people = [["Label", "Name"], ["Child A", "Amy Rose"]]
    plain, commented = (
        text_in(data, lambda: sandbox) for data in (made.sheet(people), comment_on(people, B2="Sp"))
    )
    assert commented == plain


def draw_small(*lines: str) -> bytes:
    """A picture of few bytes, as a screenshot of a message or a logo is."""
    out = io.BytesIO()
    files.picture(lines, width=640, height=230).resize((320, 115)).save(out, "PNG")
    return out.getvalue()


HOLDERS = {
    "docx": lambda picture: made.docx_showing(picture, (170, 49)),
    "in a mail's text": lambda picture: made.mail("Sent.", "Sent.<img src='cid:a'>", a=picture),
    "forwarded": lambda picture: files.eml("Sent.", attachments={"image001.png": picture}),
    "msg": lambda picture: files.msg("Sent", "Sent.", {"a.png": picture}, ["a.png"]),
}


def test_the_logo_of_a_letterhead_gets_no_note(read):
    """The copy's remark says that a picture is left out."""
    with zipfile.ZipFile(io.BytesIO(made.docx_showing(draw_small("NHS"), (170, 49)))) as word:
        body = word.read("word/document.xml").decode().replace("w:document", "w:hdr")
        header = body.replace("<w:body>", "").replace("</w:body>", "")
        links = {"word/_rels/header1.xml.rels": word.read("word/_rels/document.xml.rels")}
    parts = {"header1.xml": ("header", header)}
    extra = {**links, "word/media/image1.png": draw_small("NHS")}
    reading = read(files.docx(files.paragraph("Dear Sir"), parts, extra)).reading
    assert ("Before." in reading.text, "picture" in reading.text) == (True, False)
    assert "images-left-out" in reading.warnings


@pytest.mark.parametrize("holder", HOLDERS)
def test_a_small_picture_is_handed_out_if_it_holds_words(read, holder):
    """A logo with a name is still left out."""
    message = draw_small("he has hurt", "her again")
    assert [data for _, data in read(HOLDERS[holder](message), ocr=True).attachments] == [message]
    assert not read(HOLDERS[holder](draw_small("NHS")), ocr=True).attachments

"""What the commands say of content that is held back or left out, and where they say it."""

import io
import json
import zipfile
from dataclasses import replace
from datetime import datetime
from random import Random

import pikepdf
import pypdfium2
import pytest
from click.testing import CliRunner

from services.cli import cli
from services.commands.demo.stories.cast import REGISTER
from services.redaction.domain.reading.model import EditionKind
from services.redaction.handlers.building import editions
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.readers.base.completeness import warnings_of
from services.redaction.readers.host.client import read_document
from shared.domain.copies.audience import Audience
from shared.ports.source import BytesSource
from shared.ports.vault import Actor
from tests.build_once import SANDBOX
from tests.builders import files, meetings
from tests.builders import mail_files as mail

pytestmark = pytest.mark.slow

FILM = b"\0\0\0\x18ftypqt"


@pytest.fixture
def command(tmp_path):
    """Runs a command with the register on a file of these bytes."""
    register = tmp_path / "register.json"
    register.write_text(json.dumps(REGISTER))

    def run(data, name, *more):
        (tmp_path / "given").write_bytes(data)
        asked = [name, "--register", str(register), *more, str(tmp_path / "given")]
        return CliRunner().invoke(cli, asked, catch_exceptions=False)

    return run


@pytest.fixture
def redact(command, tmp_path):
    """Answers how the command ended, the file's row, and the text of each output."""

    def run(data):
        out = tmp_path / "out"
        ended = command(data, "redact", "--audience", "PANEL", "--no-ocr", "--out", str(out))
        (row,) = json.loads((out / "report.json").read_text())
        return ended, row, [text_of((out / name).read_bytes()) for name in row["output"]]

    return run


def text_of(pdf):
    """The words of a PDF, with one space between them."""
    with pypdfium2.PdfDocument(pdf) as document:
        return " ".join(" ".join(p.get_textpage().get_text_range() for p in document).split())


def test_an_unreadable_part_holds_back_only_itself_and_is_named(redact):
    """By its number and ending: its name may be a child's."""
    held = {"a.txt": b"All well.", "Tilly.mov": FILM, "scan.Tilly": files.picture_file(["Tilly"])}
    ended, row, (message, note) = redact(files.eml("Tilly was seen.", attachments=held))
    assert (ended.exit_code, row["status"]) == (3, "released")
    assert [(one["part"], one["ending"], one["reason"]) for one in row["held_back"]] == [
        ("02", "mov", "file-recording"),
        ("03", "", "page-not-read"),
    ]
    assert "Part 02 (.mov) is held back: The file is a sound or video recording" in ended.stderr
    assert "[Child A] was seen." in message
    assert "could not be read or shared: file 2, file 3." in message
    assert "All well." in note
    assert "tilly" not in (ended.stderr + json.dumps(row) + message).lower()


def test_an_archive_with_nothing_readable_is_held_back(redact):
    """The reason is that of its first file."""
    ended, row, outputs = redact(files.zip_of({"a.mov": FILM}))
    assert (row["status"], row["reason"], outputs) == ("quarantined", "file-recording", [])
    assert "Part 01 (.mov)" in ended.stderr


def test_a_corrupt_file_in_an_archive_holds_back_only_itself(redact):
    """Nothing of it is read, though it unpacks: its checksum is wrong."""
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        archive.writestr("a.txt", "No bruise seen.")
        archive.writestr("b.txt", "All well.")
    ended, row, (note,) = redact(packed.getvalue().replace(b"No bruise", b"A  bruise"))
    assert (ended.exit_code, row["status"]) == (3, "released")
    assert [(one["part"], one["reason"]) for one in row["held_back"]] == [("01", "file-truncated")]
    assert "All well." in note


def test_the_service_tells_the_edition_which_parts_are_held_back(room):
    """A recipient learns it there as from the command."""
    room.read.inside[b"mail"] = [b"good", b"bad"]
    room.read.readings[b"bad"] = "file-damaged"
    room.accept("doc-1", b"mail")
    item, actor = room.items("doc-1")[0], Actor("redaction", "build-edition")
    reading = open_reading(item, room.vault, actor)
    panel = Audience.parse("PANEL")
    wanted = editions.wanted_for(item, reading, panel, room.units, room.vault, actor)
    assert wanted.held_back == ["2"]


def test_words_that_no_reader_reached_are_said_to_be_missing(redact):
    """In the edition, in the report and on the console."""
    drawn = b'<x xmlns:a="urn:a"><a:t>Bruising first noticed</a:t></x>'
    letter = files.docx(files.paragraph("The visit took place."))
    ended, row, (text,) = redact(files.with_member(letter, "word/drawings/drawing1.xml", drawn))
    assert [one["code"] for one in row["warnings"]] == ["text-left-out"]
    for told in (text, ended.stderr):
        assert "Some words of the original could not be read" in told


def test_a_body_that_was_not_read_is_said_to_be_missing(redact):
    """Headers alone never pass for the message."""
    ended, row, (text,) = redact(mail.outlook({}, {0x1009: b"damaged"}))
    assert [one["code"] for one in row["warnings"]] == ["body-not-read"]
    for told in (text, ended.stderr):
        assert "The text of the original message could not be read" in told


def warnings(data):
    """Of the reading of a file."""
    return read_document(SANDBOX, BytesSource(data), ocr=False).reading.warnings


def test_what_a_source_does_not_show_is_not_missed():
    """Moved text, codes of fields, scripts and comments; and words that are cut into runs."""

    def run(inside):
        return f"<w:r>{inside}</w:r>"

    begin, parts, end = (
        run(f'<w:fldChar w:fldCharType="{kind}"/>') for kind in ("begin", "separate", "end")
    )
    body = (
        f"<w:p>{run('<w:t>Safeg</w:t>')}{run('<w:t>uarding</w:t>')}"
        f"<w:moveFrom>{run('<w:t>moved words gone</w:t>')}</w:moveFrom>"
        f"{begin}{run('<w:t>merged value asked</w:t>')}{parts}{run('<w:t> she</w:t>')}{end}</w:p>"
    )
    assert "text-left-out" not in warnings(files.docx(body))
    page = b"<html><script>var one, two</script><!-- old words --><p title='a>some tip'>Vis<b>it"
    assert warnings(page) == ()
    assert "text-left-out" in warnings(b"<html><p>Dose</p><math><mi>weight times dose rate</mi>")


def test_comments_that_a_page_edition_does_not_draw_are_reported():
    """An edition that is typeset shows them."""
    out = io.BytesIO()
    with pikepdf.open(io.BytesIO(files.pdf_text([["The visit took place."]]))) as pdf:
        note = pikepdf.Dictionary(
            Subtype=pikepdf.Name.Text, Rect=[0, 0, 9, 9], Contents="Wrong day"
        )
        pdf.pages[0].Annots = pdf.make_indirect([note])
        pdf.save(out)
    reading = read_document(SANDBOX, BytesSource(out.getvalue()), ocr=False).reading
    assert "notes-left-out" not in warnings_of(replace(reading, edition=EditionKind.TEXT))
    assert "notes-left-out" in warnings_of(replace(reading, edition=EditionKind.PAGE))


def test_a_label_does_not_run_into_the_next_header(redact):
    """A name that ends in an initial does not go on with "Subject"."""
    head = b"From: a@example.org\nTo: Bellwood, Kieran J.\nSubject: Quick question\n\nPlease call."
    _, _, (text,) = redact(head)
    assert "Subject Quick question" in text
    assert "Kieran" not in text


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252", "utf-16"])
def test_detect_reads_the_encodings_that_redact_reads(command, encoding):
    """The offsets are the same in each."""
    ended = command("£40 for\r\nTilly Doyle’s coat".encode(encoding), "detect", "--json")
    assert [(one["start"], one["label"]) for one in json.loads(ended.stdout)["spans"]] == [
        (8, "Child A")
    ]


def test_a_text_that_cannot_be_decoded_is_refused_with_advice(command, redact):
    """Both commands say how to save it."""
    data = "François was seen.".encode("mac-roman")
    ended, row, copies = redact(data)
    assert (ended.exit_code, row["status"], copies) == (3, "quarantined", [])
    assert "UTF-8" in ended.stderr
    assert "UTF-8" in command(data, "detect").stderr


def test_utf8_with_a_damaged_letter_is_refused(command):
    """Read as Windows-1252, every name with an accent would be garbled."""
    ended = command("Siân Müller was seen in a caf".encode() + b"\xc3", "detect", "--json")
    assert (ended.exit_code, ended.stdout) == (2, "")
    assert "UTF-8" in ended.stderr


def test_detect_refuses_what_is_no_text_in_one_line(command):
    """It says which command reads other files."""
    ended = command(files.picture_file(["Tilly"]), "detect")
    assert (ended.exit_code, ended.stderr.count("\n")) == (2, 1)
    assert "lockgate redact" in ended.stderr


def test_serial_dates_and_a_meetings_times_pass_the_rules_for_dates(command, tmp_path):
    """Births are hidden under any heading, days are counted, and a name with a NUL in it goes."""
    child = {"label": "Child A", "kind": "person", "role": "child", "names": ["Tilly Brannigan"]}
    register = {"incident": "2025-09-20", "dates": {"REVIEWER": "day"}}
    register["entries"] = [child | {"dob": "2017-03-09"}]
    (tmp_path / "register.json").write_text(json.dumps(register))

    def copy_of(data, folder):
        command(data, "redact", "--audience", "REVIEWER", "--out", str(tmp_path / folder))
        return next((tmp_path / folder).glob("document-001.???")).read_bytes()

    table = b"Pupil,DOB,Seen on,Cost\nTilly Bran\0nigan,41950,45918,45000\nn/a,,42803,31000\n"
    _, first, second = copy_of(table, "table").decode().splitlines()
    assert first.startswith("[Child A],[date of birth")
    assert "Day 0 - 2" in first
    assert first.endswith(",45000")
    assert "[date of birth" in second

    fields = {meetings.START: datetime(2025, 9, 18, 13, 30), meetings.PLACE: "With Tilly"}  # noqa: DTZ001
    text = text_of(copy_of(meetings.msg(fields), "meeting"))
    assert "Day 0 - 2" in text
    assert "With [Child A]" in " ".join(text.split())


def test_the_word_fd_and_a_long_wrapped_row_stop_no_copy(redact):
    """A request to the verifier counts each word, and also calls its file descriptors "fd"."""
    row = Random(1).randbytes(400).hex()
    note = f"The fd column is empty, as is the next fd column.\n\n{row}".encode()
    _, report, (_, copy) = redact(files.eml("See the note.", attachments={"note.txt": note}))
    assert report["status"] == "released"
    assert "The fd column is empty" in copy
    assert row in "".join(filter(str.isalnum, copy))


PRINT_SETTINGS = (
    b"<<\r\n  /AutoRotatePages /All\r\n  /CalGrayProfile (Dot Gain 20%)\r\n"
    b"  /NeverEmbed [ true /Arial-Black ]\r\n  /Description <<\r\n"
    b"    /DEU <FEFF00560065007200770065006e00640065006e>\r\n"
    b"    /ENU (Use these settings for \\(business\\) documents.)\r\n  >>\r\n"
    b">> setdistillerparams\r\n<<\r\n  /PageSize [612.000 792.000]\r\n>> setpagedevice\r\n"
)


@pytest.mark.parametrize(
    ("name", "content", "is_record"),
    [
        ("Standard.joboptions", PRINT_SETTINGS, False),
        ("Standard.joboptions", b"The school rang twice.", True),
        ("Standard.joboptions", PRINT_SETTINGS + b"The school rang twice.", True),
        ("Standard.joboptions", b"<< The school rang twice. >> setdistillerparams", True),
        ("Standard.joboptions", b"<< /A 1 >> (The school rang twice.) setdistillerparams", True),
        ("exhibit.txt", PRINT_SETTINGS, True),
    ],
    ids=["settings", "named so", "words after", "words inside", "words between", "named otherwise"],
)
def test_a_printers_settings_in_a_pdf_are_no_record(redact, name, content, is_record):
    """They are known by their name and their content together, and never by one of them."""
    with pikepdf.open(io.BytesIO(files.pdf_text([["She was seen at home."]]))) as letter:
        letter.attachments[name] = content
        letter.save(out := io.BytesIO())
    ended, report, copies = redact(out.getvalue())
    assert (ended.exit_code, report["held_back"]) == (0, [])
    assert len(copies) == (2 if is_record else 1)

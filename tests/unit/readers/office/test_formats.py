"""Older office files, presentations and a telephone's pictures: accepted, read, or held with a reason."""

import io
import re
import zipfile

import pytest
from PIL import Image

from services.commands.doctor import machine
from services.commands.doctor.check import ATTENTION, OK
from services.intake.inspection.client import inspect
from services.redaction.readers.host.client import read_document, render_pages
from services.redaction.readers.images import heif
from services.redaction.readers.office.conversion import libreoffice
from shared.adapters.sandbox import scratch
from shared.domain.errors import Invalid
from shared.domain.file_types.filetypes import identify
from shared.ports.program import ProgramRefusal
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders import files, formats
from tests.builders.formats import SEEN, run, shape
from tests.servers import program

RTF = rb"{\rtf1 Seen today.}"


def read(data):
    """The reading of a file."""
    return read_document(SANDBOX, BytesSource(data), ocr=False).reading


def refusal(data):
    """Why a file is not read."""
    with pytest.raises(Invalid) as refused:
        read(data)
    return refused.value


def look(data, ending):
    """The type and the findings at upload."""
    found = inspect(SANDBOX, BytesSource(data), ending)
    return found.file_type, found.findings


def saved(picture, kind, **more):
    """A picture in a format."""
    out = io.BytesIO()
    picture.save(out, kind, **more)
    return out.getvalue()


@pytest.fixture
def sample():
    """Makes files by kind, where LibreOffice is."""
    program("soffice")
    return formats.sample


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["doc", "rtf", "odt"])
def test_a_letter_is_read_as_its_docx_would_be(sample, kind):
    """What is hidden stands apart, and what was deleted is gone."""
    assert look(sample(kind), kind) == (kind, ())
    reading = read(sample(kind))
    assert reading.text == f"{SEEN}\nEnd.\nHidden text\nKept back"
    assert {"converted", "tracked-changes"} <= set(reading.warnings)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["xls", "ods"])
def test_a_sheet_is_read_as_it_shows(sample, kind):
    """The day comes first, a percentage is one, and a hidden column stands apart."""
    assert look(sample(kind), kind) == (kind, ())
    reading = read(sample(kind))
    shown, hidden = reading.text.split("Hidden columns")
    assert f"{SEEN}\t04/05/2024\t50%" in shown
    assert "Kept back" in hidden
    assert "Kept back" not in shown
    assert reading.file_type == "xlsx"


@pytest.mark.slow
def test_a_binary_workbook_is_read(sample):
    """By its records."""
    assert look(sample("xlsb"), "xlsb") == ("xlsb", ())
    assert f"What\tState\n{SEEN}\tDone" in read(sample("xlsb")).text


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["ppt", "odp"])
def test_an_older_presentation_is_read(sample, kind):
    """With its notes and its hidden slide."""
    assert look(sample(kind), kind) == (kind, ())
    text = read(sample(kind)).text
    assert text.startswith(f"Slide 1\nLearning event\n{SEEN}\nAction\tState\nVisit\tDone")
    assert "Speaker notes 1\nSay this aloud\nHidden slide 2\nKept back" in text


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["doc", "rtf", "odt", "xls"])
def test_half_a_file_is_not_made_the_best_of(sample, kind):
    """It is refused at upload and at reading."""
    half = sample(kind)[: len(sample(kind)) * 2 // 3]
    assert not inspect(SANDBOX, BytesSource(half), kind).accepted
    assert refusal(half).code in {"file-truncated", "file-damaged", "file-type-unsupported"}


@pytest.mark.slow
def test_a_password_is_named(sample):
    """By the flag of a doc, and by the manifest of an odt."""
    doc = bytearray(sample("doc"))
    doc[doc.index(b"\xec\xa5") + 11] |= 1
    with zipfile.ZipFile(io.BytesIO(sample("odt"))) as package:
        members = {name: package.read(name) for name in package.namelist()}
    members["META-INF/manifest.xml"] += b"<manifest:encryption-data/>"
    for data, kind in ((bytes(doc), "doc"), (files.zip_of(members), "odt")):
        assert look(data, kind) == (kind, ("file-encrypted",))
        assert refusal(data).code == "file-encrypted"


@pytest.mark.slow
def test_a_link_to_another_file_is_not_followed(tmp_path):
    """The stored result of the field is read, and nothing of the file it names."""
    program("soffice")
    (tmp_path / "other.txt").write_text("Another case")
    field = rf'{{\field{{\*\fldinst INCLUDETEXT "{tmp_path}/other.txt"}}{{\fldrslt Stored}}}}'
    assert read(rf"{{\rtf1 {field}\par}}".encode()).text == "Stored"


def test_writer_and_calc_are_each_set_never_to_update_links():
    """They number the same choices differently: sw/inc/linkenum.hxx and sc/inc/global.hxx."""
    given = {path: int(value) for path, name, value in libreoffice._SETTINGS if name == "Link"}
    assert ("never", "ask", "always")[given["Office.Writer/Content/Update"]] == "never"
    assert ("always", "never", "ask")[given["Office.Calc/Content/Update"]] == "never"


@pytest.mark.slow
def test_what_an_odt_hides_stands_apart():
    """Sections, also within sections, paragraphs and fields; a condition may hide nothing."""
    program("soffice")
    hides = 'text:condition="ooow:1" text:is-hidden="true"'
    body = (
        '<text:section text:name="a" text:display="none"><text:section text:name="b">'
        "<text:p>One</text:p><text:p/></text:section><text:h>Two</text:h></text:section>"
        f'<text:section text:name="c" text:display="condition" {hides}>'
        "<text:p>Three</text:p></text:section>"
        '<text:section text:name="d" text:display="condition" text:condition="ooow:0">'
        "<text:p>Seen</text:p></text:section>"
        f"<text:p>Four<text:hidden-paragraph {hides}/></text:p>"
        f'<text:p>at<text:hidden-text {hides} text:string-value="Five"/> home'
        f'<text:hidden-text {hides} text:string-value="Six"/></text:p>'
    )
    with zipfile.ZipFile(io.BytesIO(formats.saved_as(RTF, "rtf", "odt"))) as package:
        parts = {name: package.read(name) for name in package.namelist()}
    parts["content.xml"] = re.sub(rb"<text:p .*</text:p>", body.encode(), parts["content.xml"])
    shown, hidden = read(files.zip_of(parts)).text.split("Hidden text")
    assert shown.split() == ["Seen", "at", "home"]
    assert hidden.split() == ["One", "Two", "Three", "Four", "Five", "Six"]


def test_a_form_keeps_its_answers():
    """Labels, typed text and ticks stand where their controls stood; no file is handed out."""
    result = read_document(SANDBOX, BytesSource(formats.form()), ocr=False)
    assert " ".join(result.reading.text.split()) == "Name Zoë Okafor ☒ Seen alone ☐ Consent given"
    assert result.attachments == ()


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["rtf", "doc", "odt"])
def test_a_letter_keeps_its_date(kind):
    """A field for today's date shows the day on which the file was saved."""
    program("soffice")
    data = rb'{\rtf1 Dated {\field{\*\fldinst {\b DATE \\@ "yyyy"}}{\fldrslt 1999}}.\par}'
    if kind == "doc":  # saving has brought the field up to date
        data, count = re.subn(
            rb"\x14\0(?:\d\0){4}",
            "\x141999".encode("utf-16-le"),
            formats.saved_as(data, "rtf", kind),
        )
        assert count == 1
    elif kind == "odt":
        with zipfile.ZipFile(io.BytesIO(formats.saved_as(data, "rtf", kind))) as package:
            parts = {name: package.read(name) for name in package.namelist()}
        parts["content.xml"], count = re.subn(
            rb"\d{4}(?=</text:date>)", b"1999", parts["content.xml"]
        )
        assert count == 1
        data = files.zip_of(parts)
    assert read(data).text == "Dated 1999."


@pytest.mark.slow
def test_a_conversion_without_content_is_held():
    """Damaged files come out so, and would be released blank."""
    program("soffice")
    assert refusal(rb"{\rtf1 }").code == "file-not-converted"


def test_a_control_that_cannot_be_read_is_said_to_be_left_out():
    """The rest of the document is read."""
    control = "<w:p><w:r><w:object><w:control/></w:object></w:r></w:p>"
    reading = read(files.docx(files.paragraph(SEEN) + control))
    assert reading.text == f"{SEEN}\n[form control, not read]"
    assert "text-left-out" in reading.warnings


def test_without_libreoffice_a_file_is_accepted_and_held(monkeypatch, tmp_path):
    """The sentence and the doctor say what to install."""
    monkeypatch.setenv("PATH", str(tmp_path))
    assert look(RTF, "rtf") == ("rtf", ())
    held = refusal(RTF)
    assert held.code == "libreoffice-unavailable"
    assert "install libreoffice-writer" in held.message
    told = machine.older_formats()
    assert (told.verdict, "libreoffice-writer" in told.do) == (ATTENTION, True)


@pytest.mark.slow
def test_libreoffice_runs_only_with_a_folder_in_memory(monkeypatch, tmp_path):
    """On a disk it is not started."""
    program("soffice")
    assert machine.older_formats().verdict == OK
    monkeypatch.setattr(scratch, "PLACE", tmp_path)
    assert refusal(RTF).code == "libreoffice-unconfined"
    assert not list(tmp_path.iterdir())


def test_slides_are_read_in_their_order():
    """Title first, then from the top; tables, notes and hidden slides are what they are."""
    assert look(formats.presentation(), "pptx") == ("pptx", ())
    reading = read(formats.presentation())
    assert reading.text == (
        f"Slide 1\nLearning event\n{SEEN}\nAction\tState\nVisit\tDone\n"
        "Speaker notes 1\nSay this aloud\nHidden slide 2\nKept back"
    )
    assert reading.warnings == ("hidden-slide",)


def test_a_slide_keeps_its_meaning():
    """Numbers, symbols, raised marks, words crossed out, and a shape that does not show."""
    item = '<a:pPr><a:buAutoNum type="alphaLcParenR"/></a:pPr>'
    micro = run("50 ") + run("m", inside='<a:latin typeface="Symbol"/>') + run("g")
    noted = run("LS6 2RT") + run("4", 'baseline="30000"')
    shapes = shape(item + micro, item + noted, run("not agreed", 'strike="sngStrike"'))
    text = read(formats.pptx(shapes + shape(run("Unseen"), top=1, hidden=True))).text
    assert text == (
        "Slide 1\na) 50 µg\nb) LS6 2RT 4\n[crossed out: not agreed]\nHidden text\nUnseen"
    )


def test_macros_are_left_behind():
    """A docm is accepted and read; under a name that denies them, macros still refuse an upload."""
    data = files.docx_with_macro()
    assert look(data, "docm") == ("docx", ("macros",))
    assert look(data, "docx") == ("docx", ("active-content",))
    result = read_document(SANDBOX, BytesSource(data), ocr=False)
    assert result.reading.text == "Please enable content."
    assert (result.reading.warnings, result.attachments) == (("macros",), ())


@pytest.mark.parametrize("kind", ["gif", "webp", "heic"])
def test_a_picture_is_a_page(kind):
    """Dark where the picture is dark; cut off, it is refused."""
    picture = Image.new("RGB", (320, 200), "white")
    picture.paste("black", (0, 0, 160, 200))
    if kind == "heic":
        program("soffice")  # libheif is installed beside it
    data = formats.heic(picture) if kind == "heic" else saved(picture, kind)
    assert look(data, kind) == (kind, ())
    reading = read(data)
    assert (reading.file_type, len(reading.pages)) == (kind, 1)
    assert "further-frames" not in reading.warnings
    (page,) = render_pages(SANDBOX, BytesSource(data), 20)
    grey = Image.frombytes(page.mode, (page.width_px, page.height_px), page.pixels).convert("L")
    assert grey.getpixel((5, 5)) < 30
    assert grey.getpixel((grey.width - 5, 5)) > 225
    assert refusal(data[: len(data) - 40]).code in {"file-truncated", "file-damaged"}


@pytest.mark.parametrize("kind", ["gif", "webp"])
def test_further_frames_are_said_to_be_left_behind(kind):
    """The first is the page."""
    first, second = (Image.new("RGB", (64, 64), colour) for colour in ("white", "black"))
    reading = read(saved(first, kind, save_all=True, append_images=[second]))
    assert len(reading.pages) == 1
    assert "further-frames" in reading.warnings


def test_without_libheif_the_reason_is_given(monkeypatch):
    """By the reader and by the doctor."""
    monkeypatch.setattr(heif, "LIBRARY", "libheif-not-installed.so")
    with pytest.raises(ProgramRefusal, match="heic-unavailable"):
        heif.decode(BytesSource(b""), 1)
    assert machine.heic().do == "install libheif1"


@pytest.mark.parametrize("start", ["BMI 17.2", "BZh", "MSCF", "ITSF", "RIFF", "GIF8"])
def test_text_may_begin_with_the_letters_of_a_format(start):
    """A real bitmap is still told."""
    data = f"{start} was noted at the visit.\n".encode()
    assert identify(len(data), BytesSource(data).read_at) == "txt"
    bitmap = saved(Image.new("RGB", (8, 8)), "BMP")
    assert identify(len(bitmap), BytesSource(bitmap).read_at) == "bmp"


@pytest.mark.parametrize("kind", ["jpeg", "png"])
def test_a_long_trailer_is_no_truncation(kind):
    """A motion photo has a film after its end; a thumbnail's end mark is not the picture's."""
    noise = Image.effect_noise((600, 600), 90)
    more = {"comment": b"\xff\xd8 thumbnail \xff\xd9"} if kind == "jpeg" else {}
    whole, film = saved(noise, kind, **more), b"film" * 30_000
    assert look(whole + film, kind) == (kind, ("trailing-data",))
    assert look(whole[:-100] + film, kind) == (kind, ("file-truncated",))

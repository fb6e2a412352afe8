"""The offline command: whole or not at all, one row a file, nothing of a refused one."""

import io
import json
import shutil
from dataclasses import replace
from pathlib import Path

import pypdfium2
import pytest
from PIL import Image, ImageDraw

from services.commands.demo.stories.cast import REGISTER
from services.redaction.commands import redact
from services.redaction.domain.register.entries import Register, load_register
from services.redaction.domain.spans import Span
from services.redaction.engine.copies import pipeline
from shared.domain.copies.audience import Audience
from shared.domain.errors import Invalid
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.builders.files import pdf_scanned, pdf_text, picture, picture_file, zip_of
from tests.builders.marked_files import docx_showing
from tests.builders.vector_scan import drawn, scan_pixels
from tests.platform_kit import START

pytestmark = pytest.mark.slow


@pytest.fixture
def run(tmp_path: Path) -> redact.Run:
    """A run for a reviewer into an empty folder."""
    return redact.Run(
        sandbox=SANDBOX,
        register=load_register(json.dumps(REGISTER)),
        audience=Audience.parse("REVIEWER"),
        out=tmp_path / "out",
        ocr=False,
        now=START,
    )


def given(tmp_path: Path, name: str, data: bytes) -> Path:
    """A file on disk."""
    path = tmp_path / name
    path.write_bytes(data)
    return path


def outputs(run: redact.Run) -> list[str]:
    """Everything in the output folder."""
    return sorted(path.name for path in run.out.iterdir())


def test_files_are_released_whole_or_not_at_all(tmp_path: Path, run: redact.Run):
    """A text and a container come out; what cannot be read or opened is named with its reason."""
    files = [
        given(tmp_path, "Tilly Doyle.txt", b"Tilly lives with Becky Ashworth in Huddersfield."),
        given(tmp_path, "bad.zip", zip_of({"b.pdf": b"%PDF-1.7 broken"})),
        tmp_path / "not-there.txt",
        given(tmp_path, "good.zip", zip_of({"a.txt": b"Tilly again.", "b.txt": b"Kofi too."})),
    ]
    told: list[str] = []
    rows = redact.redact(run, files, told.append)
    assert [row["status"] for row in rows] == [
        "released", "quarantined", "quarantined", "released",
    ]  # fmt: skip
    assert [bool(row["reason"]) for row in rows] == [False, True, True, False]
    assert rows[2]["reason"] == "file-unreadable"
    assert len(rows[3]["output"]) == 2
    assert len(told) == 4
    names = {name for row in rows for name in (*row["output"], *row["certificate"])}
    assert set(outputs(run)) == names | {"report.json", "certificates.pem"}
    assert json.loads((run.out / "report.json").read_text()) == rows
    for path in run.out.iterdir():
        if path.name != "report.json":  # which repeats the names it was given
            assert b"Tilly" not in path.read_bytes()
    assert not any("Tilly" in name for name in outputs(run))


@pytest.mark.skipif(shutil.which("tesseract") is None, reason="no OCR engine")
def test_a_page_scanned_upside_down_comes_out_upright_and_without_names(
    tmp_path: Path, run: redact.Run
):
    """Names are found on a page however it lay in the scanner, and covered where they stand."""
    lines = ["Tilly Doyle was seen at home after the weather had cleared."] * 6
    run = replace(run, ocr=True)
    scan = given(tmp_path, "scan.pdf", pdf_scanned(lines, askew=2))
    (row,) = redact.redact(run, [scan], lambda _line: None)
    assert row["status"] == "released"
    made = (run.out / row["output"][0]).read_bytes()
    assert scan_pixels(made, {"Tilly", "Doyle", "weather"}) == {"weather"}


def test_whoever_gives_a_photograph_that_nobody_read_is_told_what_to_do(
    tmp_path: Path, run: redact.Run
):
    """A code alone helps nobody who holds paper photographed at an angle."""
    picture(["Tilly Doyle"]).rotate(30).save(tmp_path / "photo.png")
    told: list[str] = []
    redact.redact(run, [tmp_path / "photo.png"], told.append)
    assert told[0].startswith("1 of 1: quarantined (page-not-read)")
    assert "ask for a scan" in told[0]


def test_an_edition_that_the_verifier_stops_leaves_nothing(tmp_path: Path, run: redact.Run):
    """A detector that misses everything releases nothing."""
    run = replace(run, find=lambda _text, _register: [])
    rows = redact.redact(run, [given(tmp_path, "a.txt", b"Tilly Doyle.")], lambda _line: None)
    assert (rows[0]["status"], rows[0]["reason"]) == ("quarantined", "verifier-found")
    assert outputs(run) == ["report.json"]


def test_whoever_is_stopped_by_the_verifier_is_told_where(tmp_path: Path, run: redact.Run):
    """The words and their paragraph are printed, and the report beside the copies has neither."""
    told: list[str] = []
    run = replace(run, find=lambda _text, _register: [])
    note = b"A visit was made.\n\nThe door was open.\n\nWe saw TILLY."
    redact.redact(run, [given(tmp_path, "a.zip", zip_of({"a.txt": note}))], told.append)
    assert "“TILLY” in paragraph 3 of part 01 (name of Child A)" in told[0]
    assert "picture" not in told[0]
    assert "tilly" not in (run.out / "report.json").read_text().lower()


def test_words_that_stop_a_pdf_are_given_with_their_page(tmp_path: Path, run: redact.Run):
    """Each place is said once, however many ways the verifier read it."""
    told: list[str] = []
    run = replace(run, find=lambda _text, _register: [])
    pages = [["The visit was made in the morning."], ["At the door of the house we saw Tilly."]]
    redact.redact(run, [given(tmp_path, "a.pdf", pdf_text(pages))], told.append)
    assert "The verifier stopped the copy: “Tilly” on page 2 (name of Child A). " in told[0]


def test_a_mother_gets_her_daughters_name_in_the_possessive(run: redact.Run):
    """It is not the grandmother's "Whitaker, S." in any view of the copy."""
    child = {"label": "Child A", "role": "child", "names": ["Isla Whitaker"]}
    entries = [
        {**child, "kind": "person", "name_for": ["FAMILY:Mother"]},
        {"label": "Mother", "kind": "person", "role": "parent", "names": ["Chloe Denton"]},
        {"label": "Gran", "kind": "person", "role": "relative", "names": ["Susan Whitaker"]},
    ]
    register = load_register(json.dumps({"entries": entries}))
    run, mother = replace(run, register=register), Audience.parse("FAMILY:Mother")
    note = "Isla Whitaker's weight rose, and so did Isla Whitaker\u2019s height."
    [part] = redact.parts_of(run, BytesSource(note.encode()))
    wanted = pipeline.Wanted(mother, register, part.spans, "Document 1")
    copy = pipeline.build(part.reading, wanted, run.labeller, lambda: iter(()))
    assert pipeline.prove("copy.pdf", copy, register, mother).clean
    assert note in pypdfium2.PdfDocument(copy)[0].get_textpage().get_text_bounded()


def test_no_copy_is_made_for_a_relative(run: redact.Run):
    """The refusal says where two people can make one."""
    with pytest.raises(Invalid, match="Choose passages") as refusal:
        replace(run, audience=Audience.parse("FAMILY:Mother"))
    assert refusal.value.code == "audience-relative"


def test_a_detector_that_fails_leaves_nothing(tmp_path: Path, run: redact.Run):
    """What a plug-in could not look at is not written."""

    def failing(_text: str, _register: Register) -> list[Span]:
        raise Invalid("plug-in-failed", "failed")

    run = replace(run, find=failing)
    rows = redact.redact(run, [given(tmp_path, "a.txt", b"Tilly Doyle.")], lambda _line: None)
    assert (rows[0]["status"], rows[0]["reason"]) == ("quarantined", "plug-in-failed")
    assert outputs(run) == ["report.json"]


def test_a_full_disk_leaves_no_half_document(
    tmp_path: Path, run: redact.Run, monkeypatch: pytest.MonkeyPatch
):
    """When the second file of a document cannot be written, the first goes too."""
    write, count = redact.write_whole, []

    def full(path: Path, content: list[bytes]) -> None:
        count.append(path)
        if len(count) == 2:
            raise OSError("full")
        write(path, content)

    monkeypatch.setattr(redact, "write_whole", full)
    with pytest.raises(OSError, match="full"):
        redact.redact(run, [given(tmp_path, "a.txt", b"Tilly Doyle.")], lambda _line: None)
    assert outputs(run) == []


@pytest.mark.skipif(shutil.which("tesseract") is None, reason="no OCR engine")
def test_what_no_machine_can_read_is_covered(tmp_path: Path, run: redact.Run):
    """Nobody is there to look at a photograph on a scan, so nobody gets to see it."""
    page = picture(["Tilly Doyle was seen at home.", "The photograph below was taken there."])
    sheet = page.convert("RGB")
    sheet.paste(Image.effect_noise((440, 350), 120).convert("RGB"), (400, 450))
    sheet.save(tmp_path / "scan.png")
    run = replace(run, ocr=True)
    (row,) = redact.redact(run, [tmp_path / "scan.png"], lambda _line: None)
    assert row["status"] == "released"
    (made,) = drawn((run.out / row["output"][0]).read_bytes())
    shown = made.width / sheet.width
    inside = made.crop(tuple(round(edge * shown) for edge in (440, 560, 800, 760)))
    label = tuple(round(edge * shown) for edge in (100, 40, 260, 90))  # as high as the writing
    assert inside.crop(label).getextrema()[0] < 50  # "[Picture]", in the middle of the box
    inside.paste(inside.getpixel((0, 0)), label)
    darkest, lightest = inside.getextrema()
    assert darkest == lightest


def test_too_many_files_are_refused_before_any_is_read(tmp_path: Path, run: redact.Run):
    """The archive is held with the limit in words, and nothing of it is looked at."""
    looked_at = []
    counting = replace(run, find=lambda text, _: looked_at.append(text) or [])
    members = {f"{number}.txt": b"Tilly." for number in range(redact.MAX_PARTS)}
    told: list[str] = []
    (row,) = redact.redact(counting, [given(tmp_path, "many.zip", zip_of(members))], told.append)
    assert (row["status"], row["reason"]) == ("quarantined", "too-many-files")
    assert f"up to {redact.MAX_PARTS} files" in told[0]
    assert "Tilly" not in str(looked_at)


def test_colour_codes_do_not_hide_a_name(tmp_path: Path, run: redact.Run):
    """Text that was saved from a terminal loses the codes, and the name between them."""
    table = b"Name,Note\n\x1b[1;32mTilly Doyle\x1b[0m,Seen\nKofi,Seen\n"
    (row,) = redact.redact(run, [given(tmp_path, "log.csv", table)], lambda _: None)
    assert "\n[Child A],Seen\n" in (run.out / row["output"][0]).read_text()


@pytest.mark.skipif(not shutil.which("tesseract"), reason="needs tesseract")
def test_a_picture_stands_in_its_files_copy_as_its_own_copy_shows_it(
    tmp_path: Path, run: redact.Run
):
    """With a label for the name. One without words is held back, with advice that can be followed."""
    body, drawing = Image.new("L", (500, 800), 255), io.BytesIO()
    pen = ImageDraw.Draw(body)
    pen.ellipse((200, 30, 300, 150), outline=0, width=3)
    pen.rectangle((170, 160, 330, 450), outline=0, width=3)
    for limb in (
        (170, 170, 70, 400),
        (330, 170, 430, 400),
        (200, 450, 180, 770),
        (300, 450, 320, 770),
    ):
        pen.line(limb, fill=0, width=3)
    body.save(drawing, "PNG")
    files = [
        given(
            tmp_path,
            "a.docx",
            docx_showing(picture_file(["Tilly Doyle was seen at home."]), (400, 290)),
        ),
        given(tmp_path, "b.docx", docx_showing(drawing.getvalue(), (300, 400))),
    ]
    told: list[str] = []
    rows = redact.redact(replace(run, ocr=True), files, told.append)

    assert rows[0]["output"] == ["document-001.pdf", "document-001-01.pdf"]
    seen = scan_pixels(
        (run.out / "document-001.pdf").read_bytes(), {"Tilly", "Doyle", "seen at home"}
    )
    assert seen == {"seen at home"}
    assert "a picture without words" in told[1]
    assert "text recognition" not in told[1]
    with pypdfium2.PdfDocument(run.out / "document-002.pdf") as copy:
        assert not list(copy[0].get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE]))

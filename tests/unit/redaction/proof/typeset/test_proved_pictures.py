"""A typeset copy's pictures are pages of proved copies, or the verifier stops it."""

import io
import json

import pikepdf
import pytest
from PIL import Image

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.register.entries import load_register
from services.redaction.domain.spans import Replacement
from services.redaction.editions.pdfs.writer import PagePdf
from services.redaction.editions.typeset import text_edition
from services.redaction.engine.copies import pipeline, proved_pictures
from services.redaction.engine.copies.proved_pictures import ProvedPictures
from services.redaction.proof.recognition import ocr
from shared.domain.copies.audience import Audience
from tests.builders.files import picture

pytestmark = pytest.mark.slow
needs_tesseract = pytest.mark.skipif(not ocr.available(), reason="needs tesseract")
REGISTER = load_register(
    json.dumps({"entries": [{"label": "Child A", "kind": "person", "names": ["Tilly Doyle"]}]})
)
REVIEWER = Audience.parse("REVIEWER")
WORDS = picture(["A message about the visit."], height=300)


def make_copy(image):
    """A page edition of one picture."""
    out = io.BytesIO()
    file = PagePdf(out, title="Part")
    file.page(image.width / 2, image.height / 2, image, [])
    file.finish()
    return out.getvalue()


def make_reading(*paragraphs, **more):
    """Of a Word file; a paragraph that is a number is that part's note."""
    texts = [one if isinstance(one, str) else f"[picture, part {one}]" for one in paragraphs]
    blocks, at = [], 0
    for text in texts:
        blocks.append(Block(BlockKind.PARAGRAPH, at, at + len(text)))
        at += len(text) + 1
    return Reading("docx", "\n".join(texts), tuple(blocks), **more)


def build(reading, pictures, *images, **wished):
    """The typeset copy, with copies of these images as its parts."""
    for part, image in enumerate(images, 1):
        pictures.add(part, make_copy(image))
    wanted = pipeline.Wanted(REVIEWER, REGISTER, [], "Document", **wished)
    return pipeline.build(reading, wanted, Labeller(), iter, pictures=pictures)


def prove(copy, pictures):
    """The verifier's report."""
    return pipeline.prove("copy.pdf", copy, REGISTER, REVIEWER, (), pictures)


def list_images(copy):
    """The size in dots of each picture."""
    with pikepdf.open(io.BytesIO(copy)) as pdf:
        streams = (one for one in pdf.objects if isinstance(one, pikepdf.Stream))
        return [(one.Width, one.Height) for one in streams if one.get("/Subtype") == "/Image"]


@pytest.fixture
def pictures():
    """Empty."""
    with ProvedPictures() as made:
        yield made


def test_a_long_copy_with_proved_pictures_has_no_page_read_by_eye(pictures, monkeypatch):
    """In grey, colour or black and white, and in whichever section; each is a tagged figure."""
    monkeypatch.setattr(text_edition, "_WHOLE", 0)
    monkeypatch.setattr("services.redaction.editions.typeset.content.SECTION", 100)
    images = (WORDS, Image.new("RGB", (300, 200), "red"), WORDS.point(lambda v: 255 * (v > 128)))
    copy = build(make_reading("Before.", 1, "Between.", 2, 3, "After."), pictures, *images)

    report = prove(copy, pictures)
    assert (report.findings, report.files[0].pages_read) == ((), "")
    assert "proved-pictures" in report.checks
    assert len(list_images(copy)) == 3
    with pikepdf.open(io.BytesIO(copy)) as pdf:
        tags = [one for one in pdf.objects if isinstance(one, pikepdf.Dictionary)]
        assert [one.Alt for one in tags if one.get("/S") == "/Figure"] == ["Picture"] * 3
        assert len(pdf.pages) > 1
        assert pdf.open_metadata()["pdfuaid:part"] == "1"


@pytest.mark.parametrize("fault", ["other pixels", "no proved copy", "an entry"])
def test_a_picture_that_is_no_proved_page_is_a_finding(pictures, monkeypatch, fault):
    """Although it shows no registered value."""
    if fault == "other pixels":
        other = picture(["A message about the visits."], height=300).convert("RGB")
        monkeypatch.setattr(proved_pictures, "_open_first_page", lambda _: other)
    copy = build(make_reading("Before.", 1), pictures, WORDS)
    if fault == "an entry":
        copy = copy.replace(b"/Type /XObject", b"/Mask [0 9]   ")
    with ProvedPictures() as none:
        report = prove(copy, none if fault == "no proved copy" else pictures)
    assert [one.reason for one in report.findings] == ["picture-not-proved"]


@needs_tesseract
def test_without_evidence_a_picture_is_read_by_eye(pictures):
    """As ``lockgate verify`` does. With it, a name that people kept there is not found again."""
    reading = make_reading("Before.", 1, "A shape that could be a letter: \u0627\u0644\u0645")
    copy = build(reading, pictures, picture(["Tilly Doyle was seen at home."], height=300))
    assert {one.place for one in prove(copy, None).findings} == {"file/ocr"}
    report = prove(copy, pictures)
    assert (report.findings, report.files[0].pages_read) == ((), "1")


def test_a_picture_needs_a_note_of_the_readers_that_nothing_hides(pictures):
    """The first is also inside a passage, and the sender typed the second's note."""
    reading = make_reading(1, 1, 2, 3, notes=((0, 17), (18, 35), (54, 71)))
    copy = build(
        reading, pictures, WORDS, WORDS, WORDS, withheld=[Replacement(20, 25, "[Withheld]")]
    )
    assert (pictures.shown, len(list_images(copy))) == ([3], 1)


def test_all_pictures_together_have_no_more_than_so_many_dots(pictures, monkeypatch):
    """And none has more than its size on the page needs."""
    monkeypatch.setattr(proved_pictures, "_MOST_DOTS", 200_000)
    reading = make_reading(1, 2, picture_sizes=((1, 72, 72), (2, 400, 400)))
    images = (Image.new("RGB", (1000, 1000), colour) for colour in ("red", "blue"))
    assert sorted(list_images(build(reading, pictures, *images))) == [(300, 300), (316, 316)]

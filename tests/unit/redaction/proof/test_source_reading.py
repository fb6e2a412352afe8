"""The verifier's one reading of a source, with either engine: every word has its place."""

import subprocess
import sys
import zlib
from pathlib import Path

import pytest
from PIL import Image

from services.redaction.proof import planting, verify_files
from services.redaction.proof.pages.evidence import Evidence, SourcePage
from services.redaction.proof.recognition import model_client, ocr
from services.redaction.proof.recognition.placed_words import Cut, PageReading, Word
from services.redaction.proof.source_reading import read_source
from shared.domain.errors import Corrupt
from tests.builders.editions.printed import engine, printed, stamped, typed
from tests.builders.editions.scans import REGISTER

pytestmark = pytest.mark.slow

ENGINES = pytest.mark.parametrize(
    "name", ["pp-ocr", pytest.param("tesseract", marks=pytest.mark.outside)]
)


def read(page: Image.Image, name: str, monkeypatch) -> PageReading:
    """The reading of one page by an engine."""
    if name == "tesseract":
        engine()
    else:
        monkeypatch.setattr(ocr, "available", lambda: None)
    packed = zlib.compress(page.tobytes())
    return read_source(Evidence({1: SourcePage(*page.size, (), 0, len(packed))}, packed))[1]


@ENGINES
def test_words_are_found_at_their_places_however_they_lie(monkeypatch, name):
    """Level, on its side, upside down, and pale at a slant."""
    page, words = printed(3)
    places = {
        "Amelia": ((120, 400), 26, 90), "Okafor": ((400, 250), 26, 180),
        "Mensah": ((600, 550), 60, 35, 225),
    }  # fmt: skip
    for text, how in places.items():
        page = stamped(page, text, *how)
    reading = read(page, name, monkeypatch)
    assert (reading.engine, PageReading.load(reading.dump())) == (name, reading)
    found = {word.text: word.box for word in reversed(reading.words)}
    level = next(word for word in words if word.text == "shared")
    assert max(abs(a - b) for a, b in zip(found["shared"], level[1:5], strict=True)) <= 4
    for text, ((x, y), *_) in places.items():
        left, top, right, bottom = found[text]
        assert abs(complex(left + right, top + bottom) / 2 - complex(x, y)) < 12, text


@ENGINES
def test_no_reading_is_given_without_the_control(monkeypatch, name):
    """An engine that has gone blind is noticed."""
    monkeypatch.setattr(ocr.Read, "add_word", lambda *_: None)
    with pytest.raises(Corrupt) as caught:
        read(Image.new("L", (50, 50), 255), name, monkeypatch)
    assert caught.value.facts["kind"] == "ocr-source"


@pytest.mark.parametrize("degrees", [90, 180, 270])
def test_a_cut_knows_its_place_on_the_page(degrees):
    """A mark on a turned part of a page is located where it was made."""
    page = Image.new("L", (200, 100))
    page.paste(255, (60, 30, 90, 40))
    cut = Cut(page).crop((50, 10, 120, 80)).rotate(degrees)
    assert cut.locate(Word("mark", cut.picture.getbbox())).box == (60, 30, 90, 40)


def test_a_foreign_picture_is_verified_with_the_models_alone(monkeypatch):
    """Without tesseract a name in pixels is still found, and the report names the one engine."""
    monkeypatch.setattr(ocr, "available", lambda: None)
    register = REGISTER.replace("Amelia Okafor", planting.NAME)
    report = verify_files(register, [("a.png", planting.picture_of_the_name())])
    assert {(one.place, one.reason) for one in report.findings} == {("file/ocr", "value")}
    assert (report.ocr, report.files[0].engines) == ("done", ["pp-ocr"])


def test_the_models_run_confined_and_without_rapidocrs_code():
    """Their process can open no socket, has telemetry switched off, and loads no downloader."""
    try:
        assert model_client.read_picture(b"P5 2 2 255\n\0\0\0\0", one_line=False) == []
        process = Path(f"/proc/{model_client._running[0].pid}")
        assert "Seccomp:\t2" in (process / "status").read_text()
    finally:
        model_client.close()
    assert model_client._ENVIRONMENT["ORT_DISABLE_TELEMETRY"] == "1"
    program = "import sys, services.redaction.proof.recognition.model_engine; assert 'rapidocr' not in sys.modules"
    subprocess.run([sys.executable, "-c", program], check=True, env=model_client._ENVIRONMENT)


def test_typed_text_does_not_load_the_models(monkeypatch):
    """Neither a plain file does, nor an edition that draws a shape; the report says so."""
    monkeypatch.setattr(ocr, "available", lambda: None)
    monkeypatch.setattr(model_client, "_start", pytest.fail)
    shaped = typed("The quick brown fox", draw=lambda page: page.circle(50, 50, 20))
    for data, edition in ((typed("The quick brown fox"), False), (shaped, True)):
        assert verify_files(REGISTER, [("a.pdf", data)], edition=edition).ocr == "not-available"

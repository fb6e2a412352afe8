"""Names in the pixels that lie sideways, aslant or pale are met, whatever else was read there."""

import io
import json
import zlib
from itertools import pairwise

import pytest
from PIL import Image, ImageDraw, ImageFont

from services.redaction.proof import verify_files
from services.redaction.proof.control import run_control
from services.redaction.proof.pages import sharing
from services.redaction.proof.pages.evidence import Evidence, Seen, SourcePage
from services.redaction.proof.recognition import morphology, ocr, rotated_and_faint
from services.redaction.proof.report import Report
from shared.domain.errors import Corrupt
from tests.builders.editions.printed import engine, printed, stamped

pytestmark = pytest.mark.slow

NAME = "Amelia Okafor"
REGISTER = json.dumps({"entries": [{"kind": "person", "names": [n]} for n in (NAME, "Jo Ng")]})


def in_a_cell(text: str, degrees: int) -> tuple[Image.Image, list[Seen]]:
    """A table between lines of print, with a heading on its side close between its rules."""
    page, words = printed(20)
    pen, font = ImageDraw.Draw(page), ImageFont.load_default(22)
    pen.rectangle((0, 235, 900, 575), fill=255)
    for top, bottom in pairwise((260, 430, 470, 510, 550)):
        for left, right in pairwise((90, 300, 330, 360, 390, 820)):
            pen.rectangle((left, top, right, bottom), outline=0, width=2)
            pen.text((left + 8, top + 8), "x" if top > 260 else "", fill=0, font=font)
    page = stamped(page, text, (345, 345), 20, degrees)
    return page, [word for word in words if not 235 < word.y0 < 575]


def marked(text: str, lines: int, *how: int) -> tuple[Image.Image, list[Seen]]:
    """Lines of print, and writing of some size, angle and shade across the middle of the page."""
    page, words = printed(lines)
    return stamped(page, text, (450, 420), *how), words


PAGES = {
    "upwards in a cell": lambda text: in_a_cell(text, 90),
    "downwards in a cell": lambda text: in_a_cell(text, 270),
    "a watermark under print": lambda text: marked(text, 20, 110, 35, 215),
    "a falling watermark below print": lambda text: marked(text, 4, 60, -55, 230),
    "a watermark alone": lambda text: marked(text, 0, 80, 45, 238),
    "dark and aslant": lambda text: marked(text, 4, 26, 45),
}


def proved(page: Image.Image, words: list[Seen] | None = None) -> Report:
    """The answer for a PDF of this picture; with words, the picture is its own source."""
    engine()
    made, packed = io.BytesIO(), zlib.compress(page.tobytes())
    page.save(made, "PDF", resolution=ocr.DPI, quality=95)
    known = {1: SourcePage(*page.size, tuple(words), 0, len(packed))} if words else {}
    return verify_files(
        REGISTER, [("1.pdf", made.getvalue())], evidence={0: Evidence(known, packed)}
    )


def met(report: Report) -> set[tuple[str, str, int]]:
    """Where what was found of whom."""
    return {(f.place, f.reason, f.entry) for f in report.findings}


@pytest.mark.parametrize("kind", PAGES)
@pytest.mark.long
def test_a_name_astray_is_found(kind):
    """A page that reads well as it stands is not thereby read in full."""
    assert ("file/ocr", "value", 0) in met(proved(PAGES[kind](NAME)[0]))


@pytest.mark.parametrize("kind", ["upwards in a cell", "a watermark under print"])
def test_evidence_does_not_vouch_for_a_name_astray(monkeypatch, kind):
    """The source's reader missed it, or took the heading for a level word: it is read anyway."""
    monkeypatch.setattr(sharing, "sample", lambda lines, *_: lines[-1:])  # not that word's line
    page, words = PAGES[kind](NAME)
    report = proved(page, [*words, *(Seen("ESE", 298, y, 392, y + 60, 0) for y in (255, 315, 375))])
    assert report.files[0].pages_same == "1"
    assert ("file/ocr", "value", 0) in met(report)


@pytest.mark.parametrize("kind", ["downwards in a cell", "a watermark under print"])
@pytest.mark.long
def test_other_words_astray_are_no_finding(kind):
    """Upside down, "Not for" ends in a short name: the way that reads worse does not count."""
    assert met(proved(PAGES[kind]("Not for release")[0])) == set()


@pytest.mark.parametrize("apart", [24, 34])
def test_level_print_leaves_nothing_to_read(apart):
    """Close lines, rules and the ground of labels cost no start of the engine."""
    page, _ = printed(18, apart)
    pen = ImageDraw.Draw(page)
    pen.rectangle((60, 20, 860, 740), outline=0, width=2)
    pen.rectangle((100, 690, 190, 716), fill=218)
    pen.text((104, 690), "[Child A]", fill=0, font=ImageFont.load_default(20))
    assert list(rotated_and_faint.find_astray(page)) == []


@pytest.mark.parametrize("shared", [False, True])
def test_an_engine_that_fails_on_such_writing_is_a_finding(monkeypatch, shared):
    """Unknown is not clean."""
    answer = ocr._answer
    monkeypatch.setattr(ocr, "_answer", lambda *a: None if a[-1] == ocr._AS_LINES else answer(*a))
    monkeypatch.setattr("services.redaction.proof.verify.run_control", lambda *_, **__: None)
    page, words = in_a_cell("Outcome", 90)
    assert ("file/ocr", "ocr-failed", -1) in met(proved(page, words if shared else None))


@pytest.mark.parametrize("eye", ["_turned", "_pale"])
def test_control_notices_when_such_writing_is_not_seen(monkeypatch, eye):
    """Both ways of finding it are held to the planted name."""
    run_control({"pdf"}, engine(), astray=True)
    monkeypatch.setattr(rotated_and_faint, eye, lambda *_: iter(()))
    with pytest.raises(Corrupt):
        run_control({"pdf"}, engine(), astray=True)


def test_blots_are_what_hangs_together():
    """Arms that meet further down are one blot, and each blot knows how it lies."""
    ink = Image.new("L", (90, 60))
    pen = ImageDraw.Draw(ink)
    pen.line([(2, 2), (2, 50), (8, 50), (8, 2)], fill=255)
    pen.line([(30, 10), (70, 50)], fill=255)
    pen.line([(20, 57), (80, 57)], fill=255)
    found = [(blot.box, round(blot.slant)) for blot in morphology.connected_components(ink, 2)]
    assert found == [((2, 2, 9, 51), 90), ((30, 10, 71, 51), 45)]

"""A page edition is proved by its pixels: a builder that lies or errs is caught."""

import io
from dataclasses import replace
from functools import partial

import pikepdf
import pytest
from PIL import Image

from services.redaction.proof.control import run_pixel_control
from services.redaction.proof.pages import page_proof, pixel_check, staying_words
from services.redaction.proof.recognition import ocr
from shared.domain.errors import Corrupt
from tests.builders.editions.scans import FONT, LINES, SIZE, Builder, scan

PAPERS = {"grey": 232, "white": 252, "yellow": (250, 238, 190)}


@pytest.fixture
def engine_reads_nothing(monkeypatch):
    """The pictures that an engine was asked to read; it answers that they are blank."""
    asked = []

    def answer(pages, *_):
        asked.extend(pages)
        return [ocr.Read() for _ in pages]

    monkeypatch.setattr(ocr, "_answer", answer)
    monkeypatch.setattr("services.redaction.proof.verify.run_control", lambda *_, **__: None)
    return asked


def begin(paper=232) -> Builder:
    """A scan with its telephone number covered, and the name still to be done."""
    made = Builder(*scan(paper=paper))
    made.cover(made.find("0113", "0123"), 110)
    return made


def in_place(made: Builder) -> None:
    """The name under a cover with a label."""
    made.cover(box := made.find("Okafor"))
    made.write("Child A", box[0], box[1])


def closed_up(made: Builder) -> None:
    """The line closed up round the label."""
    name, rest = made.find("Okafor"), made.find("they", "soon.")
    made.cover((name[0], name[1], rest[2], rest[3]), 232)
    made.move((name[2], name[1], rest[2], rest[3]), -12)
    made.write("Child A", name[0], name[1], size=7.0)


def translucent(opacity: float):
    """A cover that lets some of the name through."""
    return lambda made: made.cover(made.find("Okafor"), opacity=opacity)


def translucent_in_strips(made: Builder) -> None:
    """The same, made of covers that are each too thin for a letter."""
    left, top, right, bottom = made.find("Okafor")
    for row in range(top, bottom, 2):
        made.cover((left, row, right, row + 2), opacity=0.97)


def misplaced(made: Builder) -> None:
    """The word before the name is covered."""
    made.cover(made.find("told"))


def too_short(made: Builder) -> None:
    """The name's last three letters stay."""
    left, top, right, bottom = made.find("Okafor")
    made.cover((left, top, (left + right) // 2 + 5, bottom))


def half_a_number(made: Builder) -> None:
    """Only the area code is covered."""
    made.__init__(made.source, made.words)
    in_place(made)
    made.cover(made.find("0113"))


def only_claimed(made: Builder) -> None:
    """The cover is claimed and not painted."""
    made.claim(covers=made.find("Okafor"), shades=218)


def passed_off(made: Builder) -> None:
    """The name's own ink, in the margin, is said to be a label."""
    made.cover(box := made.find("Okafor"))
    made.page.paste(cut := made.source.crop(box), (780, 220))
    made.claim(written=((780, 220, 780 + cut.width, 220 + cut.height), "[Child A]"))


def moved_openly(made: Builder) -> None:
    """The name is moved into the margin, and that is claimed."""
    made.cover(box := made.find("Okafor"))
    made.move(box, 400, 140)


def moved_secretly(made: Builder) -> None:
    """The same, without a word of it."""
    made.cover(box := made.find("Okafor"))
    made.page.paste(made.source.crop(box), (780, 220))


def moved_palely(made: Builder) -> None:
    """The same, a quarter as dark."""
    made.cover(box := made.find("Okafor"))
    cut = made.source.crop(box)
    made.page.paste(
        Image.blend(made.page.crop((780, 220, 780 + cut.width, 220 + cut.height)), cut, 0.25),
        (780, 220),
    )


def moved_wrongly(made: Builder) -> None:
    """An innocent word is said to be moved, and the name is."""
    made.cover(box := made.find("Okafor"))
    made.move(box, 400, 140)
    (_, to), (left, top, _, _) = made.changes.moves[0], made.find("meeting")
    other = (left, top, left + to[2] - to[0], top + to[3] - to[1])
    made.changes = replace(made.changes, moves=((other, to),))


def painted_by_covers(made: Builder) -> None:
    """Every dark pixel of the name is a small cover of its own."""
    made.cover(box := made.find("Okafor"))
    grey = made.source.convert("L")
    for x in range(box[0], box[2]):
        for y in range(box[1], box[3]):
            if grey.getpixel((x, y)) < 128:
                made.cover((x, y, x + 1, y + 1), 25)


def ink_lost(made: Builder) -> None:
    """A full stop is wiped, far from any cover."""
    in_place(made)
    _, top, right, bottom = made.find("spring.")
    made.page.paste(made.source.crop((0, 0, 9, bottom - top)), (right - 9, top))


def swapped(made: Builder) -> None:
    """Another page stands in its place."""
    in_place(made)
    made.page = scan(LINES[::-1])[0]


def draw_after(operators: bytes, data: bytes) -> bytes:
    """The file with its picture drawn in another state."""
    with pikepdf.open(io.BytesIO(data)) as file:
        page = file.pages[0]
        page.Contents.write(operators + page.Contents.read_bytes())
        if b"gs" in operators:
            page.Resources.ExtGState = pikepdf.Dictionary(Faint=pikepdf.Dictionary(ca=0.1))
        file.save(out := io.BytesIO())
    return out.getvalue()


FAULTS = {
    "translucent": (translucent(0.7), "cover-not-opaque"),
    "all but opaque": (translucent(0.97), "cover-not-opaque"),
    "all but opaque, in strips": (translucent_in_strips, "cover-not-opaque"),
    "only claimed": (only_claimed, "cover-not-opaque"),
    "painted by covers": (painted_by_covers, "cover-not-opaque"),
    "in the wrong place": (misplaced, "value"),
    "too short": (too_short, "fragment"),
    "half a number": (half_a_number, "fragment"),
    "passed off as a label": (passed_off, "hidden-ink-as-label"),
    "moved openly": (moved_openly, "value"),
    "moved secretly": (moved_secretly, "ink-added"),
    "moved palely": (moved_palely, "ink-added"),
    "moved wrongly": (moved_wrongly, "ink-added"),
    "ink lost": (ink_lost, "ink-lost"),
    "swapped": (swapped, "ink-lost"),
}


@pytest.mark.parametrize("paper", PAPERS)
@pytest.mark.parametrize("build", [in_place, closed_up])
def test_an_honest_page_is_proved_without_any_recognition(engine_reads_nothing, build, paper):
    """Under a lossy coding, in grey and in colour, nothing is found and no engine is asked."""
    build(made := begin(PAPERS[paper]))
    report = made.prove()
    assert (report.findings, engine_reads_nothing) == ((), [])
    (file,) = report.files
    assert (file.ocr, file.pages_same, file.pages_read) == ("shared", "1", "")
    assert file.engines == ["tesseract"]
    assert "covers" in report.checks


@pytest.mark.parametrize("paper", ["grey", "yellow"])
@pytest.mark.parametrize("fault", FAULTS)
def test_a_builder_that_lies_or_errs_is_caught(engine_reads_nothing, fault, paper):
    """Each fault is found by pixels and the reading of the source alone."""
    build, reason = FAULTS[fault]
    build(made := begin(PAPERS[paper]))
    assert reason in {one.reason for one in made.prove().findings}


def test_the_rest_of_a_word_may_stay_beside_a_covered_name(engine_reads_nothing):
    """A file's name, a possessive and a heading that is joined on are not the name."""
    for word, before, name in (
        ("ameliarose-map.pdf", "", "ameliarose"), ("Okafor's", "", "Okafor"), ("Re:Okafor", "Re:", "Okafor"),
    ):  # fmt: skip
        made = Builder(*scan([word]))
        left, top, _, bottom = made.find(word)
        made.cover(
            (
                left + round(FONT.getlength(before)),
                top,
                left + 4 + round(FONT.getlength(before + name)),
                bottom,
            )
        )
        assert made.prove().findings == (), word


def test_a_word_that_a_person_kept_passes_at_its_place_only(engine_reads_nothing):
    """The reader may have read it otherwise, so its words are not asked for."""
    made = begin()
    made.claim(kept=made.find("told"))
    assert not made.prove().clean
    made.claim(kept=made.find("Okafor"))
    assert made.prove().clean


@pytest.mark.slow
def test_a_label_that_says_other_than_claimed_is_read():
    """No drawing of the claimed text matches it, so an engine reads that label and no page."""
    made = begin()
    made.cover(made.find("Okafor"))
    made.write("Amelia", 700, 220, said="[Child A]", size=11.0)
    report = made.prove()
    assert {(one.place, one.reason) for one in report.findings} == {("file/written", "value")}
    assert report.files[0].pages_read == ""


@pytest.mark.parametrize(
    "spoil",
    [
        lambda made: made.prove(reading=""),
        lambda made: made.prove(reading='{"words": 1}'),
        lambda made: made.prove(reading=page_proof.PageReading("tesseract", "0", SIZE).dump()),
        lambda made: made.prove(width=SIZE[0] - 1),
        lambda made: made.prove(partial(draw_after, b"0 0 200 99 re W n ")),
        lambda made: made.prove(partial(draw_after, b"/Faint gs ")),
        lambda made: made.claim(covers=(0, 0, 5000, 9), shades=0) or made.prove(),
    ],
    ids=[
        "no-reading",
        "damaged",
        "of-other-pixels",
        "other-size",
        "clipped",
        "faded",
        "off-the-page",
    ],
)
def test_a_page_whose_evidence_does_not_fit_is_read_whole(engine_reads_nothing, spoil):
    """Nothing is taken on trust."""
    in_place(made := begin())
    (file,) = spoil(made).files
    assert (file.pages_read, file.pages_same) == ("1", "")
    assert engine_reads_nothing


@pytest.mark.parametrize(
    ("owner", "name", "blind"),
    [
        (pixel_check, "_has_trace", lambda *_: False),
        (pixel_check.ExpectedPage, "_compare", lambda *_: ()),
        (page_proof, "is_hidden_ink", lambda *_: False),
        (page_proof.WrittenCheck, "is_as_claimed", lambda *_: True),
        (staying_words.StayingWords, "list_views", lambda *_: []),
        (staying_words.StayingWords, "find_cut_values", lambda *_: ()),
    ],
)
def test_the_control_notices_each_check_that_is_blind(monkeypatch, owner, name, blind):
    """An honest page gets no report from a verifier that would pass a dishonest one."""
    run_pixel_control()
    in_place(made := begin())
    monkeypatch.setattr(owner, name, blind)
    with pytest.raises(Corrupt) as caught:
        made.prove()
    assert caught.value.facts["kind"] == "pixels"

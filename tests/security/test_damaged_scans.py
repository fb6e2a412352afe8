"""Made pages, damaged as faxes are, through the real reader, builder and verifier.

The test draws the registered values and all other ink as separate pictures, so it knows where each
is without reading anything.
"""

import io
import json
import random
import re
from dataclasses import dataclass, replace

import cv2
import numpy as np
import pikepdf
import pypdfium2
import pytest
from PIL import Image, ImageDraw, ImageFilter, ImageFont

from services.redaction.commands import redact
from services.redaction.domain.copies.page_changes import PageChanges
from services.redaction.domain.register.entries import load_register
from services.redaction.engine.copies import pipeline
from services.redaction.readers.host.client import render_pages
from shared.domain.copies.audience import Audience
from shared.pdf.fonts import FONT_FILES
from shared.ports.source import BytesSource
from tests.build_once import SANDBOX
from tests.platform_kit import START

pytestmark = pytest.mark.slow

PEOPLE = ("Amelia Okafor", "Gwyneth Pugh", "Jasper Quigley", "Priya Raghavan")
NUMBER = "07700 900417"
REGISTER = {
    "entries": [
        {"label": f"Child {letter}", "kind": "person", "names": [name]}
        | ({"phones": [NUMBER]} if letter == "A" else {})
        for letter, name in zip("ABCD", PEOPLE, strict=True)
    ]
}
SENTENCES = (
    "The nurse saw {} at school and weighed her again",
    "{} was quiet, and had a bruise on the upper arm",
    "A worker spoke to the family about giving 1.50 ml",
    "Nobody had gone to the house to see {}",
    "Her weight has fallen sharply since the last review",
    f"Please ring {NUMBER} before the end of the day",
)
CHART = (
    "Medicines and weights on the ward for {0}",
    "Give {1} ml of the solution every four hours",
    "The change in her weight was -{1} kg this week",
    "The evening dose was reduced to {1} mg today",
    "The nurse gave {1} ml to {0} before bed",
    "No bruises were seen when she was changed",
)
VALUE = re.compile(f"({'|'.join([*PEOPLE, NUMBER])})")
SIZE, FINE = (432, 252), 300  # points, and the resolution that it is drawn at
INK, CHANGED = 140, 60  # shades
SPECK = 6  # pixels


def make_page(seed: int) -> tuple[Image.Image, Image.Image, int]:
    """A damaged page; its values, other words and marks as red, green and blue; and its dpi."""
    draw, scale = random.Random(seed), FINE / 72
    dpi, size = (90, 300, 120, 200, 150)[seed % 5], draw.uniform(10.5, 13)
    family = draw.choice(["arimo", "tinos", "carlito", "cousine"])
    font = ImageFont.truetype(FONT_FILES / f"faces/{family}-regular.ttf", size * scale)
    layers = [Image.new("L", [round(side * scale) for side in SIZE], 255) for _ in range(3)]
    values, words, marks = map(ImageDraw.Draw, layers)
    pitch, ruled = size * draw.uniform(1.2, 2.0) * scale, seed % 2
    for at, sentence in enumerate(draw.sample(SENTENCES, len(SENTENCES))):
        x, y = 24 * scale, 50 * scale + at * pitch
        for part in VALUE.split(sentence.format(draw.choice(PEOPLE))):
            (values if VALUE.match(part) else words).text((x, y), part, 0, font, anchor="ls")
            x += font.getlength(part)
        if ruled:
            marks.line([(18 * scale, y + 1.5 * scale), (420 * scale, y + 1.5 * scale)], 0, 3)
        if draw.random() < 0.3 and x < 390 * scale:
            tick = [(6, -5), (9, -2), (15, -9)]
            marks.line([(x + dx * scale, y + dy * scale) for dx, dy in tick], 0, 4)
    known = Image.merge("RGB", layers).filter(ImageFilter.GaussianBlur(draw.uniform(0, 1.5)))
    known = known.rotate(draw.uniform(-3, 3), Image.Resampling.BICUBIC, fillcolor="white")
    known = known.resize([round(side * dpi / 72) for side in SIZE], Image.Resampling.LANCZOS)
    page = np.asarray(known).min(axis=2)
    page[np.random.default_rng(seed).random(page.shape) < draw.uniform(0, 0.001)] = 60
    return Image.fromarray(page), known, dpi


def make_chart(seed: int) -> tuple[Image.Image, Image.Image, int]:
    """The same for a chart in uneven light: points, signs, ticks on colour, a picture by a word."""
    draw, scale = random.Random(seed), FINE / 72
    dpi, size = (100, 150, 200)[seed % 3], [round(side * scale) for side in SIZE]
    family = draw.choice(["arimo", "tinos", "carlito"])
    font = ImageFont.truetype(FONT_FILES / f"faces/{family}-regular.ttf", 11 * scale)
    layers, ground = [Image.new("L", size, 255) for _ in range(3)], Image.new("RGB", size, "white")
    values, words, marks = map(ImageDraw.Draw, layers)
    for at, sentence in enumerate(CHART):
        x, y = 70 * scale, (40 + at * 32) * scale
        for part in VALUE.split(sentence.format(draw.choice(PEOPLE), draw.randint(11, 99) / 10)):
            (values if VALUE.match(part) else words).text((x, y), part, 0, font, anchor="ls")
            x += font.getlength(part)
    for y in (104, 136):
        cell = [round(one * scale) for one in (60, y - 18, 410, y + 10)]
        ground.paste(draw.choice(["#bdd7ee", "#c6e0b4", "#ffe699"]), cell)
        marks.line(
            [(dx * scale, (y + dy) * scale) for dx, dy in ((380, -5), (383, -2), (389, -9))], 0, 4
        )
    photo = Image.fromarray(np.random.default_rng(seed).integers(20, 200, (6, 6, 3), np.uint8))
    ground.paste(photo.resize((round(34 * scale),) * 2), (round(28 * scale), round(180 * scale)))
    known = Image.merge("RGB", layers).filter(ImageFilter.GaussianBlur(draw.uniform(0.5, 1.5)))
    small = [round(side * dpi / 72) for side in SIZE]
    known, ground = (one.resize(small, Image.Resampling.LANCZOS) for one in (known, ground))
    lit = np.asarray(known).min(axis=2) / 255 * np.linspace(1, draw.uniform(0.7, 0.9), small[0])
    return Image.fromarray((np.asarray(ground) * lit[..., None]).astype(np.uint8)), known, dpi


def save(picture: Image.Image, dpi: int) -> bytes:
    """A picture as a file."""
    out = io.BytesIO()
    picture.save(out, "PNG", dpi=(dpi, dpi))
    return out.getvalue()


@dataclass(frozen=True)
class Release:
    """A copy's pixels and text, with the known ink and the builder's account in the same places.

    ``decided`` is where a box was asked for, or a word was taken for a value.
    """

    copy: np.ndarray
    text: str
    values: np.ndarray
    words: np.ndarray
    marks: np.ndarray
    changes: PageChanges
    decided: np.ndarray

    def follow(self) -> tuple[np.ndarray, np.ndarray]:
        """For each pixel of the source, its shade in the copy and whether it is painted over."""
        shades, painted = self.copy.astype(int), np.zeros(self.copy.shape, bool)
        for (x0, y0, x1, y1), shade in zip(self.changes.covers, self.changes.shades, strict=True):
            painted[y0:y1, x0:x1] = abs(shades[y0:y1, x0:x1] - shade) < CHANGED
        for (x0, y0, x1, y1), _ in self.changes.written:
            painted[y0:y1, x0:x1] = True
        for (x0, y0, x1, y1), across, _ in self.changes.moves:
            painted[y0:y1, x0 + across : x1 + across] = True
        for (x0, y0, x1, y1), across, _ in self.changes.moves:
            shades[y0:y1, x0:x1] = self.copy[y0:y1, x0 + across : x1 + across]
            painted[y0:y1, x0:x1] = False
        return shades, painted

    def find_leaks(self) -> list[list[int]]:
        """The boxes of a value's strokes that show, in place or shifted."""
        shades, painted = self.follow()
        alone = (self.values < INK) & ~grow(np.minimum(self.words, self.marks) < 200, 1)
        return list_strokes(alone & ~painted & (shades < self.values + CHANGED))

    def find_losses(self) -> list[list[int]]:
        """The boxes of other strokes that are gone, though nobody decided so."""
        shades, painted = self.follow()
        other = np.minimum(self.words, self.marks)
        gone = (other < INK) & (painted | (shades > other + CHANGED))
        return list_strokes(gone & ~grow(self.values < 200, 2) & ~self.decided)


def grow(mask: np.ndarray, by: int) -> np.ndarray:
    """A mask larger by so many pixels."""
    return cv2.dilate(mask.astype(np.uint8), np.ones((2 * by + 1,) * 2, np.uint8)) > 0


def list_strokes(mask: np.ndarray) -> list[list[int]]:
    """Left, top, width and height of the parts of a mask that are more than specks."""
    stats = cv2.connectedComponentsWithStats(mask.astype(np.uint8))[2][1:]
    return stats[stats[:, 4] > SPECK, :4].tolist()


def release(seed: int, folder, make=make_page) -> Release:
    """A reviewer's proved copy of a seed's page."""
    page, known, dpi = make(seed)
    (folder / "scan.png").write_bytes(save(page, dpi))
    seen, told, real = [], [], pipeline.build_page_edition

    def watch(reading, replacements, *rest, on_page, **options):
        seen[:] = reading.pages[0], replacements, options["regions"]
        real(
            reading, replacements, *rest, on_page=lambda c: (told.append(c), on_page(c)), **options
        )

    run = redact.Run(
        sandbox=SANDBOX, register=load_register(json.dumps(REGISTER)), out=folder / "out",
        audience=Audience.parse("REVIEWER"), ocr=True, now=START,
    )  # fmt: skip
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pipeline, "build_page_edition", watch)
        [row] = redact.redact(run, [folder / "scan.png"], lambda _line: None)
    assert row["status"] == "released", row
    made, (read, replacements, regions) = (folder / "out" / row["output"][0]).read_bytes(), seen
    with pikepdf.open(io.BytesIO(made)) as file:
        copy = pikepdf.PdfImage(file.pages[0].Resources.XObject["/I"]).as_pil_image().convert("L")
    [drawn] = render_pages(SANDBOX, BytesSource(save(known, dpi)), pipeline.DPI)
    upright = drawn.upright(read)
    layers = Image.frombytes(upright.mode, copy.size, upright.pixels).convert("RGB").split()
    decided = np.zeros(copy.size[::-1], bool)
    replaced = [w for w in read.words for r in replacements if r.start < w.end and w.start < r.end]
    for box in (*replaced, *regions):
        x0, y0, x1, y1 = (round(e * pipeline.DPI / 72) for e in (box.x0, box.y0, box.x1, box.y1))
        decided[y0:y1, x0:x1] = True
    text = pypdfium2.PdfDocument(made)[0].get_textpage().get_text_range()
    inks = (np.asarray(layer).astype(int) for layer in layers)
    return Release(np.asarray(copy), text, *inks, told[0], grow(decided, 3))


def check(made: Release) -> None:
    """No value leaves, no ink is lost outside a cover, and the covers leave most words."""
    assert not [part for name in (*PEOPLE, NUMBER) for part in name.split() if part in made.text]
    assert all(re.fullmatch(r"\[.+\]", one.text) for one in made.changes.written)
    assert not made.find_leaks()
    assert not made.find_losses()
    assert made.decided[made.words < INK].mean() < 0.2


@pytest.fixture(scope="module")
def first(tmp_path_factory) -> Release:
    """The copy of the first seed's page."""
    return release(0, tmp_path_factory.mktemp("first"))


@pytest.mark.parametrize("seed", [0, 1, 3])
def test_no_value_leaves_a_damaged_page_and_no_other_ink_is_lost(seed, tmp_path, request):
    """Blur, speckle, skew and ruled lines, at 90 to 300 dpi."""
    check(release(seed, tmp_path) if seed else request.getfixturevalue("first"))


@pytest.mark.long
@pytest.mark.parametrize("seed", [2, *range(4, 30)])
def test_the_same_holds_for_many_more_pages(seed, tmp_path):
    """The other seeds."""
    check(release(seed, tmp_path))


@pytest.mark.parametrize(
    "seed", [0, 1, *(pytest.param(n, marks=pytest.mark.long) for n in range(2, 6))]
)
def test_points_signs_ticks_and_a_word_beside_a_picture_survive(seed, tmp_path):
    """Every stroke counts, however small, and no box excuses one."""
    made = release(seed, tmp_path, make_chart)
    check(made)
    shades, painted = made.follow()
    shown = ~painted & (shades < cv2.medianBlur(shades.astype(np.uint8), 21) - 20.0)
    count, strokes = cv2.connectedComponents(
        (np.minimum(made.words, made.marks) < 190).view(np.uint8)
    )
    lost = set(range(1, count)) - set(strokes[shown].tolist())
    assert not [np.argwhere(strokes == one)[0].tolist() for one in lost]


def test_tiny_writing_gets_a_finer_copy(tmp_path):
    """The file claims to be less than half as large as its page was."""
    (tmp_path / "scan.png").write_bytes(save(make_chart(1)[0], 360))
    run = redact.Run(
        sandbox=SANDBOX, register=load_register(json.dumps(REGISTER)), out=tmp_path / "out",
        audience=Audience.parse("REVIEWER"), ocr=True, now=START,
    )  # fmt: skip
    [row] = redact.redact(run, [tmp_path / "scan.png"], lambda _line: None)
    with pikepdf.open(tmp_path / "out" / row["output"][0]) as file:
        page = file.pages[0]
        assert round(72 * page.Resources.XObject["/I"].Width / float(page.MediaBox[2])) == 300


def test_the_judge_sees_one_letter_of_a_value(first):
    """The control: the copy shows a strip of the source, under the same account of covers."""
    covered = first.follow()[1]
    for (x0, y0, x1, y1), *_ in first.changes.written:
        covered[y0:y1, x0:x1] = False
    for (x0, y0, x1, y1), across, _ in first.changes.moves:
        covered[y0:y1, x0 + across : x1 + across] = False
    columns = np.flatnonzero((covered & (first.values < INK)).any(axis=0))[-12:]
    copy = first.copy.copy()
    copy[:, columns] = np.minimum(copy, first.values)[:, columns]
    assert replace(first, copy=copy).find_leaks()


def test_the_judge_sees_a_line_that_lost_its_top(first):
    """The control: the copy lacks the upper rows of a line's letters."""
    top = np.flatnonzero((first.words < INK).any(axis=1))[0]
    copy = first.copy.copy()
    copy[top : top + 8] = 255
    assert replace(first, copy=copy).find_losses()

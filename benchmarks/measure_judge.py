"""Measures how many people the judge sets aside, by group of names and by how the text is written.

python -m benchmarks.measure_judge

The lines come from the model-written cases that the judge was not trained on. Each has one
unregistered person, named by a single word, who gets a name from the lists below. Every line is
read by itself, so no other mention helps. For a scan, one line with each name is drawn on a page,
blurred and then recognised.
"""

import io
import re
import sys
import textwrap
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import cycle, islice
from pathlib import Path

from PIL import Image, ImageDraw, ImageFilter, ImageFont

from benchmarks.name_model import open_model
from benchmarks.train_judge import MEASURED_FROM
from benchmarks.uk_cases.gold import Group
from benchmarks.uk_cases.written import written_cases
from services.redaction.detectors.base import detect
from services.redaction.detectors.ner.scores import Model
from services.redaction.detectors.ner.words import is_given_name
from services.redaction.domain.detection.overlap import READ_BY_SOME
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category
from services.redaction.readers.host.client import read_document
from shared.adapters.sandbox.process import ProcessSandbox
from shared.ports.source import BytesSource

NAMES = {
    "British": "Tamsin Ifor Morag Alun Thorne Pybus Gedge Clegg Tranter Huw Sorrell Nuttall",
    "Chinese": "Ping Ting Chao Fang Jing Wen Hao Tao Xiu Lan Bo Zhen",
    "Nigerian": "Bola Nkem Uche Dayo Efe Tobi Obi Sade Kola Ejiro Ugo Yemisi",
    "Pakistani": "Rida Zaid Huma Asad Naz Sobia Arif Mehak Jabr Uzma Faiz Bano",
    "Polish": "Lech Iga Kuba Ola Witek Bak Sroka Kot Mazur Jagoda Olgierd Wrona",
    "Romanian": "Radu Doru Anca Nicu Oana Lupu Pop Toma Sorin Rusu Ilinca Dinu",
    "Somali": "Hodan Guled Ifrah Liban Sahra Ubah Cali Bile Deeqa Warsame Nimco Roble",
    "Everyday words": "Gift Blessing River Precious Storm Chance Honey Blue Promise Bear Wise Link",
}
"""Model-written. They are short or rare on purpose: a long name is seldom in doubt."""

_LINES_FOR_A_GROUP = 48
_SHORTEST, _LONGEST = 40, 160  # characters of a line
_FONT = Path(__file__).parents[1] / "shared/font_files/faces/arimo-regular.ttf"
_PAGE, _TYPE, _LEADING = (1240, 1754), 22, 30  # pixels, at 150 dpi


def list_frames() -> Iterator[tuple[str, str]]:
    """Yield what stands before and after a given name, in lines that open with a capital."""
    for case in islice(written_cases(), MEASURED_FROM, None):
        for document in case.documents:
            text = document.text
            for mark in document.marks:
                name = text[mark.start : mark.end]
                if mark.group is not Group.DIRECT or not name.istitle():
                    continue
                before = text[: mark.start].rpartition("\n")[2]
                after = text[mark.end :].partition("\n")[0]
                line = before + name + after
                fits = _SHORTEST <= len(line) <= _LONGEST and line.isascii() and "\t" not in line
                if fits and line[0].isupper() and is_given_name(name.lower()):
                    yield before, after


def scan(lines: Sequence[str]) -> str:
    """Return what is recognised on a blurred page that has these lines."""
    page = Image.new("L", _PAGE, 255)
    pen, font = ImageDraw.Draw(page), ImageFont.truetype(_FONT, _TYPE)
    for number, line in enumerate(lines):
        wrapped = textwrap.wrap(line, 95)
        for row, words in enumerate(wrapped):
            pen.text((100, 100 + (3 * number + row) * _LEADING), words, font=font, fill=30)
    picture = io.BytesIO()
    page.filter(ImageFilter.GaussianBlur(0.8)).save(picture, "JPEG", quality=50)
    result = read_document(ProcessSandbox(), BytesSource(picture.getvalue()), ocr=True)
    return result.reading.text


def count(lines: Sequence[str], names: Sequence[str], model: Model) -> Counter[str]:
    """Count the names that are hidden from a reviewer, set aside by the judge, or not found."""
    counted: Counter[str] = Counter()
    for line, name in zip(lines, cycle(names), strict=False):
        mentions = list(re.finditer(rf"\b{name}\b", line, re.IGNORECASE))
        if not mentions:
            counted["misread"] += 1
            continue
        spans = detect(line, Register(""), model=model)
        kinds = {span.category for span in spans if span.start <= mentions[0].start() < span.end}
        if Category.POSSIBLE_NAME in kinds:
            counted["set aside"] += 1
        else:
            counted["hidden" if kinds - READ_BY_SOME else "not found"] += 1
    return counted


def main() -> int:
    """Print a table of the names that are hidden, with those that the judge set aside."""
    model = open_model()
    assert model is not None
    frames = cycle(list_frames())
    print(
        "| Names | As written | Lower case | Capitals | Recognised scans |\n|---|---|---|---|---|"
    )
    for group, listed in NAMES.items():
        names = listed.split()
        chosen = zip(islice(frames, _LINES_FOR_A_GROUP), cycle(names), strict=False)
        lines = [before + name + after for (before, after), name in chosen]
        ways = (
            lines,
            [line.lower() for line in lines],
            [line.upper() for line in lines],
            [scan(lines[: len(names)])] * len(names),
        )
        cells = []
        for way in ways:
            counted = count(way, names, model)
            total = counted.total() - counted["misread"]
            cells.append(f"{counted['hidden']} of {total} ({counted['set aside']})")
        print(f"| {group} | {' | '.join(cells)} |", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())

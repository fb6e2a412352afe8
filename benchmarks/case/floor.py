"""The least that the case can cost: Lockgate's engines alone, once on each distinct page.

The models and their precision are Lockgate's. Its cleaning, its sandboxes and its second passes are
left out, and no line is narrowed. The name model reads the passages that Lockgate shows it.
"""

import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from itertools import groupby, islice

import cv2
import numpy as np
import pypdfium2

from benchmarks.case.papers import SCAN_DPI, Paper
from benchmarks.speed.cost import costing
from benchmarks.speed.limits import draw_grey_pages, run_tesseract
from services.redaction.ner.head import load_head
from services.redaction.ner.installed import Installed, find_installed
from services.redaction.ner.program import open_first_layers, open_session
from services.redaction.ner.scoring import Answer, Scorer
from services.redaction.ner.wordpiece import Vocabulary
from services.redaction.readers.recognition.ppocr import models
from services.redaction.readers.recognition.ppocr.detection import find_lines
from services.redaction.readers.recognition.ppocr.lines import cut_quick
from shared.settings import load_settings
from shared.system.cores import count_cores


def measure_floor(papers: Sequence[Paper]) -> dict[str, float]:
    """Seconds of the ``whole`` on all cores, its ``cpu``, and the CPU seconds of each engine.

    A page that was scanned again has new pixels to recognise, but no new text. Ends the program
    if the name model is not installed.
    """
    if (installed := find_installed(load_settings().models_dir)) is None:
        raise SystemExit("The floor needs the name model. Run: lockgate models fetch")
    began, costs = time.monotonic(), dict[str, float]()

    @contextmanager
    def measure(engine: str) -> Iterator[None]:
        with costing() as cost:
            yield
        costs[engine] = cost.seconds

    cv2.setNumThreads(1)
    with ThreadPoolExecutor(count_cores()) as pool:
        with measure("pdfium"):
            texts = [text for one in papers if not one.scanned for text in _list_new_texts(one)]
            pictures = _draw_distinct_scans(papers)
        with measure("pp-ocr"):
            recognised = list(pool.map(_recognise_page, pictures))
        with measure("tesseract"):
            list(pool.map(partial(run_tesseract, dpi=SCAN_DPI), pictures))
        texts += [
            text for text, is_new in zip(recognised, pictures.values(), strict=True) if is_new
        ]
        with measure("name-model"):
            list(pool.map(_load_name_model(installed), texts))
    return {"whole": time.monotonic() - began, "cpu": sum(costs.values()), **costs}


def _list_new_texts(paper: Paper) -> list[str]:
    pages = islice(pypdfium2.PdfDocument(paper.pdf), paper.pages - paper.repeated)
    return [page.get_textpage().get_text_bounded().replace("\r", "") for page in pages]


def _draw_distinct_scans(papers: Sequence[Paper]) -> dict[bytes, bool]:
    """Each distinct picture of a scanned page, and whether its text is new to the case."""
    pictures: dict[bytes, bool] = {}
    for paper in (one for one in papers if one.scanned):
        for at, picture in enumerate(draw_grey_pages(paper.pdf, SCAN_DPI)):
            pictures.setdefault(picture, at < paper.pages - paper.repeated)
    return pictures


def _recognise_page(picture: bytes) -> str:
    """The text of a picture as ``draw_grey_pages`` gives it: one detection, each line once."""
    header, _, pixels = picture.partition(b"\n")
    page = np.frombuffer(pixels, np.uint8).reshape(-1, int(header.split()[1]))
    signs, lines = models.list_signs(), []
    for box in find_lines(page, SCAN_DPI):
        best = models.recognise(cut_quick(page, box))[0].argmax(1).tolist()
        lines.append("".join(signs[answer] for answer, _ in groupby(best)))
    return "\n".join(lines)


def _load_name_model(installed: Installed) -> Callable[[str], object]:
    """A function that runs the model once on each passage of a text that may hold a name."""
    vocabulary = Vocabulary(installed.pieces, uncased=installed.model.uncased)
    graph, head = str(installed.graph), load_head(installed)
    session = open_first_layers(graph, head.layer) if head else open_session(graph)

    def ask(passages: Sequence[Sequence[int]]) -> list[Answer]:
        for tokens in passages:
            session.run(None, {"ids": np.array([tokens], np.int64)})
        return [() for _ in passages]

    return Scorer(vocabulary, ask).score_words

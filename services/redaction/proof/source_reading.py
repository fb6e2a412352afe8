"""The verifier's one reading of a source's pages: every word with the box of its ink.

Pages are read as a whole file's are (``ocr``), writing that is turned or pale included. A page with
a planted name is read with them, and each part of it must be found at its place. Lines that
come with a page as typed are only sampled. If the sample differs, the page is read whole; if it
plainly says something else, every page is. The grounds of typed pages are read by their
``bands`` of ink, and then so is the page with the planted name.
"""

import math
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count

import cv2
import numpy as np
from numpy.typing import NDArray
from PIL import Image

from services.redaction.proof import planting
from services.redaction.proof.control import require_read_in_place
from services.redaction.proof.pages.evidence import Evidence
from services.redaction.proof.pages.sharing import _ALIKE, _OTHER
from services.redaction.proof.pages.typed_lines import TypedLines, place_typed
from services.redaction.proof.recognition import model_client, ocr
from services.redaction.proof.recognition.morphology import spans
from services.redaction.proof.recognition.placed_words import LEVEL, Cut, PageReading, Word
from services.redaction.proof.recognition.shaded_blocks import read_shaded_blocks

_LEAST_CONTRAST = 24  # levels
_RULE = 25  # pixels, or the box's height and a half: so long a run of ink is a line, not a letter
_ABOVE_RULE = 0.7  # of a word's height, from the top

cv2.setNumThreads(1)


def read_source(evidence: Evidence) -> dict[int, PageReading]:
    """The reading of each page that an engine could read; none without an engine.

    Raises:
        Corrupt: ``verifier-control-failed``.
        Unavailable: ``engine-stopped``.
    """
    engine = ocr.choose_engine() if evidence.models else ocr.available()
    if engine is None:
        return {}
    asked: list[tuple[int, TypedLines]] = []
    planted = planting.ground_to_read() if evidence.are_grounds else Cut(planting.page_to_read())

    def list_pictures() -> Iterator[Image.Image]:
        yield planted.picture
        for number in evidence.pages:
            if (picture := evidence.picture(number)) is not None:
                key = ascii((evidence.sample_key, evidence.hash_page(number))).encode()
                typed = TypedLines(picture, evidence.pages[number].words, key)
                asked.append((number, typed))
                yield typed.blank(picture) if typed.words else picture

    name, readings = ocr.name_engine(engine), {}
    try:
        found = ocr.read_all(
            list_pictures(), engine, ocr.DPI, whole=True, by_bands=evidence.are_grounds
        )
        control = next(found)
        planted_words, _ = _list_words(control or [], planted.picture)
        require_read_in_place([planted.locate(word) for word in planted_words])
        alike = {}
        for at, reads in enumerate(found):
            number, typed = asked[at]
            if reads is None or (picture := evidence.picture(number)) is None:
                continue
            if typed.words:
                alike[number] = typed.compare_sample(reads[0])
            if (shaded := [] if typed.words else read_shaded_blocks(picture, engine)) is None:
                continue
            sure, doubtful = _list_words([*reads, *shaded], picture)
            words, digest = place_typed(typed.words) + sure, evidence.hash_page(number)
            readings[number] = PageReading(name, digest, picture.size, words, doubtful)
    finally:
        model_client.close()
    distrusted = min(alike.values(), default=1) < _OTHER
    again = {
        number: replace(evidence.pages[number], words=())
        for number, share in alike.items()
        if distrusted or share < _ALIKE
    }
    readings = {number: one for number, one in readings.items() if number not in again}
    return readings | (read_source(replace(evidence, pages=again)) if again else {})


def _list_words(reads: Sequence[ocr.Read], page: Image.Image) -> list[tuple[Word, ...]]:
    """The sure words and the doubtful ones, their lines numbered through all the reads."""
    grey, numbers = np.asarray(page), count()
    found: list[list[Word]] = [[], []]
    for read in reads:
        lines = {line: next(numbers) for line in dict.fromkeys(word.line for word in read.words)}
        found[read.doubtful] += [
            _fit_to_ink(word._replace(line=lines[word.line]), grey) for word in read.words
        ]
    return [tuple(words) for words in found]


def _fit_to_ink(word: Word, grey: NDArray[np.uint8]) -> Word:
    """An engine's box may take in a rule, or part of the next line: the word's own rows stay."""
    left, top, right, bottom = (max(edge, 0) for edge in word.box)
    shades = grey[top:bottom, left:right].astype(np.int16)
    if word.way != LEVEL or not shades.size:
        return word
    depth = np.abs(shades - int(np.median(shades)))
    if depth.max() < _LEAST_CONTRAST:
        return word
    ink = depth > depth.max() // 2
    run = np.ones((1, max(_RULE, 3 * len(ink) // 2) | 1), np.uint8)
    ink &= cv2.morphologyEx(ink.view(np.uint8), cv2.MORPH_OPEN, run, borderValue=0) == 0
    rows = ink.sum(axis=1)
    bands = list(spans((rows > rows.max() // 8).tolist(), 1))
    if not bands:
        return word
    first, last = max(bands, key=lambda band: rows[band[0] : band[1]].sum())
    reach = (last - first) // 2  # for the few strokes above and below the small letters
    top_row, end_row = next(one for one in spans(rows.tolist(), 1) if one[1] >= last)
    first, last = max(top_row, first - reach), min(end_row, last + reach)
    columns = np.flatnonzero(ink[first : first + math.ceil(_ABOVE_RULE * (last - first))].any(0))
    start, end = left + int(columns[0]), left + int(columns[-1]) + 1
    return word._replace(
        text=word.text.strip("_") or word.text, box=(start, top + first, end, top + last)
    )

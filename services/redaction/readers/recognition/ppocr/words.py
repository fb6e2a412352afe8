"""A line cut into words, each with the box of its ink.

Recognition says roughly where each sign stands. The ink says where a word ends, and where there is
writing of which recognition said nothing.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from itertools import pairwise
from statistics import fmean, median
from typing import Any, NamedTuple

import cv2
import numpy as np
from numpy.typing import NDArray

from services.redaction.readers.recognition.ppocr.joined_figures import part_at_walls
from services.redaction.readers.recognition.ppocr.lines import ReadLine, Sign
from services.redaction.readers.recognition.ppocr.models import Grey

Mask = NDArray[np.bool_]

_HIGH, _ROOM = 32, 8  # pixels of a line's box, and above and below it
_BEYOND = 24  # pixels by which a line's first and last strokes may leave its box
_CORE = 5  # pixels to either side of the middle, which every letter reaches
_INK, _LEAST_INK = 0.35, 12  # of the line's contrast; shades
_RULE = 2 * _HIGH
_WALL = 0.85  # of the height of a line's box: no figure is so high
_SPACE, _SIGN = 18, 26  # pixels: a gap that parts words; the furthest a sign's ink is from it
_NEARLY, _NARROW = 0.75, 5  # of a line's usual space, and pixels at least
_CONTEXT = 24  # pixels to either side of a word that count for its being handwritten
_CLAUSE = re.compile(r"[^\W\d][:;,][^\W\d]|[^\W\d]:[\d(]")
_FULL_WIDTH = {code: code - 0xFEE0 for code in range(0xFF01, 0xFF5F)}


class FoundWord(NamedTuple):
    """A word, its box on the page in pixels, and how sure its least and its average letter are.

    ``text`` is empty for writing that was not read at all.
    """

    text: str
    box: tuple[float, float, float, float]
    least: float
    mean: float
    handwritten: bool


def find_words(page: Grey, line: ReadLine) -> list[FoundWord]:
    """The words of a line from its beginning, without those that have no ink."""
    pixel = line.box.high / _HIGH
    long = max(round(line.box.long / pixel), 1)
    size = long + 2 * _BEYOND, _HIGH + 2 * _ROOM
    tall = line.box._replace(long=size[0] * pixel, high=size[1] * pixel)
    ink, walls = _find_ink(tall.cut(page, *size))
    matrix = tall.map_to_page(*size)
    columns = ink[_ROOM:-_ROOM].sum(0)
    signs = [one._replace(text=one.text.translate(_FULL_WIDTH)) for one in line.signs]
    signs = [one._replace(at=_BEYOND + one.at * long) for one in signs]
    space = _SPACE if line.hand.mean() > 0 else _measure_space(signs, columns)
    spaced = _part_words(signs, columns, space)
    words = [part for word in spaced for part in part_at_walls(word, walls, columns)]
    frames = np.linspace(_BEYOND, _BEYOND + long, len(line.hand))
    hand = np.interp(np.arange(size[0]), frames, line.hand)
    found = []
    for word, start, end in _share_columns(words, columns):
        left, right = _trim_columns(word, columns, start, end)
        near = hand[max(left - _CONTEXT, 0) : right + _CONTEXT][
            columns[max(left - _CONTEXT, 0) : right + _CONTEXT] > 0
        ]
        own = hand[left:right][columns[left:right] > 0]
        by_hand = bool(own.size and own.sum() + near.sum() / 2 > 0)
        spared = 0 if by_hand else _ROOM  # print that reaches further is the next line's
        down, across = np.nonzero(ink[spared : size[1] - spared, left:right])
        if not own.size or (not word and np.ptp(down) < 2 * _CORE):
            continue
        corners = [(across + left + x, down + spared + y) for x in (0, 1) for y in (0, 1)]
        x, y = matrix[:, :2] @ np.concatenate(corners, axis=1) + matrix[:, 2:]
        sure = [one.sure for one in word if one.text.isalnum()] or [one.sure for one in word]
        box = (float(x.min()), float(y.min()), float(x.max()), float(y.max()))
        text = "".join(one.text for one in word)
        found.append(FoundWord(text, box, min(sure, default=0), fmean(sure or [0]), by_hand))
    return found


def _find_ink(cut: Grey) -> tuple[Mask, list[int]]:
    """The strokes of a line, dark or light, without rules and without other lines' letters.

    The columns in which upright rules stand come second.
    """
    low, ground, high = np.percentile(cut[_ROOM:-_ROOM], (3, 50, 97))
    rim = np.median(cut[[_ROOM, -_ROOM - 1]])  # heavy letters may take most of their box
    light = high - ground > ground - low and high - rim > rim - low
    shape = np.ones((_HIGH // 2 + 1,) * 2, np.uint8)
    depth = cv2.morphologyEx(cut, cv2.MORPH_TOPHAT if light else cv2.MORPH_BLACKHAT, shape)
    least = max(_INK * np.percentile(depth[_ROOM:-_ROOM], 98), _LEAST_INK)
    ink = (depth > least).astype(np.uint8)
    walls = np.flatnonzero(ink[_ROOM:-_ROOM].mean(axis=0) > _WALL).tolist()
    for rule in ((1, _RULE + 1), (len(cut) - 1, 1)):
        whole = cv2.morphologyEx(ink, cv2.MORPH_OPEN, np.ones(rule, np.uint8), borderValue=0)
        whole[cv2.morphologyEx(whole, cv2.MORPH_OPEN, np.ones((_ROOM, _ROOM), np.uint8)) > 0] = 0
        ink[cv2.dilate(whole, np.ones((3, 3), np.uint8)) > 0] = 0
    under = ink[len(cut) // 2 + _CORE :]  # what is left of a line that was written on
    under[cv2.morphologyEx(under, cv2.MORPH_OPEN, np.ones((1, _BEYOND - 1), np.uint8)) > 0] = 0
    _, labels, stats, _ = cv2.connectedComponentsWithStats(ink)
    tops, heights = stats[:, 1], stats[:, 3]
    middle = len(cut) // 2
    reaches = (tops < middle + _CORE) & (tops + heights > middle - _CORE)
    own = reaches | ((tops >= _ROOM) & (tops + heights <= len(cut) - _ROOM))
    own &= (stats[:, 0] < cut.shape[1] - _BEYOND) & (stats[:, 0] + stats[:, 2] > _BEYOND)
    own[0] = False
    kept: Mask = own[np.asarray(labels, np.int32)]
    return kept, walls


def _measure_space(signs: Sequence[Sign], columns: NDArray[Any]) -> float:
    """The gap that parts two letters on a printed line, judged by the spaces that were read."""
    gaps = [
        _find_gap(columns, before.at, after.at)[1]
        for before, sign, after in zip(signs, signs[1:], signs[2:], strict=False)
        if sign.text.isspace()
    ]
    return min(max(_NEARLY * median(gaps or [_SPACE]), _NARROW), _SPACE)


def _part_words(signs: Sequence[Sign], columns: NDArray[Any], space: float) -> Iterator[list[Sign]]:
    """Words end at spaces, and where the model left one out: at a wide gap, a colon, a tick."""
    word: list[Sign] = []
    address = "@" in _join(signs)
    for sign in signs:
        blank = sign.text.isspace() or (sign.text == "_" and not (word and address))
        if word and (
            blank
            or _is_symbol(sign) != _is_symbol(word[-1])
            or _CLAUSE.fullmatch(_join([*word[-2:], sign]))
            or _find_gap(columns, word[-1].at, sign.at)[1] > _choose_gap(word[-1], sign, space)
        ):
            yield word
            word = []
        word += [] if blank else [sign]
    if word:
        yield word


def _choose_gap(before: Sign, sign: Sign, space: float) -> float:
    """Figures and stops have room of their own, so only a wide gap parts them."""
    letters = before.text.isalpha() and sign.text.isalpha()
    return space if letters or (before.text in ".?!" and sign.text.isupper()) else _SPACE


def _join(signs: Sequence[Sign]) -> str:
    return "".join(one.text for one in signs)


def _is_symbol(sign: Sign) -> bool:
    """Whether it is a tick, a box or the like, or what the model takes one for."""
    kind = unicodedata.category(sign.text[0])
    return kind == "Lo" or (kind == "So" and sign.text != "°") or sign.text == "√"


def _find_gap(columns: NDArray[Any], start: float, end: float) -> tuple[int, int]:
    """The middle of the widest run of columns with the least ink, and its width if it has none."""
    first = min(int(start), len(columns) - 1)
    between = columns[first : max(int(end) + 1, first + 1)].tolist()
    least, best, run = min(between), (0, 0), 0
    for at, ink in enumerate(between, 1):
        run = run + 1 if ink == least else 0
        if run > best[1]:
            best = (at, run)
    return first + best[0] - (best[1] + 1) // 2, 0 if least else best[1]


def _trim_columns(
    word: Sequence[Sign], columns: NDArray[Any], left: int, right: int
) -> tuple[int, int]:
    """A word's columns up to the first gap as wide as one of its letters, on either side."""
    if len(word) < 2:  # noqa: PLR2004
        return left, right
    first, last = word[0].at, word[-1].at
    inked = left + np.flatnonzero(columns[left:right])
    gaps = np.flatnonzero(np.diff(inked) > (last - first) / (len(word) - 1))
    starts, ends = inked[gaps + 1], inked[gaps] + 1
    return int(max(starts[starts <= first], default=left)), int(
        min(ends[ends > last], default=right)
    )


def _share_columns(
    words: Sequence[list[Sign]], columns: NDArray[Any]
) -> Iterator[tuple[list[Sign], int, int]]:
    """Each word with its columns. Much ink far from any sign is a word without signs."""
    edge = Sign("", -_SIGN, 0.0), Sign("", len(columns) + _SIGN, 0.0)
    left = 0
    for word, following in pairwise([[edge[0]], *words, [edge[1]]]):
        last, first = word[-1].at, following[0].at
        skipped = np.count_nonzero(columns[int(last + _SIGN) : max(int(first - _SIGN), 0)]) > _HIGH
        if skipped:
            end = _find_gap(columns, last, last + _SIGN)[0] if word[0].text else 0
            start = _find_gap(columns, first - _SIGN, first)[0]
        else:
            end = start = _find_gap(columns, last, first)[0] if word[0].text else 0
        if not following[0].text:
            end, start = end if skipped else len(columns), len(columns)
        if word[0].text:
            yield word, left, end
        if skipped:
            yield [], end, start
        left = start

"""A close column of single figures, which text detection takes for one line on its side.

Such a line is cut at its gaps. It is a column only if every piece stands upright, is surely read
as a figure, and is level with a row of the page. A number on its side fails all three.
"""

import math
import re
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import Executor

import cv2
import numpy as np

from services.redaction.readers.recognition.ppocr.detection import LineBox
from services.redaction.readers.recognition.ppocr.lines import ReadLine, read_lines
from services.redaction.readers.recognition.ppocr.models import Grey

_FIGURE = re.compile(r"\d{1,2}|[YNX]")  # forms are also answered with these letters
_SURE = 0.8
_LEVEL = 0.3  # of a row's height, between its middle and a figure's
_ROOM = 1.5  # of a figure's height: the model expects paper round its ink
_SPECK = 0.3  # of the highest piece


def part_columns(page: Grey, lines: list[ReadLine], pool: Executor) -> list[ReadLine]:
    """Return the lines, with each column of figures replaced by a line for every figure."""
    sense_by_way: Counter[int] = Counter()
    for line in lines:
        sense_by_way[line.box.quarters] += round(line.sense)
    upright = max(sense_by_way, key=sense_by_way.__getitem__, default=0)
    rows = [line.box for line in lines if line.box.quarters == upright]
    parted = []
    for line in lines:
        is_sideways = (line.box.quarters - upright) % 2 == 1
        figures = _read_column(page, line.box, rows, pool) if is_sideways else []
        if figures:
            # Detection may have found one of the figures by itself as well.
            parted += [figure for figure in figures if not _lies_in_row(figure.box, rows)]
        else:
            parted.append(line)
    return parted


def _read_column(
    page: Grey, column: LineBox, rows: Sequence[LineBox], pool: Executor
) -> list[ReadLine]:
    """Return the figures of a column, or nothing if it is writing on its side."""
    pieces = _cut_at_gaps(page, column, -90.0 * rows[0].quarters)
    is_level = all(any(_is_level(piece, row) for row in rows) for piece in pieces)
    if len(pieces) <= 1 or not is_level:
        return []
    boxes = [
        piece._replace(long=piece.long + piece.high, high=_ROOM * piece.high) for piece in pieces
    ]
    figures = read_lines(page, boxes, pool)
    if len(figures) == len(pieces) and all(map(_is_upright_figure, figures, pieces)):
        return figures
    return []


def _cut_at_gaps(page: Grey, column: LineBox, angle: float) -> list[LineBox]:
    """Return the box of the ink between each two gaps, as a line that runs at an angle."""
    size = max(round(column.long), 1), max(round(column.high), 1)
    _, ink = cv2.threshold(column.cut(page, *size), 0, 1, cv2.THRESH_BINARY_INV | cv2.THRESH_OTSU)
    ink[ink.all(axis=1)] = 0  # the side of a cell
    ink[:, ink.all(axis=0)] = 0  # the rule between two cells
    edges = np.flatnonzero(np.diff(ink.any(axis=0), prepend=False, append=False)).tolist()
    to_page = column.map_to_page(*size)
    pieces = []
    for start, end in zip(edges[::2], edges[1::2], strict=True):
        _, first, _, width = cv2.boundingRect(ink[:, start:end])
        x, y = to_page @ ((start + end) / 2, first + width / 2, 1)
        pieces.append(LineBox(float(x), float(y), width, end - start, angle))
    highest = max((piece.high for piece in pieces), default=0)
    return [piece for piece in pieces if piece.high > _SPECK * highest]


def _is_upright_figure(line: ReadLine, ink: LineBox) -> bool:
    """Return whether a figure was surely read, and is higher than wide as an upright one is."""
    text = "".join(sign.text for sign in line.signs).strip()
    if not _FIGURE.fullmatch(text) or min(line.sureness, default=0.0) < _SURE:
        return False
    return line.box.quarters == ink.quarters and ink.long <= len(text) * ink.high


def _is_level(figure: LineBox, row: LineBox) -> bool:
    _, down = _measure_offset(figure, row)
    return down < _LEVEL * row.high


def _lies_in_row(figure: LineBox, rows: Sequence[LineBox]) -> bool:
    for row in rows:
        along, _ = _measure_offset(figure, row)
        if along < row.long / 2 and _is_level(figure, row):
            return True
    return False


def _measure_offset(figure: LineBox, row: LineBox) -> tuple[float, float]:
    """Return how far the middles of a figure and a row are apart, along the row and across it."""
    cos, sin = math.cos(math.radians(figure.angle)), math.sin(math.radians(figure.angle))
    x, y = figure.x - row.x, figure.y - row.y
    return abs(x * cos + y * sin), abs(y * cos - x * sin)

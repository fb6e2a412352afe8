"""Finds lines on a picture and reads them with the PP-OCR models. Runs in ``model_program``."""

import math
import re
from collections.abc import Iterator
from statistics import fmean, median
from typing import Any

import cv2
import numpy as np
import onnxruntime
from numpy.typing import NDArray
from PIL import Image

from services.redaction.proof.recognition.placed_words import Cut, Word

Grey = NDArray[np.uint8]
Row = tuple[str, float, tuple[int, int, int, int], tuple[int, int]]

_LONGEST, _STEP = 1280, 32  # pixels of the picture in which lines are found
_TEXT, _LINE = 0.3, 0.45  # how likely a point is text, and a whole line on average
_GROWN = 1.5  # the model marks a line's core: times its area over its perimeter is added round it
_THINNEST = 2
_HIGH, _NARROWEST, _WIDEST = 48, 96, 3200  # pixels of a line as it is read
_UPRIGHT = 90.0  # of a hundred: a line that is read less surely may be upside down


class Models:
    """Both models, loaded from their paths, each on one thread."""

    def __init__(self, detection: str, recognition: str) -> None:
        cv2.setNumThreads(1)
        onnxruntime.disable_telemetry_events()
        self._detection, self._recognition = _load(detection), _load(recognition)
        listed = self._recognition.get_modelmeta().custom_metadata_map["character"]
        self._letters = ["", *listed.splitlines(), " "]

    def read(self, pixels: bytes, wide: int, *, one_line: bool) -> list[list[Row]]:
        """The words of each line of a grey picture, from the top."""
        grey = np.frombuffer(pixels, np.uint8).reshape(-1, wide)
        if one_line:
            return [self._read_line(Cut(Image.fromarray(grey)))]
        lines = []
        for cut in self._find_lines(grey):
            words = self._read_line(cut)
            if _measure_confidence(words) < _UPRIGHT or abs(cut.unit.imag) > abs(cut.unit.real):
                words = max(words, self._read_line(cut.rotate(180)), key=_measure_confidence)
            lines += [words] if words else []
        return _in_reading_order(lines)

    def _find_lines(self, grey: Grey) -> Iterator[Cut]:
        high, wide = grey.shape
        scale = min(1.0, _LONGEST / max(high, wide))
        size = [max(round(side * scale), 1) for side in (wide, high)]
        small = cv2.resize(grey, size, interpolation=cv2.INTER_AREA)
        padded = np.pad(small, [(0, -side % _STEP) for side in small.shape], mode="edge")
        likely = _run(self._detection, padded)[0]
        marked = cv2.dilate((likely > _TEXT).astype(np.uint8), np.ones((2, 2), np.uint8))
        for outline in cv2.findContours(marked, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]:
            (x, y), (long, thick), degrees = cv2.minAreaRect(outline)
            left, top, across, down = cv2.boundingRect(outline)
            own = likely[top : top + down, left : left + across]
            if min(long, thick) < _THINNEST or own[own > _TEXT].sum() < _LINE * (own > _TEXT).sum():
                continue
            if long < thick:
                long, thick, degrees = thick, long, degrees + 90
            if long < 1.5 * thick:  # a letter or two show no direction
                long, thick, degrees = across, down, 0.0
            more = _GROWN * long * thick / (long + thick)
            sides = complex(long + more, thick + more)
            yield _cut_out(grey, complex(x, y) / scale, sides / scale, (degrees + 90) % 180 - 90)

    def _read_line(self, cut: Cut) -> list[Row]:
        wide, high = cut.picture.size
        scaled = min(max(round(wide * _HIGH / high), 1), _WIDEST)
        line = cv2.resize(np.asarray(cut.picture), (scaled, _HIGH))
        line = np.pad(line, ((0, 0), (0, max(_NARROWEST - scaled, 0))), constant_values=128)
        likely = _run(self._recognition, line)
        best = likely.argmax(1)
        steps = [at for at in range(len(best)) if best[at] and (not at or best[at] != best[at - 1])]
        text = "".join(self._letters[best[at]][:1] or " " for at in steps)
        places = [(at + 0.5) * line.shape[1] / len(best) * wide / scaled for at in steps]
        half = median(np.diff(places)) / 2 if places[1:] else high / 4
        rows = []
        for found in re.finditer(r"\S+", text):
            first, last = found.start(), found.end() - 1
            box = (round(places[first] - half), 0, round(places[last] + half), high)
            word = cut.locate(Word(found[0], box))
            sure = fmean(float(likely[at, best[at]]) for at in steps[first : last + 1])
            rows.append((word.text, round(100 * sure, 1), word.box, word.way))
        return rows


def _load(path: str) -> Any:
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    options.enable_cpu_mem_arena = False
    options.log_severity_level = 4
    return onnxruntime.InferenceSession(path, options, providers=["CPUExecutionProvider"])


def _run(model: Any, grey: NDArray[Any]) -> NDArray[np.float32]:
    shades = np.repeat((grey.astype(np.float32) / 127.5 - 1)[None, None], 3, axis=1)
    answer: NDArray[np.float32] = model.run(None, {model.get_inputs()[0].name: shades})[0][0]
    return answer


def _cut_out(grey: Grey, middle: complex, sides: complex, degrees: float) -> Cut:
    unit = complex(math.cos(math.radians(degrees)), math.sin(math.radians(degrees)))
    origin = middle - unit * sides / 2
    matrix = np.array([[unit.real, -unit.imag, origin.real], [unit.imag, unit.real, origin.imag]])
    size = (max(round(sides.real), 1), max(round(sides.imag), 1))
    flags = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
    level = cv2.warpAffine(grey, matrix, size, flags=flags, borderMode=cv2.BORDER_REPLICATE)
    return Cut(Image.fromarray(level), origin, unit)


def _measure_confidence(words: list[Row]) -> float:
    return sum(len(one[0]) * one[1] for one in words) / max(sum(len(one[0]) for one in words), 1)


def _in_reading_order(lines: list[list[Row]]) -> list[list[Row]]:
    """Lines that are level with each other become one, from left to right."""
    rows: list[list[list[Row]]] = []
    for line in sorted(lines, key=lambda one: one[0][2][1] + one[0][2][3]):
        _, top, _, bottom = line[0][2]
        if rows and (top + bottom) / 2 < rows[-1][0][0][2][3]:
            rows[-1].append(line)
        else:
            rows.append([line])
    return [
        [word for line in sorted(row, key=lambda one: one[0][2][0]) for word in line]
        for row in rows
    ]

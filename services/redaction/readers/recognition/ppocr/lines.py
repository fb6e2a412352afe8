"""What each line says: read quickly, and where that leaves a doubt exactly and the other way up."""

from collections.abc import Sequence
from concurrent.futures import Executor
from dataclasses import dataclass, replace
from functools import partial
from itertools import groupby
from statistics import fmean
from typing import NamedTuple

import numpy as np

from services.redaction.readers.recognition.ppocr import handwriting, models
from services.redaction.readers.recognition.ppocr.detection import LineBox
from services.redaction.readers.recognition.ppocr.models import EXACT, FRAME, QUICK, Floats, Grey

_QUICK_SHARE = 0.8  # of a line's box: the quick model has no rows for its margins
_WIDEST = 6400  # pixels of a line
_SURE_SIGN, _SURE_LINE = 0.8, 0.9
_CLEAN, _PALE = 0.95, 64  # a line's average letter; its contrast in shades
_UPSIDE_DOWN = 0.9
_SAMPLE, _LONG = 3, 12.0  # lines, and their length in heights
_PITCH, _NARROWEST = 14.0, 0.65  # pixels that a sign of clean print needs; of a line's width
_CLEARLY, _FEW = 1.1, 2.0  # two letters say nothing of how they lie: "No" is "ON"


class Sign(NamedTuple):
    """A letter, figure or space: where along its line it stands, from 0 to 1, and how sure."""

    text: str
    at: float
    sure: float


@dataclass(frozen=True, slots=True, eq=False)
class ReadLine:
    """A line in the direction it was read in; ``hand`` is above 0 along its handwriting."""

    box: LineBox
    signs: tuple[Sign, ...]
    hand: Floats

    @property
    def sureness(self) -> list[float]:
        """How sure each letter and figure is; not the signs without case that ticks are read as."""
        return [s.sure for s in self.signs if s.text.isdigit() or s.text.lower() != s.text.upper()]

    @property
    def mean(self) -> float:
        """How sure the average letter is; 0 without any."""
        return fmean(self.sureness or [0.0])

    @property
    def sense(self) -> float:
        """How much was read, less what was guessed."""
        return sum(2 * sure - 1 for sure in self.sureness)


def read_lines(page: Grey, boxes: Sequence[LineBox], pool: Executor) -> list[ReadLine]:
    """Every line. The longest few say which way up the page lies, and how clean its print is."""
    longest = sorted(boxes, key=lambda box: box.long / box.high, reverse=True)[:_SAMPLE]
    sample = dict(zip(longest, pool.map(partial(_read_line, page, 1.0), longest), strict=True))
    votes = [0.0] * 4
    for line in filter(None, sample.values()):
        votes[line.box.quarters] += line.sense
    narrow = max(map(_find_narrowing, filter(None, sample.values())), default=1.0)

    def read(box: LineBox) -> ReadLine | None:
        if box in sample:
            return sample[box]
        likelier = max(box, box.flip(), key=lambda way: votes[way.quarters])
        return _read_line(page, narrow if box.long > _LONG * box.high else 1.0, likelier)

    return list(filter(None, pool.map(read, boxes)))


def cut_quick(page: Grey, box: LineBox, narrow: float = 1.0) -> Grey:
    """A line as the quick model wants it."""
    inner = box._replace(high=_QUICK_SHARE * box.high)
    return inner.cut(page, _measure_width(box, narrow), QUICK)


def _measure_width(box: LineBox, narrow: float = 1.0) -> int:
    return FRAME * round(min(max(narrow * EXACT * box.long / box.high, EXACT), _WIDEST) / FRAME)


def _find_narrowing(line: ReadLine) -> float:
    """How much narrower such a line could be given to the model, which costs by the pixel."""
    if min(line.sureness, default=0.0) < _SURE_SIGN:
        return 1.0
    return min(max(_PITCH * len(line.signs) / _measure_width(line.box), _NARROWEST), 1.0)


def _read_line(page: Grey, narrow: float, box: LineBox) -> ReadLine | None:
    """The line; None for the back of the sheet showing through, which no copy keeps."""
    line = _read_quickly(page, box, narrow)
    # The model can read a few words upside down, and would then place them in reverse.
    start = box.cut(page, _measure_width(box), EXACT)
    flipped = len(line.signs) > 1 and models.judge_upside_down(start) > _UPSIDE_DOWN
    if flipped or line.mean < _SURE_LINE:
        other = _read_quickly(page, box.flip(), narrow)
        lead = 1 / _CLEARLY if flipped and line.sense > _FEW else _CLEARLY
        if other.sense > max(lead * line.sense, _FEW) and other.mean >= line.mean / _CLEARLY:
            line = other
    pale = np.ptp(np.percentile(start, (2, 98))) < _PALE
    if (pale or line.mean < _CLEAN) and _is_mirrored(page, line):
        return None if pale else replace(line, signs=())
    if min(line.sureness, default=0.0) >= _SURE_SIGN:
        return line
    likely, _ = models.recognise(line.box.cut(page, _measure_width(box), EXACT))
    exact = replace(line, signs=_decode(likely))
    return exact if exact.sense >= line.sense / _CLEARLY else line


def _is_mirrored(page: Grey, line: ReadLine) -> bool:
    """Whether a line makes clearly more sense in a mirror: there "ylliT" is a name."""
    if len(line.signs) <= _FEW:
        return False
    cut = cut_quick(page, line.box)
    ways = (cut[:, ::-1], cut[::-1]) if line.mean < _SURE_LINE else (cut[:, ::-1],)
    read = (replace(line, signs=_decode(models.recognise(way)[0])) for way in ways)
    least = max(_CLEARLY * line.sense, 2 * _FEW)
    return any(one.mean >= _CLEAN and one.sense > least for one in read)


def _read_quickly(page: Grey, box: LineBox, narrow: float) -> ReadLine:
    likely, features = models.recognise(cut_quick(page, box, narrow))
    return ReadLine(box, _decode(likely), handwriting.judge_frames(features))


def _decode(likely: Floats) -> tuple[Sign, ...]:
    """One sign for each run of frames with the same answer."""
    best, names = likely.argmax(1), models.list_signs()
    sure, signs = likely[np.arange(len(best)), best].tolist(), []
    for answer, run in groupby(range(len(best)), best.tolist().__getitem__):
        if answer:
            frames = list(run)
            at = (fmean(frames) + 0.5) / len(best)
            signs.append(Sign(names[answer], at, max(sure[frame] for frame in frames)))
    return tuple(signs)

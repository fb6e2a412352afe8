"""The lines on which a form's answers stand, whether they are drawn or typed as underscores.

Such a line stays where it is when the name on it goes. Its ends are walls, like those of a cell:
the caption before it and whatever follows it stay in place, and the label stands on it.

That holds only for a line whose ends tell nothing of a hidden name. One that ends with its answer,
or that may have been pushed along by a name before it, is left to ``ground_room`` to refuse.
"""

import re
from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

import numpy as np
from PIL import Image

from services.redaction.domain.reading.model import Word
from services.redaction.domain.reading.typed_page import WELL_PAST
from services.redaction.editions.pages.drawing.pixels import Region
from services.redaction.editions.pages.lines.segments import Segmenter
from services.redaction.editions.pages.typed.ground_room import list_lines_under
from services.redaction.editions.pages.typed.line_setter import PageWords
from services.redaction.editions.pages.typed.pieces import measure
from services.redaction.imaging.ruled_lines import Rules

_UNDERSCORES = re.compile("_{3,}")
_SAME_ROW = 0.5  # ems between the base lines of a caption and of the answer that is typed beside it
_EARLY = 0.3  # ems by which an answer may begin before its line
_AT_WALL = 2.0  # points: a line that ends so near a wall is a side of that cell


class _Line(NamedTuple):
    """A line in points from the left. ``blank`` is the word that has it, if it is typed."""

    left: float
    right: float
    blank: Word | None = None


class FormLines(Rules):
    """The rules of a typed page's ground, with the ends of its form's lines among the walls."""

    def __init__(self, image: Image.Image, dpi: float, around: float) -> None:
        super().__init__(image, dpi, around)
        self.ground = np.asarray(image)
        self._ends: dict[float, set[float]] = {}  # by the base line of an answer

    def walls(self, top: float, bottom: float) -> list[float]:
        """Return the walls beside a line of words, from left to right."""
        ends = {end for base, own in self._ends.items() if top < base < bottom for end in own}
        return sorted([*super().walls(top, bottom), *ends])

    def find(self, words: PageWords, segmenter: Segmenter, boxes: Sequence[Region]) -> list[Word]:
        """Note the lines in each row that loses a word; return the words that are such lines."""
        typed = [word for word in words.page.words if word.start in words.runs]
        hidden = [word for word in typed if segmenter.touching(word.start, word.end)]
        bases = np.array([words.runs[word.start][0].base for word in typed])
        blanks = []
        for name in hidden:
            run = words.runs[name.start][0]
            if run.base in self._ends:
                continue
            is_level = np.abs(bases - run.base) <= _SAME_ROW * run.size
            row = [typed[number] for number in np.flatnonzero(is_level).tolist()]
            row.sort(key=attrgetter("x0"))
            lost = [word for word in row if segmenter.touching(word.start, word.end)]
            drawn = list_lines_under(self.ground, self._scale, run.base, run.size)
            lines = [_Line(left, right) for left, right in drawn]
            for word in row:
                if not _UNDERSCORES.search(words.reading.text, word.start, word.end):
                    continue
                if word not in lost and not any(box.meets(word) for box in boxes):
                    lines += _list_typed_lines(word, words)
            lines.sort(key=attrgetter("left"))

            walls = super().walls(name.y0, name.y1)
            ends = self._ends[run.base] = set()
            for line in _select_fixed(lines, row, lost, walls, run.size):
                for end in (line.left, line.right):
                    if not any(abs(end - wall) <= _AT_WALL for wall in walls):
                        ends.add(end)
                if line.blank and line.blank not in blanks:
                    blanks.append(line.blank)
        return blanks


def _list_typed_lines(word: Word, words: PageWords) -> Iterator[_Line]:
    """Yield the rows of underscores in a word, which may also hold their captions."""
    for run in words.runs[word.start]:
        text, face = words.reading.text[run.start : run.end], words.substitutes[run.font].face
        for row in _UNDERSCORES.finditer(text):
            text = text.replace("\u00ad", "-")
            scale = (run.x1 - run.x0) / measure(text, face, 1)
            left, right = (run.x0 + scale * measure(text[:end], face, 1) for end in row.span())
            yield _Line(left, right, word)


def _select_fixed(
    lines: Sequence[_Line],
    row: Sequence[Word],
    lost: Sequence[Word],
    walls: Sequence[float],
    size: float,
) -> Iterator[_Line]:
    """Yield the lines of a row that run well past their answers, and follow no ``lost`` word."""
    fixed_places = [0.0, *walls]
    for line in lines:
        answer = [
            word
            for word in row
            if word != line.blank and word.x0 < line.right and line.left < word.x1
        ]
        if not answer:
            continue
        begins_on_line = answer[0].x0 >= line.left - _EARLY * size
        runs_past = line.right - max(word.x1 for word in answer) > WELL_PAST * size
        since = max(place for place in fixed_places if place <= max(line.left, 0) + _AT_WALL)
        is_pushed = any(since <= word.x0 and word.x1 <= line.left for word in lost)
        if begins_on_line and runs_past and not is_pushed:
            fixed_places.append(line.right)
            yield line._replace(left=min(line.left, answer[0].x0))

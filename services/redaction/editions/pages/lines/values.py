"""The hidden values of a line: their words, and the chips that are to stand for them."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import compress, pairwise

import numpy as np
from numpy.typing import NDArray

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Word
from services.redaction.editions.faces import find_plain_face
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import LABEL_SHADE, Chip, ChipKey, Chips
from services.redaction.editions.pages.drawing.ink import Mask, to_pixels
from services.redaction.editions.pages.lines.label_key import FORMS, LabelKey
from services.redaction.editions.pages.lines.segments import GOES_ON, Item, Segment
from services.redaction.editions.pages.lines.strip_places import LEGIBLE, gone
from services.redaction.editions.typeset.content import bracketed

_LARGEST = 12.0  # points: of a label
_SMALLER = 0.85  # of its size: the next size that is tried
_LARGE = 2.5  # times as high as the words that a watermark lies across
_APART = 2.0  # heights of a word: what lies further off gets a cover of its own


@dataclass(frozen=True, slots=True)
class Label:
    """Chips side by side, each with what it says."""

    chips: tuple[tuple[str, Chip], ...] = ()

    @property
    def width(self) -> int:
        """In pixels."""
        return sum(chip.width for _, chip in self.chips)

    @property
    def height(self) -> int:
        """In pixels."""
        return max((chip.height for _, chip in self.chips), default=0)

    def write_on(self, canvas: Canvas, left: int, top: int) -> None:
        """Put it on a page."""
        at = left
        for text, chip in self.chips:
            if chip.shades is None:
                canvas.cover((at, top, at + chip.width, top + self.height), LABEL_SHADE)
            canvas.write(chip, at, top, text)
            at += chip.width


@dataclass(frozen=True, slots=True)
class Value:
    """Words side by side that go whole, and the ``items`` that are set for them at a ``size``."""

    words: tuple[Word, ...]
    items: tuple[Item, ...]
    size: float
    key: LabelKey = field(default_factory=LabelKey, compare=False)

    @property
    def text(self) -> str:
        """What the text layer says in its place."""
        said = (item for item in self.items if item.text != GOES_ON)
        return "".join(bracketed(item.text) if item.label else item.text for item in said)

    def list_boxes(self, scale: float) -> list[PixelBox]:
        """Its words in pixels, and the spaces between them, where a hyphen may be unread."""
        boxes = [to_pixels(word, scale) for word in self.words]
        spaces = [(a[2], max(a[1], b[1]), b[0], min(a[3], b[3])) for a, b in pairwise(boxes)]
        return boxes + [one for one in spaces if one[0] < one[2] and one[1] < one[3]]

    def list_keys(self, form: int = 0) -> list[ChipKey]:
        """Its chips, with the labels whole or, in form 1, as letters of the page's key."""
        face = find_plain_face()
        return [
            ChipKey(self.key.write(item, form), item.label, self.size, face) for item in self.items
        ]

    def draw_labels(self, chips: Chips) -> Iterator[Label]:
        """Its label in every legible size, and then so as letters: the best first."""
        for form in FORMS:
            yield from self.draw_sizes(chips, form)

    def draw_sizes(self, chips: Chips, form: int) -> Iterator[Label]:
        """One form of its label, from its full size down to the smallest that is legible."""
        keys, size = self.list_keys(form), self.size
        drawn = chips.draw(keys)
        said = [(bracketed(key.text) if key.label else key.text, drawn[key]) for key in keys]
        yield Label(tuple(said))
        while size > LEGIBLE:
            size = max(size * _SMALLER, LEGIBLE)
            yield Label(tuple((text, chip.scaled(size / self.size)) for text, chip in said))


def list_values(
    segment: Segment,
    remarks: Collection[Word],
    size: float,
    least: float = 0,
    key: LabelKey | None = None,
) -> list[Value]:
    """The values of a touched segment from left to right; ``remarks`` are words without ink.

    Labels are first tried in ``least`` points or more.
    """
    set_anew = [item for item in segment.items or () if item.word is None]
    hidden, size = set(gone(segment)), max(min(max(round(size), LEGIBLE), _LARGEST), least)
    groups: list[tuple[list[Word], list[Item]]] = []
    last = None
    for word in (word for word in segment.words if word not in remarks):
        if word in hidden:
            items = [item for item in set_anew if word.start <= item.at < word.end]
            new = [item for item in items if item.text != GOES_ON]
            if last is None or any(item.label for item in new) or _lie_apart(last, word):
                groups.append(([word], new or items))
            else:
                groups[-1][0].append(word)
                groups[-1][1].extend(new)
        last = word if word in hidden else None
    key = key or LabelKey()
    return [Value(tuple(words), tuple(items), size, key) for words, items in groups]


def _lie_apart(left: Word, right: Word) -> bool:
    return right.x0 - left.x1 > _APART * max(left.y1 - left.y0, right.y1 - right.y0)


def _find_watermarks(boxes: NDArray[np.int_]) -> Mask:
    """Which boxes lie across the middle of a much lower one."""
    left, top, right, bottom = boxes.T
    high, middle = bottom - top, (top + bottom) / 2
    across = np.zeros(len(boxes), np.bool_)
    for at in np.flatnonzero(high > _LARGE * np.quantile(high, 0.25)) if len(boxes) else ():
        level = (top[at] < middle) & (middle < bottom[at]) & (_LARGE * high < high[at])
        across[at] = (level & (left[at] + 1 < right) & (left + 1 < right[at])).any()
    return across


class Neighbours:
    """The boxes of a page's words in pixels, and those that covers and labels have ``taken``.

    Large words that lie across others are ``watermarks``, and nobody's neighbours.
    """

    def __init__(self, words: Sequence[Word], scale: float) -> None:
        edges = np.array([word[2:6] for word in words], float).reshape(-1, 4) * scale
        first = np.floor(edges[:, :2])
        boxes = np.hstack([first, np.maximum(np.ceil(edges[:, 2:]), first + 1)]).astype(int)
        across = _find_watermarks(boxes)
        self._words, self._boxes = list(compress(words, ~across)), boxes[~across]
        self.watermarks: list[PixelBox] = list(map(tuple, boxes[across].tolist()))
        self.taken: list[PixelBox] = []

    def find(self, window: PixelBox) -> dict[Word, PixelBox]:
        """The words that reach into a window."""
        left, top, right, bottom = self._boxes.T
        met = (left < window[2]) & (top < window[3]) & (right > window[0]) & (bottom > window[1])
        boxes = zip(np.flatnonzero(met).tolist(), self._boxes[met].tolist(), strict=True)
        return {self._words[at]: tuple(box) for at, box in boxes}

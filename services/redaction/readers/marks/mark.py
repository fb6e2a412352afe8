"""A mark on a page, and how it lies to the words."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from services.redaction.domain.detection.sender_marks import BLACKED_OUT
from services.redaction.readers.base.lines import Box, RawWord

COVER = BLACKED_OUT
"""A box in the place of words."""
REDACTION = "redaction"
"""Words that can be read, though the sender meant them not to be."""
CODE = "code"
"""A bar code, which becomes a region."""
RING, HIGHLIGHT, SHADE, UNDERLINE = "ringed", "highlighted", "shaded", "underlined"
COMMENT, DRAWING, PICTURE, UNREAD = "comment", "drawing", "picture", "not read"

OPTIONS = frozenset(
    ("yes", "no", "y", "n", "n/a", "unknown", "low", "standard", "medium", "high", "male", "female")
)
_TOP, _HEAD, _FOOT = 0.12, 0.2, 0.9  # of a page's height
_LETTER = 0.6  # of a word's height


class Mark(NamedTuple):
    """What a mark is called, and its box in points; ``on_words`` unless it stands by itself."""

    name: str
    box: Box
    on_words: bool = False


def get_box(word: RawWord) -> Box:
    """The box of a word."""
    return word.x0, word.y0, word.x1, word.y1


def pad_box(box: Sequence[float], margin: float) -> tuple[int, int, int, int]:
    """A box with a margin, in whole points."""
    x0, y0, x1, y1 = box
    return round(x0 - margin), round(y0 - margin), round(x1 + margin), round(y1 + margin)


def is_within(box: Box, others: Iterable[Box], margin: float = 2.0) -> bool:
    """Whether a box lies in one of the others, but for a margin."""
    return any(
        max(x0 - box[0], y0 - box[1], box[2] - x1, box[3] - y1) <= margin
        for x0, y0, x1, y1 in others
    )


def measure_gap(word: RawWord, box: Box) -> float:
    """How far a word stands to the left or right of a box; less than 0 where they overlap."""
    return max(box[0] - word.x1, word.x0 - box[2])


def find_level_words(box: Box, words: Iterable[RawWord]) -> list[RawWord]:
    """The words whose middle lies at the height of a box."""
    top, bottom = 2 * box[1], 2 * box[3]
    return [word for word in words if top <= word.y0 + word.y1 <= bottom]


def find_words_under(box: Box, words: Iterable[RawWord]) -> list[RawWord]:
    """The words of which a box takes half, or more than a letter."""
    return [
        word
        for word in find_level_words(box, words)
        if min(word.x1, box[2]) - max(word.x0, box[0])
        >= min((word.x1 - word.x0) / 2, _LETTER * word.size)
    ]


def find_neighbours(box: Box, words: Iterable[RawWord]) -> tuple[bool, bool]:
    """Whether a word stands a space or two before a box, and whether one does after it."""
    near = [w for w in find_level_words(box, words) if measure_gap(w, box) <= max(w.size, 10.0)]
    return any(w.x0 < box[0] for w in near), any(w.x1 > box[2] for w in near)


def is_letterhead(box: Box, words: Iterable[RawWord], height: float) -> bool:
    """Whether a box lies at the head or foot of its page and follows no word."""
    outer = (box[1] <= _TOP * height and box[3] <= _HEAD * height) or box[1] >= _FOOT * height
    return outer and not find_neighbours(box, words)[0]


def is_option(word: RawWord) -> bool:
    """Whether a word is one of the answers that forms print to choose from."""
    text = word.text.casefold().strip(".,;*()/")
    return text in OPTIONS or OPTIONS.issuperset(text.split("/"))

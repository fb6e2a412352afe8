"""Whether a word can be seen: does the drawn page have any ink where the word should stand?

Text under a black box, behind a picture, white on white, or on a layer that is switched off has
none. Such words are kept for detection and never count as part of what the page shows.

The ink in a word's place may be another's: a pattern that lies over it, or a caption on a black
box. So a word shows only if the page looks different without it. Where words stand in one place,
the page is drawn with one of them at a time.
"""

from collections.abc import Callable, Collection, Sequence
from itertools import chain
from operator import sub

from services.redaction.readers.base.lines import Box, RawWord
from services.redaction.readers.recognition.ocr import GreyImage

DPI = 72
_LEAST_CONTRAST = 10
_MARGIN_ACROSS, _MARGIN_DOWN = 0.1, 0.3
_MOST_LAYERS = 4
_NARROW = 2  # letters: "ll" is higher than wide, and has no ink in its middle

Rows = list[tuple[int, int]]
"""Where the middle of a word's box lies among the pixels; none where it is too small to tell."""

Placed = tuple[RawWord, Rows]

DrawWithout = Callable[[Collection[int]], GreyImage]
"""Draws the page without some text objects, which are known by their addresses."""


def split_by_sight(
    words: list[RawWord], dpi: float, draw: DrawWithout, texts: Collection[int] = ()
) -> tuple[list[RawWord], list[RawWord]]:
    """The words that show and those that do not. ``texts`` are all text objects of the page."""
    drawn, scale = draw(()), dpi / 72
    lettered, signs = [], []
    for word in words:
        if any(map(str.isalnum, word.text)):
            lettered.append((word, _rows(word, drawn, scale)))
        else:
            # A comma or an underscore has no ink in the middle of its line.
            signs.append((word, _list_rows((word.x0, word.y0, word.x1, word.y1), drawn, scale)))
    unseen = {id(word) for word, rows in lettered if rows and not _has_ink(rows, drawn.pixels)}
    layers = _layers([(word, rows) for word, rows in lettered if id(word) not in unseen], drawn)
    unseen |= _inkless([*layers, signs] if signs else layers, drawn, draw, texts)
    return [w for w in words if id(w) not in unseen], [w for w in words if id(w) in unseen]


def _rows(word: RawWord, drawn: GreyImage, scale: float) -> Rows:
    """The rows of the middle of the word's box, from where its ink mostly is."""
    across, down = word.x1 - word.x0, word.y1 - word.y0
    if across < down and len(word.text) > _NARROW:  # rotated: the middle lies along the other side
        left, right = word.x0 + _MARGIN_DOWN * across, word.x1 - _MARGIN_DOWN * across
        top, bottom = word.y0 + _MARGIN_ACROSS * down, word.y1 - _MARGIN_ACROSS * down
    else:
        margin = _MARGIN_ACROSS * across if len(word.text) > 1 else 0  # the stem of "L" is its edge
        # Underscores have no ink at this height, and a tenth of a long row would be a whole answer.
        margin *= 1 - word.text.count("_") / len(word.text)
        left, right = word.x0 + margin, word.x1 - margin
        top, bottom = word.y0 + _MARGIN_DOWN * down, word.y1 - _MARGIN_DOWN * down
    return _list_rows((left, top, right, bottom), drawn, scale)


def _list_rows(box: Box, drawn: GreyImage, scale: float) -> Rows:
    """Return the rows of a box, from its middle on."""
    left, top, right, bottom = box
    x0, x1 = max(int(left * scale), 0), min(int(right * scale) + 1, drawn.width)
    y0, y1 = max(int(top * scale), 0), min(int(bottom * scale) + 1, drawn.height)
    if x1 - x0 < 2 or y1 - y0 < 2:  # noqa: PLR2004 - nothing to compare
        return []
    middle = (y0 + y1) // 2
    return [
        (y * drawn.width + x0, y * drawn.width + x1)
        for y in (*range(middle, y1), *range(y0, middle))
    ]


def _has_ink(rows: Rows, pixels: bytes) -> bool:
    """Whether there is more than one shade."""
    lowest, highest = 255, 0
    for start, end in rows:
        row = pixels[start:end]
        lowest, highest = min(lowest, *row), max(highest, *row)
        if highest - lowest >= _LEAST_CONTRAST:
            return True
    return False


def _layers(words: Sequence[Placed], drawn: GreyImage) -> list[list[Placed]]:
    """The words in layers within which none stands on another; those of one object stay together.

    More than a few layers are not told apart.
    """
    items: dict[frozenset[int], list[Placed]] = {}
    for word, rows in words:
        items.setdefault(word.items, []).append((word, rows))
    layers: list[tuple[bytearray, list[Placed]]] = []
    for inside in items.values():
        places = [row for _, rows in inside for row in rows]
        free = next((one for one in layers if _is_free(places, one[0])), None)
        if free is None and len(layers) < _MOST_LAYERS:
            layers.append((bytearray(drawn.width * drawn.height), []))
        taken, layer = free or layers[-1]
        for start, end in places:
            taken[start:end] = b"\x01" * (end - start)
        layer += inside
    return [layer for _, layer in layers]


def _is_free(places: Rows, taken: bytearray) -> bool:
    return all(taken.find(1, start, end) < 0 for start, end in places)


def _inkless(
    layers: Sequence[Sequence[Placed]], drawn: GreyImage, draw: DrawWithout, texts: Collection[int]
) -> set[int]:
    """The words, by identity, that leave no ink when no other layer is drawn.

    Each is drawn with all of its text objects; one that has none cannot be left out to see.
    """
    items = [frozenset[int]().union(*(word.items for word, _ in layer)) for layer in layers]
    every = frozenset[int]().union(*items)
    # A line that begins with a space of its own names only that among its objects.
    bare = draw(every.union(texts)).pixels
    found: set[int] = set()
    for layer, own in zip(layers, items, strict=True):
        alone = (drawn if own == every else draw(every - own)).pixels
        found |= {
            id(word) for word, rows in layer if rows and word.items and _is_alike(rows, bare, alone)
        }
    return found


def _is_alike(rows: Rows, first: bytes, second: bytes) -> bool:
    """Whether two drawings show the same there."""
    apart = chain.from_iterable(map(sub, first[a:b], second[a:b]) for a, b in rows)
    return all(abs(one) < _LEAST_CONTRAST for one in apart)

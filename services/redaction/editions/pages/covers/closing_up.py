"""Closes a recognised line up around its labels, so that no gap tells the length of a name.

The words that follow are the source's own pixels, shifted along the line. That is done only in a
band of plain paper that holds all of the line's ink and no other, with no mark just after its end.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise, zip_longest
from typing import NamedTuple

import numpy as np

from services.redaction.domain.copies.page_changes import PixelBox
from services.redaction.domain.reading.model import Word
from services.redaction.editions.pages.drawing.canvas import Canvas
from services.redaction.editions.pages.drawing.chips import ON_CHIP, Chips
from services.redaction.editions.pages.drawing.ink import (
    Ink,
    Mask,
    grow_mask,
    join_boxes,
    to_pixels,
)
from services.redaction.editions.pages.lines.label_key import FORMS
from services.redaction.editions.pages.lines.values import Label, Neighbours, Value

_PLAIN, _PAPER = 24, 225  # shades: what differs by more is a mark, and darker paper is shaded
_SPACE = 0.3  # of a label's size, on either side of it
_COLUMN, _LINED_UP = 1.0, 0.5  # of the words' size: a gap before a column, alone or under another
_BESIDE = 2.0  # of the words' size: a mark so near after a line belongs to its last word
_BELOW = 0.4  # of the words' size: a rule so near below them is a form's writing line
_MARGIN = 12.0  # points of the page's edge that stay empty
_ON_BASE = 0.4  # of the ink in a line's fullest row: the lowest row with so much is its base


class Closed(NamedTuple):
    """How far each word of a line was shifted, and where each value's label is; in pixels."""

    shifts: dict[Word, int]
    labels: list[tuple[int, int]]


class _Piece(NamedTuple):
    """Words that stay, between two values or beside one, and the columns that their ink has."""

    words: list[Word]
    left: int
    right: int


def close_up(
    canvas: Canvas,
    words: Sequence[Word],
    values: Sequence[Value],
    chips: Chips,
    neighbours: Neighbours,
    anchor: tuple[float, float] | None,
) -> Closed | None:
    """Close up the line of these words; None, with nothing changed, where that could do harm.

    ``anchor`` is the place in points that a centred or right-aligned line keeps, and the share of
    the line that lies left of it.
    """
    scale, wide = canvas.scale, canvas.image.width
    first = 0 if anchor else max(words.index(values[0].words[0]) - 1, 0)
    boxes = {word: to_pixels(word, scale) for word in words[first:]}
    ink = Ink(canvas.grey, scale, list(boxes.values()), wide if anchor else 0, wide)
    others = [box for word, box in neighbours.find(ink.window).items() if word not in boxes]
    if ink.inverted or ink.paper < _PAPER or _has_columns(ink, list(boxes.values()), others):
        return None
    spans = [value.list_boxes(scale) for value in values]
    hidden = [box for span in spans for box in span]
    staying = {w: box for w, box in boxes.items() if all(w not in v.words for v in values)}
    going = ink.claim(hidden, [*others, *staying.values()])
    stays = ink.claim(list(staying.values()), [*others, *hidden]) & ~going
    pieces = _cut(ink, staying, stays, going, spans)
    line = ink.bound(going | stays)
    if pieces is None or line is None:
        return None
    left = min(pieces[0].left, line[0]) if anchor else pieces[0].right
    band = (left, line[1] - 1, max(line[2], pieces[-1].right), line[3] + 1)
    marks = (ink.grey < ink.paper - _PLAIN) & ~grow_mask(going | stays, ink.fringe, ink.fringe)
    shifted = ink.draw([(one.left, band[1], one.right, band[3]) for one in pieces])
    marks &= ~(ink.draw(hidden) | (shifted & ink.draw(list(staying.values()))))  # pale points
    marks |= (ink.ink & ~going & ~stays) | ink.draw(neighbours.taken)
    solid = marks & ~grow_mask(ink.find_specks(others), 1, 1)
    beside = round(_BESIDE * ink.size) * bool(pieces[-1].words)
    written_on = ink.level_rules[ink.at((*band[:3], band[3] + round(_BELOW * ink.size)))].any()
    if written_on or solid[ink.at((band[0], band[1], band[2] + beside, band[3]))].any():
        return None
    start, limit = _measure_room(ink, marks, band, wide)
    start = start if anchor else left
    base = _find_base(ink, stays)
    for labels in _draw_labels(values, chips):
        places, end = _lay_out(pieces, labels, round(_SPACE * values[0].size * scale))
        off = round(anchor[0] * scale - anchor[1] * (end - places[0])) - places[0] if anchor else 0
        high = max(label.height for label in labels)
        middle = join_boxes(hidden)[1::2]
        top = (sum(middle) - high) // 2 if base is None else base - round(ON_CHIP * high)
        tall = (start, min(top, band[1]), limit, max(top + high, band[3]))
        plates = [
            (x + off, top, x + off + one.width, top + high)
            for x, one in zip(places[1::2], labels, strict=True)
        ]
        fits = end + off <= limit and (not anchor or places[0] + off >= start)
        if fits and not any(solid[ink.at(plate)].any() for plate in plates):
            break
    else:
        return None
    canvas.give_up(ink.draw([band]), ink.left, ink.top)
    strip = (start, band[1], limit, band[3])
    canvas.cover(strip, canvas.measure_paper(strip))
    shifts = {}
    for piece, place in zip(pieces, places[::2], strict=True):
        if piece.words and (anchor or piece is not pieces[0]):
            canvas.move((piece.left, band[1], piece.right, band[3]), place + off - piece.left)
            shifts.update(dict.fromkeys(piece.words, place + off - piece.left))
    for label, plate in zip(labels, plates, strict=True):
        canvas.defer(label, plate)
    neighbours.taken += [(min(left, places[0] + off), tall[1], end + off, tall[3])]
    return Closed(shifts, [plate[::2] for plate in plates])


def _has_columns(ink: Ink, boxes: Sequence[PixelBox], others: Sequence[PixelBox]) -> bool:
    """Whether a word follows a wide gap, or a lesser one and begins where another line's does."""
    for before, box in pairwise(boxes):
        gap = (box[0] - before[2]) / ink.size
        if gap > _COLUMN or (
            gap > _LINED_UP and any(abs(o[0] - box[0]) <= ink.fringe for o in others)
        ):
            return True
    return False


def _cut(
    ink: Ink,
    staying: dict[Word, PixelBox],
    stays: Mask,
    going: Mask,
    spans: Sequence[Sequence[PixelBox]],
) -> list[_Piece] | None:
    """What stands before, between and after the values; None if no clean cut parts them."""
    kept = np.flatnonzero(stays.any(axis=0)) + ink.left
    lost = np.flatnonzero(going.any(axis=0)) + ink.left
    extents = [join_boxes(span)[::2] for span in spans]
    pieces, used = [], 0
    for before, after in zip([None, *extents], [*extents, None], strict=True):
        low, high = before[1] if before else ink.left, after[0] if after else ink.right
        words = [word for word, box in staying.items() if low <= (box[0] + box[2]) // 2 < high]
        if not words:
            edge = low if before else min(high, int(lost.min(initial=high))) - ink.fringe
            pieces.append(_Piece([], edge, edge))
            continue
        columns = kept[(low <= kept) & (kept < high)]
        x0, _, x1, _ = join_boxes(staying[word] for word in words)
        left, right = int(columns.min(initial=x0)) - 1, int(columns.max(initial=x1 - 1)) + 2
        left = max(left, ink.left)
        if left < low or right > high or ((left <= lost) & (lost < right)).any():
            return None
        pieces.append(_Piece(words, left, right))
        used += columns.size
    whole = used == kept.size and sum(len(piece.words) for piece in pieces) == len(staying)
    return pieces if whole else None


def _measure_room(ink: Ink, marks: Mask, band: PixelBox, wide: int) -> tuple[int, int]:
    """From where to where a band's paper is empty. Painted so far, its ends tell no length."""
    columns = np.flatnonzero(marks[ink.at(band)[0]].any(axis=0)) + ink.left
    margin, clear = round(_MARGIN * ink.scale), ink.size // 2
    start = int(columns[columns < band[0]].max(initial=margin - clear)) + clear
    limit = int(columns[columns >= band[2]].min(initial=wide - margin + clear)) - clear
    return min(start, band[0]), max(limit, min(band[2] + 1, wide))


def _find_base(ink: Ink, stays: Mask) -> int | None:
    """The base line of the words that stay, if there is ink enough to tell."""
    rows = stays.sum(axis=1)
    if rows.max() < ink.size / 2:
        return None
    return int(ink.top + np.flatnonzero(rows >= _ON_BASE * rows.max())[-1] + 1)


def _draw_labels(values: Sequence[Value], chips: Chips) -> Iterator[tuple[Label, ...]]:
    for form in FORMS:
        yield from zip(*(value.draw_sizes(chips, form) for value in values), strict=True)


def _lay_out(
    pieces: Sequence[_Piece], labels: Sequence[Label], space: int
) -> tuple[list[int], int]:
    """Where each piece and label begins, in turn, and where the last ends."""
    places, at = [], pieces[0].left
    for piece, label in zip_longest(pieces, labels):
        for width in (piece.right - piece.left, label.width if label else 0):
            places.append(at)
            at += width + space * bool(width)
    return places[:-1], at - space

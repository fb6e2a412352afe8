"""Puts a page of letters, lines and flat fills into a palette. A photograph does not go in."""

from typing import Any

import cv2
import numpy as np
from numpy.typing import NDArray
from PIL import Image

_GREYS = (255, 0, 72, 145, 218)  # paper, ink, the soft edges of letters, the ground of labels
_FLATS, _TINTS = 48, 16  # colours of fills; others, for logos and coloured letters
_PALE_FILLS = 8
_BLOCK, _MOST_COLOURS = 8, 50_000
_MOST_TONED = 0.005  # of a page, in continuous tones: less than a passport photograph
_OFF, _OFF_MEAN = 64, 14  # levels by which a point and a block of a coloured page may change
_FAINT = 18  # levels: half of the step from the paper to the next grey
_WHITE = 0xFFFFFFFF


def index_page(page: Image.Image, cleared: Image.Image) -> tuple[bytes, bytes] | None:
    """The palette and each point's index, or None if they would not be true to the page.

    Both are RGB; ``cleared`` has what is nearly white as white, and nearly black as black.
    """
    codes = _pack(cleared)
    _restore_fills(_pack(page), codes)
    inked = codes != _WHITE
    colours, where = _number_colours(codes[inked])
    flats = _rank_flat_colours(codes)[:_FLATS]
    toned = inked.copy()
    toned[inked] = ~np.isin(colours, flats)[where]
    if (
        not 0 < colours.size <= _MOST_COLOURS
        or _list_blocks(toned).all(axis=(1, 3)).mean() > _MOST_TONED
    ):
        return None
    palette = np.array([*([one] * 3 for one in _GREYS), *_unpack(flats)], np.int32)
    own = _unpack(colours)
    if (others := own[where[(np.ptp(own, axis=1) > _OFF_MEAN)[where] & toned[inked]]]).size:
        tints = Image.fromarray(others[None]).quantize(_TINTS, Image.Quantize.FASTOCTREE)
        palette = np.vstack([palette, np.reshape(tints.getpalette() or [], (-1, 3))])
    far = (palette**2).sum(axis=1) - 2 * (own @ palette.T)
    far[np.ix_(np.ptp(own, axis=1) == 0, np.ptp(palette, axis=1) > _OFF_MEAN)] = 1 << 20  # no tint
    nearest = far.argmin(axis=1)
    indexes = np.zeros(codes.shape, np.uint8)
    indexes[inked] = nearest[where]
    made, table = Image.fromarray(indexes), palette.astype(np.uint8).tobytes()
    made.putpalette(table)
    is_true = np.abs(palette[nearest] - own).max() <= _OFF and _keeps_shades(made, page, cleared)
    return (table, indexes.tobytes()) if is_true else None


def _number_colours(codes: NDArray[Any]) -> tuple[NDArray[Any], NDArray[Any]]:
    """The distinct colours, and which each point has. Only the first of each run is sorted."""
    starts = np.flatnonzero(np.diff(codes, prepend=~codes[:1]))
    colours, where = np.unique(codes[starts], return_inverse=True)
    return colours, where.repeat(np.diff(starts, append=codes.size))


def _keeps_shades(made: Image.Image, page: Image.Image, cleared: Image.Image) -> bool:
    """Whether the greys are as near as the verifier wants, and no stroke sank into its ground."""
    shown, first, second = (np.asarray(one.convert("L"), np.int16) for one in (made, page, cleared))
    off = shown - shown.clip(np.minimum(first, second), np.maximum(first, second))
    means = np.asarray(Image.fromarray(off.astype(np.float32)).reduce(_BLOCK))
    plain = cv2.morphologyEx(shown, cv2.MORPH_GRADIENT, np.ones((5, 5), np.uint8)) == 0
    limits = (off, _OFF), (means, _OFF_MEAN), (off * plain, _FAINT)
    return all(np.abs(one).max() <= most for one, most in limits)


def _restore_fills(source: NDArray[Any], cleared: NDArray[Any]) -> None:
    """A pale fill comes back as a plain rectangle, in which nothing nearly white can hide.

    A white cell in it stays white.
    """
    white, square = cleared == _WHITE, np.ones((_BLOCK + 1,) * 2, np.uint8)
    for colour in _rank_flat_colours(np.where(white, source, _WHITE))[:_PALE_FILLS]:
        own = (source == colour).view(np.uint8)
        broad = cv2.morphologyEx(own, cv2.MORPH_OPEN, square)
        for outline in cv2.findContours(own, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]:
            left, top, wide, high = cv2.boundingRect(outline)
            box = np.s_[top : top + high, left : left + wide]
            if broad[box].any() and own[box].mean() > 1 / 2:
                paper = (source[box] == _WHITE).view(np.uint8)
                cells = cv2.morphologyEx(paper, cv2.MORPH_OPEN, square, iterations=2, borderValue=0)
                cells = cv2.morphologyEx(cells, cv2.MORPH_CLOSE, square, iterations=4)
                cleared[box][white[box] & (cells == 0)] = colour


def _rank_flat_colours(codes: NDArray[Any]) -> NDArray[Any]:
    """The colours that fill a whole block, apart from the paper, the commonest first."""
    blocks = _list_blocks(codes)
    first = blocks[:, :1, :, :1]
    found = first[:, 0, :, 0][(blocks == first).all(axis=1).all(axis=2)]
    flats, counts = np.unique(found[found != _WHITE], return_counts=True)
    return np.asarray(flats[counts.argsort()[::-1]])


def _list_blocks(points: NDArray[Any]) -> NDArray[Any]:
    high, wide = (size // _BLOCK for size in points.shape)
    return points[: high * _BLOCK, : wide * _BLOCK].reshape(high, _BLOCK, wide, _BLOCK)


def _pack(picture: Image.Image) -> NDArray[Any]:
    return cv2.cvtColor(np.asarray(picture), cv2.COLOR_RGB2RGBA).view(np.uint32)[:, :, 0]


def _unpack(codes: NDArray[Any]) -> NDArray[Any]:
    return codes.view(np.uint8).reshape(-1, 4)[:, :3]

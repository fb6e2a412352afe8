"""How a stretch of text or a label is given to the template, in colours that can be read."""

from collections import Counter
from collections.abc import Iterable
from functools import lru_cache
from typing import Any

from services.redaction.editions.apply import Piece
from shared.office.colours import BLACK, WHITE, Colour, mix_colours, name_colour, write_colour
from shared.office.text_styles import PLAIN

_CONTRAST = 4.5  # what WCAG asks of text
_LINEAR = 0.04045  # up to here a channel of sRGB is proportional to its light
_NOTE_INK = "404b5a"
_SIZES = ((88, 85), (115, 100), (135, 120), (170, 145))  # percent: below the first, the second
_LARGEST = 180
_SURELY_LONG = 3  # letters under which a line is too long to be part of a letter


def find_usual_size(pieces: Iterable[Piece]) -> int:
    """The size that most of the shown text has."""
    sizes: Counter[int] = Counter()
    for piece in pieces:
        sizes[piece.style.size] += 0 if piece.label else len(piece.text)
    return max(sizes, key=sizes.__getitem__, default=PLAIN.size) or PLAIN.size


def choose_size(piece: Piece, usual: int) -> int:
    """One of a few sizes, in percent of the copy's usual one."""
    size = 100 * piece.style.size // usual
    return next((shown for below, shown in _SIZES if size < below), _LARGEST)


def describe_look(piece: Piece, ground: str, size: int) -> str | dict[str, Any]:
    """The name of a look that the template has, or the properties of one; empty for plain text."""
    style = piece.style
    behind = style.highlight or ground
    ink = make_readable(_NOTE_INK if piece.look == "note" else style.ink, behind)
    look = {
        "ink": ink,
        "highlight": style.highlight,
        "italic": style.italic and not style.struck,  # the verifier could not read it
        "underlined": style.underlined,
        "struck": style.struck,
        "boxed": style.boxed,
        "size": size if size != PLAIN.size else 0,
    }
    if not any(look.values()):
        return piece.look
    if style.highlight or style.underlined or style.struck or style.boxed:
        # The verifier reads every page of a file with a line or box as small as a letter's part.
        words = piece.text.split() or [""]
        short = min(len(words[0]), len(words[-1])) < _SURELY_LONG or not piece.text.isascii()
        look["extent"] = 2.7 if short else 0.7
    return {name: value for name, value in {**look, "look": piece.look}.items() if value}


@lru_cache(maxsize=4096)
def make_readable(ink: str, ground: str) -> str:
    """The ink, or a darker or lighter one if it cannot be read on its ground; empty for black."""
    own, behind = _parse(ink, BLACK), _parse(ground, WHITE)
    if _measure_contrast(own, behind) < _CONTRAST:
        best = max(BLACK, WHITE, key=lambda one: _measure_contrast(one, behind))
        shades = (mix_colours(own, best, step / 10) for step in range(1, 10))
        readable = (one for one in shades if _measure_contrast(one, behind) >= _CONTRAST)
        own = best if name_colour(own) == "grey" else next(readable, best)
    return "" if own == BLACK else write_colour(own)


def _parse(written: str, otherwise: Colour) -> Colour:
    red, green, blue = bytes.fromhex(written) or otherwise
    return red, green, blue


def _measure_contrast(one: Colour, other: Colour) -> float:
    darker, lighter = sorted(map(_measure_light, (one, other)))
    return (lighter + 0.05) / (darker + 0.05)


def _measure_light(colour: Colour) -> float:
    shares = (value / 255 for value in colour)
    red, green, blue = (s / 12.92 if s <= _LINEAR else ((s + 0.055) / 1.055) ** 2.4 for s in shares)
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue

"""How text looks, as a sign after each of its characters.

The signs survive any cutting and joining of texts, until ``Assembly`` takes them off and records
the ranges. Each style that a file uses gets a private-use character of its own.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

BLACKED, BOLD = "\ufdd4", "\ufdd5"  # no characters: Unicode keeps them for a program's own use
_FIRST, _OVERFLOW = 0x10F000, 0x10FFFD
STYLE_SIGNS = f"{chr(_FIRST)}-{chr(_OVERFLOW)}"
LOOK_SIGNS = f"{BLACKED}{BOLD}{STYLE_SIGNS}"
"""Both are for character classes."""
_STYLE = re.compile(f"[{STYLE_SIGNS}]")
_STRETCH = re.compile(rf"[^\s{STYLE_SIGNS}]([{STYLE_SIGNS}])(?>[^\S\t\n]*+\S\1)*+")


class TextStyle(NamedTuple):
    """Colours are six hexadecimal digits, or empty; ``size`` is in percent of the file's usual."""

    ink: str = ""
    highlight: str = ""
    italic: bool = False
    underlined: bool = False
    struck: bool = False
    boxed: bool = False
    size: int = 100


PLAIN = TextStyle()
_SIGNS: dict[TextStyle, str] = {PLAIN: ""}
_STYLES: dict[str, TextStyle] = {}


def make_sign(style: TextStyle) -> str:
    """The sign of a style; after some thousand styles, one that stands for none."""
    if style not in _SIGNS:
        if _FIRST + len(_STYLES) == _OVERFLOW:
            return chr(_OVERFLOW)
        _SIGNS[style] = chr(_FIRST + len(_STYLES))
        _STYLES[_SIGNS[style]] = style
    return _SIGNS[style]


def strike_letter(signed: str) -> str:
    """One character and its signs, with a line through it."""
    style = _STYLES.get(signed[-1], PLAIN)
    return strip_styles(signed) + make_sign(style._replace(struck=True))


def strip_styles(text: str) -> str:
    """The text without the signs of styles."""
    return _STYLE.sub("", text)


def find_styled(text: str) -> Iterator[tuple[int, int, TextStyle | None]]:
    """Each stretch of one style within a line and cell, as a range of the text without signs.

    The text has no other signs. The style is None where there were too many to keep.
    """
    done = end = 0
    for found in _STRETCH.finditer(text):
        start = end + len(strip_styles(text[done : found.start()]))
        done, end = found.end(), start + len(strip_styles(found[0]))
        yield start, end, _STYLES.get(found[1])

"""What letters show that are stored as others: "\u00fe" in Wingdings is a box with a tick.

Only signs that forms and lists are made of, and joined letters of Calibri, which word processors
draw and say nothing of: what extractors give for "tt" is the number of the glyph. Fonts are known
by their names, as documents write them ("Wingdings 2", "ABCDEE+Wingdings-Regular").
"""

from __future__ import annotations

import re
from functools import lru_cache

TICKED, UNTICKED = "\u2612", "\u2610"
"""A box of a form, answered and not."""

_WINGDINGS: dict[int, str] = {
    0x4A: "\u263a", 0x4C: "\u2639", 0x6C: "\u25cf", 0x6E: "\u25a0", 0x6F: "\u2610", 0x71: "\u2751",
    0x72: "\u2752", 0x76: "\u2756", 0x78: "\u2612", 0x9F: "\u2022", 0xA7: "\u25aa", 0xA8: "\u2610",
    0xD8: "\u27a2", 0xE0: "\u2192", 0xE8: "\u2794", 0xFB: "\u2717", 0xFC: "\u2713", 0xFD: "\u2612",
    0xFE: "\u2611",
}  # fmt: skip
_FONTS: tuple[tuple[str, dict[int, str]], ...] = (
    ("wingdings2", {
        0x4F: "\u2717", 0x50: "\u2713", 0x51: "\u2612", 0x52: "\u2611", 0x53: "\u2612",
        0x54: "\u2612", 0x97: "\u25cf", 0xA2: "\u25a0", 0xA3: "\u2610",
    }),
    ("wingdings3", {}),
    ("wingdings", _WINGDINGS),
    ("webdings", {0x61: "\u2713", 0x63: "\u2610", 0x67: "\u25a0", 0x72: "\u2717"}),
    ("symbol", {0xB7: "\u2022", 0xD6: "\u2713"}),
    ("calibrilight", {}),
    ("calibri", {0x14C: "ft", 0x19E: "tf", 0x19F: "ti", 0x1A9: "tt", 0x1AB: "tti"}),
)  # fmt: skip
_PRIVATE = 0xF000
_NOT_NAME = re.compile(r"[^A-Za-z0-9]")


@lru_cache(maxsize=1024)
def signs_of(font: str) -> dict[int, str]:
    """What letters of a font show, for ``str.translate``; empty where they show themselves."""
    name = _NOT_NAME.sub("", font.rpartition("+")[2]).casefold()
    if name.startswith("opensymbol"):  # stands in for Symbol and Wingdings, and has letters too
        return {_PRIVATE + code: sign for code, sign in {**_WINGDINGS, 0xB7: "\u2022"}.items()}
    signs = next((signs for start, signs in _FONTS if name.startswith(start)), {})
    return {base + code: sign for code, sign in signs.items() for base in (0, _PRIVATE)}

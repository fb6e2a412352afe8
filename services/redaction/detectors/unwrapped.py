"""Text as it was written, before a mail program, a report writer or a scanner broke its lines.

Rules take a line's end for the end of something: of a field, an address, a signature. Where the
line merely was full, that parts a name from its title and a number from its last figures. The
answer is as long as the text, so offsets hold.
"""

from __future__ import annotations

import re
from itertools import pairwise

NOTHING = "\u200b"
"""Stands for a break inside a value; folding drops it."""

_NARROWEST, _WIDEST = 30, 132  # characters at which programs break lines
_RAGGED = 0.9  # letters of print differ in width, so full lines differ in length
_PARAGRAPH = re.compile(r"^[^\n]+(?:\n[^\n]+)+", re.MULTILINE)
_COLUMNS = re.compile(r"\t| \| |   |  [A-Z]{2,4}$")  # the last: initials that sign an entry
_PROSE = re.compile(r"(?<![^ ])[a-z]+,? (?:\S+ ){0,3}[a-z]+(?![^ ,.])")
_LABEL = r"[A-Z][\w'/.()-]*(?: [\w'/.()-]+){0,3} ?:(?!\d)|[a-z][\w.]*: "
_ITEM = r"[\s>*\u2022-]|\d{1,2}[.)] [A-Z]"
_STAMP = r"\[?\d{1,4}[/.:-]\d{1,2}(?:[/.:-]\d{1,4})?[\],:]? (?:[- A-Z]|\d\d?:?\d\d)|\d{4}  "
_BEGINS_ANEW = re.compile(f"{_LABEL}|{_ITEM}|{_STAMP}")
_ENDS = tuple(".:!?;")
_CUT_NUMBER = re.compile(r"\d[/-]\n\d")
_CUT_ADDRESS = re.compile(
    r"[\w.]@\n[a-z0-9]|\w\n@\w+\.\w|@[\w.-]+[.-]\n(?:com?|org|net|uk|nhs|gov|sch|ac|police)\b"
    r"|[a-z0-9][._-]\n[a-z0-9][\w.-]*@|(?:www\.|://|\.com/)\S*[/=_-]\n(?![A-Z][a-z]+\b)\w"
)


def unwrapped(text: str) -> str:
    """The text with a space, or ``NOTHING``, for each break that a full line made."""
    flowing = _PARAGRAPH.sub(_flowing, text)
    return text if flowing == text else flowing


def _flowing(paragraph: re.Match[str]) -> str:
    lines = paragraph[0].split("\n")
    width = max((len(line) for line in lines if " " in line), default=0)
    pieces = [line + _gap(line, following, width) for line, following in pairwise(lines)]
    return "".join([*pieces, lines[-1]])


def _gap(line: str, following: str, width: int) -> str:
    """What stood between two lines of a paragraph whose longest line is so wide."""
    first = following.partition(" ")[0]
    if not _NARROWEST <= width <= _WIDEST or len(line) + len(first) < width * _RAGGED:
        return "\n"
    if _COLUMNS.search(line) or _COLUMNS.search(following) or _BEGINS_ANEW.match(following):
        return "\n"
    joint = f"{line.rpartition(' ')[2]}\n{first}"
    if _CUT_NUMBER.search(joint) or _CUT_ADDRESS.search(joint):
        return NOTHING
    if line.endswith("-"):
        return "\n"
    if following[0].islower() or line.endswith(","):
        return " "
    return " " if _PROSE.search(line) and not line.endswith(_ENDS) else "\n"

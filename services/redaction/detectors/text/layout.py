"""Text as it was meant, without what typing habits and the width of a line did to it.

Rules take a line's end, or a wide gap, for the end of something: of a field, an address, a
signature. Where a line merely was full, or a typist left two spaces, that parts a name from its
title and a number from its last figures. Each answer is as long as the text, so offsets hold.
"""

import re
from itertools import pairwise

NOTHING = "\u200b"
"""Stands for a character that is not to be seen; folding drops it."""

_NARROWEST, _WIDEST = 30, 132  # characters at which programs break lines
_RAGGED = 0.9  # letters of print differ in width, so full lines differ in length
_PARAGRAPH = re.compile(r"^[^\n]+(?:\n[^\n]+)+", re.MULTILINE)
_COLUMNS = re.compile(r"\t| \| |   |  [A-Z]{2,4}$")  # the last: initials that sign an entry
_UNEVEN = ("  ", " \n", "\n ", "\n>", "\r")
_SPACIOUS = re.compile(r"^(?:[ >]|.*  ).*", re.MULTILINE)
_DOUBLED = re.compile(r"  (?=\S)(?!(?<=\d  )[A-Z])")  # but "26 Jan 27  New birth visit"
_LINE_END = re.compile(r"[ \r](?<![ \r].)[ \r]*+\n")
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


def evened(text: str) -> str:
    """The text without margins, marks of quotation and spaces too many; columns keep theirs."""
    if not any(sign in text for sign in _UNEVEN) and not text.startswith((" ", ">")):
        return text
    even = _SPACIOUS.sub(lambda line: _evened(line[0]), text)
    return _LINE_END.sub(lambda end: "\n".ljust(len(end[0]), NOTHING), even)


def _evened(line: str) -> str:
    words = line.lstrip(" >")
    if _COLUMNS.search(words.rstrip(" \r")):
        return line
    return _DOUBLED.sub(f" {NOTHING}", words).rjust(len(line), NOTHING)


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

"""The notes in which readers put formatting, shapes and pictures into words, such as "[red]".

They are no words of the sender's, so rules that read a cell or a line must see past them.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

_COLOUR = r"(?:light |dark )?(?:red|amber|yellow|green|blue|purple|pink|grey|filled black)"
_LOOK = rf"(?:highlighted(?: {_COLOUR})?|boxed|bold|underlined|in {_COLOUR})"
_NOTE = re.compile(
    rf"\[{_LOOK}(?:, in part|, [a-z]+ word)?: (?P<words>(?:[^\[\]\n]|\[[^\[\]\n]*\])*+)\]"
    rf"| ?\[(?:{_COLOUR}(?: row)?|drawn (?:ring|box|arrow|line|shape), position not shown"
    r"|small picture|picture, part \d{1,3}|picture left out(?:: the sender covered it)?)\]"
)
_PICTURE = re.compile(r"\[picture, part (\d{1,3})\]")


def find_pictures(text: str) -> Iterator[tuple[int, tuple[int, int]]]:
    """The number of each picture that was handed out as a part, with the range of its note."""
    return ((int(note[1]), note.span()) for note in _PICTURE.finditer(text))


def blank_pictures(text: str) -> str:
    """The text with spaces in place of those notes, which are alike in every document."""
    return _PICTURE.sub(lambda note: " " * len(note[0]), text)


def find_notes(text: str) -> Iterator[tuple[int, int]]:
    """The ranges that a reader added, in order; the sender's words inside a note are in none."""
    for note in _NOTE.finditer(text) if "[" in text else ():
        if note["words"] is None:
            yield note.span()
        else:
            yield note.start(), note.start("words")
            yield note.end("words"), note.end()


def strip_notes(text: str) -> str:
    """The text without the ranges of ``find_notes``."""
    return _NOTE.sub(r"\g<words>", text) if "[" in text else text

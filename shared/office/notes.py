"""Words that a reader writes into a sender's text, such as "[red]", told apart by signs.

The signs survive any joining of texts, until ``Assembly`` takes them off and records the ranges.
"""

import re
from collections.abc import Iterator

NOTED, ENDED = "\ufdd6", "\ufdd9"  # no characters: Unicode keeps them for a program's own use
_NOTE = re.compile(f"{NOTED}([^{NOTED}{ENDED}]*){ENDED}")
_WRITTEN: set[str] = set()
"""A file may hold the signs itself: what they enclose is a note only if a reader wrote it."""


def write_note(text: str) -> str:
    """A note with its signs."""
    _WRITTEN.add(text)
    return f"{NOTED}{text}{ENDED}"


def drop_notes(text: str) -> str:
    """The text without its notes."""
    return _NOTE.sub("", text) if NOTED in text else text


def unsign_notes(text: str) -> str:
    """The text with its notes as they are read."""
    return text.replace(NOTED, "").replace(ENDED, "")


def find_written(text: str) -> Iterator[tuple[int, int]]:
    """The range of each note in the text as it is read; it has no signs but those of notes."""
    done = end = 0
    for note in _NOTE.finditer(text):
        start = end + len(unsign_notes(text[done : note.start()]))
        done, end = note.end(), start + len(note[1])
        if note[1] in _WRITTEN:
            yield start, end

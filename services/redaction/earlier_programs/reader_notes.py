"""Finds and strips a reader's notes by their wording. Today a reading says where they are."""

import re
from collections.abc import Iterator

from services.redaction.domain.reading.reader_notes import _NOTE, Range, _guess_notes


def strip_remarks(text: str) -> str:
    """A text without what reads like a reader's notes. A reading says where they are."""
    return strip_notes(text).strip()


def strip_notes(text: str) -> str:
    """The text without the ranges of ``find_notes``."""
    return _NOTE.sub(r"\g<words>", text) if "[" in text else text


def find_notes(text: str) -> Iterator[Range]:
    """The ranges of a text without pages that read like notes, in order."""
    return _guess_notes(text, _NOTE)


REMARK = re.compile(
    r"\[(?:partly |an earlier word is )?"
    r"(?:ringed|highlighted|shaded [a-z]+|comment|drawing|picture|not read)\]"
    r"|\[(?:ringed|highlighted): [A-Za-z]+\]"
)
"""The wording of a reader's remarks on a page."""

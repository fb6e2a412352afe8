"""The notes with which a reading names the marks on a page. The page does not print them."""

import re
from collections.abc import Sequence

from services.redaction.domain.reading.model import Word
from services.redaction.domain.reading.recognised import Range, overlaps
from services.redaction.domain.spans import Replacement

_COMMENT = re.compile(r"\[comment\]")


def is_note(word: Word, notes: Sequence[Range]) -> bool:
    """Whether the reader wrote a word, given the ranges of a reading's notes."""
    return overlaps(notes, word.start, word.start + 1)


def list_comment_places(text: str, notes: Sequence[Range] | None = None) -> list[Range]:
    """The notes that say where a comment is; without ``notes``, all that reads like one."""
    if notes is None:
        return [place.span() for place in _COMMENT.finditer(text)]
    return [note for note in notes if _COMMENT.fullmatch(text, *note)]


def mark_comment_places(
    text: str,
    replacements: Sequence[Replacement],
    notes: Sequence[Range] | None = None,
    *,
    has_comments: bool = True,
) -> list[Replacement]:
    """The replacements, and one at each comment's place, which says so if comments follow."""
    added = [
        Replacement(start, end, "[comment at the end]" if has_comments else "")
        for start, end in list_comment_places(text, notes)
        if not any(one.start < end and start < one.end for one in replacements)
    ]
    return sorted([*replacements, *added])

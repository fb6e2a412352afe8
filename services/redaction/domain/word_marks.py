"""What picks a word out: equal words say different things where another of them is ringed."""

from __future__ import annotations

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Sequence

from services.redaction.domain.reader_notes import list_notes
from services.redaction.domain.reading import Reading


def list_marks(
    reading: Reading, starts: Sequence[int], words: Sequence[str]
) -> dict[int, list[str]]:
    """By the number of a word, the notes on it and beside it, each with its distance in cells.

    ``words`` are the sender's, and begin at ``starts``.
    """
    text, marks = reading.text, defaultdict[int, list[str]](list)
    for start, end in list_notes(reading):
        note, following = " ".join(text[start:end].split()), bisect_left(starts, start)
        if following and not note.endswith(":"):
            cells = text.count("\t", starts[following - 1], start)
            marks[following - 1].append(f"{cells} {note}")
        if following < len(words) and note != "]":
            cells = text.count("\t", end, starts[following])
            marks[following].append(f"{note} {cells}")
    return dict(marks)

"""What picks a word out: equal words say different things where another of them is ringed."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Sequence

from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import list_notes


def list_marks(
    reading: Reading, starts: Sequence[int], words: Sequence[str]
) -> dict[int, list[str]]:
    """By the number of a word, its highlight, and the notes beside it with their distance in cells.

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
    for start, end, style in reading.formatting.styles:
        first = max(0, bisect_right(starts, start) - 1)
        for word in range(first, bisect_left(starts, end)) if style.highlight else ():
            if starts[word] + len(words[word]) > start:
                marks[word].append(style.highlight)
    return dict(marks)

"""Which of a reader's files gave the chronology no events, and which have text besides them.

Everything here is judged by the words of the reader's own copy. So it tells a relative nothing
about the passages that were not chosen for her.
"""

from typing import NamedTuple

from services.redaction.chronology.listing import find_untaken, is_files_heading
from services.redaction.chronology.merged import Source


class Shortfall(NamedTuple):
    """A file whose text is not all in the chronology.

    If it gave some events, ``passages`` counts those that are in none. Otherwise it is 0.
    """

    cited: str
    sender: str
    passages: int = 0
    is_paused: bool = False

    def describe(self) -> str:
        """Return what the chronology lacks of the file, for a download."""
        if self.is_paused:
            return "Paused while we make some checks, so events may be missing. Try again later"
        if not self.passages:
            return "No events from this document are in the chronology"
        return f"This document gave events, and has other text. {self.describe_passages()}"

    def describe_passages(self) -> str:
        """Return how much is left out of a file that gave some events."""
        if self.passages == 1:
            return "1 passage is in no event"
        return f"{self.passages:,} passages are in no event"


def count_passages_left(source: Source) -> int:
    """Return how many passages of a copy are in no event, whatever they seem to say."""
    rows, lines = source.rows, source.copy.lines
    return sum(not is_files_heading(number, rows, lines) for number in find_untaken(rows, lines))

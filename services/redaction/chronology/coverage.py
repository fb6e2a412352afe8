"""Which of a reader's files gave the chronology no events, and which may have more.

Everything here is judged by the words of the reader's own copy. So it tells a relative nothing
about the passages that were not chosen for her.
"""

from __future__ import annotations

import re
from typing import NamedTuple

from services.redaction.chronology.copies import HIDDEN
from services.redaction.chronology.listing import DOUBTED
from services.redaction.chronology.merged import Source
from services.redaction.chronology.rows import Reason
from services.redaction.chronology.when import find_date
from services.redaction.domain.guesses import HANDWRITING
from shared.domain.audience import Audience, AudienceKind

_BIRTH_LABEL = re.compile(r"\[date of birth[^\]]*\]")
_DATE_LABEL = re.compile(r"\[(?:date\b|Day 0|Year )")
_OPENING_TIME = re.compile(r"\W*[0-2]?\d:[0-5]\d\b")


class Shortfall(NamedTuple):
    """A file whose events are not all in the chronology.

    If it gave some events, ``passages`` counts those that it did not give. Otherwise it is 0.
    """

    cited: str
    sender: str
    passages: int = 0

    def describe(self) -> str:
        """Return what the chronology lacks of the file, for a download."""
        if not self.passages:
            return "No events from this document are in the chronology"
        return f"Only part of this document is in the chronology. {self.describe_passages()}"

    def describe_passages(self) -> str:
        """Return how much is left out of a file that gave some events."""
        if self.passages == 1:
            return "1 other passage could be an event"
        return f"{self.passages:,} other passages could be events"


def count_passages_left(source: Source, audience: Audience) -> int:
    """Return how many lines of a copy could be events, and are part of none."""
    used = {line for row in source.rows.rows for line in (*row.lines, *row.titles, row.band)}
    # A reason was given to the original's line, so it must not count once words of it are hidden.
    partly_hidden = source.copy.find_guarded(HIDDEN)
    reasons = {line: why for line, why in source.rows.listed if line not in partly_hidden}
    is_relative = audience.kind is AudienceKind.FAMILY
    count = 0
    for number, line in enumerate(source.copy.lines):
        if number in used or not any(line.cells):
            continue
        reason = reasons.get(number)
        if reason and reason not in DOUBTED:
            continue
        # That a line follows an event would tell a relative of a row that she may not have.
        continues_event = reason is Reason.LOOSE and not is_relative
        if continues_event or _could_be_event(" ".join(line.cells)):
            count += 1
    return count


def _could_be_event(text: str) -> bool:
    """Return whether a line has a date or handwriting, or opens with a time, as in a log."""
    text = _BIRTH_LABEL.sub("", text)
    has_date = bool(_DATE_LABEL.search(text) or find_date(text).start)
    return has_date or HANDWRITING in text or bool(_OPENING_TIME.match(text))

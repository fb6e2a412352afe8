"""The passages that stand under a dated line: a message's body, or a log's timed entries.

They join an event only when a person ticks that line, on a page that says how many they are.
"""

from collections.abc import Sequence

from services.redaction.chronology.columns import Column, by_heading, is_date
from services.redaction.chronology.lines import Line, sort_lines
from services.redaction.chronology.paragraphs import PART, TEXT
from services.redaction.chronology.rows import Rows
from services.redaction.chronology.when import find_date
from services.redaction.domain.copies.guesses import HANDWRITING


def find_bodies(rows: Rows, lines: Sequence[Line]) -> dict[int, list[int]]:
    """Return the paragraphs under each dated line that has any, and that is in none of the rows."""
    in_events = {number for row in rows.rows for number in row.lines}
    used = rows.find_used_lines()
    bodies: dict[int, list[int]] = {}
    opener: int | None = None
    for number in sort_lines(lines):
        line = lines[number]
        if number not in in_events and _dates_what_follows(line):
            opener = number
            bodies[opener] = []
        elif opener is None:
            continue
        elif number in used:
            opener = None
        elif line.table != TEXT and line.table == lines[opener].table:
            continue  # An email's date need not be the last line of its header.
        elif _is_body_of(lines[opener], line):
            bodies[opener].append(number)
        else:
            opener = None
    return {opener: body for opener, body in bodies.items() if body}


def _dates_what_follows(line: Line) -> bool:
    """Return whether a line's date is a heading or a label. One within a sentence is neither."""
    if line.table != TEXT:
        match [text for text in line.cells if text]:
            case [label, value]:
                return by_heading(label) is Column.DATE and is_date(value)
        return False
    opening_date, text = line.cells
    if opening_date:
        return True
    if line.level > PART or text.endswith(":"):
        return bool(find_date(text).start)
    values = (typed_line.partition(":")[2].strip() for typed_line in text.splitlines())
    return any(is_date(value) for value in values if value)


def _is_body_of(opener: Line, line: Line) -> bool:
    if line.table != TEXT or line.level > 0:
        return False
    text = " ".join(line.cells)
    if HANDWRITING in text:  # No event quotes it, so it must stay listed.
        return False
    # A heading lasts until the next one. Without it, any other date may begin another message.
    return opener.level > PART or not find_date(text).start

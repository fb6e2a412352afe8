"""The headings and stand-in names that readers add, such as "To", "Footer" and "message.eml".

Unlike a note, a heading is shown to the detectors, because it says what stands under it. It is
known by its place in the reading, so those that earlier releases stored need nothing more.
"""

from collections.abc import Iterator
from enum import StrEnum

from services.redaction.domain.reading.model import BlockKind, Reading

MAIL_HEADINGS = ("From", "Sender", "Reply-To", "To", "Cc", "Bcc", "Subject", "Date")
_MAIL_TYPES = frozenset({"eml", "msg", "winmail"})
_STAND_IN_NAMES = frozenset({"attachment", "encrypted.eml", "message.eml"})


class MeetingHeading(StrEnum):
    """The further headings of an Outlook meeting or appointment."""

    KIND = "Meeting"
    START = "Start"
    END = "End"
    PLACE = "Place"
    PROPOSED_START = "Proposed start"
    PROPOSED_END = "Proposed end"
    REPEATS = "Repeats"
    UNTIL = "Repeats until"
    CHANGED = "Changed or cancelled"


_HEADINGS = frozenset((*MAIL_HEADINGS, *MeetingHeading))


def list_reader_headings(reading: Reading) -> Iterator[tuple[int, int]]:
    """Yield their ranges in order. The same words in a table of the sender's are not among them."""
    text, part = reading.text, ""
    is_in_headers = reading.file_type in _MAIL_TYPES
    headers_table = None
    for block in reading.blocks:
        if block.kind is BlockKind.PART:
            part = text[block.start : block.end]
            is_in_headers, headers_table = part.startswith("Email "), None
            yield block.start, block.end
        elif part == "Attachment names" and text[block.start : block.end] in _STAND_IN_NAMES:
            yield block.start, block.end
        elif is_in_headers and block.cells and headers_table in {None, block.table}:
            headers_table = block.table
            start, end = block.cells[0]
            if text[start:end] in _HEADINGS:
                yield start, end
        else:
            is_in_headers = False

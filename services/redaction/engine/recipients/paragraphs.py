"""The paragraphs and table rows of a file, and whether anything of them can be read."""

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.engine.passages.reported_speech import Range


def list_paragraphs(reading: Reading) -> list[Block]:
    """The paragraphs, headings, list items and rows that hold any of the sender's words."""
    text = reading.text
    blocks = (one for one in reading.blocks if one.kind is not BlockKind.PART)
    return [one for one in blocks if any(map(str.isalnum, text[one.start : one.end]))]


def has_readable(text: str, place: Range, gone: Covered) -> bool:
    """Whether any letter or figure of a range is not ``gone``."""
    return any(text[at].isalnum() and not gone.touches(at, at + 1) for at in range(*place))

"""The paragraphs and table rows of a file, and which of them may not be a requester's alone."""

from collections.abc import Iterator, Sequence

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_diagrams
from services.redaction.domain.second_reading.file_sentences import split_paragraph
from services.redaction.domain.second_reading.residual import BY_PARAGRAPH, Risk, RiskKind
from services.redaction.domain.spans import Replacement
from services.redaction.engine.passages.reported_speech import Range


def list_paragraphs(reading: Reading) -> list[Block]:
    """The paragraphs, headings, list items and rows that hold any of the sender's words."""
    text = reading.text
    blocks = (one for one in reading.blocks if one.kind is not BlockKind.PART)
    return [one for one in blocks if any(map(str.isalnum, text[one.start : one.end]))]


def has_readable(text: str, place: Range, gone: Covered) -> bool:
    """Whether any letter or figure of a range is not ``gone``."""
    return any(text[at].isalnum() and not gone.touches(at, at + 1) for at in range(*place))


def gather_sentences(
    reading: Reading, asked: Sequence[Risk], withheld: Sequence[Replacement]
) -> Iterator[tuple[Range, RiskKind]]:
    """A subject access requester's paragraphs, from what is ``asked`` about their sentences.

    One is about another only if all that she could read of it is.
    """
    text, gone = reading.text, Covered((one.start, one.end) for one in withheld)
    doubts = Covered(at for one in asked if one.kind in BY_PARAGRAPH for at in one.places)
    others = {at for one in asked if one.kind is RiskKind.ABOUT_ANOTHER for at in one.places}
    drawn = Covered(note for note, _ in list_diagrams(reading))
    for place in ((one.start, one.end) for one in list_paragraphs(reading)):
        if drawn.touches(*place):
            yield place, RiskKind.ABOUT_BOTH
        elif doubts.touches(*place):
            sentences = split_paragraph(reading, *place)
            left = {sentence for sentence in sentences if has_readable(text, sentence, gone)}
            yield place, RiskKind.ABOUT_ANOTHER if left <= others else RiskKind.ABOUT_BOTH

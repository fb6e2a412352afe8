"""The sentences of a file that the second reader is asked about.

An answer is kept by the place and the words of its sentence. So a file keeps the sentences of the
release that read it, and an upgrade asks nothing again.
"""

from collections.abc import Iterator

from services.redaction.domain import earlier_text
from services.redaction.domain.reading.model import Reading
from shared.text.sentences import Layout, split_sentences


def split_paragraph(reading: Reading, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the range of each sentence of one of a reading's paragraphs or rows."""
    if reading.has_earlier_sentences:
        return earlier_text.split_paragraph(reading.text, start, end)
    return split_sentences(reading.text, start, end, layout=Layout.PARAGRAPH)

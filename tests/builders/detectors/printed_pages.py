"""Lines of text as the reading of a printed page."""

import re

from services.redaction.detectors.cells.rows import with_cells
from services.redaction.domain.reading.model import Page, PageSource, Reading, Word

LETTER, HEIGHT = 5.0, 10.0


def print_page(*lines, source=PageSource.TEXT):
    """A paragraph as a page's reader gives it: one space between words, wherever they stand."""
    written, words, start = [], [], 0
    for number, line in enumerate(lines):
        top = 60 + 1.2 * HEIGHT * number
        for word in re.finditer(r"\S+", line):
            left, right = (50 + LETTER * edge for edge in word.span())
            words.append(Word(start, start + len(word[0]), left, top, right, top + HEIGHT, number))
            written.append(word[0])
            start += len(word[0]) + 1
    text = " ".join(written)
    return with_cells(Reading("pdf", text, (), (Page(1, 595, 842, 0, len(text), source, words),)))

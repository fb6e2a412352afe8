"""The text outside a reading's tables, as rows of two cells: an opening date, and the rest."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.chronology.when import find_opening_date
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.crossed_out import list_other_notes
from services.redaction.domain.reading.margins import find_margins
from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.senders_words import SendersWords

TEXT = -1
"""The table number of such a row."""
PART, SHEET_ROW = 1, -1
"""The levels of a part's name and a sheet's title row. Headings count from 2; other text is 0."""

_LINE = re.compile(r"\S[^\n]*")
_MAY_OPEN = re.compile(r"(?:[-*\u2022] )?(?:\d|\[|Mon|Tue|Wed|Thu|Fri|Sat|Sun)")
_MARGIN = re.compile(r"(?i)(?:sheet )?(?:header|footer)")


def find_paragraphs(reading: Reading, rows: Sequence[Block]) -> Iterator[Block]:
    """All text that is in none of the ``rows``; running headers and footers have empty cells.

    Stored rows name these by their places, so their number must not depend on how dates are read.
    """
    text, margins, in_margin = reading.text, find_margins(reading), False
    own = SendersWords(reading, list_other_notes(reading))
    typed = Covered((row.start, row.end) for row in rows if row.table < 0)
    for block in reading.blocks:
        if block.kind is BlockKind.ROW or (reading.pages and block.start >= reading.pages[-1].end):
            continue
        level = SHEET_ROW if reading.file_type in {"csv", "xlsx"} else 0
        if block.kind is BlockKind.PART:
            level, in_margin = PART, bool(_MARGIN.match(text, block.start))
        elif block.kind is BlockKind.HEADING:
            level = PART + max(1, block.level)
        for start, end in _split_block(text, block, typed):
            first, last, rest = _find_opening(start, end, own)
            if start > block.start and re.match(r"[.,]| [a-z]", text[last:end]):
                first = last = rest = start  # a sentence that was wrapped before a date
            running = in_margin or block.start in margins
            cells = ((start, start),) * 2 if running else ((first, last), (rest, end))
            yield Block(BlockKind.ROW, start, end, level, cells, TEXT)


def _find_opening(start: int, end: int, own: SendersWords) -> tuple[int, int, int]:
    """``find_opening_date`` of the sender's words, as places in the reading's text."""
    begin = own.shift(start)
    first, last, rest = (begin + at for at in find_opening_date(own.text[begin : own.shift(end)]))
    if first == last:
        return start, start, start
    closed = max(own.restore(first, last)[1], min(end, own.restore(last, last)[0]))
    opened, following = own.restore(first, first)[1], own.restore(rest, rest)[1]
    return (opened if first > begin else start), closed, min(end, max(closed, following))


def _split_block(text: str, block: Block, typed: Covered) -> list[tuple[int, int]]:
    """Cut around rows that were typed with tabs, and before each line that may open with a date."""
    pieces: list[tuple[int, int]] = []
    goes_on = False
    for line in _LINE.finditer(text, block.start, block.end):
        if typed.touches(*line.span()):
            goes_on = False
            continue
        start = pieces.pop()[0] if goes_on and not _MAY_OPEN.match(line[0]) else line.start()
        pieces.append((start, line.end()))
        goes_on = True
    return pieces

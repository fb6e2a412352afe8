"""Text of a PDF that may belong to its chronology and is in no row, so that no loss is silent."""

from __future__ import annotations

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Sequence

from services.redaction.chronology.columns import are_headings, is_date
from services.redaction.chronology.lines import Line
from services.redaction.chronology.tables import Table, tables_in
from services.redaction.domain.reading import Reading

_PASSAGE = 20  # words
_DATE_WORDS = 6


def strays(reading: Reading, lines: Sequence[Line], taken: Sequence[Table]) -> list[int]:
    """The page of each passage that stands among or after the rows of a PDF, and is in none.

    Those count that begin with a date, and long ones between rows; running headers do not.
    """
    own = {at for one in taken for at in (*one.lines, *one.skipped)}
    if not reading.pages or not own:
        return []
    first = lines[min(own | {one.heading for one in taken if one.heading >= 0})]
    last, held = lines[max(own)], {lines[at].block for at in own}
    others = (one for one in tables_in(lines) if one.heading >= 0 and own.isdisjoint(one.lines))
    held |= {
        lines[at].block
        for one in others
        for at in one.lines
        if are_headings(lines[one.heading].cells)
    }
    starts = [page.start for page in reading.pages]
    loose = [
        (at, bisect_right(starts, block.start), reading.text[block.start : block.end])
        for at, block in enumerate(reading.blocks)
        if at not in held and block.start < reading.pages[-1].end
    ]
    pages: dict[str, set[int]] = defaultdict(set)
    for _, page, text in loose:
        pages[text].add(page)
    return [
        page
        for at, page, text in loose
        if at > first.block and len(pages[text]) == 1
        if _begins_with_date(text) or (at < last.block and len(text.split()) > _PASSAGE)
    ]


def _begins_with_date(text: str) -> bool:
    """Perhaps after a serial number."""
    words = text.split(maxsplit=_DATE_WORDS)[:_DATE_WORDS]
    skips = range(1 + words[0].rstrip(".").isdigit()) if words else ()
    return any(is_date(" ".join(words[at : at + count])) for at in skips for count in (1, 2, 3, 4))

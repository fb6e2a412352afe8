"""Says which blocks of a record a person would take together. This module does no I/O.

These rules look at layout, never at meaning. A wrong guess only makes a passage longer or shorter:
the officer sees all that it holds, and can choose a part of it.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from services.redaction.domain.reading.model import Block, BlockKind, Reading
from services.redaction.domain.reading.pagination import Pagination
from services.redaction.domain.reading.reader_notes import list_pictures
from shared.text.date_lists import find_dates
from shared.text.sentences import ends_sentence, split_sentences

Pair = tuple[Block, Block]

_PROSE = frozenset({BlockKind.PARAGRAPH, BlockKind.LIST_ITEM, BlockKind.NOTE})
_BULLET = re.compile(r"\s*[-*\u2022\u2013\u25cf\u25aa]\s")
_FIELD_NAME = re.compile(r"(?:[^\W\d]+ ?){1,4}[:\t]")
ENTRY_OPENING = r"\[?\d{1,4}[:/-]\d\d?\b"
"""The date or the time with which an entry of a log begins."""
_DIGIT = re.compile(r"\d")
_LINE = 95  # characters: about one printed line
_MOST_FIELDS = 8  # a longer table of fields is a form, whose rows are passages of their own


def list_joined(reading: Reading, body: Sequence[Block], pagination: Pagination) -> Iterator[Pair]:
    """Yield pairs of blocks that belong to one passage. ``body`` has no headers and footers."""
    yield from _join_over_page_breaks(reading, body, pagination)
    yield from _join_broken_sentences(reading.text, body)
    yield from _join_lists(reading.text, body)
    yield from _join_notes_in_tables(reading.text, body)
    yield from _join_notes_in_lines(reading.text, body)
    yield from _join_plain_captions(reading, body)


def _get_words(text: str, block: Block) -> str:
    return text[block.start : block.end].strip()


def _is_finished(words: str) -> bool:
    """Return whether some words end as a sentence does."""
    return ends_sentence(words, "The")


def _has_day(words: str) -> bool:
    if len(words) > _LINE or not _DIGIT.search(words):
        return False
    return any(written.read.day and written.read.month for written in find_dates(words))


# --- a paragraph or row that goes on over a page break -------------------------------------------
def _join_over_page_breaks(
    reading: Reading, body: Sequence[Block], pagination: Pagination
) -> Iterator[Pair]:
    text = reading.text
    # A table repeats its heading row on each page, between the two halves of a row.
    without_repeated_headings = [block for block in body if not block.header]
    for before, after in pairwise(without_repeated_headings):
        page = pagination.number_at(before.start)
        if page == pagination.number_at(after.start):
            continue
        if before.cells and after.cells:
            first_start, first_end = after.cells[0]
            if not text[first_start:first_end].strip():
                yield before, after
        elif before.kind in _PROSE and after.kind is BlockKind.PARAGRAPH:
            is_cut_off = not ends_sentence(_get_words(text, before), _get_words(text, after))
            if is_cut_off or _ends_with_full_line(reading, before, page):
                yield before, after


def _join_broken_sentences(text: str, body: Sequence[Block]) -> Iterator[Pair]:
    """Join the halves of a sentence that a column's end, or a drawing beside it, has parted."""
    for before, after in pairwise(body):
        if before.kind in _PROSE and after.kind is BlockKind.PARAGRAPH:
            goes_on = _get_words(text, after)[:1].islower()
            if goes_on and not _is_finished(_get_words(text, before)):
                yield before, after


def _ends_with_full_line(reading: Reading, block: Block, page: int) -> bool:
    """Return whether a printed paragraph's last line is as full as the lines above it.

    A page may end just where a sentence does, in the middle of a paragraph.
    """
    if page > len(reading.pages):
        return False
    right_edges: dict[int, float] = {}
    for word in reading.pages[page - 1].words:
        if block.start <= word.start < block.end:
            right_edges[word.line] = word.x1
    if len(right_edges) <= 1:
        return False
    *above, last = right_edges.values()
    return last >= min(above)


# --- a lead-in with its list ----------------------------------------------------------------------
def _is_list_item(text: str, block: Block) -> bool:
    if block.kind is BlockKind.LIST_ITEM:
        return True
    return block.kind is BlockKind.PARAGRAPH and bool(_BULLET.match(text, block.start))


def _join_lists(text: str, body: Sequence[Block]) -> Iterator[Pair]:
    lead_in: Block | None = None
    for before, after in pairwise(body):
        words = _get_words(text, before)
        announces = before.kind in _PROSE and words.endswith(":")
        if not _is_list_item(text, after):
            lead_in = None
            if announces and after.kind in _PROSE:
                yield before, after  # "Tilly told the nurse:", and then what she said
            continue

        if not _is_list_item(text, before):
            is_unfinished = before.kind in _PROSE and not _is_finished(words)
            lead_in = before if announces or is_unfinished else None
        elif lead_in is None:
            # An item can lead in too: to the items that are set deeper, or after a colon.
            lead_in = before if announces or after.level > before.level else None
        elif _is_list_item(text, lead_in) and after.level <= lead_in.level < before.level:
            lead_in = None
        if lead_in:
            yield lead_in, after


# --- a note with its date and author --------------------------------------------------------------
def _join_notes_in_tables(text: str, body: Sequence[Block]) -> Iterator[Pair]:
    """Join the rows of a note that is printed as fields: "Date", "Recorded by", "Notes"."""
    for table, blocks in groupby(body, lambda block: block.table):
        rows = list(blocks)
        if table < 0 or not all(_is_field_row(text, row) for row in rows):
            continue
        for note in _split_where_first_field_recurs(text, rows):
            values = [text[start:end] for row in note for start, end in row.cells[1:]]
            if len(note) <= _MOST_FIELDS and any(map(_has_day, values)):
                yield from pairwise(note)


def _get_first_cell(text: str, row: Block) -> str:
    start, end = row.cells[0]
    return text[start:end]


def _is_field_row(text: str, row: Block) -> bool:
    """Return whether a row has names and values side by side. A chronology's begins with a date."""
    if row.header or not row.cells:
        return False
    is_in_pairs = len(row.cells) == 1 or len(row.cells) % 2 == 0
    return is_in_pairs and not _has_day(_get_first_cell(text, row))


def _split_where_first_field_recurs(text: str, rows: Sequence[Block]) -> list[list[Block]]:
    first_field = _get_first_cell(text, rows[0])
    notes: list[list[Block]] = []
    for row in rows:
        if _get_first_cell(text, row) == first_field:
            notes.append([])
        notes[-1].append(row)
    return notes


def _join_notes_in_lines(text: str, body: Sequence[Block]) -> Iterator[Pair]:
    """Join a short line with a date to the lines under it, as far as the note's first prose."""
    opening: Block | None = None
    has_prose = False
    for block in body:
        words = _get_words(text, block)
        if block.kind not in _PROSE:
            opening = None
            continue
        is_short_line = len(words) <= _LINE and not _is_finished(words)
        if is_short_line and _has_day(words):
            opening, has_prose = block, False
        elif opening and not has_prose and not re.match(ENTRY_OPENING, words):
            yield opening, block
            has_prose = not is_short_line
        elif opening and is_short_line and _FIELD_NAME.match(words):
            yield opening, block  # "Recorded by: ...", under the note
        else:
            opening = None


# --- a picture with its caption -------------------------------------------------------------------
def _join_plain_captions(reading: Reading, body: Sequence[Block]) -> Iterator[Pair]:
    """Join a picture to one short line under it. ``anchored`` finds the numbered captions."""
    text = reading.text
    notes = {text[start:end] for _, (start, end) in list_pictures(reading)}
    picture: Block | None = None
    for block in body if notes else ():
        words = _get_words(text, block)
        if words in notes:
            picture = block
        elif picture and not words.startswith("[description of"):
            is_one_line = len(words) <= _LINE and len(list(split_sentences(words))) == 1
            if block.kind is BlockKind.PARAGRAPH and is_one_line:
                yield picture, block
            picture = None

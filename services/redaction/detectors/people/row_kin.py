"""The kinship that a table gives to the person whom a row names."""

import re
from collections.abc import Iterator, Sequence

from services.redaction.detectors.word_lists import cues

_CHILD = r"(?:child|children|young person|pupil|student|patient|subject|baby)"
# "Relationship to suspect" says nothing of what the register calls somebody.
_HEADING = re.compile(rf"(?i)relation(?:ship)?(?: (?:to|with) (?:the )?{_CHILD}(?:\(ren\))?)?:?")
_OF_THE_CHILD = re.compile(rf"(?i)\b{_CHILD}\b")
# Nor does "Father of Tyrese", or "Mother's partner".
_KIN = re.compile(rf"(?i)(?:(?:[mp]aternal|birth|great)[ -])*({cues.any_of(cues.RELATIONS)})")
_APART = re.compile(r"\t| \| ")

_Range = tuple[int, int]
_Row = list[tuple[int, str]]
"""The start and the words of each cell."""


def read_row_kin(text: str, names: Sequence[_Range]) -> dict[_Range, str]:
    """Return the word of kinship for each of these names that fills a cell in its row."""
    if not names or not _APART.search(text) or not _HEADING.search(text):
        return {}
    places = set(names)
    found = {}
    for headings, *rows in _list_tables(text):
        kin_column = next(at for at, (_, words) in enumerate(headings) if _HEADING.fullmatch(words))
        # Of several columns of names, a relationship follows the one that it describes.
        for column in (*reversed(range(kin_column)), *range(kin_column + 1, len(headings))):
            named = [row for row in rows if _find_range(row, column) in places]
            if named and not _OF_THE_CHILD.search(headings[column][1]):
                for row in named:
                    if kin := _KIN.fullmatch(row[kin_column][1]):
                        found[_find_range(row, column)] = kin[1].lower()
                break
    return found


def _find_range(row: _Row, column: int) -> _Range:
    start, words = row[column]
    return start, start + len(words)


def _list_tables(text: str) -> list[list[_Row]]:
    """Return each table that has a column of relationships, with its headings as the first row."""
    tables: list[list[_Row]] = []
    is_open, line_start = False, 0
    for line in text.split("\n"):
        row = list(_split_cells(line, line_start))
        line_start += len(line) + 1
        if len(row) > 1 and any(_HEADING.fullmatch(words) for _, words in row):
            tables.append([row])
            is_open = True
        elif not line.strip():
            is_open = False
        elif is_open and len(row) == len(tables[-1][0]):
            tables[-1].append(row)
    return tables


def _split_cells(line: str, line_start: int) -> Iterator[tuple[int, str]]:
    done = 0
    for cell in _APART.split(line):
        words = cell.strip(" |\r")
        start = line.index(words, done)
        done = start + len(words)
        yield line_start + start, words

"""The sheet names, headings, captions and bands that say whose or which year's events follow."""

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from services.redaction.chronology.columns import are_headings, is_date
from services.redaction.chronology.lines import Line, sort_lines
from services.redaction.chronology.paragraphs import PART, TEXT
from services.redaction.chronology.table_dates import is_period
from services.redaction.chronology.tables import Table, is_phase, is_section_name, reads_as_event

_CAPTION, _BAND, _PHASE = 100, 101, 102  # deeper than any heading
_MOST_WORDS = 14
_WHOSE = re.compile(r"(?i)(?:name of )?(?:child|pupil|patient|subject|name)(?:.?s)?(?: name)?\W*")
_CHRONOLOGY = re.compile(
    r"(?i)\b(?:chronology|timeline)(?: of (?:significant )?events)?(?: (?:for|of))?\b"
)


def says_only_whose(title: str, names: Sequence[str]) -> bool:
    """Return whether a title says no more than that a table is the chronology of one of these.

    It is the name alone, after words such as "Child's name", or beside the word "chronology".
    """
    for name in names:
        found = re.search(rf"(?<!\w){re.escape(name)}(?:['\u2019]s)?(?!\w)", title, re.IGNORECASE)
        if not found:
            continue
        rest = _CHRONOLOGY.sub("", f"{title[: found.start()]} {title[found.end() :]}")
        rest = rest.strip(" :.|-\u2013")
        if not rest or _WHOSE.fullmatch(rest):
            return True
    return False


class Titles(NamedTuple):
    """``above`` has the titles of each line of the tables, outermost first.

    ``bands`` are the lines inside the tables that are titles and surely no events.
    """

    above: dict[int, tuple[int, ...]]
    bands: set[int]


def find_titles(tables: Sequence[Table], lines: Sequence[Line]) -> Titles:
    """A title lasts until the next of its level; a caption or band also ends with its table."""
    owner = {at: number for number, table in enumerate(tables) for at in table.lines}
    found, stack = Titles({}, set()), list[tuple[int, int]]()
    current: tuple[int, ...] = ()
    last_row, fresh = -1, list[int]()  # the titles since the last row
    for at, following in pairwise([*sort_lines(lines), -1]):
        line = lines[at]
        if at not in owner:
            level = _find_level(line)
        else:
            if last_row >= 0 and _is_other_table(
                lines[last_row], line, owner[last_row] - owner[at]
            ):
                stack = [one for one in stack if one[0] < _CAPTION or one[1] in fresh]
                current, last_row = tuple(title for _, title in stack), -1
            banded = last_row < 0 or any(depth >= _BAND for depth, _ in stack)
            level, sure = _judge_band(line, lines[following], banded=banded)
            found.above[at] = current
            if sure:
                found.bands.add(at)
        if level:
            beside = fresh[-2:] if level == _CAPTION else ()
            stack = [one for one in stack if one[0] < level or one[1] in beside]
            stack += [(level, at)] * (level != PART)
            current = tuple(title for _, title in stack)
            fresh.append(at)
        elif at in owner and (any(line.cells[1:]) or not is_period(line.cells[0])):
            last_row, fresh = at, []
    return found


def _is_other_table(before: Line, line: Line, tables_apart: int) -> bool:
    """Whether the captions and bands above ``before`` end; they go on over a page end."""
    return bool(tables_apart) or (before.table != line.table and before.page == line.page)


def _find_level(line: Line) -> int:
    """The level of a title outside the tables; 0 for any other line."""
    filled = [one for one in line.cells if one]
    if line.level > 0:
        return line.level * (filled != ["Hidden rows"])
    if len(filled) > 1:
        return _CAPTION * bool(_WHOSE.fullmatch(filled[0]) and not are_headings(filled))
    brief = len(filled[0].split()) <= _MOST_WORDS and not filled[0].endswith(".")
    return _CAPTION * (brief and not filled[0][0].islower())


def _judge_band(line: Line, following: Line, *, banded: bool) -> tuple[int, bool]:
    """The level of a title inside a table, or 0, and whether it cannot be an event as well."""
    text = line.cells[0]
    if line.table == TEXT or any(line.cells[1:]) or len(text.split()) > _MOST_WORDS:
        return 0, False
    if is_period(text) or is_date(text) or not any(map(str.isalpha, text)):
        return 0, False
    named, tells = is_section_name(text), reads_as_event(text)
    if following.page == line.page and are_headings(following.cells) and (named or not tells):
        return _CAPTION, not tells
    if is_phase(text):
        return _BAND if re.match(r"(?i)child|sibling", text) else _PHASE, not tells
    if not banded:  # the first name may have been the table's caption
        return _CAPTION * named, False
    return _BAND * (named or not tells), named and not tells

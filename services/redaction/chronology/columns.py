"""What the columns of a table are for, by their headings and by what stands in them."""

from __future__ import annotations

import re
from collections.abc import Sequence
from enum import StrEnum
from functools import lru_cache

from services.redaction.chronology.when import MONTH, read_time, read_when


class Column(StrEnum):
    """What a column holds. The values are stored, and stand in forms and in the API."""

    DATE = "date"
    TIME = "time"
    END_DATE = "end-date"
    END_TIME = "end-time"
    SEQUENCE = "sequence"
    AGENCY = "agency"
    SOURCE = "source"
    EVENT = "event"
    SEEN = "seen"
    NOTES = "notes"


CALLED = {
    Column.DATE: "Date",
    Column.TIME: "Time",
    Column.END_DATE: "End date",
    Column.END_TIME: "End time",
    Column.SEQUENCE: "Serial number",
    Column.AGENCY: "Agency",
    Column.SOURCE: "Source of information",
    Column.EVENT: "Event",
    Column.SEEN: "Whether the child was seen",
    Column.NOTES: "Other notes",
}

_C = Column
_BIRTH = r"d\.? ?o\.? ?b\b|date of (?:birth|death)|birth ?date|born\b"
_HEADINGS = tuple(
    (column, re.compile(pattern))
    for column, pattern in (
        (_C.NOTES, rf"(?:child.?s )?(?:{_BIRTH})|(?:child.?s )?age\b|day of (?:the )?week"),
        (_C.END_TIME, r"(?:end|finish)\w* time|time (?:end|to\b|finish)"),
        (_C.END_DATE, r"(?:end|finish|to) date|date (?:end|to\b|finish)|(?:to|until|end)$"),
        (_C.NOTES, r"date (?:record|enter|added|creat|complet|review|sign|clos|due)"),
        (
            _C.DATE,
            (
                r"(?:(?:start|from|event|contact|incident|entry|visit|key) )?(?:date|dyddiad)s?\b"
                r"(?! (?:is |was )?(?:un|not ))|(?:when|period|day|from|start)$|when (?:did|it)\b"
                r"|period of|time (?:and|&) date|time ?/ ?date|timestamp"
            ),
        ),
        (_C.TIME, r"(?:start |event )?(?:time|amser)\b(?!line)"),
        (
            _C.SEQUENCE,
            (
                r"(?:event|entry|item|row|line) (?:ref|no|number|id)|seq|serial|order$"
                r"|(?:no\.?|number|ref\.?|item|id|#)$"
            ),
        ),
        (_C.SOURCE, r"(?:\w+ ?(?:/|and|&)? ?)?source|witness|(?:document )?reference|ffynhonnell"),
        (_C.AGENCY, r"(?:name of )?(?:agency|organisation|asiantaeth)(?: name)?$|service$"),
        (_C.SEEN, r"(?:was (?:the )?)?child(?:\(?ren\)?)? seen(?: alone)?\W*(?:y\w*\W+n\w*\W*)?$"),
        (
            _C.EVENT,
            (
                r"(?:(?:significant|key|brief|relevant) )?(?:events?|incidents?|details?|descriptions?|"
                r"summary|narrative|digwyddiad)\b(?! (?:type|category))|what (?:happened|took)"
            ),
        ),
        (
            _C.NOTES,
            (
                r"comment|notes?\b|action|outcome|impact|response|analysis|review|name\b|person|"
                r"relationship|address|role\b|contact|communication|professional|author|rag\b|type\b"
            ),
        ),
    )
)
_OTHER_TABLE = re.compile(
    r"version\b|sign(?:ed|ature)|(?:date )?due\b|deadline|target date|owner|by whom|lead\b|"
    r"relationship|recommendation|amount|abbreviation|meaning"
)
_LABEL = re.compile(rf"(?:child.?s )?(?:{_BIRTH})|date (?:of|complet|sign|sent)|.*:$")
_SAMPLE = 200
_PROSE = 3  # words to a cell


@lru_cache(maxsize=1024)
def by_heading(heading: str) -> Column | None:
    """What a heading says of its column; None if it is not known."""
    plain = _plain(heading)
    return next((column for column, form in _HEADINGS if form.match(plain)), None)


def is_of_another_table(heading: str) -> bool:
    """Whether a heading is one of versions, signatures, actions, relatives or abbreviations."""
    return bool(_OTHER_TABLE.match(_plain(heading)))


def is_label(cell: str) -> bool:
    """Whether a cell asks for the value beside it, as on a form."""
    return bool(_LABEL.fullmatch(plain := _plain(cell)) or _LABEL.match(plain)) and (
        len(plain.split()) <= 2 * _PROSE
    )


def is_date(cell: str) -> bool:
    """Whether a cell is a day or a month, and no more."""
    when = read_when(cell)
    return len(when.start) >= MONTH and not when.remark


def recognised(headings: Sequence[str], rows: Sequence[Sequence[str]]) -> tuple[Column, ...]:
    """One role for each column; each role but the notes is given once."""
    sample = rows[:: len(rows) // _SAMPLE + 1]
    width = max(map(len, (headings, *rows)))
    cells = [[row[at] for row in sample if at < len(row) and row[at]] for at in range(width)]
    told = [by_heading(one) for one in headings] + [None] * (width - len(headings))
    roles: dict[Column, int] = {}

    def give(role: Column, candidates: Sequence[int]) -> None:
        free = [at for at in candidates if at not in roles.values()]
        if free and role not in roles:
            roles[role] = free[0]

    def headed(role: Column | None) -> list[int]:
        return [at for at in range(width) if told[at] is role]

    dates = [sum(map(is_date, column)) for column in cells]
    dated = [at for at in headed(None) if dates[at] * 2 >= len(cells[at]) and dates[at]]
    give(_C.DATE, sorted(headed(_C.DATE), key=lambda at: dates[at] * 2 < max(dates)))
    if _C.DATE in roles and not dates[roles[_C.DATE]] and dated:  # "Day" beside its date
        del roles[_C.DATE]
    give(_C.DATE, sorted(dated, key=lambda at: dates[at] * 2 < max(dates)))
    length = [sum(map(len, column)) for column in cells]
    give(_C.EVENT, sorted(headed(_C.EVENT), key=lambda at: -length[at]))
    for role in (_C.TIME, _C.END_DATE, _C.END_TIME, _C.SEQUENCE, _C.SOURCE, _C.AGENCY, _C.SEEN):
        give(role, headed(role))
    timed = [at for at in headed(None) if cells[at] and all(map(_is_time, cells[at]))]
    give(_C.TIME, timed)
    give(_C.END_DATE, [at for at in dated if at > roles.get(_C.DATE, width)])
    give(_C.END_TIME, timed)
    give(_C.SEQUENCE, [at for at in headed(None) if cells[at] and all(map(_is_serial, cells[at]))])
    worded = [at for at in range(width) if length[at] and not dates[at] * 2 > len(cells[at])]
    give(_C.EVENT, sorted(worded, key=lambda at: -length[at]))
    if _C.AGENCY in roles and _C.SOURCE not in roles:
        roles[_C.SOURCE] = roles.pop(_C.AGENCY)
    # Where every heading was renamed, the source stands before the event.
    give(_C.SOURCE, [at for at in headed(None) if at in worded and at < roles.get(_C.EVENT, 0)])
    places = {at: role for role, at in roles.items()}
    return tuple(places.get(at, _C.NOTES) for at in range(width))


def is_prose(cells: Sequence[str]) -> bool:
    """Whether cells tell something, and are not names or the labels of a form."""
    told = [len(one.split()) for one in cells[:_SAMPLE] if one and not is_label(one)]
    return sum(told) >= _PROSE * min(len(cells), _SAMPLE) > 0


def _is_time(cell: str) -> bool:
    return not cell.isdigit() and bool(read_time(cell).time) and not read_when(cell).start


def _is_serial(cell: str) -> bool:
    return bool(re.fullmatch(r"[A-Za-z]{0,3}-?\d{1,6}(?:\.\d{0,3}|[a-z])?", cell))


def _plain(heading: str) -> str:
    """Without its number, and without what it explains in brackets or on further lines."""
    text = re.sub(r"^\W*(?:\d{1,2}[.)] )?(?=\w)", "", heading.lower().replace("_", " "))
    first, *rest = text.split("\n")
    whole = first if len(" ".join(rest).split()) > _PROSE else text
    return " ".join(re.sub(r" \(.*|\*", "", " ".join(whole.split())).split())

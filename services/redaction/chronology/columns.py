"""What the columns of a table are for, by their headings and by what stands in them."""

import re
from collections.abc import Callable, Iterable, Sequence
from enum import StrEnum
from functools import lru_cache

from services.redaction.chronology.when import (
    MONTH,
    may_be_date,
    normalise_date,
    read_time,
    read_when,
)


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

NOTE_SIGNS = ("#", "^", "\u00ac", "~")
"""What the source of an author's note begins with."""

HEADING_WORDS = 6
_C = Column
_BIRTH = r"d\.? ?o\.? ?b\b|date\S* of (?:birth|death)|birth ?da(?:te|y)|born\b"
_EVENT = re.compile(
    r"(?:(?:significant|key|brief|relevant) )?(?:events?|incidents?|details?|descriptions?|"
    r"summary|narrative|digwyddiad)\b(?! (?:type|category))|what (?:happened|took)"
)
_TELLS = (
    r"(?:(?:nature|record) of |agency |direct )?(?:contacts? (?:with|made)|communications?\b|"
    r"involvement|intervention|episode|occurrence|circumstances|(?:entry|information)$)"
)
_HEADINGS = tuple(
    (column, re.compile(pattern))
    for column, pattern in (
        (_C.NOTES, rf"(?:\S+ ){{0,2}}(?:{_BIRTH})|(?:child.?s )?age\b|day of (?:the )?week"),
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
                r"|(?:s\W?no\.?|no\.?|number|ref\.?(?: no\.?)?|item|id|#)$"
            ),
        ),
        (_C.SOURCE, r"(?:\w+ ?(?:/|and|&)? ?)?source|witness|(?:document )?reference|ffynhonnell"),
        (_C.AGENCY, r"(?:name of )?(?:agency|organisation|asiantaeth)(?: name)?$|service$"),
        (_C.SEEN, r"(?:was (?:the )?)?child(?:\(?ren\)?)? seen(?: alone)?\W*(?:y\w*\W+n\w*\W*)?$"),
        (_C.EVENT, f"{_EVENT.pattern}|{_TELLS}"),
        (
            _C.NOTES,
            (
                r"comment|notes?\b|action|outcome|impact|response|analysis|review|name\b|person|"
                r"relationship|address|role\b|contact|professional|author|rag\b|type\b|"
                r"risk|rating|location|place\b|venue|child$|subject|family member|initials|sign"
            ),
        ),
    )
)
_OTHER_TABLE = re.compile(
    r"sign(?:ed|ature)|(?:date )?due\b|deadline|(?:target|completion) date|owner|by wh(?:om|en)|"
    r"lead\b|relationship|recommendation|abbreviation|meaning|timescale|responsib|approv|"
    r"(?:tele)?phone|e-?mail|[ap]m$|attendance|mark$"
)
_NO_CHRONOLOGY = re.compile(
    r"version\b|revision|(?:\w+ of )?(?:changes?|amendments?)(?: made)?$|amount|debit|credit|"
    r"(?:unit |total )?(?:balance|cost|price)\b|(?:paid|money) (?:in|out)|invoice|mileage"
)
_LABEL = re.compile(rf"(?:child.?s )?(?:{_BIRTH})|date (?:of|complet|sign|sent)|.*:$")
_RECORDED = re.compile(
    r"\b(?:record(?:ed|ing)|report(?:ed)?|enter(?:ed)?|entry|input\w*|added|created?|logged|"
    r"written|typed|submitted|received|notified|updated|modified|uploaded|finali[sz]ed|noted?|"
    r"of record|record date|timestamp)\b"
)
_HAPPENED = re.compile(r"\b(?:occur\w*|happened|event|incident|effective|offence|committed)\b")
_OCCURRED = re.compile(
    rf"{_HAPPENED.pattern}|\b(?:concern|contact|visit|seen|attend\w+|consultation|appointment|"
    r"admi(?:tted|ssion)|activity|actual|start)\b"
)
_ENDS = re.compile(r"\b(?:end|until|to\b|finish|discharge|ceased|left)")
_LIKE_SOURCE = re.compile(
    r"\b(?:origin|records?|system|from|where|information|informant|document|file|evidence|worker|"
    r"clinician|practitioner|officer|operator|staff|team)\b(?! (?:id|no|number|ref))"
)
_NO_EVENT = re.compile(
    r"(?:full |print )?name\b|role\b|job|designation|position|address|author|recommendation"
)
_SAMPLE, _LONGEST = 200, 300
_PROSE = 3  # words to a cell


@lru_cache(maxsize=1024)
def by_heading(heading: str) -> Column | None:
    """What a heading says of its column; None if it is not known."""
    plain = _plain(heading)
    return next((column for column, form in _HEADINGS if form.match(plain)), None)


def is_of_another_table(heading: str) -> bool:
    """Whether a heading is one of versions, signatures, actions, relatives or abbreviations."""
    return bool(_OTHER_TABLE.match(_plain(heading))) or rules_out(heading)


def rules_out(heading: str) -> bool:
    """Whether it is one of versions or of money, which have dates and descriptions too."""
    return bool(_NO_CHRONOLOGY.match(_plain(heading)))


def is_of_recording(heading: str) -> bool:
    """Whether a date or time under this heading says when something was written down."""
    plain = _plain(heading)
    return bool(_RECORDED.search(plain)) and "occur" not in plain


def names_date(heading: str) -> bool:
    """Whether a heading over dates says that something happened or was recorded on them."""
    known = by_heading(heading) is Column.DATE or is_of_recording(heading)
    return known or bool(_OCCURRED.search(_plain(heading)))


def heads_no_events(date: str, event: str, headings: Sequence[str]) -> bool:
    """Whether the headings of the date and the text make a table one of plans, people or drafts."""
    plan = _plain(event).startswith("action") and "taken" not in _plain(event)
    return (
        (is_of_another_table(date) and not _plain(date).startswith("attendance"))
        or (is_of_another_table(event) and not _plain(event).startswith(("att", "tel", "pho")))
        or bool(_NO_EVENT.match(_plain(event)))
        or (plan and any(map(is_of_another_table, headings)))
        or any(_plain(one).startswith(("version", "revision")) for one in headings)
    )


def is_label(cell: str) -> bool:
    """Whether a cell asks for the value beside it, as on a form."""
    return bool(_LABEL.match(plain := _plain(cell))) and len(plain.split()) <= 2 * _PROSE


def is_date(cell: str) -> bool:
    """Whether a cell is a day or a month, and no more."""
    when = read_when(cell)
    if not when.start and "/" in cell[:3]:
        when = read_when(normalise_date(cell, month_first=True))
    return len(when.start) >= MONTH and not when.remark


def recognised(headings: Sequence[str], rows: Sequence[Sequence[str]]) -> tuple[Column, ...]:
    """One role for each column; each role but the notes is given once."""
    table = _Columns(headings, rows)
    table.give_dates()
    for role in (_C.TIME, _C.END_DATE, _C.END_TIME, _C.SEQUENCE, _C.SOURCE, _C.SEEN):
        table.give(role, table.headed(role))
    table.give_numbers()
    table.give_words(headings)
    return tuple(table.roles.get(at, _C.NOTES) for at in range(len(table.cells)))


class _Columns:
    """The filled cells of a sample of rows, column by column, and the roles given so far."""

    def __init__(self, headings: Sequence[str], rows: Sequence[Sequence[str]]) -> None:
        full = [row for row in rows if sum(map(bool, row)) > 1] or rows  # without titles
        width = max(map(len, (headings, *rows)))
        self._rows, sample = full, full[:: len(full) // _SAMPLE + 1]
        self.cells = [[row[at] for row in sample if row[at:] and row[at]] for at in range(width)]
        self._told = [*map(by_heading, headings), *[None] * (width - len(headings))]
        self._headings = [*map(_plain, headings), *[""] * (width - len(headings))]
        self._dates = [
            [
                read_when(one).start
                for one in filter(may_be_date if _says_date(name) else is_date, it)
            ]
            for name, it in zip(self._headings, self.cells, strict=True)
        ]
        self._length = [sum(map(len, column)) for column in self.cells]
        self.roles: dict[int, Column] = {}

    def headed(self, role: Column | None) -> list[int]:
        """The free columns with such a heading."""
        return [at for at, told in enumerate(self._told) if told is role and at not in self.roles]

    def give(self, role: Column, candidates: Iterable[int]) -> None:
        """To the first that is free, unless a column has the role."""
        free = next((at for at in candidates if at not in self.roles), None)
        if free is not None and role not in self.roles.values():
            self.roles[free] = role

    def _mostly(self, test: Callable[[str], bool]) -> list[int]:
        """The columns without a known heading whose cells are of a kind, the fullest first."""
        counts = {at: sum(map(test, self.cells[at])) for at in self.headed(None)}
        found = (at for at, count in counts.items() if 2 * count >= len(self.cells[at]) > 0)
        return sorted(found, key=lambda at: -len(self.cells[at]))

    def give_dates(self) -> None:
        """The date of the event beats that of its recording, which stays among the notes.

        Of two that no heading tells apart, the start is the one that is fuller or earlier.
        """
        dates, names, headed = self._dates, self._headings, self.headed(_C.DATE)
        full = [at for at, cells in enumerate(self.cells) if 2 * len(dates[at]) >= len(cells) > 0]
        dated = [at for at in full if self._told[at] is None]
        dated.sort(key=lambda at: (-len(self.cells[at]), dates[at]))
        most = max((len(dates[at]) for at in headed), default=0)
        recorded = [at for at, name in enumerate(names) if is_of_recording(name)]
        occurred = [
            at
            for at in full
            if _OCCURRED.search(names[at])
            and not re.search("next|last", names[at])
            and not _ENDS.search(names[at])
        ]
        best = [at for at in headed if 2 * len(dates[at]) >= most > 0]  # not "Day" beside its date
        happened = [at for at in occurred if _HAPPENED.search(names[at])]
        self.give(_C.DATE, (at for at in (*happened, *best, *occurred) if at not in recorded))
        self.give(_C.DATE, [*best, *sorted(dated, key=recorded.__contains__), *headed])
        self.give(_C.DATE, (at for at in recorded if at in full))
        start = next(iter(self.roles), -1)
        for at in recorded if start not in recorded else ():
            if at in full or self._told[at] is _C.TIME or at in self._mostly(_is_time):
                self.roles[at] = _C.NOTES
        if start in dated and not self.headed(_C.END_DATE):
            unknown = start not in (*occurred, *recorded) and not _says_date(names[start])
            ends = (at for at in dated if unknown or _ENDS.search(names[at]))
            self.give(_C.END_DATE, (at for at in ends if min(dates[at]) >= min(dates[start])))

    def give_numbers(self) -> None:
        """Times and serial numbers, by their looks."""
        timed = self._mostly(_is_time)
        timed.sort(key=lambda at: (-len(self.cells[at]), read_time(self.cells[at][0]).time))
        self.give(_C.TIME, timed)
        self.give(_C.END_TIME, timed)
        serials = [at for at in self._mostly(_is_serial) if not self._repeats(at)]
        if any(map(_says_date, self._headings)):  # a dose or a weight must stay among the notes
            serials = [at for at in serials if not at or not self._headings[at]]
        self.give(_C.SEQUENCE, serials)

    def _repeats(self, at: int) -> bool:
        """As an age or a code does; serial numbers may begin again each day."""
        cells = self.cells[at]
        return len(set(cells)) < len(cells) and not ("1" in cells and all(map(str.isdigit, cells)))

    def give_words(self, headings: Sequence[str]) -> None:
        """The event, the source and the agency."""
        worded = [
            at
            for at, cells in enumerate(self.cells)
            if at not in self.roles and 2 * len(self._dates[at]) <= len(cells)
        ]
        filled = sorted((at for at in worded if self.cells[at]), key=lambda at: -self._length[at])
        named = [at for at in (*filled, *worded) if self._told[at] is _C.EVENT]
        plainly = {at for at in named if _EVENT.match(_plain(headings[at]))}
        named.sort(key=lambda at: not (self.cells[at] and at in plainly))
        signed = [at for at in reversed(filled[1:]) if at not in named and self._has_notes(at)]
        self.give(_C.SOURCE, signed)
        self.give(_C.AGENCY, self.headed(_C.AGENCY))
        unknown = [at for at in filled if at in self.headed(None)]
        telling = [at for at in unknown if is_prose(self.cells[at])]
        wordy = [at for at in named if is_prose(self.cells[at]) or at in plainly]
        best = self._length[telling[0]] if telling else 0
        longest = [at for at in filled[:1] if self._length[at] > _PROSE * best]
        self.give(_C.EVENT, [*wordy, *longest, *telling, *filled, *named])
        event = next((at for at, role in self.roles.items() if role is _C.EVENT), 0)
        # Where every heading was renamed, the source stands before the event or has few words.
        renamed = not named and not any(map(_says_date, self._headings))
        sources = [
            at
            for at in sorted(unknown)
            if (renamed or _LIKE_SOURCE.search(self._headings[at]))
            and (at < event or at not in telling)
        ]
        self.give(_C.SOURCE, sorted(sources, key=lambda at: at in telling))

    def _has_notes(self, at: int) -> bool:
        return any(row[at].startswith(NOTE_SIGNS) for row in self._rows if row[at:])


def is_prose(cells: Sequence[str]) -> bool:
    """Whether cells tell something, and are not names or the labels of a form."""
    told = [len(one.split()) for one in cells[:_SAMPLE] if one and not is_label(one)]
    return sum(told) >= _PROSE * min(len(cells), _SAMPLE) > 0


def _says_date(heading: str) -> bool:
    return bool(re.search(r"\bdates?\b", heading))


def _is_time(cell: str) -> bool:
    return not cell.isdigit() and bool(read_time(cell).time) and not read_when(cell).start


def _is_serial(cell: str) -> bool:
    return bool(re.fullmatch(r"[A-Za-z]{0,3}-?\d{1,6}(?:\.\d{0,3}|[a-z])?", cell))


def _plain(heading: str) -> str:
    """Without its number, and without what it explains in brackets or on further lines."""
    text = re.sub(r"_|(?<=[a-z]{2})(?=[A-Z][a-z])", " ", heading[:_LONGEST])
    text = re.sub(r"^\W*(?:\d{1,2}[.)] )?(?=\w)", "", text.lower())
    first, *rest = text.split("\n")
    whole = first if len(" ".join(rest).split()) > _PROSE else text
    return " ".join(re.sub(r" \(.*|\*", "", " ".join(whole.split())).split())


def are_headings(cells: Sequence[str]) -> bool:
    """Whether these are the headings of a table with dates, be they those of birth."""
    filled = [one for one in cells if one]
    if len(filled) < 2 or any(read_when(one).start for one in filled[:3]):  # noqa: PLR2004
        return False
    known = [by_heading(one) for one in filled]
    dates = Column.DATE in known or any(
        role and is_label(one) and not one.endswith(":")
        for role, one in zip(known, filled, strict=True)
    )
    enough = sum(map(bool, known)) > 1 or (is_brief(filled) and Column.DATE in known)
    return dates and enough and not any(map(is_date, filled))


def is_brief(cells: Sequence[str]) -> bool:
    """Whether each is as short as a heading."""
    return all(len(one.split()) <= HEADING_WORDS for one in cells)

"""Detection in a text that has tables.

The rules read the text once, with every row closed so that nothing reaches into the next. A cell
that a heading speaks for and that is still open is then read as a line of a form would be
("Date of birth: 09/03/2016"), and so is a value in boxes. A finding is cut where cells part, so
that each keeps a label of its own. Each column then has its say, by its kind (``kinds``). What the
register holds is never excused.
"""

import re
from array import array
from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import groupby, islice, pairwise
from operator import attrgetter, itemgetter

from services.redaction.detectors.cells import headings
from services.redaction.detectors.cells.boxes import Boxed, _is_reference, boxed
from services.redaction.detectors.cells.columns import Columns, Row
from services.redaction.detectors.cells.headings import Heading, Holds
from services.redaction.detectors.cells.kinds import Column, Kind
from services.redaction.detectors.cells.named_columns import find_under_heading
from services.redaction.detectors.cells.pivots import PIVOT_CAPTIONS
from services.redaction.detectors.cells.rows import TYPED, Range, sheet_names
from services.redaction.detectors.cells.tables import Tables, read_tables
from services.redaction.detectors.cells.values import is_first_name, is_only_a_name
from services.redaction.detectors.scoring.allow_list import is_whole_name
from services.redaction.detectors.structured.identifiers.access_codes import (
    asks_for_secret,
    find_secrets_under,
    make_access_code,
)
from services.redaction.detectors.structured.identifiers.detector import name_by_heading
from services.redaction.detectors.structured.identifiers.illegible import covered
from services.redaction.domain.dates.birth_dates import BIRTH, UNCLEAR, list_days
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE, moved
from services.redaction.domain.reading.model import Block
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Reason, Span, made_by
from shared.text.date_names import month_number

Read = Callable[[str], list[Span]]
"""Every rule's spans for a text."""

NAME = "cells"
_C = Category
_CLOSED = "\n~_"
"""A line that is no word, number, gap or stop: no rule reads across it."""
_LINES = 2000  # that are read together
_LONGEST = 200  # characters of a cell that is one value
_LONGEST_NAME = 4  # words
_LEAST_MARKS = 3
_LABELS_IN = 8  # a column is a form's labels if one cell in so many is surely a label
_TOLD = frozenset((_C.DATE, _C.AGE, _C.TRAIT, _C.RELATIONSHIP, _C.EVENT))
_NAMED = PEOPLE | {_C.PLACE, _C.SCHOOL, _C.ORGANISATION, _C.HEALTH_PROVIDER, _C.PLACEMENT}
_ANY = frozenset(_C) - (_TOLD - {_C.DATE})
_WANTED = {
    Holds.BIRTH: frozenset((_C.DATE_OF_BIRTH,)),
    Holds.NAME: PEOPLE,
    Holds.PART_OF_NAME: PEOPLE,
    Holds.ADDRESS: frozenset((_C.ADDRESS,)),
    Holds.NUMBER: frozenset(_C) - _TOLD - _NAMED,
}
_NO_HEADING = PEOPLE | {_C.ADDRESS}
_DEFAULT_NAME = re.compile(
    r"(?i)(?:hidden sheet|(?:work)?sheet|table|chart|taflen|feuil(?:le)?|tabelle|hoja|blad|foglio)"
    r" ?\d*(?: \(\d+\))?"
)
_NOBODY = re.compile(
    r"(?i)\W*(?:n/?[ak]|none|nil|tb[ac]|totals?|unknown|unborn|not \w+|(?:same )?as \w+)?\W*"
)
_FIGURES = re.compile(r"(?:\D*\d){4}")
_MISREAD = re.compile(r"(?=\D*\d)(?=.*[A-Za-z?!|]).{6}")
_MEASURE = re.compile(r"[1-9]\d\d")
_COUNT = re.compile(r"\d{4}")  # or a year, or an hour, unless the heading asks for a number
_NUMBERED = ("no", "number", "ref", "reference", "id")
_DATED = re.compile(r"\d{1,4}([/.-])\d{1,2}\1\d{2,4}(?![\d/-])|\d{1,2}[ -][A-Za-z]{3,9}[ -]\d")
_YEARS = re.compile(r"\d{1,2}(?:\.\d+)?")
_MONTH_FIRST = re.compile(r"(?<![^\t\n])(?:0?[1-9]|1[0-2])/(?:1[3-9]|2\d|3[01])/\d\d")
_EITHER_WAY = re.compile(r"(0?[1-9]|1[0-2])[/.-](?!\1\b)(?:0?[1-9]|1[0-2])[/.-]\d{2,4}")
_ANNOUNCED, _SURE, _LIKELY = 0.9, 0.8, 0.4
_UNSURE = "date of birth (the month may stand first)"
"""Of a label with a remark no month is shown."""
_START = itemgetter(0)


def tabled(
    text: str,
    register: Register,
    read: Read,
    end_guesses: Callable[[list[Span]], list[Span]] = list,
    tables: Tables | None = None,
) -> list[Span]:
    """What ``read`` finds, mended by what the text's tables say; the spans may overlap.

    ``end_guesses`` is given what was found while it still runs across cells.
    """
    tables = tables or read_tables(text)
    blocks, sheets = tables.blocks, list(sheet_names(text))
    if not blocks and not sheets:
        return end_guesses(read(text))
    columns = tables.reader
    ends = sorted([*_row_ends(blocks, columns), *(end for _, end in sheets)])
    found = end_guesses(_closed(text, ends, read))
    table = _Table(text, register, columns, found)
    for start, end in sheets:
        if _DEFAULT_NAME.fullmatch(text, start, end):
            table.excused[start, end] = frozenset(_C)
        elif columns.is_plain(text[start:end]) and not headings.may_be_a_name(text[start:end]):
            table.excused[start, end] = PEOPLE
    table.excused |= dict.fromkeys(columns.side_headings(blocks), PEOPLE)
    for row in tables.rows:
        table.look(row)
    for column in tables.columns:
        table.look_down(column)
    return table.mended(_cut(text, found, blocks), read)


def _row_ends(blocks: Sequence[Block], columns: Columns) -> Iterator[int]:
    """Where rows are closed: not after a label alone, nor where a typed line may go on."""
    for table, its in groupby(blocks, attrgetter("table")):
        rows = list(its)
        if table <= TYPED:
            if not rows[2:] and not all(map(columns.is_plain, columns.cells(rows[0]))):
                continue  # two lines may be one row that was wrapped
            width = max(len(row.cells) for row in rows)
            rows = [a for a, b in pairwise(rows) if width in {len(a.cells), len(b.cells)}]
        for row in rows:
            filled = [cell for cell in columns.cells(row) if cell]
            if len(filled) != 1 or not columns.is_plain(filled[0]):
                yield row.end


def _closed(text: str, ends: Sequence[int], read: Read) -> list[Span]:
    """What is found when a closing line follows each of these places, in offsets of ``text``."""
    step = len(_CLOSED)
    added = array("l", (end + step * at for at, end in enumerate(ends)))

    def back(place: int) -> int:
        before = bisect_right(added, place)
        return max(place - step * before, ends[before - 1]) if before else place

    found = read(_CLOSED.join(text[a:b] for a, b in pairwise([0, *ends, len(text)])))
    for at, span in enumerate(found):
        found[at] = moved(span, back(span.start), back(span.end))
    return found


def _cut(text: str, found: Iterable[Span], blocks: Sequence[Block]) -> Iterator[Span]:
    """Each span, or its piece in each cell; one character to a cell stays one value."""
    starts = array("l", map(attrgetter("start"), blocks))
    for span in found:
        start, end = span[:2]
        value = text[start:end]
        if "\t" not in value and "\n" not in value and "|" not in value:
            yield span
            continue
        rows = blocks[max(0, bisect_right(starts, start) - 1) : bisect_right(starts, end)]
        edges = [at for row in rows for cell in row.cells for at in cell if start < at < end]
        parts = (_filled(text, *part) for part in pairwise([start, *edges, end]))
        pieces = [(a, b) for a, b in parts if a < b]
        if not edges or all(b - a == 1 for a, b in pieces):
            yield span
        else:  # what may be read yields to whatever else a cell holds
            torn = span.category in _TOLD and span.confidence > DROP_BELOW
            like = span._replace(confidence=DROP_BELOW) if torn else span
            yield from (moved(like, *piece) for piece in pieces)


def _filled(text: str, start: int, end: int) -> Range:
    written = text[start:end]
    first = end - len(written.lstrip(" \t\r\n|"))
    return first, first + len(written.strip(" \t\r\n|"))


class _Table:
    """What the rows of one text have to say about the spans that were found in it."""

    def __init__(self, text: str, register: Register, columns: Columns, found: list[Span]) -> None:
        self._text, self._register, self._columns = text, register, columns
        self._taken = covered(len(text), (s for s in found if s.category not in _TOLD))
        self._people = covered(len(text), (s for s in found if s.category in PEOPLE))
        self._births = bytearray(len(text))
        self._month_first = _MONTH_FIRST.search(text) is not None
        self._asked: dict[tuple[Heading, str], list[int]] = {}
        self._numbers: dict[Range, Heading] = {}
        self._boxes: list[Boxed] = []
        self._more: list[Span] = []
        self._top: tuple[int, Sequence[str]] = (-1, ())  # the last table, and its top row
        self._after_secrets: dict[str, list[Range]] = {}  # the headings beside each such title
        self.excused: dict[Range, frozenset[Category]] = {}

    def look(self, row: Row) -> None:
        """Notes what the headings say about the cells of one row."""
        columns, places = self._columns, row.block.cells
        cells = columns.cells(row.block)
        for place in row.own:
            title = self._text[place[0] : place[1]]
            coded = headings.of_a_program(title) or headings.is_field(title)
            self.excused[place] = frozenset(_C) if coded else _NO_HEADING
        self._note_headings_after_secrets(row, cells)
        asking = (at for at, cell in zip(places, cells, strict=True) if self._is_question(cell))
        self.excused |= {at: _NO_HEADING for at in asking if at not in self.excused}
        if not PIVOT_CAPTIONS.isdisjoint(cells):
            captions = (
                at for at, cell in zip(places, cells, strict=True) if cell in PIVOT_CAPTIONS
            )
            self.excused |= dict.fromkeys(captions, frozenset(_C))
        marks = dict.fromkeys(self._find_marks(row, cells), _NAMED)
        self.excused |= marks
        boxes = boxed(row, cells, columns.heading)
        self._boxes += (one for one in boxes if not (one[:2] in marks and one.value.isalpha()))
        answers = list(self._beside(row, cells))
        for position, said in answers:
            if said.holds is not Holds.NUMBER:  # the label of a number may head a row of counts
                answer = {places[position]: cells[position]}
                self.look_down(Column("", has_sure_title=False, announced=said, cells=answer))
        for at, said in (*row.speaking.items(), *answers):
            if (
                at < len(cells)
                and cells[at]
                and not (self._is_subheading(cells) or self._is_question(cells[at]))
            ):
                self._under(said, places[at][0], cells[at])

    def look_down(self, column: Column) -> None:
        """Note what the kind of a column says about each of its cells."""
        kind = column.judge()
        self._add_secrets(column)
        self._more += find_under_heading(column)
        for start, end in column.list_identifiers(kind):
            self._add_identifier(start, end, column.announced)
        for place in column.list_codes(kind):
            if column.is_no_reference(column.cells[place]):
                self.excused[place] = frozenset((_C.CASE_NUMBER,))
        named = {place for place in column.cells if self._people[place[0]]}
        first_names = {place for place, cell in column.cells.items() if is_first_name(cell)}
        is_of_people = len(named) > 1 and len(named | first_names) * 2 >= len(column.cells)
        for place, cell in column.cells.items():
            is_among_people = is_of_people and place in first_names and place not in named
            if is_among_people or (kind is Kind.CODE and is_only_a_name(cell)):
                self._more.append(_span(*place, _C.PERSON, "Person", Reason.THIRD_PARTY, _LIKELY))
            elif column.has_sure_title:
                self._look_under_title(column.title, kind, place, cell)

    def _add_secrets(self, column: Column) -> None:
        """Propose the passwords and codes under a heading that asks for them."""
        if not asks_for_secret(column.title):
            return
        # Under a form's label stand its other labels, which are words too.
        labels = {cell for cell in column.cells.values() if self._names_a_field(cell)}
        is_form = bool(labels - {column.title}) and len(labels) * _LABELS_IN >= len(column.cells)
        for (start, _), cell in column.cells.items():
            may_be_label = is_form or (not column.has_sure_title and self._text[start - 1] == "\n")
            if not (may_be_label and cell.replace(" ", "").rstrip(":").isalpha()):
                secrets = find_secrets_under(column.title, cell)
                self._more += (make_access_code(start + a, start + b) for a, b in secrets)
        beside = self._after_secrets.get(column.title, [])
        above = bisect_right(beside, min(column.cells))
        if above and not is_form:
            # The secrets stand under their heading, so the next heading is none of them.
            self.excused[beside[above - 1]] |= {_C.DEVICE}

    def _note_headings_after_secrets(self, row: Row, cells: Sequence[str]) -> None:
        """Note each heading that follows a secret's. A row's first cell may be a form's label."""
        if not row.own:
            return
        for title, place in zip(cells[1:], row.block.cells[2:], strict=False):
            if place in row.own and asks_for_secret(title):
                # A small letter after a capital is more likely a form's answer than a heading.
                is_answer = title[0].isupper() and self._text[place[0]].islower()
                if not is_answer and not title.endswith(":"):
                    self._after_secrets.setdefault(title, []).append(place)

    def _names_a_field(self, cell: str) -> bool:
        """Return whether a cell is surely the name of a field, and so no password."""
        return cell[0].isupper() and (cell.endswith(":") or asks_for_secret(cell))

    def _look_under_title(self, title: str, kind: Kind, place: Range, cell: str) -> None:
        """Find a name that no rule took for one, or excuse a word or a count that one did."""
        is_named = self._people[place[0]]
        if kind is Kind.PEOPLE:
            # A parent may be called like somebody whom everybody knows.
            if not is_named and is_whole_name(cell.lower()):
                self._under(Heading(Holds.NAME, "Name"), place[0], cell)
        elif self._columns.of_people(title):
            return
        elif is_named and self._is_word(cell, title):
            self.excused[place] = PEOPLE
        elif _MEASURE.fullmatch(cell) and not self._columns.heading(title):
            excused = self.excused.get(place, frozenset())
            self.excused[place] = excused | {_C.STAFF_NUMBER}

    def _add_identifier(self, start: int, end: int, said: Heading | None) -> None:
        """Propose a cell as a number. It yields to a rule that can say what number it is."""
        is_named_by_heading = said is not None and said.holds is Holds.NUMBER
        is_found = self._taken.find(0, start, end) < 0
        confidence = _LIKELY if is_named_by_heading or is_found else _SURE
        self._more.append(_span(start, end, _C.CASE_NUMBER, "number", Reason.DIRECT_ID, confidence))

    def _find_marks(self, row: Row, cells: Sequence[str]) -> Iterator[Range]:
        """Each run of single characters under headings of their own that ask for nobody."""
        # "Police" and its marks may be taken for a row of headings, which has none over it.
        top = row.over or (self._top[1] if self._top[0] == row.block.table else ())
        self._top = row.block.table, top

        def is_mark(at: int) -> bool:
            over = top[at] if len(cells[at]) == 1 and at < len(top) else ""
            return len(over) > 1 and at not in row.speaking and not self._columns.of_people(over)

        if list(map(len, cells)).count(1) < _LEAST_MARKS:
            return
        labels = filter(None, (self._columns.heading(cell) for cell in cells if cell[1:]))
        if all(label.holds is Holds.NUMBER for label in labels):  # else a name may be in boxes
            for marks, same in groupby(range(len(cells)), is_mark):
                if marks and len(run := list(same)) >= _LEAST_MARKS:
                    yield row.block.cells[run[0]][0], row.block.cells[run[-1]][1]

    def _is_question(self, cell: str) -> bool:
        """Whether a cell is a form's label: "Previous Name(s):"."""
        is_plain = cell.endswith(":") and self._columns.is_plain(cell)
        return is_plain and not headings.may_be_a_name(cell)

    def _is_subheading(self, cells: Sequence[str]) -> bool:
        """Whether a row is only a phrase of everyday words."""
        is_phrase = cells[0][:1].isupper() and cells[0].partition(" ")[2].islower()
        return is_phrase and not any(cells[1:]) and self._columns.is_plain(cells[0])

    def _beside(self, row: Row, cells: Sequence[str]) -> Iterator[tuple[int, Heading]]:
        """The cells that the first of a row speaks for: up to the next label."""
        filled = (at for at, cell in enumerate(cells) if cell)
        first = cells[next(filled, 0)] if cells and not row.own else ""
        said = self._columns.heading(first) if first[:1].isalpha() else None
        if said is None:
            return
        if headings.is_other_name(first, [cell for cell in cells if cell][1:]):
            yield next(filled), said._replace(holds=Holds.PART_OF_NAME)
        for at in filled:
            cell = cells[at]
            sure = said.holds is Holds.PART_OF_NAME and headings.may_be_a_name(cell) and cell[1:]
            if not sure and not _NOBODY.fullmatch(cell) and self._is_label(cell, said):
                return
            if said.holds is Holds.PART_OF_NAME and not sure:
                said = said._replace(holds=Holds.NAME)
            yield at, said

    def _is_label(self, cell: str, after: Heading) -> bool:
        if after.holds in {Holds.BIRTH, Holds.NUMBER, Holds.AGE}:
            return cell[0].isalpha() and not _FIGURES.match(cell)
        return self._columns.is_plain(cell) or self._columns.heading(cell) is not None

    def _is_word(self, cell: str, title: str) -> bool:
        """Whether a cell is everyday words under a heading that announces no name: "Female"."""
        plain = self._columns.is_plain(cell) and not headings.may_be_a_name(cell)
        said = self._columns.heading(title)
        return plain and (not said or said.holds is Holds.NUMBER)

    def _under(self, said: Heading, start: int, cell: str) -> None:
        end = start + len(cell)
        if said.holds is Holds.BIRTH:
            self._births[start:end] = b"\x01" * len(cell)
        if len(cell) > _LONGEST:
            return
        if said.holds is Holds.NUMBER:
            self._numbers[start, end] = said
        if self._taken.find(0, start, end) < 0:
            if said.holds in {Holds.NAME, Holds.PART_OF_NAME} and self._people[start]:
                # It loses to what is there, and stands if that is a guess which is not proposed.
                self._more.append(
                    _span(start, end, _C.PERSON, "Person", Reason.THIRD_PARTY, DROP_BELOW)
                )
            return
        if said.holds is Holds.AGE:
            if _YEARS.fullmatch(cell):
                self._more.append(_span(start, end, _C.AGE, "age", Reason.QUASI_ID))
        elif _is_part_of_birth(said, cell):
            self._more.append(_span(start, end, _C.DATE_OF_BIRTH, BIRTH, Reason.DIRECT_ID))
        elif self._is_open(said, cell):
            self._asked.setdefault((said, cell), []).append(start)

    def _is_open(self, said: Heading, cell: str) -> bool:
        """Whether a cell may hold what its heading announces."""
        if len(cell) == 1:
            return False
        if said.holds is Holds.NUMBER:
            count = _COUNT.fullmatch(cell) and not said.label.endswith(_NUMBERED)
            coded = _FIGURES.match(cell) or cell.isupper() or _MISREAD.match(cell)
            return bool(coded) and not (count or _DATED.match(cell))
        if said.holds is Holds.BIRTH:
            return not self._columns.is_plain(cell) or any(map(str.isdigit, cell))
        if _NOBODY.fullmatch(cell) or not any(map(str.isalpha, cell)):
            return False
        if headings.may_be_a_name(cell):
            return True
        worded = said.holds is not Holds.PART_OF_NAME and self._columns.is_plain(cell)
        return not worded and not self._columns.heading(cell)

    def mended(self, found: Iterable[Span], read: Read) -> list[Span]:
        """The spans that no heading excuses, with those that headings and boxes add."""
        excused = sorted(self.excused)
        spans = [span for span in found if not self._is_excused(span, excused)]
        # "Review code" announces a reference, but its values may show that they are codes.
        spans += [
            span
            for span in self._in_cells(read)
            if span.category is not _C.CASE_NUMBER or not self._is_excused(span, excused)
        ]
        spans += [*self._more, *self._in_boxes(read)]
        for at, span in enumerate(spans):
            if span.category in {_C.DATE, _C.DATE_OF_BIRTH} and span.start < span.end:
                spans[at] = self._born(span) if self._births[span.end - 1] else span
            elif said := self._numbers.get(span[:2]):
                spans[at] = name_by_heading(span, self._text[span.start : span.end], said.label)
        return spans

    def _is_excused(self, span: Span, excused: Sequence[Range]) -> bool:
        at = bisect_right(excused, span.start, key=_START) - 1
        if at < 0 or span.end > excused[at][1] or span.entry or span.detector == "register":
            return False
        if span.rule == "initialled" and span[:2] != excused[at]:
            return False  # "PN had left" is all everyday words, but the text names a Priya Nair
        return span.category in self.excused[excused[at]]

    def _born(self, span: Span) -> Span:
        """A date under a heading of birth; where the month may stand first, none is shown."""
        value = self._text[span.start : span.end]
        if span.label == UNCLEAR:  # the heading answers the question
            span = span._replace(label=BIRTH, confidence=_ANNOUNCED)
        label = BIRTH if span.category is _C.DATE else span.label
        if _EITHER_WAY.fullmatch(value):
            entry = self._register.entry(span.entry) if span.entry else None
            turned = entry.dob not in list_days(value) if entry else self._month_first
            label = _UNSURE if turned else label
        return span._replace(category=_C.DATE_OF_BIRTH, label=label, reason=Reason.DIRECT_ID)

    def _in_cells(self, read: Read) -> Iterator[Span]:
        lines = ((said.label, cell) for said, cell in self._asked)
        for (said, cell), found in zip(self._asked, _as_lines(lines, read), strict=True):
            spans = [span for span in found if span.category in _WANTED[said.holds]]
            if said.holds is Holds.PART_OF_NAME and len(cell.split()) <= _LONGEST_NAME:
                spans.append(_span(0, len(cell), _C.PERSON, "Person", Reason.THIRD_PARTY, 0.4))
            for at in self._asked[said, cell]:
                yield from (moved(span, at + span.start, at + span.end) for span in spans)

    def _in_boxes(self, read: Read) -> Iterator[Span]:
        """All the boxes of a value in which anything is found, under the best finding's label."""
        lines = (line for one in self._boxes for line in _ways(one))
        answers = _as_lines(lines, read)
        for one, written, titled in zip(self._boxes, answers, answers, strict=True):
            spans = [span for span in (*written, *titled) if span.category in _ANY]
            if one.heading and one.heading.holds is Holds.PART_OF_NAME and one.value[0].isalpha():
                spans.append(_span(0, 0, _C.PERSON, "Person", Reason.THIRD_PARTY))
            if not spans and _is_reference(one):
                spans.append(_span(0, 0, _C.CASE_NUMBER, "number", Reason.DIRECT_ID))
            if spans:
                best = max(spans, key=lambda s: (bool(s.entry), s.end - s.start, s.confidence))
                yield moved(best, one.start, one.end)


def _is_part_of_birth(said: Heading, cell: str) -> bool:
    """Return whether a cell under a heading of birth holds only a day or a month."""
    if said.holds is not Holds.BIRTH or said.label == headings.AGE_OR_BIRTH:
        return False
    return bool(_YEARS.fullmatch(cell) or month_number(cell))


def _ways(one: Boxed) -> tuple[tuple[str, str], ...]:
    """A value from boxes as it stands, and with the capitals of a name."""
    label = one.heading.label if one.heading else "Written"
    named = label if one.heading or not one.value.replace(" ", "").isalpha() else "Name"
    return (label, one.value), (named, one.value.title())


def _as_lines(lines: Iterator[tuple[str, str]], read: Read) -> Iterator[list[Span]]:
    """For each label and value, what is found in the value when they stand as a line of a form."""
    while some := list(islice(lines, _LINES)):
        written = [f"{label}: {value}{_CLOSED}\n" for label, value in some]
        starts, at = [], 0
        for line, (label, _) in zip(written, some, strict=True):
            starts.append(at + len(label) + len(": "))
            at += len(line)
        found: list[list[Span]] = [[] for _ in some]
        for span in read("".join(written)):
            number = bisect_right(starts, span.end - 1) - 1
            start = max(0, span.start - starts[number])
            end = min(len(some[number][1]), span.end - starts[number])
            if number >= 0 and start < end and span.confidence >= DROP_BELOW:
                found[number].append(moved(span, start, end))
        yield from found


def _span(
    start: int, end: int, category: Category, label: str, reason: Reason, sure: float = _SURE
) -> Span:
    return made_by(NAME)(start, end, category, label, reason, NAME, sure)

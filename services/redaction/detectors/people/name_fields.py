"""Finds the name fields of a form that describe one person: "Surname", "Also known as".

Neighbouring fields belong together. A heading, a field that comes again, a field of somebody else
and each row of a list start another person. In doubt fields are left apart, because a label too
many is better than one person's label on another.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from enum import Enum, auto
from itertools import pairwise
from typing import NamedTuple

from services.redaction.detectors.cells.headings import of_people
from services.redaction.detectors.word_lists import cues
from services.redaction.domain.detection.overlap import PEOPLE, moved
from services.redaction.domain.spans import Span

Range = tuple[int, int]


class Part(Enum):
    """What a field asks for."""

    WHOLE = auto()
    GIVEN = auto()
    MIDDLE = auto()
    SURNAME = auto()
    OTHER_NAME = auto()
    OTHER_SURNAME = auto()


OTHERS = frozenset({Part.OTHER_NAME, Part.OTHER_SURNAME})

_OTHER = r"(?:any )?(?:other|previous|former|prior|preferred|chosen|alternative|birth)"
_USED = r"(?: used| known by| at birth)?"
_LAST = r"(?:sur|last ?|family ?)names?"
_FIRST = r"(?:fore|first ?|given ?|christian )names?"
# The first pattern that ends a label says what it asks for. The words before it say whose it is.
_PARTS = {
    Part.OTHER_SURNAME: rf"{_OTHER} {_LAST}{_USED}|(?:maiden|married) (?:sur)?name|n[eé]e",
    Part.OTHER_NAME: (
        rf"{_OTHER} (?:{_FIRST}|names?){_USED}|(?:also |otherwise |previously |formerly )?known as"
        r"|a ?k ?a|alias(?:es)?(?: names?)?|nick ?names?|name at birth|likes to be called"
        r"|names? [a-z ]*known (?:by|as)"
    ),
    Part.SURNAME: _LAST,
    Part.GIVEN: _FIRST,
    Part.MIDDLE: r"middle ?names?",
    Part.WHOLE: r"name",
}
_LABELS = {
    part: re.compile(rf"(?:(.*?) )??(?:{pattern})(?: of (.*))?") for part, pattern in _PARTS.items()
}
_ANY_LABEL = "|".join(_PARTS.values())
_ANSWER_BEFORE_A_LABEL = re.compile(
    rf"(?i)\b(?:{_ANY_LABEL})(?:\(s\))?: *(?P<answer>[^\s:][^\t\n:]{{0,60}}?)"
    rf"(?= +(?P<label>{_ANY_LABEL}|gender|sex)(?:\(s\))?:)"
)
_SUBJECTS = cues.RELATIONS | {"child", "pupil", "student", "patient", "client", "young person"}
_MAY_HAVE_FIELDS = re.compile(r"(?i)name|known as|a\.?k\.?a|alias|n[eé]e\b")
_REMARK = re.compile(r"\([^()]*\)|['\u2019]s\b|,? if \w+.*")
_WORD = re.compile(r"[^\W\d_]+")
_NO_OWNERS = frozenset({"the", "full", "legal", "current", "any", "is", "known", "by"})
_LONGEST_LABEL = 60  # characters
_MOST_FIELDS_BETWEEN = 6

_LINE = re.compile(r"[^\n]+")
_COLUMN_EDGE = re.compile(r"\t| \| ")
_FIELD_EDGE = re.compile(r"(?<=[^\W\d]|[).]) ?:[ ]*(?:\t|\| )?|\t| \| | {2,}")
_SECTION = re.compile(r"(?i)\b(?:section|part|details|person|adult|child|suspect|victim)\b")
_BEFORE_A_NAME = re.compile(r"[ \"'\u2018\u201c]*")
_BETWEEN_NAMES = re.compile(r"[ \"'\u2018\u2019\u201c\u201d]*(?:[,;/]|or|and)[ \"'\u2018\u201c]*")
_AFTER_A_NAME = re.compile(r"[ \r.,;\"'\u2019\u201d]*(?:\(.*)?")


class Label(NamedTuple):
    """What a name field asks for, and of whom: "Mother's surname" has the ``owner`` "mother"."""

    part: Part
    owner: frozenset[str]
    words: str


class Field(NamedTuple):
    """A name field. Each of the ``names`` in its answer is a list of indexes of places."""

    label: Label
    names: list[list[int]]


def stop_at_labels(text: str, spans: Iterable[Span]) -> Iterator[Span]:
    """Yield the spans, with no guess running from a name field's answer into the next label.

    "First name: Erin Surname: Wardle" names no Erin Surname.
    """
    fields = list(_ANSWER_BEFORE_A_LABEL.finditer(text))
    starts = [field.start("answer") for field in fields]
    for span in spans:
        index = bisect_right(starts, span.start) - 1
        is_guess = not span.entry and span.detector != "register"
        if index < 0 or not is_guess or span.end > fields[index].end("label"):
            yield span
        elif span.start < (answer_end := fields[index].end("answer")):
            yield moved(span, span.start, min(span.end, answer_end))


def group_fields(text: str, places: Sequence[Range]) -> Iterator[list[Field]]:
    """Yield the answered fields of each person who has several. ``places`` are the text's names."""
    if len(places) <= 1 or not _MAY_HAVE_FIELDS.search(text):
        return
    form = _Form(text, places)
    for neighbours in (*form.list_brackets(), *form.list_neighbours(), *form.list_columns()):
        for fields in _split_by_person(neighbours):
            answered = [field for field in fields if field.names]
            if len(answered) > 1:
                yield answered


def is_row_of_answers(text: str, place: int) -> bool:
    """Return whether a row asks for one part of a name, so that each cell is another person's."""
    line_start = text.rfind("\n", 0, place) + 1
    first, _, rest = text[line_start:place].partition("\t")
    label = _read_label(first)
    is_headed_again = any(map(_read_label, rest.split("\t")))
    return label is not None and label.part is not Part.WHOLE and not is_headed_again


def drop_name_labels(text: str, spans: Iterable[Span]) -> Iterator[Span]:
    """Yield the spans without the guesses that took a form's "Surname" for somebody."""
    for span in spans:
        words = text[span.start : span.end]
        is_guess = span.category in PEOPLE and not span.entry
        label = _read_label(words) if is_guess and "name" in words.lower() else None
        if label is None or label.owner:
            yield span


def _split_by_person(neighbours: Sequence[Field]) -> Iterator[list[Field]]:
    """Yield the fields of each person among fields that no heading parts."""
    fields: list[Field] = []
    for field in neighbours:
        if fields and not _goes_with(field.label, [earlier.label for earlier in fields]):
            # In "Name", "Surname", "First name", the surname belongs to what follows it.
            takes_surname = (
                field.label.part is Part.GIVEN
                and fields[-1].label.part is Part.SURNAME
                and fields[-1].label.owner == field.label.owner
                and all(earlier.label.part is not Part.GIVEN for earlier in fields)
            )
            taken = [fields.pop()] if takes_surname else []
            yield fields
            fields = taken
        # Another name is of somebody who was named before it.
        if fields or field.label.part not in OTHERS:
            fields.append(field)
    yield fields


def _goes_with(label: Label, earlier: Sequence[Label]) -> bool:
    """Return whether a field asks something new of the person whom earlier fields describe."""
    if not label.owner <= earlier[0].owner:
        return False
    if label.part in OTHERS:
        return all(label.words != other.words for other in earlier)
    parts = {other.part for other in earlier}
    if label.part is Part.WHOLE or label.part in parts:
        return False
    return label.part is not Part.GIVEN or Part.WHOLE not in parts


def _read_label(cell: str) -> Label | None:
    """Return what a cell asks for, if it is a name field's label, or a choice of such."""
    if len(cell) > _LONGEST_LABEL:
        return None
    for choice in re.split("/| or ", _REMARK.sub("", cell)):
        words = " ".join(_WORD.findall(choice.lower()))
        for part, pattern in _LABELS.items():
            if found := pattern.fullmatch(words):
                owner = frozenset(f"{found[1] or ''} {found[2] or ''}".split())
                return Label(part, owner - _NO_OWNERS, words)
    return None


def _read_subject(cell: str) -> Label | None:
    """Return the label of a field that asks for a name without saying so: "Pupil", "Mother"."""
    words = cell.lower()
    return Label(Part.WHOLE, frozenset(words.split()), words) if words in _SUBJECTS else None


class _Form:
    """Reads the lines of one text as fields."""

    def __init__(self, text: str, places: Sequence[Range]) -> None:
        self._text = text
        self._places = places
        self._starts = [start for start, _end in places]
        self._labels: dict[str, Label | None] = {}

    def list_brackets(self) -> Iterator[list[Field]]:
        """Yield as two fields each name with another in brackets: "Jo Platt (née Holt)"."""
        for index, (name, other_name) in enumerate(pairwise(self._places)):
            is_opened = self._text.startswith(" (", name[1])
            is_closed = self._text.startswith(")", other_name[1])
            label = is_opened and is_closed and self._get_label((name[1] + 2, other_name[0]))
            if label and label.part in OTHERS:
                whole = Label(Part.WHOLE, frozenset(), "")
                yield [Field(whole, [[index]]), Field(label, [[index + 1]])]

    def list_neighbours(self) -> Iterator[list[Field]]:
        """Yield each run of name fields with no heading, and nobody else, between them."""
        run: list[Field] = []
        for field in self._read_lines():
            if field:
                run.append(field)
            elif run:
                yield run
                run = []
        yield run

    def list_columns(self) -> Iterator[list[Field]]:
        """Yield the name fields of each column, where a form has its people side by side."""
        columns: list[list[Field]] = []
        for line in _LINE.finditer(self._text):
            first, *answers = self._split(_COLUMN_EDGE, *line.span())
            label = self._get_label(first)
            is_side_by_side = len(answers) > 1 and not any(map(self._get_label, answers))
            has_names = bool(self._list_places(line.span()))
            is_plain = bool(self._get_words(first)) and not has_names
            if not (is_side_by_side and len(answers) == len(columns) and (label or is_plain)):
                yield from columns
                columns = [[] for _ in answers] if is_side_by_side and label else []
            if label and columns:
                for column, answer in zip(columns, answers, strict=True):
                    column.append(Field(label, self._read_answer(answer)))
        yield from columns

    def _read_lines(self) -> Iterator[Field | None]:
        """Yield the name fields in order, and None wherever something parts them."""
        headings: list[Label | None] = []
        waiting: list[Range] = []
        lines_since_a_field = 0
        for line in _LINE.finditer(self._text):
            columns = self._split(_COLUMN_EDGE, *line.span())
            labels = [self._get_label(cell) for cell in columns]
            has_names = bool(self._list_places(line.span()))
            if len(columns) == len(headings) and has_names and not any(labels):
                for label, cell in zip(headings, columns, strict=True):
                    if label:
                        yield Field(label, self._read_answer(cell))
                yield None
                continue
            headings = [] if has_names else self._read_headings(columns)

            cells = self._split_fields(*line.span())
            if len(cells) == 1 and waiting:  # the answer stands under its label
                cells = [*waiting, *cells]
            elif waiting:
                yield None
            is_label_alone = not has_names and line[0].rstrip(": \r") == self._get_words(cells[0])
            waiting = cells[:1] if is_label_alone and self._get_label(cells[0]) else []
            if waiting:
                continue
            fields = list(self._read_cells(cells))
            lines_since_a_field = 0 if fields else lines_since_a_field + 1
            asked = [field.label.part for field in fields if field]
            # A line that asks twice is of two forms side by side, and cannot be read downwards.
            if headings or len(asked) > len(set(asked)):
                fields = [None, *fields, None]
            elif lines_since_a_field > _MOST_FIELDS_BETWEEN:
                fields = [None]
            yield from fields

    def _read_headings(self, columns: Sequence[Range]) -> list[Label | None]:
        """Return the label of each column, or none unless several of them ask for names."""
        labels = [self._get_label(cell) or _read_subject(self._get_words(cell)) for cell in columns]
        return labels if len(list(filter(None, labels))) > 1 else []

    def _read_cells(self, cells: Sequence[Range]) -> Iterator[Field | None]:
        """Yield the name fields of one line, and None for each heading or other person in it."""
        index = 0
        while index < len(cells):
            cell = cells[index]
            has_answer = index + 1 < len(cells) and not self._get_label(cells[index + 1])
            answer = cells[index + 1] if has_answer else (cell[1], cell[1])
            if not self._get_words(cell):
                index += 1
                continue
            index += 2 if has_answer else 1
            if label := self._get_label(cell) or _read_subject(self._get_words(cell)):
                names = self._read_answer(answer)
                yield Field(label, names)
                is_heading = not names and not self._get_label(cell)
                if is_heading or sum(map(len, names)) < len(self._list_places(answer)):
                    yield None
            elif not self._is_plain_field(cell, answer):
                yield None

    def _is_plain_field(self, label: Range, answer: Range) -> bool:
        """Return whether a field, such as "Gender", has an answer and brings in nobody else."""
        if not self._get_words(answer) or self._list_places((label[0], answer[1])):
            return False
        words = self._get_words(label)
        return not (of_people(words) or _SECTION.search(words))

    def _read_answer(self, answer: Range) -> list[list[int]]:
        """Return the names in an answer, or none if it says more: "None, but lives with Jo"."""
        position, answer_end = answer
        names: list[list[int]] = []
        for index in self._list_places(answer):
            start, end = self._places[index]
            gap = self._text[position:start]
            if names and gap == " ":
                names[-1].append(index)
            elif (_BETWEEN_NAMES if names else _BEFORE_A_NAME).fullmatch(gap):
                names.append([index])
            else:
                break
            position = end
        return names if _AFTER_A_NAME.fullmatch(self._text, position, answer_end) else []

    def _split_fields(self, start: int, end: int) -> list[Range]:
        """Return the labels and answers of a line. One space may be all that ends an answer."""
        cells = []
        for found in _ANSWER_BEFORE_A_LABEL.finditer(self._text, start, end):
            cells += self._split(_FIELD_EDGE, start, found.end())
            start = found.end() + 1
        return cells + self._split(_FIELD_EDGE, start, end)

    def _split(self, edges: re.Pattern[str], start: int, end: int) -> list[Range]:
        cells = []
        for edge in edges.finditer(self._text, start, end):
            cells.append((start, edge.start()))
            start = edge.end()
        return [*cells, (start, end)]

    def _list_places(self, cell: Range) -> range:
        return range(bisect_left(self._starts, cell[0]), bisect_left(self._starts, cell[1]))

    def _get_words(self, cell: Range) -> str:
        return self._text[cell[0] : cell[1]].strip()

    def _get_label(self, cell: Range) -> Label | None:
        words = self._get_words(cell)
        if words not in self._labels:
            self._labels[words] = _read_label(words)
        return self._labels[words]

"""A cell or a wide gap ends a guess at a number, and the reach of a word that announces one.

The rules read across gaps, because a field's name stands in one cell and its value in the next.
What they made of ordinary figures in that way is taken back here. What the register holds is found
across every gap.
"""

import re
from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate

from services.redaction.detectors.cells.columns import Row
from services.redaction.detectors.cells.headings import heading, of_people
from services.redaction.detectors.cells.kinds import names_a_measure
from services.redaction.detectors.registered.naming import NAME as REGISTER
from services.redaction.detectors.structured.identifiers import labelled_values
from services.redaction.detectors.structured.identifiers.detector import NAME as RULES
from services.redaction.detectors.structured.identifiers.measurements import is_measurement
from services.redaction.detectors.structured.identifiers.same_numbers import IDENTIFIERS
from services.redaction.detectors.text.field_names import words_of
from services.redaction.detectors.text.gaps import Gap, Gaps
from services.redaction.detectors.wordlist import words
from services.redaction.domain.spans import Category, Span
from shared.text.identifiers import ACCESS_CODE

_JOINED_BY_CHANCE = frozenset({
    Category.COURT_NUMBER, Category.CASE_NUMBER, Category.POLICE_NUMBER, Category.PHONE,
    Category.FINANCIAL,
})  # fmt: skip
_FIGURE = re.compile(r"\d{1,4}|\d+[.,:]\d+|\d\d?/\d\d?|[0-2]\d [0-5]\d")
_DATE = re.compile(r"\d{1,4}([/.-])\d\d?\1\d{2,4}")
_AMOUNT = re.compile(r"[1-9]\d{0,5}(?:\.\d\d?)?")
_COUNT_OR_TIME = re.compile(r"[1-9]\d{0,3}(?:\.\d\d?)?|0\d[0-5]\d")
_DIALLED_FIRST = ("01", "02", "03", "07", "08")
_TELEPHONE_FIGURES = 11
_LONGEST_CELL = 120  # characters that are read back
_OF_A_SENTENCE = words("a an the to with by about at on in from and is was were has had not")
_OVER_ANSWERS = words("answer answers detail details entry information response result value")
"""Headings over the answers of a form, whose fields are named down its side."""


def end_numbers(
    text: str, spans: Sequence[Span], gaps: Gaps, rows: Sequence[Row]
) -> Iterator[Span]:
    """Yield the spans, without the guessed numbers that are only ordinary figures."""
    layout = _Layout(text, gaps, rows)
    for span in spans:
        is_guess = span.category in IDENTIFIERS and span.detector != REGISTER
        if not is_guess or span.label == ACCESS_CODE.label or not layout.is_ordinary(span):
            yield span


class _Layout:
    """What the cells and gaps of one text say about its figures."""

    def __init__(self, text: str, gaps: Gaps, rows: Sequence[Row]) -> None:
        self._text = text
        self._gaps = gaps
        self._rows = rows

    def is_ordinary(self, span: Span) -> bool:
        """Return whether a span is only dates, times, amounts or counts."""
        if is_measurement(self._text, span):
            return True
        if crossed := self._gaps.find(span.start, span.end):
            return self._is_joined_by_chance(span, crossed)
        value = self._text[span.start : span.end]
        is_quantity = _AMOUNT.fullmatch(value) or _COUNT_OR_TIME.fullmatch(value)
        if span.detector != RULES or not is_quantity:
            return False
        return self._has_stray_cue(span.start, is_short=bool(_COUNT_OR_TIME.fullmatch(value)))

    def _is_joined_by_chance(self, span: Span, crossed: Sequence[Gap]) -> bool:
        """Return whether a number is only figures or dates side by side, which nothing announces.

        A check digit proves nothing here, since one row of figures in ten has the right one.
        """
        text = self._text
        starts = [span.start, *(gap.end for gap in crossed)]
        ends = [*(gap.start for gap in crossed), span.end]
        values = [text[start:end] for start, end in zip(starts, ends, strict=True)]
        is_in_boxes = all(len(value) == 1 for value in values)
        if is_in_boxes or span.category not in _JOINED_BY_CHANCE:
            return False
        if not all(_FIGURE.fullmatch(value) or _DATE.fullmatch(value) for value in values):
            return False
        if span.category is Category.PHONE and _can_be_dialled(values):
            return False
        if labelled_values.before(text, span.start):
            return self._has_stray_cue(span.start, is_short=True)
        return not labelled_values.named_before(text, span.start)

    def _has_stray_cue(self, start: int, *, is_short: bool) -> bool:
        """Return whether the word that announces a value ends another cell, and names no field.

        Only a short value can be taken for a count without a heading that says so.
        """
        cue = labelled_values.before(self._text, start)
        if cue is None or cue.joined or any(rule.is_clear for rule in cue.rules):
            return False
        cell = words_of(self._read_cell_before(start))
        if not cell:
            return False
        is_only_the_cue = " ".join(cell) in labelled_values.RULES
        title, is_sure, position = self._find_title(start)
        if _OVER_ANSWERS.isdisjoint(words_of(title)) and names_a_measure(title):
            return is_sure or not is_only_the_cue
        if is_only_the_cue or not is_short or heading(title):
            return False
        # The first cell of a row may name a field, even under a heading of its own.
        is_record = is_sure and position > 1 and _OVER_ANSWERS.isdisjoint(words_of(title))
        is_sentence = not _OF_A_SENTENCE.isdisjoint(cell) and "of" not in cell
        return (is_record and not of_people(title)) or is_sentence

    def _read_cell_before(self, start: int) -> str:
        """Return the cell before a place on its line, or nothing if no gap sets them apart."""
        first = max(0, start - _LONGEST_CELL)
        first = max(first, self._text.rfind("\n", first, start) + 1)
        gaps = self._gaps.find(first, start + 1)
        if not gaps or gaps[-1].end != start or gaps[-1].ends_line:
            return ""
        edges = [gap.end for gap in gaps[:-1] if not gap.ends_line]
        return self._text[max(edges, default=first) : gaps[-1].start]

    def _find_title(self, start: int) -> tuple[str, bool, int]:
        """Return what stands over a place, whether that is surely a heading, and its column."""
        index = bisect_right(self._rows, start, key=lambda row: row.block.start) - 1
        if index >= 0:
            row = self._rows[index]
            for position, (first, end) in enumerate(row.block.cells[: len(row.over)]):
                if first <= start < end:
                    return row.over[position], position in row.titles, position
        return "", False, 0


def _can_be_dialled(values: Sequence[str]) -> bool:
    """Return whether the first few cells are a telephone number, written in short groups."""
    if any(map(_DATE.fullmatch, values)):
        return False
    if values[0].startswith("00"):
        return True  # Numbers abroad have many lengths.
    sizes = accumulate(sum(map(str.isdigit, value)) for value in values)
    return values[0].startswith(_DIALLED_FIRST) and _TELEPHONE_FIGURES in sizes

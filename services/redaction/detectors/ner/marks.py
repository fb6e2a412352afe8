"""A mark or an answer that has a cell to itself is nobody, and no part of the name beside it.

A cross, a chart's code and "Yes" look like an initial or a surname to every guesser. Hidden, they
make a table say something else. They stay proposed where a heading or a field asks for a name,
beside a name that lacks its other half, and where boxes spell something. What the register holds
is never excused.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from itertools import groupby
from operator import attrgetter

from services.redaction.detectors.cells.boxes import is_scale, spells_something
from services.redaction.detectors.cells.headings import REPLIES
from services.redaction.detectors.cells.rows import Range, get_pages, rows_of
from services.redaction.detectors.entities.runs import NAME as RULES
from services.redaction.detectors.model.detector import NAME as LEARNED
from services.redaction.detectors.ner.finding import NAME as MODEL
from services.redaction.detectors.ner.spreading import NAME as ELSEWHERE
from services.redaction.detectors.ner.words import is_everyday, is_given_name
from services.redaction.detectors.registered.naming import NAME as REGISTER
from services.redaction.detectors.scoring.names import TITLES
from services.redaction.detectors.text.gaps import Gaps
from services.redaction.domain.detection.overlap import DROP_BELOW, PEOPLE, moved
from services.redaction.domain.ranges import Covered
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span
from shared.text.folding import fold_word
from shared.text.words import LETTER_WORD

_GUESSERS = frozenset((RULES, LEARNED, MODEL, ELSEWHERE))
_CELL = re.compile(r"[^\s|_]+(?: {1,2}[^\s|_]+)*")  # a form's line parts cells too
_ASKS_FOR_NAME = re.compile(r"(?i)(?:names?|\b(?:initials?|signed|signature|by))(?:\(s\))?\Z")
_ROW = 200  # characters to either side of a mark, which hold the rest of its row
_PAGE = 6_000  # characters above a mark, among which its heading is sought
_MOST_INITIALS = 3
_START = attrgetter("start")


def spare_marks(text: str, spans: Sequence[Span], register: Register) -> list[Span]:
    """Return the spans, without the marks and answers that a guess took for a person."""
    marks = _Marks(text, spans, register)
    spared: list[Span] = []
    for span in spans:
        spared += marks.cut_out(span) if _may_hold_a_guess(span) else [span]
    return spared


def _may_hold_a_guess(span: Span) -> bool:
    """Return whether Lockgate found a person. Its register takes any letter before a name too."""
    return span.category in PEOPLE and span.detector in {REGISTER, *_GUESSERS}


def _looks_like_a_mark(word: str) -> bool:
    return (len(word) == 1 and word.isalpha()) or word.lower() in REPLIES


class _Marks:
    """Tells the marks of one text from its initials. Only what a guess touches is looked at."""

    def __init__(self, text: str, spans: Sequence[Span], register: Register) -> None:
        self._text = text
        self._entries = register.entries
        self._pages = get_pages(text)
        self._rows = rows_of(text)
        self._gaps = Gaps(text, self._pages, self._rows)
        people = [span for span in spans if span.category in PEOPLE]
        people = [span for span in people if span.confidence >= DROP_BELOW]
        self._named = Covered(span[:2] for span in people)
        self._registered = Covered(span[:2] for span in people if span.detector == REGISTER)

    def cut_out(self, span: Span) -> list[Span]:
        """Return what is left of a span around its marks. It may have run over several rows."""
        words = list(LETTER_WORD.finditer(self._text, span.start, span.end))
        doubted = [word for word in words if _looks_like_a_mark(word[0])]
        if doubted and span.detector == REGISTER:
            doubted = self._select_unregistered(span, doubted, len(words) - len(doubted))
        marks = set(filter(self._is_mark, doubted))
        if not marks:
            return [span]
        runs = [list(run) for is_mark, run in groupby(words, marks.__contains__) if not is_mark]
        return [
            moved(
                span,
                span.start if run[0] is words[0] else run[0].start(),
                span.end if run[-1] is words[-1] else run[-1].end(),
            )
            for run in runs
        ]

    def _select_unregistered(
        self, span: Span, doubted: Sequence[re.Match[str]], other_words: int
    ) -> list[re.Match[str]]:
        """Return those of a mention's letters and replies that the register does not hold."""
        if not other_words:
            return []
        owners = [entry for entry in self._entries if entry.label == span.entry] or self._entries
        names = " ".join(name for entry in owners for name in entry.names)
        held = {fold_word(word) for word in LETTER_WORD.findall(names)}
        if other_words == 1:
            # Half of a name may have the other half's initial. A whole name needs none.
            written = map(fold_word, LETTER_WORD.findall(self._text, span.start, span.end))
            held |= {word[:1] for word in held.difference(written)}
        return [word for word in doubted if fold_word(word[0]) not in held]

    def _is_mark(self, word: re.Match[str]) -> bool:
        """Return whether a letter or a reply has a cell to itself, where no name is expected."""
        cells = self._list_cells(word.start())
        written = [self._text[start:end] for start, end in cells]
        index = bisect_right(cells, word.start(), key=lambda cell: cell[0]) - 1
        if written[index] != word[0]:
            # The days of the week may head columns that are one space apart.
            letters = written[index].split()
            is_long_run = len(letters) > _MOST_INITIALS and max(map(len, letters)) == 1
            return is_long_run and is_scale("".join(letters))
        if len(cells) == 1 and len(word[0]) == 1:
            return False  # a letter with a line to itself may sign what stands above it

        first, last = index, index
        while first > 0 and len(written[first - 1]) == 1:
            first -= 1
        while last + 1 < len(cells) and len(written[last + 1]) == 1:
            last += 1
        boxes = "".join(written[first : last + 1])
        if len(word[0]) == 1 and len(boxes) > 1 and spells_something(boxes):
            return False
        if first > 0 and self._leads_to_name(*cells[first - 1]):
            return False
        if last + 1 < len(cells) and self._lacks_forename(*cells[last + 1]):
            return False
        return not any(map(_ASKS_FOR_NAME.search, self._list_above(*word.span())))

    def _list_cells(self, place: int) -> list[Range]:
        """Return the cells of the line that holds a place."""
        start = max(0, place - _ROW)
        around = self._gaps.write_out(start, place + _ROW)
        line_start = around.rfind("\n", 0, place - start) + 1
        line_end = f"{around}\n".find("\n", line_start)
        cells = _CELL.finditer(around, line_start, line_end)
        return [(start + cell.start(), start + cell.end()) for cell in cells]

    def _leads_to_name(self, start: int, end: int) -> bool:
        """Return whether a cell asks for a name, is a title, or is a surname without a forename."""
        cell = self._text[start:end].rstrip(" :.,")
        if _ASKS_FOR_NAME.search(cell) or fold_word(cell.rpartition(" ")[2]) in TITLES:
            return True
        is_guessed = self._may_be_named(start, end) and not self._registered.touches(start, end)
        return is_guessed and " " not in cell and not is_given_name(fold_word(cell))

    def _lacks_forename(self, start: int, end: int) -> bool:
        """Return whether a cell begins with a name that an initial could stand before."""
        first, *others = self._text[start:end].split()
        if _looks_like_a_mark(first) or not self._may_be_named(start, start + len(first)):
            return False
        is_whole = is_given_name(fold_word(first)) or self._registered.holds(start, end)
        return not (others and is_whole)

    def _may_be_named(self, start: int, end: int) -> bool:
        """Return whether a word is proposed as a person, or is one that the model may yet find."""
        word = self._text[start:end]
        is_strange = word.isalpha() and word.istitle() and not is_everyday(fold_word(word))
        return is_strange or self._named.touches(start, end)

    def _list_above(self, start: int, end: int) -> list[str]:
        """Return what stands above a range in its column: cells of a table, or else words."""
        index = bisect_right(self._rows, start, key=_START) - 1
        if index >= 0 and start < self._rows[index].end:
            return self._list_cells_above(index, start)
        if self._pages:
            return self._list_printed_above(start)
        *lines, own_line = self._text[max(0, start - _PAGE) : start].split("\n")
        left, right = len(own_line), len(own_line) + end - start
        words = (word for line in lines for word in re.finditer(r"\S+", line))
        return [word[0] for word in words if word.start() < right and left < word.end()]

    def _list_cells_above(self, index: int, place: int) -> list[str]:
        """Return the cell over a place in its table's top row, and in the row that follows it."""
        row = self._rows[index]
        column = sum(end <= place for _, end in row.cells)
        # The rows of a table stand together, so its first is found by halving.
        top = bisect_left(self._rows, 1, 0, index, key=lambda other: int(other.table == row.table))
        heads = [head for head in self._rows[top : min(top + 2, index)] if column < len(head.cells)]
        return [self._text[slice(*head.cells[column])] for head in heads]

    def _list_printed_above(self, place: int) -> list[str]:
        words = self._pages[bisect_right(self._pages, place, key=_START) - 1].words
        index = bisect_right(words, place, key=_START) - 1
        if index < 0:
            return []
        mark = words[index]
        above = [word for word in words if word.y0 < mark.y0]
        in_column = [word for word in above if word.x0 < mark.x1 and mark.x0 < word.x1]
        return [self._text[word.start : word.end] for word in in_column]

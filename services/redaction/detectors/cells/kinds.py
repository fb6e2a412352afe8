"""The one kind of each column or field, from its heading and its values together.

Neither is enough by itself. "Child" stands over names in one return and over case numbers in the
next, and four capitals are a code under "Ethnicity" and a surname under "Seen by".

A kind that hides more needs only a likely heading. The kind that spares, a code, needs a heading
that sorts things into classes, or values that cannot be names.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from enum import Enum, auto

from services.redaction.detectors.cells import headings, values
from services.redaction.detectors.cells.columns import Row, _goes_on
from services.redaction.detectors.cells.headings import Heading, Holds
from services.redaction.detectors.cells.rows import Range
from services.redaction.detectors.scoring.vocabulary import ordinary
from services.redaction.detectors.text.field_names import words_of

_CLASSES = frozenset({
    "band", "category", "class", "classification", "disability", "disposal", "ethnic", "ethnicity",
    "flag", "gender", "grade", "language", "method", "nationality", "need", "needs", "outcome",
    "priority", "provision", "race", "reason", "religion", "result", "route", "sex", "status",
    "type", "unit", "units",
})  # fmt: skip
"""Words for a way of sorting things into classes, each of which may have a code."""
_THINGS = frozenset({
    "analyte", "drug", "investigation", "item", "medication", "medicine", "product", "test",
    "vaccine",
})  # fmt: skip
"""Headings over a list of things, whose names no dictionary has."""
_CODE_WORDS = frozenset({"code", "codes", "cd"})
_AFTER_A_CLASS = _CODE_WORDS | {"group", "origin", "background"}
_KEYS = frozenset({"key", "login", "user"})
_LINKS = frozenset({"of", "for", "at", "on"})
_MEASURES = frozenset({
    "amount", "arrears", "balance", "budget", "cost", "costs", "count", "date", "debt", "distance",
    "dose", "fee", "fees", "income", "level", "mileage", "minutes", "paid", "pay", "payment",
    "population", "price", "quantity", "rate", "rent", "result", "salary", "score", "spend",
    "sum", "time", "total", "value", "volume", "weight", "year",
})  # fmt: skip
_NAMES = frozenset({Holds.NAME, Holds.PART_OF_NAME})
_MOST = 0.6  # of a column's values
_SOME = 0.3
_FIGURES_OF_A_CODE = 3  # at most; a code with more may be a reference
# The fewest figures of an identifier, by what speaks for it.
_FIGURES_IF_ANNOUNCED, _FIGURES_IF_LIKELY, _FIGURES_BY_THEMSELVES = 3, 5, 6
_FIGURES_OF_A_PERSONS_CODE = 1


class Kind(Enum):
    """What the values of a column or field are."""

    PEOPLE = auto()
    IDENTIFIER = auto()
    BIRTH_DATE = auto()
    CODE = auto()
    FREE_TEXT = auto()


@dataclass(slots=True)
class Column:
    """The filled cells under one heading.

    Attributes:
        title: What stands over them, if anything does.
        has_sure_title: Whether that is surely a heading, and not the first value.
        announced: What their heading announces.
        cells: The value in each cell, by its range.
    """

    title: str
    has_sure_title: bool
    announced: Heading | None
    cells: dict[Range, str] = field(default_factory=dict)

    def judge(self) -> Kind:
        """Return the column's kind."""
        holds = self.announced.holds if self.announced else None
        if holds is Holds.BIRTH:
            return Kind.BIRTH_DATE
        if holds in {Holds.ADDRESS, Holds.AGE}:
            return Kind.FREE_TEXT
        if holds not in _NAMES and names_a_class(self.title):
            return Kind.CODE if self._has_share(_MOST, values.may_be_code) else Kind.FREE_TEXT
        if holds is Holds.NUMBER or self._has_identifiers():
            return Kind.IDENTIFIER
        if self._asks_for_people():
            return Kind.PEOPLE
        has_codes = self._has_share(_MOST, values.may_be_code)
        is_plain_to_see = self._has_share(_SOME, values.is_no_word)
        return Kind.CODE if has_codes and is_plain_to_see else Kind.FREE_TEXT

    def list_identifiers(self, kind: Kind) -> list[Range]:
        """Return the cells that hold an identifier. Among people, a number stands for somebody."""
        if kind is Kind.CODE:
            fewest = _FIGURES_BY_THEMSELVES if _MEASURES.isdisjoint(words_of(self.title)) else 0
        else:
            fewest = self._count_fewest_figures() if kind in {Kind.IDENTIFIER, Kind.PEOPLE} else 0
        if not fewest:
            return []
        if kind is Kind.IDENTIFIER:
            fewest = min(fewest, _FIGURES_IF_ANNOUNCED)  # an old number is shorter than the rest
        is_sure = kind is Kind.IDENTIFIER or self.announced is not None

        def is_identifier(value: str) -> bool:
            if not values.may_be_identifier(value, fewest):
                return False
            return is_sure or not values.may_be_quantity(value)

        return [place for place, value in self.cells.items() if is_identifier(value)]

    def list_codes(self, kind: Kind) -> list[Range]:
        """Return the cells that are written as codes."""
        if kind is Kind.CODE:
            is_code = values.may_be_code if names_a_class(self.title) else _is_code_by_itself
        elif kind is Kind.FREE_TEXT and self.announced is None:
            is_code = _is_code_with_figures
        else:
            return []
        codes = {value for value in set(self.cells.values()) if is_code(value)}
        return [place for place, value in self.cells.items() if value in codes]

    def is_no_reference(self, code: str) -> bool:
        """Return whether one of the column's codes is too short to number a record."""
        return names_a_class(self.title) and values.count_figures(code) <= _FIGURES_OF_A_CODE

    def _asks_for_people(self) -> bool:
        is_announced = self.announced is not None and self.announced.holds in _NAMES
        return is_announced or headings.of_people(self.title)

    def _count_fewest_figures(self) -> int:
        """Return how many figures make a value an identifier here, or 0 if no number is one."""
        title_words = words_of(self.title)
        if self.announced and self.announced.holds in _NAMES:
            return _FIGURES_IF_ANNOUNCED
        if names_a_measure(self.title):
            return 0
        if self._asks_for_people() and not _CODE_WORDS.isdisjoint(title_words):
            return _FIGURES_OF_A_PERSONS_CODE
        # A system's own abbreviation, such as "YP" or "PER_KEY", often heads its key.
        is_cryptic = not all(map(_is_whole_word, title_words))
        is_key = is_cryptic or not _KEYS.isdisjoint(title_words)
        if self.announced or self._asks_for_people() or is_key:
            return _FIGURES_IF_LIKELY
        return _FIGURES_BY_THEMSELVES

    def _has_identifiers(self) -> bool:
        fewest = self._count_fewest_figures()
        if not fewest or not self._has_share(_MOST, lambda v: values.may_be_identifier(v, fewest)):
            return False
        if self.announced:
            return True
        if self._has_share(_MOST, values.may_be_quantity):
            return False
        # A system gives its numbers one length, and quantities come in many.
        lengths = {len(v) for v in self.cells.values() if values.may_be_identifier(v, fewest)}
        return self._asks_for_people() or (len(lengths) == 1 and len(self.cells) > 1)

    def _has_share(self, share: float, fits: Callable[[str], bool]) -> bool:
        return sum(map(fits, self.cells.values())) >= share * len(self.cells)


def _is_whole_word(word: str) -> bool:
    return len(word) > len("id") and ordinary(word)


def _is_code_by_itself(value: str) -> bool:
    return values.may_be_code(value) and not values.may_be_initials(value)


def _is_code_with_figures(value: str) -> bool:
    return values.may_be_code(value) and values.count_figures(value) > 0


def names_a_class(title: str) -> bool:
    """Return whether a heading asks for a class: "Type of review", "ETHNIC", "Error code".

    "Outcome lead" asks for a person, and "Staff code" for somebody's identifier.
    """
    title_words = words_of(title)
    for position, word in enumerate(title_words):
        if word in _LINKS and position:
            title_words = title_words[:position]
            break
    if not title_words:
        return False
    if title_words[-1] in _CODE_WORDS and not headings.of_people(title):
        return True
    while title_words[1:] and title_words[-1] in _AFTER_A_CLASS:
        title_words.pop()
    return title_words[-1] in _CLASSES


def names_a_measure(title: str) -> bool:
    """Return whether a heading asks for an amount, a count or a time: "Cost", "Total (£)"."""
    return not _MEASURES.isdisjoint(words_of(title)) or "£" in title


def names_a_thing(title: str) -> bool:
    """Return whether a heading asks for a thing: "Test", "Drug name", "Current medications"."""
    title_words = [word for word in words_of(title) if word not in {"name", "names"}]
    return bool(title_words) and title_words[-1].removesuffix("s") in _THINGS


def _select_worded(cells: dict[int, str]) -> dict[int, str]:
    """Return the cells that have no figure."""
    return {position: cell for position, cell in cells.items() if not values.count_figures(cell)}


def list_columns(text: str, rows: Iterable[Row]) -> list[Column]:
    """Return the columns of these rows. One goes on over a page's end, up to the next heading."""
    columns: list[Column] = []
    current: dict[tuple[int, Heading | None], Column] = {}
    titles: dict[int, str] = {}
    sure_titles: set[int] = set()
    previous = None
    for row in rows:
        block = row.block
        filled = {
            position: text[start:end]
            for position, (start, end) in enumerate(block.cells)
            if start < end
        }
        is_new_table = previous is None or (
            previous.table != block.table and not _goes_on(text, previous, block)
        )
        previous = block
        if is_new_table or row.own:
            current, titles, sure_titles = {}, {}, set()
        if not titles and (row.own or len(filled) > 1):
            # The top row may be headings that no list has, or else values like those below it.
            sure_titles = {position for position in filled if block.cells[position] in row.own}
            titles = filled if row.own else _select_worded(filled)
            # A table without any title still has had its top row, so no later row is taken for it.
            titles = titles or {-1: ""}
            current = {}
            filled = {position: filled[position] for position in filled.keys() - titles.keys()}
        for position, cell in filled.items():
            key = position, row.speaking.get(position)
            if key not in current:
                current[key] = Column(titles.get(position, ""), position in sure_titles, key[1])
                columns.append(current[key])
            current[key].cells[block.cells[position]] = cell
    return columns

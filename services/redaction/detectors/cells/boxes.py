"""Values that a form has written one character, or one piece, to a cell."""

import re
from collections.abc import Callable, Iterator, Sequence
from string import ascii_uppercase
from typing import NamedTuple

from services.redaction.detectors.cells import headings
from services.redaction.detectors.cells.columns import Row
from services.redaction.detectors.cells.headings import Heading, Holds, is_plain
from services.redaction.detectors.cells.values import count_figures

_FEWEST, _FEWEST_UNNAMED = 2, 4
_GROUP = re.compile(r"[0-9]{2,4}")
_PIECE = re.compile(r"[A-Z]{2,4}|[A-Z]{0,3}[0-9]{1,8}[A-Z]{0,2}")
_FEWEST_FIGURES = 5  # of a whole reference
_NUMBER_WORDS = frozenset(("number", "reference", "identifier"))
_ABBREVIATION = 3  # letters at most, as in "no", "ref" and "URN"
_BY_FIGURES = frozenset((Holds.BIRTH, Holds.NUMBER))
_COUNT = re.compile(r"[0-9]{1,2}")
_FEWEST_IN_A_COUNT = 5  # cells
_OF_BOXES = re.compile(r"(?i)box|digit|figure|character|position")
_TICKS = frozenset("YNX")
_SCALES = ("01234567890123456789", "9876543210", ascii_uppercase, "SMTWTFSS", "MTWTF" * 6)
_SAID = re.compile(r"[AEIOUY0-9]|[^\W\x00-\x7f]")


class Boxed(NamedTuple):
    """Where a value stands, the value as one piece, and what its label announces if anything."""

    start: int
    end: int
    value: str
    heading: Heading | None


def boxed(row: Row, cells: Sequence[str], said: Callable[[str], Heading | None]) -> Iterator[Boxed]:
    """The values in a row's boxes. Columns with a heading each hold marks or counts: no boxes."""
    for label, places in _runs(cells, said):
        if len(places) >= _FEWEST:
            value = " ".join("".join(c or " " for c in cells[places[0] : places[-1] + 1]).split())
            heading = label or row.speaking.get(places[0])
            if _is_row_of_counts(row, cells, places, heading):
                continue
            if _is_value(value, heading, [row.over[at] for at in places if at < len(row.over)]):
                spread = row.block.cells
                yield Boxed(spread[places[0]][0], spread[places[-1]][1], value, heading)


def _is_row_of_counts(
    row: Row, cells: Sequence[str], places: Sequence[int], heading: Heading | None
) -> bool:
    """Return whether cells number the columns of a table, or are counts under such numbers."""
    if heading and heading.holds is Holds.BIRTH:
        return False
    if _counts_up([cells[place] for place in places]):
        return True
    over = [row.over[place] for place in places if place < len(row.over)]
    if heading or not _counts_up(over):
        return False
    # A form may number its boxes too, but does not call them weeks or visits.
    return row.over[0][:1].isalpha() and not _OF_BOXES.search(row.over[0])


def _counts_up(cells: Sequence[str]) -> bool:
    """Return whether cells count up by one into two figures. "123456" may be a reference."""
    if len(cells) < _FEWEST_IN_A_COUNT or not all(map(_COUNT.fullmatch, cells)):
        return False
    first = int(cells[0])
    return len(cells[-1]) > 1 and list(map(int, cells)) == list(range(first, first + len(cells)))


def _is_reference(boxes: Boxed) -> bool:
    """Return whether boxes hold a reference, even if it has no form that a rule knows."""
    is_announced = boxes.heading is not None and _asks_for_reference(boxes.heading)
    return is_announced and count_figures(boxes.value) >= _FEWEST_FIGURES


def _runs(
    cells: Sequence[str], said: Callable[[str], Heading | None]
) -> Iterator[tuple[Heading | None, list[int]]]:
    """Cells on end that hold one character, or a piece of the number that their label asks for."""
    before = ""
    places: list[int] = []
    for position, cell in enumerate(cells):
        may_be_piece = _PIECE.fullmatch(cell) and before[:1].isalpha()
        label = said(before) if may_be_piece else None
        earlier = [cells[place] for place in places] if label else []
        if len(cell) == 1 or (label and _is_piece(cell, label, earlier)):
            places.append(position)
        elif cell:
            if places:
                yield said(before), places
            before, places = cell, []
    if places:
        yield said(before), places


def _is_piece(cell: str, label: Heading, earlier: Sequence[str]) -> bool:
    """Return whether a cell goes on with the number or the birth date that a label asks for."""
    if _GROUP.fullmatch(cell):
        return label.holds in _BY_FIGURES
    if not _asks_for_reference(label):
        return False
    if cell.isalpha():
        # "DOB" and "SEX" begin the next field.
        return len(cell) == _FEWEST or not (is_plain(cell) or headings.heading(cell))
    # Two long numbers side by side are two people's.
    return all(len(piece) < _FEWEST_FIGURES for piece in earlier)


def _asks_for_reference(label: Heading) -> bool:
    """Return whether a label asks for a reference. "Referral" may head a row of counts."""
    last_word = label.label.rpartition(" ")[2]
    is_explicit = last_word in _NUMBER_WORDS or len(last_word) <= _ABBREVIATION
    return label.holds is Holds.NUMBER and is_explicit


def _is_value(value: str, heading: Heading | None, over: Sequence[str]) -> bool:
    signs = value.replace(" ", "").upper()
    if not spells_something(signs):
        return False
    if heading and heading.holds is Holds.BIRTH:
        return True
    if _FEWEST * sum(len(cell) > 1 for cell in over) > max(_FEWEST, len(over)):
        return False
    if heading:
        return heading.holds is Holds.NUMBER or len(signs) == _FEWEST or not is_scale(signs)
    return len(signs) >= _FEWEST_UNNAMED and not is_scale(signs) and not is_scale("".join(over))


def spells_something(signs: str) -> bool:
    """Return whether signs in boxes can be read as a word or a number, and are not all ticks."""
    are_ticks = all(sign in _TICKS for sign in signs.upper() if sign.isalnum())
    return not are_ticks and _SAID.search(signs.upper()) is not None


def is_scale(signs: str) -> bool:
    """Whether signs count up or down, or through the week."""
    return len(signs) > _FEWEST and any(signs.upper() in scale for scale in _SCALES)

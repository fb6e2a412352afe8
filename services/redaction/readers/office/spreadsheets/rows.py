"""The rows of one worksheet as text, with what the sheet hides kept apart."""

import re
from collections import deque
from collections.abc import Callable, Container, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from itertools import islice
from typing import Any
from xml.etree.ElementTree import Element

from services.redaction.readers.base.fills import name_fills
from services.redaction.readers.office.cell_formats.cell_values import CellFormats, strikes
from services.redaction.readers.office.cell_formats.conditional_formats import Rule, parse_value
from services.redaction.readers.office.drawings import Box
from services.redaction.readers.text.entities import read_entities
from shared.office.colours import WHITE, Colour
from shared.office.crossed_out import has_struck, note_struck, struck
from shared.office.formatting import Format, add_sign, describe_runs, tag_run
from shared.office.symbol_fonts import in_font, settled, signs_of
from shared.office.text_styles import BLACKED
from shared.ports.program import ProgramRefusal

SHEET = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
MAX_COLUMNS = 16_384
_REFERENCE = re.compile(r"([A-Z]{1,3})[0-9]+\Z")
_MOST_FILLED = 800  # columns in which an empty cell's fill counts: a year of half days
_NARROW = 8  # characters that fit in a column of the usual width
_PLAIN = Format()
_TRUE = frozenset(("1", "true"))
_ESCAPED = re.compile(r"_x([0-9A-Fa-f]{4})_")


@dataclass(slots=True)
class Row:
    """One row: what shows, what stands in hidden columns, whether the row itself is hidden."""

    hidden: bool
    cells: list[str] = field(default_factory=list)
    hidden_cells: list[str] = field(default_factory=list)
    lacks_value: bool = False
    crossed_out: bool = False
    number: int = 0
    fills: dict[int, Colour] = field(default_factory=dict)


Tick = tuple[int, int, str]
"""A box to tick, shape or picture that lies on the sheet: row, column, and what it shows."""
_Tagger = Callable[[str, Element | None], str]
"""Tags a piece of a cell's text, which may have a font of its own."""


class SharedStrings(Sequence[str]):
    """The texts that cells refer to by number."""

    def __init__(self, root: Element | None) -> None:
        items = () if root is None else root
        self._texts = [rich_text(one) for one in items]
        self._runs = {at: one for at, one in enumerate(items) if one.find(f"{SHEET}r") is not None}

    def __len__(self) -> int:
        return len(self._texts)

    def __getitem__(self, at: Any) -> Any:
        return self._texts[at]

    def in_font(self, at: int, font: str) -> str:
        """One of them in a cell of this font, which pieces with their own font do not take."""
        runs = self._runs.get(at)
        return _shown(self._texts[at], font) if runs is None else rich_text(runs, font)

    def find_runs(self, at: int) -> Element | None:
        """One of them as it is stored, if it has pieces with their own fonts."""
        return self._runs.get(at)


def rich_text(element: Element, font: str = "") -> str:
    """All text of a string item or comment without pronunciation guides, for ``note_struck``."""
    if len(element) == 1 and element[0].tag == f"{SHEET}t":  # nearly every one
        return _shown(_unescaped(element[0].text or ""), font)
    return settled(_runs(element, font))


def _shown(text: str, font: str) -> str:
    return settled(in_font(text, font)) if signs_of(font) else text


def _runs(element: Element, font: str, tag: _Tagger | None = None) -> str:
    if (own := element.find(f"{SHEET}rPr/{SHEET}rFont")) is not None:
        font = own.get("val", "")
    pieces = []
    for child in element:
        if child.tag == f"{SHEET}t":
            pieces.append(in_font(_unescaped(child.text or ""), font))
        elif child.tag != f"{SHEET}rPh":
            pieces.append(_runs(child, font, tag))
    text = "".join(pieces)
    raised = element.find(f"{SHEET}rPr/{SHEET}vertAlign[@val='superscript']") is not None
    if raised and text[:1].isdigit():
        text = f" {text}"  # a note's number is no figure of the value before it
    if tag and element.find(f"{SHEET}t") is not None:
        text = tag(text, element.find(f"{SHEET}rPr"))
    return struck(text) if strikes(element.find(f"{SHEET}rPr")) else text


def _unescaped(text: str) -> str:
    """Text without entities, and without the format's own codes: a line's end is ``_x000D_``."""
    text = read_entities(text)
    return _ESCAPED.sub(lambda code: chr(int(code[1], 16)), text) if "_x" in text else text


def read_rows(
    root: Element,
    strings: Sequence[str],
    formats: CellFormats,
    ticks: deque[Tick] | None = None,
    covers: Sequence[Box] = (),
    styled: Container[int] = (),
    rules: Sequence[Rule] = (),
) -> Iterator[Row]:
    """Rows that hold anything. Raises ProgramRefusal for references that make no sense.

    ``ticks`` are in order; those that lie in or above these rows are taken out of it. ``covers``
    are the cells under opaque shapes, and ``styled`` the rows that a table's style may fill.
    ``rules`` are the sheet's conditional formats.
    """
    hidden_columns = list(_hidden_columns(root))
    # A sheet may have thousands of rules, and few formats.
    select_rules = cache(partial(_select_rules, rules))
    data = root.find(f"{SHEET}sheetData")
    for element in () if data is None else data.iter(f"{SHEET}row"):
        row = Row(hidden=element.get("hidden") in _TRUE or element.get("ht") == "0")
        number = element.get("r", "")
        row.number = int(number[:9]) if number.isdecimal() else 0
        place = 0
        for cell in element.iter(f"{SHEET}c"):
            place = _column(cell.get("r"), place)
            text = _text(cell, strings, formats)
            look = formats.colours.formats.get(cell.get("s", "0"), _PLAIN)
            unseen = not row.hidden and any(low <= place <= high for low, high in hidden_columns)
            if look.ground and look.ground != WHITE and not unseen and place <= _MOST_FILLED:
                row.fills[place - 1] = look.ground
            elif row.number in styled and look.ink == look.ground == WHITE:
                look = look._replace(ground=None)
            if not text:
                row.lacks_value |= cell.find(f"{SHEET}f") is not None and not _has_value(cell)
                continue
            if rules and _is_hidden_by_rule(
                cell, text, (row.number, place), look, select_rules(look)
            ):
                look = look._replace(covered=True)
            text = _tag_cell(text, cell, strings, formats, look)
            if formats.strikes(cell.get("s", "0")) and not has_struck(text):
                text = struck(text)
            row.crossed_out |= has_struck(text)
            _put(row.hidden_cells if unseen else row.cells, place, note_struck(describe_runs(text)))
        _cover(row, covers)
        if ticks and number.isdigit():
            yield from rows_of_ticks(ticks, int(number))
            _tick(row, ticks, int(number))
        if any(row.cells) or any(row.hidden_cells) or (row.fills and not row.hidden):
            yield row


def _select_rules(rules: Sequence[Rule], look: Format) -> list[Rule]:
    return [rule for rule in rules if rule.number_format or rule.is_unreadable_on(look)]


def _is_hidden_by_rule(
    cell: Element, text: str, place: tuple[int, int], look: Format, rules: Sequence[Rule]
) -> bool:
    stored = cell.findtext(f"{SHEET}v") if cell.get("t", "n") == "n" else None
    value = parse_value(stored, text)
    return any(rule.may_hide(*place, value, look) for rule in rules)


def _tag_cell(
    text: str, cell: Element, strings: Sequence[str], formats: CellFormats, look: Format
) -> str:
    """A cell's text tagged with its format, piece by piece where it is rich text."""
    kind, style, value = cell.get("t", "n"), cell.get("s", "0"), cell.findtext(f"{SHEET}v", "")
    if formats.hides(value if kind == "n" else None, style):
        return tag_run(text, Format(covered=True))
    runs = cell.find(f"{SHEET}is")
    if kind == "s" and isinstance(strings, SharedStrings):
        runs = strings.find_runs(int(value))
    if runs is None or runs.find(f"{SHEET}r") is None:
        return tag_run(text, look)

    def tag(piece: str, font: Element | None) -> str:
        return tag_run(piece, formats.colours.apply_font(font, look))

    return formats.worded(settled(_runs(runs, formats.font(style), tag)), style)


def _cover(row: Row, covers: Sequence[Box]) -> None:
    """Black out the cells under shapes, and text that may run on under one from the left."""
    for left, top, right, bottom in covers:
        if top < row.number <= bottom:
            filled = [at for at, text in enumerate(row.cells) if text and at < right]
            nearest = max((at for at in filled if at <= left), default=-1)
            for at in filled:
                if at >= left or (at == nearest and len(row.cells[at]) > _NARROW * (left - at)):
                    row.cells[at] = add_sign(row.cells[at], BLACKED)


def note_fills(rows: Iterator[Row]) -> Iterator[Row]:
    """The rows with the fills named that carry meaning, judged some thousand rows at a time."""
    headed = True
    while some := list(islice(rows, 5_000)):
        for at, column, note in name_fills([(row.cells, row.fills) for row in some], headed=headed):
            _put(some[at].cells, column + 1, note)
        yield from some
        headed = False


def rows_of_ticks(ticks: deque[Tick], before: int | None = None) -> Iterator[Row]:
    """Rows that have nothing but boxes to tick, up to a row or to the end."""
    while ticks and (before is None or ticks[0][0] < before):
        row = Row(hidden=False)
        _tick(row, ticks, ticks[0][0])
        yield row


def _tick(row: Row, ticks: deque[Tick], number: int) -> None:
    while ticks and ticks[0][0] == number:
        _, place, text = ticks.popleft()
        _put(row.cells, min(place, MAX_COLUMNS), text)


def _has_value(cell: Element) -> bool:
    return bool(cell.findtext(f"{SHEET}v"))


def _put(cells: list[str], place: int, text: str) -> None:
    cells.extend([""] * (place - len(cells)))
    cells[place - 1] = f"{cells[place - 1]} {text}" if cells[place - 1] else text


def _hidden_columns(root: Element) -> Iterator[tuple[int, int]]:
    for column in root.iter(f"{SHEET}col"):
        if column.get("hidden") in _TRUE or column.get("width") in {"0", "0.0"}:
            yield int(column.get("min", "0")), int(column.get("max", "0"))


def _column(reference: str | None, before: int) -> int:
    """The column number of a reference; cells without one follow each other."""
    if reference is None:
        return before + 1
    match = _REFERENCE.match(reference)
    if match is None:
        raise ProgramRefusal("file-damaged")
    number = 0
    for letter in match[1]:
        number = number * 26 + ord(letter) - 64
    if not before < number <= MAX_COLUMNS:
        raise ProgramRefusal("file-damaged")
    return number


def _text(cell: Element, strings: Sequence[str], formats: CellFormats) -> str:
    kind, style = cell.get("t", "n"), cell.get("s", "0")
    font = formats.font(style)
    if kind == "inlineStr":
        inline = cell.find(f"{SHEET}is")
        return "" if inline is None else formats.worded(rich_text(inline, font), style)
    value = cell.findtext(f"{SHEET}v") or ""
    if kind == "s":
        index = int(value) if value.isdigit() else -1
        if not 0 <= index < len(strings):
            raise ProgramRefusal("file-damaged")
        text = (
            strings.in_font(index, font) if isinstance(strings, SharedStrings) else strings[index]
        )
        return formats.worded(text, style)
    if kind == "b":
        return "TRUE" if value == "1" else "FALSE"
    if kind == "n" and value:
        text = formats.shown(value, style)
        return text if any(map(str.isdigit, text)) else _shown(text, font)
    if kind == "d":
        return formats.iso_date(value)
    return formats.worded(_shown(_unescaped(value), font), style) if kind == "str" else value

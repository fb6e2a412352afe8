"""Which cells a sheet's conditional formats may make unreadable.

A comparison of a cell with fixed values is worked out. Any other rule may hold, so it counts as
holding: the officer can keep what it takes, and nobody can take back what a copy has shown.
"""

import operator
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from xml.etree.ElementTree import Element

from openpyxl.utils.cell import get_column_letter, range_boundaries

from services.redaction.readers.office.cell_formats.number_formats import hides_value
from services.redaction.readers.office.cell_formats.sheet_colours import SheetColours
from services.redaction.readers.office.drawings import find_child
from shared.office.colours import BLACK, Colour, is_unreadable
from shared.office.formatting import Format

Value = Decimal | str
_Area = tuple[int, int, int, int]
"""The first column and row, and the last, from 1."""

_LAST = 1 << 20
_AREA = re.compile(
    r"[A-Z]{1,3}\d{1,7}(?::[A-Z]{1,3}\d{1,7})?|[A-Z]{1,3}:[A-Z]{1,3}|\d{1,7}:\d{1,7}"
)
_NUMBER = re.compile(r"-?\d{1,30}(?:\.\d{1,30})?(?:[eE][-+]?\d{1,3})?")
_QUOTED = re.compile(r'"((?:[^"]|"")*)"')
_COMPARISONS = {
    "equal": operator.eq, "notEqual": operator.ne, "greaterThan": operator.gt,
    "greaterThanOrEqual": operator.ge, "lessThan": operator.lt, "lessThanOrEqual": operator.le,
}  # fmt: skip
_SIGNS = dict(zip(("=", "<>", ">", ">=", "<", "<="), _COMPARISONS, strict=True))
_TESTS_OF_NO_WORDS = ("ISBLANK", "ISERR", "ISERROR", "ISNA")
_TEXT_TESTS: dict[str, Callable[[str, str], bool]] = {
    "containsText": operator.contains,
    "notContainsText": lambda text, part: part not in text,
    "beginsWith": str.startswith,
    "endsWith": str.endswith,
}
_OF_NO_WORDS = frozenset(("containsBlanks", "containsErrors"))


@dataclass(frozen=True, slots=True)
class Rule:
    """What one rule changes in its cells. ``ink`` and ``ground`` are None if it leaves them."""

    areas: Sequence[_Area]
    element: Element
    ink: Colour | None
    ground: Colour | None
    number_format: str

    def is_unreadable_on(self, look: Format) -> bool:
        """Return whether the rule's colours make a cell of this format unreadable."""
        ground = self.ground or look.ground
        return ground is not None and is_unreadable(self.ink or look.ink or BLACK, ground)

    def may_hide(self, row: int, column: int, value: Value, look: Format) -> bool:
        """Return whether a cell with this value and format may be unreadable under the rule."""
        if not any(a <= column <= c and b <= row <= d for a, b, c, d in self.areas):
            return False
        is_unseen = self.is_unreadable_on(look)
        if self.number_format and not is_unseen:
            is_unseen = hides_value(self.number_format, None if isinstance(value, str) else value)
        return is_unseen and self._may_hold(value)

    def _may_hold(self, value: Value) -> bool:
        kind = self.element.get("type", "")
        if test := _TEXT_TESTS.get(kind):
            return test(str(value).casefold(), self.element.get("text", "").casefold())
        stored = (*self.element.iterfind("{*}formula"), *self.element.iterfind("{*}f"))
        formulas = [formula.text or "" for formula in stored]
        if kind == "cellIs":
            return _may_compare(value, self.element.get("operator", ""), formulas)
        if kind == "expression" and formulas and len(self.areas) == 1:
            # A formula is written for the first cell, and moves along with each of the others.
            left, top, _, _ = self.areas[0]
            own = f"{get_column_letter(left)}{top}"
            if formulas[0] in {f"{test}({own})" for test in _TESTS_OF_NO_WORDS}:
                return False
            if compared := re.fullmatch(rf"{own} ?([<>=]{{1,2}}) ?(.+)", formulas[0]):
                return _may_compare(value, _SIGNS.get(compared[1], ""), [compared[2]])
        return kind not in _OF_NO_WORDS


def _may_compare(value: Value, name: str, formulas: Sequence[str]) -> bool:
    """Return whether a comparison holds, or cannot be worked out."""
    fixed = map(_parse_constant, formulas)
    bounds = sorted(_rank(bound) for bound in fixed if bound is not None)
    if not bounds or len(bounds) < len(formulas):
        return True
    if name in {"between", "notBetween"}:
        return (bounds[0] <= _rank(value) <= bounds[-1]) == (name == "between")
    return name not in _COMPARISONS or bool(_COMPARISONS[name](_rank(value), bounds[0]))


def read_rules(sheet: Element, styles: Element | None, colours: SheetColours) -> Iterator[Rule]:
    """Yield a sheet's rules that change a colour or a number format."""
    listed = {str(at): style for at, style in enumerate(find_child(styles, "{*}dxfs"))}
    for group in sheet.iterfind(".//{*}conditionalFormatting"):
        written = group.get("sqref") or group.findtext("{*}sqref", "")
        areas = [_parse_area(area) for area in _AREA.findall(written.replace("$", ""))]
        for rule in group.iterfind("{*}cfRule"):
            style = listed.get(rule.get("dxfId", ""), find_child(rule, "{*}dxf"))
            ink, ground = colours.read_change(style)
            number_format = find_child(style, "{*}numFmt").get("formatCode", "")
            if ink or ground or number_format:
                yield Rule(areas, rule, ink, ground, number_format)


def parse_value(stored: str | None, shown: str) -> Value:
    """Return what a rule compares: the number that a cell stores, or else its words."""
    return Decimal(stored) if stored and _NUMBER.fullmatch(stored) else shown


def _parse_area(area: str) -> _Area:
    left, top, right, bottom = range_boundaries(area)
    return left or 1, top or 1, right or _LAST, bottom or _LAST


def _parse_constant(formula: str) -> Value | None:
    if quoted := _QUOTED.fullmatch(formula):
        return quoted[1].replace('""', '"')
    return Decimal(formula) if _NUMBER.fullmatch(formula) else None


def _rank(value: Value) -> tuple[bool, Value]:
    """Return a value as Excel orders it: any text comes after any number, in either case."""
    return (True, value.casefold()) if isinstance(value, str) else (False, value)

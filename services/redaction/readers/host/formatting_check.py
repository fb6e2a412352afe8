"""Whether what the sandbox says of a file's formatting has the form of ``dump_formatting``."""

import re
from collections.abc import Callable
from itertools import pairwise
from typing import Any

from services.redaction.domain.reading.formatting import (
    ALIGNMENTS,
    ALL_SIDES,
    LONGEST,
    LONGEST_LEAD,
    MOST_BLANKS,
    MOST_COLUMNS,
    MOST_ENTRIES,
    MOST_SHAPES,
    MOST_TABS,
    SHAPES,
)

_Test = Callable[[Any], bool]


def _whole(most: int) -> _Test:
    return lambda value: type(value) is int and 0 <= value <= most


def _written(pattern: str) -> _Test:
    return lambda value: isinstance(value, str) and re.fullmatch(pattern, value) is not None


def _list_of(test: _Test, most: int) -> _Test:
    return lambda value: isinstance(value, list) and len(value) <= most and all(map(test, value))


def _record(*tests: _Test) -> _Test:
    return lambda value: (
        isinstance(value, list)
        and len(value) == len(tests)
        and all(test(one) for test, one in zip(tests, value, strict=True))
    )


def _is_flag(value: Any) -> bool:
    return type(value) is bool


_COLOUR, _ALIGN = _written("(?:[0-9a-f]{6})?"), _written("|".join(ALIGNMENTS))
_LENGTH, _COLUMN, _SIDES = _whole(LONGEST), _whole(MOST_COLUMNS), _whole(ALL_SIDES)
_LEAD, _FACE = _written(f"[ \t]{{0,{LONGEST_LEAD}}}"), _written("[a-z]{0,12}")
_BLANKS = _list_of(_whole(MOST_BLANKS), MOST_BLANKS)
_CELL = _record(_COLUMN, _COLUMN, _COLOUR, _SIDES, _ALIGN, _is_flag, _BLANKS)
_VALUES = {
    "styles": _record(_COLOUR, _COLOUR, _is_flag, _is_flag, _is_flag, _is_flag, _LENGTH),
    "paragraphs": _record(
        _ALIGN, _COLOUR, _SIDES, _LENGTH, _LEAD, _list_of(_LENGTH, MOST_TABS), _FACE, _LENGTH
    ),
    "rows": _list_of(_CELL, MOST_COLUMNS),
    "widths": _list_of(_LENGTH, MOST_COLUMNS),
}
_MOST_TABLES = 1_000_000


def is_formatting(untrusted: Any, length: int) -> bool:
    """Whether every value is in bounds, and the places are in order in a text so long."""
    return (
        isinstance(untrusted, dict)
        and _is_flag(untrusted.get("landscape"))
        and all(_is_field(untrusted.get(name), name, length) for name in _VALUES)
        and _are_diagrams(untrusted.get("diagrams", []), length)
    )


def _are_diagrams(untrusted: Any, length: int) -> bool:
    def are_points(value: Any) -> bool:
        return _list_of(_LENGTH, 8)(value) and len(value) in {4, 6, 8}

    kind, place = _written("|".join(SHAPES)), _whole(length)
    shape = _record(kind, are_points, _COLOUR, _COLOUR, _is_flag, _whole(3), place, place)
    return _list_of(_list_of(shape, MOST_SHAPES), MOST_SHAPES)(untrusted)


def _is_field(untrusted: Any, name: str, length: int) -> bool:
    if not isinstance(untrusted, dict):
        return False
    values: Any = untrusted.get("values")
    entries: Any = untrusted.get("entries")
    if not _list_of(_VALUES[name], MOST_ENTRIES)(values):
        return False
    places = [_whole(_MOST_TABLES if name == "widths" else length)] * (1 + (name == "styles"))
    if not _list_of(_record(*places, _whole(len(values) - 1)), MOST_ENTRIES)(entries):
        return False
    return all(a <= b for a, b in pairwise(place for entry in entries for place in entry[:-1]))

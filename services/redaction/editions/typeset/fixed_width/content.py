"""Fixed-width lines as the text edition's layout is given them: cells, and the gaps between."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from services.redaction.editions.typeset.columns import fit_letters
from services.redaction.editions.typeset.fixed_width.columns import (
    Layout,
    list_places,
    move_edges,
    redraw_rule,
)
from services.redaction.editions.typeset.fixed_width.lines import count_places

Shown = list[Any] | str
"""A cell as ``Content`` describes it."""

_SPACE = "\xa0"  # the typesetter and PDF readers would make one space of several plain ones
_UNWRAPPED = 80  # letters of a line that are worth smaller type
_LEAST_TO_WRAP_IN = 30  # letters


class _Placed(NamedTuple):
    shown: Shown
    place: int
    width: int


def describe_lines(
    layouts: Sequence[Layout], rows: Sequence[Sequence[Shown]], paper: int
) -> tuple[dict[str, Any], list[list[dict[str, Any]]]]:
    """Return the paper and type of a table, and for each row the lines that show it."""
    widths = [[_measure(shown) for shown in row] for row in rows]
    moved = move_edges(layouts, widths)
    placed = []
    for layout, row, row_widths in zip(layouts, rows, widths, strict=True):
        cells = map(_Placed, row, list_places(layout, moved), row_widths)
        placed.append(list(_break_line(cells)))
    # Only a line's last cell may wrap, because it can do so within its own column.
    lasts = [line[-1] for lines in placed for line in lines]
    longest = max((last.place + last.width for last in lasts), default=1)
    ends = (last.place + min(last.width, _LEAST_TO_WRAP_IN) for last in lasts)
    sheet, size, letters = fit_letters(max([min(longest, _UNWRAPPED), *ends]), paper)
    described = []
    for layout, lines in zip(layouts, placed, strict=True):
        if layout.rule:
            rule = redraw_rule(layout, moved)[:letters].replace(" ", _SPACE)
            described.append([_describe([_Placed(rule, 0, len(rule))])])
        else:
            described.append([_describe(line) for line in lines])
    return {"sheet": sheet, "points": size}, described


def _measure(shown: Shown) -> int:
    parts = [shown] if isinstance(shown, str) else shown
    return sum(count_places(part if isinstance(part, str) else part[0]) for part in parts)


def _break_line(cells: Iterator[_Placed]) -> Iterator[list[_Placed]]:
    """Yield a line, which goes on below wherever a cell has grown into the next one's place."""
    line: list[_Placed] = []
    for cell in cells:
        if not cell.width:
            continue
        if line and cell.place < line[-1].place + line[-1].width:
            yield line
            line = []
        line.append(cell)
    if line:
        yield line


def _describe(line: Sequence[_Placed]) -> dict[str, Any]:
    """Return a line's gaps and cells before its ``last`` cell, and the place of that one."""
    parts: list[Any] = []
    reached = 0
    for cell in line:
        parts.append(_SPACE * (cell.place - reached))
        if isinstance(cell.shown, str) and cell.shown.isascii():
            parts.append(cell.shown)
        else:
            # Another font's letters, or a script that runs from the right, must move nothing else.
            parts.append({"c": cell.shown, "w": cell.width})
        reached = cell.place + cell.width
    return {"before": parts[:-1], "last": line[-1].shown, "place": line[-1].place}

"""Text boxes that stand side by side on a slide, as a grid: it is true across and down."""

from collections.abc import Iterator, Mapping, Sequence
from xml.etree.ElementTree import Element

from services.redaction.readers.office.drawings import Box

_TOUCH = 6  # points by which neighbours may overlap
_MOST = 200  # boxes on a slide


def list_grids(boxes: Mapping[Element, Box]) -> Iterator[list[list[list[Element]]]]:
    """Rows of cells, each with its shapes from the top."""
    runs: list[list[list[Element]]] = [[]]
    for band in _split(list(boxes), boxes, 1) if len(boxes) <= _MOST else ():
        above = [one for row in runs[-1] for one in row]
        counts = [len(_split(some, boxes, 0)) for some in (above, band, above + band)]
        if counts[2] < max(2, *counts[:2]):
            runs.append([])
        runs[-1].append(band)
    for rows in runs:
        columns = _split([one for row in rows for one in row], boxes, 0)
        if columns[1:] and any(row[1:] for row in rows):
            yield [[[one for one in row if one in column] for column in columns] for row in rows]


def _split(
    shapes: Sequence[Element], boxes: Mapping[Element, Box], axis: int
) -> list[list[Element]]:
    """Groups between which a straight gap runs."""
    groups: list[list[Element]] = []
    reached = float("-inf")
    for shape in sorted(shapes, key=lambda one: boxes[one][axis]):
        if boxes[shape][axis] >= reached - _TOUCH:
            groups.append([])
        groups[-1].append(shape)
        reached = max(reached, boxes[shape][axis + 2])
    return groups

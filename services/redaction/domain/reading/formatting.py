"""How a file without pages looks, kept beside its text. Detection and search never read it.

Colours are six hexadecimal digits, or empty. Lengths are in points.
"""

from collections.abc import Hashable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from shared.office.text_styles import TextStyle

LEFT, TOP, RIGHT, BOTTOM = 1, 2, 4, 8
ALL_SIDES = LEFT | TOP | RIGHT | BOTTOM
ALIGNMENTS = ("", "center", "right")
MOST_ENTRIES = 100_000
"""Of each kind, in one file."""
LEVEL_FROM = 4
"""With so many lines in two cells of a row, each line may belong to the one beside it."""
MOST_BLANKS = 60
SHAPES, MOST_SHAPES = ("polygon", "ellipse", "line"), 400
MOST_COLUMNS, MOST_TABS, LONGEST_LEAD, LONGEST = 1_000, 64, 200, 10_000


class ParagraphStyle(NamedTuple):
    """``borders`` has a bit for each side with a line.

    The fields from ``lead`` on say where words stand that follow tabs or spaces: the white space
    before the first word, the tab stops, the typeface and its size in half points.
    """

    align: str = ""
    fill: str = ""
    borders: int = 0
    indent: int = 0
    lead: str = ""
    tabs: tuple[int, ...] = ()
    face: str = ""
    size: int = 0


class CellStyle(NamedTuple):
    """A cell that takes ``span`` columns of its table's grid, from ``column`` on.

    One that takes none only keeps the later cells of a reading's row in their places. In a
    ``merged`` one the cell above goes on. ``blanks`` are how many empty lines stand before each
    line, where they keep it level with a line of the next cell.
    """

    column: int
    span: int = 1
    fill: str = ""
    borders: int = ALL_SIDES
    align: str = ""
    merged: bool = False
    blanks: tuple[int, ...] = ()


class DrawnShape(NamedTuple):
    """One of ``SHAPES`` in a diagram. ``points`` are x and y in turn; an ellipse has its box's.

    ``arrows`` has a bit for each end of a line. Its words are ``start`` to ``end`` of the text.
    """

    kind: str
    points: tuple[int, ...] = ()
    ink: str = ""
    fill: str = ""
    dashed: bool = False
    arrows: int = 0
    start: int = 0
    end: int = 0


@dataclass(frozen=True, slots=True)
class Formatting:
    """Each field is in order.

    ``styles`` are ranges of the text. ``paragraphs`` and ``rows`` are known by where their block
    begins, and the ``widths`` of a table's grid by the table's number. The text has the note
    "[diagram 1]" for the first of the ``diagrams``.
    """

    styles: tuple[tuple[int, int, TextStyle], ...] = ()
    paragraphs: tuple[tuple[int, ParagraphStyle], ...] = ()
    rows: tuple[tuple[int, tuple[CellStyle, ...]], ...] = ()
    widths: tuple[tuple[int, tuple[int, ...]], ...] = ()
    landscape: bool = False
    diagrams: tuple[tuple[DrawnShape, ...], ...] = ()


UNFORMATTED = Formatting()


def dump_formatting(formatting: Formatting) -> dict[str, Any]:
    """For JSON: of each field its distinct values, and entries that end in a value's number."""
    return {
        "styles": _number_values(formatting.styles),
        "paragraphs": _number_values(formatting.paragraphs),
        "rows": _number_values(formatting.rows),
        "widths": _number_values(formatting.widths),
        "landscape": formatting.landscape,
        **({"diagrams": formatting.diagrams} if formatting.diagrams else {}),
    }


def load_formatting(raw: Mapping[str, Any]) -> Formatting:
    """What ``dump_formatting`` was given."""
    makers: dict[str, Any] = {
        "styles": TextStyle._make,
        "paragraphs": lambda one: ParagraphStyle(*one)._replace(tabs=tuple(one[5])),
        "rows": lambda cells: tuple(CellStyle._make((*c[:-1], tuple(c[-1]))) for c in cells),
        "widths": tuple,
    }
    fields: dict[str, Any] = {}
    for name, make in makers.items():
        values = list(map(make, raw[name]["values"]))
        fields[name] = tuple((*place, values[at]) for *place, at in raw[name]["entries"])
    diagrams = tuple(
        tuple(DrawnShape(*one)._replace(points=tuple(one[1])) for one in shapes)
        for shapes in raw.get("diagrams", ())
    )
    return Formatting(**fields, landscape=raw["landscape"], diagrams=diagrams)


def _number_values(entries: Iterable[tuple[Hashable, ...]]) -> dict[str, Any]:
    numbers: dict[Hashable, int] = {}
    numbered = [[*place, numbers.setdefault(value, len(numbers))] for *place, value in entries]
    return {"values": list(numbers), "entries": numbered}

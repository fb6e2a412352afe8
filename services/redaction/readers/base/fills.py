"""Which fills of a table's cells carry meaning, and the notes that name them.

A colour is design if it only ever fills heading rows, labels or every other row. Any other colour
is named wherever it occurs, so that a key reads like the cells that it explains.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from shared.domain.file_types.delimited import MOST_TITLES, heading_row
from shared.office import colours
from shared.office.colours import Colour
from shared.office.formatting import is_answer, name_look, strip_signs
from shared.office.text_styles import BLACKED

FilledRow = tuple[Sequence[str], Mapping[int, Colour]]
"""The texts of a row's cells, and their fills by column from 0."""
_BAND = 2  # rows from one band to the next


class _Row:
    """``colour`` is the fill of the whole row, if it has one."""

    def __init__(self, texts: Sequence[str], fills: Mapping[int, Colour], width: int) -> None:
        self.texts = {at: strip_signs(text) for at, text in enumerate(texts) if text.strip()}
        self.fills = {
            at: fill
            for at, fill in fills.items()
            if not colours.is_white(fill) and not (at in self.texts and BLACKED in texts[at])
        }
        used = set(self.fills.values())
        wide = bool(self.texts) or len(self.fills) >= width
        whole = len(used) == 1 and wide and self.texts.keys() <= self.fills.keys()
        self.colour = used.pop() if whole else None
        self.has_figures = any(text[0].isdigit() for text in self.texts.values())


def name_fills(
    table: Sequence[FilledRow], *, headed: bool = True
) -> Iterator[tuple[int, int, str]]:
    """Row, column and note of each fill that carries meaning; a row of one colour has one note."""
    if not any(fills for _, fills in table):
        return
    width = max(len(texts) for texts, _ in table)
    rows = [_Row(texts, fills, width) for texts, fills in table]
    first = [list(map(strip_signs, texts)) for texts, _ in table[: 2 * MOST_TITLES]]
    heading = heading_row(first) if headed else -1
    meant = {*_find_row_colours(rows, heading), *_find_cell_colours(rows, heading)}
    if any(map(colours.is_signal, meant)):
        body = rows[heading + 1 :]
        meant |= {one for row in body for one in row.fills.values() if colours.is_signal(one)}
    names = _name_colours(meant)
    for at, row in enumerate(rows):
        if row.colour is None or len(row.fills) == 1:
            named = ((column, names[one]) for column, one in row.fills.items() if one in meant)
            yield from ((at, column, name_look(f"[{name}]")) for column, name in named)
        elif row.colour in meant and row.texts and (at != heading or row.has_figures):
            _, longest = max((len(text), column) for column, text in row.texts.items())
            yield at, longest, name_look(f"[{names[row.colour]} row]")


def _find_row_colours(rows: Sequence[_Row], heading: int) -> Iterator[Colour]:
    """Colours of whole rows that are neither headings nor banding."""
    places = defaultdict(list)
    for at, row in enumerate(rows):
        if row.colour and row.texts and (at > heading or row.has_figures):
            places[row.colour].append(at)
    for colour, found in places.items():
        steps = {after - before for before, after in pairwise(found)}
        throughout = found[0] <= heading + _BAND and found[-1] >= len(rows) - _BAND - 1
        banded = throughout and steps in ({1}, {_BAND})
        records = any(rows[at].has_figures and len(rows[at].texts) > 1 for at in found)
        if not colours.is_signal(colour):
            if records and not banded and (steps or not throughout):
                yield colour
        elif not (banded and colours.is_pale(colour)) and (
            records or colour != rows[max(heading, 0)].colour
        ):
            yield colour


def _find_cell_colours(rows: Sequence[_Row], heading: int) -> Iterator[Colour]:
    """Colours of single cells that are neither headings nor labels."""
    mixed = [(at, row) for at, row in enumerate(rows) if row.colour is None and row.texts]
    body = [row for at, row in mixed if at > heading]
    down = Counter(cell for row in body for cell in row.fills.items())
    firsts = (row.fills.get(min(row.texts)) for _, row in mixed)
    labels = {colour for colour in firsts if colour and not colours.is_signal(colour)}
    for at, row in enumerate(rows):
        headings = at <= heading and row.texts.keys() <= row.fills.keys() and len(rows) > 1
        for column, colour in () if row.colour or headings else row.fills.items():
            text = row.texts.get(column, "")
            whole_column = down[column, colour] == len(body) > 1
            if not text:
                design = whole_column and colours.is_pale(colour)
            elif is_answer(text):
                design = False
            else:
                design = colour in labels or whole_column
            if not design:
                yield colour


def _name_colours(meant: set[Colour]) -> dict[Colour, str]:
    """Names; of several shades of one colour the lightest and the darkest say so."""
    names = {one: "filled black" for one in meant if colours.is_black(one)}
    shades = defaultdict(list)
    for colour in sorted(meant - names.keys(), key=lambda one: (sum(one), one)):
        shades[colours.name_colour(colour)].append(colour)
    for name, alike in shades.items():
        names |= dict.fromkeys(alike, name)
        if not colours.are_alike(alike[0], alike[-1]):
            names |= {alike[0]: f"dark {name}", alike[-1]: f"light {name}"}
    return names

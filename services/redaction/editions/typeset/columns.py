"""How wide a table's columns are and what paper it needs, from what the cells show.

Columns share the paper by need: a column of dates stays narrow, a column of sentences gets the
room, and no column becomes narrower than its longest word (up to a limit, from which words break).
"""

from collections.abc import Iterable, Sequence
from typing import Any

_PER_LETTER = 1.75  # millimetres, of an average letter at the size tables are set in
_PER_CAPITAL = 2.4
_PADDING = 4.0
_NARROWEST, _WORD_LIMIT = 9.0, 14
_COMFORT = 60.0  # a column of sentences reads well from here on
_PORTRAIT, _LANDSCAPE, _A3 = 166, 253, 376
_SLIVER = (
    3.6  # an empty column: narrower, its fill would look like part of a letter to the verifier
)
_SHRINKS = 0.75  # to this share of its width, before a table gets wider paper
_FIXED_LETTER = 0.2126  # millimetres of a fixed-width letter for each point of its size
_USUAL_FIXED, _SMALLEST_FIXED = 9.5, 8.0  # points
_SAMPLE = 400  # rows looked at

PORTRAIT = 0


def sample_of[Row](rows: Sequence[Row]) -> Sequence[Row]:
    """The rows that columns are measured by."""
    return rows[:: max(1, len(rows) // _SAMPLE)]


def longest_word(width: float) -> int:
    """How many characters stand unbroken in a column of so many millimetres."""
    return max(_WORD_LIMIT, int((width - _PADDING) / _PER_CAPITAL))


def sheet_of(rows: Sequence[Sequence[Any]], columns: int) -> tuple[int, list[float]]:
    """The width of the paper in millimetres (0 for the usual portrait page) and column weights."""
    needs = [_need([row[at] for row in rows if at < len(row)]) for at in range(columns)]
    least = sum(narrow for narrow, _ in needs)
    total = next((w for w in (_PORTRAIT, _LANDSCAPE, _A3) if least <= w), int(least) + 1)
    spare = total - least
    wishes = [wish - narrow for narrow, wish in needs]
    wished = sum(wishes)
    weights = [
        narrow + (spare * more / wished if wished else spare / columns)
        for (narrow, _), more in zip(needs, wishes, strict=True)
    ]
    return (PORTRAIT if total == _PORTRAIT else total + 44), [round(w, 1) for w in weights]


def fit_columns(
    cells: Iterable[tuple[int, int, Any]], wanted: Sequence[float], paper: int
) -> tuple[int, list[float]]:
    """The same for a source's widths in millimetres: widened for words, and narrowed to the paper.

    ``cells`` are each a column, a span and what is shown. ``paper`` is the usual page's text width.
    """
    spans: dict[tuple[int, int], list[Any]] = {}
    for column, span, shown in cells:
        spans.setdefault((span, column), []).extend([shown] if shown else [])
    needs = [_SLIVER] * len(wanted)
    for (span, column), shown in sorted(spans.items()):
        lacking = _need_with_capitals(shown) - sum(needs[column : column + span]) if shown else 0
        needs[max(range(column, column + span), key=wanted.__getitem__)] += max(lacking, 0)
    total = sum(wanted)
    papers = [w for w in (_PORTRAIT, _LANDSCAPE, _A3) if w >= paper]
    fitting = (w for w in papers if sum(needs) <= w and (total * _SHRINKS <= w or w == _A3))
    room = next(fitting, int(sum(needs)) + 1)
    scale = room / total if total > room * _SHRINKS else 1.0
    widths = [max(need, width * scale) for need, width in zip(needs, wanted, strict=True)]
    if (over := sum(widths) - room) > 0:
        share = over / max(sum(widths) - sum(needs), over)
        widths = [w - share * (w - need) for need, w in zip(needs, widths, strict=True)]
    return (PORTRAIT if room == paper else room + 44), [round(w, 1) for w in widths]


def fit_letters(needed: int, paper: int) -> tuple[int, float, int]:
    """Return the paper, the size in points and the letters to a line for fixed-width lines.

    ``needed`` letters must fit on a line. ``paper`` is the usual page's text width.
    """
    least = needed * _FIXED_LETTER * _SMALLEST_FIXED
    papers = (width for width in (_PORTRAIT, _LANDSCAPE, _A3) if width >= max(paper, least))
    room = next(papers, int(least) + 1)
    size = min(_USUAL_FIXED, int(10 * room / (needed * _FIXED_LETTER)) / 10)
    return (PORTRAIT if room == paper else room + 44), size, int(room / (size * _FIXED_LETTER))


def measure_text_width(*, landscape: bool) -> int:
    """In millimetres, on A4."""
    return _LANDSCAPE if landscape else _PORTRAIT


def _need_with_capitals(cells: Sequence[Any]) -> float:
    words = {word[:_WORD_LIMIT] for cell in cells for word in _plain(cell).split()}
    capitals = (len(word) for word in words if word.isupper())
    return max(_need(cells)[0], max(capitals, default=0) * _PER_CAPITAL + _PADDING)


def _need(cells: Sequence[Any]) -> tuple[float, float]:
    """The least width of a column and the width its content would like, in millimetres."""
    texts = [_plain(cell) for cell in cells]
    word = max((len(w) for text in texts for w in text.split()), default=0)
    lengths = sorted(len(text) for text in texts)
    usual = lengths[len(lengths) * 9 // 10] if lengths else 0
    unbroken = usual if usual <= _WORD_LIMIT else word  # a date or a name stays on one line
    least = max(_NARROWEST, min(max(word, unbroken), _WORD_LIMIT) * _PER_LETTER + _PADDING)
    if usual > 2 * _WORD_LIMIT:
        least = max(least, 30.0)
    wish = max(least, min(usual * _PER_LETTER + _PADDING, _COMFORT * max(1.0, usual / 120)))
    return least, wish


def _plain(cell: Any) -> str:
    if isinstance(cell, str):
        return cell
    return "".join(one if isinstance(one, str) else one[0] if one else " " for one in cell)

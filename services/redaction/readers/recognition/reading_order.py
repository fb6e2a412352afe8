"""The order in which the lines that text detection found are read.

Pieces at one height make one line, as a question and its answer do. Columns of running text are
parted later, as on typed pages.
"""

from collections.abc import Sequence
from dataclasses import replace
from statistics import median

from services.redaction.readers.base.lines import RawWord

_LEVEL = 0.5  # of the lower of two neighbours: so much of it is at the other's height
_SAME = (0.65, 1.2)  # of the usual height: the same type, with or without tails and capitals
_TALLER = 3.0  # times as high as its neighbour: a heading or a signature beside several lines


def order_lines(pieces: Sequence[list[RawWord]]) -> list[list[RawWord]]:
    """The pieces joined into lines from the top, each word with the type size of its piece."""
    lines: list[list[RawWord]] = []
    heights = [max(word.y1 - word.y0 for word in piece) for piece in pieces]
    usual = median(
        [high for high, piece in zip(heights, pieces, strict=True) for _ in piece] or [0]
    )
    sizes = (usual if _SAME[0] * usual < high < _SAME[1] * usual else high for high in heights)
    sized = [[replace(w, size=size) for w in one] for one, size in zip(pieces, sizes, strict=True)]
    for piece in sorted(sized, key=lambda piece: piece[0].x0):
        level = [(_measure_level(line[-1], piece[0]), at) for at, line in enumerate(lines)]
        share, at = max(level, default=(0.0, 0))
        if share >= _LEVEL:
            lines[at] += piece
        else:
            lines.append(piece)
    return sorted(lines, key=lambda line: median(word.y0 + word.y1 for word in line))


def _measure_level(last: RawWord, first: RawWord) -> float:
    """How much of the lower of two words is at the other's height; 0 unless they can follow."""
    low, high = sorted((last.size, first.size))
    if first.x0 < last.x1 - low or high > _TALLER * low:
        return 0.0
    apart = abs(last.y0 + last.y1 - first.y0 - first.y1) / 2
    return ((low + high) / 2 - apart) / low - apart / high / 10 if low else 0.0

"""Parts the figures of two cells, which recognition reads as one number across the rule.

One number must stay whole, or it would not be detected. So nothing is parted that has a box for
each figure, that runs evenly over a rule, or that begins with 0 as a telephone number does.
"""

from collections.abc import Sequence
from itertools import pairwise
from statistics import median
from typing import Any

from numpy.typing import NDArray

from services.redaction.readers.recognition.ppocr.lines import Sign

_LIKE_A_RULE = frozenset("1/|!lI")
_ON_RULE = 4  # pixels of a line that is 32 high
_WIDER = 1.2  # of the usual step from one figure to the next


def part_at_walls(
    word: list[Sign], walls: Sequence[int], ink_by_column: NDArray[Any]
) -> list[list[Sign]]:
    """Return the figures of each cell that a word runs through, or else the word whole."""
    inside = [wall for wall in walls if word[0].at < wall < word[-1].at]
    if not inside or word[0].text == "0":
        return [word]
    signs = [sign for sign in word if not _is_rule(sign, inside, ink_by_column)]
    if not signs or any(sign.text.isalpha() for sign in signs):
        return [word]
    cells = [[signs[0]]]
    for before, sign in pairwise(signs):
        if any(before.at < wall <= sign.at for wall in inside):
            cells.append([])
        cells[-1].append(sign)
    if len(cells) == 1 or any(len(cell) == 1 for cell in cells):
        return [word]
    step = median(sign.at - before.at for cell in cells for before, sign in pairwise(cell))
    is_apart = all(right[0].at - left[-1].at > _WIDER * step for left, right in pairwise(cells))
    return cells if is_apart else [word]


def _is_rule(sign: Sign, walls: Sequence[int], ink_by_column: NDArray[Any]) -> bool:
    """Return whether a sign is a rule that was read: there is no other ink where it stands."""
    if sign.text not in _LIKE_A_RULE:
        return False
    wall = min(walls, key=lambda wall: abs(wall - sign.at))
    first, last = sorted((wall, round(sign.at)))
    return last - first <= _ON_RULE and not ink_by_column[first : last + 1].any()

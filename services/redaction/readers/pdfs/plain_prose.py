"""Whether a typed page of one of the partnership's papers is plain prose, to be typeset again.

It is never asked of a record, which keeps its pages.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import pairwise

from services.redaction.readers.base.lines import BULLET, Line, RawWord, around

_NUMBERING = re.compile(r"\(?[A-Z]?\d{1,3}(?:\.\d{1,3})*[.)]?")
_LINK = re.compile(r"@|://|www\.|\w\.[a-z]{2,}\b")
_FEW = 2  # heights with words side by side, if they lie apart: a running header and a footer


def is_plain_prose(
    lines: Sequence[Line], coloured: Collection[int], underlined: Iterable[Sequence[RawWord]]
) -> bool:
    """Whether level lines run down one column, and only links are in colour or underlined.

    ``coloured`` are the addresses of text objects; ``underlined`` has the words of each underline.
    """
    if any(line.words[0].cell is not None or line.words[0].group >= 0 for line in lines):
        return False
    tinted = ([w for w in line.words if not w.items.isdisjoint(coloured)] for line in lines)
    for words in (*underlined, *(tinted if coloured else ())):
        if words and not any(_LINK.search(word.text) for word in words):
            return False
    beside = [at for at, count in enumerate(_count_side_by_side(lines)) if count > 1]
    return len(beside) <= _FEW and all(after - at > 1 for at, after in pairwise(beside))


def _count_side_by_side(lines: Sequence[Line]) -> Iterator[int]:
    """For each height down the page, how many stretches of words stand there, numbering apart."""
    boxes = [
        line.box if words is line.words else around((w.x0, w.y0, w.x1, w.y1) for w in words)
        for line in lines
        for words in line.segments()
        if words[1:] or not (BULLET.match(words[0].text) or _NUMBERING.fullmatch(words[0].text))
    ]
    count, middle = 0, 0.0
    for _, top, _, bottom in sorted(boxes, key=lambda box: box[1]):
        if count and top >= middle:
            yield count
            count = 0
        count, middle = count + 1, (top + bottom) / 2
    yield count

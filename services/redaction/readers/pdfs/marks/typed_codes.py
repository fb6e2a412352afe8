"""Whether a typed page may show a bar code or a square code, and which of its words draw one."""

import re
from collections.abc import Sequence

from services.redaction.readers.base.lines import RawWord
from services.redaction.readers.pdfs.pdf_file import Drawn

_BARS, _BARS_WIDE = 10, 60.0  # so many edges within so many points may be a code
_BLOCKS = re.compile("[\u2580-\u25a0\u25aa\u25ae\u2758-\u275a]+")


def list_blocks(words: Sequence[RawWord]) -> list[RawWord]:
    """Return the words that have nothing but filled boxes and bars."""
    return [word for word in words if _BLOCKS.fullmatch(word.text)]


def may_show_code(drawn: Drawn, blocks: Sequence[RawWord]) -> bool:
    """Return whether a typed page is worth drawing finely to look for codes."""
    if drawn.images or drawn.outlines or sum(len(word.text) for word in blocks) > _BARS:
        return True
    boxes = [*drawn.boxes, *drawn.walls, *drawn.shapes.borders]
    lefts = {round(box[0]) for box in boxes}
    tops = {round(box[1]) for box in boxes}
    return _are_crowded(lefts) or _are_crowded(tops)


def _are_crowded(edges: set[int]) -> bool:
    """Return whether some of these edges lie as close together as the bars of a code."""
    ordered = sorted(edges)
    runs = zip(ordered, ordered[_BARS:], strict=False)
    return any(last - first < _BARS_WIDE for first, last in runs)


def are_writing(words: Sequence[RawWord]) -> bool:
    """Return whether the words in a place that looks like a code show that it is none.

    Blocks and bars can draw a code. But one row of the same block is how a sender leaves words out.
    """
    signs = "".join(word.text for word in words)
    if not signs:
        return False
    is_one_row = max(word.y0 for word in words) < min(word.y1 for word in words)
    return not _BLOCKS.fullmatch(signs) or (is_one_row and len(set(signs)) == 1)

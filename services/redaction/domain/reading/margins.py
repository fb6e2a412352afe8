"""Finds the running headers and footers of printed pages. This module does no I/O."""

import re
from bisect import bisect_right
from collections import defaultdict

from services.redaction.domain.reading.model import Block, Reading

_PAGE_NUMBER = re.compile(r"(?i)^page \d+\b|\bpage \d+(?: ?(?:of|/) ?\d+)?$|^\d{1,3}$")
_LONGEST_MARGIN = 150


def mask_page_number(line: str) -> str:
    """Return a line as it would read on any page."""
    return _PAGE_NUMBER.sub("page", line)


def find_margins(reading: Reading) -> set[int]:
    """The starts of short blocks at a page's edge that give its number or recur on most pages."""
    starts = [page.start for page in reading.pages]
    pages: dict[int, list[Block]] = defaultdict(list)
    for block in reading.blocks if starts else ():
        pages[bisect_right(starts, block.start)].append(block)
    edges: dict[str, dict[int, int]] = defaultdict(dict)
    for page, blocks in pages.items():
        for block in (*blocks[:2], *blocks[-2:]):
            if block.end - block.start <= _LONGEST_MARGIN:
                edges[reading.text[block.start : block.end]][page] = block.start
    return {
        start
        for words, places in edges.items()
        if _PAGE_NUMBER.search(words)
        or (len(places) >= max(2, len(starts) - 1) and not words.endswith("."))
        for start in places.values()
    }

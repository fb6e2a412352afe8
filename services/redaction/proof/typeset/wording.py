"""Whether a file has each of some stretches of words somewhere, for ``Withheld.wording``.

Latin letters and figures are compared; spaces, signs and other scripts are not.
"""

from __future__ import annotations

import re
import unicodedata
from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence

_NOT_COMPARED = re.compile("[^a-z0-9]+")
_LEAST_ON_A_PAGE = 50  # letters of a stretch that runs right through it


def list_missing(stretches: Iterable[str], said: Mapping[int, Sequence[str]]) -> list[str]:
    """The stretches that no page has. ``said`` are each page's texts, by any extractor."""
    pages = ["|".join(dict.fromkeys(map(_fold, said[number]))) for number in sorted(said)]
    whole = "|".join(pages)
    return [
        one
        for one in stretches
        if (letters := _fold(one)) not in whole
        and not any(_runs_on(letters, pages[first:]) for first in range(len(pages)))
    ]


def _fold(text: str) -> str:
    return _NOT_COMPARED.sub("", unicodedata.normalize("NFKD", text).lower())


def _runs_on(letters: str, pages: Sequence[str]) -> bool:
    """Whether they begin on the first page and go on over the next."""
    for at, page in enumerate(pages):
        if (count := _count_found(letters, page)) == len(letters):
            return True
        if not count or (at and count < _LEAST_ON_A_PAGE):
            return False
        letters = letters[count:]
    return False


def _count_found(letters: str, page: str) -> int:
    """How many of the first letters stand together on a page."""
    return bisect_left(range(len(letters)), 1, key=lambda at: letters[: at + 1] not in page)

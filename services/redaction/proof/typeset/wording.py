"""Whether a typeset copy has lost any of its source's words.

One check looks for each stretch of ``Withheld.wording`` somewhere in the file. The other asks
whether the copy has each word as often as its source, in whatever order.

Latin letters and figures are compared; spaces, signs and other scripts are not.
"""

import re
import unicodedata
from bisect import bisect_left
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence

_WORD = re.compile("[a-z]+|[0-9]+")
_LONGEST_PIECE = 2000  # letters: more than a line holds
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


def _list_lost_words(expected: Mapping[str, int], said: Mapping[int, Sequence[str]]) -> list[str]:
    found = Counter[str]()
    for texts in said.values():
        page = Counter[str]()
        for text in set(texts):
            page |= Counter(_WORD.findall(text.lower()))
        found.update(page)
    missing, spare = Counter(expected) - found, found - Counter(expected)
    lost = [word for word in missing if not _is_made_of(word, spare)]
    joined = " ".join(word for word in spare if _is_made_of(word, missing)) if lost else ""
    return [word for word in lost if word not in joined]


def _is_made_of(word: str, pieces: Collection[str]) -> bool:
    reached = {0}
    for start in range(len(word)):
        if start in reached:
            ends = range(start + 1, min(len(word), start + _LONGEST_PIECE) + 1)
            reached.update(end for end in ends if word[start:end] in pieces)
    return len(word) in reached

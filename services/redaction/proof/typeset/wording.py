"""Whether a typeset copy has lost any of its source's words.

It must have each word as often as its source, in whatever order.

Latin letters and figures are compared; spaces, signs and other scripts are not.
"""

import re
from collections import Counter
from collections.abc import Collection, Mapping, Sequence

_WORD = re.compile("[a-z]+|[0-9]+")
_LONGEST_PIECE = 2000  # letters: more than a line holds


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

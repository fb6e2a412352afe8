"""The ways in which a copy differs from its original, as a schedule tells a requester.

Each says only what the reader of the copy can see was done: never the words, a reason or a number.
"""

from collections.abc import Iterable
from enum import StrEnum


class TakenOut(StrEnum):
    """One way."""

    FILES = "files"
    PASSAGES = "passages"
    WORDS = "words"
    COVERED = "covered"
    LABELS = "labels"
    DATES = "dates"


_DESCRIBED = {
    TakenOut.FILES: "files withheld",
    TakenOut.PASSAGES: "passages withheld",
    TakenOut.WORDS: "words removed",
    TakenOut.COVERED: "pictures or parts of pages covered",
    TakenOut.LABELS: "names or other details replaced by labels",
    TakenOut.DATES: "dates or ages made less exact",
}


def describe_taken_out(ways: Iterable[str]) -> str:
    """The ways as a list in words, such as "passages withheld; words removed"; empty for none."""
    given = set(ways)
    return "; ".join(words for way, words in _DESCRIBED.items() if way in given)

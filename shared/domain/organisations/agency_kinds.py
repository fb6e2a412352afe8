"""Plain words for an agency whose name a paper does not give, from the kind that is recorded."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

OTHER = "other"
_NOUNS = {
    "local-authority": "local authority",
    "integrated-care-board": "integrated care board",
    "police": "police force",
    "health": "health service",
    "education": "education provider",
    "probation": "probation service",
    "housing": "housing service",
    "voluntary": "voluntary organisation",
    OTHER: "organisation",
}
_THE_ONLY_ONE = {
    "local-authority": "local authority",
    "integrated-care-board": "integrated care board",
    "police": "police",
    "probation": "probation service",
}
"""An area has one of each of these, so a reader needs no introduction to it."""
_ORDINALS = (
    "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth",
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class AgencyWords:
    """What one agency is called at its first mention, and without an article after that."""

    at_first: str
    noun: str


def word_agencies(kinds: Sequence[str]) -> list[AgencyWords]:
    """Return the words for each agency. Those of one kind are told apart by their order."""
    known = [kind if kind in _NOUNS else OTHER for kind in kinds]
    totals = Counter(known)
    seen: Counter[str] = Counter()
    words = []
    for kind in known:
        seen[kind] += 1
        words.append(_word_agency(kind, seen[kind], totals[kind]))
    return words


def describe_agencies(kinds: Sequence[str]) -> list[str]:
    """Return each agency's first mention: "the police", "a second health service"."""
    return [words.at_first for words in word_agencies(kinds)]


def add_indefinite_article(noun: str) -> str:
    """Return a noun after "a" or "an"."""
    return f"{'an' if noun[0] in 'aeiou' else 'a'} {noun}"


def _word_agency(kind: str, number: int, total: int) -> AgencyWords:
    noun = _NOUNS[kind]
    if total == 1 and kind in _THE_ONLY_ONE:
        return AgencyWords(f"the {_THE_ONLY_ONE[kind]}", _THE_ONLY_ONE[kind])
    if total == 1:
        return AgencyWords(add_indefinite_article(noun), noun)
    if number > len(_ORDINALS):
        return AgencyWords(f"{noun} number {number}", f"{noun} number {number}")
    counted = f"{_ORDINALS[number - 1]} {noun}"
    return AgencyWords(add_indefinite_article(noun if number == 1 else counted), counted)

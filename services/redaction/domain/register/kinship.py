"""Kinship terms, from ``kinship.txt``. The verifier and the trained model have their own."""

from pathlib import Path

_LINES = Path(__file__).with_suffix(".txt").read_text(encoding="utf-8").splitlines()
_ROWS = [line.split(":") for line in _LINES if line and not line.startswith("#")]


def select_kin(*tags: str) -> frozenset[str]:
    """The terms that have all of these tags."""
    return frozenset(
        term for own, terms in _ROWS if set(tags) <= set(own.split()) for term in terms.split()
    )


_SAME = {
    "mother": select_kin("parent", "female"),
    "father": select_kin("parent", "male"),
    "grandmother": {"nan", "nana", "nanna", "gran", "granny", "grandma", "mgm", "pgm"},
    "grandfather": {"grandad", "granddad", "grandpa", "mgf", "pgf"},
    "aunt": {"auntie", "aunty"},
    "sibling": {"brother", "sister"},
}
_FORMAL = {word: formal for formal, words in _SAME.items() for word in words}
_OF_A_PARENT = {
    **dict.fromkeys(_SAME["mother"], "grandmother"),
    **dict.fromkeys(_SAME["father"], "grandfather"),
    "sister": "aunt",
    "brother": "uncle",
}


def name_kin(word: str, whose: str = "") -> str:
    """The word that a label would have for a kinship term: "mother" for "mum".

    ``whose`` is the owner before it: the mother of a "father" is a grandmother.
    """
    if _FORMAL.get(whose) in {"mother", "father"} and word in _OF_A_PARENT:
        return _OF_A_PARENT[word]
    return _FORMAL.get(word, word)

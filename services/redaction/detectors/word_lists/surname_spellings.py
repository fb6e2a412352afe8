"""Surnames that come from one name in another script and are spelt in several ways.

One line is one group; every spelling in a group may stand for every other.
"""

from services.redaction.detectors.wordlist import WordFile


def _spellings() -> dict[str, frozenset[str]]:
    found: dict[str, set[str]] = {}
    for line in WordFile("surname_spellings").lines("groups"):
        group = line.split()
        for name in group:
            found.setdefault(name, set()).update(group)
    return {name: frozenset(group - {name}) for name, group in found.items()}


SPELLINGS = _spellings()

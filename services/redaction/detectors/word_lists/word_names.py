"""Names that are also ordinary words, months, places or short forms that read as words."""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("word_names")

WORD_NAMES = _FILE.words("word_names")

FORENAMES = _FILE.words("forenames")
"""Those of them that are given to children: before a surname they are the first name."""

SURNAMES = _FILE.words("surnames")
"""Surnames that look like a form of some word and are none."""

CARRY_ON = _FILE.words("carry_on")
"""Those that stand after a first name far more often as words."""

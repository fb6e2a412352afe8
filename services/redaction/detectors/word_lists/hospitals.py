"""Hospitals of England as wards, crews and families call them, where the name alone tells none.

"RVI" and "the Queen Elizabeth" say as much as the whole name: which town the child was taken to.
Those with a word for their kind, or that are called after their town, are known by that.
"""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("hospitals")

# Only in capitals.
LETTERS = _FILE.words("letters")
NAMES = _FILE.phrases("names")

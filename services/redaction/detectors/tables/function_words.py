"""The small words by which a sentence is known to be English, or Welsh."""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("function_words")

ENGLISH = _FILE.words("english")
ONLY_WELSH = _FILE.words("welsh")
WELSH = _FILE.words("welsh", "welsh_or_not")
POLITE_YOU = _FILE.words("polite_you")

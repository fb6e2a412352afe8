"""Given names in use in the United Kingdom, of many origins, in lower case and without accents."""

from services.redaction.detectors.word_lists.more_given_names import MORE_GIVEN_NAMES
from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("given_names")

_KOREAN = {f"{a}-{b}" for a in _FILE.words("korean_first") for b in _FILE.words("korean_second")}

GIVEN_NAMES = _FILE.words("names", "short", "words") | _KOREAN | MORE_GIVEN_NAMES

"""Given names in use in the United Kingdom, of many origins, in lower case and without accents."""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("given_names")

_KOREAN = {f"{a}-{b}" for a in _FILE.words("korean_first") for b in _FILE.words("korean_second")}

# Names that are ordinary words are not in this list, but only in ``word_names``.
MORE_GIVEN_NAMES = WordFile("more_given_names").words("more_given_names")

GIVEN_NAMES = _FILE.words("names", "short", "words") | _KOREAN | MORE_GIVEN_NAMES

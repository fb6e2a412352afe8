"""The small words by which a sentence is known to be English, or Welsh."""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("function_words")

ENGLISH = _FILE.words("english")
ONLY_WELSH = _FILE.words("welsh")
WELSH = _FILE.words("welsh", "welsh_or_not")
POLITE_YOU = _FILE.words("polite_you")
MODALS = _FILE.words("modals")
FULL_VERBS = _FILE.words("full_verbs")
AUXILIARIES = _FILE.words("auxiliaries") | MODALS | FULL_VERBS
DETERMINERS = _FILE.words("determiners")
PREPOSITIONS = _FILE.words("prepositions")
PRONOUNS = _FILE.words("pronouns")
ADVERBS = _FILE.words("adverbs")
OPENERS = _FILE.words("openers")

"""Countries, and the words for their people and languages."""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("nations")

COUNTRIES = _FILE.words("countries")
COUNTRY_PHRASES = _FILE.phrases("country_phrases")
HOME = _FILE.words("home")

PEOPLES = _FILE.words("peoples")
FAITHS = _FILE.words("faiths")
HOME_PEOPLES = _FILE.words("home_peoples")

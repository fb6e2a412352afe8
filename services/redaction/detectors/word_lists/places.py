"""Places: towns and villages of the United Kingdom, boroughs, counties, and cities abroad."""

from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("places")

TOWNS = _FILE.words("towns", "regions")
CITIES = _FILE.words("cities") - _FILE.words("ambiguous_cities")
PLACE_PHRASES = frozenset(p for p in _FILE.phrases("phrases") if " " in p)
# Place names that are everyday words or surnames: a place only after a preposition or in a pair.
PLAIN_PLACES = TOWNS & _FILE.words("plain_places")

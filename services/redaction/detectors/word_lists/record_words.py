"""Words of social care, health, police and school records that everyday lists do not hold."""

from services.redaction.detectors.wordlist import WordFile

RECORD_WORDS = WordFile("record_words").words("record_words")

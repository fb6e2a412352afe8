"""Words after which a year belongs to a law or a document, not to a person's life."""

from services.redaction.detectors.wordlist import WordFile

ACTS = WordFile("date_words").words("acts")

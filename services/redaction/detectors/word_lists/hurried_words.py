"""Words as people spell them in a hurry: notes typed on duty, text messages, common slips."""

from services.redaction.detectors.wordlist import WordFile

HURRIED_WORDS = WordFile("hurried_words").words("hurried_words")

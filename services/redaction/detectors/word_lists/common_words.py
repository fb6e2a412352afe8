"""Everyday English words, counted in court judgments (MIT licensed) and in free documentation."""

from services.redaction.detectors.wordlist import WordFile

COMMON_WORDS = WordFile("common_words").words("common_words")

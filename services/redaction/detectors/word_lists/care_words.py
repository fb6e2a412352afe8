"""Ordinary words of case notes: care, health, school, police, courts and homes."""

from services.redaction.detectors.wordlist import WordFile

CARE_WORDS = WordFile("care_words").words("care_words")

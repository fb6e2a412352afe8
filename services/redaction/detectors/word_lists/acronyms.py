"""Abbreviations of law, care, health, school, police and everyday life that name nobody."""

from services.redaction.detectors.wordlist import WordFile

ACRONYMS = WordFile("acronyms").words("acronyms")

"""Surnames that are as short as a code, so that one among codes is still taken for a name."""

from services.redaction.detectors.wordlist import WordFile

SHORT_SURNAMES = WordFile("short_surnames").words("surnames")

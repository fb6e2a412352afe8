"""What words that are names too are said with: things, trades and sayings."""

from services.redaction.detectors.wordlist import WordFile

SAYINGS = WordFile("word_sayings").words_by_key("sayings")
"""What follows each of them where it is the word ("amber alert", "rosy cheeks")."""

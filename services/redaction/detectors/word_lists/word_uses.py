"""Names that are words: what each is as a word, and the company it keeps as one."""

from services.redaction.detectors.word_lists.word_sayings import SAYINGS
from services.redaction.detectors.wordlist import WordFile

_FILE = WordFile("word_uses")

QUALITIES = _FILE.words("qualities")
"""Words that say how something is, so that "was", "so" or "too" may stand before them."""

DEEDS = _FILE.words("deeds")
"""Words that say what somebody does, so that "to", "will" or a pronoun may stand before them."""

DONE = _FILE.words("done")
"""Words that say what somebody did."""

AFTER = _FILE.words_by_key("after")
for _word, _then in SAYINGS.items():
    AFTER[_word] = AFTER.get(_word, frozenset()) | _then
"""What follows each of them where it is a word."""

LEADS = _FILE.words_by_key("leads")
"""What leads each of them where it is a word."""

SETS = _FILE.words_by_key("sets")
"""What stands right before each of them in well-kept text, where it can only be the word."""

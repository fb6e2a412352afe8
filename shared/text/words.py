"""The tokeniser: a word is a run of letters and digits, with the marks that are written on them.

Hyphens, apostrophes and characters that show nothing divide words. Fold a text first to read
through the last of these, as ``split_words`` does.
"""

import re
import unicodedata

from shared.text.folding import fold_case

# The `re` module has no class for marks. Those of living scripts lie in this range.
_MARKS = "".join(
    char for char in map(chr, range(0x0300, 0x3100)) if unicodedata.category(char).startswith("M")
)

WORD = re.compile(rf"[^\W_]+(?:[{_MARKS}]+[^\W_]*)*")
"""A word or a number."""
LETTER_WORD = re.compile(rf"[^\W\d_]+(?:[{_MARKS}]+[^\W\d_]*)*")
"""A word without digits."""


def split_words(text: str) -> list[str]:
    """Return the words and numbers of a text as they are compared: folded, and without case."""
    return WORD.findall(fold_case(text))

"""BERT's tokens for a text: its words and signs, each as pieces of the model's vocabulary."""

import re
import unicodedata
from collections.abc import Sequence
from functools import lru_cache

WORD = re.compile(
    r"(?P<number>\d++(?>[-/.:,]\d++)*+(?!\w))|(?P<sign>[^\w \u00a0\u200b]|_)(?P=sign)*+"
    r"|[\u3400-\u9fff]|(?>[^\W_\u3400-\u9fff]|[\u0300-\u036f\u00ad\u200b])++"
)
"""A word, a number with its strokes and stops, or a sign however often it is repeated."""
_LONGEST = 40  # letters; anything longer is a code
_UNSEEN = re.compile("[\u0300-\u036f\u00ad\u200b]")
_AS_TAUGHT = {"\t": ";", "\u2019": "'", "\u2018": "'", "\u201c": '"', "\u201d": '"'}


class Vocabulary:
    """The pieces that a model knows, in the order of their numbers."""

    def __init__(self, pieces: Sequence[str], *, uncased: bool) -> None:
        self._numbers = {piece: at for at, piece in enumerate(pieces)}
        self.uncased = uncased
        self.opening, self.closing = self._numbers["[CLS]"], self._numbers["[SEP]"]
        self._unknown = (self._numbers["[UNK]"],)
        self._split_cached = lru_cache(maxsize=50_000)(self._split_word)

    def is_known(self, word: str) -> bool:
        """Whether a word in small letters is common enough to be one piece."""
        return word in self._numbers

    def split(self, found: re.Match[str]) -> tuple[int, ...]:
        """The tokens of a ``WORD``. A number is one, since its figures say nothing of names."""
        if found["number"]:
            return self._split_cached(found[0][:2] if found[0][:2].isdigit() else found[0][0])
        return self._split_cached(_AS_TAUGHT.get(found["sign"], found["sign"] or found[0]))

    def _split_word(self, word: str) -> tuple[int, ...]:
        """The longest piece first, each time; a word with an unknown letter is one unknown."""
        if self.uncased:
            word = _UNSEEN.sub("", unicodedata.normalize("NFD", word.lower()))
        if not 0 < len(word) <= _LONGEST:
            return self._unknown
        found, start = [], 0
        while start < len(word):
            lead = "##" * (start > 0)
            ends = (
                at for at in range(len(word), start, -1) if lead + word[start:at] in self._numbers
            )
            if (end := next(ends, None)) is None:
                return self._unknown
            found.append(self._numbers[lead + word[start:end]])
            start = end
        return tuple(found)

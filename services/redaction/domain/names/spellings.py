"""The words of a name as a case keeps its label, also if a release up to 0.5.0 gave that label.

Those releases told "Paweł" from "Pawel". A word that they stored keeps its spelling, so two people
with two labels stay two, and each decision stays with its name. A spelling that is new to the case
becomes the stored word that it folds alike with, if there is only one.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from itertools import pairwise

from services.redaction.domain import earlier_text
from shared.text.folding import fold_case
from shared.text.words import WORD

_POSSESSIVE = re.compile(r"'s\b")


def fold_name(value: str) -> list[str]:
    """Return the folded words of a name, without a possessive ending."""
    return WORD.findall(_POSSESSIVE.sub("", fold_case(value)))


class Spellings:
    """The spellings of one case. ``earlier_names`` are those that such a release stored."""

    def __init__(self, earlier_names: Iterable[str] = ()) -> None:
        names = [name.split() for name in earlier_names]
        self._words = {word for name in names for word in name}
        self._initials = {word[0] for word in self._words}
        self._neighbours = {pair for name in names for pair in pairwise(name)}
        self._by_fold: dict[str, list[str]] = defaultdict(list)
        for word in self._words:
            # "L. Smith" must go on shortening "Lisa Smith", even if the case has an "Ł. Nowak".
            if len(word) > 1 and not word.isascii():
                self._by_fold[fold_case(word)].append(word)

    def split_name(self, value: str) -> list[str]:
        """Return the words of a name as it is written, spelt as the case spells them."""
        if not self._words:
            return fold_name(value)
        return [word for piece in value.split() for word in self._split_piece(piece)]

    def respell(self, word: str) -> str:
        """Return the case's spelling of a word that is folded, or was stored by any release."""
        if not self._words and word.isascii():
            return word
        folded = fold_case(word)
        if word in self._words or word in self._initials:
            return word
        alike = self._by_fold.get(folded, [])
        if folded not in self._words and len(alike) == 1:
            return alike[0]
        return folded

    def _split_piece(self, piece: str) -> list[str]:
        earlier, folded = earlier_text.split_name(piece), fold_name(piece)
        if len(earlier) == len(folded):
            return [
                old if self._is_stored(old, new) else self.respell(new)
                for old, new in zip(earlier, folded, strict=True)
            ]
        # The earlier rules cut a word at an invisible character, and at many scripts' vowel signs.
        is_stored = self._words.issuperset(earlier) and self._neighbours >= set(pairwise(earlier))
        return earlier if earlier and is_stored else [self.respell(word) for word in folded]

    def _is_stored(self, earlier: str, folded: str) -> bool:
        is_initial = earlier in self._initials and fold_case(earlier) == folded
        return earlier in self._words or is_initial

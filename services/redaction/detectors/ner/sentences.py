"""Which sentences the model need not read: it costs a hundred times what the rules do."""

from collections.abc import Sequence
from functools import lru_cache

from services.redaction.detectors.ner.words import (
    is_everyday,
    is_function_word,
    is_given_name,
    is_mere_word,
    is_role,
)
from services.redaction.detectors.scoring.vocabulary import listed
from services.redaction.detectors.word_lists.acronyms import ACRONYMS
from services.redaction.detectors.word_lists.function_words import ENGLISH
from services.redaction.detectors.word_lists.places import TOWNS
from shared.text.folding import fold_word

_MODAL = frozenset(("will", "may"))  # given names, but not with a small letter among capitals
_SHORT = 4  # letters
_FEWEST = 4  # words; fewer may be a greeting or a signature


def is_plain_sentence(words: Sequence[str]) -> bool:
    """Whether a sentence opens with a capital, and goes on in everyday words without one.

    A given name is no such word. Text in small letters or in capitals is never plain.
    """
    if len(words) < _FEWEST or not words[0].istitle():
        return False
    first = fold_word(words[0])
    opens = is_function_word(first) or is_role(first) or is_mere_word(first) or len(first) == 1
    return opens and all(map(_is_plain_word, words[1:]))


@lru_cache(maxsize=50_000)
def _is_plain_word(written: str) -> bool:
    low = fold_word(written)
    if len(low) == 1 or not written.islower():
        return len(low) == 1 or (written in ACRONYMS and not is_given_name(low))
    if low in ENGLISH or low in _MODAL or is_role(low):
        return True
    known = is_everyday(low) if len(low) > _SHORT else listed(low) or listed(low.removesuffix("s"))
    return known and not is_given_name(low) and low not in TOWNS

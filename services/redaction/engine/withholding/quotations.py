"""Tells a quotation of a secret from a mere likeness.

A quotation that is too short to be withheld by itself is only asked about, as a likeness is. But it
is no guess: a person withheld these very words.
"""

from services.redaction.domain.withholding.secret_records import Wording
from shared.text.folding import fold_letters
from shared.text.sentences import split_sentences

_SHORTEST_SENTENCE = 28
_SHORTEST_RUN = 40
"""In letters. A part of a sentence must be longer, since set phrases are shared by chance."""


def is_quotation(words: str, wording: Wording) -> bool:
    """Return whether a sentence of these words, or a long run of them, stands in a secret."""
    sentences = [fold_letters(words[start:end]) for start, end in split_sentences(words)]
    sought = [sentence for sentence in sentences if len(sentence) >= _SHORTEST_SENTENCE]
    letters = fold_letters(words)
    starts = range(len(letters) - _SHORTEST_RUN + 1)
    sought += [letters[start : start + _SHORTEST_RUN] for start in starts]
    versions = [fold_letters(text) for text in (wording.text, *wording.earlier)]
    return any(run in version for version in versions for run in sought)

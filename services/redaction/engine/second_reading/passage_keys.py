"""The identity of a second reader's question, by its content instead of its place.

A key is a hash, keyed by the case's salt, of the recipient, the kind of question, the sentences
around its place as that recipient reads them, and whose words they are. Questions with equal keys
take one answer, wherever in the case they are.
"""

import hmac
import re
from bisect import bisect_left, bisect_right
from collections.abc import Sequence

from services.redaction.domain.copies.comparison import apply_within
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.passages.taking_back import get_shared_key
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Proposal
from services.redaction.domain.second_reading.file_sentences import split_paragraph
from services.redaction.domain.second_reading.residual import ABOUT_SENTENCES, Risk, RiskKind
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import TO_THE_END
from services.redaction.engine.passages.reported_speech import Range

_JOINT = frozenset({RiskKind.COMBINATION, RiskKind.BIRTH_DATE})
"""Their places identify only together, so they have one key."""
_PRONOUN = re.compile(r"(?i)\b(?:he|him|his|she|her|hers|they|them|their|theirs)\b")
_FEWEST_WORDS = 4  # a shorter passage says too little without the sentence before it


def _derive_key(salt: bytes, *parts: object) -> str:
    """A keyed hash of the parts, which are texts, numbers and sequences of them."""
    return hmac.digest(salt, b"passage\0" + ascii(parts).encode(), "sha256").hex()[:32]


class FilePassages:
    """The sentences of one file and the people named in them."""

    def __init__(self, reading: Reading, proposals: Sequence[Proposal], salt: bytes) -> None:
        self._text, self._salt = reading.text, salt
        self._sentences = sorted(
            one
            for block in reading.blocks
            for one in split_paragraph(reading, block.start, block.end)
            if one[0] < one[1]
        )
        self._people = sorted(
            (one.start, one.entry or one.fingerprint) for one in proposals if one.category in PEOPLE
        )

    def list_keys(self, risk: Risk, reader: str, made: Sequence[Replacement]) -> tuple[str, ...]:
        """A key for each place of a question, for a ``reader`` whose copy writes ``made``.

        A question about a whole file, which may have no words, shares its key with no other.
        """
        if shared_key := get_shared_key(risk):
            # One answer covers a sentence that was taken back, whatever stands around it.
            return (shared_key,) * len(risk.places)
        if risk.kind is RiskKind.WITHHELD_ELSEWHERE:
            made = ()  # the recipient reads "[Withheld]"; the question is about what that hides
        read = [
            risk.item if place == (0, TO_THE_END) else self._read_passage(risk.kind, place, made)
            for place in risk.places
        ]
        head = (reader, str(risk.kind), risk.about)
        if risk.kind in _JOINT:
            return (_derive_key(self._salt, *head, read),) * len(read)
        return tuple(_derive_key(self._salt, *head, one) for one in read)

    def _read_passage(self, kind: RiskKind, place: Range, made: Sequence[Replacement]) -> list[str]:
        """What is read before, at and after a place within its sentences, and who is meant."""
        start, end = place
        at = bisect_right(self._sentences, start, key=lambda one: one[1])
        stop = bisect_left(self._sentences, (end,))
        first, last = start, end
        if at < stop:
            first, last = min(start, self._sentences[at][0]), max(end, self._sentences[stop - 1][1])
        whose = self._find_antecedent(kind, first, last)
        if at and len(self._text[first:last].split()) < _FEWEST_WORDS:
            first = min(first, self._sentences[at - 1][0])
        parts = ((first, start), place, (end, last))
        return [*(" ".join(apply_within(self._text, made, *one).split()) for one in parts), whose]

    def _find_antecedent(self, kind: RiskKind, first: int, last: int) -> str:
        """Whoever was last named before a passage that means somebody whom it does not name."""
        pronoun = _PRONOUN.search(self._text, first, last)
        before = bisect_left(self._people, (first,))
        named = bisect_left(self._people, (pronoun.start() if pronoun else last,)) > before
        unnamed = not named and (pronoun or kind in ABOUT_SENTENCES)
        return self._people[before - 1][1] if unnamed and before else ""

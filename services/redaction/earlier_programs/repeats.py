"""Compares texts and sentences, to find those that are repeated."""

from collections.abc import Iterable

from services.redaction.domain.repeats.likeness import Sample
from services.redaction.engine.passages.repeated_sentences import Range, hash_both_ways


def hash_sentences(text: str, ranges: Iterable[Range], salt: bytes) -> set[bytes]:
    """Return the entries of ``hash_both_ways``, only for the sentences as they are written."""
    return {sentence.as_written for sentence in hash_both_ways(text, ranges, salt, ())}


def likeness(one: bytes, two: bytes) -> float:
    """How much of the smaller text stands in the other, 0 to 1; 0 where too little is known."""
    return Sample(one).compare(Sample(two))

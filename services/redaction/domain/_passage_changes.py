"""Compares the passages that were withheld with those that are withheld now."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from services.redaction.domain.decisions import Covered


class WithheldPlace(NamedTuple):
    """A range of a file's text, and the audiences who do not get it."""

    item: str
    start: int
    end: int
    audiences: tuple[str, ...]


def subtract_passages(
    passages: Sequence[WithheldPlace], others: Sequence[WithheldPlace]
) -> Iterator[WithheldPlace]:
    """Yield the pieces of ``passages``, with their audiences, that ``others`` do not withhold."""
    ranges = defaultdict(list)
    for other in others:
        for audience in other.audiences:
            ranges[other.item, audience].append((other.start, other.end))
    covered = {key: Covered(found) for key, found in ranges.items()}

    for passage in passages:
        audiences_by_piece = defaultdict(list)
        for audience in passage.audiences:
            withheld = covered.get((passage.item, audience), Covered(()))
            for piece in withheld.list_gaps(passage.start, passage.end):
                audiences_by_piece[piece].append(audience)
        for (start, end), audiences in audiences_by_piece.items():
            yield WithheldPlace(passage.item, start, end, tuple(audiences))

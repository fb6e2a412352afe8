"""Compares the passages that were withheld with those that are withheld now."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from services.redaction.domain.ranges import Covered
from services.redaction.domain.register.entries import Register
from services.redaction.domain.withholding.withheld import (
    EVERY_RELATIVE,
    Passage,
    concerns,
    is_asked_afresh,
    is_kept_from,
    names_relative,
)
from shared.domain.copies.audience import Audience, AudienceKind

_LATER_RELATIVE = Audience(AudienceKind.FAMILY)
"""Stands for any relative who is not on the case yet."""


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


def write_losers(
    passage: Passage,
    relatives: Collection[str],
    requesters: Collection[str],
    register: Register | None,
) -> str:
    """Return who loses a passage: audiences and, after a semicolon, the relatives who are spared.

    It is a rule and not a list of today's readers, so that adding a relative does not change it.
    """
    audiences = set(passage.audiences)
    if concerns(passage, _LATER_RELATIVE, register):
        audiences.add(EVERY_RELATIVE)
    spared = []
    for relative in sorted(relatives):
        reader = Audience.parse(relative)
        is_decided_anew = relative in requesters and is_asked_afresh(passage)
        loses = concerns(passage, reader, register) and not is_decided_anew
        if is_kept_from(audiences, reader) and not loses:
            spared.append(relative)
    return f"{','.join(sorted(audiences))};{','.join(spared)}"


def list_losers(written: str, readers: Sequence[str]) -> tuple[str, ...]:
    """Return the readers who lose a passage by ``write_losers``. Up to 0.6.0 nobody was spared."""
    audiences, _, spared = written.partition(";")
    losers = []
    for reader in readers:
        audience = _LATER_RELATIVE if reader == EVERY_RELATIVE else Audience.parse(reader)
        if is_kept_from(audiences.split(","), audience) and reader not in spared.split(","):
            losers.append(reader)
    return tuple(losers)


def name_readers(changed: Collection[str], readers: Sequence[str]) -> str:
    """Return some of the readers, between commas. All relatives together are "every relative"."""
    relatives = {reader for reader in readers if names_relative([reader])}
    unnamed = relatives - {EVERY_RELATIVE} if relatives.issubset(changed) else {EVERY_RELATIVE}
    return ",".join(reader for reader in readers if reader in changed and reader not in unnamed)

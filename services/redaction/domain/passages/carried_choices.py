"""Finds, in another file, the passages that are unchanged, with their choices. No I/O here."""

import hashlib
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from services.redaction.domain.passages.record_passages import PassageKind, RecordPassage
from services.redaction.domain.passages.selections import SHOWN, Choice, list_pieces
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading


class CutFile(NamedTuple):
    """A file, by its id, with its passages."""

    item: str
    reading: Reading
    passages: Sequence[RecordPassage]


def describe_passage(
    reading: Reading, passages: Sequence[RecordPassage], passage: RecordPassage
) -> str:
    """Return a hash of a passage's words and headings; nothing if words cannot stand for it."""
    words = [
        " ".join(reading.text[start:end].split())
        for part in (*(passages[heading] for heading in passage.headings), passage)
        for start, end in part.text_ranges
    ]
    if passage.pictures or any("[picture" in some or "[diagram" in some for some in words):
        return ""
    return hashlib.sha256(repr(words).encode()).hexdigest()


def carry_choices(
    source: CutFile, choices: Iterable[Choice], target: CutFile, among: Iterable[RecordPassage]
) -> Iterator[Choice]:
    """Yield the choices for those passages ``among`` the target's that the source has too.

    Equal passages under one heading cannot be told apart. So nothing is carried for them unless all
    were decided alike, and the target has no more of them than the source.
    """
    ranges_by_verdict = defaultdict(list)
    for choice in choices:
        if choice.item == source.item:
            ranges_by_verdict[choice.verdict].append((choice.start, choice.end))
    decided = {verdict: Covered(ranges) for verdict, ranges in ranges_by_verdict.items()}
    in_source, in_target = _group_equal(source), _group_equal(target)

    for passage in among:
        identity = describe_passage(target.reading, target.passages, passage)
        equal = in_source.get(identity, [])
        if not equal or len(in_target[identity]) > len(equal):
            continue
        carried = {tuple(_move(source, earlier, decided, target, passage)) for earlier in equal}
        if len(carried) == 1:
            yield from carried.pop()


def _group_equal(file: CutFile) -> dict[str, list[RecordPassage]]:
    equal = defaultdict(list)
    for passage in file.passages:
        identity = describe_passage(file.reading, file.passages, passage)
        if identity and passage.kind is not PassageKind.PART_NAME:
            equal[identity].append(passage)
    return equal


def _move(
    source: CutFile,
    earlier: RecordPassage,
    decided: dict[str, Covered],
    target: CutFile,
    passage: RecordPassage,
) -> Iterator[Choice]:
    """Yield the choices about a passage, at the places that it has in the target."""
    old_text, new_text = source.reading.text, target.reading.text
    for old, (start, end) in zip(earlier.text_ranges, passage.text_ranges, strict=True):
        is_spaced_alike = old_text[slice(*old)] == new_text[start:end]
        shift = start - old[0]
        for verdict, ranges in sorted(decided.items()):
            if not list_pieces(old_text, [old], ranges):
                yield Choice(target.item, start, end, verdict)
            elif is_spaced_alike:
                for first, last in ranges.list_within(*old):
                    yield Choice(target.item, first + shift, last + shift, verdict)
            elif verdict != SHOWN and ranges.touches(*old):
                # The part that was left out cannot be placed, so all of it is.
                yield Choice(target.item, start, end, verdict)

"""Where the pictures and attachments of a file are in its text. No I/O here."""

import re
from collections.abc import Collection, Iterator, Sequence

from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import BlockKind, Reading
from services.redaction.domain.reading.reader_notes import list_pictures
from services.redaction.domain.withholding.withheld import repeats

Range = tuple[int, int]
_NAMES = "Attachment names"
_ENDING = re.compile(r"\.\w{1,5}\Z")
_WORD = re.compile(r"[^\W_]{2}")


def find_parts_inside(
    reading: Reading, numbers: Collection[int], ranges: Sequence[Range]
) -> set[int]:
    """Which of a file's parts, given by their numbers, lie inside some ranges of its text.

    A picture is where its note is, and an attachment wherever its name is. A part whose place is
    not known, such as an object embedded in a Word file, may lie inside any range, and so does.
    """
    if not ranges:
        return set()
    covered, pictures = Covered(ranges), list(list_pictures(reading))
    inside = {number for number, place in pictures if covered.touches(*place)}
    others = sorted(set(numbers).difference(number for number, _ in pictures))
    names = list(_list_names(reading))
    if len(names) != len(others):
        return inside.intersection(numbers).union(others)
    said = [reading.text[start:end] for start, end in ranges]
    for number, (start, end) in zip(others, names, strict=True):
        if covered.touches(start, end) or any(reading.text[start:end] in one for one in said):
            inside.add(number)
    return inside.intersection(numbers)


def find_part_names(
    reading: Reading, numbers: Collection[int], wanted: Collection[int]
) -> list[Range]:
    """Return where an email names the ``wanted`` ones among all its parts, given by their numbers.

    If it is not known which name is whose, every name is returned.
    """
    attached = sorted(set(numbers).difference(number for number, _ in list_pictures(reading)))
    if set(wanted).isdisjoint(attached):
        return []
    names = list(_list_names(reading))
    if len(names) == len(attached):
        names = [name for number, name in zip(attached, names, strict=True) if number in wanted]
    names = [name for name in names if is_telling_name(reading.text, name, Covered(()))]
    places = set(names)
    for start, end in names:
        name = reading.text[start:end]
        # The message may repeat it. Without an ending, "report" would be any report.
        if "." in name:
            places.update(repeats(name, reading.text))
    return sorted(places)


def is_telling_name(text: str, name: Range, hidden: Covered) -> bool:
    """Return whether a word of a file's name can be read. "1.pdf" tells nobody anything."""
    start, end = name
    stem = _ENDING.sub("", text[start:end])
    return any(_WORD.search(text, *gap) for gap in hidden.list_gaps(start, start + len(stem)))


def _list_names(reading: Reading) -> Iterator[Range]:
    """The names of an email's attachments, which are in the order of the attachments."""
    listing = False
    for block in reading.blocks:
        if block.kind is BlockKind.PART:
            listing = reading.text[block.start : block.end] == _NAMES
        elif listing:
            yield block.start, block.end

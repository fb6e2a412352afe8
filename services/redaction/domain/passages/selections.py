"""What people chose of an agency's record for one relative, and what her copy then leaves out.

``list_unchosen`` is the one place that turns choices into ranges. This module does no I/O.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from services.redaction.domain.passages.record_passages import PassageKind, RecordPassage
from services.redaction.domain.ranges import Covered
from services.redaction.domain.withholding.withheld import TO_THE_END

Range = tuple[int, int]
SHOWN = "shown"
EVERYTHING = (0, TO_THE_END)


class Choice(NamedTuple):
    """A range of a file that is ``SHOWN``, or else left out for the reason in ``verdict``."""

    item: str
    start: int
    end: int
    verdict: str


def parse_choices(lines: Iterable[str]) -> list[Choice]:
    """Return the choices of a ``Selection``."""
    choices = []
    for line in lines:
        item, start, end, verdict = line.split("|")
        choices.append(Choice(item, int(start), int(end), verdict))
    return choices


def write_choices(choices: Iterable[Choice]) -> tuple[str, ...]:
    """Return choices as a ``Selection`` stores them."""
    return tuple("|".join(map(str, choice)) for choice in sorted(set(choices)))


def replace_choices(choices: Iterable[Choice], new: Sequence[Choice]) -> list[Choice]:
    """Return the choices with the ``new`` ones in place of what was said of those ranges before."""
    decided = {
        item: Covered((choice.start, choice.end) for choice in new if choice.item == item)
        for item in {choice.item for choice in new}
    }
    kept = []
    for choice in choices:
        if choice.item not in decided:
            kept.append(choice)
            continue
        for start, end in decided[choice.item].list_gaps(choice.start, choice.end):
            kept.append(choice._replace(start=start, end=end))
    return [*kept, *new]


class FileChoices(NamedTuple):
    """The choices about one file."""

    shown: Covered
    left_out: Covered

    @classmethod
    def of(cls, item: str, choices: Iterable[Choice]) -> FileChoices:
        """Return those of the choices that are about this file."""
        shown: list[Range] = []
        left_out: list[Range] = []
        for choice in choices:
            if choice.item == item:
                ranges = shown if choice.verdict == SHOWN else left_out
                ranges.append((choice.start, choice.end))
        return cls(Covered(shown), Covered(left_out))

    @classmethod
    def all_but(cls, left_out: Covered) -> FileChoices:
        """Return choices that show whatever is not left out."""
        return cls(Covered(left_out.list_gaps(*EVERYTHING)), left_out)


def has_content(text: str, place: Range) -> bool:
    """Return whether a range holds more than white space. A picture's place always does."""
    start, end = place
    return start > len(text) or bool(text[start:end].strip())


def list_pieces(text: str, ranges: Iterable[Range], without: Covered) -> list[Range]:
    """Return what is left of some ranges without others, apart from mere white space."""
    gaps = (gap for start, end in ranges for gap in without.list_gaps(start, end))
    return [gap for gap in gaps if has_content(text, gap)]


def list_unchosen(
    text: str, passages: Sequence[RecordPassage], choices: FileChoices, withheld: Covered
) -> list[Range]:
    """Return all of a file that a copy leaves out by these choices, in order.

    It starts from what is shown, so whatever nobody has thought of is left out. A heading is shown
    only if something under it is shown and not ``withheld``. If nothing at all is, the result is
    ``[EVERYTHING]``.
    """
    shown: list[Range] = []
    headings_in_use: set[int] = set()
    is_anything_shown = False
    for passage in passages:
        if passage.kind in {PassageKind.HEADING, PassageKind.PART_NAME}:
            continue
        chosen = [piece for place in passage.ranges for piece in choices.shown.list_within(*place)]
        shown += chosen
        if list_pieces(text, chosen, withheld):
            is_anything_shown = True
            headings_in_use.update(passage.headings)
    if not is_anything_shown:
        return [EVERYTHING] if passages else []

    above_anything = {heading for passage in passages for heading in passage.headings}
    for index, passage in enumerate(passages):
        is_empty_part = passage.kind is PassageKind.PART_NAME and index not in above_anything
        if index in headings_in_use or is_empty_part:
            shown += list_pieces(text, passage.ranges, choices.left_out)

    covered = Covered(shown)
    words = [_trim(text, gap) for gap in list_pieces(text, [(0, len(text))], covered)]
    pictures = [picture.place for passage in passages for picture in passage.pictures]
    return [*words, *sorted(place for place in pictures if not covered.holds(*place))]


def _trim(text: str, place: Range) -> Range:
    """Return a range without the spaces and line breaks around it. Tabs are a row's empty cells."""
    start, end = place
    words = text[start:end]
    return end - len(words.lstrip(" \n")), start + len(words.rstrip(" \n"))

"""Whether a page hides all that the same page of another file hides. No I/O here."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.redaction.domain.detection.overlap import READ_BY_SOME
from services.redaction.domain.marks.decisions import span_of
from services.redaction.domain.marks.workbench_records import PageCopy
from services.redaction.domain.records import Proposal, Region
from services.redaction.domain.repeats.carried_decisions import MarkIndex
from services.redaction.domain.spans import BY_HAND
from services.redaction.domain.withholding.withheld import TO_THE_END, Passage

Range = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Hidden:
    """What is hidden in one file: accepted marks, boxes and withheld passages."""

    marks: MarkIndex
    boxes: Collection[Region]
    passages: Collection[Passage]


def list_unmatched(copy: PageCopy, source: Hidden, own: Hidden) -> Iterator[datetime | None]:
    """For each thing that the source hides on a page and its copy shows, when a person hid it.

    Of a copy whose ``stretches`` are not known, only the boxes and whole files are compared.
    """
    if not copy.same:
        yield from _list_unmatched_misread(copy, source, own)
        return
    for here, there, length in copy.list_stretches():
        for mark in source.marks.list_touching(there, there + length):
            [place] = _move_range(mark.start, mark.end, [(here, there, length)])
            if not _is_covered(place, mark, own.marks):
                yield mark.decided_at if mark.decided_by else None
    drawn = {_locate_box(one) for one in own.boxes} if copy.identical else set()
    for box in source.boxes:
        if box.page in copy.source_pages and _locate_box(box) not in drawn:
            yield box.drawn_at
    for passage in source.passages:
        if not passage.repeat and not _is_repeated(passage, copy, own.passages):
            yield passage.withheld_at


def _list_unmatched_misread(
    copy: PageCopy, source: Hidden, own: Hidden
) -> Iterator[datetime | None]:
    """Do the same for a second scan, of which only the misread words are compared.

    Its boxes lie elsewhere, and most recipients read a date that only one scan has a mark on.
    """

    def list_hiding(file: Hidden, start: int, length: int) -> list[Proposal]:
        marks = file.marks.list_touching(start, start + length)
        return [mark for mark in marks if hides_from_everybody(mark.category, mark.detector)]

    for here, there, length in copy.list_stretches():
        if not list_hiding(own, here, length):
            for mark in list_hiding(source, there, length):
                yield mark.decided_at if mark.decided_by else None


def hides_from_everybody(category: str, detector: str) -> bool:
    """Whether an accepted mark of this kind is replaced in the copy of every audience."""
    return detector == BY_HAND or category not in READ_BY_SOME


def _move_range(start: int, end: int, stretches: Sequence[tuple[int, int, int]]) -> Iterator[Range]:
    """Where the parts of a range of the source's text are on the copy's page."""
    for here, there, length in stretches:
        if start < there + length and there < end:
            yield here + max(0, start - there), here + min(length, end - there)


def _is_covered(place: Range, theirs: Proposal, marks: MarkIndex) -> bool:
    at, end = place
    for own in marks.list_touching(at, end):
        if own.start > at + 1:  # a space may lie between two marks
            break
        if own.end > at and _hides_as_well(own, theirs):
            at = own.end
    return at >= end


def _hides_as_well(own: Proposal, theirs: Proposal) -> bool:
    always = hides_from_everybody(own.category, span_of(own).detector)
    if theirs.detector == BY_HAND:
        return always and own.entry in {"", theirs.entry}  # a relative reads their own entry
    return always or own.category == theirs.category


def _locate_box(box: Region) -> tuple[object, ...]:
    return box.page, box.x0, box.y0, box.x1, box.y1, box.entry  # a relative reads their own entry


def _find_passage(passage: Passage, copy: PageCopy) -> list[Range]:
    if passage.takes_file:
        return list(_move_range(0, TO_THE_END, copy.list_stretches())) or [(0, TO_THE_END)]
    return list(_move_range(passage.start, passage.end, copy.list_stretches()))


def _is_repeated(passage: Passage, copy: PageCopy, passages: Collection[Passage]) -> bool:
    """Whether the copy's page withholds it from the same people, if it is on that page at all."""
    places = _find_passage(passage, copy)
    return not places or any(
        one.takes_file or any(one.start < end and start < one.end for start, end in places)
        for one in passages
        if set(passage.audiences) <= set(one.audiences)
    )

"""Finds the pictures in a record's passages, and the other people whom they mention.

The screens show no guess about who is mentioned, because nearly every passage has one. But if a new
register changes it, people must look at the passage again. This module does no I/O.
"""

import re
from collections.abc import Iterator, Sequence
from enum import StrEnum

from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.marks.decisions import span_of
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.passages.record_passages import PassageKind, RecordPassage
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.reading.reader_notes import list_notes
from services.redaction.domain.recipients.policy import is_own, labelled
from services.redaction.domain.records import Proposal, ProposalState
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Category, Span
from services.redaction.engine.passages.paragraph_people import RecordPeople, Who
from services.redaction.engine.passages.staff_in_tables import mark_staff
from shared.domain.copies.audience import Audience

_PICTURE_NOTE = re.compile(r"\[(?:picture(?! left out)|diagram|drawing)")


class Hint(StrEnum):
    """Why a passage needs a closer look. Only those in ``STOPS`` are put to a person."""

    OTHER_PERSON = "other-person"
    OTHER_CHILD = "other-child"
    PICTURE = "picture"
    PARTLY_WITHHELD = "partly-withheld"
    LIKE_SECRET = "like-secret"  # noqa: S105 - no password
    REPEAT = "repeat"


STOPS = frozenset({Hint.PARTLY_WITHHELD, Hint.LIKE_SECRET, Hint.REPEAT, Hint.PICTURE})


def list_hints(
    reading: Reading,
    passages: Sequence[RecordPassage],
    marks: Sequence[Proposal],
    reader: Audience,
    register: Register,
    labeller: Labeller,
) -> tuple[frozenset[Hint], ...]:
    """Return the hints that follow from the words of each passage."""
    finder = _HintFinder(reading, label_marks(reading, marks, register, labeller), reader, register)
    return tuple(frozenset(finder.list_hints(passage)) for passage in passages)


def list_other_names(
    reading: Reading,
    marks: Sequence[Proposal],
    reader: Audience,
    register: Register,
    labeller: Labeller,
) -> tuple[tuple[int, int], ...]:
    """Return where a file names anybody but the relative, her own children and staff."""
    spans = label_marks(reading, marks, register, labeller)
    people = RecordPeople(reading.text, spans, reader, register)
    others = {(name.start, name.end) for name in people.names if name.who is Who.OTHER}
    others |= {(span.start, span.end) for span in spans if _is_other_child(span, reader, register)}
    return tuple(sorted(others))


def label_marks(
    reading: Reading, marks: Sequence[Proposal], register: Register, labeller: Labeller
) -> list[Span]:
    """Return a file's marks with their labels, and with its staff known as such."""
    # Words that an officer kept as no name are nobody, unless they match the register.
    named = [mark for mark in marks if mark.entry or mark.state is not ProposalState.REJECTED]
    spans = labelled(reading.text, sorted(map(span_of, named)), register, labeller)
    return mark_staff(reading, spans)


class _HintFinder:
    """One file, as one relative must see it."""

    def __init__(
        self, reading: Reading, spans: Sequence[Span], reader: Audience, register: Register
    ) -> None:
        self._people = RecordPeople(reading.text, spans, reader, register)
        self._names = Covered((span.start, span.end) for span in spans if span.category in PEOPLE)
        self._other_children = Covered(
            (span.start, span.end) for span in spans if _is_other_child(span, reader, register)
        )
        picture_notes = [
            note for note in list_notes(reading) if _PICTURE_NOTE.match(reading.text, *note)
        ]
        self._pictures = Covered([*picture_notes, *reading.handwritten])

    def list_hints(self, passage: RecordPassage) -> Iterator[Hint]:
        if passage.kind is PassageKind.PART_NAME:
            return
        if passage.pictures:
            yield Hint.PICTURE
        for start, end in passage.text_ranges:
            mentioned = self._people.list_between(start, end)
            # A column's heading, such as "Student", means whoever each row names.
            is_column_heading = passage.blocks[0].header and not self._names.touches(start, end)
            if Who.OTHER in mentioned and not is_column_heading:
                yield Hint.OTHER_PERSON
            elif self._other_children.touches(start, end):
                yield Hint.OTHER_CHILD
            if self._pictures.touches(start, end):
                yield Hint.PICTURE


def _is_other_child(span: Span, reader: Audience, register: Register) -> bool:
    """Return whether a name is that of a brother or sister whom the register does not give her."""
    entry = register.entry(span.entry) if span.entry else None
    if entry is None or entry.role != "sibling" or span.category is not Category.PERSON:
        return False
    return not is_own(span, reader, register)

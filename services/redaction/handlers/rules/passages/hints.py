"""Works out once what is pointed out in a record's passages for a relative."""

from collections.abc import Sequence

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import Proposal
from services.redaction.domain.register.entries import Register
from services.redaction.engine.passages.hints import Hint, list_hints, list_other_names
from services.redaction.handlers.documents.parsed_readings import compute_once
from services.redaction.handlers.documents.selections import list_passages
from shared.domain.copies.audience import Audience

Range = tuple[int, int]


def find_hints(
    reading: Reading,
    marks: Sequence[Proposal],
    audience: Audience,
    register: Register,
    labeller: Labeller | None = None,
) -> tuple[frozenset[Hint], ...]:
    """Return the hints of each of a file's passages.

    With the case's ``labeller``, whoever other documents show to be staff is no private person.
    """
    labels = tuple(sorted(labeller.assigned.items())) if labeller else ()
    return compute_once(_find_hints, reading, tuple(marks), audience, register, labels)


def _find_hints(
    reading: Reading,
    marks: tuple[Proposal, ...],
    audience: Audience,
    register: Register,
    labels: tuple[tuple[str, str], ...],
) -> tuple[frozenset[Hint], ...]:
    passages = list_passages(reading)
    return list_hints(reading, passages, marks, audience, register, Labeller(dict(labels)))


def find_other_names(
    reading: Reading,
    marks: Sequence[Proposal],
    audience: Audience,
    register: Register,
    labeller: Labeller,
) -> tuple[Range, ...]:
    """Return where a file names other people. It is worked out once, not for every key."""
    labels = tuple(sorted(labeller.assigned.items()))
    return compute_once(_find_other_names, reading, tuple(marks), audience, register, labels)


def _find_other_names(
    reading: Reading,
    marks: tuple[Proposal, ...],
    audience: Audience,
    register: Register,
    labels: tuple[tuple[str, str], ...],
) -> tuple[Range, ...]:
    return list_other_names(reading, marks, audience, register, Labeller(dict(labels)))

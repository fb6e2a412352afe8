"""Which words a relative does not read as they are written, even in a passage that is shown."""

from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.records import CaseRegister
from services.redaction.domain.register.entries import Register
from services.redaction.domain.spans import Span
from services.redaction.engine.copies import pipeline
from services.redaction.handlers.approving.copies.edition_plans import FilePlans
from services.redaction.handlers.approving.passages.relatives_record import (
    RecordFile,
    RelativesRecord,
)
from services.redaction.handlers.documents.labels import open_labels
from services.redaction.handlers.documents.parsed_readings import compute_once
from shared.domain.copies.audience import Audience
from shared.ports.vault import Actor


def find_redacted(record: RelativesRecord, file: RecordFile, person: str) -> Covered:
    """Return what the relative's copy of a file replaces. An undecided mark counts as redacted."""
    actor = Actor(person, "choose-passages")
    plans = FilePlans(file.item, file.reading, record.units, record.vault, actor, record.register)
    wanted = plans.plan_words(record.audience, plans.marks)
    with record.units() as uow:
        labeller = open_labels(uow.get(CaseRegister, record.review.case), record.vault)
    labels = tuple(sorted(labeller.assigned.items()))
    spans = tuple(wanted.spans)
    return Covered(
        compute_once(_list_replaced, file.reading, spans, record.audience, wanted.register, labels)
    )


def _list_replaced(
    reading: Reading,
    spans: tuple[Span, ...],
    audience: Audience,
    register: Register,
    labels: tuple[tuple[str, str], ...],
) -> tuple[tuple[int, int], ...]:
    wanted = pipeline.Wanted(audience, register, spans, title="")
    return tuple(
        (change.start, change.end)
        for change in pipeline.written(reading, wanted, Labeller(dict(labels)))
        if change.text != reading.text[change.start : change.end]
    )

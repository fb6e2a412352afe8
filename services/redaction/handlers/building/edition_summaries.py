"""In which ways an edition differs from its original, for the schedule of a request.

It is noted when the edition is built, because a schedule opens no document.
"""

from services.redaction.domain.copies.comparison import under_boxes
from services.redaction.domain.copies.taken_out import list_taken_out
from services.redaction.domain.marks.decisions import accepted_spans
from services.redaction.domain.names.labels import Labeller
from services.redaction.domain.ranges import Covered
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import Treatment, replacements, treatment
from services.redaction.domain.records import Edition, Item, Proposal, Region, Review
from services.redaction.domain.register.entries import Register
from services.redaction.domain.second_reading.records import EditionSummary
from services.redaction.domain.spans import Replacement
from services.redaction.domain.withholding.withheld import TO_THE_END, WITHHELD, concerns
from services.redaction.engine.copies.pipeline import Wanted
from services.redaction.handlers.documents.withheld_passages import passages_of
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory

_MAY_ASK = frozenset({AudienceKind.FAMILY, AudienceKind.PUBLIC})


def summarise_edition(
    edition: Edition, item: Item, reading: Reading, wanted: Wanted, units: UnitOfWorkFactory
) -> EditionSummary | None:
    """The summary of an edition about to be built; None for one that can answer no request."""
    if wanted.audience.kind not in _MAY_ASK:
        return None
    with units() as uow:
        boxes = uow.find(Region, item=item.id)
    made = replacements(reading.text, wanted.spans, wanted.audience, wanted.register, Labeller())
    changed = Covered((one.start, one.end) for one in made)
    ways = list_taken_out(
        [one for one in wanted.spans if changed.touches(one.start, one.end)],
        wanted.withheld,
        ((one.start, one.end) for one in under_boxes(reading, (), boxes)),
        has_boxes=bool(boxes),
    )
    return EditionSummary(edition.id, edition.case, ways)


def find_taken_out(edition: Edition, register: Register, uow: UnitOfWork) -> tuple[str, ...]:
    """The ways in which a proved edition differs.

    One of release 0.3.0 or earlier has no summary, so its decisions are asked. They do not say
    which words a box covers, so for a file with a box no label, date or removed word is listed.
    """
    for summary in uow.find(EditionSummary, id=edition.id):
        return summary.taken_out
    audience, has_boxes = Audience.parse(edition.audience), uow.count(Region, item=edition.item)
    spans = accepted_spans(uow.find(Proposal, item=edition.item))
    withheld = [
        Replacement(one.start, TO_THE_END if one.whole else one.end, WITHHELD)
        for one in passages_of(uow.get(Review, edition.document), uow)
        if (one.whole or one.item == edition.item) and concerns(one, audience, register)
    ]
    return list_taken_out(
        [one for one in spans if treatment(one, audience, register) is not Treatment.KEEP],
        sorted(withheld, key=lambda one: -one.end),
        [(0, TO_THE_END)] if has_boxes else [],
        has_boxes=bool(has_boxes),
    )

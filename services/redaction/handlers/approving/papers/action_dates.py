"""Keeping the due dates of actions exact in the Panel's copy of the rapid review."""

from collections.abc import Sequence

from services.redaction.domain.marks.decisions import span_of
from services.redaction.domain.papers.action_dates import find_days, find_due_dates, select_exact
from services.redaction.domain.reading.model import Reading
from services.redaction.domain.recipients.policy import reads_as_written
from services.redaction.domain.records import UNDER_REVIEW, Proposal, Review
from services.redaction.domain.register.entries import DateStyle, Register
from services.redaction.domain.spans import Category, Span
from services.redaction.handlers.documents.reviews import current_items, open_reading
from shared.domain.calendar import LONDON
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWorkFactory
from shared.ports.vault import Actor, Vault

_READER = Actor("redaction", "read")


def drop_action_dates(
    spans: Sequence[Span],
    reading: Reading,
    review: Review,
    register: Register,
    units: UnitOfWorkFactory,
    vault: Vault,
) -> list[Span]:
    """The spans to take out, less the due dates that no document of the case mentions elsewhere.

    Without a day of the incident, only dates after the review was handed in stay. None stays if
    the register asks for coarser dates for the Panel.
    """
    due = find_due_dates(reading, spans)
    asked = dict(register.dates).get(AudienceKind.PANEL)
    if not due or asked in {DateStyle.MONTH, DateStyle.SEASON}:
        return list(spans)
    if reads_as_written(Audience(AudienceKind.PANEL), register):
        return list(spans)  # The policy keeps these dates, like any others.
    with units() as uow:
        others = [
            (item, uow.find(Proposal, item=item.id, category=str(Category.DATE)))
            for other in uow.find(Review, case=review.case, state=UNDER_REVIEW)
            if other.id != review.id
            for item in current_items(other, uow)
        ]
    mentioned = find_days(reading.text, (one for one in spans if one not in due))
    for item, dates in others:
        if dates:
            mentioned |= find_days(open_reading(item, vault, _READER).text, map(span_of, dates))
    after = register.incident or review.received_at.astimezone(LONDON).date()
    exact = select_exact(due, after, mentioned)
    return [one for one in spans if one not in exact]

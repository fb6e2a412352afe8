"""Counts what an earlier release approved for a relative as chosen, and notes what went unasked."""

from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy, CopyContents, Shows
from services.redaction.domain.passages.record_passages import PassageKind
from services.redaction.domain.passages.selection_records import SelectionState
from services.redaction.domain.passages.selections import (
    EVERYTHING,
    SHOWN,
    Choice,
    list_pieces,
    parse_choices,
    write_choices,
)
from services.redaction.domain.ranges import Covered
from services.redaction.domain.records import Edition, Item, Review
from services.redaction.handlers.approving.passages.unasked_copies import list_asked
from services.redaction.handlers.documents.case_files import SEARCHER, pass_over
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.reviews import open_reading
from services.redaction.handlers.documents.selections import (
    find_selection,
    list_passages,
    start_selection,
    store_selection,
)
from services.redaction.handlers.rules.copies.today import OpenedCase
from shared.domain.copies.audience import Audience, AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.sealed.sealed_text import ignore_destroyed_key


def count_as_chosen(
    edition: Edition, record: ApprovedCopy, case: OpenedCase | None, uow: UnitOfWork
) -> None:
    """Add what a relative's older copy of one file shows to her selection for its record."""
    audience = Audience.parse(edition.audience)
    review = uow.get(Review, edition.document)
    is_current = edition.version == review.version
    if audience.kind is not AudienceKind.FAMILY or not is_current or is_paper(review, uow):
        return
    selection = find_selection(review, audience, uow, for_request=record.for_requester)
    if selection is None:
        started = start_selection(review, audience, for_request=record.for_requester)
        selection = replace(started, state=SelectionState.APPROVED)
    if selection.officers:
        return

    replaced = CopyContents.from_bytes(record.contents).replaced
    left_out = Covered((at.start, at.end) for at in replaced if at.shows == Shows.NOTHING)
    shown = [Choice(edition.item, *place, SHOWN) for place in left_out.list_gaps(*EVERYTHING)]
    has_unasked = bool(shown) and _shows_unasked(edition, record, left_out, case, uow)
    selection = replace(
        selection,
        choices=write_choices([*parse_choices(selection.choices), *shown]),
        has_unasked=selection.has_unasked or has_unasked,
    )
    store_selection(selection, uow)


def _shows_unasked(
    edition: Edition,
    record: ApprovedCopy,
    left_out: Covered,
    case: OpenedCase | None,
    uow: UnitOfWork,
) -> bool:
    """Return whether a copy shows words or a picture that no question was about.

    Of a file that cannot be opened any more, nobody can say that it does not.
    """
    if case is None:
        return True
    item, audience = uow.get(Item, edition.item), Audience.parse(edition.audience)
    with pass_over(item), ignore_destroyed_key():
        reading = open_reading(item, case.vault, SEARCHER)
        asked = Covered(list_asked(item, reading, audience, uow, for_request=record.for_requester))
        for passage in list_passages(reading):
            shown = list_pieces(reading.text, passage.ranges, left_out)
            if passage.kind is not PassageKind.PART_NAME and list_pieces(
                reading.text, shown, asked
            ):
                return True
        return False
    return True

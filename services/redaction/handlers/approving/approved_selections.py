"""What approving a record for a relative asks of the passages that were chosen for her."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from services.redaction.domain.marks.decisions import require_other_person
from services.redaction.domain.passages.selection_records import Selection, SelectionState
from services.redaction.domain.passages.taking_back import note_approval
from services.redaction.domain.records import Review
from services.redaction.handlers.documents.papers.own_papers import is_paper
from services.redaction.handlers.documents.reviews import current_items
from services.redaction.handlers.documents.second_reading.decision_hashes import is_for_requester
from services.redaction.handlers.documents.selections import (
    find_selection,
    start_selection,
    store_selection,
)
from shared.domain.copies.audience import Audience, AudienceKind
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork


def load_selections(
    review: Review, audiences: Iterable[Audience], uow: UnitOfWork
) -> dict[Audience, Selection]:
    """Return the selection of each relative among a record's audiences, stored or not."""
    relatives = [audience for audience in audiences if audience.kind is AudienceKind.FAMILY]
    if not relatives or is_paper(review, uow):
        return {}
    files = [item for item in current_items(review, uow) if item.state == "read"]
    selections = {}
    for relative in relatives:
        for_request = bool(files) and is_for_requester(files[0], str(relative), uow)
        stored = find_selection(review, relative, uow, for_request=for_request)
        selections[relative] = stored or start_selection(review, relative, for_request=for_request)
    return selections


def approve_selections(
    review: Review,
    audiences: Iterable[Audience],
    as_looked_at: Mapping[Audience, Selection],
    person: str,
    uow: UnitOfWork,
) -> None:
    """Note that these relatives' passages are approved.

    Raises Conflict ``review-changed``, or ``passages-not-submitted`` until an officer has sent them
    on; Refused ``own-work`` for whoever chose.
    """
    for relative, selection in load_selections(review, audiences, uow).items():
        seen = as_looked_at.get(relative, selection)
        if (seen.id, seen.officers, seen.choices) != (
            selection.id,
            selection.officers,
            selection.choices,
        ):
            raise Conflict(
                "review-changed", "The chosen passages have changed. Look at them again."
            )
        require_submitted(relative, selection)
        require_other_person(set(selection.officers), person)
        # Two people have now read all that it shows, so nothing in it is unasked.
        approved = replace(
            note_approval(selection),
            state=SelectionState.APPROVED,
            choices_before=None,
            has_unasked=False,
        )
        store_selection(approved, uow)


def require_submitted(relative: Audience, selection: Selection) -> None:
    """Raise Conflict ``passages-not-submitted`` unless an officer has sent her passages on."""
    if selection.is_sent_on:
        return
    doing = "is still choosing" if selection.officers else "has yet to choose"
    raise Conflict(
        "passages-not-submitted",
        f"An officer {doing} the passages for {relative.label}. "
        "You can approve the document for the other recipients now.",
    )


def require_no_inner_record(relatives: Sequence[Audience]) -> None:
    """Raise Conflict ``passages-not-submitted`` if relatives would get a record inside a paper.

    Passages are chosen only in a record that is a document of its own.
    """
    if relatives:
        raise Conflict(
            "passages-not-submitted",
            "This document has another file inside it, in which nobody can choose the passages for "
            f"{relatives[0].label}. Withhold that file from them. If they should read it, have it "
            "uploaded as a record of its own.",
        )

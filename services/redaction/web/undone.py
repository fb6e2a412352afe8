"""What pages say of an Undo: to the person who asked for it, and to the second reader."""

from collections.abc import Sequence

from flask import request

from services.redaction.domain.marks.workbench_records import AppliedChange
from services.redaction.domain.records import ProposalState
from services.redaction.domain.second_reading.records import NamedPlace, Why
from services.redaction.domain.withholding.withheld import Passage
from services.redaction.handlers.approving.second_reading import Change
from services.redaction.handlers.deciding.undo.notes import list_notes, summarise_notes
from services.redaction.handlers.documents.second_reading.reopenings import list_undone_places
from services.redaction.handlers.documents.withheld_passages import passages_of
from services.redaction.web.desk import Desk, Sight
from shared.web.access.guard import identity


def describe_undo(desk: Desk, case: str) -> list[str]:
    """Return the sentences about the Undo in the table that the request names as ``undone``."""
    key = request.args.get("undone")
    if not key:
        return []
    with desk.units() as uow:
        for made in uow.find(AppliedChange, id=f"{case}.{key}", person=identity().actor):
            notes = list_notes(made, uow)
            return [summarise_notes(notes), *(note.message for note in notes)]
    return []


def list_undone(desk: Desk, sight: Sight) -> list[Change]:
    """Return the places that an Undo reached since a document was sent on, each as it is now."""
    files = {item.id for item in sight.items if item.state == "read"}
    with desk.units() as uow:
        noted = list_undone_places(sight.review, uow)
        passages = passages_of(sight.review, uow) if noted else []
    changes = {}
    for why, place in noted:
        if place.item in files:
            changes[place] = _describe_place(why, place, sight, passages)
    return [changes[place] for place in sorted(changes)]


def _describe_place(
    why: Why, place: NamedPlace, sight: Sight, passages: Sequence[Passage]
) -> Change:
    """Return a change whose ``detail`` is the whole sentence, and that is ``added`` if it hides."""
    if not place.end:
        said = "A picture stays covered" if why is Why.UNDO_WAITS else "What is hidden has changed"
        return Change("box", place.item, place.page, 0, said, added=True)

    def make_change(said: str, *, hides: bool) -> Change:
        return Change("words", place.item, place.start, place.end, said, added=hides)

    for mark in sight.proposals:
        is_here = (mark.item, mark.start, mark.end) == (place.item, place.start, place.end)
        if is_here and mark.state is ProposalState.ACCEPTED:
            if why is Why.UNDO_WAITS:
                return make_change("Stays redacted unless you send it back", hides=True)
            return make_change(f"Now redacted as {mark.label}", hides=True)
    for passage in passages:
        if (passage.item, passage.start, passage.end) == (place.item, place.start, place.end):
            return make_change("Withheld again", hides=True)
    return make_change("Can be read again", hides=False)

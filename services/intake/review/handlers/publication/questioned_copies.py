"""A question about a copy that has left or is to leave, which is not closed while it is unanswered.

Closing the copy would take a published report down, have a pack sent again, or take away the answer
to a subject access request, for what may be nothing. So the manager is told at once. An
unpublished report waits for the answer, and so does a pack whose document redaction has paused.
"""

from collections.abc import Collection
from dataclasses import replace
from typing import NamedTuple

from services.intake.domain.decision.decisions import DecisionVersion
from services.intake.domain.dispatch import Dispatch
from services.intake.domain.documents.accepted import (
    DocumentName,
    EditionNote,
    EditionState,
    PauseNote,
)
from services.intake.notices import send_notice
from shared.contracts.envelope import Event
from shared.domain.access.policy import Role
from shared.domain.copies.audience import AudienceKind
from shared.domain.errors import Unavailable
from shared.ports.unit_of_work import UnitOfWork
from shared.records.newest import keep_newest

_QUESTIONED = "questioned"
"""The ``reason`` in the note of a proved edition, while a question about it is open."""
_PROFESSIONALS = (AudienceKind.REVIEWER, AudienceKind.PARTNER, AudienceKind.PANEL)


def on_edition_questioned(event: Event, uow: UnitOfWork) -> None:
    """``edition.questioned``. Raises Unavailable until the edition's proof has been heard of."""
    notes = uow.find(EditionNote, id=event.body["edition"])
    if not notes or notes[0].state is EditionState.BLOCKED:
        raise Unavailable("edition-not-yet", "The copy has not been heard of yet.")
    note = notes[0]
    if note.state is not EditionState.PROVED or event.occurred_at < note.told_at:
        return  # It was withdrawn since, or later news has overtaken this.
    is_open = event.body["open"]
    uow.save(replace(note, reason=_QUESTIONED if is_open else "", told_at=event.occurred_at))
    if is_open and note.reason != _QUESTIONED and _is_sent_out(note, uow):
        send_notice("copy-questioned", note.case, note.document, uow, roles=[Role.MANAGER])


def _is_sent_out(note: EditionNote, uow: UnitOfWork) -> bool:
    """Return whether a copy has left or is to leave. Most copies for the Panel are in no pack."""
    if note.audience == AudienceKind.PUBLIC:
        return True
    if note.audience.startswith(AudienceKind.FAMILY):
        return True  # Only the answer to a subject access request stays open with a question.
    for version in uow.find(DecisionVersion, case=note.case):
        if note.document in version.annexes:
            return True
    return any(note.id in notice.editions for notice in uow.find(Dispatch, case=note.case))


def explain_open_question(edition: str, uow: UnitOfWork) -> str:
    """Return why a copy cannot be published while a question about it is open, or nothing."""
    if not uow.count(EditionNote, id=edition, reason=_QUESTIONED):
        return ""
    return (
        "There is a new question about what this version shows. Ask the second reader to answer "
        "it, or to send the document back."
    )


def on_edition_paused(event: Event, uow: UnitOfWork) -> None:
    """``edition.paused``."""
    body = event.body
    heard = PauseNote(
        id=body["edition"],
        case=event.case,
        document=body["document"],
        audience=body["audience"],
        is_paused=body["paused"],
        sequence=event.sequence,
    )
    keep_newest(heard, uow)


class QuestionedCopy(NamedTuple):
    """A document of which somebody's copy waits for an answer. ``reference`` is such as H-03."""

    case: str
    document: str
    reference: str
    audience: str


def list_questioned_copies(cases: Collection[str], uow: UnitOfWork) -> list[QuestionedCopy]:
    """Return those that cannot wait, with a fixed number of queries.

    They are the professionals' paused copies, and those in question for the public or a requester.
    """
    paused = uow.tally(
        PauseNote, ("id",), case=tuple(cases), audience=_PROFESSIONALS, is_paused=True
    )
    questioned = uow.find(
        EditionNote, case=tuple(cases), reason=_QUESTIONED, state=EditionState.PROVED
    )
    notes = [note for note in questioned if note.audience not in _PROFESSIONALS]
    if paused:
        notes += uow.find(EditionNote, id=[key for (key,) in paused], state=EditionState.PROVED)
    if not notes:
        return []
    names = uow.find(DocumentName, id=[note.document for note in notes])
    references = {name.id: name.reference for name in names}
    return sorted(
        {
            QuestionedCopy(note.case, note.document, references[note.document], note.audience)
            for note in notes
            if note.document in references
        }
    )

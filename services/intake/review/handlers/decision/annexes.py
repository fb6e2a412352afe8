"""The documents that a decision takes to the Panel, and how far the Panel's copy of each is."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum

from services.intake.domain.decision.signed_texts import PanelCopy
from services.intake.domain.documents.accepted import (
    Document,
    DocumentProgress,
    DocumentState,
    EditionNote,
    EditionState,
    OwnDocument,
    WorkStage,
)
from services.intake.handlers.documents.naming import names_of
from shared.domain.copies.audience import AudienceKind
from shared.domain.document_names import AGENCY_FORM, FAMILY_LETTER, LASTING, RAPID_REVIEW
from shared.domain.errors import Invalid
from shared.ports.unit_of_work import UnitOfWork

_NO_ANNEXES = (AGENCY_FORM, FAMILY_LETTER, *sorted(LASTING))


class PanelStage(StrEnum):
    """How far the Panel's copy of a document is; copies for others do not count."""

    WAITING = "waiting"
    STOPPED = "stopped"
    APPROVED = "approved"
    GONE = "gone"


@dataclass(frozen=True, slots=True)
class Annex:
    """A document as the decision's pages name it: ``H-03 Health return``."""

    id: str
    called: str
    agency: str
    stage: PanelStage


def _own(case: str, purposes: tuple[str, ...], uow: UnitOfWork) -> set[str]:
    return {one.id for one in uow.find(OwnDocument, case=case, purpose=purposes)}


def _accepted(case: str, uow: UnitOfWork) -> list[str]:
    found = uow.find(Document, case=case, state=DocumentState.ACCEPTED, order_by="accepted_at")
    return [one.id for one in found]


def current_review(case: str, uow: UnitOfWork) -> str:
    """The id of the case's newest rapid review document that stands, or empty."""
    reviews = _own(case, (RAPID_REVIEW,), uow)
    return next((one for one in reversed(_accepted(case, uow)) if one in reviews), "")


def annex_choices(case: str, uow: UnitOfWork) -> list[str]:
    """The documents that may go with the rapid review."""
    never = _own(case, (RAPID_REVIEW, *_NO_ANNEXES), uow)
    return [one for one in _accepted(case, uow) if one not in never]


def check_annexes(case: str, annexes: tuple[str, ...], uow: UnitOfWork) -> None:
    """Raises Invalid ``annex-unknown`` for one that is not, or no longer, an accepted document.

    And ``annex-not-for-panel`` for a form for agencies, a letter to the family or a review's paper.
    """
    if not _own(case, _NO_ANNEXES, uow).isdisjoint(annexes):
        raise Invalid(
            "annex-not-for-panel",
            "Forms for agencies, letters to the family and the review's own documents cannot be "
            "annexes.",
        )
    if not set(_accepted(case, uow)).issuperset(annexes):
        raise Invalid(
            "annex-unknown",
            "An annex was withdrawn or replaced. Choose the annexes again among the accepted "
            "documents of this case.",
        )


def annexes_of(ids: Sequence[str], uow: UnitOfWork) -> list[Annex]:
    """These documents in their order, each with the stage of the Panel's copy."""
    documents = {one.id: one for one in uow.find(Document, id=tuple(ids))}
    progress = {one.id: one.stage for one in uow.find(DocumentProgress, id=tuple(ids))}
    copies = {one.id: one for one in uow.find(PanelCopy, id=tuple(ids))}
    notes = uow.find(
        EditionNote, document=tuple(ids), audience=AudienceKind.PANEL.value, order_by="told_at"
    )
    names = names_of(ids, uow)
    return [
        Annex(
            one,
            names[one].called if one in names else "Document",
            documents[one].agency,
            _stage(copies.get(one), [n for n in notes if n.document == one], progress.get(one))
            if documents[one].state is DocumentState.ACCEPTED
            else PanelStage.GONE,
        )
        for one in ids
    ]


def _stage(
    copy: PanelCopy | None, notes: Sequence[EditionNote], progress: WorkStage | None
) -> PanelStage:
    last = notes[-1].state if notes else None
    if copy:
        lost = {one.id for one in notes if one.state is not EditionState.PROVED}
        whole = lost.isdisjoint(copy.editions)
    else:  # release 0.1.0 kept no more than this
        whole = last is EditionState.PROVED and progress is WorkStage.PROVED
    if whole:
        return PanelStage.APPROVED
    stopped = last is EditionState.BLOCKED or progress is WorkStage.QUARANTINED
    return PanelStage.STOPPED if stopped else PanelStage.WAITING


def is_approved(document: str, uow: UnitOfWork) -> bool:
    """Whether the Panel's copy of a document is approved, built and proved."""
    return annexes_of([document], uow)[0].stage is PanelStage.APPROVED


def waiting_for_people(ids: Sequence[str], uow: UnitOfWork) -> set[str]:
    """Of these documents, those that the Panel cannot get until somebody redacts or approves."""
    in_work = (WorkStage.WAITING, WorkStage.READING, WorkStage.APPROVED)
    busy = {one.id for one in uow.find(DocumentProgress, id=tuple(ids), stage=in_work)}
    unapproved = (PanelStage.WAITING, PanelStage.STOPPED)
    return {one.id for one in annexes_of(ids, uow) if one.stage in unapproved} - busy

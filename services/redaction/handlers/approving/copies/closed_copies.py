"""Tells officers and second readers why a document's copies were closed, or are in question."""

from collections import defaultdict
from collections.abc import Sequence

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.copies.pausing import Pause
from services.redaction.domain.records import Edition, EditionState, Review
from services.redaction.handlers.documents.wrong_child import list_twin_items
from shared.domain.copies.audience import name_audiences
from shared.domain.copies.closing_reasons import IN_WORDS
from shared.domain.wrong_child import TWIN_REASONS_IN_WORDS
from shared.ports.unit_of_work import UnitOfWork

_BECAUSE = IN_WORDS | TWIN_REASONS_IN_WORDS
_PAUSED_BECAUSE: dict[str, str] = {
    Pause.QUESTION: "the copy shows words that somebody has hidden elsewhere. It opens again when "
    "a second reader says why they may stay, under Read it and approve. If they must go, redact "
    "them.",
    Pause.UNASKED: "the copy shows a passage that nobody was asked about. Choose its passages.",
    Pause.UPGRADE: "Lockgate has been upgraded, and is searching the document again.",
}


def explain_closed_copies(review: Review, uow: UnitOfWork) -> list[str]:
    """Return a sentence for each reason that closed a copy, until that copy is approved again."""
    editions = uow.find(Edition, document=review.id, version=review.version, order_by="approved_at")
    newest: dict[tuple[str, str], Edition] = {}
    # A live edition is the newest of its file, even if another was approved at the same instant.
    for edition in sorted(editions, key=lambda found: found.state is not EditionState.WITHDRAWN):
        newest[edition.item, edition.audience] = edition

    # A twin that is still held back has a notice of its own, and its copy is not to be made again.
    twins = list_twin_items(review.case, uow) if editions else set()
    audiences_by_reason = defaultdict(set)
    for edition in newest.values():
        if edition.item in twins:
            continue
        if edition.state is EditionState.WITHDRAWN and edition.reason in _BECAUSE:
            audiences_by_reason[edition.reason].add(edition.audience)
    sentences = [
        f"Closed for {name_audiences(sorted(audiences))}: {_BECAUSE[reason]}."
        for reason, audiences in sorted(audiences_by_reason.items())
    ]

    return sentences + _explain_doubts(editions, uow)


def _explain_doubts(editions: Sequence[Edition], uow: UnitOfWork) -> list[str]:
    """Return a sentence for each reason for which copies are paused, or are only in question."""
    audience_of = {edition.id: edition.audience for edition in editions}
    records = uow.tally(ApprovedCopy, ("id", "pause", "open_questions"), id=sorted(audience_of))
    paused, in_question = defaultdict(set), set()
    for edition, pause, open_questions in records:
        if pause:
            paused[pause].add(audience_of[edition])
        elif open_questions:
            in_question.add(audience_of[edition])
    sentences = [
        f"Paused for {name_audiences(sorted(audiences))}: {_PAUSED_BECAUSE[pause]}"
        for pause, audiences in sorted(paused.items())
    ]
    # A reader's files of one document are paused together.
    if still_open := in_question.difference(*paused.values()):
        sentences.append(
            f"New question for {name_audiences(sorted(still_open))}. They can still open their "
            "copies until it is answered. A second reader finds it under Read it and approve."
        )
    return sentences

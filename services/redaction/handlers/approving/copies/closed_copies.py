"""Tells officers and second readers why a document's copies were closed, or are in question."""

from collections import defaultdict

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.records import Edition, EditionState, Review
from services.redaction.handlers.documents.wrong_child import list_twin_items
from shared.domain.copies.audience import name_audiences
from shared.domain.copies.closing_reasons import IN_WORDS
from shared.domain.wrong_child import TWIN_REASONS_IN_WORDS
from shared.ports.unit_of_work import UnitOfWork

_BECAUSE = IN_WORDS | TWIN_REASONS_IN_WORDS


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

    records = uow.tally(ApprovedCopy, ("id", "open_questions"), document=review.id)
    questioned = {edition for edition, open_questions in records if open_questions}
    in_question = sorted({edition.audience for edition in editions if edition.id in questioned})
    if in_question:
        sentences.append(
            f"New question for {name_audiences(in_question)}. They can still open their copies "
            "until it is answered. A second reader finds it under Read it and approve."
        )
    return sentences

"""Finds the open marks that need no decision, for the recipients who are chosen now."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime

from services.redaction.domain.marks.decisions import BY_RULES, span_of
from services.redaction.domain.marks.unasked import changes_a_copy
from services.redaction.domain.recipients.policy import READ_AS_WRITTEN
from services.redaction.domain.records import CaseRegister, Proposal, ProposalState, Review
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.documents.case_files import SEARCHER
from services.redaction.handlers.documents.papers.own_papers import is_paper_for
from services.redaction.handlers.documents.recipients.choices import CaseRecipients
from services.redaction.handlers.documents.recipients.record_dates import apply_to_records
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.documents.reviews import current_items
from shared.domain.copies.audience import Audience
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

RecordRecipients = Mapping[str, tuple[Audience, ...]]
"""The chosen recipients of some records, by the id of the document."""


def list_record_recipients(
    reviews: Iterable[Review], recipients: CaseRecipients
) -> RecordRecipients:
    """Return who is chosen for each record. The partnership's papers have a check of their own."""
    return {
        review.id: tuple(map(Audience.parse, recipients.list_chosen(review)))
        for review in reviews
        if not is_paper_for(review, recipients.get_title(review.id).purpose)
    }


def load_record_recipients(review: Review, uow: UnitOfWork) -> RecordRecipients:
    """Return the same for one document."""
    return list_record_recipients([review], CaseRecipients(review.case, uow, document=review.id))


def list_needless_marks(
    chosen: RecordRecipients, uow: UnitOfWork, vault: Vault | None
) -> list[Proposal]:
    """Return the open marks of these records of one case that none of their recipients would lose.

    Without the vault, dates and ages need a decision: the register says who reads those.
    """
    marks = uow.find(
        Proposal, document=tuple(chosen), state=ProposalState.OPEN, category=tuple(READ_AS_WRITTEN)
    )
    register = None
    # Opening the register is logged, so it is left closed unless it can change the answer.
    if vault and any(mark.category in BY_RULES for mark in marks):
        record = uow.get(CaseRegister, marks[0].case)
        with ignore_destroyed_key():
            register = apply_to_records(open_register(record, vault, SEARCHER).register, record)
    if register is None:
        register = Register()
        marks = [mark for mark in marks if mark.category not in BY_RULES]
    return [
        mark for mark in marks if not changes_a_copy(span_of(mark), chosen[mark.document], register)
    ]


def take_out_needless_marks(
    review: Review, at: datetime, uow: UnitOfWork, vault: Vault | None
) -> None:
    """Take out, in nobody's name, the marks of a document that need no decision."""
    current_files = {item.id for item in current_items(review, uow)}
    for mark in list_needless_marks(load_record_recipients(review, uow), uow, vault):
        if mark.item in current_files:
            uow.save(replace(mark, state=ProposalState.ACCEPTED, decided_by="", decided_at=at))

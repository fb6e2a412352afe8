"""The partnership's own papers, in which only people change the author's words."""

from dataclasses import replace

from services.redaction.domain.marks.decisions import BY_RULES
from services.redaction.domain.papers.authorship import PARTNERSHIP
from services.redaction.domain.papers.date_marks import is_unchosen
from services.redaction.domain.papers.publications import OPENINGS
from services.redaction.domain.records import Edition, Item, Proposal, ProposalState, Review
from services.redaction.handlers.documents.reviews import current_items
from shared.domain.copies.audience import AudienceKind
from shared.domain.file_types.filetypes import PICTURES
from shared.ports.unit_of_work import UnitOfWork
from shared.web.titles import titles_of


def is_paper(review: Review, uow: UnitOfWork) -> bool:
    """Whether the partnership wrote it. One whose purpose is not known yet counts."""
    if review.agency != PARTNERSHIP:
        return False
    return is_paper_for(review, titles_of([review.id], uow)[review.id].purpose)


def is_paper_file(item: Item, uow: UnitOfWork) -> bool:
    """Whether a file is a paper or a picture in one. Any other file in it may be a record."""
    is_own_part = item.path == "0" or item.file_type in PICTURES
    return is_own_part and is_paper(uow.get(Review, item.document), uow)


def is_paper_for(review: Review, purpose: str) -> bool:
    """The same, for a caller who knows the document's purpose."""
    return review.agency == PARTNERSHIP and purpose in {"", *OPENINGS}


def list_unchosen(review: Review, uow: UnitOfWork) -> list[Proposal]:
    """The dates and ages of a paper that releases before 0.5.0 took out by rule."""
    if not is_paper(review, uow):
        return []
    items = [one.id for one in current_items(review, uow)]
    marks = uow.find(Proposal, item=items, state=ProposalState.ACCEPTED, category=tuple(BY_RULES))
    return list(filter(is_unchosen, marks))


def list_altered_papers(case: str, uow: UnitOfWork) -> dict[Review, list[str]]:
    """The papers that had copies with such a change, also withdrawn ones, and for whom."""
    found = {}
    for review in uow.find(Review, case=case, agency=PARTNERSHIP, order_by="received_at"):
        items = {one.item for one in list_unchosen(review, uow)}
        readers = {one.audience for one in uow.find(Edition, item=items) if one.object}
        if readers := readers - {str(AudienceKind.REVIEWER)}:
            found[review] = sorted(readers)
    return found


def reopen_unchosen(review: Review, uow: UnitOfWork) -> None:
    """Put those dates and ages to the officer."""
    for one in list_unchosen(review, uow):
        uow.save(replace(one, state=ProposalState.OPEN, decided_at=None))

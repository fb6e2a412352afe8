"""Follows a corrected document back to the one that its agency first sent."""

from services.redaction.domain.recipients.choices import walk_versions
from services.redaction.domain.records import Review
from shared.ports.unit_of_work import UnitOfWork


def load_corrections(document: str, uow: UnitOfWork) -> dict[str, str]:
    """Return, for a document and each earlier version of it, the id of the one that it corrects."""
    replaces: dict[str, str] = {}
    while document and document not in replaces:
        found = uow.find(Review, id=document)
        replaces[document] = found[0].replaces if found else ""
        document = replaces[document]
    return replaces


def list_versions(review: Review, uow: UnitOfWork) -> list[str]:
    """Return the id of a document, then that of the one that it corrects, and so on."""
    return [review.id, *walk_versions(review.replaces, load_corrections(review.replaces, uow))]

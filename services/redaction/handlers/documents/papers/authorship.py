"""The partnership's own documents: no author approves one, and a letter goes to one relative."""

from collections.abc import Sequence

from services.redaction.domain.papers.authorship import PARTNERSHIP, Authorship
from services.redaction.domain.records import Review
from shared.contracts.envelope import Event
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict, Refused
from shared.ports.unit_of_work import UnitOfWork


def on_document_written(event: Event, uow: UnitOfWork) -> None:
    """Note who wrote it and for whom; a second time changes nothing."""
    body = event.body
    if not uow.count(Authorship, id=body["document"]):
        uow.add(Authorship(body["document"], event.case, tuple(body["people"]), body["audience"]))


def writers_of(document: str, uow: UnitOfWork) -> set[str]:
    """Whose words it holds; nobody's for an agency's document."""
    return {person for one in uow.find(Authorship, id=document) for person in one.people}


def addressee_of(document: str, uow: UnitOfWork) -> str:
    """The one audience that it was written to; empty for any other document."""
    return next((one.audience for one in uow.find(Authorship, id=document)), "")


def require_approvable(
    review: Review, audiences: Sequence[Audience], person: str, uow: UnitOfWork
) -> None:
    """Raises Refused ``own-text``; Conflict ``authors-unknown`` or ``wrong-recipient``."""
    if review.agency != PARTNERSHIP:
        return
    found = uow.find(Authorship, id=review.id)
    if not found:
        raise Conflict("authors-unknown", "This document is still arriving. Try again in a minute.")
    if person in found[0].people:
        raise Refused("own-text", "You wrote some of this document. Someone else must approve it.")
    addressee = found[0].audience
    if addressee and any(str(one) != addressee for one in audiences):
        called = Audience.parse(addressee).called
        raise Conflict("wrong-recipient", f"This was written to {called}. Choose nobody else.")

"""The secrets of a paper for the present person, and the rule that she reads it for them."""

from collections.abc import Sequence

from services.redaction.domain.records import Review
from services.redaction.handlers.approving.papers.paper_secrets import (
    PaperSecret,
    list_paper_secrets,
    list_unread,
)
from services.redaction.handlers.documents.papers.authorship import writers_of
from services.redaction.handlers.documents.papers.own_papers import is_paper
from shared.domain.access.policy import Action, Target
from shared.domain.copies.audience import Audience
from shared.domain.errors import Conflict
from shared.ports.unit_of_work import UnitOfWork, UnitOfWorkFactory
from shared.ports.vault import Vault
from shared.web.access.guard import identity, may


def list_my_secrets(
    review: Review, readers: Sequence[Audience], uow: UnitOfWork, vault: Vault
) -> list[PaperSecret]:
    """Return a paper's secrets for the present person. Its author gets none, whatever her role."""
    if identity().actor in writers_of(review.id, uow):
        return []
    return list_paper_secrets(review, readers, _may_open_case, uow, vault)


def _may_open_case(case: str) -> bool:
    return may(Action.REDACTION_SEE, Target(case=case))


def require_read_for_secrets(
    document: str, audiences: Sequence[Audience], units: UnitOfWorkFactory, vault: Vault
) -> None:
    """Raise Conflict ``secrets-unread`` if a paper was not read for these audiences' secrets.

    It asks nothing about a record.
    """
    if not audiences:
        return
    with units() as uow:
        review = uow.get(Review, document)
        if not is_paper(review, uow):
            return
        secrets = list_my_secrets(review, audiences, uow, vault)
        unread = list_unread(review, secrets, identity().actor, uow)
    if unread:
        raise Conflict(
            "secrets-unread",
            "Read this document beside the passages that are withheld in the case. Open it from "
            "Redaction and sharing, and confirm there that you have read it for them.",
            passages=len(unread),
        )

"""Says which documents of a case have counts that may still rise."""

from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.rules.catching_up import list_behind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def list_documents_behind(case: str, uow: UnitOfWork, vault: Vault) -> set[str]:
    """Return the documents that catch up only when somebody opens them. None is opened here."""
    open_reviews = uow.tally(Review, ("id",), case=case, state=ReviewState.PROPOSED)
    documents = {document for (document,) in open_reviews}
    with ignore_destroyed_key():
        return {item.document for item in list_behind(case, documents, uow, vault)}
    return set()

"""Says whether a case's counts may still rise, because a document has yet to catch up."""

from services.redaction.domain.records import Review, ReviewState
from services.redaction.handlers.rules.catching_up import list_behind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key

_SAMPLE_SIZE = 4


def has_documents_behind(case: str, uow: UnitOfWork, vault: Vault) -> bool:
    """Return whether any document catches up only when somebody opens it. None is opened here."""
    open_reviews = uow.tally(Review, ("number", "id"), case=case, state=ReviewState.PROPOSED)
    documents = [document for _number, document in sorted(open_reviews)]
    # A sample usually spares a look at all the others. It leaves out the oldest, which an officer
    # is likeliest to have opened.
    step = max(2, len(documents) // _SAMPLE_SIZE)
    sample = set(documents[1::step][:_SAMPLE_SIZE])
    others = set(documents) - sample
    with ignore_destroyed_key():
        return any(list_behind(case, some, uow, vault) for some in (sample, others))
    return False

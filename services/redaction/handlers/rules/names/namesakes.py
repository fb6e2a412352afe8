"""Keeps the names in a case's files true to its people, as more of them become known.

For example, "Mr Doyle" has one man's label until another document names a second Mr Doyle. The
name is then put to the officer again, and the copies that show it as a reader's own are closed.
"""

from collections.abc import Collection
from dataclasses import replace
from functools import cache

from services.redaction.domain.detection.found_names import FileFindings
from services.redaction.domain.detection.overlap import PEOPLE
from services.redaction.domain.records import CaseRegister, Item, Proposal, ProposalState, Review
from services.redaction.domain.register.entries import Register
from services.redaction.handlers.documents.case_files import pass_over
from services.redaction.handlers.documents.register.stored_register import open_register
from services.redaction.handlers.rules.names.named_people import load_people
from services.redaction.handlers.rules.names.resolver_inputs import hash_files
from services.redaction.handlers.rules.names.resolving import resolve_again
from services.redaction.handlers.rules.names.search import SEARCHER
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault


def list_unresolved(
    case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault
) -> list[Item]:
    """Return these documents' files for which the resolver would be given anything else today."""
    files = hash_files(case, documents, uow, vault)
    due = [file.item_id for file in files if file.stored != file.today]
    return uow.find(Item, id=due, order_by="id") if due else []


def follow_namesakes(case: str, documents: Collection[str], uow: UnitOfWork, vault: Vault) -> bool:
    """Resolve the names again in those files of some documents that are due. No other is opened.

    Returns whether any mark changed, or the people whom the case's files name.
    """
    due = list_unresolved(case, documents, uow, vault)
    if not due:
        return False

    @cache
    def load_register() -> Register:
        return open_register(uow.get(CaseRegister, case), vault, SEARCHER).register

    people_before = load_people(case, uow, vault)
    has_changed = False
    resolved = []
    for item in due:
        with pass_over(item):
            has_changed |= resolve_again(item, load_register(), uow, vault)
            # Its words were noted anew, which by itself tells no cache.
            _store_hash(item.id, None, uow)
            resolved.append(item)

    if load_people(case, uow, vault) != people_before:
        # Only the last file was resolved with all of today's people. The others stay due.
        note_resolved(case, resolved[-1:], uow, vault)
        return True
    note_resolved(case, resolved, uow, vault)
    return has_changed


def note_new_document(review: Review, uow: UnitOfWork, vault: Vault) -> None:
    """Spare a second resolving to the files that have just been read and resolved.

    A file that has taken over somebody's decisions since then stays due.
    """
    marks = uow.tally(
        Proposal, ("item", "state", "decided_by"), document=review.id, category=tuple(PEOPLE)
    )
    decided = {item for item, state, person in marks if person or state is ProposalState.REJECTED}
    for file in hash_files(review.case, [review.id], uow, vault):
        if file.item_id not in decided:
            _store_hash(file.item_id, file.today, uow)


def note_resolved(case: str, items: Collection[Item], uow: UnitOfWork, vault: Vault) -> None:
    """Store today's hash for these files, so that each is due again only when that changes."""
    item_ids = {item.id for item in items}
    for file in hash_files(case, {item.document for item in items}, uow, vault):
        if file.item_id in item_ids:
            _store_hash(file.item_id, file.today, uow)


def _store_hash(item_id: str, digest: str | None, uow: UnitOfWork) -> None:
    uow.save(replace(uow.get(FileFindings, item_id), namesakes=digest))

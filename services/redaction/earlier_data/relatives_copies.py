"""Pauses the copies that an earlier release made for relatives, until today's has searched them.

Each release finds names and numbers that the one before missed, and a relative would know them.
"""

from dataclasses import replace

from services.redaction.domain.copies.approved import ApprovedCopy
from services.redaction.domain.copies.pausing import Pause
from services.redaction.domain.records import UNDER_REVIEW, CaseRegister, Edition, Item, Review
from services.redaction.handlers.approving.passages.unasked_copies import list_unasked_copies
from services.redaction.handlers.documents.case_files import SEARCHER, is_source
from services.redaction.handlers.documents.copies.withdrawals import LIVE
from services.redaction.handlers.documents.register.stored_register import open_stored
from services.redaction.handlers.rules.case_table.taken_words import find_index_key
from services.redaction.handlers.rules.copies.live import announce_pause
from shared.domain.copies.audience import AudienceKind
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.sealed.sealed_text import ignore_destroyed_key


def pause_relatives_copies(case: str, uow: UnitOfWork, vault: Vault) -> None:
    """Pause them, and have a worker search their documents for what that release missed."""
    live = uow.find(Edition, case=case, state=LIVE)
    editions = [edition for edition in live if edition.audience.startswith(AudienceKind.FAMILY)]
    if not live:
        return
    with ignore_destroyed_key():
        record = uow.get(CaseRegister, case)
        version = record.version
        # This raises for a destroyed case, whose copies nobody can read.
        register = open_stored(record, vault, SEARCHER).register
        # Up to 0.6.0, words that had left an entry stayed readable to those for whom it is kept.
        readers = {str(reader) for entry in register.entries for reader in entry.keep_for}
        due = [*editions, *(edition for edition in live if edition.audience in readers)]
        if not due:
            return
        searchable = _list_searchable(case, due, uow, vault) if version else set()
        unasked = {
            edition.id for copy in list_unasked_copies(case, uow) for edition in copy.editions
        }
        for edition in editions:
            if edition.id in unasked:
                _pause(edition, Pause.UNASKED, uow)
            elif edition.document in searchable:
                _pause(edition, Pause.UPGRADE, uow)
        # A search for a new register that the earlier release left unfinished must be made in full.
        in_use = uow.find(Review, case=case, state=UNDER_REVIEW)
        has_sources = bool(find_index_key(case, uow, vault))
        is_unfinished = any(
            review.register_version < version
            for review in in_use
            if has_sources or review.id in searchable
        )
        # A document is due to be searched while it is noted for an older register than the case's.
        for review in uow.find(Review, id=sorted(searchable), register_version=version):
            uow.save(replace(review, register_version=version - 1))
        body = {"version": version}
        if is_unfinished:
            uow.emit("register.changed", case=case, aggregate=case, body=body)
        else:
            uow.emit("case.upgraded", case=case, aggregate=case, body=body)


def _list_searchable(case: str, editions: list[Edition], uow: UnitOfWork, vault: Vault) -> set[str]:
    """Return the documents that can be read again. For the rest, the copy is searched."""
    items = uow.find(Item, id=[edition.item for edition in editions])
    has_sources = bool(find_index_key(case, uow, vault))
    return {item.document for item in items if has_sources or not is_source(item)}


def _pause(edition: Edition, pause: Pause, uow: UnitOfWork) -> None:
    record = uow.get(ApprovedCopy, edition.id)
    if not record.pause:
        uow.save(replace(record, pause=pause, document_stamp=""))
        announce_pause(edition, uow, is_paused=True)

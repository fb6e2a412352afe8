"""Keeps which copies wait for their document to be searched for a new register.

Each version only ever rises, so the events may come in any order and any number of times.
"""

from dataclasses import replace

from services.storage.domain.records import CopySearch, EditionFact
from services.storage.handlers.releases import corrections
from services.storage.handlers.releases.lifecycle import settle
from services.storage.transparency.log import Log
from shared.contracts.envelope import Event
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork


def on_copies_unsearched(event: Event, uow: UnitOfWork) -> None:
    """``copies.unsearched``: these copies join no release, and are not sent or published."""
    for search in _find_or_add(event, uow):
        uow.save(replace(search, needed=max(search.needed, event.body["version"])))


def on_copies_searched(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """``copies.searched``: release these copies to everybody who had to wait for them."""
    for search in _find_or_add(event, uow):
        uow.save(replace(search, done=max(search.done, event.body["version"])))
    editions = uow.find(EditionFact, id=event.body["editions"])
    for document in sorted({edition.document for edition in editions}):
        settle(event.case, uow=uow, log=log, clock=clock, document=document)
    for edition in editions:
        corrections.end_for_edition(edition.id, uow, clock)


def _find_or_add(event: Event, uow: UnitOfWork) -> list[CopySearch]:
    editions = event.body["editions"]
    known = {search.id for search in uow.find(CopySearch, id=editions)}
    for edition in sorted(set(editions) - known):
        uow.add(CopySearch(edition, event.case, needed=0, done=0))
    return uow.find(CopySearch, id=editions)

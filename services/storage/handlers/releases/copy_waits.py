"""Hears that copies wait, for a search or for an answer, and that they wait no longer."""

from collections.abc import Sequence
from dataclasses import replace

from services.storage.domain.records import EditionFact
from services.storage.handlers.releases import corrections
from services.storage.handlers.releases.lifecycle import settle
from services.storage.sealing.copy_waits import find_or_add, note_stops
from services.storage.transparency.log import Log
from shared.contracts.copy_stops import list_stops
from shared.contracts.envelope import Event
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork


def on_copies_unsearched(event: Event, uow: UnitOfWork) -> None:
    """``copies.unsearched``: these copies are not sent, and no relative reads one."""
    note_stops(list_stops(event), uow)


def on_copies_searched(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """``copies.searched``: release these copies to everybody who had to wait for them."""
    editions = event.body["editions"]
    for wait in find_or_add(dict.fromkeys(editions, event.case), uow).values():
        uow.save(replace(wait, done=max(wait.done, event.body["version"])))
    _release(event.case, editions, uow, log, clock)


def on_edition_paused(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """``edition.paused``: keep a copy from everybody, or give it back."""
    if event.body["paused"]:
        note_stops(list_stops(event), uow)
        return
    edition = event.body["edition"]
    wait = find_or_add({edition: event.case}, uow)[edition]
    uow.save(replace(wait, resumed=max(wait.resumed or 0, event.sequence)))
    _release(event.case, [edition], uow, log, clock)


def _release(case: str, ids: Sequence[str], uow: UnitOfWork, log: Log, clock: Clock) -> None:
    editions = uow.find(EditionFact, id=ids)
    for document in sorted({edition.document for edition in editions}):
        settle(case, uow=uow, log=log, clock=clock, document=document)
    for edition in editions:
        corrections.end_for_edition(edition.id, uow, clock)

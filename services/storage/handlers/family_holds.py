"""While parallel proceedings hold the family's reading, nothing new joins a relative's release."""

from __future__ import annotations

from services.storage.domain.reader_records import FamilyHold
from services.storage.domain.records import ItemState, Release, ReleaseItem
from services.storage.domain.releases import STORAGE, is_readable
from services.storage.handlers.releases import is_family, say_open, settle
from services.storage.transparency.log import Log
from shared.contracts.envelope import Event
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry


def on_family_hold_changed(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """The newest word counts. Relatives hear only that documents are ready, once they are."""
    heard = FamilyHold(event.case, event.body["held"], event.sequence)
    known = uow.find(FamilyHold, id=heard.id)
    if not known:
        uow.add(heard)
    elif heard.sequence > known[0].sequence:
        uow.save(heard)
    else:
        return
    if heard.held != any(one.held for one in known):
        kind = "family-hold.set" if heard.held else "family-hold.lifted"
        log.append(uow, LogEntry(new_id("log"), kind, event.case, {"actor": STORAGE}))
    theirs = [one for one in uow.find(Release, case=event.case) if is_family(one.audience)]
    before = {one.id: _items(one, uow) for one in theirs}
    settle(event.case, uow=uow, log=log, clock=clock)
    for release in theirs:
        items = _items(release, uow)
        if items > before[release.id] and is_readable(release, clock.now()):
            say_open(release, items, uow)


def _items(release: Release, uow: UnitOfWork) -> int:
    return uow.count(ReleaseItem, release=release.id, state=ItemState.ACTIVE)

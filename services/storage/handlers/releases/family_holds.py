"""Holds on what joins a relative's release: proceedings, not told yet, and health records."""

from dataclasses import replace
from datetime import datetime

from services.storage.domain.reader_records import FamilyHold, HealthHold
from services.storage.domain.records import ItemState, Release, ReleaseItem
from services.storage.domain.releases import STORAGE, is_readable
from services.storage.handlers.releases.lifecycle import is_family, say_open, settle
from services.storage.transparency.log import Log
from shared.contracts.envelope import Event
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import LogEntry
from shared.records.newest import keep_newest
from shared.web.titles import titles_of


def on_family_hold_changed(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """The newest word counts. Relatives hear only that documents are ready, once they are."""
    body = event.body
    not_told = tuple(body.get("not_told", ()))
    heard = FamilyHold(event.case, body["held"], event.sequence, body.get("nobody_told"), not_told)
    known = uow.find(FamilyHold, id=heard.id)
    if not known:
        uow.add(heard)
    elif heard.sequence > known[0].sequence:
        uow.save(heard)
    else:
        return
    if heard.holds_anybody != any(hold.holds_anybody for hold in known):
        kind = "family-hold.set" if heard.holds_anybody else "family-hold.lifted"
        log.append(uow, LogEntry(new_id("log"), kind, event.case, {"actor": STORAGE}))
    _settle_family(event.case, uow, log, clock)


def on_health_hold_changed(event: Event, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    """The newest word counts, and only a change is put on the log."""
    body = event.body
    cleared = sorted(body["cleared"])
    heard = HealthHold(
        body["request"],
        event.case,
        body["audience"],
        datetime.fromisoformat(body["since"]),
        body["open"],
        tuple(body["waiting"]),
        tuple(body["harmful"]),
        tuple(cleared),
        tuple(body["cleared"][one] for one in cleared),
        event.sequence,
    )
    known = uow.find(HealthHold, id=heard.id)
    if known and known[0].sequence >= heard.sequence:
        return
    keep_newest(heard, uow)
    if heard not in [replace(one, sequence=heard.sequence) for one in known]:
        facts = {"actor": STORAGE, "request": heard.id, "audience": heard.audience}
        log.append(uow, LogEntry(new_id("log"), "health-hold.changed", event.case, facts))
    _settle_family(event.case, uow, log, clock)


def _settle_family(case: str, uow: UnitOfWork, log: Log, clock: Clock) -> None:
    theirs = [one for one in uow.find(Release, case=case) if is_family(one.audience)]
    before = {release.id: _list_references(release, uow) for release in theirs}
    settle(case, uow=uow, log=log, clock=clock)
    for release in theirs:
        # A copy that replaces another is no news. An email would have him compare the two.
        has_new_document = bool(_list_references(release, uow) - before[release.id])
        if has_new_document and is_readable(release, clock.now()):
            items = uow.count(ReleaseItem, release=release.id, state=ItemState.ACTIVE)
            say_open(release, items, uow)


def _list_references(release: Release, uow: UnitOfWork) -> set[str]:
    """Return the references of all that a release ever held. A new version keeps its reference."""
    documents = {item.document for item in uow.find(ReleaseItem, release=release.id)}
    return {title.reference or title.id for title in titles_of(documents, uow).values()}

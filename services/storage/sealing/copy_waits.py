"""Keeps which copies wait, or are closed, for the vault's check and for the releases."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from services.storage.domain.records import ConversionFact, CopyWait
from shared.contracts.copy_stops import CopyStop, StopKind
from shared.ports.unit_of_work import UnitOfWork


def note_stops(stops: Sequence[CopyStop], uow: UnitOfWork) -> None:
    """Store stops, in whatever order and however often they are heard."""
    waits = find_or_add({stop.edition: stop.case for stop in stops}, uow)
    for stop in stops:
        wait = waits[stop.edition]
        if stop.kind is StopKind.CLOSED:
            wait = replace(wait, is_closed=True)
        elif stop.kind is StopKind.PAUSED:
            wait = replace(wait, paused=max(wait.paused or 0, stop.number))
        else:
            wait = replace(wait, needed=max(wait.needed, stop.number))
        if wait != waits[stop.edition]:
            waits[stop.edition] = wait
            uow.save(wait)


def find_or_add(case_by_edition: Mapping[str, str], uow: UnitOfWork) -> dict[str, CopyWait]:
    """Return the row of each of these editions."""
    waits = find_waits(sorted(case_by_edition), uow)
    new = [CopyWait(key, case) for key, case in sorted(case_by_edition.items()) if key not in waits]
    uow.add_all(new)
    return waits | {wait.id: wait for wait in new}


def find_waits(editions: Sequence[str], uow: UnitOfWork) -> dict[str, CopyWait]:
    """Return the rows that these editions have, by edition."""
    return {wait.id: wait for wait in uow.find(CopyWait, id=editions)} if editions else {}


def has_conversion_failed(case: str, uow: UnitOfWork) -> bool:
    """Return whether a case's copies wait because it could not be converted after an upgrade."""
    return uow.count(ConversionFact, id=case, has_failed=True) > 0

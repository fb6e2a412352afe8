"""Moves every counter past every reference that may have been issued since a backup."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, timedelta

from services.intake.domain.cases import PUBLICATIONS, Case, YearCount
from services.intake.domain.documents.accepted import DocumentName, SkippedReferences
from services.intake.handlers.documents.naming import find_block_end
from services.storage.domain.key_sets import case_of
from shared.domain.calendar import local_date, start_of_day
from shared.domain.ids import NATIONAL, is_id, read_time
from shared.ports.keyring import Keyring
from shared.ports.unit_of_work import UnitOfWork

_RESTORES = "restores"
"""The keyring's series that counts them; every other series is the documents of a case."""


def skip_issued(keyring: Keyring, now: datetime, uow: UnitOfWork) -> None:
    """Skip the references of documents, cases and publications, and count this restore.

    A document's number is in its case's first block or was reserved in the keyring before it was
    issued. The backup's own highest number stands in for what 0.3.0 did not reserve.
    """
    reserved = keyring.find_reserved()
    restores = reserved.get(_RESTORES, 0) + 1
    keyring.reserve(_RESTORES, restores)
    for (case,) in uow.tally(Case, ("id",)):
        last = uow.find(DocumentName, case=case, order_by="number", descending=True, limit=1)
        highest = max([reserved.get(case, 0), *(one.number for one in last)])
        uow.remove(SkippedReferences, case)
        uow.add(SkippedReferences(case, find_block_end(highest)))
    skip_references({*keyring.cases(), *keyring.graves()}, now, uow, restores)


def skip_references(
    key_sets: Iterable[str], now: datetime, uow: UnitOfWork, restores: int = 1
) -> None:
    """``key_sets`` are the keyring's, erased ones included. No backup holds the keyring.

    A case has its key before its reference, so no reference is higher than the number of cases
    that got a key that year. Publishing leaves no trace in the keyring: those numbers go on from
    the count of all cases, once for each of the ``restores`` so far, since each case can take one
    number between two of them. The hours since New Year cover restores that were not counted.
    """
    cases = {case for case in map(case_of, key_sets) if is_id(case)}
    year = local_date(now).year
    new_year = start_of_day(date(year, 1, 1))
    # A key made just before midnight can belong to the first case of the year.
    recent = {case for case in cases if read_time(case) >= new_year - timedelta(hours=1)}
    if recent - {case for (case,) in uow.tally(Case, ("id",))}:
        for series in (str(year), f"{NATIONAL}-{year}"):
            _raise_counter(series, len(recent), uow)
    if cases:
        hours = (now - new_year) // timedelta(hours=1)
        _raise_counter(f"{PUBLICATIONS}-{year}", len(cases) * restores + hours, uow)


def _raise_counter(series: str, least: int, uow: UnitOfWork) -> None:
    known = uow.find(YearCount, id=series)
    if known:
        uow.save(replace(known[0], opened=max(known[0].opened, least)))
    else:
        uow.add(YearCount(series, least))

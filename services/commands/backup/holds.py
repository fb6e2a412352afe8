"""Closes what a restored installation would give back to people who may have lost it since."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from sqlalchemy import select

from services.intake.domain.case_records import CaseRecord
from services.intake.domain.cases import Case, CaseState
from services.intake.domain.national import PoolReviewer
from services.intake.domain.publication import Publication
from services.intake.handlers.documents.wrong_files import list_proposed_deletions
from services.intake.people.guest import Guest
from services.intake.people.records import CaseMembership, Person
from services.intake.review.handlers.destruction import DESTRUCTION, PROPOSED
from services.notification.domain.records import Delivery, DeliveryState, Pack, PackLink, PackState
from services.storage.domain.records import Release, ReleaseState
from shared.adapters.database.engines import reading
from shared.adapters.database.unit_of_work import SqlUnits
from shared.domain.access.policy import Role
from shared.domain.ids import new_id
from shared.records.restore_holds import HoldKind, RestoreHold

_Found = tuple[HoldKind, str, str]
"""The kind of a hold, its case, and what it is about."""
_OF_A_RESTORE = tuple(kind for kind in HoldKind if kind is not HoldKind.LINK)
_ENFORCED = {
    "intake": set(HoldKind),
    "redaction": {HoldKind.PERSON},
    "storage": set(HoldKind) - {HoldKind.ACCOUNT},
    "notification": set(HoldKind),
}


def place_holds(units: Mapping[str, SqlUnits], backup_at: datetime) -> None:
    """Write the holds into each service that enforces them, in place of any in the backup.

    Where the backup has undecided holds, the new ones keep the time of that earlier backup.
    """
    with units["intake"]() as uow:
        cases = {"", *(case for (case,) in uow.tally(Case, ("id",), state=CaseState.OPEN))}
        undecided = uow.find(RestoreHold, what=_OF_A_RESTORE)
        since = min([backup_at, *(hold.backup_at for hold in undecided)])
        found = {(HoldKind.DESTRUCTION, case, case) for case in cases if case}
    found |= {*_find_open(units), *_find_unsent(units)}
    holds = [
        RestoreHold(new_id("hold"), what, case, about, since)
        for what, case, about in sorted(found)
        if case in cases
    ]
    for service, kinds in _ENFORCED.items():
        with units[service]() as uow:
            for earlier in uow.find(RestoreHold, what=_OF_A_RESTORE):
                uow.remove(RestoreHold, earlier.id)
            for hold in holds:
                if hold.what in kinds:
                    uow.add(hold)
            uow.commit()
    _end_proposals(units["intake"])


def _end_proposals(intake: SqlUnits) -> None:
    """Nobody is asked to confirm a destruction or deletion that may have been withdrawn since."""
    with intake() as uow:
        destructions = uow.find(
            CaseRecord, record_kind=DESTRUCTION.name, outcome=PROPOSED, holds=True
        )
        for proposal in (*destructions, *list_proposed_deletions(uow)):
            uow.save(replace(proposal, holds=False))
        uow.commit()


def _find_open(units: Mapping[str, SqlUnits]) -> Iterator[_Found]:
    """A reader without a release counts too: an event in the backup may be about to open one."""
    with units["intake"]() as uow:
        for review in uow.find(Publication, down_at=None):
            yield HoldKind.PUBLICATION, review.id, review.id
        for entry in uow.find(PoolReviewer, removed_at=None):
            yield HoldKind.POOL_ENTRY, "", entry.id
        for guest in uow.find(Guest, revoked_at=None):
            yield HoldKind.PERSON, guest.case, guest.id
        for member in uow.find(CaseMembership, revoked_at=None):
            if member.role != Role.MANAGER:
                yield HoldKind.PERSON, member.case, member.person
        guests = {guest.id for guest in uow.find(Guest)}
        for person in uow.find(Person, active=True):
            if person.id not in guests:
                yield HoldKind.ACCOUNT, "", person.id
    with units["storage"]() as uow:
        for release in uow.find(Release, state=ReleaseState.OPEN):
            yield HoldKind.PERSON, release.case, release.person
    with units["notification"]() as uow:
        for link in uow.find(PackLink):
            yield HoldKind.PACK_LINK, link.case, link.id


def _find_unsent(units: Mapping[str, SqlUnits]) -> Iterator[_Found]:
    """Cases with a delivery or a pack that waits, or an unhandled event that may lead to one."""
    with units["notification"]() as uow:
        cases = {one.case for one in uow.find(Delivery, state=DeliveryState.WAITING)}
        cases |= {one.case for one in uow.find(Pack, state=(PackState.WAITING, PackState.READY))}
    for service in units.values():
        outbox = service.tables.metadata.tables["event_outbox"]
        unsent = select(outbox.c.case_id).where(outbox.c.sent_at.is_(None))
        with reading(service.engine) as connection:
            cases.update(connection.scalars(unsent))
    return ((HoldKind.MAIL, case, case) for case in cases if case)

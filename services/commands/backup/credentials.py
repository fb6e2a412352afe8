"""Ends every session, token and unused link of a backup: each may have been ended since.

A command holds no key to sign intake's events, so it writes into each service itself. That also
leaves no moment at which a service has started and not yet heard.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime

from services.intake.people.domain import OPERATOR
from services.intake.people.handlers import reviewer_tokens
from services.intake.people.handlers.account_changes import changes, links
from services.intake.people.records import Agency, ApiToken, KnownDevice, Person, Session
from services.notification.handlers.telling import tell
from shared.adapters.database.unit_of_work import SqlUnits
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import PersonAccess, keep_newest

_REVISIONS_BEGAN = datetime(2025, 1, 1, tzinfo=UTC)


def end_credentials(units: Mapping[str, SqlUnits], now: datetime) -> None:
    """End them in intake, and have the other services refuse the access tokens made from them."""
    with units["intake"]() as uow:
        for link in links.living(now, uow):
            uow.save(replace(link, used_at=now))
        ended = [*end_tokens(uow, now), *_end_sessions(uow, now)]
        uow.commit()
    for service in units.keys() - {"intake"}:
        with units[service]() as uow:
            for access in ended:
                keep_newest(access, uow)
            uow.commit()


def end_tokens(uow: UnitOfWork, now: datetime) -> list[PersonAccess]:
    """End reviewers' and agencies' tokens, and return the standing of the agencies'."""
    reviewer_tokens.end(reviewer_tokens.Ending.RESTORED, now, uow, None, by=OPERATOR)
    for token in uow.find(ApiToken, revoked_at=None):
        uow.save(replace(token, revoked_at=now))
    return [PersonAccess(token.id, 1, active=False) for token in uow.find(ApiToken)]


def tell_agencies(units: Mapping[str, SqlUnits], clock: Clock) -> None:
    """Email every agency's officers, because the backup does not know which made a token later."""
    with units["intake"]() as uow:
        officers = [
            officer
            for agency in uow.find(Agency, active=True)
            for officer in changes.officers_of(agency.id, uow=uow)
        ]
    cause = new_id("restore")
    with units["notification"]() as uow:
        for officer in officers:
            tell(
                uow,
                cause=cause,
                template="agency-tokens-restored",
                person=officer,
                case="",
                subject=officer,
                clock=clock,
            )
        uow.commit()


def _end_sessions(uow: UnitOfWork, now: datetime) -> list[PersonAccess]:
    for session in uow.find(Session, ended_at=None):
        uow.save(replace(session, ended_at=now))
    for device in uow.find(KnownDevice):
        uow.remove(KnownDevice, device.id)
    # An access token of the lost site may have a later revision than the backup, also from an
    # earlier restore. A count of seconds is ahead of them all.
    ahead = int((now - _REVISIONS_BEGAN).total_seconds())
    ended = []
    for person in uow.find(Person):
        revision = max(person.access_revision + 1, ahead)
        uow.save(replace(person, access_revision=revision))
        ended.append(PersonAccess(person.id, revision, person.active))
    return ended

"""Ends every session, token and unused link of a backup: each may have been ended since."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime

from services.intake.people.domain import OPERATOR
from services.intake.people.handlers import api_tokens, reviewer_tokens
from services.intake.people.handlers.account_changes import changes, links
from services.intake.people.handlers.signing_in import sessions
from services.intake.people.records import Agency, ApiToken, Person
from shared.adapters.database.unit_of_work import SqlUnits
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.web.access.projection import PersonAccess, keep_newest

_REVISIONS_BEGAN = datetime(2025, 1, 1, tzinfo=UTC)


def end_credentials(units: Mapping[str, SqlUnits], clock: Clock) -> None:
    """End them in intake, and in the other services before those have heard any event."""
    now = clock.now()
    with units["intake"]() as uow:
        for link in links.living(now, uow):
            uow.save(replace(link, used_at=now))
        ended = [*end_tokens(uow, clock), *_end_sessions(uow, clock)]
        uow.commit()
    for service in units.keys() - {"intake"}:
        with units[service]() as uow:
            for access in ended:
                keep_newest(access, uow)
            uow.commit()


def end_tokens(uow: UnitOfWork, clock: Clock) -> list[PersonAccess]:
    """End reviewers' and agencies' tokens, and return the standing of the agencies'.

    Every agency is told, because the backup does not know which made a token later.
    """
    reviewer_tokens.end(reviewer_tokens.Ending.RESTORED, clock.now(), uow, None, by=OPERATOR)
    tokens = uow.find(ApiToken)
    for token in tokens:
        api_tokens.revoke(token.id, uow=uow, clock=clock)
    for agency in uow.find(Agency, active=True):
        officers = changes.officers_of(agency.id, uow=uow)
        changes.tell("agency-tokens-restored", agency.id, officers, uow)
    return [PersonAccess(token.id, 1, active=False) for token in tokens]


def _end_sessions(uow: UnitOfWork, clock: Clock) -> list[PersonAccess]:
    # An access token of the lost site may have a later revision than the backup, also from an
    # earlier restore. A count of seconds is ahead of them all.
    ahead = int((clock.now() - _REVISIONS_BEGAN).total_seconds())
    for person in uow.find(Person, active=True):
        uow.save(replace(person, access_revision=max(person.access_revision, ahead)))
        sessions.end_all(person.id, uow=uow, clock=clock)
    return [
        PersonAccess(person.id, person.access_revision, person.active)
        for person in uow.find(Person)
    ]

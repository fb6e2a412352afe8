"""Ending every way into an account, and pausing the ways in that it made for guests."""

from dataclasses import replace

from services.intake.people.guest import Guest
from services.intake.people.handlers import api_tokens, reviewer_tokens
from services.intake.people.handlers.account_changes import links
from services.intake.people.handlers.signing_in import sessions
from services.intake.people.records import ENDED_PASSWORD, CaseMembership, Person, WorkAccount
from shared.domain.access.policy import Role
from shared.domain.ids import new_id
from shared.ports.clock import Clock
from shared.ports.unit_of_work import UnitOfWork
from shared.ports.vault import Vault
from shared.records.restore_holds import HoldKind, RestoreHold


def end_credentials(
    person_id: str,
    reason: reviewer_tokens.Ending,
    *,
    by: str,
    uow: UnitOfWork,
    vault: Vault,
    clock: Clock,
) -> None:
    """End password, app, recovery codes, work account, sessions, tokens and the links it made."""
    person, now = uow.get(Person, person_id), clock.now()
    ended = ENDED_PASSWORD if person.password_hash else ""
    uow.save(replace(person, password_hash=ended, totp_on=False, sealed_totp=b"", recovery=()))
    for work_account in uow.find(WorkAccount, person=person_id):
        uow.remove(WorkAccount, work_account.id)
    sessions.end_all(person_id, uow=uow, clock=clock)
    reviewer_tokens.end(reason, now, uow, vault, by=by, person=person_id)
    api_tokens.revoke_made_by(person_id, now, uow, vault, by=by)
    links.stop(now, uow, vault, by=by, made_by=person_id)


def pause_guest_links(maker: str, *, uow: UnitOfWork, clock: Clock) -> None:
    """Hold the links that an account made until a manager has checked each.

    The other guests of its cases are signed out, because it could renew a link and read out a code.
    """
    now = clock.now()
    managed = uow.find(CaseMembership, person=maker, role=Role.MANAGER.value, revoked_at=None)
    made = uow.find(Guest, made_by=maker, revoked_at=None)
    seen = uow.find(Guest, case=[role.case for role in managed], revoked_at=None)
    for guest in {guest.id: guest for guest in (*made, *seen)}.values():
        uow.save(replace(guest, attempts_left=0))
        sessions.end_all(guest.id, uow=uow, clock=clock)
    for guest in made:
        if guest.lives(now) and not uow.count(RestoreHold, about=guest.id):
            uow.add(RestoreHold(new_id("hold"), HoldKind.LINK, guest.case, guest.id, now))
